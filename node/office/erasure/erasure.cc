#include "node/office/erasure/erasure.h"

#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <iterator>
#include <utility>

#include "node/office/activity/activity.h"
#include "node/office/erasure/free_texts.h"
#include "node/office/erasure/recent_signatures.h"

namespace kimberlite::office {
namespace {

constexpr std::size_t kLoggedPlacesMax = 50;

// In these steps, ?1 is the party's subject, ?2 the erasure's entry, and ?3 the list of the party's keys.
constexpr RemovalStep kCompanyErasure[] = {
    {"",
     "UPDATE activity SET subject_name = '', old_values = '', new_values = '', reason = '', erased_by = ?2 "
     "WHERE (trader = ?1 OR person IN (SELECT id FROM people WHERE kind = 'trader' AND holder = ?1)) "
     "AND subject_name || old_values || new_values || reason != ''"},
    {"companies", "DELETE FROM companies WHERE trader = ?1"},
    {"", "DELETE FROM former_companies WHERE trader = ?1"},
    {"names", "DELETE FROM certificate_companies WHERE trader = ?1"},
    {"people", "UPDATE people SET name = '', email = '' WHERE kind = 'trader' AND holder = ?1 AND name || email != ''"},
    {"invitations", "DELETE FROM invitations WHERE trader = ?1"},
    {"applications", "DELETE FROM applications WHERE trader = ?1"},
    {"attachments", "DELETE FROM attachments WHERE trader = ?1"},
    {"remarks", "DELETE FROM remarks WHERE trader = ?1"},
};

constexpr RemovalStep kPersonErasure[] = {
    {"",
     "UPDATE activity SET subject_name = '', old_values = '', new_values = '', reason = '', erased_by = ?2 "
     "WHERE person = ?1 AND subject_name || old_values || new_values || reason != ''"},
    // Mail to the company would otherwise reach the removed person again. An address that a colleague has stays.
    {"companies",
     "UPDATE companies SET email = '', wants_mail = 0 WHERE email != '' "
     "AND lower(email) = (SELECT lower(email) FROM people WHERE id = ?1) "
     "AND lower(email) NOT IN (SELECT lower(email) FROM people WHERE id != ?1) "
     "AND trader = (SELECT holder FROM people WHERE id = ?1)"},
    {"people", "UPDATE people SET name = '', email = '' WHERE id = ?1"},
    {"invitations",
     "DELETE FROM officer_invitations WHERE id IN (SELECT invitation FROM invited_people WHERE person = ?1)"},
    // A registered invitation has only the company's name, which the company's receipts prove with it.
    {"invitations",
     "DELETE FROM invitations WHERE NOT is_name_registered "
     "AND id IN (SELECT invitation FROM invited_people WHERE person = ?1)"},
};

constexpr std::string_view kApplicationsOfConsignee = R"(
SELECT CAST(id AS TEXT) FROM applications WHERE search_key(consignee_name) = search_key(?1)
UNION SELECT subject FROM activity WHERE action GLOB 'application.*'
  AND search_key(coalesce(nullif(old_values, '') ->> 'consignee_name', '')) = search_key(?1))";

// A file's name often has a part of the consignee's. ?1 is the list of the applications that have or had the consignee,
// and ?2 the erasure's entry.
constexpr RemovalStep kFileNamesErasure[] = {
    // Only the log still links a replaced file to its application.
    {"attachments",
     "DELETE FROM attachments WHERE id NOT IN (SELECT attachment FROM application_attachments) "
     "AND EXISTS (SELECT 1 FROM activity WHERE subject IN (SELECT value FROM json_each(?1)) "
     "AND activity.trader = attachments.trader AND instr(old_values, '(' || substr(attachments.id, 1, 8)))"},
    {"",
     "UPDATE activity SET old_values = '', new_values = '', erased_by = ?2 "
     "WHERE subject IN (SELECT value FROM json_each(?1)) "
     "AND (action = 'attachment.download' OR instr(old_values || new_values, '\"attachments\":'))"},
};

constexpr RemovalStep kForeignErasure[] = {
    // The entry for a change of only the address does not have the name.
    {"",
     "UPDATE activity SET old_values = '', new_values = '', erased_by = ?2 "
     "WHERE action GLOB 'application.*' AND instr(old_values || new_values, '\"consignee_address\":') "
     "AND subject IN (SELECT CAST(id AS TEXT) FROM applications WHERE search_key(consignee_name) = search_key(?1))"},
    {"",
     "INSERT OR IGNORE INTO settled_parties SELECT number FROM foreign_parties WHERE search_key(name) = "
     "search_key(?1)"},
    {"names", "DELETE FROM foreign_parties WHERE search_key(name) = search_key(?1)"},
    {"names", "UPDATE corrected_parties SET name = '', address = '' WHERE search_key(name) = search_key(?1)"},
    {"names", "DELETE FROM certificate_companies WHERE trader = '' AND search_key(name) = search_key(?1)"},
    // An invoice names the consignee, and its bytes cannot be searched.
    {"attachments",
     "DELETE FROM attachments WHERE id IN (SELECT attachment FROM application_attachments "
     "JOIN applications ON applications.id = application "
     "GROUP BY attachment HAVING min(search_key(consignee_name) = search_key(?1)))"},
    {"applications",
     "UPDATE applications SET consignee_name = '', consignee_address = '', salt = '' "
     "WHERE search_key(consignee_name) = search_key(?1)"},
    {"",
     "UPDATE reservations SET consignee_name = '', consignee_address = '', salt = '' "
     "WHERE search_key(consignee_name) = search_key(?1)"},
};

constexpr RemovalStep kKeysErasure[] = {
    {"",
     "UPDATE activity SET actor_name = '', erased_by = ?2 "
     "WHERE actor_name != '' AND actor_key IN (SELECT value FROM json_each(?3))"},
    {"",
     "UPDATE activity SET old_values = '', erased_by = ?2 "
     "WHERE action = 'note.remove' AND old_values != '' AND lower(subject) IN (SELECT value FROM json_each(?3))"},
};

/// The entry has no tags, because the log would copy the party's name into it.
Activity erasure_entry(const Party& party) {
  if (party.kind == party_kind::kForeign) return {.action = "erasure.foreign"};
  if (party.kind == party_kind::kCompany) return {.action = "erasure.company", .subject = party.subject};
  return {.action = "erasure.person", .subject = party.subject};
}

std::string logged_places(const std::set<std::string>& places) {
  if (places.size() <= kLoggedPlacesMax) return absl::StrJoin(places, ", ");
  return absl::StrJoin(places.begin(), std::next(places.begin(), kLoggedPlacesMax), ", ") + ", ...";
}

boost::json::object logged_mentions(const ErasedMentions& mentions) {
  return {{"masked_texts", mentions.texts},
          {"masked_certificates", logged_places(mentions.certificates)},
          {"masked_applications", logged_places(mentions.applications)}};
}

Result<void> remove_file_names(Removal& removal, const Party& consignee) {
  std::set<std::string> applications;
  TRY(removal.session.store.for_each_row(kApplicationsOfConsignee, {consignee.subject},
                                         [&](const tables::Statement& row) { applications.insert(row.text(0)); }));
  return removal.run(kFileNamesErasure, {sql_list(applications), removal.entry});
}

/// Returns pairs of a company, which is empty for the staff, and an e-mail address.
Result<std::set<std::pair<std::string, std::string>>> stored_recipients(Store& store) {
  std::set<std::pair<std::string, std::string>> recipients;
  TRY(
      store.for_each_row("SELECT trader, email FROM companies WHERE email != '' "
                         "UNION ALL SELECT iif(kind = 'trader', holder, ''), email FROM people WHERE email != ''",
                         {}, [&](const tables::Statement& row) { recipients.emplace(row.text(0), row.text(1)); }));
  return recipients;
}

struct ErasurePlan {
  PartyDetails details = {};  ///< what to search other records for
  std::string request_id = {};
  ErasedMentions expected = {};  ///< for the log's entry, which comes first and cannot be changed
};

Result<ErasureEffect> remove_party(Session& session, const Party& party, const ErasurePlan& plan) {
  const PartyDetails& details = plan.details;
  if (party.kind == party_kind::kForeign && details.own.empty())
    return fail(Reason::NOT_FOUND, "subject", "no certificate or application has a consignee or consignor of this name",
                "Type the whole name, as a certificate shows it.");
  const Mentions mentions(details.own, details.others);
  Activity activity = erasure_entry(party);
  if (plan.expected.texts > 0) activity.after = logged_mentions(plan.expected);
  TRY_ASSIGN(const auto entry, log_activity(session, activity));
  TRY(session.store.execute(
      "INSERT INTO erasures (entry, at_ms, kind, subject, trader, request_id) VALUES (?, ?, ?, ?, ?, ?)",
      {entry, session.now.value, party.kind, activity.subject,
       party.kind == party_kind::kCompany ? party.subject : party.holder, plan.request_id}));
  Removal removal{session, entry};
  const std::string keys = sql_list(party.keys);
  const Parameters parameters{party.subject, entry, keys};
  if (party.kind == party_kind::kCompany) TRY(removal.run(kCompanyErasure, parameters));
  if (party.kind == party_kind::kPerson) TRY(removal.run(kPersonErasure, parameters));
  if (party.kind == party_kind::kForeign) TRY(remove_file_names(removal, party));
  TRY(party.kind == party_kind::kForeign ? removal.run(kForeignErasure, parameters)
                                         : removal.run(kKeysErasure, parameters));
  TRY(removal.remove_dependent_rows());
  TRY_ASSIGN(auto erased, erase_mentions(removal, party, mentions, Mentions(details.self_entered, details.others)));
  TRY_ASSIGN(const auto blanked, session.store.number("SELECT count(*) FROM activity WHERE erased_by = ?", {entry}));
  removal.count("activity", blanked);
  return ErasureEffect{std::move(removal.counts), std::move(erased), mentions.searched(), mentions.too_short(),
                       mentions.shared()};
}

Result<void> check_erasable(Session& session, const Party& party) {
  if (!session.is_ledger_current)
    return fail(Reason::UNAVAILABLE, "node",
                "this node may be behind the network, so it cannot tell which keys are valid",
                "Try again when the node is ready.");
  TRY_ASSIGN(const auto obstacles, obstacles_to_erasure(session, party));
  if (obstacles.has_valid_key)
    return fail(Reason::WRONG_STATE, "subject", "a company or person with a valid key cannot be erased",
                "Revoke all their keys first.");
  if (!obstacles.discrepancies.empty())
    return fail(
        Reason::WRONG_STATE, "subject",
        "this company has reported a discrepancy in " + *obstacles.discrepancies.begin() + " that is still open",
        "Ask an officer to respond to it first.");
  if (obstacles.applications.empty()) return {};
  return fail(Reason::WRONG_STATE, "subject",
              "application " + *obstacles.applications.begin() + " names this company and is still open",
              "Ask an officer to decide it first.");
}

// The review runs the erasure and undoes it, so that the two cannot disagree.
Result<ErasureEffect> dry_run_erasure(Session& session, const Party& party, const ErasurePlan& plan) {
  TRY(session.store.execute("SAVEPOINT review"));
  TRY_ASSIGN(auto effect, remove_party(session, party, plan));
  TRY(session.store.execute("ROLLBACK TO review"));
  return effect;
}

Result<void> carry_out_erasure(Session& session, const Party& party, const ErasurePlan& plan) {
  TRY_ASSIGN(const auto before, stored_recipients(session.store));
  TRY(remove_party(session, party, plan));
  TRY_ASSIGN(const auto after, stored_recipients(session.store));
  for (const auto& recipient : before)
    if (!after.contains(recipient))
      session.notices.push_back({.kind = Notice::Kind::kAddressRetired,
                                 .company = {.trader = recipient.first, .name = {}, .email = recipient.second}});
  return {};
}

}  // namespace

Result<ErasureObstacles> obstacles_to_erasure(Session& session, const Party& party) {
  ErasureObstacles obstacles{keys_ended_ms(session, party) == kKeysNotEnded, {}, {}};
  TRY(session.store.for_each_row(
      "SELECT id FROM applications WHERE state IN ('submitted', 'changes_needed') AND "
      "((?1 = 'company' AND trader = ?2) OR (?1 = 'foreign' AND search_key(consignee_name) = search_key(?2)))",
      {party.kind, party.subject},
      [&](const tables::Statement& row) { obstacles.applications.insert(std::to_string(row.number(0))); }));
  TRY(session.store.for_each_row(
      "SELECT number FROM remarks WHERE kind = 'discrepancy' AND response = '' AND ? = 'company' AND trader = ?",
      {party.kind, party.subject}, [&](const tables::Statement& row) { obstacles.discrepancies.insert(row.text(0)); }));
  return obstacles;
}

Result<ErasureEffect> review_erasure(Session& session, const Party& party) {
  TRY_ASSIGN(auto details, details_of(session, party));
  return dry_run_erasure(session, party, {std::move(details)});
}

Result<void> erase_party(Session& session, const Party& party, const std::string& request_id) {
  TRY(check_erasable(session, party));
  TRY_ASSIGN(const auto signatures, recent_signatures_of(session, party));
  if (signatures.need_other_administrator)
    return fail(Reason::WRONG_STATE, "subject",
                "this person has signed events in the last three years, and one administrator alone cannot take the "
                "name from them",
                "Ask the holder of the root key. If you removed the person, another administrator can do it too.");
  ErasurePlan plan{.request_id = request_id};
  TRY_ASSIGN(plan.details, details_of(session, party));
  TRY_ASSIGN(const auto effect, dry_run_erasure(session, party, plan));
  // One administrator could otherwise give a person any words as a name, and so remove them from others' texts.
  if (effect.mentions.has_self_entered)
    return fail(Reason::WRONG_STATE, "subject",
                "other records mention a name or address that you entered, so you cannot erase it yourself",
                "Ask another administrator or the holder of the root key.");
  plan.expected = effect.mentions;
  return carry_out_erasure(session, party, plan);
}

Result<void> erase_expired_party(Session& session, const Party& party) {
  TRY(check_erasable(session, party));
  return carry_out_erasure(session, party, {});
}

}  // namespace kimberlite::office

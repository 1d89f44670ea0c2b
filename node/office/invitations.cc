#include "node/office/invitations.h"

#include <boost/json.hpp>
#include <map>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/office/activity/activity.h"
#include "node/office/companies.h"
#include "node/office/people/person_changes.h"
#include "node/office/people/recipients.h"
#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"
#include "proto/keys/key_claim.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kTraderNameTag = "kimberlite/trader-name/v1";
constexpr std::string_view kTokenTag = "kimberlite/v1/invitation";

std::string select_invitations(std::string_view conditions) {
  return "SELECT id, state, office, trader, name, salt, replaces, created_ms, expires_ms, public_key, proof, person, "
         "invited_by, exporting, importing FROM (SELECT * FROM invitations LEFT JOIN invited_people ON invitation = id "
         "UNION ALL SELECT * FROM officer_invitations JOIN invited_people ON invitation = id) WHERE " +
         std::string(conditions);
}

/// Returns a statement whose last parameter is the invitation's id.
std::string update_invitation(const Invitation& invitation, std::string_view assignments) {
  return (invitation.is_for_officer() ? "UPDATE officer_invitations SET " : "UPDATE invitations SET ") +
         std::string(assignments) + " WHERE id = ?";
}

Invitation invitation_of_row(const tables::Statement& row) {
  return {row.number(0), row.text(1),    row.text(2),           row.text(3),           row.text(4),
          row.text(5),   row.text(6),    TimeMs{row.number(7)}, TimeMs{row.number(8)}, row.text(9),
          row.text(10),  row.number(11), row.text(12),          row.number(13) != 0,   row.number(14) != 0};
}

RegisteredName registered_name_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1), row.text(2), row.text(3)};
}

std::string token_digest(const std::string& token) {
  return tagged_digest(kTokenTag, token).hex();
}

/// Returns the kind and holder of the invited key.
Person invited_post(const Invitation& invitation) {
  if (invitation.is_for_officer()) return {.kind = std::string(person_kind::kOfficer), .holder = invitation.office};
  return {.kind = std::string(person_kind::kTrader), .holder = invitation.trader};
}

bool is_for_invited_post(const Session& session, const Invitation& invitation, const v1::KeyRecord& key) {
  const auto holder = unnamed_holder(session, key);
  return holder && holder->has_post_of(invited_post(invitation));
}

std::string_view state_of_registered(const Session& session, const std::string& public_key) {
  const KeyStatus status = key_statuses(session)(public_key);
  if (status == KeyStatus::kDeclined) return state::kCancelled;
  return status == KeyStatus::kNeedsSecondApproval ? state::kNeedsSecondApproval : state::kApproved;
}

Activity about_invitation(const Invitation& invitation, Activity activity) {
  activity.subject = invited_post(invitation).holder;
  activity.trader = invitation.trader;
  activity.person = invitation.person;
  return activity;
}

Result<void> end_invitation(Session& session, const Invitation& invitation, std::string_view end,
                            const Activity& step) {
  if (invitation.state == end) return {};
  TRY(session.store.execute(update_invitation(invitation, "state = ?"), {end, invitation.id}));
  TRY(log_activity(session, about_invitation(invitation, step)));
  return {};
}

Result<void> mark_cancelled(Session& session, const Invitation& invitation) {
  // The address tells this invitation from the one that corrects it.
  TRY_ASSIGN(const auto person, find_person(session.store, invitation.person));
  Activity step{.action = "invitation.cancel"};
  if (person && !person->email.empty()) step.before["email"] = person->email;
  return end_invitation(session, invitation, state::kCancelled, step);
}

Result<std::int64_t> cancel_pending(Session& session, const std::string& conditions, Parameters parameters) {
  TRY_ASSIGN(const auto pending,
             session.store.rows(invitation_of_row,
                                select_invitations("state IN ('open', 'submitted') AND " + conditions), parameters));
  for (const Invitation& invitation : pending) TRY(mark_cancelled(session, invitation));
  return static_cast<std::int64_t>(pending.size());
}

/// Checks that the user may send the invitation, and returns its company, which is empty for an officer.
Result<Company> admit_invitation(Session& session, const Invitation& wanted) {
  if (wanted.is_for_officer()) {
    TRY(require_administrator(session, "invite an officer"));
    if (wanted.exporting || wanted.importing) return Company{};
    return fail(Reason::MISSING_FIELD, "exporting", "an officer needs a role", "Choose exports, imports or both.");
  }
  TRY(require_officer(session, "invite a trader"));
  TRY_ASSIGN(const auto company, find_company(session.store, wanted.trader));
  if (company) return *company;
  return fail(Reason::NOT_FOUND, "trader", "no company is saved for " + wanted.trader, "Save the company first.");
}

Result<Person> store_invitee(Store& store, const Invitation& wanted, const Person& invitee) {
  Person person = invited_post(wanted);
  if (invitee.id == 0) {
    person.name = invitee.name;
    person.email = invitee.email;
    TRY_ASSIGN(person.id, find_or_add_person(store, person));
    return person;
  }
  TRY_ASSIGN(const auto known, find_person(store, invitee.id));
  if (known && !known->is_erased() && known->has_post_of(person)) return *known;
  return fail(Reason::NOT_FOUND, "person.id", "no person of " + person.holder + " has this id",
              "Reload the list of people, or give a name and an address.");
}

Result<void> check_lost_key(Session& session, const Invitation& wanted) {
  if (wanted.replaces.empty()) return {};
  const auto key = find_key(session, wanted.replaces);
  if (!key || !is_for_invited_post(session, wanted, *key))
    return fail(Reason::UNKNOWN_KEY, "replaces",
                "the lost key must be a registered key of " + invited_post(wanted).holder, "Choose one of its keys.");
  // Whoever approves the new key also revokes the lost one, and must not remove a colleague unawares.
  TRY_ASSIGN(const auto owner, person_of_key(session.store, wanted.replaces));
  if (owner == 0 || wanted.person == 0 || owner == wanted.person) return {};
  return fail(Reason::UNKNOWN_KEY, "replaces", "the lost key belongs to another person",
              "Invite that person, or remove them and send a new invitation.");
}

Result<void> insert_invitation(Session& session, const Invitation& wanted, const std::string& token) {
  Store& store = session.store;
  TRY_ASSIGN(
      const auto id,
      store.number(
          "INSERT INTO invitations (state, office, trader, name, salt, replaces, created_ms, expires_ms, token_digest) "
          "VALUES ('open', ?, ?, ?, ?, ?, ?, ?, ?) RETURNING id",
          {wanted.office, wanted.trader, wanted.name, random_hex(kSaltBytes), wanted.replaces, session.now.value,
           session.now.value + kInvitationLifetimeMs, token_digest(token)}));
  if (wanted.is_for_officer()) {
    // Moving the row keeps the ids of both tables in one sequence.
    TRY(store.execute("INSERT INTO officer_invitations SELECT * FROM invitations WHERE id = ?", {id}));
    TRY(store.execute("DELETE FROM invitations WHERE id = ?", {id}));
  }
  if (wanted.person == 0) return {};
  return store.execute(
      "INSERT INTO invited_people VALUES (?, ?, ?, ?, ?)",
      {id, wanted.person, session.user.public_key, std::int64_t{wanted.exporting}, std::int64_t{wanted.importing}});
}

Result<void> log_invitation(Session& session, const Invitation& invitation, const std::string& address) {
  boost::json::object details{
      {"email", address}, {"holder", invited_post(invitation).holder}, {"replaced_key", invitation.replaces}};
  if (invitation.exporting) details["exporting"] = true;
  if (invitation.importing) details["importing"] = true;
  return log_change(session, about_invitation(invitation, {.action = "invitation.send", .after = std::move(details)}));
}

Result<void> require_unused(const Invitation& invitation) {
  if (invitation.state == state::kOpen) return {};
  if (invitation.state == state::kExpired)
    return fail(Reason::TOO_LATE, "token", "this link has expired", "Ask your office for a new link.");
  if (invitation.state == state::kCancelled)
    return fail(Reason::WRONG_STATE, "token", "the office has cancelled this link", "Ask your office for a new link.");
  return fail(Reason::EXISTS_ALREADY, "token",
              "this link has already been used to create a key, and it works only once",
              "If you did not use it, or have lost that key, tell your office at once.");
}

Result<void> check_new_key(Session& session, const Invitation& invitation) {
  const NewKey key{.public_key = from_hex(invitation.public_key).value_or(""),
                   .description = {},
                   .claim = key_claim(session.chain_id, session.participant, invited_post(invitation).holder),
                   .proof = from_hex(invitation.proof).value_or(""),
                   .field = {}};
  if (!is_proven(key))
    return fail(Reason::PROOF_INVALID, "proof",
                "the proof must be the new key's signature of its registration for this holder and network",
                "Open the link again, and create a new key.");
  TRY_ASSIGN(const auto earlier_id,
             session.store.number(select_invitations("public_key = ?"), {invitation.public_key}));
  if (earlier_id == 0 && !find_key(session, invitation.public_key)) return {};
  return fail(Reason::KEY_EXISTS, "public_key",
              "this key has already been registered or submitted, and a key can be used only once",
              "Create a new key.");
}

/// Makes the invitation follow its key on the ledger. The activity log gets the approvals from the ledger itself.
Result<void> adopt_registered_key(Session& session, const Invitation& invitation, const v1::KeyRecord& key) {
  const std::string public_key = to_hex(key.public_key());
  const bool was_submitted = public_key == invitation.public_key;
  const bool is_name_registered = to_hex(key.private_digest()) == name_digest(invitation);
  TRY(session.store.execute(
      update_invitation(invitation, "state = ?, public_key = ?, proof = ?, is_name_registered = ?"),
      {state_of_registered(session, public_key), public_key, was_submitted ? invitation.proof : "",
       std::int64_t{is_name_registered}, invitation.id}));
  if (invitation.person != 0) TRY(link_key(session.store, public_key, invitation.person));
  return log_change(session, about_invitation(invitation, {.action = "invitation.match",
                                                           .before = {{"new_key", invitation.public_key}},
                                                           .after = {{"new_key", public_key}}}));
}

/// Finds the registered keys whose submissions were lost in a restore. The link may have accepted another key since.
Result<void> match_keys(Session& session) {
  TRY_ASSIGN(const auto unused,
             session.store.rows(invitation_of_row, select_invitations("state IN ('open', 'expired', 'submitted')")));
  if (unused.empty()) return {};
  std::multimap<std::string, const Invitation*> by_holder;
  for (const Invitation& invitation : unused) by_holder.emplace(invited_post(invitation).holder, &invitation);
  v1::KeyRecord key;
  return session.visit_new_records(ledger::key_of<v1::KeyRecord>(), [&](const std::string& value) -> Result<void> {
    if (!key.ParseFromString(value)) return {};
    for (auto [at, end] = by_holder.equal_range(key.holder()); at != end; ++at)
      if (is_for_invited_post(session, *at->second, key) && name_digest(*at->second) == to_hex(key.private_digest()))
        return adopt_registered_key(session, *at->second, key);
    return {};
  });
}

/// A link stops working by the session's time. The records say so only later, because that cannot be undone.
void show_expiry(const Session& session, Invitation& invitation) {
  if (invitation.state == state::kOpen && invitation.expires <= session.now) invitation.state = state::kExpired;
}

Result<void> expire_invitations(Session& session) {
  TRY_ASSIGN(const auto due,
             session.store.rows(invitation_of_row, select_invitations("state = 'open' AND expires_ms <= ?"),
                                {session.deletion_time.value}));
  for (const Invitation& invitation : due)
    TRY(end_invitation(session, invitation, state::kExpired, {.action = "invitation.expire"}));
  return {};
}

Result<void> settle_submitted_keys(Session& session) {
  Store& store = session.store;
  // One officer may register a key while another cancels its invitation. The ledger then decides.
  TRY_ASSIGN(const auto waiting,
             store.rows(invitation_of_row,
                        select_invitations("state IN ('submitted', 'needs_second_approval') OR "
                                           "(state = 'cancelled' AND public_key != '' AND expires_ms > ?)"),
                        {session.now.value - kLateSignatureMs}));
  for (const Invitation& invitation : waiting) {
    const auto key = find_key(session, invitation.public_key);
    if (key && is_for_invited_post(session, invitation, *key) &&
        state_of_registered(session, invitation.public_key) != invitation.state)
      TRY(adopt_registered_key(session, invitation, *key));
  }
  return {};
}

}  // namespace

std::string name_digest(const Invitation& invitation) {
  return sha256(std::string(kTraderNameTag) + '\0', from_hex(invitation.salt).value_or(""), invitation.name).hex();
}

Result<NewInvitation> invite(Session& session, Invitation wanted, const std::optional<Person>& invitee) {
  TRY_ASSIGN(Company recipient, admit_invitation(session, wanted));
  if (invitee) {
    TRY_ASSIGN(const auto person, store_invitee(session.store, wanted, *invitee));
    TRY(check_namesakes(session, person, "person.name"));
    wanted.person = person.id;
    wanted.name = person.name;
    recipient.email = person.email;
  }
  if (!wanted.is_for_officer()) {
    wanted.office = session.user.code;
    wanted.name = recipient.name;
  }
  TRY(check_lost_key(session, wanted));
  TRY(count_daily_use(session, "invitations", kInvitationsPerDayMax));
  TRY(cancel_pending(session, "trader = ? AND coalesce(person, 0) = ?", {wanted.trader, wanted.person}));
  const std::string token = random_hex(kTokenBytes);
  TRY(insert_invitation(session, wanted, token));
  TRY_ASSIGN(auto invitation, open_invitation(session, token));
  TRY(log_invitation(session, invitation, recipient.email));
  session.notices.push_back({.kind = Notice::Kind::kInvitation,
                             .company = recipient,
                             .id = invitation.id,
                             .token = token,
                             .is_personal = invitee.has_value()});
  return NewInvitation{std::move(invitation), token};
}

Result<std::int64_t> cancel_invitations_to(Session& session, const Company& company) {
  return cancel_pending(session,
                        "trader = ?1 AND (person IS NULL OR person IN "
                        "(SELECT id FROM people WHERE holder = ?1 AND email = ?2 COLLATE NOCASE))",
                        {company.trader, company.email});
}

Result<std::optional<Invitation>> newest_invitation_of(Session& session, std::int64_t person) {
  TRY_ASSIGN(
      auto invitation,
      session.store.first_row(invitation_of_row, select_invitations("person = ? ORDER BY id DESC LIMIT 1"), {person}));
  if (invitation) show_expiry(session, *invitation);
  return invitation;
}

Result<void> cancel_invitation(Session& session, std::int64_t id) {
  if (!session.user.administers()) TRY(require_officer(session, "cancel an invitation"));
  TRY_ASSIGN(const auto invitation, session.store.first_row(invitation_of_row, select_invitations("id = ?"), {id}));
  if (!invitation) return fail(Reason::NOT_FOUND, "cancel", "no invitation has this id", "Reload the list.");
  TRY(invitation->is_for_officer() ? require_administrator(session, "cancel an officer's invitation")
                                   : require_officer(session, "cancel a trader's invitation"));
  if (invitation->state == state::kApproved || invitation->state == state::kNeedsSecondApproval)
    return fail(Reason::WRONG_STATE, "cancel",
                "this invitation cannot be cancelled, because its key is already on the ledger",
                "Revoke the key instead.");
  return mark_cancelled(session, *invitation);
}

Result<std::set<std::int64_t>> open_invitation_ids(Store& store) {
  std::set<std::int64_t> ids;
  TRY(store.for_each_row(select_invitations("state = 'open'"), {},
                         [&ids](const tables::Statement& row) { ids.insert(row.number(0)); }));
  return ids;
}

Result<std::vector<Invitation>> list_invitations(Session& session) {
  TRY(require_officer(session, "list the invitations"));
  TRY_ASSIGN(auto invitations,
             session.store.rows(
                 invitation_of_row,
                 select_invitations("(trader != '' AND state IN ('open', 'submitted', 'needs_second_approval')) OR "
                                    "id IN (SELECT id FROM invitations "
                                    "WHERE state IN ('expired', 'cancelled', 'approved') ORDER BY id DESC LIMIT ?) "
                                    "ORDER BY id DESC"),
                 {kClosedRowsMax}));
  for (Invitation& invitation : invitations) show_expiry(session, invitation);
  return invitations;
}

Result<Invitation> open_invitation(Session& session, const std::string& token) {
  TRY_ASSIGN(auto invitation,
             session.store.first_row(invitation_of_row, select_invitations("token_digest = ?"), {token_digest(token)}));
  if (!invitation)
    return fail(Reason::NOT_FOUND, "token", "this node does not know this link",
                "Check that you copied the whole link, or ask your office for a new one.");
  show_expiry(session, *invitation);
  const bool is_waiting = invitation->state == state::kSubmitted || invitation->state == state::kNeedsSecondApproval;
  if (!is_waiting && (invitation->state == state::kCancelled || invitation->expires <= session.now))
    invitation->name.clear();
  return *std::move(invitation);
}

Result<Invitation> submit_key(Session& session, const std::string& token, const std::string& public_key,
                              const std::string& proof) {
  TRY_ASSIGN(auto invitation, open_invitation(session, token));
  if (invitation.public_key == public_key && invitation.state != state::kCancelled) return invitation;
  TRY(require_unused(invitation));
  invitation.state = state::kSubmitted;
  invitation.public_key = public_key;
  invitation.proof = proof;
  TRY(check_new_key(session, invitation));
  TRY(session.store.execute(update_invitation(invitation, "state = ?, public_key = ?, proof = ?"),
                            {invitation.state, public_key, proof, invitation.id}));
  if (invitation.person != 0) TRY(link_key(session.store, public_key, invitation.person));
  const User submitter{invitation.is_for_officer() ? User::Role::kOfficer : User::Role::kTrader,
                       invited_post(invitation).holder, public_key};
  TRY(log_activity(session.store, submitter, session.now,
                   about_invitation(invitation, {.action = "invitation.submit"})));
  TRY(invitation.is_for_officer() ? notify_administrators(session, Notice::Kind::kOfficerKeySubmitted)
                                  : add_notice(session, Notice::Kind::kKeySubmitted, invitation.trader, invitation.id));
  return invitation;
}

Result<std::vector<RegisteredName>> visible_registered_names(Session& session) {
  return session.store.rows(
      registered_name_of_row,
      "SELECT trader, public_key, name, salt FROM (SELECT *, row_number() OVER (PARTITION BY trader ORDER BY id DESC) "
      "AS position FROM invitations WHERE (is_name_registered OR state = 'submitted') AND (? OR trader = ?)) WHERE "
      "position <= ? "
      "ORDER BY id DESC",
      {std::int64_t{session.user.is_officer()}, session.user.code, kRegisteredNamesMax});
}

Result<void> update_invitations(Session& session) {
  TRY(match_keys(session));
  TRY(expire_invitations(session));
  return settle_submitted_keys(session);
}

}  // namespace kimberlite::office

#include "node/office/erasure/party.h"

#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/office/people/key_status.h"
#include "proto/base/encoding.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

/// The columns are the company, the person, and then the name, address, e-mail address and telephone number. A row with
/// neither a company nor a person is a foreign party's.
constexpr std::string_view kAllDetails = R"(
WITH logged(action, trader, person, v) AS NOT MATERIALIZED (
  SELECT action, trader, person, old_values FROM activity WHERE old_values != ''
  UNION ALL SELECT action, trader, person, new_values FROM activity WHERE new_values != '')
SELECT trader, 0, name, address, email, phone FROM companies
UNION ALL SELECT trader, 0, name, address, '', '' FROM former_companies
UNION ALL SELECT trader, 0, name, address, '', '' FROM certificate_companies
UNION ALL SELECT trader, 0, name, '', '', '' FROM invitations
UNION ALL SELECT iif(kind = 'trader', holder, ''), id, name, '', email, '' FROM people
UNION ALL SELECT '', person, name, '', '', '' FROM officer_invitations JOIN invited_people ON invitation = id
UNION ALL SELECT '', 0, name, address, '', '' FROM foreign_parties
UNION ALL SELECT '', 0, name, address, '', '' FROM corrected_parties
UNION ALL SELECT '', 0, consignee_name, consignee_address, '', '' FROM applications
UNION ALL SELECT '', 0, consignee_name, consignee_address, '', '' FROM reservations
UNION ALL SELECT '', 0, v ->> 'consignee_name', v ->> 'consignee_address', '', '' FROM logged
  WHERE action GLOB 'application.*' AND v ->> 'consignee_name' != ''
UNION ALL SELECT iif(action GLOB '*_own', trader, ''), 0, v ->> 'name', v ->> 'address', '', '' FROM logged
  WHERE action GLOB 'party.*'
UNION ALL SELECT trader, person, v ->> 'name', v ->> 'address', v ->> 'email', v ->> 'phone' FROM logged
  WHERE action GLOB 'company.*' OR action GLOB 'person.*')";

/// The names and e-mail addresses that the administrator ?2 gave to the person ?1. A user who registers or approves an
/// invited key sees the invitation's name.
constexpr std::string_view kSelfEnteredDetails = R"(
WITH steps AS (SELECT *, actor_role = 'administrator' AND actor_code = ?2 AS is_own FROM activity WHERE person = ?1)
SELECT subject_name FROM steps WHERE is_own AND action = 'invitation.send'
UNION SELECT value FROM steps, json_each(nullif(new_values, '')) WHERE is_own AND key IN ('name', 'email')
EXCEPT SELECT approval.subject_name FROM steps AS approval JOIN steps AS sent USING (subject_name)
  WHERE NOT approval.is_own AND approval.action IN ('key.register', 'key.approve')
  AND sent.action = 'invitation.send' AND sent.id < approval.id)";

struct NotedHolder {
  std::string key;
  std::string name;    ///< the first line of a note on the key
  std::string author;  ///< the key that wrote the note
};

/// Returns the oldest first.
Result<std::vector<NotedHolder>> holders_in_key_notes(Session& session) {
  std::vector<NotedHolder> names;
  TRY(session.use_notes(false, [&](Store& notes) {
    return notes.for_each_row(
        "SELECT lower(substr(about, 5)), text, public_key FROM notes WHERE about GLOB 'key/*' ORDER BY id", {},
        [&](const tables::Statement& row) {
          const std::string text = row.text(1);
          names.push_back({row.text(0), text.substr(0, text.find('\n')), row.text(2)});
        });
  }));
  return names;
}

Result<std::set<std::string>> self_entered_details(Session& session, const Party& party,
                                                   const std::vector<NotedHolder>& noted) {
  std::set<std::string> entered;
  if (session.user.is_root) return entered;
  if (party.kind == party_kind::kPerson)
    TRY(session.store.for_each_row(kSelfEnteredDetails, {party.subject, session.user.code},
                                   [&](const tables::Statement& row) { entered.insert(row.text(0)); }));
  for (const NotedHolder& holder : noted) {
    if (!party.keys.contains(holder.key)) continue;
    const auto author = find_key(session, holder.author);
    if (author && author->holder() == session.user.code) entered.insert(holder.name);
  }
  return entered;
}

std::int64_t end_of_key_ms(const Session& session, const v1::KeyRecord& key) {
  const KeyStatus status = key_status(session.ledger, session.participant, session.now, to_hex(key.public_key()));
  if (is_live(status)) return kKeysNotEnded;
  if (status == KeyStatus::kExpired) return key.to_ms();
  if (key.revoked_ms() != 0) return key.revoked_ms();
  // A replacement of the root key revokes other keys without changing their records.
  const auto participant = ledger::Transaction(session.ledger).find<v1::ParticipantRecord>(key.party());
  return participant ? participant->root_replaced_ms() : 0;
}

Result<std::map<std::string, Party>> companies_with_keys(Session& session) {
  std::map<std::string, Party> companies;
  // A trader that was registered on the command line can have records without a company.
  TRY(session.store.for_each_row(
      "SELECT trader, coalesce(name, '') FROM (SELECT trader FROM companies UNION SELECT trader FROM applications "
      "UNION SELECT trader FROM remarks UNION SELECT trader FROM certificate_companies "
      "UNION SELECT trader FROM attachments) LEFT JOIN companies USING (trader) WHERE trader != ''",
      {}, [&](const tables::Statement& row) {
        companies[row.text(0)] = {std::string(party_kind::kCompany), row.text(0), row.text(1)};
      }));
  v1::KeyRecord key;
  TRY(session.visit_all_records(ledger::key_of<v1::KeyRecord>(), [&](const std::string& value) {
    if (key.ParseFromString(value) && key.kind() == v1::KEY_KIND_TRADER && key.party() == session.participant &&
        companies.contains(key.holder()))
      companies[key.holder()].keys.insert(to_hex(key.public_key()));
    return Result<void>();
  }));
  return companies;
}

}  // namespace

Result<std::vector<Party>> known_parties(Session& session) {
  std::vector<Party> parties;
  TRY_ASSIGN(auto companies, companies_with_keys(session));
  parties.reserve(companies.size());
  for (auto& company : companies) parties.push_back(std::move(company.second));
  TRY_ASSIGN(const auto noted, holders_in_key_notes(session));
  std::map<std::string, std::string> only_noted;
  for (const NotedHolder& holder : noted) only_noted[holder.key] = holder.name;
  TRY(session.store.for_each_row(
      "SELECT id, name, holder, public_key FROM people LEFT JOIN person_keys ON person = id "
      "WHERE name != '' OR email != '' ORDER BY id",
      {}, [&](const tables::Statement& row) {
        const std::string id = std::to_string(row.number(0));
        if (parties.empty() || parties.back().kind != party_kind::kPerson || parties.back().subject != id)
          parties.push_back({std::string(party_kind::kPerson), id, row.text(1), row.text(2)});
        if (!row.is_null(3)) parties.back().keys.insert(row.text(3));
        only_noted.erase(row.text(3));
      }));
  for (const auto& [key, name] : only_noted) {
    const auto record = find_key(session, key);
    parties.push_back({std::string(party_kind::kKey), key, name, record ? record->holder() : "", {key}});
  }
  return parties;
}

std::int64_t keys_ended_ms(const Session& session, const Party& party) {
  std::int64_t ended = 0;
  for (const std::string& key : party.keys)
    if (const auto record = find_key(session, key); record && record->party() == session.participant)
      ended = std::max(ended, end_of_key_ms(session, *record));
  return ended;
}

Result<PartyDetails> details_of(Session& session, const Party& party) {
  PartyDetails details;
  const std::string foreign_key = search_key(party.subject);
  const auto is_own = [&](const tables::Statement& row) {
    if (party.kind == party_kind::kCompany) return row.text(0) == party.subject;
    if (party.kind == party_kind::kPerson) return std::to_string(row.number(1)) == party.subject;
    return party.kind == party_kind::kForeign && row.text(0).empty() && row.number(1) == 0 &&
           search_key(row.text(2)) == foreign_key;
  };
  TRY(session.store.for_each_row(kAllDetails, {}, [&](const tables::Statement& row) {
    std::set<std::string>& texts = is_own(row) ? details.own : details.others;
    texts.insert({row.text(2), row.text(3)});
    // A company often uses the e-mail address of one of its people, which is erased with that person.
    const bool is_employer = !party.holder.empty() && row.text(0) == party.holder && row.number(1) == 0;
    if (!is_employer) texts.insert(row.text(4));
    // A trader can save any words as its telephone number.
    if (search_key(row.text(5)).find_first_of("0123456789") == 0) texts.insert(row.text(5));
  }));
  TRY_ASSIGN(const auto noted, holders_in_key_notes(session));
  for (const NotedHolder& holder : noted)
    (party.keys.contains(holder.key) ? details.own : details.others).insert(holder.name);
  TRY_ASSIGN(details.self_entered, self_entered_details(session, party, noted));
  details.own.erase("");
  return details;
}

std::string sql_list(const std::set<std::string>& texts) {
  boost::json::array list;
  for (const std::string& text : texts) list.emplace_back(text);
  return boost::json::serialize(list);
}

}  // namespace kimberlite::office

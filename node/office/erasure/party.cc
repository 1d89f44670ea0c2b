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

/// Returns pairs of a key and the first line of a note on it, which names its holder, oldest first.
Result<std::vector<std::pair<std::string, std::string>>> holders_in_key_notes(Session& session) {
  std::vector<std::pair<std::string, std::string>> names;
  TRY(session.use_notes(false, [&](Store& notes) {
    return notes.for_each_row("SELECT lower(substr(about, 5)), text FROM notes WHERE about GLOB 'key/*' ORDER BY id",
                              {}, [&](const tables::Statement& row) {
                                const std::string text = row.text(1);
                                names.emplace_back(row.text(0), text.substr(0, text.find('\n')));
                              });
  }));
  return names;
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
  std::map<std::string, std::string> only_noted(noted.rbegin(), noted.rend());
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
  for (const auto& [key, name] : noted) (party.keys.contains(key) ? details.own : details.others).insert(name);
  details.own.erase("");
  return details;
}

std::string sql_list(const std::set<std::string>& texts) {
  boost::json::array list;
  for (const std::string& text : texts) list.emplace_back(text);
  return boost::json::serialize(list);
}

}  // namespace kimberlite::office

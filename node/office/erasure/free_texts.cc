#include "node/office/erasure/free_texts.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <boost/json.hpp>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "node/ledger/concat.h"
#include "node/office/erasure/personal_data.h"
#include "node/office/people/key_status.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

using FieldTest = std::function<bool(std::string_view field, std::string_view text)>;

/// Nobody types these fields of the activity log, so a party that is named like one of their values is not mentioned.
constexpr std::string_view kCodedLogFields[] = {"state", "kind", "number", "office", "holder", "new_key"};

bool has_json_string(const boost::json::value& value, std::string_view field, const FieldTest& test) {
  if (const auto* object = value.if_object())
    return std::ranges::any_of(*object, [&](const auto& one) { return has_json_string(one.value(), one.key(), test); });
  if (const auto* list = value.if_array())
    return std::ranges::any_of(*list, [&](const auto& one) { return has_json_string(one, field, test); });
  return value.is_string() && test(field, value.get_string().subview());
}

/// Tests each string of a JSON object, whose escapes would hide a match. Tests any other text as a whole.
bool has_matching_text(std::string_view text, const FieldTest& test) {
  boost::system::error_code error;
  const boost::json::value parsed = boost::json::parse(text, error);
  return parsed.is_object() ? has_json_string(parsed, "", test) : test("", text);
}

Result<void> mask_column(Removal& removal, std::string_view table, std::string_view column, const Mentions& mentions) {
  Store& store = removal.session.store;
  std::map<std::int64_t, std::string> masked;
  TRY(store.for_each_row(ledger::concat({"SELECT rowid, ", column, " FROM ", table}), {},
                         [&](const tables::Statement& row) {
                           for (const TextSpan span : mentions.find(row.text(1)))
                             mask(masked.try_emplace(row.number(0), row.text(1)).first->second, span);
                         }));
  for (const auto& [row, text] : masked)
    TRY(store.execute(ledger::concat({"UPDATE ", table, " SET ", column, " = ? WHERE rowid = ?"}), {text, row}));
  removal.count("mentions", std::ssize(masked));
  return {};
}

/// Returns the first entry of the activity log that is searched for the party. One administrator can invite a person
/// under any name, and could otherwise erase that person to blank earlier entries with those words.
Result<std::int64_t> first_searched_entry(Session& session, const Party& party) {
  const auto was_approved = [&](const std::string& key) {
    return key_status(session.ledger, session.participant, session.now, key) < KeyStatus::kDeclined;
  };
  if (party.kind != party_kind::kPerson || std::ranges::any_of(party.keys, was_approved)) return 0;
  return session.store.number("SELECT min(id) FROM activity WHERE person = ?", {party.subject});
}

// The log's triggers allow only blanking, so that an erasure cannot reword an entry.
Result<void> blank_log_column(Removal& removal, std::string_view column, const Party& party, const Mentions& mentions) {
  Store& store = removal.session.store;
  const std::string foreign_key = search_key(party.subject);
  TRY_ASSIGN(const auto first, first_searched_entry(removal.session, party));
  std::vector<std::int64_t> entries;
  const auto collect = [&](const tables::Statement& row) {
    const auto names_party = [&](std::string_view field, std::string_view text) {
      const bool is_foreign_name = field == "consignee_name" || (field == "name" && row.number(2) != 0);
      if (party.kind == party_kind::kForeign && is_foreign_name && search_key(text) == foreign_key) return true;
      return std::ranges::count(kCodedLogFields, field) == 0 && !mentions.find(text).empty();
    };
    if (has_matching_text(row.text(1), names_party)) entries.push_back(row.number(0));
  };
  TRY(store.for_each_row(ledger::concat({"SELECT id, ", column,
                                         ", action GLOB 'party.*' AND (trader = '' OR action NOT GLOB '*_own') "
                                         "FROM activity WHERE ",
                                         column, " != '' AND (id >= ? OR trader = ?)"}),
                         {first, party.holder}, collect));
  for (const std::int64_t id : entries)
    TRY(store.execute(ledger::concat({"UPDATE activity SET ", column, " = '', erased_by = ? WHERE id = ?"}),
                      {removal.entry, id}));
  return {};
}

std::vector<TextSpan> spans_in_note(const Note& note, const Party& party, const Mentions& mentions) {
  constexpr std::string_view kOnKey = "key/";
  if (note.about.starts_with(kOnKey) && party.keys.contains(absl::AsciiStrToLower(note.about.substr(kOnKey.size()))))
    return {kWholeNote};
  if (note.about != "draft") return mentions.find(note.text);
  // A draft is removed whole, because an officer might sign the asterisks.
  const auto names_party = [&](std::string_view field, std::string_view text) {
    return (party.kind == party_kind::kCompany && text == party.subject) || party.keys.contains(std::string(text)) ||
           (party.kind == party_kind::kForeign && field.ends_with("name") &&
            search_key(text) == search_key(party.subject)) ||
           (field != "action" && !mentions.find(text).empty());
  };
  return has_matching_text(note.text, names_party) ? std::vector{kWholeNote} : std::vector<TextSpan>();
}

}  // namespace

Result<void> erase_mentions(Removal& removal, const Party& party, const Mentions& mentions) {
  for (const TableDeclaration& declared : declared_tables()) {
    if (declared.store != StoreKind::kOffice) continue;
    const std::vector<std::string> columns = absl::StrSplit(std::string(declared.free_texts), ' ', absl::SkipEmpty());
    for (const std::string& column : columns) TRY(mask_column(removal, declared.table, column, mentions));
  }
  for (const char* column : {"old_values", "new_values", "reason"})
    TRY(blank_log_column(removal, column, party, mentions));
  return removal.mark_notes([&](const Note& note) { return spans_in_note(note, party, mentions); });
}

}  // namespace kimberlite::office

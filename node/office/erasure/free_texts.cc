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
#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

using FieldTest = std::function<bool(std::string_view field, std::string_view text)>;

/// Nobody types these fields of the activity log, so a party that is named like one of their values is not mentioned.
constexpr std::string_view kCodedLogFields[] = {
    "state", "kind", "number", "office", "holder", "new_key", "masked_certificates", "masked_applications"};

/// Counts the texts in which it finds a mention.
struct MentionSearch {
  const Mentions& mentions;
  const Mentions& self_entered;
  ErasedMentions found = {};

  std::vector<TextSpan> find(std::string_view text) {
    std::vector<TextSpan> spans = mentions.find(text);
    if (spans.empty()) return spans;
    ++found.texts;
    if (!self_entered.find(text).empty()) found.has_self_entered = true;
    return spans;
  }
};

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

/// Returns the SQL for the certificate and the application that a row with free texts belongs to.
std::string_view place_columns(std::string_view table) {
  if (table == "remarks") return "number, 0";
  if (table == "applications") return "'', id";
  if (table == "attachments") return "'', (SELECT max(application) FROM application_attachments WHERE attachment = id)";
  return "'', application";
}

Result<void> mask_column(Removal& removal, std::string_view table, std::string_view column, MentionSearch& search) {
  Store& store = removal.session.store;
  std::map<std::int64_t, std::string> masked;
  const auto collect = [&](const tables::Statement& row) {
    for (const TextSpan span : search.find(row.text(1))) {
      mask(masked.try_emplace(row.number(0), row.text(1)).first->second, span);
      if (!row.text(2).empty()) search.found.certificates.insert(row.text(2));
      if (row.number(3) != 0) search.found.applications.insert(std::to_string(row.number(3)));
    }
  };
  TRY(store.for_each_row(ledger::concat({"SELECT rowid, ", column, ", ", place_columns(table), " FROM ", table}), {},
                         collect));
  for (const auto& [row, text] : masked)
    TRY(store.execute(ledger::concat({"UPDATE ", table, " SET ", column, " = ? WHERE rowid = ?"}), {text, row}));
  removal.count("mentions", std::ssize(masked));
  return {};
}

// The log's triggers allow only blanking, so that an erasure cannot reword an entry.
Result<void> blank_log_column(Removal& removal, std::string_view column, const Party& party, MentionSearch& search) {
  Store& store = removal.session.store;
  const std::string foreign_key = search_key(party.subject);
  std::vector<std::int64_t> entries;
  const auto collect = [&](const tables::Statement& row) {
    const auto names_party = [&](std::string_view field, std::string_view text) {
      const bool is_foreign_name = field == "consignee_name" || (field == "name" && row.number(2) != 0);
      if (party.kind == party_kind::kForeign && is_foreign_name && search_key(text) == foreign_key) return true;
      return std::ranges::count(kCodedLogFields, field) == 0 && !search.find(text).empty();
    };
    if (has_matching_text(row.text(1), names_party)) entries.push_back(row.number(0));
  };
  TRY(store.for_each_row(
      ledger::concat({"SELECT id, ", column, ", action GLOB 'party.*' AND (trader = '' OR action NOT GLOB '*_own') ",
                      "FROM activity WHERE ", column, " != ''"}),
      {}, collect));
  for (const std::int64_t id : entries)
    TRY(store.execute(ledger::concat({"UPDATE activity SET ", column, " = '', erased_by = ? WHERE id = ?"}),
                      {removal.entry, id}));
  return {};
}

std::vector<TextSpan> spans_in_note(const Note& note, const Party& party, MentionSearch& search) {
  constexpr std::string_view kOnKey = "key/";
  if (note.about.starts_with(kOnKey) && party.keys.contains(absl::AsciiStrToLower(note.about.substr(kOnKey.size()))))
    return {kWholeNote};
  if (note.about != "draft") {
    std::vector<TextSpan> spans = search.find(note.text);
    if (!spans.empty() && !note.about.starts_with(kOnKey)) search.found.certificates.insert(note.about);
    return spans;
  }
  // A draft is removed whole, because an officer might sign the asterisks.
  const auto names_party = [&](std::string_view field, std::string_view text) {
    return (party.kind == party_kind::kCompany && text == party.subject) || party.keys.contains(std::string(text)) ||
           (party.kind == party_kind::kForeign && field.ends_with("name") &&
            search_key(text) == search_key(party.subject)) ||
           (field != "action" && !search.find(text).empty());
  };
  return has_matching_text(note.text, names_party) ? std::vector{kWholeNote} : std::vector<TextSpan>();
}

}  // namespace

Result<ErasedMentions> erase_mentions(Removal& removal, const Party& party, const Mentions& mentions,
                                      const Mentions& self_entered) {
  MentionSearch search{mentions, self_entered};
  for (const TableDeclaration& declared : declared_tables()) {
    if (declared.store != StoreKind::kOffice) continue;
    const std::vector<std::string> columns = absl::StrSplit(std::string(declared.free_texts), ' ', absl::SkipEmpty());
    for (const std::string& column : columns) TRY(mask_column(removal, declared.table, column, search));
  }
  for (const char* column : {"old_values", "new_values", "reason"})
    TRY(blank_log_column(removal, column, party, search));
  TRY(removal.mark_notes([&](const Note& note) { return spans_in_note(note, party, search); }));
  return std::move(search.found);
}

}  // namespace kimberlite::office

#include "node/registers/rows/origin_cells.h"

#include <absl/strings/ascii.h>
#include <algorithm>
#include <array>
#include <ranges>
#include <vector>

#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/row_marks.h"
#include "node/registers/stock/allocated_rows.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

/// The signs between origins, including the Chinese and Arabic ones. A hyphen separates only between spaces.
constexpr std::array<std::string_view, 22> kOriginSeparators{
    ",",   ";",      "/",      "|",      "+",      "&",      "\n",     "\r",     "(",      ")",      ":",
    " - ", "\u2013", "\u3001", "\uFF0C", "\uFF1B", "\uFF0F", "\uFF08", "\uFF09", "\uFF1A", "\u060C", "\u061B"};
/// The most parts into which the separators split one country's name.
constexpr std::size_t kNamePartsMax = 4;
/// A longer cell is not split. Sixty names fit.
constexpr std::size_t kOriginCellBytesMax = 2'000;

/// Appends the parts of `text`, which has no separating sign. It is split at words for "and", or between codes.
void add_origin_parts(std::string_view text, std::vector<std::string_view>& parts) {
  std::vector<std::string_view> words;
  for (text = trimmed(text); !text.empty(); text = trimmed(text.substr(words.back().size())))
    words.push_back(text.substr(0, std::max<std::size_t>(text.find_first_of(" \t"), 1)));
  const bool has_only_codes = std::ranges::all_of(words, is_participant_code);
  bool begins_part = true;
  for (const std::string_view word : words) {
    const bool is_and = !has_only_codes && word.end() != words.back().end() && is_word(Word::kAnd, word);
    if (!is_and && begins_part)
      parts.push_back(word);
    else if (!is_and)
      parts.back() = {parts.back().begin(), word.end()};
    begins_part = is_and || has_only_codes;
  }
}

/// Returns the parts of the cell between separators, as views into it.
std::vector<std::string_view> origin_parts(std::string_view cell) {
  if (cell.size() > kOriginCellBytesMax) return {cell};
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  for (std::size_t at = 0; at < cell.size(); at = std::max(at + 1, begin)) {
    if (absl::ascii_isalnum(cell[at])) continue;
    const auto is_here = [&](std::string_view sign) { return cell.substr(at).starts_with(sign); };
    const auto* const sign = std::ranges::find_if(kOriginSeparators, is_here);
    if (sign == kOriginSeparators.end()) continue;
    add_origin_parts(cell.substr(begin, at - begin), parts);
    begin = at + sign->size();
  }
  add_origin_parts(cell.substr(begin), parts);
  return parts;
}

/// Returns true for a code of a country outside the scheme that mines no diamonds. It is more likely a typing error or
/// an abbreviation, as "SA" is.
bool is_unlikely_code(std::string_view name, const Country& country, const ParticipantNames& participants) {
  constexpr std::size_t kCodeLettersMax = 3;
  // A small network may not list these as participants.
  constexpr std::string_view kProducers =
      "AO AU BR BW CA CD CF CG CI CM CN GA GH GN GY ID IN LR LS ML MZ NA RU SL TG TZ VE ZA ZW";
  return !participants.contains(country.code) && !kProducers.contains(country.code) &&
         name_key(name).size() <= kCodeLettersMax;
}

/// Adds the origin that `name` stands for. Returns false if there is none.
bool add_origin(std::string_view name, const ParticipantNames& participants, const RegisterMap::Answers& own_codes,
                OriginCell& origins) {
  if (const std::string_view translation = answer_in(own_codes, name); !translation.empty()) {
    name = translation;
    origins.is_translated = true;
  }
  // The words come first, because "N/A" would otherwise be Namibia.
  if (is_word(Word::kMixed, name)) return origins.is_mixed = true;
  if (is_word(Word::kUnknown, name)) return origins.has_unknown = true;
  const auto country = known_country_of(name, participants);
  if (!country) return false;
  if (is_unlikely_code(name, *country, participants) && std::ranges::count(own_codes | std::views::values, name) == 0)
    return false;
  origins.codes.insert(country->member_state.empty() ? country->code : country->member_state);
  return true;
}

/// Returns true if the only word for "mixed" labels the other parts, as in "Mixed: BW, NA" or "BW, NA (mixed)".
bool has_mixed_as_label(std::string_view cell, const std::vector<std::string_view>& parts) {
  const auto is_mixed = [](std::string_view part) { return is_word(Word::kMixed, part); };
  if (std::ranges::count_if(parts, is_mixed) != 1) return false;
  const std::string_view after_first = trimmed({parts.front().end(), cell.end()});
  if (is_mixed(parts.front())) return after_first.find_first_of("(:-") == 0;
  return is_mixed(parts.back()) && trimmed({cell.begin(), parts.back().begin()}).ends_with('(');
}

}  // namespace

OriginCell parse_origin_cell(std::string_view cell, const ParticipantNames& participants,
                             const RegisterMap::Answers& own_codes) {
  OriginCell origins;
  const std::vector<std::string_view> parts = origin_parts(cell);
  // Beside a name, a number is a share or a weight, and not a country's numeric code.
  const bool has_figure =
      std::ranges::any_of(cell, is_decimal_digit) && std::ranges::any_of(parts, [&](std::string_view part) {
        return only_digits(name_key(part)) && part != cell && !own_codes.contains(part);
      });
  if (parts.empty() || has_figure || cell.ends_with('+') || cell.ends_with('&')) origins.unreadable = cell;
  for (std::size_t first = 0; first < parts.size() && origins.unreadable.empty();) {
    std::size_t count = std::min(kNamePartsMax, parts.size() - first);
    while (count > 0 &&
           !add_origin({parts[first].begin(), parts[first + count - 1].end()}, participants, own_codes, origins))
      --count;
    if (count == 0) origins.unreadable = parts[first];
    first += count;
  }
  if (origins.is_mixed && !origins.codes.empty() && (origins.codes.size() == 1 || !has_mixed_as_label(cell, parts)))
    origins.has_unknown = true;
  return origins;
}

bool takes_origin_list(const EventKind& event, std::string_view key, std::uint32_t rules_version) {
  return (key == kOriginKey || key == "origins") && has_feature(rules_version, RulesFeature::kOriginSets) &&
         field_named(*event.type, "origins") != nullptr;
}

std::optional<Error> read_origin_cell(const std::string& cell, const EventKind& event,
                                      const ParticipantNames& participants, SheetReading& reading,
                                      boost::json::object& fields, ValueMarks& marks) {
  const OriginCell origins = parse_origin_cell(cell, participants, reading.map.values);
  if (!origins.unreadable.empty()) {
    fields[kOriginKey] = cell;
    return unknown_value(kOriginKey, origins.unreadable, "unknown_country", reading);
  }
  if (origins.is_translated) marks.emplace(kOriginKey, ValueMark::kAnswer);
  const bool is_issue = field_named(*event.type, kOriginKey) != nullptr;
  if (is_issue && origins.codes.size() == 1 && !origins.has_unknown)
    fields[kOriginKey] = *origins.codes.begin();
  else if (!origins.codes.empty())
    fields["origins"] = boost::json::value_from(origins.codes);
  const boost::json::value* allocated = fields.if_contains(kAllocatedKey);
  const bool gets_sources =
      allocated != nullptr
          ? *allocated == boost::json::value(true) || is_word(Word::kYes, text_at(fields, kAllocatedKey))
          : text_at(fields, "basis") == "reexport" && answer_in(reading.map.rows, kRowsWithoutSources) == kAllocate;
  if (origins.has_unknown || (origins.codes.empty() && !fields.contains(kSourcesKey) && !gets_sources))
    fields["unknown_origin"] = true;
  return std::nullopt;
}

}  // namespace kimberlite::registers

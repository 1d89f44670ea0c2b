#include "node/registers/rows/cell_values.h"

#include <absl/strings/ascii.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <memory>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/headings.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/bare_entries.h"
#include "proto/text/csv_writer.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;
using google::protobuf::FieldDescriptor;

/// Returns true if `text`, which follows a comma, begins with a new list entry. Only such a comma separates entries.
/// Other commas are decimal separators, as in "710231:12,50:500,25", or belong to a sentence.
bool begins_entry(const FieldDescriptor& list, std::string_view text) {
  const std::size_t colon = text.find(':');
  if (list.message_type() == nullptr || colon == std::string_view::npos) return false;
  const v1::FieldOption& first = field_option(*list.message_type()->field(0));
  const std::string code = normalize_code(first, text.substr(0, colon));
  if (first.form() == v1::FieldOption::HS_CODE) return is_hs_code(code);
  return is_holder_code(code) ||
         (first.form() == v1::FieldOption::SOURCE_NUMBER && !parse_typed_id(code).suggestion.empty());
}

std::vector<std::string_view> entries_of(const FieldDescriptor& list, std::string_view cell) {
  std::vector<std::string_view> entries;
  std::size_t begin = 0;
  for (std::size_t at = 0; at <= cell.size(); ++at) {
    const bool ends = at == cell.size() || cell[at] == ';' || cell[at] == '\n' ||
                      (cell[at] == ',' && begins_entry(list, cell.substr(at + 1)));
    if (!ends) continue;
    const std::string_view entry = trimmed(cell.substr(begin, at - begin));
    if (!entry.empty()) entries.push_back(entry);
    begin = at + 1;
  }
  return entries;
}

/// Rewrites sources such as "AO-0000123 (10.50 ct), AO-0000124 = 2 ct" with colons and semicolons.
std::string with_plain_sources(std::string_view cell) {
  std::string text;
  bool is_closed = false;
  for (const char c : cell) {
    if (is_closed && std::string_view(" ,+&/").contains(c)) continue;
    is_closed = c == ')';
    text += is_closed ? ';' : c == '(' || c == '=' ? ':' : c;
  }
  return text;
}

/// Returns the position and the normalized form of the certificate number at the end of a cell, or 0 and "".
std::pair<std::size_t, std::string> find_number(std::string_view cell) {
  constexpr std::size_t kBytesMax = 64;
  if (cell.size() > kBytesMax || std::ranges::none_of(cell, [](char c) {
        return is_decimal_digit(c) || (static_cast<unsigned char>(c) & 0x80U) != 0;
      }))
    return {};
  for (std::size_t at = 0; at < cell.size(); at = std::min(cell.find(' ', at), cell.size()) + 1)
    if (std::string number = parse_typed_id(cell.substr(at)).number; !number.empty()) return {at, std::move(number)};
  return {};
}

/// Returns true if event_from_json() gives the only entry of the list `name` its amounts, as it does in most rows.
bool is_filled_by_parser(std::string_view name, const json::object& fields) {
  return name == "hs" && fields.contains("carats") && fields.contains("usd");
}

/// Copies the event's totals into the only entry of its list `name`.
void fill_bare_entry(v1::Event& event, std::string_view name) {
  const auto content = open_event(event);
  const auto* list = content ? field_named(*content->kind->type, name) : nullptr;
  if (list == nullptr) return;
  const auto message = content->copy();
  if (fill_only_entry(*message, list->name())) event = make_event(*message);
}

}  // namespace

std::string cell_text(const Row& row, std::size_t column) {
  constexpr std::size_t kThousand = 3;
  if (column >= row.cells.size()) return {};
  std::string_view cell = trimmed(row.cells[column]);
  if (cell.size() > 1 && cell[0] == '\'' && is_decimal_digit(cell[1])) cell.remove_prefix(1);
  std::string text = without_formula_guards(cell);
  if (text.starts_with("=\"") && text.find('"', 2) == text.size() - 1) text = text.substr(2, text.size() - 3);
  // Write "134.525" as "134.5250", or a column that uses the point as a thousands separator would misread it.
  const std::size_t point = row.is_exact(column) ? text.find('.') : std::string::npos;
  if (point != std::string::npos && text.size() - point - 1 == kThousand) text += '0';
  return text;
}

bool is_filled(const Row& row, std::size_t column) {
  if (column >= row.cells.size() || row.cells[column].empty()) return false;
  // This runs several times for every cell, and most cells end with a digit or a letter.
  return absl::ascii_isalnum(row.cells[column].back()) || !cell_text(row, column).empty();
}

std::string number_in_cell(std::string_view cell) {
  return find_number(cell).second;
}

std::string_view words_before_number(std::string_view cell) {
  return trimmed(cell.substr(0, find_number(cell).first));
}

bool has_only_label_before_number(std::string_view cell) {
  if (!cell.contains(' ')) return true;
  const std::string_view words = words_before_number(cell);
  return normalized_words(words).empty() || is_word(Word::kRowNumber, words) ||
         meaning_of_heading(words).is("number") || without_words(Word::kTitle, words).empty();
}

Result<json::value> value_of_cell(const FieldDescriptor* field, std::string_view cell) {
  if (field == nullptr || !field->is_repeated()) return json::value(cell);
  if (field->name() == "seals") {
    if (cell == "-" || is_word(Word::kUnknown, cell) || normalized_words(cell) == "none") return json::array();
    if (cell.find_first_of("(?") != std::string_view::npos || cell.contains(" / ") || cell.contains(" & ") ||
        cell.contains(" and "))
      return fail(Reason::BAD_REQUEST, "seals", quoted_excerpt(cell) + " is more than a seal's number",
                  "Separate seals with semicolons, and remove remarks.");
  }
  if (is_list_of_codes(*field)) return json::array{json::value(cell)};
  const std::string text =
      field->message_type() == v1::Source::descriptor() ? with_plain_sources(cell) : std::string(cell);
  const auto entries = entries_of(*field, text);
  if (field->message_type() != nullptr && entries.size() == 1 && entries[0].find(':') == std::string_view::npos)
    return json::array{json::object{{json_name(*field->message_type()->field(0)), entries[0]}}};
  if (entries.empty())
    return fail(Reason::BAD_REQUEST, json_name(*field), quoted_excerpt(cell) + " lists nothing",
                "Complete the cell, or leave it empty.");
  json::array list;
  for (const auto entry : entries) {
    TRY_ASSIGN(auto value, entry_from_text(*field, entry));
    list.push_back(std::move(value));
  }
  return list;
}

std::optional<Error> store_cell(const FieldDescriptor* field, std::string_view cell, std::string_view name,
                                json::object& fields) {
  auto value = value_of_cell(field, cell);
  if (!value) return value.error();
  const json::value& stored = fields[name] = *std::move(value);
  if (!stored.is_array()) return std::nullopt;
  const bool is_goods = field->message_type() == v1::HsLine::descriptor();
  if (!is_goods && field->message_type() != v1::Source::descriptor()) return std::nullopt;
  for (const json::value& entry : stored.get_array()) {
    const std::string text = text_at(entry.get_object(), is_goods ? "hs" : "number");
    if (begins_entry(*field, text + ":")) continue;
    return Error{
        Reason::FIELD_OUT_OF_RANGE, json_name(*field),
        quoted_excerpt(text) + (is_goods ? " is not one HS code, such as 7102.31" : " is not one certificate or lot"),
        is_goods ? "Give each code a row of its own, with its weight and value."
                 : "Write each source with its weight, as in AO-0000123 (10.50 ct)."};
  }
  return std::nullopt;
}

std::vector<std::string> choices_of(const google::protobuf::EnumDescriptor& type) {
  std::vector<std::string> names;
  for (int index = 1; index < type.value_count(); ++index) names.push_back(value_name(*type.value(index)));
  return names;
}

std::optional<Country> known_country_of(std::string_view text, const ParticipantNames& participants) {
  // Names are compared without their signs, but these say that the cell is uncertain or incomplete.
  if (text.find_first_of("?*%") != std::string_view::npos || text.contains("..") || text.contains("\u2026"))
    return std::nullopt;
  auto country = country_of(text, participants);
  return country && (participants.contains(country->code) || is_known_country(country->code)) ? country : std::nullopt;
}

std::string english_choice(const FieldDescriptor& field, const std::string& cell) {
  if (field.enum_type() != v1::Basis_descriptor() || cell == "production") return cell;
  if (is_word(Word::kReexport, cell)) return "reexport";
  // In statistics, "no production" also names that flow.
  return is_word(Word::kProduction, cell) && !begins_with_word(Word::kNo, cell) ? "production" : cell;
}

void parse_line_event(ImportLine& line, const Notations& notations, FilledFieldSets& field_sets, bool of_sheet) {
  auto event = event_from_json(line.fields, notations);
  if (!event) return reject_line(line, event.error());
  line.event = std::make_shared<v1::Event>(*std::move(event));
  for (const auto& [name, value] : line.fields)
    if (of_sheet && is_bare_entry(value) && !is_filled_by_parser(name, line.fields)) fill_bare_entry(*line.event, name);
  field_sets.record_names(line);
}

Error not_utf8_error(std::string_view field) {
  return {Reason::NOT_UTF8, field, "the cell is not valid UTF-8",
          "Save the file as \"CSV UTF-8\", or name its encoding, as in --encoding windows-1252."};
}

}  // namespace kimberlite::registers

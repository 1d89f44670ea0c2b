#include "node/registers/mapping/register_map.h"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <toml++/toml.h>

#include <algorithm>
#include <boost/json/value_from.hpp>
#include <set>
#include <sstream>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/grid.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/statistics/statistics_keys.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/printable.h"
#include "proto/base/text_file.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;

/// The version of the TOML file. Files of version 1 do not state it.
constexpr std::int64_t kMapVersion = 2;

/// Fields that are never proposed for a column. The office (`body` in the schema) follows from the signing key, users
/// do not type digests, the column of origins says whether some are unknown, and seals without a cell are unreported.
constexpr std::array<std::string_view, 5> kNeverColumns{"body", "private_digest", "scan_digest", "unknown_origin",
                                                        "seals_unreported"};

/// A section of a map that holds answers.
struct AnswerPart {
  std::string_view name;  ///< its name in TOML and JSON
  RegisterMap::Answers RegisterMap::* answers;
  std::string_view comment;
  std::vector<std::string_view> choices;  ///< the valid answers; empty: any text
};

/// The file always has this many sections, so that users can add to them. It has the others only if they are used.
constexpr std::size_t kPartsAlwaysWritten = 4;

const std::vector<AnswerPart>& answer_parts() {
  static const std::vector<AnswerPart> kParts{
      {"default",
       &RegisterMap::defaults,
       "Default values, used when a cell is empty or the sheet has no column for the field.\n# They never replace an "
       "empty weight or value.",
       {}},
      {"values", &RegisterMap::values, R"(Translations of your own codes, such as "ANTW" = "EC".)", {}},
      {"notation",
       &RegisterMap::notation,
       R"(The number or date format of a column: "1234.56", "1234,56", "31/12/2026" or "12/31/2026".)",
       {"1234.56", "1234,56", "31/12/2026", "12/31/2026", "2026/12/31", "2026-12-31", "half_years", "quarters"}},
      {"empty",
       &RegisterMap::empty,
       R"(The meaning of empty cells in a column: "above" (repeat the cell above) or "none" (no value).)",
       {"above", kNoValue, kReject, kAsDeclared, kSkip, kToday}},
      {"totals", &RegisterMap::totals, "Totals that may differ from the sum of their rows.", {}},
      {"ignored",
       &RegisterMap::ignored,
       "Why these columns are ignored. If that changes, the import asks. Delete a line to allow any harmless text.",
       {}},
      {"rounding",
       &RegisterMap::rounding,
       "How to round the amounts in a column that have more than two decimals.",
       {"nearest", "down", kReject}},
      {"swapped",
       &RegisterMap::swapped,
       "Whether the spreadsheet swapped day and month. Each answer applies only to one file's dates.",
       {"swapped", "correct"}},
      {"prefix", &RegisterMap::prefix, R"(The prefix of certificate numbers that lack one, such as "BW".)", {}},
      {"status",
       &RegisterMap::status,
       "Whether rows with a status or a remark are skipped or imported.",
       {kSkip, kImport}},
      {"rows", &RegisterMap::rows, "How to treat unusual rows.", {kSkip, kImport, kJoin, kReject, "zero", kAllocate}},
      {"notes",
       &RegisterMap::notes,
       R"(Titles and notes. "*" = "ignore" ignores all that mention neither a unit nor a cancellation.)",
       {kIgnore, kSkipBelow, kJoin}},
      {"sheets", &RegisterMap::sheets, "Other sheets that are not imported.", {kIgnore}},
  };
  return kParts;
}

/// Never shown, and never to be reworded: these bytes are hashed into the digest that identifies an import's journal.
/// kDigestComments has the comments of the first sections of answer_parts().
constexpr std::string_view kDigestHeader =
    "# How `kimberlite import` reads sheets with these columns. Correct it here, then import again.\n"
    "# A row is this event; `kimberlite help ";
constexpr std::string_view kDigestColumns =
    "Name of the column = field of the event. \"\" is not read, and \"?\" waits for your answer. "
    "\"cancelled\" is\n# a column that says which certificates were cancelled: they are left out.";
constexpr std::array<std::string_view, kPartsAlwaysWritten> kDigestComments{
    "What a row means that leaves a field out, or has no column for it.",
    R"(Codes of your own, and what they mean: "ANTW" = "EC")",
    R"(How a column writes what may mean two things: "1234.56" or "1234,56", "31/12/2026" or "12/31/2026".)",
    R"(What empty cells of a column mean: "above" (as the row above) or "none".)"};

/// Quotes text as a single-line TOML string, which is also valid as a key. Letters of all scripts stay readable.
std::string quoted(std::string_view text) {
  return '"' + printable(absl::StrReplaceAll(std::string(text), {{"\\", "\\\\"}, {"\"", "\\\""}, {"\n", "\\n"}})) + '"';
}

/// Formats an assignment as the digest of a journal has it, in ASCII.
std::string hashed_assignment(const std::string& name, const std::string& value) {
  std::ostringstream out;
  out << toml::toml_formatter(toml::value(name), toml::format_flags::none) << " = "
      << toml::toml_formatter(toml::value(value), toml::format_flags::none) << '\n';
  return out.str();
}

std::string assignment(std::string_view name, std::string_view value) {
  return quoted(name) + " = " + quoted(value);
}

template <typename Texts>
std::string quoted_choices(const Texts& choices) {
  std::string all;
  for (const std::string_view choice : choices) all += (all.empty() ? "" : " or ") + quoted(choice);
  return all;
}

/// Formats a question as the comment at the end of a line.
std::string question_comment(const Question& question) {
  return "  # " + printable(question.text) +
         (question.choices.empty() ? "" : " (" + quoted_choices(question.choices) + ")") +
         (question.suggested
              ? " For other headings, you answered " + quoted(std::string_view(*question.suggested)) + "."
              : "");
}

/// Returns a commented line for each missing field, except those that `questions` asks for.
std::string missing_fields(const RegisterMap& map, std::span<const Question> questions) {
  std::string lines;
  for (const std::string& key : map.missing()) {
    if (std::ranges::any_of(questions, [&](const Question& one) { return one.part == "default" && one.name == key; }))
      continue;
    const auto fields = fields_of(*event_kind_named(map.event)->type);
    lines.append("# ").append(key).append(" = \"\"  # ").append(std::ranges::find(fields, key, &FieldHelp::name)->help);
    lines += '\n';
  }
  return lines;
}

/// Returns the keys that a map for this event may name. It includes fields that are never proposed.
std::set<std::string> valid_keys(const std::string& event) {
  const std::vector<std::string> proposed = column_keys(event, kNewestRulesVersion);
  std::set<std::string> keys(proposed.begin(), proposed.end());
  if (event.empty()) return keys;
  keys.insert({"actor", "t"});
  for (const FieldHelp& field : fields_of(*event_kind_named(event)->type)) keys.insert(field.name);
  return keys;
}

/// Returns all errors in the map, each with its section and key, or an empty string if the map is valid.
std::string faults_of(const RegisterMap& map) {
  const bool reads_values = std::ranges::any_of(map.columns, [](const auto& one) { return is_value_key(one.second); });
  if (event_kind_named(map.event) == nullptr && (!map.event.empty() || reads_values))
    return "event must be one of the names that `kimberlite help events` lists";
  std::vector<std::string> faults;
  const auto fault = [&](std::string_view part, const std::string& name, const std::string& what) {
    faults.push_back(std::string(part) + ".\"" + name + "\": " + what);
  };
  const std::set<std::string> keys = valid_keys(map.event);
  std::set<std::string> taken;
  const auto check_field = [&](std::string_view part, const std::string& name, const std::string& field) {
    if (!keys.contains(field)) fault(part, name, map.event + " has no field \"" + field + "\"");
  };
  for (const auto& [name, field] : map.columns) {
    if (!is_value_key(field)) continue;
    check_field("columns", name, field);
    if (!taken.insert(field).second && !is_repeatable_key(field))
      fault("columns", name, "\"" + field + "\" is assigned to more than one column");
  }
  for (const auto& [field, value] : map.defaults) check_field("default", field, field);
  for (const AnswerPart& part : answer_parts())
    for (const auto& [name, answer] : map.*part.answers)
      if (!part.choices.empty() && std::ranges::count(part.choices, answer) == 0)
        fault(part.name, name, "must be " + quoted_choices(part.choices));
  return absl::StrJoin(faults, "; ");
}

void upgrade_from_version_1(RegisterMap& map) {
  for (const auto& [name, key] : map.columns)
    if (key.empty()) map.ignored.emplace(name, kAnyText);
  map.notes.emplace(kEveryName, kIgnore);
  map.rows.emplace(kRowsWithoutNumber, kJoin);
}

}  // namespace

bool is_value_key(std::string_view key) {
  return !key.empty() && key != kUndecidedKey && key != kCancelledKey && key != kUnitKey;
}

std::string_view answer_in(const RegisterMap::Answers& answers, std::string_view name) {
  const auto found = answers.find(name);
  return found == answers.end() ? std::string_view() : found->second;
}

std::string_view answer_to(const Question& question, const RegisterMap& map) {
  const auto part = std::ranges::find(answer_parts(), question.part, &AnswerPart::name);
  return part == answer_parts().end() ? std::string_view() : answer_in(map.*part->answers, question.name);
}

std::vector<std::string> column_keys(std::string_view event, std::uint32_t rules_version) {
  std::vector<std::string> keys;
  if (is_statistics_event(event)) {
    keys = statistics_keys();
  } else if (event == kWriteOffEvent) {
    keys.assign(kWriteOffKeys.begin(), kWriteOffKeys.end());
  } else if (!event.empty()) {
    const EventKind& kind = *event_kind_named(event);
    for (const auto* field : fields_in(*kind.type)) {
      std::string key = key_of_field(kind, *field);
      if (std::ranges::count(kNeverColumns, key) == 0 && std::ranges::count(keys, key) == 0 &&
          can_be_column(*field, rules_version))
        keys.push_back(std::move(key));
    }
    if (event == kIssueEvent && has_feature(rules_version, RulesFeature::kShipAndReceiptDays))
      keys.insert(keys.end(), {std::string(kShipDateKey), std::string(kSealsKey)});
    for (const auto& more : {printed_keys(event), extra_keys(kind)}) keys.insert(keys.end(), more.begin(), more.end());
  }
  keys.emplace_back(kCancelledKey);
  keys.emplace_back(kUnitKey);
  return keys;
}

std::vector<std::string> RegisterMap::missing() const {
  std::vector<std::string> names;
  const EventKind* kind = is_statistics_event(event) || event == kWriteOffEvent ? nullptr : event_kind_named(event);
  for (int index = 0; kind != nullptr && index < kind->type->field_count(); ++index) {
    const auto& field = *kind->type->field(index);
    const v1::FieldOption& option = field_option(field);
    const std::string key = json_name(field);
    const bool needed = (option.form() != v1::FieldOption::ANY && !option.optional()) || option.asked();
    // `body` is the signing office, which needs no column
    if (needed && !supplies(key) && field.name() != "body") names.push_back(key);
  }
  return names;
}

std::string RegisterMap::key_of(std::string_view column) const {
  const auto found = std::ranges::find_if(columns, [&](const auto& one) { return one.first == column; });
  return found == columns.end() ? std::string() : found->second;
}

std::size_t RegisterMap::find(const std::vector<std::string>& labels, std::string_view key) const {
  return index_of(labels, key, [&](const std::string& label) { return key_of(label); });
}

bool RegisterMap::has_column(std::string_view column) const {
  return std::ranges::any_of(columns, [&](const auto& one) { return one.first == column; });
}

bool RegisterMap::has_key(std::string_view key) const {
  return std::ranges::any_of(columns, [&](const auto& one) { return one.second == key; });
}

bool RegisterMap::supplies(std::string_view key) const {
  if (has_key(key) || defaults.contains(key) || (key == "carats" && has_key(kDrawnKey))) return true;
  return (key == "carats" || key == "usd" || key == "hs") &&
         std::ranges::any_of(columns, [](const auto& one) { return is_goods_key(one.second); });
}

bool RegisterMap::is_dismissed(std::string_view column) const {
  return has_column(column) && key_of(column).empty() && answer_in(ignored, column).empty();
}

std::string format_register_map(const RegisterMap& map, std::span<const Question> questions) {
  std::ostringstream text;
  text << "# Column mapping for `kimberlite import`. It applies to every sheet with these column headings.\n"
          "# To correct the mapping, edit this file and run the import again. To answer a question in a line that\n"
          "# begins with #, remove the # and check the suggested answer.\nversion = "
       << kMapVersion << "\n\n# The event that each row becomes. "
       << (map.event.empty() ? "It is empty, because each row names its own event."
                             : "Run `kimberlite help " + map.event + "` to see its fields.")
       << "\nevent = " << quoted(std::string_view(map.event))
       << "\n\n# Each line maps a column heading to a field of the event. Replace every \"?\" with your answer.\n"
          "# Use \"\" to ignore a column, \"cancelled\" if it marks cancelled rows, and \"unit\" if it names the\n"
          "# currency or unit of each row.\n[columns]\n";
  const auto write = [&](std::string_view part, const std::string& name, const std::string& value) {
    const auto asked = std::ranges::find_if(
        questions, [&](const Question& question) { return question.part == part && question.name == name; });
    text << assignment(name, value) << (asked == questions.end() ? "" : question_comment(*asked)) << '\n';
  };
  for (const auto& [name, key] : map.columns) write("columns", name, key);
  for (std::size_t at = 0; at < answer_parts().size(); ++at) {
    const AnswerPart& part = answer_parts()[at];
    const bool is_asked = std::ranges::contains(questions, part.name, &Question::part);
    if (at >= kPartsAlwaysWritten && (map.*part.answers).empty() && !is_asked) continue;
    text << "\n# " << part.comment << "\n[" << part.name << "]\n";
    for (const auto& [name, value] : map.*part.answers) write(part.name, name, value);
    for (const Question& question : questions) {
      if (question.part != part.name || (map.*part.answers).contains(question.name)) continue;
      text << "# "
           << assignment(question.name,
                         question.choices.empty() ? question.suggested.value_or("") : question.choices.front())
           << question_comment(question) << '\n';
    }
    if (part.name == "default") text << missing_fields(map, questions);
  }
  return text.str();
}

std::string register_map_digest_input(const RegisterMap& map) {
  std::ostringstream text;
  text << kDigestHeader << map.event << "` tells its fields.\nevent = " << quoted(std::string_view(map.event))
       << "\n\n# " << kDigestColumns << "\n[columns]\n";
  for (const auto& [name, key] : map.columns) text << hashed_assignment(name, key);
  for (std::size_t at = 0; at < answer_parts().size(); ++at) {
    const AnswerPart& part = answer_parts()[at];
    std::string lines;
    for (const auto& [name, value] : map.*part.answers) {
      // Leave out the answers that upgrade_from_version_1 adds, so that an interrupted import keeps its journal.
      const bool changes_nothing =
          part.name == "ignored" || value == kIgnore || (value == kJoin && part.name == "rows");
      if (at < kPartsAlwaysWritten || !changes_nothing) lines += hashed_assignment(name, value);
    }
    if (at < kPartsAlwaysWritten)
      text << "\n# " << kDigestComments.at(at);
    else if (lines.empty())
      continue;
    text << "\n[" << part.name << "]\n" << lines << (part.name == "default" ? missing_fields(map, {}) : "");
  }
  return text.str();
}

Result<RegisterMap> parse_register_map(std::string_view toml_text, const std::string& file) {
  toml::table table;
  try {
    table = toml::parse(decode_text_file(toml_text), file);
  } catch (const toml::parse_error& problem) {
    return fail(Reason::BAD_CONFIGURATION, file + ":" + std::to_string(problem.source().begin.line),
                std::string(problem.description()));
  }
  RegisterMap map;
  map.event = table["event"].value_or(std::string());
  std::vector<std::string> faults;
  const auto read = [&](std::string_view part, bool needed, auto& section) {
    const toml::table* entries = table[part].as_table();
    if (entries == nullptr && (needed || table.contains(part))) faults.emplace_back(part).append(" must be a table");
    if (entries == nullptr) return;
    for (const auto& [key, value] : *entries)
      if (const auto text = value.template value<std::string>())
        section.insert(section.end(), {std::string(key.str()), *text});
      else
        faults.emplace_back(part).append(".\"").append(key.str()).append("\" must be text in quotes");
  };
  read("columns", true, map.columns);
  for (const AnswerPart& part : answer_parts()) read(part.name, part.name == "default", map.*part.answers);
  if (!table.contains("version"))
    upgrade_from_version_1(map);
  else if (table["version"].value<std::int64_t>() != kMapVersion)
    faults.push_back("version must be " + std::to_string(kMapVersion) + ", or the file needs a newer kimberlite");
  if (const std::string wrong = faults_of(map); !wrong.empty()) faults.push_back(wrong);
  if (!faults.empty()) return fail(Reason::BAD_CONFIGURATION, file, absl::StrJoin(faults, "; "));
  return map;
}

json::object register_map_to_json(const RegisterMap& map) {
  json::object columns;
  for (const auto& [name, key] : map.columns) columns[name] = key;
  json::object object{{"event", map.event}, {"columns", std::move(columns)}};
  for (const AnswerPart& part : answer_parts()) object[part.name] = json::value_from(map.*part.answers);
  return object;
}

Result<RegisterMap> register_map_from_json(const json::object& object) {
  RegisterMap map;
  map.event = text_at(object, "event");
  const auto read = [&](std::string_view part, auto& section) -> Result<void> {
    const json::value* entries = object.if_contains(part);
    if (entries == nullptr) return {};
    if (!entries->is_object())
      return fail(Reason::BAD_REQUEST, "map." + std::string(part), "must be an object whose values are strings");
    for (const auto& [name, value] : entries->get_object()) {
      if (!value.is_string())
        return fail(Reason::BAD_REQUEST, "map." + std::string(part) + "." + std::string(name), "must be a string");
      section.insert(section.end(), {std::string(name), std::string(value.get_string())});
    }
    return {};
  };
  TRY(read("columns", map.columns));
  for (const AnswerPart& part : answer_parts()) TRY(read(part.name, map.*part.answers));
  if (!map.event.empty())
    if (const std::string wrong = faults_of(map); !wrong.empty()) return fail(Reason::BAD_REQUEST, "map", wrong);
  return map;
}

}  // namespace kimberlite::registers

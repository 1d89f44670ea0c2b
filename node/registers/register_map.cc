#include "node/registers/register_map.h"

#include <absl/strings/str_join.h>
#include <toml++/toml.h>

#include <algorithm>
#include <set>
#include <sstream>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/columns.h"
#include "proto/digest.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;

constexpr std::size_t kNamesDigestShown = 16;
constexpr std::array<std::string_view, 5> kNotations{"1234.56", "1234,56", "31/12/2026", "12/31/2026", "2026-12-31"};

/// The fixed comments of a map in TOML form.
struct MapComments {
  std::string_view before_event;  ///< the file's header, up to the name of the event
  std::string_view after_event;
  std::string_view columns;
  std::string_view defaults;
  std::string_view values;
  std::string_view notation;
  std::string_view empty;
};

/// The comments in the file that the user edits.
constexpr MapComments kFileComments{
    .before_event =
        "Column mapping for `kimberlite import`. It applies to every sheet with these column headings.\n"
        "# To correct the mapping, edit this file and run the import again.\n\n"
        "# The event that each row becomes. Run `kimberlite help ",
    .after_event = "` to see its fields.",
    .columns =
        "Each line maps a column heading to a field of the event. Use \"\" to ignore a column, and replace\n"
        "# every \"?\" with your answer. Use \"cancelled\" for a column that marks cancelled rows, which are skipped.",
    .defaults = "Default values, used when a cell is empty or the sheet has no column for the field.",
    .values = "Translations of your own codes, such as \"ANTW\" = \"EC\".",
    .notation = "The number or date format of a column: \"1234.56\", \"1234,56\", \"31/12/2026\" or \"12/31/2026\".",
    .empty = "The meaning of empty cells in a column: \"above\" (repeat the cell above) or \"none\" (no value)."};

/// Never shown, and never to be reworded: these bytes are hashed into the digest that identifies an import's journal.
constexpr MapComments kDigestComments{
    .before_event =
        "How `kimberlite import` reads sheets with these columns. Correct it here, then import again.\n"
        "# A row is this event; `kimberlite help ",
    .after_event = "` tells its fields.",
    .columns =
        "Name of the column = field of the event. \"\" is not read, and \"?\" waits for your answer. "
        "\"cancelled\" is\n# a column that says which certificates were cancelled: they are left out.",
    .defaults = "What a row means that leaves a field out, or has no column for it.",
    .values = "Codes of your own, and what they mean: \"ANTW\" = \"EC\"",
    .notation =
        "How a column writes what may mean two things: \"1234.56\" or \"1234,56\", \"31/12/2026\" or \"12/31/2026\".",
    .empty = "What empty cells of a column mean: \"above\" (as the row above) or \"none\"."};

/// Returns the comment above a section of the TOML file. A section without a comment is omitted unless it has answers
/// or questions.
std::string_view note_on(std::string_view part, const MapComments& comments) {
  if (part == "default") return comments.defaults;
  if (part == "values") return comments.values;
  if (part == "notation") return comments.notation;
  if (part == "empty") return comments.empty;
  return "";
}

std::set<std::string> keys_of(const EventKind& event) {
  std::set<std::string> keys{"actor", "t"};
  for (int index = 0; index < event.type->field_count(); ++index) keys.insert(json_name(*event.type->field(index)));
  return keys;
}

std::string help_of(const EventKind& event, const std::string& key) {
  const auto fields = fields_of(*event.type);
  const auto field = std::ranges::find(fields, key, &FieldHelp::name);
  return field == fields.end() ? std::string() : field->help;
}

/// Quotes text as a single-line TOML string, which is also valid as a key.
std::string quoted(const std::string& text) {
  const toml::value<std::string> value(text);
  std::ostringstream out;
  out << toml::toml_formatter(value, toml::format_flags::none);
  return out.str();
}

/// Formats the choices of a question for a comment, as in ' ("usd" or "")'.
std::string choices_of(const Question& question) {
  std::string choices;
  for (const std::string& choice : question.choices) choices += (choices.empty() ? " (" : " or ") + quoted(choice);
  return choices.empty() ? choices : choices + ")";
}

/// Formats a suggested answer as a TOML line that the user can uncomment: # "Exporter" = "above"  # some cells ...
std::string answer_line(const Question& question) {
  return "# " + quoted(question.name) + " = " + quoted(question.choices.empty() ? "" : question.choices.front()) +
         "  # " + question.text + choices_of(question) + "\n";
}

/// Returns all errors in the map, each with its section and key, or an empty string if the map is valid.
std::string faults_of(const RegisterMap& map) {
  const EventKind* event = event_kind_named(map.event);
  if (event == nullptr) return "event must be one of the names that `kimberlite help events` lists";
  std::vector<std::string> faults;
  const auto fault = [&](std::string_view part, const std::string& name, const std::string& what) {
    faults.push_back(std::string(part) + ".\"" + name + "\": " + what);
  };
  const std::set<std::string> keys = keys_of(*event);
  std::set<std::string> taken;
  const auto check_field = [&](std::string_view part, const std::string& name, const std::string& field) {
    if (!keys.contains(field)) fault(part, name, map.event + " has no field \"" + field + "\"");
  };
  for (const auto& [name, field] : map.columns) {
    if (field.empty() || field == kUndecidedKey || field == kCancelledKey) continue;
    check_field("columns", name, field);
    if (!taken.insert(field).second) fault("columns", name, "\"" + field + "\" is assigned to more than one column");
  }
  for (const auto& [field, value] : map.defaults) check_field("default", field, field);
  for (const auto& [name, sample] : map.notation)
    if (std::ranges::find(kNotations, sample) == kNotations.end())
      fault("notation", name, "must be \"1234.56\", \"1234,56\", \"31/12/2026\", \"12/31/2026\" or \"2026-12-31\"");
  for (const auto& [name, meaning] : map.empty)
    if (meaning != "above" && meaning != "none") fault("empty", name, "must be \"above\" or \"none\"");
  return absl::StrJoin(faults, "; ");
}

}  // namespace

std::vector<std::string> RegisterMap::missing() const {
  std::vector<std::string> names;
  const EventKind* kind = event_kind_named(event);
  for (int index = 0; kind != nullptr && index < kind->type->field_count(); ++index) {
    const auto& field = *kind->type->field(index);
    const v1::FieldOption& option = field_option(field);
    const std::string key = json_name(field);
    const bool needed = (option.form() != v1::FieldOption::ANY && !option.optional()) || option.asked();
    const bool has = defaults.contains(key) ||
                     std::ranges::any_of(columns, [&](const auto& column) { return column.second == key; });
    // `body` is the signing office, which needs no column
    if (needed && !has && field.name() != "body") names.push_back(key);
  }
  return names;
}

std::string RegisterMap::key_of(const std::string& column) const {
  const auto found = std::ranges::find(columns, column, [](const auto& entry) { return entry.first; });
  return found == columns.end() ? std::string() : found->second;
}

namespace {

std::string map_to_toml(const RegisterMap& map, std::span<const Question> questions, const MapComments& comments) {
  const EventKind* event = event_kind_named(map.event);
  std::ostringstream text;
  text << "# " << comments.before_event << map.event << comments.after_event << "\nevent = " << quoted(map.event)
       << "\n\n# " << comments.columns << "\n[columns]\n";
  for (const auto& [name, key] : map.columns) {
    text << quoted(name) << " = " << quoted(key);
    const auto asked = std::ranges::find_if(
        questions, [&](const Question& question) { return question.part == "columns" && question.name == name; });
    if (asked != questions.end()) text << "  # " << asked->text << choices_of(*asked);
    text << '\n';
  }
  for (const auto& [part, answers] : kAnswerParts) {
    const std::string_view note = note_on(part, comments);
    const bool is_asked = std::ranges::find(questions, part, &Question::part) != questions.end();
    if (note.empty() && (map.*answers).empty() && !is_asked) continue;
    text << '\n' << (note.empty() ? "" : "# ") << note << (note.empty() ? "[" : "\n[") << part << "]\n";
    for (const auto& [name, value] : map.*answers) text << quoted(name) << " = " << quoted(value) << '\n';
    for (const Question& question : questions)
      if (question.part == part) text << answer_line(question);
    if (part != "default") continue;
    for (const std::string& key : map.missing()) text << "# " << key << " = \"\"  # " << help_of(*event, key) << '\n';
  }
  return text.str();
}

}  // namespace

std::string format_register_map(const RegisterMap& map, std::span<const Question> questions) {
  return map_to_toml(map, questions, kFileComments);
}

std::string register_map_digest_input(const RegisterMap& map) {
  return map_to_toml(map, {}, kDigestComments);
}

Result<RegisterMap> parse_register_map(std::string_view toml_text, const std::string& file) {
  toml::table table;
  try {
    table = toml::parse(toml_text, file);
  } catch (const toml::parse_error& problem) {
    return fail(Reason::BAD_CONFIGURATION, file + ":" + std::to_string(problem.source().begin.line),
                std::string(problem.description()));
  }
  RegisterMap map;
  map.event = table["event"].value_or(std::string());
  std::vector<std::string> faults;
  const auto read = [&](std::string_view part, bool needed, const auto& take) {
    const toml::table* entries = table[part].as_table();
    if (entries == nullptr && (needed || table.contains(part))) faults.emplace_back(part).append(" must be a table");
    if (entries == nullptr) return;
    for (const auto& [key, value] : *entries)
      if (const auto text = value.template value<std::string>())
        take(std::string(key.str()), *text);
      else
        faults.emplace_back(part).append(".\"").append(key.str()).append("\" must be text in quotes");
  };
  read("columns", true, [&](const std::string& name, const std::string& key) { map.columns.emplace_back(name, key); });
  for (const auto& [part, answers] : kAnswerParts) {
    auto& into = map.*answers;
    read(part, part == "default", [&](const std::string& name, const std::string& value) { into[name] = value; });
  }
  if (const std::string wrong = faults_of(map); !wrong.empty()) faults.push_back(wrong);
  if (!faults.empty()) return fail(Reason::BAD_CONFIGURATION, file, absl::StrJoin(faults, "; "));
  return map;
}

json::object register_map_to_json(const RegisterMap& map) {
  json::object columns;
  for (const auto& [name, key] : map.columns) columns[name] = key;
  json::object object{{"event", map.event}, {"columns", std::move(columns)}};
  for (const auto& [part, answers] : kAnswerParts) {
    json::object entries;
    for (const auto& [name, value] : map.*answers) entries[name] = value;
    object[part] = std::move(entries);
  }
  return object;
}

Result<RegisterMap> register_map_from_json(const json::object& object) {
  RegisterMap map;
  map.event = text_at(object, "event");
  const auto read = [&](std::string_view part, const auto& take) -> Result<void> {
    const json::value* entries = object.if_contains(part);
    if (entries == nullptr) return {};
    if (!entries->is_object())
      return fail(Reason::BAD_REQUEST, "map." + std::string(part), "must be an object whose values are strings");
    for (const auto& [name, value] : entries->get_object()) {
      if (!value.is_string())
        return fail(Reason::BAD_REQUEST, "map." + std::string(part) + "." + std::string(name), "must be a string");
      take(std::string(name), std::string(value.get_string()));
    }
    return {};
  };
  TRY(read("columns",
           [&](std::string name, std::string key) { map.columns.emplace_back(std::move(name), std::move(key)); }));
  for (const auto& [part, answers] : kAnswerParts) {
    auto& into = map.*answers;
    TRY(read(part, [&](const std::string& name, std::string value) { into[name] = std::move(value); }));
  }
  if (!map.event.empty())
    if (const std::string wrong = faults_of(map); !wrong.empty()) return fail(Reason::BAD_REQUEST, "map", wrong);
  return map;
}

std::filesystem::path register_map_path(const std::filesystem::path& folder, const std::vector<std::string>& names,
                                        const std::string& event) {
  std::string all = event;
  for (const std::string& name : names)
    if (column_key(name) != kProblemKey) all += name + "\n";
  return folder / ("columns-" + sha256(all).hex().substr(0, kNamesDigestShown) + ".toml");
}

}  // namespace kimberlite::registers

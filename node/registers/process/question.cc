#include "node/registers/process/question.h"

#include <boost/json.hpp>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "node/registers/csv.h"
#include "node/registers/failed_rows.h"
#include "node/registers/import_file.h"
#include "node/registers/proposal.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/json_object.h"
#include "proto/event.h"
#include "proto/schema.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;

json::object to_json(const Error& error) {
  return {{"reason", reason_name(error.reason)}, {"field", error.field}, {"message", error.message}};
}

json::object to_json(const Question& question) {
  return {{"part", question.part},     {"name", question.name}, {"why", question.why},
          {"values", question.values}, {"text", question.text}, {"choices", json::value_from(question.choices)},
          {"must", question.must}};
}

/// Returns the line's event as JSON. Fields that the user set to 0 are included, so that they get no default later.
json::object event_as_typed(const ImportLine& line) {
  const auto content = open_event(*line.event);
  std::vector<int> typed;
  for (const auto& [key, value] : *line.typed)
    if (const auto* field = field_named(*content->kind->type, key); field != nullptr && !field->is_repeated())
      typed.push_back(field->number());
  json::object event{{"action", line.action}};
  for (auto& [key, value] : message_to_json(*content->message, typed)) event[key] = std::move(value);
  return event;
}

json::object to_json(const ImportLine& line) {
  json::object object{{"line", line.number}, {"event", line.event ? event_as_typed(line) : line.fields}};
  if (line.last != line.number) object["last"] = line.last;
  if (!line.actor.empty()) object["actor"] = line.actor;
  if (!line.fault) return object;
  json::object fault = to_json(*line.fault);
  if (const std::string text = text_at(line.fields, line.fault->field); !text.empty()) fault["text"] = text;
  object["fault"] = std::move(fault);
  return object;
}

json::object to_json(const Totals& totals, const EventKind& event) {
  json::object object{{"certificates", totals.certificates}, {"agrees", totals.agreeing}};
  for (const auto& [key, sum] : totals.sums) {
    const auto* field = field_named(*event.type, key);
    object[key] = shape_of(*field) == Shape::kHundredths ? format_hundredths(sum) : std::to_string(sum);
  }
  if (totals.days) {
    object["first_day"] = format_date(totals.days->first);
    object["last_day"] = format_date(totals.days->second);
  }
  return object;
}

template <typename List>
json::array list_of(const List& list) {
  json::array all;
  for (const auto& one : list) all.push_back(to_json(one));
  return all;
}

void tell_register(const RegisterReading& reading, json::object& answer) {
  const EventKind& event = *event_kind_named(reading.map.event);
  json::array columns;
  for (std::size_t at = 0; at < reading.map.columns.size(); ++at) {
    const auto& [name, field] = reading.map.columns[at];
    columns.push_back(json::object{{"name", name}, {"field", field}, {"example", reading.examples[at]}});
  }
  json::array left_out;
  for (const auto& [line, why] : reading.left_out) left_out.push_back(json::object{{"line", line}, {"why", why}});
  answer["event"] = reading.map.event;
  answer["map"] = register_map_to_json(reading.map);
  answer["columns"] = std::move(columns);
  answer["fields"] = json::value_from(column_fields(event));
  answer["missing"] = json::value_from(reading.map.missing());
  answer["questions"] = list_of(reading.questions);
  answer["left_out"] = std::move(left_out);
  answer["totals"] = to_json(reading.totals, event);
}

json::object csv_file(const std::string& name, std::string text) {
  return {{"file", name}, {"csv", std::move(text)}};
}

Result<ReadingOptions> options_of(const json::object& question, std::string_view bytes) {
  ReadingOptions options{
      .format = format_of(text_at(question, "file"), bytes),
      .source = {text_at(question, "file"), text_at(question, "encoding"), text_at(question, "sheet")},
      .event = text_at(question, "event"),
      .party = text_at(question, "party")};
  if (!options.event.empty() && event_kind_named(options.event) == nullptr)
    return fail(Reason::BAD_REQUEST, "event", "there is no event \"" + options.event + "\"");
  if (const auto* participants = question.if_contains("roll"); participants != nullptr && participants->is_object())
    for (const auto& [code, name] : participants->get_object())
      if (name.is_string()) options.participants.emplace(code, name.get_string());
  if (const auto* known = question.if_contains("map"); known != nullptr && known->is_object()) {
    auto map = register_map_from_json(known->get_object());
    TRY(map);
    options.known = [map = *std::move(map)](const auto&) { return map; };
  }
  return options;
}

std::vector<Problem> problems_of(const json::array& list) {
  std::vector<Problem> problems;
  for (const json::value& one : list) {
    const auto* object = one.if_object();
    const auto* line = object == nullptr ? nullptr : object->if_contains("line");
    if (line != nullptr && line->is_int64())
      problems.push_back({static_cast<std::uint64_t>(line->get_int64()), text_at(*object, "text")});
  }
  return problems;
}

/// Returns the name of the file of failed rows: "rest of register.csv" for "register.xlsx".
std::string name_of_rest(const std::string& file) {
  return "rest of " + file.substr(0, file.rfind('.')) + ".csv";
}

Result<json::object> answer_to(const json::object& question, std::string_view bytes) {
  if (question.contains("template")) return csv_file("register.csv", template_text());
  TRY_ASSIGN(const auto options, options_of(question, bytes));
  TRY_ASSIGN(const auto file, read_import(bytes, options));
  if (const auto* problems = question.if_contains("problems"); problems != nullptr && problems->is_array())
    return csv_file(name_of_rest(text_at(question, "file")),
                    failed_rows(bytes, options, file, problems_of(problems->get_array())));
  json::object answer{{"sheet", file.sheet}, {"sheets", json::value_from(file.sheets)}, {"event", ""}};
  if (file.register_read) tell_register(*file.register_read, answer);
  if (!file.unread.empty()) answer["unread"] = json::value_from(file.unread);
  answer["notices"] = json::value_from(file.notices);
  answer["lines"] = list_of(file.lines);
  return answer;
}

}  // namespace

std::string answer_question(std::string_view question) {
  const std::string_view asked = question.substr(0, question.find('\n'));
  question.remove_prefix(std::min(question.size(), asked.size() + 1));
  auto object = parse_object(asked, "question");
  auto answer = object ? answer_to(*object, question) : std::unexpected(object.error());
  return json::serialize(answer ? *answer : to_json(answer.error())) + "\n";
}

}  // namespace kimberlite::registers

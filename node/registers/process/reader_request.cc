#include "node/registers/process/reader_request.h"

#include <algorithm>
#include <boost/json.hpp>
#include <functional>
#include <set>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/registers/assigned_ids.h"
#include "node/registers/failed_rows.h"
#include "node/registers/import_file.h"
#include "node/registers/mapping/map_proposal.h"
#include "node/registers/sheet/file_text.h"
#include "proto/base/civil_time.h"
#include "proto/base/json_object.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/error_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

namespace json = boost::json;

/// Unlike error_to_json(), leaves the texts unescaped, because they quote the headings and cells of the response.
json::object to_json(const Error& error) {
  json::object object{{"reason", reason_name(error.reason)}, {"field", error.field}};
  add_explanation(object, error.message);
  return object;
}

json::object to_json(const ValueMarks& marks) {
  json::object object;
  for (const auto& [field, mark] : marks) object[field] = mark_name(mark);
  return object;
}

json::object to_json(const CompanyDetails& company) {
  return {{"name", company.name}, {"address", company.address}};
}

/// Returns the line's event as JSON. Fields that the user set to 0 are included, so that no default replaces them
/// later.
json::object event_as_typed(const ImportLine& line) {
  const auto content = open_event(*line.event);
  std::vector<int> typed;
  for (const auto& [key, value] : *line.filled_fields)
    if (const auto* field = field_named(*content->kind->type, key); field != nullptr && !field->is_repeated())
      typed.push_back(field->number());
  json::object event{{"action", line.action}};
  for (auto& [key, value] : message_to_json(*content->message, typed)) event[key] = std::move(value);
  return event;
}

json::object to_json(const ImportLine& line) {
  json::object object{{"line", line.number}, {"event", line.event ? event_as_typed(line) : line.fields}};
  if (line.last != line.number) object["last"] = line.last;
  if (line.follows) object["follows"] = true;
  if (!line.actor.empty()) object["actor"] = line.actor;
  if (line.time) object["day"] = format_date(day_of(*line.time));
  if (line.event && line.marks) object["marks"] = to_json(*line.marks);
  if (line.foreign_party) object["foreign_party"] = to_json(*line.foreign_party);
  if (v1::CertificateRecord stated; !line.stated.empty() && stated.ParseFromString(line.stated))
    object["stated"] = message_to_json(stated);
  if (line.event && line.printed) {
    if (line.printed->marks) object["record_marks"] = to_json(*line.printed->marks);
    if (line.has_declared_weight) object["has_declared_weight"] = true;
    if (line.printed->fault)
      object["record_fault"] = to_json(*line.printed->fault);
    else
      object["record"] = event_as_typed(line.printed->as_line());
  }
  if (!line.fault) return object;
  json::object fault = to_json(*line.fault);
  if (const std::string text = text_at(line.fields, line.fault->field); !text.empty()) fault["text"] = text;
  object["fault"] = std::move(fault);
  return object;
}

json::object to_json(const Totals& totals) {
  json::object object{{"certificates", totals.events}, {"agrees", totals.matching_totals}};
  for (const auto& [key, sum] : totals.sums) object[key] = format_figure(key, sum);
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

void add_reading(const SheetReading& reading, json::object& response) {
  json::array columns;
  json::array unread;
  for (const auto& [name, field] : reading.map.columns) {
    columns.push_back(json::object{{"name", name}, {"field", field}, {"example", reading.examples[columns.size()]}});
    if (field.empty() && reading.kind == SheetKind::kEvents) unread.emplace_back(name);
  }
  json::array skipped;
  for (const auto& [line, why, entry] : reading.skipped) {
    json::object& row = skipped.emplace_back(json::object{{"line", line}, {"why", why}}).get_object();
    if (!entry.empty()) row["entry"] = entry;
    if (!entry.empty() && why == "cancelled" && reading.map.event == kIssueEvent) row["number"] = entry;
  }
  json::array joined;
  for (const auto& [line, further] : reading.joined)
    joined.push_back(json::object{{"line", line}, {"further", json::value_from(further)}});
  json::array texts;
  for (const auto& [line, text] : reading.texts) texts.push_back(json::object{{"line", line}, {"text", text}});
  response["event"] = reading.map.event;
  response["layout"] = reading.layout;
  response["map"] = register_map_to_json(reading.map);
  response["columns"] = std::move(columns);
  response["fields"] = json::value_from(column_keys(reading.map.event, reading.rules_version));
  response["missing"] = json::value_from(reading.map.missing());
  response["questions"] = list_of(reading.questions);
  response["left_out"] = std::move(skipped);
  response["joined"] = std::move(joined);
  response["texts"] = std::move(texts);
  response["totals"] = to_json(reading.totals);
  json::object companies;
  for (const auto& [trader, details] : reading.companies) companies[trader] = to_json(details);
  if (!companies.empty()) response["companies"] = std::move(companies);
  if (!unread.empty()) response["unread"] = std::move(unread);
}

/// Moves the reports that other participants must sign to the skipped rows. A published table has mostly such rows.
void skip_reports_of_others(ImportFile& file, const std::string& party) {
  if (party.empty() || !file.reading || file.reading->kind != SheetKind::kStatistics) return;
  SheetReading& reading = *file.reading;
  std::erase_if(file.lines, [&](const ImportLine& line) {
    if (line.actor.empty() || line.actor == party) return false;
    reading.skip(line.number, "other_party");
    return true;
  });
  std::ranges::sort(reading.skipped, {}, &SkippedRow::line);
}

/// Selects from the layouts that the console has stored. An invalid one is left out, so that its questions are asked
/// again.
SavedMaps stored_layouts(const json::array& stored, const std::string& layout) {
  SavedMaps saved;
  std::size_t valid = 0;
  for (const json::value& one : stored) {
    if (!one.is_object()) continue;
    const auto map = register_map_from_json(one.get_object());
    if (!map || valid++ > kLayoutsMax) continue;
    if (text_at(one.get_object(), "layout") == layout)
      saved.own = *map;
    else
      saved.others.push_back(*map);
  }
  return saved;
}

json::object csv_file(const std::string& name, std::string text) {
  return {{"file", name}, {"csv", std::move(text)}};
}

/// Returns a function that tells whether the request lists a text under `key`.
std::function<bool(const std::string&)> listed_in(const json::object& request, std::string_view key) {
  std::set<std::string> texts;
  if (const auto* list = request.if_contains(key); list != nullptr && list->is_array())
    for (const json::value& text : list->get_array())
      if (text.is_string()) texts.emplace(text.get_string());
  return [texts = std::move(texts)](const std::string& text) { return texts.contains(text); };
}

/// Returns the names, by code, that the request has in the object `key`.
std::map<std::string, std::string> names_in(const json::object& request, std::string_view key) {
  std::map<std::string, std::string> names;
  if (const auto* object = request.if_contains(key); object != nullptr && object->is_object())
    for (const auto& [code, name] : object->get_object())
      if (name.is_string()) names.emplace(code, name.get_string());
  return names;
}

Result<ReadingOptions> options_of(const json::object& request, std::string_view bytes) {
  ReadingOptions options{.format = format_of(text_at(request, "file"), bytes),
                         .source = {text_at(request, "file"), text_at(request, "encoding"), text_at(request, "sheet")},
                         .event = text_at(request, "event"),
                         .party = text_at(request, "party")};
  if (!options.event.empty() && event_kind_named(options.event) == nullptr)
    return fail(Reason::BAD_REQUEST, "event", "the event \"" + options.event + "\" is unknown",
                "Use an event name such as \"cert.issue\".");
  options.participants = names_in(request, "roll");
  options.companies = [names = names_in(request, "companies")] { return names; };
  if (const auto* version = request.if_contains("rules"); version != nullptr && version->is_int64())
    options.rules_version = static_cast<std::uint32_t>(
        std::clamp<std::int64_t>(version->get_int64(), kFirstRulesVersion, kNewestRulesVersion));
  options.is_registered = listed_in(request, "traders");
  options.is_unconnected = listed_in(request, "unconnected");
  if (!options.party.empty()) options.signers = {options.party};
  if (const auto* stored = request.if_contains("layouts"); stored != nullptr && stored->is_array())
    options.saved = std::bind_front(stored_layouts, stored->get_array());
  if (const auto* known = request.if_contains("map"); known != nullptr && known->is_object()) {
    TRY_ASSIGN(const RegisterMap map, register_map_from_json(known->get_object()));
    options.saved = [map](const std::string& /*layout*/) { return SavedMaps{map, {}}; };
  }
  return options;
}

Problems problems_of(const json::array& list) {
  Problems problems;
  for (const json::value& one : list) {
    const auto* object = one.if_object();
    const auto* line = object == nullptr ? nullptr : object->if_contains("line");
    if (line != nullptr && line->is_int64())
      problems[static_cast<std::uint64_t>(line->get_int64())] = text_at(*object, "text");
  }
  return problems;
}

/// Returns the name of the file of failed rows: "rest of register.csv" for "register.xlsx".
std::string name_of_rest(const std::string& file) {
  return "rest of " + file.substr(0, file.rfind('.')) + ".csv";
}

/// A file of failed rows has neither the titles nor the stored dates, so it would not raise their questions again.
Result<void> check_no_open_notes(const ImportFile& file) {
  const auto is_lost = [](const Question& question) { return question.part == "notes" || question.part == "swapped"; };
  if (!file.reading || std::ranges::none_of(file.reading->questions, is_lost)) return {};
  return fail(Reason::BAD_REQUEST, "problems", "questions about the file's notes or dates are open",
              "Answer them first.");
}

Result<json::object> build_response(const json::object& request, std::string_view bytes) {
  if (request.contains("template")) return csv_file("register.csv", template_text());
  TRY_ASSIGN(const auto options, options_of(request, bytes));
  TRY_ASSIGN(auto file, read_import(bytes, options));
  if (const auto* problems = request.if_contains("problems"); problems != nullptr && problems->is_array()) {
    TRY(check_no_open_notes(file));
    return csv_file(name_of_rest(text_at(request, "file")),
                    failed_rows(bytes, options, file, problems_of(problems->get_array())));
  }
  json::object response{{"sheet", file.sheet}, {"sheets", json::value_from(file.sheets)}, {"event", ""}};
  skip_reports_of_others(file, options.party);
  // An id that depends on a confidential price would reveal it, so a request that does not say gets no ids.
  if (const auto* hides = request.if_contains("confidential_values"); hides != nullptr && hides->is_bool())
    assign_ids(file, options.party, options.rules_version, hides->get_bool());
  if (file.reading) add_reading(*file.reading, response);
  response["notices"] = json::value_from(file.notices);
  response["lines"] = list_of(file.lines);
  if (file.reading && file.reading->kind == SheetKind::kRegister)
    for (json::value& line : response["lines"].get_array()) line.get_object()["register"] = true;
  return response;
}

}  // namespace

std::string handle_reader_request(std::string_view request) {
  auto object = parse_object(take_line(request), "question");
  auto response = object ? build_response(*object, request) : std::unexpected(object.error());
  return json::serialize(response ? *response : to_json(response.error())) + "\n";
}

}  // namespace kimberlite::registers

#include "node/registers/import_line.h"

#include "node/registers/mapping/column_fields.h"
#include "proto/base/civil_time.h"
#include "proto/base/text_normalization.h"
#include "proto/text/bare_entries.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

ImportLine PrintedLine::as_line() const {
  return {.action = std::string(kRecordEvent),
          .event = event,
          .filled_fields = filled_fields,
          .fault = fault,
          .marks = marks};
}

void reject_line(ImportLine& line, Error fault) {
  if (line.event) line.fields = event_to_json(*line.event);
  line.event = nullptr;
  line.fault = std::move(fault);
}

void read_line_metadata(ImportLine& line) {
  line.actor = to_upper_ascii(trimmed(text_at(line.fields, "actor")));
  line.action = text_at(line.fields, "action");
  line.expect = text_at(line.fields, "expect");
  line.reason = text_at(line.fields, "reason");
  if (line.fault) return;
  if (line.action.empty()) {
    line.fault = Error{Reason::BAD_REQUEST, "action", "the row does not name an event",
                       line.fields.contains("event") ? R"(In JSON, the key is "action", not "event".)"
                                                     : "Add an event name, such as \"cert.ship\"."};
  } else if (!line.expect.empty() && line.expect != "accepted" && line.expect != "refused") {
    line.fault = Error{Reason::BAD_REQUEST, "expect", "\"" + line.expect + "\" is not a valid value",
                       "Use \"accepted\" or \"refused\"."};
  } else if (const std::string time = text_at(line.fields, "t"); !time.empty()) {
    if (const auto parsed = parse_time(time))
      line.time = *parsed;
    else
      line.fault = Error{parsed.error().reason, "t", parsed.error().message};
  }
}

void FilledFieldSets::record_names(ImportLine& line) {
  const boost::json::object fields = std::exchange(line.fields, {});
  std::string names;
  for (const auto& [name, value] : fields)
    if (!value.is_null()) names.append(name).append(is_unpriced_line(value) ? " bare\n" : "\n");
  std::shared_ptr<const boost::json::object>& shared = by_names_[names];
  if (!shared) {
    boost::json::object typed;
    for (const auto& [name, value] : fields)
      if (!value.is_null())
        typed[name] =
            is_unpriced_line(value) ? boost::json::array{boost::json::object{{name, true}}} : boost::json::value(true);
    shared = std::make_shared<const boost::json::object>(std::move(typed));
  }
  line.filled_fields = shared;
}

void FilledFieldSets::record_marks(ImportLine& line, ValueMarks marks) {
  const boost::json::object& filled = line.filled_fields ? *line.filled_fields : line.fields;
  if (const auto origin = marks.find("origin"); origin != marks.end())
    marks.insert({{"origins", origin->second}, {"unknown_origin", origin->second}});
  std::erase_if(marks, [&](const auto& mark) { return !filled.contains(mark.first); });
  if (marks.empty()) return;
  std::shared_ptr<const ValueMarks>& shared = marks_[marks];
  if (!shared) shared = std::make_shared<const ValueMarks>(std::move(marks));
  line.marks = shared;
}

void FilledFieldSets::record_foreign_party(ImportLine& line, const CompanyDetails& party) {
  if (party == CompanyDetails()) return;
  std::shared_ptr<const CompanyDetails>& shared = parties_[party];
  if (!shared) shared = std::make_shared<const CompanyDetails>(party);
  line.foreign_party = shared;
}

void FilledFieldSets::join(ImportLine& line, const ImportLine& more) {
  for (const auto& [name, value] : *line.filled_fields) line.fields[name] = value;
  for (const auto& [name, value] : *more.filled_fields) line.fields[name] = value;
  record_names(line);
}

}  // namespace kimberlite::registers

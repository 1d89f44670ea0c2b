#include "node/prepare/request/reading_comparison.h"

#include <algorithm>
#include <boost/json.hpp>
#include <deque>
#include <utility>

#include "node/prepare/reconcile/file_comparison.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/request/request_json.h"
#include "proto/base/formats.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

/// Creates the list if the response lacks it, as it does for a file of JSON lines.
json::array& list_in(json::object& response, std::string_view key) {
  return response.emplace(key, json::array()).first->value().as_array();
}

bool awaits_answer(const json::object& response) {
  const json::value* questions = response.if_contains("questions");
  return questions != nullptr && std::ranges::any_of(questions->as_array(), [](const json::value& question) {
           return question.at("must").as_bool();
         });
}

/// Returns the rows of `party`, whose events it stores in `events`.
FileRows rows_in(const json::array& lines, const std::string& party, std::deque<v1::Event>& events) {
  FileRows file;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const json::object& line = lines[at].as_object();
    const json::object& fields = line.at("event").as_object();
    if (const std::string actor = text_at(line, "actor"); !actor.empty() && !actor.starts_with(party)) continue;
    if (line.contains("follows")) continue;
    auto event = event_from_json(fields);
    if (!event || line.contains("fault")) {
      file.names.push_back(text_at(fields, "number"));
      continue;
    }
    const json::value* record = line.if_contains("record");
    file.rows.push_back({at, &events.emplace_back(*std::move(event)),
                         record != nullptr ? text_at(record->as_object(), "importer_trader") : ""});
  }
  return file;
}

}  // namespace

std::string with_comparison(std::string response, const std::string& party, const StateReader& state,
                            TimeMs ledger_time, const Lookups& lookups) {
  boost::system::error_code error;
  json::value parsed = json::parse(response, error, json::make_shared_resource<json::monotonic_resource>());
  json::object* reading = parsed.if_object();
  if (reading == nullptr || !reading->contains("lines") || awaits_answer(*reading) || !is_party_code(party))
    return response;
  std::deque<v1::Event> events;
  FileRows file = rows_in(reading->at("lines").as_array(), party, events);
  for (const json::value& skipped : list_in(*reading, "left_out"))
    file.add_skipped(text_at(skipped.as_object(), "why"), text_at(skipped.as_object(), "entry"));
  FileComparison comparison = compare_file({state, state, state, ledger_time}, lookups, party, file);
  const std::string action = text_at(*reading, "event");
  for (json::value& value : list_in(*reading, "left_out")) {
    json::object& skipped = value.as_object();
    const std::string id = text_at(skipped, "entry");
    if (id.empty() || comparison.restated.contains(id)) continue;
    if (auto warning = withdrawn_row_warning(state, {party, ledger_time}, {action, text_at(skipped, "why"), id}))
      skipped["still_counts"] = warnings_to_json({*std::move(warning)}).at(0);
  }
  for (const FileRows::Row& row : file.rows)
    reading->at("lines").at(row.key).as_object()["match"] = match_to_json(comparison.matches[row.key], row);
  (*reading)["missing_entries"] = missing_to_json(comparison.missing);
  return json::serialize(*reading) + "\n";
}

}  // namespace kimberlite::prepare

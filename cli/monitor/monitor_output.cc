#include "cli/monitor/monitor_output.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/time/clock.h>

#include <algorithm>
#include <boost/json.hpp>
#include <ostream>
#include <set>
#include <vector>

#include "cli/witness/fork_file.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace json = boost::json;

void MonitorOutput::print(std::string_view event, const json::object& fields, std::string_view message) const {
  const std::string time = format_time(TimeMs{absl::ToUnixSeconds(absl::Now()) * 1000});
  std::string line;
  if (context_.options.json) {
    json::object object{{"time", time}, {"event", event}};
    for (const auto& field : fields) object[field.key()] = field.value();
    object["message"] = message;
    line = json::serialize(object);
  } else {
    line.append(time).append(" ").append(event);
    for (const char* key : {"alert", "source", "evidence"})
      if (fields.contains(key)) line.append(" ").append(text_at(fields, key));
    line = printable(line.append(": ").append(message));
  }
  context_.out << line.append("\n") << std::flush;
}

json::object MonitorOutput::fields_of_alert(const AlertId& id) const {
  json::object fields;
  fields["alert"] = definition_of(id.kind).code;
  if (definition_of(id.kind).is_about_source) fields["source"] = id.subject;
  if (id.kind == AlertKind::kRecovery) fields["epoch"] = id.epoch.value;
  if (id.kind == AlertKind::kFork && !id.subject.empty())
    fields["evidence"] = (state_folder_ / kSplitViewFolder / id.subject).string();
  return fields;
}

void MonitorOutput::alert(const AlertId& id, const std::string& message) const {
  print("alert", fields_of_alert(id), message);
}

void MonitorOutput::resolved(const AlertId& id, const MonitorState& state) const {
  const AlertDefinition& definition = definition_of(id.kind);
  const bool is_dropped = definition.is_about_source && !state.sources.contains(id.subject);
  print("resolved", fields_of_alert(id),
        is_dropped ? "The monitor no longer follows this source." : definition.resolution);
}

void MonitorOutput::warning(const std::string& source, const std::string& problem) const {
  json::object fields;
  fields["source"] = source;
  print("warning", fields, problem);
}

void MonitorOutput::validators_changed(Epoch epoch, const ValidatorSet& before, const ValidatorSet& after) const {
  std::vector<std::string> participants;
  std::string changes;
  for (const Validator& validator : after.all()) {
    participants.push_back(validator.participant);
    const auto earlier = std::ranges::find(before.all(), validator.participant, &Validator::participant);
    if (earlier == before.all().end())
      absl::StrAppend(&changes, " ", validator.participant, " joined.");
    else if (earlier->key != validator.key)
      absl::StrAppend(&changes, " ", validator.participant, " has a new node key.");
  }
  for (const Validator& validator : before.all())
    if (!std::ranges::contains(participants, validator.participant))
      absl::StrAppend(&changes, " ", validator.participant, " left.");
  print(
      "validators_changed", {{"epoch", epoch.value}, {"validators", json::value_from(participants)}},
      absl::StrCat("The validators of epoch ", epoch.value, " are ", absl::StrJoin(participants, ", "), ".", changes));
}

void MonitorOutput::status(const MonitorState& state, const AuditObservation& audit) const {
  std::set<std::string> alerts;
  for (const auto& [id, message] : state.alerts) alerts.emplace(definition_of(id.kind).code);
  std::string message = absl::StrCat(alerts.empty() ? "No alerts" : "Alerts: ", absl::StrJoin(alerts, ", "),
                                     ". The log has ", state.size.value, " entries, and ", state.sources_up(), " of ",
                                     state.sources.size(), " sources agree with it. ");
  std::string_view mode = "starting";
  if (audit.mode == AuditObservation::Mode::kAuditing) {
    mode = "auditing";
    absl::StrAppend(&message, "Auditing each block: ", audit.size.value, " entries have passed.");
  } else if (audit.mode == AuditObservation::Mode::kHashesOnly) {
    mode = "hashes_only";
    absl::StrAppend(&message, "Only comparing hashes, not auditing: ", audit.problem.sentences());
  } else {
    message += "Only comparing hashes until the audit has caught up.";
  }
  for (const auto& [name, source] : state.sources)
    if (source.failing_since_ms)
      absl::StrAppend(&message, " The check of ", name, " failed: ", source.problem);
    else if (source.behind_since_ms)
      absl::StrAppend(&message, " ", name, " has only the first ", source.size.value, " entries.");
  print("status",
        {{"mode", mode},
         {"log_size", state.size.value},
         {"audited_size", audit.size.value},
         {"epoch", state.epoch.value},
         {"sources", state.sources.size()},
         {"sources_responding", state.sources_up()},
         {"alerts", json::value_from(alerts)}},
        message);
}

}  // namespace kimberlite::cli

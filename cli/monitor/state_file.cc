#include "cli/monitor/state_file.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <exception>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include "proto/base/files.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

constexpr std::int64_t kMonitorStateFormat = 1;

json::value timer_to_json(const std::optional<std::int64_t>& time_ms) {
  return time_ms ? json::value(*time_ms) : json::value();
}

std::optional<std::int64_t> timer_from_json(const json::value& value) {
  return value.is_null() ? std::nullopt : std::optional(value.as_int64());
}

/// Throws if a key is missing or has another type.
MonitorState monitor_state_from_json(const json::value& saved) {
  const auto count = [](const json::value& value) { return value.to_number<std::uint64_t>(); };
  const auto text = [](const json::value& value) { return std::string(value.as_string()); };
  if (saved.at("format").as_int64() != kMonitorStateFormat) throw std::invalid_argument("format");
  MonitorState state{.now_ms = saved.at("now_ms").as_int64(),
                     .size = LogSize{count(saved.at("size"))},
                     .epoch = Epoch{count(saved.at("epoch"))},
                     .grown_ms = timer_from_json(saved.at("grown_ms")),
                     .compared_ms = timer_from_json(saved.at("compared_ms")),
                     .unaudited_since_ms = timer_from_json(saved.at("unaudited_since_ms"))};
  if (const json::value* clock = saved.as_object().if_contains("clock"))
    state.clock = ClockReading{TimeMs{clock->at("wall_ms").as_int64()}, text(clock->at("boot_id")),
                               clock->at("uptime_ms").as_int64()};
  for (const json::value& source : saved.at("sources").as_array())
    state.sources[text(source.at("name"))] = {.size = LogSize{count(source.at("size"))},
                                              .target = LogSize{count(source.at("target"))},
                                              .checked_ms = timer_from_json(source.at("checked_ms")),
                                              .failing_since_ms = timer_from_json(source.at("failing_since_ms")),
                                              .behind_since_ms = timer_from_json(source.at("behind_since_ms")),
                                              .problem = text(source.at("problem"))};
  for (const json::value& alert : saved.at("alerts").as_array()) {
    const auto known = std::ranges::find(kAlertDefinitions, text(alert.at("alert")), &AlertDefinition::code);
    if (known == kAlertDefinitions.end()) throw std::invalid_argument("alert");
    state.alerts[{known->kind, text(alert.at("subject")), Epoch{count(alert.at("epoch"))}}] = text(alert.at("message"));
  }
  return state;
}

}  // namespace

Result<void> save_monitor_state(const std::filesystem::path& file, const MonitorState& state) {
  json::array sources;
  for (const auto& [name, source] : state.sources)
    sources.push_back(json::object{{"name", name},
                                   {"size", source.size.value},
                                   {"target", source.target.value},
                                   {"checked_ms", timer_to_json(source.checked_ms)},
                                   {"failing_since_ms", timer_to_json(source.failing_since_ms)},
                                   {"behind_since_ms", timer_to_json(source.behind_since_ms)},
                                   {"problem", source.problem}});
  json::array alerts;
  for (const auto& [id, message] : state.alerts)
    alerts.push_back(json::object{{"alert", definition_of(id.kind).code},
                                  {"subject", id.subject},
                                  {"epoch", id.epoch.value},
                                  {"message", message}});
  json::object saved{{"format", kMonitorStateFormat},
                     {"now_ms", state.now_ms},
                     {"size", state.size.value},
                     {"epoch", state.epoch.value},
                     {"grown_ms", timer_to_json(state.grown_ms)},
                     {"compared_ms", timer_to_json(state.compared_ms)},
                     {"unaudited_since_ms", timer_to_json(state.unaudited_since_ms)},
                     {"sources", std::move(sources)},
                     {"alerts", std::move(alerts)}};
  if (const auto& clock = state.clock)
    saved["clock"] =
        json::object{{"wall_ms", clock->wall.value}, {"boot_id", clock->boot_id}, {"uptime_ms", clock->uptime_ms}};
  return replace_file(file, json::serialize(saved) + "\n");
}

Result<MonitorState> load_monitor_state(const std::filesystem::path& file) {
  const auto bytes = read_file(file);
  if (!bytes && bytes.error().reason == Reason::NOT_FOUND) return MonitorState{};
  if (!bytes) return std::unexpected(bytes.error());
  try {
    return monitor_state_from_json(json::parse(*bytes));
  } catch (const std::exception&) {
    return fail(
        Reason::STORE_CORRUPT, file.string(), "the file is damaged, or a newer release wrote it",
        "Delete it to restart the monitor's timers. The remembered log and the evidence of forks are in other files.");
  }
}

}  // namespace kimberlite::cli

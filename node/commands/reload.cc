#include "node/commands/reload.h"

#include <absl/strings/str_join.h>

#include "node/runtime/platform/log.h"

namespace kimberlite {

void reload_configuration(const std::string& file, const runtime::Configuration& started_with, runtime::Node& node,
                          api::HttpServer& http) {
  const auto wanted = runtime::read_configuration(file);
  const Result<void> loaded = wanted ? http.reload_certificate() : std::unexpected(wanted.error());
  if (!loaded)
    return runtime::log_event(runtime::Level::kError, "reload_failed", {{"why", loaded.error().to_string()}});
  node.reconfigure(*wanted);
  runtime::set_log_level(wanted->log_level);
  if (const auto others = runtime::changes_needing_restart(started_with, *wanted); !others.empty())
    runtime::log_event(runtime::Level::kWarn, "restart_needed",
                       {{"settings", absl::StrJoin(others, ",")},
                        {"why", "a reload does not apply these changed settings. Restart the node to apply them"}});
  runtime::log_event(runtime::Level::kInfo, "reloaded", {{"file", file}});
}

}  // namespace kimberlite

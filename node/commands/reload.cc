#include "node/commands/reload.h"

#include <absl/strings/str_join.h>

#include <filesystem>
#include <system_error>
#include <utility>

#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"

namespace kimberlite {
namespace {

bool is_regular(const std::string& file) {
  std::error_code ignored;
  return std::filesystem::is_regular_file(file, ignored);
}

// Anyone can read a node's warnings, so these name no values.
std::string difference_warning(const Result<runtime::Configuration>& wanted, const runtime::Configuration& started_with,
                               const runtime::Configuration& loaded) {
  if (!wanted)
    return "the configuration file is invalid or unreadable, so the node would not start again. Run `kimberlited "
           "check` to list the errors.";
  if (const auto keys = runtime::changes_needing_restart(started_with, *wanted); !keys.empty())
    return "the node does not use the changed settings in its configuration file (" + absl::StrJoin(keys, ", ") +
           "). Restart the node to apply them.";
  if (wanted->written == loaded.written && wanted->peers == loaded.peers && wanted->peer_keys == loaded.peer_keys)
    return {};
  return "the node does not use the changed settings in its configuration file. Reload the node to apply them.";
}

}  // namespace

RunningSettings::RunningSettings(std::string file, const runtime::Configuration& started_with,
                                 std::shared_ptr<api::ServerCertificate> certificate)
    : file_(std::move(file)),
      is_regular_file_(is_regular(file_)),
      started_with_(started_with),
      certificate_(std::move(certificate)),
      loaded_(started_with) {}

void RunningSettings::reload(runtime::Node& node) {
  const auto wanted = runtime::read_configuration(file_);
  const Result<void> valid = wanted ? renew_certificate() : std::unexpected(wanted.error());
  if (valid) loaded_ = *wanted;
  compare_with(wanted);
  if (!valid) return runtime::log_event(runtime::Level::kError, "reload_failed", {{"why", valid.error().to_string()}});
  node.reconfigure(*wanted);
  runtime::set_log_level(wanted->log_level);
  if (const auto others = runtime::changes_needing_restart(started_with_, *wanted); !others.empty())
    runtime::log_event(runtime::Level::kWarn, "restart_needed",
                       {{"settings", absl::StrJoin(others, ",")},
                        {"why", "a reload does not apply these changed settings. Restart the node to apply them"}});
  runtime::log_event(runtime::Level::kInfo, "reloaded", {{"file", file_}});
}

void RunningSettings::check_files() {
  (void)renew_certificate();  // The certificate has its own warning for a failure.
  if (is_regular_file_) compare_with(runtime::read_configuration(file_));
}

runtime::SettingsStatus RunningSettings::status() const {
  runtime::SettingsStatus now;
  if (certificate_) now = {certificate_->in_use()->expiry, certificate_->warnings(runtime::wall_now_ms())};
  const std::lock_guard lock(mutex_);
  if (!file_warning_.empty()) now.warnings.push_back(file_warning_);
  return now;
}

Result<void> RunningSettings::renew_certificate() {
  return certificate_ ? certificate_->renew() : Result<void>();
}

void RunningSettings::compare_with(const Result<runtime::Configuration>& wanted) {
  std::string warning = difference_warning(wanted, started_with_, loaded_);
  const std::lock_guard lock(mutex_);
  file_warning_ = std::move(warning);
}

}  // namespace kimberlite

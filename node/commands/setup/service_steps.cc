#include "node/commands/setup/service_steps.h"

#include <absl/strings/str_join.h>
#include <unistd.h>

#include <chrono>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "node/commands/local_request.h"
#include "node/commands/service_user.h"
#include "node/runtime/daemon/backup_record.h"
#include "node/runtime/daemon/snapshot_start.h"
#include "proto/base/child_process.h"

namespace kimberlite::setup {
namespace {

constexpr const char* kNodeUnit = "kimberlited";
/// How long to wait for the node's ports. It covers a start that falls back from a snapshot on a young network.
constexpr std::chrono::seconds kStartWaitMax{30};
/// How long to wait after that for the node to reach its peers. The first founder has none yet.
constexpr std::chrono::seconds kReadyWaitMax{3};
constexpr std::chrono::milliseconds kPollInterval{200};

/// The last argument is the unit. The program prints its own errors.
Result<void> systemctl(std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), "systemctl");
  const auto child = start_child_process({.program = find_program("systemctl").value_or(""),
                                          .arguments = arguments,
                                          .input = STDIN_FILENO,
                                          .output = STDERR_FILENO,
                                          .error = STDERR_FILENO});
  if (child && exits_successfully(*child)) return {};
  return fail(
      Reason::UNAVAILABLE, arguments.back(), "`" + absl::StrJoin(arguments, " ") + "` failed",
      "Read the reason above or with `journalctl -u " + arguments.back() + "`, fix it, and run this command again.");
}

bool unit_is(const std::string& state, const std::string& unit) {
  return systemctl({"is-" + state, "--quiet", unit}).has_value();
}

template <typename Condition>
void wait_at_most(std::chrono::seconds time, const Condition& is_met) {
  const auto deadline = std::chrono::steady_clock::now() + time;
  for (bool is_over = false; !is_over; is_over = is_met() || std::chrono::steady_clock::now() > deadline)
    std::this_thread::sleep_for(kPollInterval);
}

/// Another program may have the port, so a response alone does not show that the service runs.
bool is_serving(const runtime::Configuration& node) {
  return unit_is("active", kNodeUnit) && !fetch_from_node(node, "/livez").body.empty();
}

/// Peers refuse a new key until it is registered, so there is no point in waiting for them.
Result<void> start_node(const runtime::Configuration& node, bool has_new_key) {
  // Without --no-block, the call would last for the whole download of a snapshot.
  TRY(systemctl({"--no-block", "start", kNodeUnit}));
  wait_at_most(kStartWaitMax, [&] {
    return is_serving(node) || unit_is("failed", kNodeUnit) || (has_new_key && runtime::is_downloading_snapshot(node));
  });
  if (runtime::is_downloading_snapshot(node)) return {};
  if (!is_serving(node))
    return fail(Reason::UNAVAILABLE, kNodeUnit, "the node has not started",
                "Read the reason with `journalctl -u kimberlited -p warning`, fix it, and run this command again.");
  wait_at_most(kReadyWaitMax, [&] {
    return has_new_key || fetch_from_node(node, "/readyz").status == boost::beast::http::status::ok;
  });
  return {};
}

}  // namespace

Result<bool> uses_service(const std::filesystem::path& configuration_file) {
  if (configuration_file != kPackagedConfiguration || !find_program("systemctl")) return false;
  const bool is_root = ::geteuid() == 0;
  if (is_root && package_account()) return true;
  return fail(Reason::BAD_REQUEST, "--config",
              is_root ? "the service needs the account kimberlite" : "only root can set up the service",
              std::string(is_root ? "Install the package" : "Run the command as root") +
                  ", or name another configuration file for a node without a service.");
}

void plan_service(Plan& plan) {
  const runtime::Configuration& node = plan.configuration;
  if (!unit_is("enabled", kNodeUnit))
    plan.steps.push_back({"enable the service kimberlited", [] { return systemctl({"enable", kNodeUnit}); }});
  for (const std::string timer : {"kimberlite-backup.timer", "kimberlite-backup-quick.timer"})
    if (!unit_is("enabled", timer) || !unit_is("active", timer))
      plan.steps.push_back({"enable " + timer, [timer] { return systemctl({"enable", "--now", timer}); }});
  const bool is_running = unit_is("active", kNodeUnit) || runtime::is_downloading_snapshot(node);
  if (is_running && !plan.needs_restart) return;
  plan.steps.push_back(
      {is_running ? "restart the node" : "start the node", [node, has_new_key = plan.creates_key]() -> Result<void> {
         // This also ends a node that is still waiting for a port, with settings that are out of date.
         TRY(systemctl({"stop", kNodeUnit}));
         return start_node(node, has_new_key);
       }});
}

void plan_first_backup(Plan& plan) {
  if (runtime::read_backup_record(plan.configuration.data_dir).last_full.value != 0) return;
  if (runtime::is_downloading_snapshot(plan.configuration))
    plan.notes.emplace_back(
        "There is no backup yet. Run this command again when the node responds, or wait for the timers.");
  else
    plan.steps.push_back({"make the first backup", [] { return systemctl({"start", "kimberlite-backup.service"}); }});
}

}  // namespace kimberlite::setup

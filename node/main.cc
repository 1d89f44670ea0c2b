// kimberlited: the daemon of one participant's node.
#include <absl/synchronization/mutex.h>
#include <pthread.h>
#include <signal.h>
#include <sys/resource.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstdio>
#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "node/api/grpc_server.h"
#include "node/api/http/http_server.h"
#include "node/api/server_certificate.h"
#include "node/commands/accept_loss_command.h"
#include "node/commands/backup_commands.h"
#include "node/commands/doctor.h"
#include "node/commands/folder_owner.h"
#include "node/commands/help.h"
#include "node/commands/recovery_commands.h"
#include "node/commands/reload.h"
#include "node/commands/service_user.h"
#include "node/commands/setup/setup_command.h"
#include "node/registers/process/reader_process.h"
#include "node/runtime/daemon/configuration.h"
#include "node/runtime/daemon/node.h"
#include "node/runtime/daemon/snapshot_start.h"
#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/platform/service_manager.h"
#include "proto/base/fatal_message.h"
#include "proto/base/printable.h"
#include "proto/base/release.h"
#include "proto/keys/key_file.h"
#include "proto/text/help_format.h"

namespace kimberlite {
namespace {

/// The file descriptor limit to request. It is high, so that a flood of gRPC connections cannot starve the store.
constexpr rlim_t kOpenFilesWanted = 65'536;
constexpr rlim_t kOpenFilesWarningThreshold = 4'096;
/// The interval between status reports to the service manager, checks of the settings, and attempts to start.
constexpr std::chrono::microseconds kStatusInterval = std::chrono::seconds(10);
constexpr int kPingsPerWatchdogTimeout = 3;

int report_fatal_error(const Error& error, int code) {
  print_fatal_message("kimberlited: " + printable_lines(error.to_string()));
  return code;
}

// Blocks the signals that the main thread receives with sigtimedwait(). All other threads inherit the signal mask.
sigset_t block_signals() {
  sigset_t set;
  sigemptyset(&set);
  sigaddset(&set, SIGTERM);
  sigaddset(&set, SIGINT);
  sigaddset(&set, SIGHUP);
  pthread_sigmask(SIG_BLOCK, &set, nullptr);
  signal(SIGPIPE, SIG_IGN);
  return set;
}

/// Waits for a blocked signal. Returns it, or 0 if none arrives in time.
int wait_for_signal(const sigset_t& signals, std::chrono::microseconds time) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(time);
  const timespec timeout{.tv_sec = seconds.count(), .tv_nsec = std::chrono::nanoseconds(time - seconds).count()};
  return std::max(sigtimedwait(&signals, nullptr, &timeout), 0);
}

/// Sends the watchdog keep-alive and the node's status to the service manager.
void report_to_watchdog(runtime::Node& node) {
  // The core thread runs this callback. If that thread hangs, no keep-alive is sent and the watchdog times out.
  node.status([](const Result<runtime::NodeStatus>& status) {
    if (status)
      runtime::notify_service_manager("WATCHDOG=1\nSTATUS=" +
                                      printable(status->core.progressing ? "ready" : status->core.why));
  });
}

/// Reports to the service manager until SIGTERM or SIGINT arrives, and returns that signal. Reloads on SIGHUP.
int wait_for_stop(const sigset_t& signals, runtime::Node& node, RunningSettings& settings) {
  const auto watchdog = runtime::watchdog_timeout();
  const auto interval = watchdog ? std::min(*watchdog / kPingsPerWatchdogTimeout, kStatusInterval) : kStatusInterval;
  // The core thread reports later. Until then, the service manager would show no status, or the reason for a past wait.
  runtime::notify_service_manager("READY=1\nSTATUS=started");
  while (true) {
    if (runtime::is_supervised()) report_to_watchdog(node);
    const int received = wait_for_signal(signals, interval);
    if (received == SIGHUP)
      settings.reload(node);
    else if (received == 0)
      settings.check_files();
    else
      return received;
  }
}

// Raises the soft limit on open files towards kOpenFilesWanted, and warns if the hard limit is too low.
void raise_open_files() {
  rlimit limit{};
  if (getrlimit(RLIMIT_NOFILE, &limit) != 0) return;
  limit.rlim_cur = std::min(std::max(limit.rlim_cur, kOpenFilesWanted), limit.rlim_max);
  setrlimit(RLIMIT_NOFILE, &limit);
  if (limit.rlim_cur >= kOpenFilesWarningThreshold) return;
  runtime::log_event(runtime::Level::kWarn, "open_files_few",
                     {{"limit", static_cast<std::uint64_t>(limit.rlim_cur)},
                      {"why",
                       "many connections at once could exhaust the file descriptors. Raise the open-file limit "
                       "(LimitNOFILE or ulimit -n)"}});
}

/// The running node and its servers. The member order ensures that the node is destroyed last.
struct Servers {
  std::unique_ptr<runtime::Node> node;
  std::unique_ptr<api::HttpServer> http;
  std::unique_ptr<api::GrpcServer> grpc;
};

Result<Servers> start(const runtime::Configuration& configuration, const RunningSettings& settings,
                      const std::function<void(const Error&)>& ended) {
  Servers servers;
  TRY_ASSIGN(auto node,
             runtime::Node::start(configuration, node_software(), ended, [&settings] { return settings.status(); }));
  servers.node = std::move(node);
  const auto& certificate = settings.certificate();
  TRY_ASSIGN(servers.http,
             api::HttpServer::start(configuration.listen_http, api::make_http_backend(*servers.node), certificate));
  TRY_ASSIGN(servers.grpc, api::GrpcServer::start(configuration.listen_grpc, *servers.node, certificate));
  return servers;
}

/// Returns true for startup errors that may clear without the operator: a temporarily full disk, a clock that is not
/// yet set, a store or port that another process still holds, or an address that is not yet assigned to this machine.
bool is_transient(const Error& why) {
  return why.reason == Reason::STORE_IO || why.reason == Reason::STORE_LOCKED || why.reason == Reason::WRONG_CLOCK ||
         why.field.starts_with("listen");
}

/// Starts the node. Under a service manager, retries after transient errors; otherwise returns the first error. Returns
/// nullopt if a stop signal arrives between attempts.
std::optional<Result<Servers>> start_with_retry(const runtime::Configuration& configuration,
                                                const RunningSettings& settings, const sigset_t& signals,
                                                const std::function<void(const Error&)>& ended) {
  while (true) {
    auto servers = start(configuration, settings, ended);
    if (servers || !runtime::is_supervised() || !is_transient(servers.error())) return servers;
    const std::string why = servers.error().to_string();
    runtime::log_event(runtime::Level::kWarn, "start_waits", {{"why", why}});
    runtime::notify_service_manager("STATUS=waiting to start: " + printable(why));
    sigset_t stop_signals = signals;
    sigdelset(&stop_signals, SIGHUP);  // A reload stays pending until the node has started.
    if (wait_for_signal(stop_signals, kStatusInterval) != 0) return std::nullopt;
  }
}

/// Returns null if TLS is off.
Result<std::shared_ptr<api::ServerCertificate>> load_certificate(const runtime::Configuration& configuration) {
  if (configuration.tls_certificate_file.empty()) return nullptr;
  return api::ServerCertificate::load({configuration.tls_certificate_file, configuration.tls_key_file});
}

int run(const std::string& file) {
  signal(SIGHUP, SIG_IGN);  // ignore it until block_signals(), since a snapshot download may come first
  runtime::start_daemon_log();
  api::redirect_grpc_log();
  auto configuration = runtime::read_configuration(file);
  if (!configuration) return report_fatal_error(configuration.error(), kExitUsage);
  runtime::configure_log(configuration->log_level, configuration->log_format);
  // Turn off deadlock detection in Abseil, which gRPC uses. Debian's build enables it, at the cost of a graph lookup
  // for every lock.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  if (owner_other_than_root(configuration->data_dir))
    runtime::log_event(runtime::Level::kWarn, "runs_as_root",
                       {{"why", "new files in node.data_dir will belong to root. Run the node as the folder's owner"}});
  raise_open_files();
  disable_core_dumps();
  const auto certificate = load_certificate(*configuration);
  if (!certificate) return report_fatal_error(certificate.error(), kExitRefused);
  RunningSettings settings(file, *configuration, *certificate);
  if (configuration->sync_by_snapshot) {
    if (auto made = runtime::make_store_from_snapshot(*configuration, node_software()); !made)
      return report_fatal_error(made.error(), kExitRefused);
  }
  const sigset_t signals = block_signals();
  std::optional<Error> ended;  // the node's fatal error; set before SIGTERM wakes this thread
  auto servers = start_with_retry(*configuration, settings, signals, [&ended](const Error& why) {
    ended = why;
    kill(getpid(), SIGTERM);
  });
  if (!servers) return 0;
  if (!*servers) return report_fatal_error(servers->error(), kExitRefused);
  auto& [node, http, grpc] = **servers;
  runtime::log_event(runtime::Level::kInfo, "serving",
                     {{"grpc", configuration->listen_grpc}, {"http", configuration->listen_http}});
  const int received = wait_for_stop(signals, *node, settings);
  runtime::log_event(runtime::Level::kInfo, "stopping", {{"signal", static_cast<std::uint64_t>(received)}});
  // Shutdown order: respond to waiting clients, stop the servers, then stop consensus and flush the disk.
  node->drain();
  grpc.reset();
  http.reset();
  node.reset();
  runtime::log_event(runtime::Level::kInfo, "stopped");
  return ended ? report_fatal_error(*ended, kExitRefused) : 0;
}

int check(const std::string& file) {
  const auto configuration = runtime::read_configuration(file);
  if (!configuration) return report_fatal_error(configuration.error(), kExitUsage);
  const auto certificate = load_certificate(*configuration);
  if (!certificate) return report_fatal_error(certificate.error(), kExitUsage);
  std::printf("%s: every setting is valid\n", file.c_str());
  if (!*certificate) return 0;
  for (const std::string& warning : (*certificate)->warnings(runtime::wall_now_ms()))
    std::printf("WARNING: %s\n", warning.c_str());
  return 0;
}

int main_with(int argc, char** argv) {
  CLI::App app{"Run one participant's node of a Kimberlite network", "kimberlited"};
  set_help_format(app, std::make_shared<HelpFormat>());
  app.set_version_flag("--version", version_text("kimberlited"), "Show the version");
  app.failure_message([](const CLI::App* /*app*/, const CLI::Error& error) {
    return describe_parse_error(error) + "\nRun with --help for more information.\n";
  });
  app.require_subcommand(1);
  std::string file = "kimberlited.toml";
  auto* run_command = app.add_subcommand("run", "Run the node until it receives SIGTERM");
  auto* check_command =
      app.add_subcommand("check", "Validate the configuration and TLS files without starting the node");
  auto* doctor_command =
      app.add_subcommand("doctor", "Diagnose a running or stopped node, and exit with status 1 if there is a problem");
  std::string service_user;
  doctor_command
      ->add_option("--user", service_user,
                   "Account that runs the node. When you run doctor as root, it uses this account's permissions "
                   "(default: the owner of node.data_dir, or kimberlite if that folder does not exist yet)")
      ->type_name("NAME");
  add_help_commands(app);
  for (auto* command : {run_command, check_command, doctor_command})
    command->add_option("--config", file, "Path of the configuration file")->type_name("FILE")->capture_default_str();
  std::function<Result<void>()> chosen_command;
  setup::add_setup_command(app, chosen_command);
  add_backup_commands(app, file, chosen_command);
  add_accept_loss_command(app, file, chosen_command);
  add_recovery_commands(app, file, chosen_command);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& problem) {
    return app.exit(problem) == 0 ? 0 : kExitUsage;
  }
  if (app.got_subcommand("help") || app.got_subcommand("settings")) return 0;
  if (chosen_command) {
    const auto done = chosen_command();
    return done ? 0 : report_fatal_error(done.error(), kExitRefused);
  }
  if (doctor_command->parsed()) {
    const auto configuration = runtime::read_configuration(file);
    if (!configuration) return report_fatal_error(configuration.error(), kExitUsage);
    if (const auto switched = switch_to_service_user(service_user, configuration->data_dir); !switched)
      return report_fatal_error(switched.error(), kExitUsage);
    return run_doctor(file, *configuration) ? 0 : kExitNeedsFix;
  }
  return check_command->parsed() ? check(file) : run(file);
}

}  // namespace
}  // namespace kimberlite

int main(int argc, char** argv) {
  if (const auto status = kimberlite::registers::run_as_reader(argc, argv)) return *status;
  return kimberlite::main_with(argc, argv);
}

#include "cli/monitor/command_monitor.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cmath>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "cli/documents/document_transfer.h"
#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "cli/home/home.h"
#include "cli/monitor/alerts.h"
#include "cli/monitor/log_watch.h"
#include "cli/monitor/monitor_metrics.h"
#include "cli/monitor/monitor_output.h"
#include "cli/monitor/state_file.h"
#include "cli/terminal/option_checks.h"
#include "cli/witness/log_location.h"
#include "kimberlite/v1/genesis.pb.h"

namespace kimberlite::cli {
namespace {

/// The longest that a round waits for a slow source before it reports on the others.
constexpr std::chrono::milliseconds kRoundWaitMax{2000};
constexpr std::int64_t kStatusPeriodMs = 3'600'000;
/// A response may take this many times --timeout, which by itself limits only the time without progress.
constexpr int kTimeoutsPerResponseMax = 3;
constexpr double kMonitorIntervalSecondsMin = 0.1;
constexpr int kMonitorSecondsMax = 30 * 24 * 3600;

struct MonitorOptions {
  std::string state;
  std::vector<std::string> tiles;
  LogLocation trusted;
  bool once{};
  double interval_s = 30;
  double grace_s = 600;
  std::string metrics;
  std::vector<std::uint64_t> accepted_recoveries;

  [[nodiscard]] std::filesystem::path state_file() const { return std::filesystem::path(state) / "monitor.json"; }
};

/// The location of each source, with its NodeAddress::tls.
using SourceLocations = std::map<std::string, std::string>;

Result<SourceLocations> locate_sources(const Context& context, const MonitorOptions& options) {
  SourceLocations locations;
  for (std::string location : options.tiles) {
    while (location.size() > 1 && location.ends_with('/')) location.pop_back();
    locations[location] = tls_for_log(context.options, location);
  }
  if (!context.options.http.empty())
    locations[context.options.http] = tls_for_log(context.options, context.options.http);
  if (!locations.empty()) return locations;
  const auto config = load_client_config(context.options, false);
  const auto nodes = config ? http_nodes(*config) : std::unexpected(config.error());
  if (!nodes)
    return fail(Reason::BAD_REQUEST, "--tiles",
                "name the nodes or mirrors to follow, because the home folder has none (" +
                    nodes.error().without_remedy() + ")",
                Remedy::none());
  for (const NodeAddress& node : *nodes) locations[node.http] = node.tls;
  return locations;
}

/// With --fingerprint, prefers the remembered copy, so that the monitor can restart while no source responds.
Result<GenesisDocument> monitored_genesis(Context context, const MonitorOptions& options,
                                          const SourceLocations& locations) {
  LogLocation trusted = options.trusted;
  if (trusted.fingerprint.empty()) return open_trusted_genesis(context, trusted);
  trusted.tiles = remembered_log_folder(options.state).string();
  if (check_file(std::filesystem::path(trusted.tiles) / "checkpoint", kFileBytesMax))
    if (auto genesis = open_trusted_genesis(context, trusted)) return genesis;
  Error error{Reason::UNAVAILABLE, "", ""};
  for (const auto& [location, tls] : locations) {
    trusted.tiles = location;
    context.options.tls = tls;
    auto genesis = open_trusted_genesis(context, trusted);
    if (genesis) return genesis;
    if (error.reason != Reason::WRONG_NETWORK) error = std::move(genesis.error());
  }
  return std::unexpected(std::move(error));
}

/// Turns rounds of observations into saved state, printed events and metrics.
class MonitorRounds {
 public:
  MonitorRounds(const Context& context, const MonitorOptions& options, AlertPolicy policy, MonitorState state,
                LogWatch& watch)
      : context_(context),
        options_(options),
        policy_(std::move(policy)),
        output_(context, options.state),
        state_(std::move(state)),
        watch_(watch) {}

  /// Without --once, returns only if a file or the output cannot be written.
  Result<ExitCode> run() {
    const std::chrono::milliseconds interval(std::llround(options_.interval_s * 1000));
    while (!options_.once) {
      const auto next_round = LogWatch::Clock::now() + interval;
      watch_.start_checks();
      TRY(record(watch_.collect(std::min(interval / 2, kRoundWaitMax))));
      std::this_thread::sleep_until(next_round);
    }
    watch_.start_checks();
    RoundObservations seen = watch_.collect(kRoundWaitMax);
    TRY(record(seen));
    while (watch_.is_progressing()) {
      // A single run is one round, whose results arrive in parts. Its timers stand still during a long audit.
      const RoundObservations earlier = std::exchange(seen, watch_.collect(kRoundWaitMax));
      seen.clock = earlier.clock;
      for (auto& [name, source] : seen.sources)
        if (source.outcome == SourceObservation::Outcome::kPending) source = earlier.sources.at(name);
      TRY(record(seen));
    }
    output_.status(state_, seen.audit);
    return monitor_exit_code(state_);
  }

 private:
  void print_notes(const MonitorState& next, const RoundObservations& seen) const {
    if (const auto& log = watch_.longest(); log && state_.epoch != Epoch{})
      for (std::uint64_t ended = state_.epoch.value; ended < log->epochs.sets.size(); ++ended)
        output_.validators_changed(Epoch{ended + 1}, log->epochs.sets[ended - 1], log->epochs.sets[ended]);
    for (const auto& [name, source] : seen.sources) {
      const auto before = state_.sources.find(name);
      const bool was_failing = before != state_.sources.end() && before->second.failing_since_ms;
      if (!was_failing && (source.outcome == SourceObservation::Outcome::kInvalid ||
                           source.outcome == SourceObservation::Outcome::kForked))
        output_.warning(name, source.problem.text());
    }
    for (const auto& [id, message] : state_.alerts)
      if (!next.alerts.contains(id)) output_.resolved(id, next);
  }

  /// A mistyped epoch would silence the alert for a future recovery.
  void warn_of_unknown_recoveries(const RoundObservations& seen) {
    if (seen.epoch == Epoch{} || std::exchange(has_checked_recoveries_, true)) return;
    for (const Epoch epoch : policy_.accepted_recoveries)
      if (!seen.recoveries.contains(epoch))
        context_.err << "warning: no known disaster recovery ended epoch " << epoch.value
                     << ". Give --accept-recovery only the epoch that an alert names.\n";
  }

  [[nodiscard]] Result<void> check_output() const {
    if (context_.out) return {};
    return fail(Reason::STORE_IO, "standard output", "the monitor cannot report its events", "Check where they go.");
  }

  // A kill may repeat a line, but never loses one. Notes are printed before the state says that they are past. Alerts
  // are saved before they are printed, and each start prints all of them.
  Result<void> record(const RoundObservations& seen) {
    MonitorState next = assess_round(state_, seen, policy_);
    print_notes(next, seen);
    warn_of_unknown_recoveries(seen);
    TRY(check_output());
    const Result<void> saved = save_monitor_state(options_.state_file(), next);
    for (const auto& [id, message] : next.alerts)
      if (!mode_ || !state_.alerts.contains(id)) output_.alert(id, message);
    state_ = std::move(next);
    if (!options_.once && (mode_ != seen.audit.mode || state_.now_ms >= next_status_ms_)) {
      output_.status(state_, seen.audit);
      next_status_ms_ = state_.now_ms + kStatusPeriodMs;
    }
    mode_ = seen.audit.mode;
    TRY(saved);
    if (const auto& error = watch_.disk_error()) return std::unexpected(*error);
    if (!options_.metrics.empty()) TRY(replace_output_file(options_.metrics, format_monitor_metrics(state_, seen)));
    return check_output();
  }

  const Context& context_;
  const MonitorOptions& options_;
  AlertPolicy policy_;
  MonitorOutput output_;
  MonitorState state_;
  LogWatch& watch_;
  std::optional<AuditObservation::Mode> mode_;  ///< in the previous round of this process
  std::int64_t next_status_ms_{};
  bool has_checked_recoveries_{};
};

Result<ExitCode> monitor_log(const Context& context, const MonitorOptions& options) {
  TRY_ASSIGN(const auto locations, locate_sources(context, options));
  TRY_ASSIGN(const auto genesis, monitored_genesis(context, options, locations));
  TRY_ASSIGN(const auto key, load_access_key(context.options, genesis));
  std::vector<MonitoredSource> sources;
  for (const auto& location : locations)
    sources.push_back({location.first, [location, key, timeout_ms = context.timeout_ms()](bool with_key) {
                         return open_tiles(location.first, timeout_ms, with_key ? key : nullptr, location.second);
                       }});
  AlertPolicy policy{genesis.genesis->heartbeat_ms(), std::llround(options.grace_s * 1000)};
  for (const std::uint64_t epoch : options.accepted_recoveries) policy.accepted_recoveries.emplace(epoch);

  TRY(make_folder(options.state, S_IRWXU));
  const int lock = ::open(options.state.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (lock < 0) return io_failure(options.state, "cannot open the folder", errno);
  const absl::Cleanup unlock = [lock] { ::close(lock); };
  if (::flock(lock, LOCK_EX | LOCK_NB) != 0)
    return errno == EWOULDBLOCK ? fail(Reason::BAD_REQUEST, options.state, "another monitor is using this folder",
                                       "Stop it, or give --state another folder.")
                                : io_failure(options.state, "cannot lock the folder", errno);
  TRY_ASSIGN(auto state, load_monitor_state(options.state_file()));
  TRY_ASSIGN(auto memory, LogMemory::open({remembered_log_folder(options.state), options.state}, genesis));
  if (const auto& log = memory->longest(); state.size > (log ? log->checkpoint.size : LogSize{}))
    return fail(Reason::STORE_CORRUPT, remembered_log_folder(options.state).string(),
                "this folder lacks log entries that the monitor has seen",
                "Restore it from a backup, or give --state a new folder to start again.");
  LogWatch watch(std::move(memory), genesis, options.state, sources,
                 std::chrono::milliseconds(kTimeoutsPerResponseMax * context.timeout_ms()));
  const auto result = MonitorRounds(context, options, std::move(policy), std::move(state), watch).run();
  const ExitCode code = result ? *result : context.report(result.error(), ExitCode::kUsage);
  // A request cannot be cancelled, and a source can make it last for days.
  if (watch.is_busy()) std::_Exit(static_cast<int>(code));
  return code;
}

template <ExitCode kCode>
void exit_on_signal(int /*signal*/) {
  std::_Exit(static_cast<int>(kCode));
}

CommandResult run_monitor(const Context& context, const MonitorOptions& options) {
  // The state folder is valid at every moment, so nothing has to be finished first.
  const auto handler = options.once ? &exit_on_signal<ExitCode::kPartlyDone> : &exit_on_signal<ExitCode::kOk>;
  const absl::Cleanup restore = [interrupt = std::signal(SIGINT, handler), terminate = std::signal(SIGTERM, handler)] {
    std::signal(SIGINT, interrupt);
    std::signal(SIGTERM, terminate);
  };
  const auto code = monitor_log(context, options);
  if (code) return *code;
  const bool is_unreachable = exit_code_of(code.error().reason) == ExitCode::kUnreachable;
  return context.report(code.error(), is_unreachable ? ExitCode::kUnreachable : ExitCode::kUsage);
}

void add_seconds_option(CLI::App& command, const char* name, double& seconds, double least, const char* help) {
  command.add_option(name, seconds, help)
      ->type_name("SECONDS")
      ->capture_default_str()
      ->check([least](const std::string& text) {
        double value{};
        if (absl::SimpleAtod(text, &value) && value >= least && value <= kMonitorSecondsMax) return std::string();
        return absl::StrCat("give a number of seconds from ", least, " to ", kMonitorSecondsMax);
      });
}

}  // namespace

void add_monitor_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("monitor", "Follow the log on several nodes, and alert on a fork or a frozen log");
  auto* options = context.run_with_arguments(*command, run_monitor);
  command->add_option("--state", options->state, "Folder in which the monitor remembers the log and its alerts")
      ->required()
      ->type_name("DIR");
  command
      ->add_option("--tiles", options->tiles,
                   "Node or mirror to follow: http://HOST:PORT or a folder. Repeat it for each one (default: all "
                   "configured nodes)")
      ->type_name("URL|DIR");
  auto* genesis = add_genesis_option(*command, options->trusted.genesis);
  command
      ->add_option("--fingerprint", options->trusted.fingerprint,
                   "Fetch the genesis document with the log, and trust it only if it has this fingerprint (chain id)")
      ->type_name("HEX")
      ->excludes(genesis);
  command->add_flag("--once", options->once, "Check each source once and exit. The timers continue in the next run");
  add_seconds_option(*command, "--interval", options->interval_s, kMonitorIntervalSecondsMin,
                     "Time between two checks of a source");
  add_seconds_option(*command, "--grace", options->grace_s, 0,
                     "How long a block may be overdue, or a source may fail or stay behind, without an alert");
  command->add_option("--metrics", options->metrics, "Write Prometheus metrics to this file after each round of checks")
      ->type_name("FILE");
  command
      ->add_option("--accept-recovery", options->accepted_recoveries,
                   "Raise no alert for the disaster recovery that ended this epoch")
      ->check([](const std::string& text) { return check_whole_number(text, 1); })
      ->type_name("EPOCH");
  command->footer(
      "The monitor compares the log's hashes, which needs no key on any network. If it may read the log's entries, it "
      "also audits each new block. It prints one line when an alert begins, and one when it ends.\nWith --once, the "
      "exit code is the first that applies: 4 for a fork, a failed audit, a disaster recovery or a source with invalid "
      "data, 8 for a frozen log, 3 if no source could be compared, and 5 for any other alert.");
}

}  // namespace kimberlite::cli

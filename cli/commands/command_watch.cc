// The command `watch`, which prints the log's leaves as they become final.
#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <thread>

#include "cli/commands/commands.h"
#include "cli/commands/watch_alerts.h"
#include "cli/nodes/follow.h"
#include "cli/nodes/stale_warning.h"
#include "cli/nodes/value_reader.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/record_table.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/leaf_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

struct WatchOptions {
  std::optional<std::uint64_t> from;
  std::uint64_t count = 0;
  bool alerts = false;
};

/// Interval between checks that the node is still up to date.
constexpr std::chrono::seconds kStalenessCheckInterval{10};

/// Starts a thread that prints a note whenever the node becomes stale or recovers. Without the note, a disconnected
/// node would look like an idle network. `output_mutex` guards context.err.
std::jthread start_staleness_monitor(const Context& context, const ClientConfig& config, std::mutex& output_mutex) {
  return std::jthread([&context, &config, &output_mutex](const std::stop_token& stop) {
    std::mutex mutex;
    std::condition_variable_any ended;
    std::unique_lock lock(mutex);
    std::string last_reported;
    do {
      const std::string stale_reason = node_stale_reason(context, config);
      if (stale_reason != last_reported) {
        const std::lock_guard writing(output_mutex);
        warn_if_stale(context, stale_reason);
        if (stale_reason.empty()) context.err << "NOTE: the node is up to date again\n";
        context.err << std::flush;
      }
      last_reported = stale_reason;
    } while (!ended.wait_for(lock, stop, kStalenessCheckInterval, [&] { return stop.stop_requested(); }));
  });
}

/// Returns a remark in brackets for an event that a side entered from paper, or whose goods are of mixed or unknown
/// origin. Returns "" for other events.
std::string event_remark(const json::object& event, const std::string& signer) {
  const std::string action = text_at(event, "action");
  const std::string origins = listed_origins_text(event);
  if (action == "receipt.record") return " (only " + signer + " vouches for it)";
  if (action == "cert.record")
    return " (origin " + (origins.empty() ? "unknown" : origins) + "; only " + signer + " vouches for it)";
  return action == "cert.issue" && !origins.empty() ? " (origin " + origins + ")" : "";
}

void print_leaf(std::ostream& out, const json::object& leaf) {
  out << leaf.at("index");
  if (leaf.contains("block")) {
    out << "  block " << leaf.at("block") << "  " << printable(leaf.at("time").get_string()) << "  proposed by "
        << printable(leaf.at("proposer").get_string()) << "  " << leaf.at("envelopes") << " envelopes\n"
        << std::flush;
    return;
  }
  if (const auto* events = leaf.if_contains("events")) {
    out << "  " << printable(leaf.at("participant").get_string());
    for (const auto& event : events->get_array()) {
      const auto& fields = event.get_object();
      out << "  " << printable(fields.at("action").get_string());
      if (const auto* number = fields.if_contains("number")) out << ' ' << printable(number->get_string());
      out << printable(event_remark(fields, text_at(leaf, "participant")));
    }
  }
  out << '\n';
}

/// Adds the dollars to the leaf's events that have an encrypted value. They are null if the reader cannot open it.
void reveal_events(json::object& leaf, const ValueOpener& open) {
  json::value* events = leaf.if_contains("events");
  if (events == nullptr) return;
  for (json::value& entry : events->get_array()) {
    json::object& fields = entry.get_object();
    if (!fields.contains("encrypted_value")) continue;
    fields["usd"] = nullptr;
    const auto event = event_from_json(fields);
    const auto content = event ? open_event(*event) : std::unexpected(event.error());
    if (!content) continue;
    const auto message = content->copy();
    if (reveal_prices(*content->kind, *message, open)) fields = event_to_json(make_event(*message));
  }
}

CommandResult watch(const Context& context, const WatchOptions& options) {
  if (options.alerts) return watch_alerts(context, options.count);
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(auto values, as_usage_error(ValueReader::create(context.options, config)));
  std::uint64_t seen = 0;
  std::mutex output_mutex;
  const auto each = [&](const v1::WatchResponse& response) {
    json::object leaf = leaf_to_json(response.index(), response.leaf());
    if (context.options.json && values.is_confidential()) reveal_events(leaf, values.opener());
    if (context.options.json)
      context.out << leaf << '\n' << std::flush;
    else
      print_leaf(context.out, leaf);
    return context.out.good() && (options.count == 0 || ++seen < options.count);
  };
  const auto interrupted = [&](const Error& why, std::uint64_t next) {
    const std::lock_guard writing(output_mutex);
    context.err << "interrupted: " << printable(why.to_string()) << " Resuming from log entry " << next << '\n';
  };
  const std::jthread monitor = start_staleness_monitor(context, config, output_mutex);
  const auto followed = follow_log(config, context.timeout_ms(), options.from, {each, interrupted});
  return followed ? ExitCode::kOk : context.report(followed.error());
}

}  // namespace

void add_watch_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("watch", "Print new log entries as they become final");
  auto* options = context.run_with_arguments(*command, watch);
  command->add_option("--from", options->from, "Index of the first log entry to print (default: the next new entry)")
      ->check([](const std::string& text) { return check_whole_number(text, 0); })
      ->type_name("INDEX");
  command
      ->add_option("--count", options->count, "Exit after printing this many log entries or alerts (default: no limit)")
      ->check([](const std::string& text) { return check_whole_number(text, 1); })
      ->type_name("N");
  command
      ->add_flag("--alerts", options->alerts,
                 "Print only new trade anomalies and new uses of your root keys; for earlier anomalies, run "
                 "`kimberlite anomalies`")
      ->excludes("--from");
  command->footer(
      "If the node goes offline, the command continues with the next node that responds. To resume later, set --from "
      "to the last printed index plus 1.");
}

}  // namespace kimberlite::cli

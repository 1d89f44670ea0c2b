// The command `sandbox start`, which runs a local test network until it is interrupted.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "cli/commands/commands.h"
#include "cli/commands/examples.h"
#include "cli/home/home.h"
#include "cli/network/network_ports.h"
#include "cli/network/network_template.h"
#include "cli/network/network_writer.h"
#include "cli/network/node_processes.h"
#include "cli/network/participant_list.h"
#include "cli/nodes/http_get.h"
#include "cli/sample/sample.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/files.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

/// The smallest network that tolerates one offline node.
constexpr std::size_t kSandboxNodes = 4;
constexpr std::chrono::seconds kReadyMax{60};
constexpr std::int64_t kReadyCheckTimeoutMs = 1'000;
constexpr timespec kSignalPollInterval{.tv_sec = 0, .tv_nsec = 100'000'000};

/// Blocks SIGINT, SIGTERM and SIGHUP and returns that set, so that the caller can poll for them and stop the nodes
/// cleanly.
sigset_t block_stop_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&signals, number);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  return signals;
}

bool wait_for_stop_signal(const sigset_t& signals) {
  return sigtimedwait(&signals, nullptr, &kSignalPollInterval) > 0;
}

struct SandboxOptions {
  std::string out = "kimberlite-sandbox";
  std::optional<std::uint32_t> rules;
  std::optional<std::uint16_t> base_port;
  bool unconnected = false;
  bool confidential = false;
  bool sample = false;
  bool pilot = false;
  bool released_default = false;  ///< A new network gets kDefaultRulesVersion, and `rules` is unused.
};

bool sandbox_has_sample(const std::filesystem::path& folder) {
  std::error_code status;
  return std::filesystem::exists(sample_folder(folder), status);
}

/// Only --pilot makes a sandbox members-only.
bool is_pilot_sandbox(const v1::Genesis& genesis) {
  return genesis.log_readers() == v1::LOG_READERS_MEMBERS;
}

/// Fails if the existing sandbox in `folder` was created with other options.
Result<void> check_sandbox_options(const std::filesystem::path& folder, const v1::Genesis& genesis,
                                   const SandboxOptions& sandbox) {
  const auto differs = [&](const std::string& option, const std::string& how) {
    return fail(Reason::BAD_REQUEST, option, "the sandbox in " + folder.string() + " was created " + how,
                "Omit " + option + " to resume it, or choose another folder with --out.");
  };
  if (sandbox.rules && *sandbox.rules != starting_rules_version(genesis))
    return differs("--rules", "under rules version " + std::to_string(starting_rules_version(genesis)));
  const auto& participants = genesis.participants();
  const auto first = std::ranges::find_if(participants, [](const auto& one) { return !one.node_address().empty(); });
  // A sandbox cannot move, because the nodes' peer addresses are part of the genesis document.
  if (sandbox.base_port && first != participants.end()) {
    const std::string port = first->node_address().substr(first->node_address().rfind(':') + 1);
    if (port != std::to_string(*sandbox.base_port))
      return differs("--base-port", "with base port " + port + ", and keeps its ports");
  }
  if (sandbox.pilot && !is_pilot_sandbox(genesis)) return differs("--pilot", "without a pilot's settings");
  if (sandbox.unconnected && std::ranges::none_of(participants, &v1::GenesisParticipant::unconnected))
    return differs("--unconnected", "without unconnected participants");
  if (sandbox.confidential && !has_confidential_values(genesis))
    return differs("--confidential", "with plaintext values");
  if (sandbox.sample && !sandbox_has_sample(folder)) return differs("--sample", "without the sample");
  return {};
}

Result<void> check_rules_allow_sample(std::uint32_t rules, const std::string& option) {
  if (has_feature(rules, RulesFeature::kCorrections)) return {};
  return fail(Reason::BAD_REQUEST, option,
              "the sample needs rules version " + std::to_string(first_version_with(RulesFeature::kCorrections)) +
                  " or later, but --rules is " + std::to_string(rules),
              "Omit --rules, or omit " + option + ".");
}

/// Returns the client configuration of the network in `folder`. Creates the network if it does not exist.
Result<ClientConfig> open_sandbox(const std::filesystem::path& folder, const SandboxOptions& sandbox) {
  std::error_code status;
  if (std::filesystem::exists(folder / "genesis.json", status)) {
    GlobalOptions options;
    options.home = folder.string();
    TRY_ASSIGN(auto config, load_client_config(options, false));
    TRY(check_sandbox_options(folder, *config.nodes.front().genesis->genesis, sandbox));
    return config;
  }
  NetworkTemplate wanted = simple_network(kSandboxNodes, "wall");
  const bool wants_sample = sandbox.sample || sandbox.pilot;
  if (sandbox.unconnected || wants_sample) wanted.list = &newest_participant_list();
  if (!sandbox.released_default) TRY(choose_rules_version(wanted, sandbox.rules));
  if (wants_sample)
    TRY(check_rules_allow_sample(starting_rules_version(*wanted.genesis), sandbox.pilot ? "--pilot" : "--sample"));
  if (sandbox.pilot) TRY(apply_pilot_settings(wanted));
  if (sandbox.confidential) TRY(require_confidential_values(wanted));
  TRY_ASSIGN(const auto port, sandbox.base_port ? *sandbox.base_port : free_base_port(kSandboxNodes));
  TRY_ASSIGN(auto made, write_network(wanted, folder, port));
  if (wants_sample) TRY(make_folder(sample_folder(folder)));
  return std::move(made.client);
}

/// Waits until all nodes are ready and can answer table queries. Returns false if a stop signal arrives first.
Result<bool> wait_ready(const std::filesystem::path& folder, const ClientConfig& config, NodeProcesses& processes,
                        const sigset_t& signals) {
  TRY_ASSIGN(const auto document, load_genesis(folder / "genesis.json"));
  const auto until = std::chrono::steady_clock::now() + kReadyMax;
  for (const NodeAddress& node : config.nodes) {
    for (HttpGet http(node.http, kReadyCheckTimeoutMs);;) {
      auto ready = http.get("/readyz");
      if (ready) ready = http.get("/v1/participants?limit=1");
      if (ready) ready = http.get("/v1/status");
      if (ready && !ready->contains(document.chain_id.hex()))
        return fail(Reason::UNAVAILABLE, "sandbox", "a node of another network is using " + node.http,
                    "Stop that network, and run this command again.");
      if (ready) break;
      TRY(processes.check());
      if (std::chrono::steady_clock::now() > until) return std::unexpected(ready.error());
      if (wait_for_stop_signal(signals)) return false;
    }
  }
  return true;
}

/// Loads the sample if the sandbox was created with it. Returns the tour, or "" without the sample.
Result<std::string> load_sandbox_sample(const Context& context, const std::filesystem::path& folder,
                                        const RunCommand& run) {
  if (!sandbox_has_sample(folder)) return "";
  TRY_ASSIGN(const auto document, load_genesis(folder / "genesis.json"));
  return load_sample(context, folder, is_pilot_sandbox(*document.genesis) ? SampleTour::kPilot : SampleTour::kBasic,
                     run);
}

/// Prints the nodes' addresses and how to use the sandbox. `example` is a command that submits an event. `tour`
/// is empty without the sample.
void print_sandbox(const Context& context, const ClientConfig& config, const std::filesystem::path& folder,
                   const std::string& example, const std::string& tour) {
  const std::string key = (folder / "keys/BW/body-BW-AUTHORITY.key").string();
  if (context.options.json) {
    json::array nodes;
    for (const NodeAddress& node : config.nodes)
      nodes.push_back(json::object{{"participant", node.name}, {"grpc", node.grpc}, {"http", "http://" + node.http}});
    context.out << json::object{{"folder", folder.string()}, {"key", key}, {"nodes", std::move(nodes)}} << '\n'
                << std::flush;
    return;
  }
  Table table({"node", "gRPC", "web console and HTTP API"});
  for (const NodeAddress& node : config.nodes) table.add({node.name, node.grpc, "http://" + node.http});
  table.print(context.out);
  context.out << '\n';
  FieldList fields;
  fields.add("home folder", folder.string());
  fields.add("signing key", key);
  fields.add("in another terminal", "export KIMBERLITE_HOME=" + folder.string());
  fields.add("issue a certificate", example);
  fields.add("to stop", "press Ctrl-C; run the same command again to continue with this ledger");
  fields.add("to start over", "stop the sandbox and delete its home folder");
  fields.print(context.out);
  if (!tour.empty()) context.out << '\n' << tour;
  context.out
      << "\nThe sandbox is running. Its folder contains the secret keys of all parties, so use them only for testing.\n"
      << std::flush;
}

CommandResult run_sandbox(const Context& context, const SandboxOptions& options, const std::string& example,
                          const RunCommand& run) {
  if (options.released_default)
    context.err << "warning: " << default_rules_warning("`sandbox` without `start`", "use `kimberlite sandbox start`")
                << '\n';
  const std::filesystem::path folder = std::filesystem::absolute(options.out).lexically_normal();
  // A signal takes effect only between the steps, so that it leaves neither the folder nor the sample incomplete.
  const sigset_t signals = block_stop_signals();
  const auto config = open_sandbox(folder, options);
  if (!config) {
    pthread_sigmask(SIG_UNBLOCK, &signals, nullptr);
    return context.report(config.error(), ExitCode::kUsage);
  }
  if (options.base_port) warn_about_outgoing_ports(*options.base_port, context.err);
  NodeProcesses processes;
  for (const NodeAddress& node : config->nodes) TRY(processes.start(node.name, folder / "nodes" / node.name));
  TRY_ASSIGN(const auto ready, wait_ready(folder, *config, processes, signals));
  if (!ready) return ExitCode::kOk;
  TRY_ASSIGN(const auto tour, load_sandbox_sample(context, folder, run));
  if (wait_for_stop_signal(signals)) return ExitCode::kOk;
  print_sandbox(context, *config, folder, example, tour);
  while (!wait_for_stop_signal(signals)) TRY(processes.check());
  return ExitCode::kOk;
}

CommandResult run_load_sample(const Context& context, const RunCommand& run) {
  TRY_ASSIGN(const auto tour, load_sample(context, context.options.home, SampleTour::kBasic, run));
  context.print(json::object{{"text", tour}}, tour);
  return ExitCode::kOk;
}

}  // namespace

void add_sandbox_command(CLI::App& app, Context& context, const RunCommand& run) {
  auto* sandbox = app.add_subcommand("sandbox", "Run a four-node test network on this machine");
  auto* start = sandbox->add_subcommand("start", "Start a four-node test network, and run it until you press Ctrl-C");
  const auto options = std::make_shared<SandboxOptions>();
  start
      ->add_option("--out", options->out,
                   "Folder for the sandbox's keys and data; an existing sandbox in it is resumed")
      ->type_name("DIR")
      ->capture_default_str();
  add_base_port_option(*start, options->base_port);
  start->add_option("--rules", options->rules, "Rules version under which a new sandbox starts (default: the newest)");
  start->add_flag("--unconnected", options->unconnected,
                  "In a new sandbox, list all other participants of the Kimberley Process as not connected");
  start->add_flag("--confidential", options->confidential,
                  "In a new sandbox, encrypt the dollar values of certificates, so that only the exporter and the "
                  "importer can read them");
  start->add_flag("--sample", options->sample,
                  "Fill a new sandbox with invented companies, mines and shipments; implies --unconnected");
  start->add_flag("--pilot", options->pilot,
                  "Give a new sandbox the settings of a real network: only members can read it, and importing traders "
                  "acknowledge goods before their office confirms receipt; implies --sample and --confidential");
  // This hidden command is for the quickstart, which runs its own nodes.
  auto* load = sandbox->add_subcommand("load-sample", "Load the sample into the quickstart's network")->group("");
  // The released form of the command has no `start`. The empty group hides its option from the help.
  sandbox->add_option("--out", options->out)->group("");
  sandbox->callback([&app, &context, start, load, options, run] {
    options->released_default = !start->parsed();
    context.action = [&app, &context, load, options, run] {
      if (load->parsed()) return run_load_sample(context, run);
      return run_sandbox(context, *options, example_of(*app.get_subcommand("issue")), run);
    };
  });
}

}  // namespace kimberlite::cli

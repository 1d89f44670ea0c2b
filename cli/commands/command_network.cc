// The command `network create`, which creates the genesis document, keys and configuration of a local network.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "cli/commands/commands.h"
#include "cli/home/files.h"
#include "cli/home/viewing_keys.h"
#include "cli/network/founding_warnings.h"
#include "cli/network/genesis_review.h"
#include "cli/network/network_ports.h"
#include "cli/network/network_template.h"
#include "cli/network/network_writer.h"
#include "cli/network/participant_list.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/messages/file_kind.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

std::string counted(int number, std::string_view noun) {
  return std::to_string(number) + " " + std::string(noun) + (number == 1 ? "" : "s");
}

struct NewOptions {
  std::string template_file;
  std::size_t nodes = 4;
  std::string clock = "wall";
  std::string begin;
  std::string name;
  std::string out;
  std::optional<std::uint16_t> base_port;
  std::optional<std::uint32_t> rules;
  bool unconnected = false;
  bool confidential = false;
};

/// The rules version of a network if neither the options nor the template state one.
enum class UnstatedRules : std::uint8_t { kNewest, kReleasedDefault };

Result<NetworkTemplate> wanted_network(const NewOptions& options) {
  if (options.template_file.empty()) {
    if (options.begin.empty()) return simple_network(options.nodes, options.clock);
    const auto day = parse_typed_date(options.begin);
    if (!day) return fail(day.error().reason, "--begin", day.error().message);
    if (options.clock != "replay")
      return fail(Reason::BAD_REQUEST, "--begin",
                  "only a replay network (a test network with a simulated clock) can have a start date",
                  "Add --clock replay, or remove --begin.");
    return simple_network(options.nodes, options.clock, TimeMs{*day * kDayMs});
  }
  TRY_ASSIGN(auto text, read_file(options.template_file));
  return explain_wrong_file(parse_network_template(text, options.template_file), text, FileKind::kTemplate,
                            options.template_file);
}

void print_network(const Context& context, const NewNetwork& network, const NewOptions& options) {
  const auto& genesis = *network.genesis.genesis;
  const auto unconnected = std::ranges::count_if(genesis.participants(), &v1::GenesisParticipant::unconnected);
  if (context.options.json) {
    json::array nodes;
    for (const auto& node : network.client.nodes)
      nodes.push_back(json::object{{"participant", node.name}, {"grpc", node.grpc}, {"http", node.http}});
    json::object result{{"folder", options.out},
                        {"network_name", genesis.network_name()},
                        {"chain_id", network.genesis.chain_id.hex()},
                        {"participants", genesis.participants_size()},
                        {"unconnected", unconnected},
                        {"keys", network.keys},
                        {"nodes", std::move(nodes)}};
    if (has_confidential_values(genesis)) result["confidential_values"] = true;
    context.out << result << '\n';
    return;
  }
  FieldList fields;
  fields.add("network", genesis.network_name());
  fields.add("chain id", network.genesis.chain_id.hex());
  fields.add("clock", genesis.clock() == v1::CLOCK_REPLAY
                          ? "replay (simulated time, advanced with keys/CLOCK/clock.key)"
                          : "wall (real time)");
  fields.add("members", counted(genesis.participants_size(), "participant") +
                            (unconnected == 0 ? "" : " (" + std::to_string(unconnected) + " not connected)") + ", " +
                            counted(genesis.observers_size(), "observer"));
  fields.add("keys", format_count(network.keys) + " in " + options.out + "/keys");
  if (has_confidential_values(genesis))
    fields.add("values", "confidential; the viewing keys are in " + home_viewing_keys(options.out).string());
  fields.print(context.out);
  context.out << '\n';
  Table table({"node", "gRPC", "HTTP", "start command"});
  for (const auto& node : network.client.nodes) {
    table.add({node.name, node.grpc, node.http,
               "kimberlited run --config " + options.out + "/nodes/" + node.name + "/kimberlited.toml"});
  }
  table.print(context.out);
  context.out
      << "\nThis folder contains the secret keys of all parties. Use this network only for tests and demonstrations.\n"
      << "It has a sanctions key for embargoes. A real network has one only if its template names one.\n"
      << "Next: start the nodes, then run `kimberlite --home " << options.out << " status`.\n";
}

CommandResult make_network(const Context& context, const NewOptions& options, UnstatedRules unstated) {
  TRY_ASSIGN(auto wanted, as_usage_error(wanted_network(options)));
  if (unstated == UnstatedRules::kNewest) TRY(as_usage_error(choose_rules_version(wanted, options.rules)));
  if (options.confidential) TRY(as_usage_error(require_confidential_values(wanted)));
  apply_confidential_default(*wanted.genesis);
  if (!options.name.empty()) wanted.genesis->set_network_name(options.name);
  const ParticipantList* const stated_list = wanted.list;
  if (options.unconnected && stated_list == nullptr) wanted.list = &newest_participant_list();
  TRY_ASSIGN(const auto port,
             as_usage_error(options.base_port ? *options.base_port : free_base_port(wanted.validators.size())));
  TRY_ASSIGN(const auto network, as_usage_error(write_network(wanted, options.out, port)));
  if (unstated == UnstatedRules::kReleasedDefault && !wanted.states_rules)
    context.err << "warning: " << default_rules_warning("`network new`", "use `kimberlite network create`") << '\n';
  const v1::Genesis& genesis = *network.genesis.genesis;
  print_founding_warnings(context.err, unconnected_warnings(genesis));
  // A template that names a list describes the real scheme.
  if (stated_list != nullptr) print_founding_warnings(context.err, real_trade_warnings(genesis, stated_list));
  print_founding_warnings(context.err, viewing_key_warnings(genesis));
  warn_about_outgoing_ports(port, context.err);
  print_network(context, network, options);
  return ExitCode::kOk;
}

CLI::App* add_create_command(CLI::App& network, Context& context, const std::string& name, UnstatedRules unstated) {
  auto* make = network.add_subcommand(
      name, "Create the genesis document, keys and configuration for a test network on this machine");
  const auto options = std::make_shared<NewOptions>();
  auto* from_template =
      make->add_option("--template", options->template_file, "TOML file that describes the network")->type_name("FILE");
  make->add_option("--nodes", options->nodes, "Number of participants, each with one validator node")
      ->check(CLI::Range(std::size_t{1}, kSimpleNodesMax))
      ->capture_default_str()
      ->excludes(from_template);
  make->add_option("--clock", options->clock,
                   "Source of the ledger's time: wall (real time) or replay (simulated time, which you advance with "
                   "`kimberlite clock advance`)")
      ->check(CLI::IsMember({"wall", "replay"}))
      ->capture_default_str()
      ->excludes(from_template);
  make->add_option("--begin", options->begin,
                   "Date on which the simulated clock starts, such as 2007-01-01 (only with --clock replay)")
      ->type_name("DATE")
      ->excludes(from_template);
  make->add_option("--name", options->name, "Name of the network; auditors also see it as the name of the log");
  make->add_option("--out", options->out, "Folder for the network's files; it must be new or empty")
      ->required()
      ->type_name("DIR");
  add_base_port_option(*make, options->base_port);
  if (unstated == UnstatedRules::kNewest) {
    make->add_option("--rules", options->rules,
                     "Rules version under which the network starts (default: the template's, or else the newest)");
    make->add_flag("--unconnected", options->unconnected,
                   "List all other participants of the Kimberley Process as not connected");
    make->add_flag(
        "--confidential", options->confidential,
        "Encrypt the dollar values of certificates, so that only the exporter and the importer can read them. A "
        "template with a members-only log does this by default, unless it sets the parameter confidential_values to "
        "false");
  }
  context.on_run(*make, [&context, options, unstated] { return make_network(context, *options, unstated); });
  return make;
}

}  // namespace

void add_base_port_option(CLI::App& command, std::optional<std::uint16_t>& base_port) {
  command
      .add_option("--base-port", base_port,
                  "First port number. Node i uses BASE+i for peers, BASE+100+i for gRPC and BASE+200+i for HTTP "
                  "(default: the first free range from 7100)")
      ->check(CLI::Range(1, 65535));
}

void add_network_commands(CLI::App& app, Context& context) {
  auto* network =
      app.add_subcommand("network", "Create a network, check its genesis document, or sign a disaster recovery")
          ->require_subcommand(1);
  add_create_command(*network, context, "create", UnstatedRules::kNewest);
  // Scripts rely on the rules version that the released command gives them. The empty group hides it from the help.
  add_create_command(*network, context, "new", UnstatedRules::kReleasedDefault)->group("");
}

}  // namespace kimberlite::cli

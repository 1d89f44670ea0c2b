// The command `network new`, which creates the genesis document, keys and configuration of a local network.
#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "cli/commands/commands.h"
#include "cli/home/files.h"
#include "cli/network/network_ports.h"
#include "cli/network/network_template.h"
#include "cli/network/network_writer.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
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
};

Result<NetworkTemplate> wanted_network(const NewOptions& options) {
  if (options.template_file.empty()) {
    if (options.begin.empty()) return simple_network(options.nodes, options.clock);
    const auto day = parse_typed_date(options.begin);
    if (!day) return fail(day.error().reason, "--begin", day.error().message);
    if (options.clock != "replay")
      return fail(Reason::BAD_REQUEST, "--begin", "the wall clock shows today; give --clock replay as well");
    return simple_network(options.nodes, options.clock, TimeMs{*day * kDayMs});
  }
  TRY_ASSIGN(auto text, read_file(options.template_file));
  return parse_network_template(text, options.template_file);
}

void print_network(const Context& context, const NewNetwork& network, const NewOptions& options) {
  const auto& genesis = *network.genesis.genesis;
  if (context.options.json) {
    json::array nodes;
    for (const auto& node : network.client.nodes)
      nodes.push_back(json::object{{"participant", node.name}, {"grpc", node.grpc}, {"http", node.http}});
    context.out << json::object{{"folder", options.out},
                                {"network_name", genesis.network_name()},
                                {"chain_id", network.genesis.chain_id.hex()},
                                {"participants", genesis.participants_size()},
                                {"keys", network.keys},
                                {"nodes", std::move(nodes)}}
                << '\n';
    return;
  }
  FieldList fields;
  fields.add("network", genesis.network_name());
  fields.add("chain id", network.genesis.chain_id.hex());
  fields.add("clock", genesis.clock() == v1::CLOCK_REPLAY ? "replay: moved by keys/CLOCK/clock.key" : "wall");
  fields.add("roll", counted(genesis.participants_size(), "participant") + ", " +
                         counted(genesis.observers_size(), "observer"));
  fields.add("keys", format_count(network.keys) + " under " + options.out + "/keys");
  fields.print(context.out);
  context.out << '\n';
  Table table({"node", "gRPC", "HTTP", "start with"});
  for (const auto& node : network.client.nodes) {
    table.add({node.name, node.grpc, node.http,
               "kimberlited run --config " + options.out + "/nodes/" + node.name + "/kimberlited.toml"});
  }
  table.print(context.out);
  context.out << "\nAll parties' keys lie in one folder: for tests and demonstrations only.\n"
              << "Next: start the nodes, then `kimberlite --home " << options.out << " status`.\n";
}

ExitCode make_network(const Context& context, const NewOptions& options) {
  auto wanted = wanted_network(options);
  if (!wanted) return context.report(wanted.error(), ExitCode::kUsage);
  if (!options.name.empty()) wanted->genesis->set_network_name(options.name);
  const auto port = options.base_port ? *options.base_port : free_base_port(wanted->validators.size());
  if (!port) return context.report(port.error(), ExitCode::kUsage);
  const auto network = write_network(*wanted, options.out, *port);
  if (!network) return context.report(network.error(), ExitCode::kUsage);
  constexpr std::uint32_t kPorts = 300;  // width of the port range that a network uses
  if (*port + kPorts > kOutgoingPortsFrom)
    context.err << "warning: connections that go out may take ports from " << kOutgoingPortsFrom
                << " on before a node listens there; a lower --base-port is safe\n";
  print_network(context, *network, options);
  return ExitCode::kOk;
}

}  // namespace

void add_network_commands(CLI::App& app, Context& context) {
  auto* network = app.add_subcommand("network", "Make networks")->require_subcommand(1);
  auto* make = network->add_subcommand(
      "new", "Make a network on this machine: genesis document, keys, configuration of each node and of the client");
  const auto options = std::make_shared<NewOptions>();
  auto* from_template =
      make->add_option("--template", options->template_file, "TOML file that describes the network")->type_name("FILE");
  make->add_option("--nodes", options->nodes, "number of participants, each with a voting node")
      ->check(CLI::Range(std::size_t{1}, kSimpleNodesMax))
      ->capture_default_str()
      ->excludes(from_template);
  make->add_option("--clock", options->clock, "whose time the rules see: block time, or that of the clock key")
      ->check(CLI::IsMember({"wall", "replay"}))
      ->capture_default_str()
      ->excludes(from_template);
  make->add_option("--begin", options->begin, "day on which a replay network's clock starts, e.g. 2007-01-01")
      ->type_name("DATE")
      ->excludes(from_template);
  make->add_option("--name", options->name, "name of the network, origin of its checkpoints");
  make->add_option("--out", options->out, "folder to make; must not exist or be empty")->required()->type_name("DIR");
  make->add_option(
          "--base-port", options->base_port,
          "node i: peers at base+i, gRPC at base+100+i, HTTP at base+200+i (default: the first that is free from "
          "7100 on)")
      ->check(CLI::Range(1, 65535));
  make->callback(
      [&context, options] { context.action = [&context, options] { return make_network(context, *options); }; });
}

}  // namespace kimberlite::cli

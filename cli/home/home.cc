#include "cli/home/home.h"

#include <absl/strings/str_join.h>
#include <toml++/toml.h>

#include <algorithm>
#include <iterator>
#include <sstream>
#include <utility>

#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "proto/base/host_port.h"
#include "proto/base/text_file.h"
#include "proto/crypto/tls_trust.h"
#include "proto/genesis/genesis_copy.h"

namespace kimberlite::cli {

namespace {

/// Collects all errors in client.toml, so that they can be reported together.
using ConfigErrors = std::vector<std::string>;

/// Returns HOST:PORT in canonical form. Other text is unchanged, because gRPC accepts further address formats.
std::string address_of(std::string text) {
  const auto address = parse_host_port(text, {});
  return address ? address->to_string() : std::move(text);
}

void read_nodes(const toml::table& file, ClientConfig& config, ConfigErrors& errors) {
  const toml::table* nodes = file["nodes"].as_table();
  if (nodes == nullptr || nodes->empty()) {
    errors.emplace_back("nodes must be a table with at least one node");
    return;
  }
  for (const auto& [name, entry] : *nodes) {
    const std::string key = "nodes." + std::string(name.str());
    const toml::table* table = entry.as_table();
    NodeAddress node{.name = std::string(name.str()), .grpc = {}, .http = {}};
    if (table != nullptr) {
      node.grpc = address_of((*table)["grpc"].value_or(std::string()));
      node.http = address_of((*table)["http"].value_or(std::string()));
      node.tls = (*table)["tls"].value_or(std::string());
      for (const auto& [field, ignored] : *table)
        if (field != "grpc" && field != "http" && field != "tls")
          errors.push_back(key + "." + std::string(field.str()) + " is not a known setting");
    }
    if (node.grpc.empty()) errors.push_back(key + ".grpc must be \"HOST:PORT\"");
    config.nodes.push_back(std::move(node));
  }
}

void read_submit(const toml::table& file, ClientConfig& config, ConfigErrors& errors) {
  if (const toml::table* submit = file["submit"].as_table()) {
    for (const auto& [party, entry] : *submit) {
      const std::string node = entry.value_or(std::string());
      if (config.find(node) == nullptr)
        errors.push_back("submit." + std::string(party.str()) + " names \"" + node +
                         "\", which is not listed under [nodes]");
      config.submit.emplace(std::string(party.str()), node);
    }
  }
}

}  // namespace

const NodeAddress* ClientConfig::find(std::string_view name) const {
  const auto found = std::ranges::find(nodes, name, &NodeAddress::name);
  return found == nodes.end() ? nullptr : &*found;
}

std::vector<NodeAddress> ClientConfig::default_first() const {
  auto in_turn = nodes;
  const auto first = std::ranges::find(in_turn, default_node, &NodeAddress::name);
  std::rotate(in_turn.begin(), first, std::next(first));
  return in_turn;
}

const NodeAddress& ClientConfig::node_for(std::string_view party) const {
  if (const auto entry = submit.find(std::string(party)); entry != submit.end()) {
    if (const NodeAddress* node = find(entry->second)) return *node;
  }
  if (const NodeAddress* own = find(party)) return *own;
  const NodeAddress* fallback = find(default_node);
  return fallback == nullptr ? nodes.front() : *fallback;
}

Result<ClientConfig> parse_client_config(std::string_view toml_text, const std::string& file_name) {
  toml::table file;
  try {
    file = toml::parse(decode_text_file(toml_text), file_name);
  } catch (const toml::parse_error& problem) {
    return fail(Reason::BAD_CONFIGURATION, file_name + ":" + std::to_string(problem.source().begin.line),
                std::string(problem.description()));
  }
  ClientConfig config;
  ConfigErrors errors;
  for (const auto& [key, ignored] : file)
    if (key != "default_node" && key != "nodes" && key != "submit")
      errors.push_back(std::string(key.str()) + " is not a known setting");
  read_nodes(file, config, errors);
  read_submit(file, config, errors);
  config.default_node = file["default_node"].value_or(std::string());
  if (config.find(config.default_node) == nullptr)
    errors.push_back("default_node must name a node listed under [nodes], not \"" + config.default_node + "\"");
  if (!errors.empty()) return fail(Reason::BAD_CONFIGURATION, file_name, absl::StrJoin(errors, "; "));
  return config;
}

std::string format_client_config(const ClientConfig& config) {
  std::ostringstream text;
  text << "# Settings for the `kimberlite` command. [nodes] lists the addresses of the nodes, and [submit] selects "
          "the\n# node through which each participant submits events. See manual/reference/files.md.\n";
  text << "default_node = \"" << config.default_node << "\"\n";
  for (const auto& node : config.nodes) {
    text << "\n[nodes." << node.name << "]\ngrpc = \"" << node.grpc << "\"\nhttp = \"" << node.http << "\"\n";
    if (!node.tls.empty()) text << "tls = \"" << node.tls << "\"\n";
  }
  text << "\n[submit]\n";
  for (const auto& [party, node] : config.submit) text << party << " = \"" << node << "\"\n";
  return text.str();
}

std::filesystem::path home_genesis_file(const GlobalOptions& options) {
  return std::filesystem::path(options.home) / "genesis.json";
}

namespace {

ClientConfig only_node(const NodeAddress& node) {
  return {.default_node = node.name, .nodes = {node}, .submit = {}, .chain_id = {}};
}

/// REQUIRES: --node or --http is given.
NodeAddress named_node(const ClientConfig& config, const GlobalOptions& options) {
  const std::vector<NodeAddress> nodes = config.default_first();
  const auto known = options.node.empty() ? std::ranges::find(nodes, options.http, &NodeAddress::http)
                                          : std::ranges::find(nodes, options.node, &NodeAddress::grpc);
  if (known == nodes.end() && !options.node.empty()) return {"node", options.node, options.http};
  // Released scripts give --http the address of a proxy for the default node.
  NodeAddress node = known == nodes.end() ? nodes.front() : *known;
  node.is_grpc_assumed = known == nodes.end();
  if (!options.http.empty()) node.http = options.http;
  return node;
}

/// Loads the node addresses, leaving the chain id and the access key unset.
Result<ClientConfig> chosen_nodes(const GlobalOptions& options) {
  const std::filesystem::path file = std::filesystem::path(options.home) / "client.toml";
  const bool names_node = !options.node.empty() || !options.http.empty();
  // Default to the local node, on the ports that the Debian package configures.
  ClientConfig config = only_node({"node", kLocalNodeAddress, options.node.empty() ? "127.0.0.1:7300" : ""});
  if (std::error_code status; std::filesystem::exists(file, status)) {
    TRY_ASSIGN(const auto text, read_file(file));
    TRY_ASSIGN(config, parse_client_config(text, file.string()));
  } else if (!names_node && !std::filesystem::exists(home_genesis_file(options), status)) {
    return fail(Reason::BAD_CONFIGURATION, file.string(), "the home folder has no client.toml",
                "Choose a network's home folder with --home DIR, or a node with --node HOST:PORT.");
  }
  if (names_node) config = only_node(named_node(config, options));
  for (NodeAddress& node : config.nodes)
    if (!options.tls.empty())
      node.tls = options.tls;
    else if (!node.tls.empty() && node.tls != kSystemTrust)  // The path is relative to client.toml.
      node.tls = std::filesystem::path(options.home) / node.tls;
  return config;
}

}  // namespace

Result<ClientConfig> load_client_config(const GlobalOptions& options, bool with_access_key) {
  auto config = chosen_nodes(options);
  std::error_code status;
  if (!config || !std::filesystem::exists(home_genesis_file(options), status)) return config;
  const auto genesis = load_home_genesis(options);
  if (!genesis) return fail(Reason::BAD_CONFIGURATION, genesis.error().field, genesis.error().message);
  config->chain_id = genesis->chain_id;
  const auto shared_genesis = std::make_shared<const GenesisDocument>(*genesis);
  for (NodeAddress& node : config->nodes) node.genesis = shared_genesis;
  if (!with_access_key) return config;
  TRY_ASSIGN(const auto access_key, load_access_key(options, *genesis));
  for (NodeAddress& node : config->nodes) node.access_key = access_key;
  return config;
}

Result<GenesisDocument> load_genesis(const std::filesystem::path& file) {
  TRY_ASSIGN(auto bytes, read_file(file, kGenesisBytesMax));
  auto document = parse_genesis_file(bytes);
  if (!document) {
    return fail(document.error().reason,
                file.string() + (document.error().field.empty() ? "" : " " + document.error().field),
                document.error().message);
  }
  return document;
}

Result<GenesisDocument> load_home_genesis(const GlobalOptions& options) {
  const std::filesystem::path file = home_genesis_file(options);
  std::error_code status;
  if (!std::filesystem::exists(file, status)) {
    return fail(Reason::BAD_CONFIGURATION, file.string(), "the home folder has no genesis document",
                "Choose a network's home folder with --home DIR. For `verify` and `audit`, you can use --genesis FILE "
                "instead.");
  }
  return load_genesis(file);
}

}  // namespace kimberlite::cli

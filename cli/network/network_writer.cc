#include "cli/network/network_writer.h"

#include <absl/strings/ascii.h>

#include <map>
#include <sstream>

#include "cli/home/files.h"
#include "cli/home/viewing_keys.h"
#include "cli/home/wallet.h"
#include "cli/network/network_ports.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/crypto/digest.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {

namespace {

constexpr std::string_view kHost = "127.0.0.1";
constexpr std::string_view kNodeKeyFile = "node.key";

/// Generated keys that are not written yet, by their path under keys/.
using NewKeys = std::map<std::string, SecretKey>;

/// Returns the public key `named` if the template supplied one. Otherwise generates a key, adds it to `keys` and
/// returns its public key.
std::string make_key(NewKeys& keys, const std::string& file, const std::string& named = "") {
  if (!named.empty()) return named;
  SecretKey key = SecretKey::generate();
  std::string public_bytes(key.public_key().view());
  keys.emplace(file, std::move(key));
  return public_bytes;
}

std::string address(std::uint32_t port) {
  return std::string(kHost) + ":" + std::to_string(port);
}

NewKeys fill_keys(v1::Genesis& genesis, const std::set<std::string>& validators, std::uint16_t base_port) {
  NewKeys keys;
  std::uint32_t node = 0;
  for (auto& participant : *genesis.mutable_participants()) {
    if (participant.unconnected()) continue;
    const std::string folder = participant.code() + "/";
    const bool is_here = participant.root_key().empty();
    participant.set_root_key(make_key(keys, folder + "root.key", participant.root_key()));
    if (has_feature(genesis.rules(), RulesFeature::kRecoveryKeys) && is_here && participant.next_root_digest().empty())
      participant.set_next_root_digest(std::string(sha256(make_key(keys, folder + "next.key")).view()));
    for (auto& office : *participant.mutable_bodies())
      office.set_public_key(make_key(keys, folder + "body-" + office.holder() + ".key", office.public_key()));
    for (auto& trader : *participant.mutable_traders())
      trader.set_public_key(make_key(keys, folder + "trader-" + trader.holder() + ".key", trader.public_key()));
    if (validators.contains(participant.code()) && participant.node_key().empty()) {
      participant.set_node_key(make_key(keys, folder + std::string(kNodeKeyFile)));
      participant.set_node_address(address(base_port + node++));
    }
  }
  for (auto& observer : *genesis.mutable_observers())
    observer.set_public_key(make_key(keys, observer.code() + "/observer.key", observer.public_key()));
  if (genesis.clock() == v1::CLOCK_REPLAY)
    genesis.set_clock_key(make_key(keys, "CLOCK/clock.key", genesis.clock_key()));
  genesis.set_sanctions_key(make_key(keys, "UNSC/sanctions.key", genesis.sanctions_key()));
  return keys;
}

/// Generated viewing keys that are not written yet, by participant.
using NewViewingKeys = std::map<std::string, ViewingKey>;

/// Generates a viewing key for each participant whose root key was generated, unless the template supplied one.
NewViewingKeys fill_viewing_keys(v1::Genesis& genesis, const NewKeys& keys) {
  NewViewingKeys viewing_keys;
  if (!has_confidential_values(genesis)) return viewing_keys;
  for (auto& participant : *genesis.mutable_participants())
    if (participant.viewing_key().empty() && keys.contains(participant.code() + "/root.key"))
      participant.set_viewing_key(
          viewing_keys.emplace(participant.code(), ViewingKey::generate()).first->second.public_key());
  return viewing_keys;
}

/// Returns whether a node key was generated for the participant, so that its node runs on this machine.
bool has_node(const NewKeys& keys, const std::string& code) {
  return keys.contains(code + "/" + std::string(kNodeKeyFile));
}

/// Returns a client configuration that lists the local nodes in participant order. Participants without their own node
/// submit through the other nodes, assigned round-robin.
ClientConfig client_config(const v1::Genesis& genesis, const NewKeys& keys, std::uint16_t base_port) {
  ClientConfig config;
  for (const auto& participant : genesis.participants()) {
    if (has_node(keys, participant.code())) {
      const auto node = static_cast<std::uint32_t>(config.nodes.size());
      config.nodes.push_back({.name = participant.code(),
                              .grpc = address(base_port + kGrpcPortOffset + node),
                              .http = address(base_port + kHttpPortOffset + node)});
    }
  }
  if (config.nodes.empty()) return config;
  config.default_node = config.nodes.front().name;
  std::size_t guest = 0;
  for (const auto& participant : genesis.participants()) {
    if (participant.unconnected()) continue;
    const std::string& code = participant.code();
    config.submit[code] = has_node(keys, code) ? code : config.nodes[guest++ % config.nodes.size()].name;
  }
  return config;
}

/// Returns "<code>.localhost:<port>", a host name for the node that resolves only on this machine.
std::string localhost_name(const std::string& code, const std::string& http) {
  return absl::AsciiStrToLower(code) + ".localhost" + http.substr(http.rfind(':'));
}

std::string node_toml(const NetworkTemplate& wanted, const std::string& code, const std::string& peer,
                      const NodeAddress& node) {
  std::ostringstream text;
  text << "# Settings for the validator node of " << code << ". Paths are relative to this file's folder.\n"
       << "[node]\nparticipant = \"" << code << "\"\nkey_file = \"node.key\"\ndata_dir = \"data\"\n"
       << "genesis_file = \"../../genesis.json\"\n\n"
       << "[listen]\npeer = \"" << peer << "\"\ngrpc = \"" << node.grpc << "\"\nhttp = \"" << node.http << "\"\n"
       << "public_address = \"http://" << localhost_name(code, node.http) << "\"\n\n"
       << "[log]\nlevel = \"info\"\nformat = \"text\"\n\n"
       << "[limits]\npool_envelopes_max = 20000\n";
  if (wanted.local_programs_need_key) text << "\n[access]\nreaders = []\n";
  return text.str();
}

Result<void> check_folder(const std::filesystem::path& folder) {
  std::error_code status;
  if (std::filesystem::exists(folder, status) &&
      (!std::filesystem::is_directory(folder, status) || !std::filesystem::is_empty(folder, status))) {
    return fail(Reason::BAD_REQUEST, folder.string(),
                "the folder is not empty, and existing keys are never overwritten", "Choose a new or empty folder.");
  }
  return {};
}

Result<void> write_nodes(const NetworkTemplate& wanted, const NewNetwork& network, const NewKeys& keys,
                         const std::filesystem::path& folder) {
  for (const auto& participant : network.genesis.genesis->participants()) {
    if (!has_node(keys, participant.code())) continue;
    const auto node_folder = folder / "nodes" / participant.code();
    TRY(make_folder(node_folder / "data"));
    const std::string file = participant.code() + "/" + std::string(kNodeKeyFile);
    TRY(save_new_key(folder / "nodes" / file, keys.at(file)));
    // Use a symlink, so that no copy of the key remains when the node's folder is moved to another machine.
    std::error_code status;
    std::filesystem::create_symlink("../../nodes/" + file, folder / "keys" / file, status);
    if (status)
      return fail(Reason::STORE_IO, (folder / "keys" / file).string(),
                  "cannot create the symbolic link: " + status.message());
    const std::string text =
        node_toml(wanted, participant.code(), participant.node_address(), *network.client.find(participant.code()));
    TRY(write_new_file(node_folder / "kimberlited.toml", text));
  }
  return {};
}

Result<void> write_all(const NetworkTemplate& wanted, const NewNetwork& network, const NewKeys& keys,
                       const std::filesystem::path& folder) {
  TRY(make_folder(folder));
  for (const auto& [file, key] : keys) {
    if (file.ends_with(kNodeKeyFile)) continue;  // write_nodes saves the node keys.
    TRY(save_new_key(folder / "keys" / file, key));
  }
  TRY(write_new_file(folder / "genesis.json", network.genesis.bytes));
  if (!network.client.nodes.empty()) TRY(write_new_file(folder / "client.toml", format_client_config(network.client)));
  return write_nodes(wanted, network, keys, folder);
}

Result<void> write_viewing_keys(const NewViewingKeys& viewing_keys, const NewKeys& keys,
                                const std::filesystem::path& folder) {
  for (const auto& [code, key] : viewing_keys) {
    const std::filesystem::path file = home_viewing_key_file(folder, code, kFirstViewingKeySerial);
    TRY(save_viewing_key(file, key));
    if (has_node(keys, code))
      TRY(save_viewing_key(folder / "nodes" / code / kViewingKeysFolder / file.filename(), key));
  }
  return {};
}

}  // namespace

Result<NewNetwork> write_network(const NetworkTemplate& wanted, const std::filesystem::path& folder,
                                 std::uint16_t base_port) {
  TRY(check_folder(folder));
  TRY(check_ports(wanted.validators.size(), base_port));
  TRY(check_rules_allow_unconnected(wanted));
  v1::Genesis genesis = *wanted.genesis;
  if (wanted.list != nullptr) add_shipped_participants(genesis, *wanted.list);
  const NewKeys keys = fill_keys(genesis, wanted.validators, base_port);
  const NewViewingKeys viewing_keys = fill_viewing_keys(genesis, keys);
  TRY_ASSIGN(auto document, parse_genesis(format_genesis(genesis)));
  NewNetwork network{
      .genesis = std::move(document), .client = client_config(genesis, keys, base_port), .keys = keys.size()};
  TRY(write_all(wanted, network, keys, folder));
  TRY(write_viewing_keys(viewing_keys, keys, folder));
  return network;
}

}  // namespace kimberlite::cli

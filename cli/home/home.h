// The client's configuration, which is read from the home folder (--home). That folder contains genesis.json, keys/ and
// client.toml. client.toml lists the nodes, and the node through which each participant submits. Thread-safe: plain
// values.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

class AccessKey;

/// The gRPC address that is used if neither client.toml nor --node names one.
inline constexpr const char* kLocalNodeAddress = "127.0.0.1:7200";

/// How to connect to one node.
struct NodeAddress {
  std::string name;                                     ///< the code of the node's participant
  std::string grpc;                                     ///< host:port
  std::string http;                                     ///< host:port
  std::string tls = {};                                 ///< CA certificate file, or kSystemTrust; empty for plaintext
  std::shared_ptr<const AccessKey> access_key = {};     ///< signs access tokens; null for anonymous requests
  std::shared_ptr<const GenesisDocument> genesis = {};  ///< explains a chain id mismatch; may be null
  bool is_grpc_assumed = false;                         ///< `http` is from --http, and may be another node
  /// Ignores the members that do not affect the connection.
  friend bool operator==(const NodeAddress& a, const NodeAddress& b) {
    return a.name == b.name && a.grpc == b.grpc && a.http == b.http && a.tls == b.tls && a.access_key == b.access_key;
  }
};

/// The content of client.toml.
struct ClientConfig {
  std::string default_node;                   ///< name of one of `nodes`
  std::vector<NodeAddress> nodes;             ///< never empty
  std::map<std::string, std::string> submit;  ///< participant -> name of the node through which it submits
  std::optional<Digest> chain_id;             ///< the network that nodes must serve; from genesis.json, if present
  friend bool operator==(const ClientConfig&, const ClientConfig&) = default;

  [[nodiscard]] const NodeAddress* find(std::string_view name) const;
  /// Returns all nodes, with the default node first.
  [[nodiscard]] std::vector<NodeAddress> default_first() const;
  /// Returns the node through which a party submits: its entry under [submit], the node with its name, or the default.
  [[nodiscard]] const NodeAddress& node_for(std::string_view party) const;
};

/// Parses the text of client.toml. Fails with a BAD_CONFIGURATION error that lists every invalid key.
Result<ClientConfig> parse_client_config(std::string_view toml, const std::string& file);
/// Returns the configuration as the text of client.toml.
std::string format_client_config(const ClientConfig& config);
/// Loads the configuration that the global options select. With --node or --http, it contains only that node. Otherwise
/// it contains the nodes in the home folder's client.toml. If the folder has genesis.json but no client.toml, it
/// contains the local node on the Debian package's default ports.
///
/// Set `with_access_key` to false if the caller only relays requests or reads public data. No key for signing access
/// tokens is then selected.
///
/// Fails with BAD_CONFIGURATION if no node is configured or a file is invalid, or with the errors of read_file.
Result<ClientConfig> load_client_config(const GlobalOptions& options, bool with_access_key = true);
/// Reads and validates a genesis document.
Result<GenesisDocument> load_genesis(const std::filesystem::path& file);
/// Returns the path of the home folder's genesis document, which need not exist.
std::filesystem::path home_genesis_file(const GlobalOptions& options);
/// Loads genesis.json from the home folder. Fails with BAD_CONFIGURATION if it is missing.
Result<GenesisDocument> load_home_genesis(const GlobalOptions& options);

}  // namespace kimberlite::cli

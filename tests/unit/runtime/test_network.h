// TestNetwork runs a small network of real nodes in one process, with TLS on loopback, and RocksDB and vote journals in
// a temporary folder. Process crashes are covered by tests/cluster.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "node/runtime/daemon/node.h"
#include "tests/world/events.h"
#include "tests/world/ports.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime {

/// The participant codes of a four-node network.
inline const std::vector<std::string> kFour = {"AE", "BW", "EC", "IN"};

/// Default timeout for events that a test expects to happen.
inline constexpr std::int64_t kTestTimeoutMs = 120'000;

class TestNetwork {
 public:
  /// Creates the genesis document and the nodes' configurations. The participants use the keys of test::root(code),
  /// test::node(code) and so on.
  explicit TestNetwork(std::vector<std::string> codes, std::int64_t heartbeat_ms = 600'000);

  /// Starts a node, and fails the test if it cannot start.
  Node& start(const std::string& code);
  void start_all();
  void stop(const std::string& code);
  /// Leaves a stopped node only its key, as on a new machine to which the key file was copied.
  void wipe(const std::string& code);
  [[nodiscard]] Node& node(const std::string& code) { return *nodes_.at(code); }
  /// Returns the configuration that the node uses at its next start.
  [[nodiscard]] Configuration& configuration(const std::string& code) { return configurations_.at(code); }
  [[nodiscard]] const GenesisDocument& genesis() const { return genesis_; }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_.path(); }

  /// Returns a signed envelope in which the office of `code` issues a production certificate for `importer`.
  std::string issue(const std::string& code, const std::string& importer, std::uint64_t number);
  /// Returns a signed envelope that re-exports stones of EC origin, in equal draws on `sources`. REQUIRES: the number
  /// of sources divides 10,000.
  std::string reexport(const std::string& code, const std::string& importer, std::uint64_t number,
                       const std::vector<std::string>& sources);
  /// Returns a `node.register` envelope for this key, signed by the participant's root key.
  std::string register_node(const std::string& code, const PublicKey& key);
  /// Returns a signed envelope that contains one event.
  std::string sign(const test::Signer& signer, const v1::Event& event);
  /// Writes the key file that the participant's node uses at its next start.
  void set_node_key(const std::string& code, const SecretKey& key) const;
  /// Creates the configuration for an additional node, whose participant is not in the genesis document.
  void add_node(const std::string& code, const SecretKey& key);
  /// Waits until every running node is in this epoch. Returns false on timeout.
  bool wait_epoch(std::uint64_t epoch, std::int64_t timeout_ms = kTestTimeoutMs);
  /// Waits until the node is voting. Returns false on timeout.
  bool wait_votes(const std::string& code, std::int64_t timeout_ms = kTestTimeoutMs);
  /// Submits an envelope to a node and waits for the result.
  SubmitResult submit(const std::string& code, std::string_view signed_envelope,
                      std::int64_t timeout_ms = kTestTimeoutMs);
  /// Waits until all running nodes have the same tip, at `height` or above. Returns false on timeout.
  bool wait_equal(std::uint64_t height, std::int64_t timeout_ms = kTestTimeoutMs);

 private:
  std::string next_address();

  test::TemporaryFolder folder_;
  test::PortRange ports_;
  std::vector<std::string> codes_;
  GenesisDocument genesis_;
  std::uint64_t envelopes_{};
  std::map<std::string, Configuration> configurations_;
  std::map<std::string, std::unique_ptr<Node>> nodes_;
};

}  // namespace kimberlite::runtime

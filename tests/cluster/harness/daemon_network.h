// A network of real daemons on loopback, for the cluster tests and the benchmark. The command-line client's own code
// creates its folder. Each node is a separate process that can be killed, paused and restarted. Not thread-safe.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/home/wallet.h"
#include "cli/network/network_writer.h"
#include "cli/nodes/client.h"
#include "cli/nodes/http_get.h"
#include "proto/crypto/ed25519.h"
#include "tests/world/ports.h"

namespace kimberlite::v1 {
class Event;
}

namespace kimberlite::cluster {

/// Timeout for anything that a test expects to happen eventually.
inline constexpr std::int64_t kWaitTimeoutMs = 90'000;

/// Polls until `condition` returns true. Returns false on timeout.
bool wait_until(std::int64_t timeout_ms, const std::function<bool()>& condition);

/// Options for creating a network.
struct NetworkOptions {
  std::size_t nodes = 4;   ///< Number of participants.
  std::size_t voters = 0;  ///< Only the first `voters` participants run a node. 0 means all.
  std::string clock = "wall";
  std::optional<TimeMs> begin;       ///< Genesis time. Defaults to the current time.
  std::int64_t view_timeout_ms = 0;  ///< 0 keeps the default.
  std::int64_t heartbeat_ms = 0;
  bool members_only = false;  ///< Only members may read the log.
  std::uint32_t rules = 0;    ///< Initial rules version. 0 keeps the default.
  std::string daemon;         ///< Path of the daemon. Empty means kimberlited.
  /// A .tgz of an existing network's folder to resume. If set, the genesis options above are ignored.
  std::string archive;
  /// The codes of further participants that are not connected. Each holds its code as its number prefix.
  std::vector<std::string> unconnected = {};
  bool confidential = false;  ///< Values are confidential. The default rules version is then the newest.
  std::string cli = {};       ///< Path of the command-line client. Empty means this build's.
};

/// Options for starting one node's process.
struct Launch {
  std::string daemon;                    ///< Path of the daemon. Empty means the network's default.
  int network_namespace = -1;            ///< Namespace file descriptor. -1 means this process's namespace.
  std::vector<std::string> environment;  ///< Additional environment variables, as "NAME=value".
};

class DaemonNetwork {
 public:
  /// Creates the network's folder without starting any node. Throws std::runtime_error on failure.
  explicit DaemonNetwork(const NetworkOptions& options);
  /// Kills all nodes, and removes the folder unless KIMBERLITE_KEEP is set.
  ~DaemonNetwork();
  DaemonNetwork(const DaemonNetwork&) = delete;
  DaemonNetwork& operator=(const DaemonNetwork&) = delete;

  [[nodiscard]] const std::vector<std::string>& codes() const { return codes_; }
  [[nodiscard]] const std::filesystem::path& folder() const { return folder_; }
  [[nodiscard]] const GenesisDocument& genesis() const { return network_.genesis; }
  [[nodiscard]] const cli::NodeAddress& address(const std::string& code) const;
  /// Returns the folder with the node's configuration, key and data.
  [[nodiscard]] std::filesystem::path node_folder(const std::string& code) const;
  [[nodiscard]] std::string peer_address(const std::string& code) const;
  [[nodiscard]] cli::Wallet& wallet() { return wallet_; }
  [[nodiscard]] cli::NodeClient& client(const std::string& code);
  /// Returns the PID of a running node.
  [[nodiscard]] pid_t pid(const std::string& code) const { return pids_.at(code); }
  /// Returns the public key of the node's key file, which the node uses from its next start.
  [[nodiscard]] PublicKey node_key(const std::string& code) const;
  /// Returns the path of the vote journal for the node's key.
  [[nodiscard]] std::filesystem::path journal_file(const std::string& code) const;
  [[nodiscard]] std::filesystem::path log_file(const std::string& code) const;

  /// Sets the options for future starts of the node.
  void set_launch(const std::string& code, Launch launch) { launches_[code] = std::move(launch); }
  /// Makes the node run this build's daemon from its next start, regardless of the network's default.
  void upgrade(const std::string& code);
  /// Writes a new key file for the node, and lists the key in every node's configuration. Each node picks up the change
  /// at its next start. The caller must register the key on the ledger.
  void set_node_key(const std::string& code, const SecretKey& key);
  /// Leaves a stopped node only its key and settings, as on a new machine to which those were copied.
  void wipe(const std::string& code) const;
  /// Creates a second node with the same key, data, peers and launch options, but its own ports. Use the returned
  /// address's name to start and signal it; it is not in codes(). REQUIRES: the original is not running.
  [[nodiscard]] cli::NodeAddress copy_node(const std::string& code);
  /// Kills a node that copy_node() created, and removes its files.
  void remove_copy(const std::string& name);
  /// Rewrites the node's configuration to listen on another host, with the same ports. REQUIRES: the node has not been
  /// started, and client() has not been called for it.
  void move_to(const std::string& code, const std::string& host);
  /// Adds peer addresses, keyed by participant, to the node's configuration. REQUIRES: called at most once per node,
  /// before it starts.
  void set_peers(const std::string& code, const std::map<std::string, std::string>& addresses) const;

  void start(const std::string& code);
  void start_all();
  [[nodiscard]] bool runs(const std::string& code) const { return pids_.contains(code); }
  /// If the node's process has exited, marks it as not running and returns its wait status. Does not block.
  std::optional<int> reap(const std::string& code);
  /// Sends a signal. For SIGKILL and SIGTERM, waits for the exit and returns the wait status. Otherwise returns 0.
  int signal(const std::string& code, int number);
  /// Kills all running nodes at once, and waits for them to exit.
  void kill_all();
  /// Waits until the node responds to client() and, if `progressing` is set, reports that it is making progress.
  bool wait_ready(const std::string& code, std::int64_t timeout_ms = kWaitTimeoutMs, bool progressing = true);
  bool wait_all_ready(std::int64_t timeout_ms = kWaitTimeoutMs);
  /// Waits until all running nodes have the same height (at least `height`), log root and state root, and each has
  /// published a checkpoint of its whole log.
  bool wait_equal(std::uint64_t height, std::int64_t timeout_ms = kWaitTimeoutMs);
  /// Waits until the node's query tables have the block that is final now. The node fills them in the background, and
  /// `http` must be a client of that node that may read them.
  [[nodiscard]] bool wait_for_tables(const std::string& code, cli::HttpGet& http,
                                     std::int64_t timeout_ms = kWaitTimeoutMs);
  /// Returns one status line per running node, for failure messages.
  [[nodiscard]] std::string describe();
  /// The result of a command. run_cli() runs `kimberlite` with this network's folder as its home.
  struct CommandResult {
    int exit_code{};
    /// Standard output and standard error. With --json, standard error goes to log_file("kimberlite") instead.
    std::string output;
  };
  [[nodiscard]] CommandResult run_cli(const std::vector<std::string>& arguments) const;
  /// Runs `kimberlited` and waits for it to exit.
  [[nodiscard]] static CommandResult run_daemon(const std::vector<std::string>& arguments);
  /// Starts `kimberlite` in the background and returns its PID. The caller must stop and reap it.
  [[nodiscard]] pid_t start_cli(const std::vector<std::string>& arguments) const;
  [[nodiscard]] std::filesystem::path configuration(const std::string& code) const;

  /// Returns an event that issues a production certificate from `code` to `importer`. Numbers start at 1.
  [[nodiscard]] static v1::Event issue_event(const std::string& code, const std::string& importer,
                                             std::uint64_t number);
  /// Signs an event in an envelope that expires in one day.
  [[nodiscard]] std::string sign(const cli::Signer& signer, const v1::Event& event) const;
  /// Returns a signed envelope that issues `count` production certificates from `code` to `importer`, numbered from
  /// `number`.
  [[nodiscard]] std::string issue(const std::string& code, const std::string& importer, std::uint64_t number,
                                  std::size_t count = 1);

 private:
  void move_to_own_host();

  std::filesystem::path folder_;
  std::string daemon_;
  std::string cli_;
  test::PortRange ports_;
  cli::NewNetwork network_;
  cli::Wallet wallet_;
  std::vector<std::string> codes_;
  std::map<std::string, pid_t> pids_;
  std::map<std::string, Launch> launches_;
  std::map<std::string, PublicKey> new_keys_;  // Keys that replaced the genesis keys, by node.
  std::map<std::string, std::unique_ptr<cli::NodeClient>> clients_;
};

}  // namespace kimberlite::cluster

// A closed-loop load: client threads submit certificates continuously through all nodes in turn, and record the
// responses. An envelope without a final response is resent unchanged to the next node. Call the methods from the
// test's thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "proto/crypto/digest.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {

/// A node's report that an envelope is final at a log position.
struct FinalResponse {
  Digest id;
  std::uint64_t height{};
  std::uint64_t log_index{};
};

class Load {
 public:
  /// Signs `envelopes` certificates, numbered from `first_number`, and starts `clients` threads that submit them.
  Load(DaemonNetwork& network, std::uint64_t first_number, std::size_t envelopes, std::size_t clients = 3);
  ~Load();
  Load(const Load&) = delete;
  Load& operator=(const Load&) = delete;

  /// Waits until `count` more envelopes, or all remaining ones, are final or refused. Returns false on timeout.
  /// The clients run at full speed until shortly after that, so that the caller's next fault meets envelopes in flight.
  /// Then they slow down.
  bool wait_more(std::size_t count, std::int64_t timeout_ms = 120'000);
  /// Stops the clients after their current submissions.
  void stop();
  /// Returns all final responses. REQUIRES: stop() was called.
  [[nodiscard]] const std::vector<FinalResponse>& final_responses() const { return final_; }
  /// Returns the reasons of all refusals, which should be none. REQUIRES: stop() was called.
  [[nodiscard]] const std::vector<std::string>& refusals() const { return refusals_; }
  /// Returns the ids of all envelopes that a client has taken to submit. REQUIRES: stop() was called.
  [[nodiscard]] const std::vector<Digest>& ids() const { return ids_; }

 private:
  void run(std::size_t client);
  bool submit(cli::NodeClient& node, std::size_t index);

  std::vector<std::string> signed_;
  std::vector<Digest> ids_;
  std::vector<cli::NodeAddress> nodes_;
  std::atomic<std::size_t> next_{};
  std::atomic<std::size_t> completed_{};
  std::atomic<std::size_t> fast_until_{};  // The value of completed_ at which the clients slow down.
  std::atomic<bool> stopping_{};
  std::mutex mutex_;
  std::vector<FinalResponse> final_;
  std::vector<std::string> refusals_;
  std::vector<std::thread> threads_;
};

}  // namespace kimberlite::cluster

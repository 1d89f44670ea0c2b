// The client load of a chaos run. One writer per node issues certificates in sequence, and resends the same bytes to
// the next node until it gets a final response. Readers query random nodes for their status and for certificates that
// were reported final. Every call is recorded.
#pragma once

#include <array>
#include <atomic>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "proto/crypto/digest.h"
#include "tests/cluster/chaos/testbed.h"

namespace kimberlite::chaos {

/// Readers choose among this many of the most recent certificates.
inline constexpr std::size_t kRememberedMax = 1'000;

class Clients {
 public:
  /// Starts the client threads. `testbed` must outlive them. `seed` determines the readers' queries. If
  /// `is_light` is set, the clients pause much longer between calls, except after hurry().
  Clients(Testbed& testbed, std::uint64_t seed, bool is_light);
  ~Clients();
  Clients(const Clients&) = delete;
  Clients& operator=(const Clients&) = delete;

  /// Makes light clients run at the full rate for a moment. Thread-safe.
  void hurry();
  /// Stops the threads after their current calls, and joins them.
  void stop();

 private:
  struct Certificate {
    std::string number;
    std::string envelope;  ///< The signed bytes.
    Digest id;
  };
  void write(std::size_t home, const cli::Signer& signer);
  void read(std::uint64_t seed);
  void pause(std::chrono::milliseconds time) const;
  void remember(const Certificate& certificate);
  [[nodiscard]] Certificate recall(std::uint64_t random);

  Testbed& testbed_;
  std::vector<std::string> codes_;
  std::vector<cli::NodeAddress> addresses_;
  const bool is_light_;
  std::atomic<std::int64_t> hurry_until_us_{};
  std::atomic<bool> stopping_{false};
  std::mutex mutex_;
  std::vector<Certificate> final_;  // A ring buffer, guarded by mutex_.
  std::size_t next_final_ = 0;      // Guarded by mutex_.
  std::vector<std::thread> threads_;
};

}  // namespace kimberlite::chaos

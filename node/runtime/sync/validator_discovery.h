// ValidatorDiscovery finds the current validators' keys when the local log is too old to contain them, for example
// after a long outage. It requests the epoch links from whichever node responds at a known address, and verifies them
// from genesis onwards. Not thread-safe. The `found` callback runs on this object's own thread.
#pragma once

#include <atomic>
#include <boost/asio/thread_pool.hpp>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/net/one_shot_client.h"
#include "node/runtime/platform/timer.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::runtime {

/// Minimum interval between discovery attempts.
inline constexpr std::int64_t kDiscoveryIntervalMs = 5'000;

class ValidatorDiscovery {
 public:
  using Found = std::function<void(const EpochSets& epochs)>;

  /// `genesis` and `key` must outlive this object. `software` is the version string for the Hello message.
  ValidatorDiscovery(const GenesisDocument& genesis, const SecretKey& key, std::string software, Found found);
  /// Cancels the running attempt and waits for the thread.
  ~ValidatorDiscovery();
  ValidatorDiscovery(const ValidatorDiscovery&) = delete;
  ValidatorDiscovery& operator=(const ValidatorDiscovery&) = delete;

  /// Call this periodically with the addresses of the unreachable validators, or with an empty list. It queries the
  /// addresses in turn. The first attempt waits kDiscoveryIntervalMs, because most peers reconnect by themselves.
  void poll(const std::vector<std::string>& addresses);

 private:
  void fetch_epoch_chain(const std::string& address);

  const GenesisDocument& genesis_;
  const SecretKey& key_;
  Found found_;
  net::OneShotClient inquiry_;
  std::size_t attempts_{};
  /// before the first attempt, when poll() first got an address
  std::optional<NodeClock::time_point> last_attempt_at_;
  std::atomic<bool> busy_{};
  boost::asio::thread_pool thread_{1};
};

}  // namespace kimberlite::runtime

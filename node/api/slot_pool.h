// A bounded pool of slots (connections, streams or bytes) that anonymous clients share fairly. When the pool is full, a
// new request evicts the longest-idle slot of the client that holds the most. A client therefore cannot lock others out
// by holding idle slots.
#pragma once

#include <boost/asio/ip/address.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <mutex>
#include <optional>
#include <unordered_map>
#include <utility>

namespace kimberlite::api {

/// A slot counts as stalled after this long without progress. When the requester is itself the client that holds the
/// most, it may evict only stalled slots; otherwise it would cancel its own recent requests.
inline constexpr std::chrono::seconds kStalledAfter{10};
/// Maximum number of open gRPC streams. Beyond it, a new stream evicts another or is refused.
inline constexpr std::size_t kStreamsMax = 256;
/// An evicted slot still uses resources until its holder releases it. The total size of such slots is limited to this
/// multiple of the pool's capacity.
inline constexpr std::size_t kEvictedFactor = 2;

/// A bounded pool of slots that clients share fairly. Thread-safe.
class SlotPool {
 public:
  using Id = std::uint64_t;
  using Time = std::chrono::steady_clock::time_point;
  /// Callback that makes the holder give up an evicted slot; the holder must then call release(). Called at most once,
  /// and never after release() has returned. Runs with the pool's lock held, so it must not call the pool.
  using Evict = std::function<void()>;

  /// Creates a pool with the capacity `size_max`, in connections or bytes. Eviction takes time linear in the number of
  /// slots. A pool that counts bytes should therefore be used with a large minimum slot size, which keeps that number
  /// small.
  explicit SlotPool(std::size_t size_max, std::function<Time()> now = std::chrono::steady_clock::now)
      : size_max_(size_max), now_(std::move(now)) {}
  SlotPool(const SlotPool&) = delete;
  SlotPool& operator=(const SlotPool&) = delete;

  /// Acquires a slot of `size` (above 0) for the client at `address`. An IPv6 /64 counts as one client. Returns nullopt
  /// if `size` exceeds the capacity, or if the pool is full and one of these holds:
  /// - With this slot the client would be the largest holder, and none of the slots that it may evict is stalled (see
  ///   kStalledAfter).
  /// - The client has not yet released a slot that was evicted.
  /// - The unreleased evicted slots of all clients have reached their limit (see kEvictedFactor).
  std::optional<Id> acquire(const boost::asio::ip::address& address, std::size_t size, Evict evict);
  /// Records activity on a slot, which makes it the last of its client's slots to be evicted.
  void record_progress(Id id);
  /// Releases a slot. Call exactly once, whether or not the slot was evicted.
  void release(Id id);

 private:
  struct Slot {
    Id id{};
    std::size_t size{};
    Time progress;
    Evict evict;
  };
  struct Client {
    std::size_t held_size{};  ///< total size of `slots`
    std::size_t evicted_size{};
    std::list<Slot> slots;  ///< ordered by last progress, oldest first
  };
  using Clients = std::map<boost::asio::ip::address, Client>;
  struct SlotPosition {
    Clients::iterator client;
    std::list<Slot>::iterator slot;
  };
  struct EvictedSlot {
    Clients::iterator client;
    std::size_t size{};
  };

  bool free_capacity(Clients::iterator requester, std::size_t size);
  std::optional<Clients::iterator> choose_victim(Clients::iterator requester, std::size_t size);
  Clients::iterator longest_without_progress();
  bool stalled(const Client& client) const;
  void remove_slot(SlotPosition position);
  void erase_if_unused(Clients::iterator client);

  const std::size_t size_max_;
  const std::function<Time()> now_;
  std::mutex mutex_;
  Clients clients_;  ///< clients that hold a slot, evicted or not
  std::unordered_map<Id, SlotPosition> held_;
  std::unordered_map<Id, EvictedSlot> evicted_;
  std::size_t held_size_{};
  std::size_t evicted_size_{};
  Id next_{};
};

}  // namespace kimberlite::api

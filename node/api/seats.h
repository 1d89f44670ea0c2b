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

/// A slot is stalled after this long without progress. The client that holds the most can evict only stalled slots;
/// otherwise it would cancel its own recent requests.
inline constexpr std::chrono::seconds kStalledAfter{10};
/// Maximum number of open gRPC streams. Beyond it, a new stream evicts another or is refused.
inline constexpr std::size_t kStreamsMax = 256;
/// Evicted slots that their holders have not yet released may total this multiple of the pool's capacity.
inline constexpr std::size_t kLeavingFactor = 2;

/// Thread-safe.
class Seats {
 public:
  using Id = std::uint64_t;
  using Time = std::chrono::steady_clock::time_point;
  /// Callback that makes the holder give up an evicted slot; the holder must then call release(). Called at most once,
  /// and never after release() has returned. Runs with the pool's lock held, so it must not call the pool.
  using Vacate = std::function<void()>;

  /// `size_max` is the capacity, in connections or bytes. Eviction takes time linear in the number of slots, so slots
  /// that are measured in bytes should have a generous minimum size.
  explicit Seats(std::size_t size_max, std::function<Time()> now = std::chrono::steady_clock::now)
      : size_max_(size_max), now_(std::move(now)) {}
  Seats(const Seats&) = delete;
  Seats& operator=(const Seats&) = delete;

  /// Acquires a slot of `size` (above 0) for the client at `address`. An IPv6 /64 counts as one client. Returns nullopt
  /// if `size` exceeds the capacity, or if the pool is full and one of these holds:
  /// - With this slot the client would hold the most, and no slot that it could evict is stalled.
  /// - The client has not yet released an evicted slot.
  /// - Too many evicted slots of any client are unreleased.
  std::optional<Id> take(const boost::asio::ip::address& address, std::size_t size, Vacate vacate);
  /// Records activity on a slot, which makes it the last of its client's slots to be evicted.
  void progressed(Id id);
  /// Releases a slot. Call exactly once, whether or not the slot was evicted.
  void leave(Id id);

 private:
  struct Seat {
    Id id{};
    std::size_t size{};
    Time progress;
    Vacate vacate;
  };
  struct Party {
    std::size_t seated{};  ///< total size of `slots`
    std::size_t leaving{};
    std::list<Seat> seats;  ///< ordered by last progress, oldest first
  };
  using Parties = std::map<boost::asio::ip::address, Party>;
  struct Place {
    Parties::iterator party;
    std::list<Seat>::iterator seat;
  };
  struct Leaving {
    Parties::iterator party;
    std::size_t size{};
  };

  bool make_room(Parties::iterator newcomer, std::size_t size);
  std::optional<Parties::iterator> who_makes_room(Parties::iterator newcomer, std::size_t size);
  Parties::iterator longest_without_progress();
  bool stalled(const Party& party) const;
  void unseat(Place place);
  void forget_if_gone(Parties::iterator party);

  const std::size_t size_max_;
  const std::function<Time()> now_;
  std::mutex mutex_;
  Parties parties_;  ///< clients that hold a slot, evicted or not
  std::unordered_map<Id, Place> seated_;
  std::unordered_map<Id, Leaving> leaving_;
  std::size_t seated_size_{};
  std::size_t leaving_size_{};
  Id next_{};
};

}  // namespace kimberlite::api

// EnvelopeOffers requests the envelopes that peers have offered and that this node lacks. All validators make their
// offer to a late leader at the same time, mostly with the same ids. The node therefore follows one offer at a time,
// and waits for the response before it looks at the next. Only the core thread may use this class.
#pragma once

#include <boost/asio/io_context.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <utility>
#include <vector>

#include "node/runtime/peers/peer_connections.h"
#include "node/runtime/platform/timer.h"
#include "proto/crypto/digest.h"

namespace kimberlite::runtime {

/// Limit on the doublings of the wait, which is also the most that a false offer can cost.
inline constexpr std::size_t kOfferWaitDoublingsMax = 3;

class EnvelopeOffers {
 public:
  /// Dependencies. Every referenced object must outlive this one.
  struct Parts {
    const PeerConnections& connections;
    boost::asio::io_context& context;
    std::int64_t wait_ms{};  ///< the time for the first response; it doubles while further offers are needed
    std::function<bool(const Digest& id)> is_known;
  };
  explicit EnvelopeOffers(Parts parts) : parts_(std::move(parts)), timer_(parts_.context) {}

  /// Records a peer's offer, which replaces that peer's previous one.
  void add(std::size_t peer, std::vector<Digest> ids);
  void stop();

 private:
  struct Offer {
    std::size_t peer{};
    std::vector<Digest> ids;
  };
  void request_next();

  Parts parts_;
  std::deque<Offer> offers_;  // at most one per peer
  Timer timer_;
  bool awaits_response_{};
  std::size_t doublings_{};
};

}  // namespace kimberlite::runtime

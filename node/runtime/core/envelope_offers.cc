#include "node/runtime/core/envelope_offers.h"

#include <algorithm>
#include <chrono>
#include <string>

#include "kimberlite/v1/peer.pb.h"

namespace kimberlite::runtime {

void EnvelopeOffers::add(std::size_t peer, std::vector<Digest> ids) {
  const auto earlier = std::ranges::find(offers_, peer, &Offer::peer);
  if (earlier != offers_.end())
    earlier->ids = std::move(ids);
  else
    offers_.push_back({peer, std::move(ids)});
  request_next();
}

void EnvelopeOffers::request_next() {
  for (; !awaits_response_ && !offers_.empty(); offers_.pop_front()) {
    v1::PeerMessage message;
    for (const Digest& id : offers_.front().ids)
      if (!parts_.is_known(id)) message.mutable_envelope_request()->add_ids(std::string(id.view()));
    if (!message.has_envelope_request()) continue;
    parts_.connections.send(offers_.front().peer, net::Priority::kProposal, message);
    awaits_response_ = true;
    timer_.expires_after(std::chrono::milliseconds(parts_.wait_ms << doublings_));
    doublings_ = std::min(doublings_ + 1, kOfferWaitDoublingsMax);
    timer_.async_wait([this](const boost::system::error_code& error) {
      if (error) return;
      awaits_response_ = false;
      request_next();
    });
  }
  if (!awaits_response_) doublings_ = 0;
}

void EnvelopeOffers::stop() {
  offers_.clear();
  timer_.cancel();
}

}  // namespace kimberlite::runtime

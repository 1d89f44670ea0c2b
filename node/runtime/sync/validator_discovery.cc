#include "node/runtime/sync/validator_discovery.h"

#include <boost/asio/post.hpp>
#include <chrono>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/platform/log.h"
#include "proto/messages/strict.h"

namespace kimberlite::runtime {
namespace {

std::string epoch_links_request(std::size_t first_epoch) {
  v1::PeerMessage message;
  message.mutable_epoch_links_request()->set_first_epoch(first_epoch);
  return serialize_canonical(message);
}

}  // namespace

ValidatorDiscovery::ValidatorDiscovery(const GenesisDocument& genesis, const SecretKey& key, std::string software,
                                       Found found)
    : genesis_(genesis), key_(key), found_(std::move(found)), inquiry_(genesis.chain_id, std::move(software)) {}

ValidatorDiscovery::~ValidatorDiscovery() {
  inquiry_.cancel();
  thread_.join();
}

void ValidatorDiscovery::poll(const std::vector<std::string>& addresses) {
  if (addresses.empty()) return last_attempt_at_.reset();
  const auto now = NodeClock::now();
  if (!last_attempt_at_) last_attempt_at_ = now;
  if (busy_ || now - *last_attempt_at_ < std::chrono::milliseconds(kDiscoveryIntervalMs)) return;
  last_attempt_at_ = now;
  busy_ = true;
  boost::asio::post(thread_, [this, address = addresses[attempts_++ % addresses.size()]] {
    fetch_epoch_chain(address);
    busy_ = false;
  });
}

void ValidatorDiscovery::fetch_epoch_chain(const std::string& address) {
  EpochSets known{{genesis_.validators}, {}, {}};
  Result<void> walked;
  const auto response = inquiry_.send_request(
      address, key_, epoch_links_request(1), [&](const std::string& frame) -> std::optional<std::string> {
        v1::PeerMessage message;
        // Skip other messages, such as those that a peer sends on connecting.
        if (!message.ParseFromString(frame) || !message.has_epoch_links()) return "";
        const v1::EpochLinks& links = message.epoch_links();
        if (links.first_epoch() != known.sets.size()) return "";
        for (const v1::EpochLink& link : links.links())
          if (walked = extend_epoch_chain(genesis_, known, link); !walked) return std::nullopt;
        const bool more = links.links_size() > 0 && known.closing_sizes.size() < links.epochs_ended();
        return more ? std::optional(epoch_links_request(known.sets.size())) : std::nullopt;
      });
  const Result<void>& outcome = response ? walked : response;
  if (!outcome) {
    log_event(Level::kDebug, "keys_not_found", {{"address", address}, {"why", describe_peer_error(outcome.error())}});
    return;
  }
  found_(known);
}

}  // namespace kimberlite::runtime

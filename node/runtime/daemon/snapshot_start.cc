#include "node/runtime/daemon/snapshot_start.h"

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <chrono>
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/peer.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/net/hello.h"
#include "node/net/peer_network.h"
#include "node/runtime/daemon/startup.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/sync/snapshot_sync.h"
#include "node/runtime/sync/validator_discovery.h"
#include "proto/genesis/genesis_copy.h"
#include "storage/store_import.h"

namespace kimberlite::runtime {
namespace {

/// How long connected peers may offer no snapshot before the node executes the log instead. It leaves time for a thin
/// link, and for finding validators with new keys. Faulty peers can only make the node take the slower way.
constexpr int kSecondsWithoutOfferMax = 60;
/// The same limit if the connected peers' logs are so short that little is lost by executing them.
constexpr int kShortLogSecondsWithoutOfferMax = 5;
constexpr std::uint64_t kShortLogBlocksMax = 10'000;

// The genesis state, held in memory.
class GenesisState final : public StateReader {
 public:
  explicit GenesisState(StateChanges items) : items_(std::move(items)) {}
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    const auto item = items_.find(key);
    return item == items_.end() ? std::nullopt : std::optional(item->second);
  }

 private:
  StateChanges items_;
};

class SnapshotBootstrap {
 public:
  SnapshotBootstrap(Identity identity, const Configuration& configuration, std::string software,
                    storage::StoreImport& import)
      : identity_(std::move(identity)),
        configuration_(configuration),
        software_(std::move(software)),
        genesis_set_(ledger::voting_set(GenesisState(ledger::genesis_state(identity_.genesis)))),
        membership_(identity_.key.public_key(), configuration.peers, configuration.peer_keys, genesis_set_, {}),
        guard_(boost::asio::make_work_guard(context_)),
        sync_(identity_.genesis, import, context_, parts()),
        validator_discovery_(identity_.genesis, identity_.key,
                             net::software_with_rules(software_, ledger::newest_supported_rules_version()),
                             [this](const EpochSets& epochs) {
                               boost::asio::post(context_, [this, epochs] { register_peers(epochs.sets.back()); });
                             }) {}

  Result<void> run() {
    net::NetworkOptions options;
    options.listen = configuration_.listen_peer;
    options.chain_id = identity_.genesis.chain_id;
    options.software = net::software_with_rules(software_, ledger::newest_supported_rules_version());
    options.final_height = [] { return std::uint64_t{0}; };
    options.peers = membership_.peers();
    TRY_ASSIGN(network_, net::PeerNetwork::start(std::move(options), identity_.key, handlers()));
    boost::asio::post(context_, [this] {
      sync_.start();
      discover_peers();
      give_up_without_offer();
    });
    context_.run();
    network_.reset();
    return result_;
  }

 private:
  net::NetworkHandlers handlers() {
    return {
        .connected =
            [this](std::size_t peer, const net::PeerHello& hello) {
              boost::asio::post(context_, [this, peer, height = hello.final_height] {
                peer_height_ = std::max(peer_height_, height);
                connected_.insert(peer);
                sync_.peer_connected(peer);
              });
            },
        .disconnected = [this](std::size_t peer,
                               const Error&) { boost::asio::post(context_, [this, peer] { connected_.erase(peer); }); },
        .received =
            [this](std::size_t peer, std::shared_ptr<const net::Frame> frame) {
              boost::asio::post(context_, [this, peer, frame = std::move(frame)] { receive(peer, *frame); });
            }};
  }

  [[nodiscard]] std::vector<std::string> unconnected_addresses() const {
    std::set<std::string> reached;
    for (const std::size_t peer : connected_) reached.insert(membership_.name_of(peer));
    return membership_.addresses_except(reached);
  }

  // Until a connected peer offers a snapshot, query the other addresses for the current validators' keys. The nodes
  // that have a snapshot may all have replaced their genesis keys.
  void discover_peers() {
    const bool is_served = !connected_.empty() && sync_.can_expect_snapshot();
    validator_discovery_.poll(is_served ? std::vector<std::string>() : unconnected_addresses());
    timer_.expires_after(std::chrono::milliseconds(kDiscoveryIntervalMs));
    timer_.async_wait([this](const boost::system::error_code& error) {
      if (!error) discover_peers();
    });
  }

  void give_up_without_offer() {
    seconds_without_offer_ = connected_.empty() || sync_.can_expect_snapshot() ? 0 : seconds_without_offer_ + 1;
    const bool is_short = peer_height_ < kShortLogBlocksMax;
    if (seconds_without_offer_ >= (is_short ? kShortLogSecondsWithoutOfferMax : kSecondsWithoutOfferMax)) {
      log_event(Level::kInfo, "snapshot_sync_skipped",
                {{"why", "no peer supplies a snapshot, so the node executes the log from the genesis document"}});
      return context_.stop();
    }
    offer_timer_.expires_after(std::chrono::seconds(1));
    offer_timer_.async_wait([this](const boost::system::error_code& error) {
      if (!error) give_up_without_offer();
    });
  }

  SnapshotSync::Parts parts() {
    return {.send =
                [this](std::size_t peer, const v1::PeerMessage& message) {
                  network_->send(peer, net::Priority::kCatchUp,
                                 std::make_shared<const std::string>(message.SerializeAsString()));
                },
            .punish = [this](std::size_t peer, const Error& why) { punish(peer, why); },
            .connected_peers = [this] { return std::vector<std::size_t>(connected_.begin(), connected_.end()); },
            .validators = [this](const ValidatorSet& validators) { register_peers(validators); },
            .done =
                [this](Result<void> result) {
                  result_ = std::move(result);
                  context_.stop();
                }};
  }

  void receive(std::size_t peer, const net::Frame& frame) {
    v1::PeerMessage message;
    if (!message.ParseFromString(frame.bytes()))
      return punish(peer, {Reason::MALFORMED, "frame", "the frame cannot be parsed as a PeerMessage"});
    sync_.receive(peer, message);
  }

  void punish(std::size_t peer, const Error& why) {
    log_event(Level::kWarn, "peer_message_refused",
              {{"participant", membership_.name_of(peer)}, {"why", describe_peer_error(why)}});
    network_->punish(peer, why);
  }

  // Makes `validators` the network's peers. Their addresses come from the configuration or the genesis document.
  void register_peers(const ValidatorSet& validators) {
    if (validators.digest() == membership_.validators().digest()) return;
    ledger::VotingSet now{Epoch{membership_.epoch().value + 1}, validators, genesis_set_.addresses};
    for (const Validator& validator : validators.all()) now.addresses.try_emplace(validator.participant, "");
    membership_.begin_epoch(std::move(now));
    membership_.set_indices(network_->set_peers(membership_.peers()));
  }

  Identity identity_;
  const Configuration& configuration_;
  std::string software_;
  ledger::VotingSet genesis_set_;
  Membership membership_;
  boost::asio::io_context context_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard_;
  SnapshotSync sync_;
  ValidatorDiscovery validator_discovery_;
  Timer timer_{context_};
  Timer offer_timer_{context_};
  int seconds_without_offer_{};
  std::uint64_t peer_height_{};  // the greatest that a peer has reported
  std::set<std::size_t> connected_;
  std::unique_ptr<net::PeerNetwork> network_;
  Result<void> result_;
};

}  // namespace

Result<void> make_store_from_snapshot(const Configuration& configuration, const std::string& software) {
  const auto directory = configuration.data_dir / "store";
  if (storage::store_exists(directory)) return {};
  TRY_ASSIGN(auto identity, read_identity(configuration));
  TRY_ASSIGN(auto import, storage::StoreImport::open({directory, identity.genesis.chain_id, {}}));
  if (!import) return {};
  if (const std::string warning = genesis_layout_warning(identity.genesis); !warning.empty())
    log_event(Level::kWarn, "genesis_line_ends", {{"file", configuration.genesis_file.string()}, {"why", warning}});
  return SnapshotBootstrap(std::move(identity), configuration, software, *import).run();
}

bool is_downloading_snapshot(const Configuration& configuration) {
  return storage::is_importing(configuration.data_dir / "store");
}

}  // namespace kimberlite::runtime

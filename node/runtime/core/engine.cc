#include "node/runtime/core/engine.h"

#include <boost/asio/post.hpp>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/voting_set.h"
#include "node/runtime/peers/codec.h"

namespace kimberlite::runtime {
namespace {

// Returns the validator sets whose checkpoint signatures count, according to the stored state. The previous epoch's
// validators sign the log up to and including that epoch's last block. The current validators sign everything after it.
CheckpointSigners checkpoint_signers(const GenesisDocument& genesis, const storage::Store& store) {
  const auto state = store.snapshot();
  const auto set = ledger::voting_set(*state);
  const auto link = state->epoch_link(Epoch{set.epoch.value - 1});
  return {validators_of(genesis, *state, Epoch{set.epoch.value - 1}),
          link ? closing_block_of_link(*link).log_size() : LogSize{}, set.validators};
}

}  // namespace

// The checkpoint callbacks run on whichever thread added the last signature, so they post their work to the core
// thread.
Engine::Engine(NodeParts parts, const Snapshots& snapshots)
    : context_(parts.context),
      checkpoints_(
          parts.genesis.genesis->network_name(), checkpoint_signers(parts.genesis, parts.store),
          parts.store.checkpoint(),
          [this](const std::string& note, bool is_complete) {
            boost::asio::post(context_, [this, note, is_complete] { core_.store_checkpoint(note, is_complete); });
          },
          [this](const CheckpointContradiction& pair) {
            boost::asio::post(context_, [this, pair] { core_.record_evidence(pair); });
          }),
      snapshots_(snapshots.folder, snapshots.every_blocks, parts.store, snapshots.thread.value_or(parts.workers),
                 snapshots.pause),
      workers_(parts.workers),
      chain_id_(parts.genesis.chain_id),
      own_key_(parts.key.public_key()),
      core_({std::move(parts), checkpoints_, snapshots_, metrics_,
             [this](Epoch epoch, const ValidatorSet& set) { inbox_.begin_epoch(epoch, set); },
             [this](View view) { inbox_.set_final_view(view); },
             [this](std::size_t peer, auto frame) { inbox_.receive(peer, std::move(frame)); }}),
      inbox_(
          PeerInbox::Parts{chain_id_, core_.membership().epoch(), core_.membership().validators(),
                           [this](std::size_t peer, const CheckpointVote& vote) {
                             auto added = checkpoints_.add(peer, vote);
                             if (added) {
                               boost::asio::post(context_,
                                                 [this, peer, size = vote.size, cosignature = vote.cosignature] {
                                                   core_.on_checkpoint_signature(peer, size, cosignature);
                                                 });
                             }
                             return added;
                           },
                           [this](std::size_t count) { metrics_.signatures_verified(count); }, own_key_},
          workers_, context_, [this](std::size_t peer, PeerInput input) { core_.deliver(peer, std::move(input)); },
          [this](std::size_t peer, const Error& why) {
            boost::asio::post(context_, [this, peer, why] { core_.punish(peer, why); });
          }) {}

}  // namespace kimberlite::runtime

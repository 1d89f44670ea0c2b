// Attacks on consensus by a Byzantine validator: votes, certificates and proposals.
#include <algorithm>
#include <deque>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "proto/base/wall_clock.h"
#include "proto/log/block.h"
#include "tests/cluster/bounds/attack.h"

namespace kimberlite::bounds {
namespace {

using cluster::kFirstEpoch;
using cluster::random_bytes;

constexpr std::size_t kSignedBeforehand = 4'000;
constexpr std::size_t kVotesAtOnce = 200;
constexpr std::uint64_t kFarAhead = 1'000'000;
constexpr std::size_t kCapturedMax = 2'000;
constexpr std::size_t kCertificatesAtOnce = 50;
/// Envelope ids per proposal, which is about 128 KiB.
constexpr std::size_t kIdsOfAProposal = 4'000;
constexpr std::size_t kProposalsBeforehand = 200;

/// Connects a Byzantine peer to the honest nodes other than the target, and only records what they send.
class Eavesdropper {
 public:
  Eavesdropper(const AttackContext& context, const ByzantinePeer& byzantine) {
    const Flood silence{.next = [] { return std::string(); },
                        .on_frame =
                            [this](const std::string& payload) {
                              const std::lock_guard lock(mutex_);
                              received_.push_back(payload);
                            }};
    for (const auto& node : context.honest) {
      threads_.emplace_back([this, &byzantine, node, silence](const std::stop_token& stop) {
        byzantine.flood(node, silence, stop, stats_);
      });
    }
  }

  /// Returns the payloads of all frames received since the last call.
  std::vector<std::string> take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(received_, {});
  }

 private:
  std::mutex mutex_;
  std::vector<std::string> received_;
  AttackStats stats_;
  std::vector<std::jthread> threads_;
};

/// Returns a signed proposal whose block lists `envelopes` envelopes that do not exist.
std::string proposal_frame(const AttackContext& context, const ByzantinePeer& byzantine, std::uint64_t epoch,
                           std::uint64_t view, std::size_t envelopes) {
  BlockHeader header;
  header.chain_id = context.network.genesis().chain_id;
  header.epoch = Epoch{epoch};
  header.view = View{view};
  header.height = Height{view};
  header.parent = *Digest::from_bytes(random_bytes(Digest::kSize));
  header.time_ms = wall_clock_now();
  header.proposer = byzantine.code();
  header.count = envelopes;
  header.events_root = header.state_root = header.parent;
  header.validators = context.network.genesis().validators.digest();
  v1::PeerMessage message;
  auto& proposal = *message.mutable_proposal();
  proposal.set_record_leaf(encode_block_leaf(header));
  for (std::size_t i = 0; i < envelopes; ++i) proposal.add_envelope_ids(random_bytes(Digest::kSize));
  proposal.set_parent_view(view - 1);
  *proposal.mutable_vote() =
      byzantine.vote(v1::VOTE_KIND_NOTARIZE, epoch, view, std::string(block_digest(proposal.record_leaf()).view()));
  return framed(message);
}

/// Returns a generator that cycles through the frames, `at_once` per call.
std::function<std::string()> repeat(std::vector<std::string> frames, std::size_t at_once) {
  return [frames = std::move(frames), at_once, next = std::size_t{0}]() mutable {
    std::string out;
    for (std::size_t i = 0; i < at_once; ++i) out += frames[next++ % frames.size()];
    return out;
  };
}

Flood votes_far_ahead(const AttackContext& context, const ByzantinePeer& byzantine) {
  std::vector<std::string> frames;
  for (std::size_t i = 0; i < kSignedBeforehand; ++i)
    frames.push_back(byzantine.vote_frame(v1::VOTE_KIND_NULLIFY, kFirstEpoch, context.view + kFarAhead + i));
  return {.next = repeat(std::move(frames), kVotesAtOnce)};
}

/// Sends two notarize votes, a finalize vote and a nullify vote for every view in the node's moving window.
Flood votes_double(const AttackContext& context, const ByzantinePeer& byzantine) {
  return {.next = [&context, &byzantine, done = std::uint64_t{0}]() mutable {
    const std::uint64_t last = context.view + 2 * context.network.codes().size();
    done = std::max<std::uint64_t>(done, context.view > 1 ? context.view - 2 : 0);
    std::string out;
    if (done >= last) return out;
    ++done;
    for (const auto kind : {v1::VOTE_KIND_NOTARIZE, v1::VOTE_KIND_NOTARIZE, v1::VOTE_KIND_FINALIZE})
      out += byzantine.vote_frame(kind, kFirstEpoch, done, random_bytes(Digest::kSize));
    return out + byzantine.vote_frame(v1::VOTE_KIND_NULLIFY, kFirstEpoch, done);
  }};
}

/// Repeats one valid vote.
Flood votes_repeated(const AttackContext& context, const ByzantinePeer& byzantine) {
  return {.next = [&context, &byzantine, view = std::uint64_t{0}, frames = std::string()]() mutable {
    if (view != context.view) {
      view = context.view;
      const std::string frame = byzantine.vote_frame(v1::VOTE_KIND_NULLIFY, kFirstEpoch, view);
      frames.clear();
      for (std::size_t i = 0; i < kVotesAtOnce; ++i) frames += frame;
    }
    return frames;
  }};
}

/// Requests certificates from the target and replays them to it.
Flood certificates_old(const AttackContext& /*context*/, const ByzantinePeer& /*byzantine*/) {
  auto captured = std::make_shared<std::deque<std::string>>();
  return {.next =
              [captured, next = std::size_t{0}]() mutable {
                v1::PeerMessage request;
                request.mutable_certificate_request()->set_epoch(kFirstEpoch);
                std::string out = framed(request);
                for (std::size_t i = 0; i < kCertificatesAtOnce && !captured->empty(); ++i)
                  out += framed((*captured)[next++ % captured->size()]);
                return out;
              },
          .on_frame =
              [captured](const std::string& payload) {
                v1::PeerMessage message;
                if (!message.ParseFromString(payload) || !message.has_certificate()) return;
                captured->push_back(payload);
                if (captured->size() > kCapturedMax) captured->pop_front();
              }};
}

/// Cycles through four kinds of forged certificate. The target disconnects after each one.
Flood certificates_forged(const AttackContext& context, const ByzantinePeer& byzantine) {
  return {.next = [&context, &byzantine, turn = std::uint64_t{0}]() mutable {
    const std::size_t quorum = context.network.genesis().validators.quorum_size();
    v1::PeerMessage message;
    auto& certificate = *message.mutable_certificate();
    certificate.set_kind(v1::VOTE_KIND_NULLIFY);
    certificate.set_epoch(kFirstEpoch);
    certificate.set_view(context.view);
    const auto vote = byzantine.vote(v1::VOTE_KIND_NULLIFY, kFirstEpoch, context.view);
    const std::uint64_t variant = turn++ % 4;
    for (std::size_t i = 0; i < quorum; ++i) {
      const auto in_order = static_cast<std::uint32_t>(i);
      constexpr std::uint32_t kOutOfRange = 1'000'000;
      certificate.add_validators(variant == 0   ? in_order
                                 : variant == 1 ? byzantine.validator_index()
                                                : kOutOfRange + in_order);
      certificate.add_signatures(variant == 1 ? vote.signature() : random_bytes(Signature::kSize));
    }
    if (variant == 3) certificate.clear_signatures();
    return framed(message);
  }};
}

/// Proposes blocks whose envelopes do not exist.
Flood proposals_bodiless(const AttackContext& context, const ByzantinePeer& byzantine) {
  std::vector<std::string> frames;
  for (std::size_t i = 0; i < kProposalsBeforehand; ++i)
    frames.push_back(proposal_frame(context, byzantine, kFirstEpoch, context.view + i, kIdsOfAProposal));
  return {.next = repeat(std::move(frames), 1)};
}

/// Sends messages for future epochs, which the target cannot verify yet, up to the maximum frame size.
Flood next_epoch(const AttackContext& context, const ByzantinePeer& byzantine) {
  std::vector<std::string> frames;
  for (std::size_t i = 0; i < kProposalsBeforehand; ++i) {
    frames.push_back(proposal_frame(context, byzantine, kFirstEpoch + 1 + i % 3, 1 + i, kIdsOfAProposal));
    frames.push_back(byzantine.vote_frame(v1::VOTE_KIND_NULLIFY, kFirstEpoch + 1 + i, 1));
  }
  v1::PeerMessage huge;
  auto& proposal = *huge.mutable_proposal();
  *proposal.mutable_vote() = byzantine.vote(v1::VOTE_KIND_NULLIFY, kFirstEpoch + 1, 1);
  proposal.set_record_leaf(std::string(net::kFrameBytesMax - 1'024, 'r'));
  frames.push_back(framed(huge));
  return {.next = repeat(std::move(frames), 1)};
}

/// Relays each leader's proposal to the target at once, both with made-up envelope ids and unchanged.
Flood proposals_relayed(const AttackContext& context, const ByzantinePeer& byzantine) {
  auto overheard = std::make_shared<Eavesdropper>(context, byzantine);
  return {.next = [overheard] {
    std::string out;
    for (const auto& payload : overheard->take()) {
      v1::PeerMessage message;
      if (!message.ParseFromString(payload) || !message.has_proposal()) continue;
      for (auto& id : *message.mutable_proposal()->mutable_envelope_ids()) id = random_bytes(Digest::kSize);
      out += framed(message) + framed(payload);
    }
    return out;
  }};
}

Flood checkpoint_spam(const AttackContext& context, const ByzantinePeer& byzantine) {
  std::vector<std::string> frames;
  for (std::size_t i = 0; i < kSignedBeforehand; ++i) {
    // Half of the signatures are for the same future log size, each with a different root.
    const LogSize size{context.log_size + kFarAhead + (i % 2 == 0 ? 0 : i)};
    frames.push_back(byzantine.checkpoint_frame(size, *Digest::from_bytes(random_bytes(Digest::kSize))));
  }
  return {.next = repeat(std::move(frames), kVotesAtOnce)};
}

}  // namespace

std::vector<Attack> vote_attacks() {
  return {
      {.name = "votes-far-ahead",
       .meaning = "valid votes for views in the far future",
       .reached = {Bound::kReceived, Bound::kVotes},
       .flood = votes_far_ahead},
      {.name = "votes-double",
       .meaning = "all conflicting votes, for every view of the window",
       .reached = {Bound::kReceived, Bound::kVotes, Bound::kTree},
       .flood = votes_double},
      {.name = "votes-repeated",
       .meaning = "an endless stream of valid votes, one per view",
       .reached = {Bound::kReceived, Bound::kVotes, Bound::kToSend},
       .flood = votes_repeated},
  };
}

std::vector<Attack> certificate_attacks() {
  return {
      {.name = "certificates-old",
       .meaning = "replays of valid certificates",
       .reached = {Bound::kReceived, Bound::kToSend},
       .flood = certificates_old},
      {.name = "certificates-forged",
       .meaning = "bad signatures, one signer repeated, signers out of range, none",
       .reached = {Bound::kReceived},
       .flood = certificates_forged},
      {.name = "checkpoint-spam",
       .meaning = "valid signatures on prefixes of logs that do not exist",
       .reached = {Bound::kReceived, Bound::kCheckpoints},
       .flood = checkpoint_spam},
      {.name = "next-epoch",
       .meaning = "messages of future epochs, up to 4 MiB each",
       .reached = {Bound::kReceived, Bound::kToSend},
       .flood = next_epoch},
      {.name = "proposals-bodiless",
       .meaning = "proposals of 4,000 envelopes that no node has",
       .reached = {Bound::kReceived, Bound::kProposals, Bound::kToSend},
       .flood = proposals_bodiless},
      {.name = "proposals-relayed",
       .meaning = "leaders' proposals, forwarded by the Byzantine node",
       .reached = {Bound::kReceived, Bound::kProposals},
       .flood = proposals_relayed},
  };
}

}  // namespace kimberlite::bounds

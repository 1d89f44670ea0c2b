#include "tests/simulation/whole_node/oracle.h"

#include <algorithm>
#include <utility>

#include "consensus/messages.h"
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/peers/codec.h"
#include "proto/log/block.h"
#include "proto/recovery/disaster_recovery.h"
#include "tests/world/naive_map.h"

namespace kimberlite::whole_node {

using consensus::VoteKind;
using simulation::Violation;

namespace {

constexpr std::size_t kLeavesBytesMax = 64 * 1024 * 1024;
constexpr std::size_t kItemsPerRead = 1'000;

std::string short_name(const Digest& digest) {
  return digest.hex().substr(0, 8);
}

std::string node_name(NodeId node) {
  return "node " + std::to_string(node);
}

// Returns the name of a vote kind. A Byzantine node may send an invalid one.
std::string kind_words(v1::VoteKind kind) {
  constexpr std::string_view kPrefix = "VOTE_KIND_";
  return v1::VoteKind_IsValid(kind) ? v1::VoteKind_Name(kind).substr(kPrefix.size())
                                    : "kind " + std::to_string(static_cast<int>(kind));
}

}  // namespace

Oracle::Oracle(const Participants& participants, std::size_t nodes, const VirtualTime& time)
    : participants_(participants), time_(time), log_(participants.genesis()), reported_by_(nodes) {}

void Oracle::started(NodeId node, const storage::Snapshot& state) {
  if (is_byzantine(node)) return;
  if (state.tip().height < reported_by_[node]) {
    throw Violation("S4", node_name(node) + " restarted at height " + std::to_string(state.tip().height.value) +
                              " but had reported " + std::to_string(reported_by_[node].value));
  }
  // Blocks that reached the disk during a crash may not have been reported by any node yet.
  if (state.tip().height > log_.height()) extend(node, state);
  check_tip(node, state);
  reported_by_[node] = state.tip().height;
}

void Oracle::rolled_back(NodeId node, const PublicKey& key) {
  excused_.insert(key);
  reported_by_[node] = Height{};
}

void Oracle::extend(NodeId node, const storage::Snapshot& state) {
  const Epoch before = log_.newest_voters().epoch;
  for (Height height{log_.height().value + 1}; height <= state.tip().height; ++height.value) {
    const auto record = state.record_leaf(height);
    const auto header = record ? decode_block_leaf(*record) : std::unexpected(Error{});
    if (!header) throw Violation("S1", node_name(node) + " has no record of height " + std::to_string(height.value));
    std::vector<std::string> leaves;
    if (header->count > 0) {
      auto read = state.leaves(header->first_index, header->count, kLeavesBytesMax);
      if (!read) throw Violation("S1", node_name(node) + " lacks leaves: " + read.error().to_string());
      leaves = *std::move(read);
    }
    log_.append(*record, leaves);
    check_time(*header);
  }
  if (voters_changed && log_.newest_voters().epoch != before) voters_changed(log_.newest_voters());
}

void Oracle::check_time(const BlockHeader& header) const {
  const std::int64_t ahead_ms = header.time_ms.value - time_.true_wall_ms().value;
  if (ahead_ms > runtime::kBlockTimeAheadMaxMs + kNormalClockOffsetMsMax) {
    throw Violation("S2", "the block of height " + std::to_string(header.height.value) + " is dated " +
                              std::to_string(ahead_ms) + " ms ahead of the time at which it is final");
  }
}

void Oracle::check_tip(NodeId node, const storage::Snapshot& state) const {
  const storage::Tip& tip = state.tip();
  if (tip.height.value == 0) return;
  if (log_.record_leaf(tip.height) != state.record_leaf(tip.height)) {
    throw Violation("S1", node_name(node) + " has " + short_name(tip.block) + " at height " +
                              std::to_string(tip.height.value) + ", another has " +
                              short_name(block_digest(log_.record_leaf(tip.height))));
  }
  if (log_.root_at(tip.log_size) != tip.log_root) throw Violation("S1", node_name(node) + " has another log");
}

void Oracle::committed(NodeId node, const storage::Snapshot& state, const std::string& finalization) {
  if (is_byzantine(node)) return;
  if (state.tip().height < reported_by_[node]) throw Violation("S4", node_name(node) + " goes back in its log");
  for (Height height{reported_by_[node].value + 1}; height <= std::min(state.tip().height, log_.height());
       ++height.value) {
    if (state.record_leaf(height) != log_.record_leaf(height))
      throw Violation("S1", node_name(node) + " has another block at height " + std::to_string(height.value));
  }
  if (state.tip().height > log_.height()) extend(node, state);
  check_tip(node, state);
  check_finalization(node, state, finalization);
  reported_by_[node] = state.tip().height;
}

void Oracle::check_finalization(NodeId node, const storage::Snapshot& state, const std::string& finalization) const {
  const auto certificate = runtime::decode_certificate(finalization);
  // There is no matching certificate during catch-up.
  if (!certificate || certificate->block != state.tip().block) return;
  const ValidatorSet* voters = log_.voters(certificate->epoch);
  const auto verified =
      voters == nullptr ? fail(Reason::FIELD_OUT_OF_RANGE, "epoch", "unknown")
      : certificate->recovery_proof.empty()
          ? consensus::verify_message(*certificate, certificate->epoch, voters->size(),
                                      consensus::Ed25519VoteVerifier(participants_.genesis().chain_id, *voters))
          : check_recovery_block(*certificate, *voters, state.tip().height);
  if (!verified || certificate->kind != VoteKind::kFinalize)
    throw Violation("S1", node_name(node) + " committed without a finalization");
}

Result<void> Oracle::check_recovery_block(const consensus::QuorumCertificate& certificate, const ValidatorSet& voters,
                                          Height height) const {
  v1::QuorumCertificate message;
  runtime::encode(certificate, message);
  TRY_ASSIGN(const auto end, verify_recovery_certificate({participants_.genesis().chain_id, voters, certificate.epoch,
                                                          log_.began_on(certificate.epoch)},
                                                         message));
  const auto header = decode_block_leaf(log_.record_leaf(height));
  if (header && end.matches(*header)) return {};
  return fail(Reason::PROOF_INVALID, "rescue", "not of this block");
}

bool Oracle::may_contradict(const PublicKey& key) const {
  return excused_.contains(key) || is_byzantine(participants_.owner(key));
}

void Oracle::check_evidence(NodeId node, const std::vector<std::string>& evidence) const {
  for (const std::string& bytes : evidence) {
    v1::EvidencePair pair;
    const auto key = pair.ParseFromString(bytes) ? PublicKey::from_bytes(pair.node_key()) : std::nullopt;
    if (!key || !may_contradict(*key))
      throw Violation("S3", node_name(node) + " keeps evidence against the honest node of " + pair.participant());
  }
}

void Oracle::compare(NodeId node, const storage::Snapshot& state) const {
  const std::uint64_t size = state.tip().log_size.value;
  CompactRange range;
  while (range.size().value < size) {
    const auto leaves = state.leaves(LogIndex{range.size().value}, size - range.size().value, kLeavesBytesMax);
    if (!leaves || leaves->empty()) throw Violation("S1", node_name(node) + " lacks leaves of its log");
    for (const std::string& leaf : *leaves) range.append(leaf_hash(leaf));
  }
  if (size > 0 && log_.root_at(LogSize{size}) != range.root())
    throw Violation("S1", node_name(node) + " has leaves that do not match its log root");
  compare_state(node, state);
}

void Oracle::compare_state(NodeId node, const storage::Snapshot& state) const {
  test::StateValues values;
  for (std::string after;;) {
    const auto items = state.list("", after, kItemsPerRead);
    for (const auto& item : items) values.emplace(item.key, item.value);
    if (items.size() < kItemsPerRead) break;
    after = items.back().key;
  }
  if (test::naive_map_root(values) != state.tip().state_root)
    throw Violation("S5", node_name(node) + " has a state that does not match its state root");
}

void Oracle::sent(NodeId node, const PublicKey& key, const std::shared_ptr<const std::string>& frame) {
  if (frame == last_frame_ || is_byzantine(node)) return;
  last_frame_ = frame;
  v1::PeerMessage message;
  if (!message.ParseFromString(*frame)) throw Violation("S3", node_name(node) + " sent a frame that cannot be parsed");
  if (message.has_cosigned_checkpoint()) return check_checkpoint(node, message.cosigned_checkpoint().checkpoint());
  const v1::Vote* vote = nullptr;
  if (message.has_vote()) vote = &message.vote().vote();
  if (message.has_proposal()) vote = &message.proposal().vote();
  if (vote == nullptr) return;
  if (const auto decoded = runtime::decode(*vote)) check_vote(node, key, *decoded);
}

void Oracle::check_vote(NodeId node, const PublicKey& key, const consensus::Vote& vote) {
  const ValidatorSet* voters = log_.voters(vote.epoch);
  const auto place = voters == nullptr ? std::nullopt : voters->index_of(key);
  if (excused_.contains(key) || place != vote.validator) return;
  const std::string who = "the key of " + (*voters)[*place].participant + " in epoch " +
                          std::to_string(vote.epoch.value) + ", view " + std::to_string(vote.view.value);
  VotesInView& votes = votes_[{key, vote.epoch, vote.view}];
  switch (vote.kind) {
    case VoteKind::kNotarize:
      if (votes.notarized && *votes.notarized != vote.block)
        throw Violation("S3", who + " notarized " + short_name(*votes.notarized) + " and " + short_name(vote.block));
      if (!votes.notarized && votes.nullified && !notarized_first(node, key, vote))
        throw Violation("S3", who + " notarized after it nullified");
      votes.notarized = vote.block;
      return;
    case VoteKind::kNullify:
      if (votes.finalized) throw Violation("S3", who + " nullified after it finalized");
      votes.nullified = true;
      return;
    case VoteKind::kFinalize:
      if (votes.nullified) throw Violation("S3", who + " finalized after it nullified");
      if (votes.finalized && *votes.finalized != vote.block)
        throw Violation("S3", who + " finalized " + short_name(*votes.finalized) + " and " + short_name(vote.block));
      votes.finalized = vote.block;
      return;
  }
}

void Oracle::check_checkpoint(NodeId node, const v1::CheckpointSignature& signature) const {
  const auto root = log_.root_at(LogSize{signature.size()});
  if (!root || root->view() != signature.root())
    throw Violation("S6", node_name(node) + " signs a checkpoint of size " + std::to_string(signature.size()) +
                              " that is not on the final log");
}

void Oracle::responded(NodeId node, const Digest& envelope, const runtime::SubmitResult& result) const {
  if (result.outcome != runtime::Outcome::kFinal || is_byzantine(node)) return;
  const auto index = log_.find(envelope);
  if (index != result.location.index)
    throw Violation("S4", node_name(node) + " reports " + short_name(envelope) + " final, but it is not in the log");
}

void Oracle::found_conflict(NodeId node) const {
  if (!is_byzantine(node))
    throw Violation("S1", node_name(node) + " reports a recovery that conflicts with a final block");
}

void Oracle::punished(NodeId node, const PublicKey& peer, const Error& why) const {
  if (is_byzantine(node) || may_contradict(peer)) return;
  throw Violation("S3", node_name(node) + " penalized an honest peer: " + why.to_string());
}

std::string describe_frame(const std::string& frame) {
  v1::PeerMessage message;
  if (!message.ParseFromString(frame)) return "rubbish";
  const auto vote_words = [](const v1::Vote& vote) {
    return kind_words(vote.kind()) + " epoch " + std::to_string(vote.epoch()) + " view " + std::to_string(vote.view()) +
           " by " + std::to_string(vote.validator());
  };
  switch (message.kind_case()) {
    case v1::PeerMessage::kVote:
      return vote_words(message.vote().vote());
    case v1::PeerMessage::kProposal:
      return "proposal, " + vote_words(message.proposal().vote());
    case v1::PeerMessage::kCertificate:
      return "certificate " + kind_words(message.certificate().kind()) + " epoch " +
             std::to_string(message.certificate().epoch()) + " view " + std::to_string(message.certificate().view());
    case v1::PeerMessage::kEnvelopes:
      return std::to_string(message.envelopes().envelopes_size()) + " envelopes";
    case v1::PeerMessage::kCosignedCheckpoint:
      return "checkpoint of " + std::to_string(message.cosigned_checkpoint().checkpoint().size());
    case v1::PeerMessage::kLogRangeRequest:
      return "wants leaves " + std::to_string(message.log_range_request().first_index()) + " to " +
             std::to_string(message.log_range_request().target_size());
    case v1::PeerMessage::kLogRange:
      return "leaves from " + std::to_string(message.log_range().first_index()) + ", " +
             std::to_string(message.log_range().leaves_size());
    case v1::PeerMessage::kCertificateRequest:
      return "asks for certificates of epoch " + std::to_string(message.certificate_request().epoch());
    case v1::PeerMessage::kBlockRequest:
      return "wants a block";
    case v1::PeerMessage::kBlock:
      return "a block";
    case v1::PeerMessage::kEnvelopeRequest:
      return "wants " + std::to_string(message.envelope_request().ids_size()) + " envelopes";
    case v1::PeerMessage::kEnvelopeOffer:
      return "offers " + std::to_string(message.envelope_offer().ids_size()) + " envelopes";
    case v1::PeerMessage::kSnapshotRequest:
      return "wants a snapshot";
    case v1::PeerMessage::kSnapshotOffer:
      return "offers a snapshot, depth " + std::to_string(message.snapshot_offer().depth());
    case v1::PeerMessage::kStateChunkRequest:
      return "wants chunk " + std::to_string(message.state_chunk_request().chunk()) + " at height " +
             std::to_string(message.state_chunk_request().height());
    case v1::PeerMessage::kStateChunk:
      return "chunk " + std::to_string(message.state_chunk().chunk()) + " at height " +
             std::to_string(message.state_chunk().height());
    case v1::PeerMessage::kEpochLinksRequest:
      return "wants links from epoch " + std::to_string(message.epoch_links_request().first_epoch());
    case v1::PeerMessage::kEpochLinks:
      return std::to_string(message.epoch_links().links_size()) + " links of epochs";
    case v1::PeerMessage::kStanding:
      return message.standing().votes() ? "votes" : "does not vote";
    default:
      return "kind " + std::to_string(message.kind_case());
  }
}

}  // namespace kimberlite::whole_node

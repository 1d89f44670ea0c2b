#include "node/runtime/peers/peer_inbox.h"

#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/wire_format_lite.h>

#include <algorithm>
#include <boost/asio/post.hpp>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/peers/range_response.h"
#include "proto/log/block.h"

namespace kimberlite::runtime {
namespace {

Result<Digest> digest_field(const char* field, const std::string& bytes) {
  auto digest = Digest::from_bytes(bytes);
  if (!digest)
    return fail(Reason::MALFORMED, field, "a digest must have 32 bytes, but one in a peer's message does not",
                "The peer is faulty or runs an incompatible release.");
  return *digest;
}

template <typename Repeated>
Result<std::vector<Digest>> digests(const char* field, const Repeated& repeated, int most) {
  if (repeated.size() > most)
    return fail(Reason::FIELD_OUT_OF_RANGE, field,
                "this list in a peer's message may have at most " + std::to_string(most) + " digests",
                "The peer is faulty or runs an incompatible release.");
  std::vector<Digest> out;
  for (const auto& bytes : repeated) {
    TRY_ASSIGN(auto digest, digest_field(field, bytes));
    out.push_back(digest);
  }
  return out;
}

Result<PeerInput> open_proposal(const v1::Proposal& message) {
  TRY_ASSIGN(auto header, decode_block_leaf(message.record_leaf()));
  TRY_ASSIGN(auto vote, decode(message.vote()));
  TRY_ASSIGN(auto ids, digests("envelope_ids", message.envelope_ids(), kEnvelopeIdsMax));
  if (ids.size() != header.count)
    return fail(Reason::MALFORMED, "envelope_ids",
                "the number of envelope ids differs from the count in the block record that the peer sent with them",
                "The peer is faulty or runs an incompatible release.");
  const consensus::BlockRef block{block_digest(message.record_leaf()), header.parent, header.height, header.view,
                                  !header.next_validators.is_zero()};
  return ProposalFrame{{block, vote, View{message.parent_view()}}, message.record_leaf(), std::move(ids)};
}

Result<CheckpointVote> open_checkpoint(const v1::CosignedCheckpoint& message) {
  const v1::CheckpointSignature& checkpoint = message.checkpoint();
  TRY_ASSIGN(auto root, digest_field("root", checkpoint.root()));
  const auto key = PublicKey::from_bytes(checkpoint.public_key());
  const auto signature = Signature::from_bytes(checkpoint.signature());
  const auto cosignature = Signature::from_bytes(message.cosignature());
  if (!key || !signature || !cosignature)
    return fail(Reason::MALFORMED, "checkpoint",
                "in a peer's checkpoint, a key must have 32 bytes, and each signature 64 bytes",
                "The peer is faulty or runs an incompatible release.");
  return CheckpointVote{LogSize{checkpoint.size()}, root, *key, *signature, {message.time_s(), *cosignature}};
}

// Decodes a certificate without checking its signatures or its relevance.
Result<PeerInput> open_certificate(const v1::QuorumCertificate& message) {
  TRY_ASSIGN(auto certificate, decode(message));
  return certificate;
}

Result<PeerInput> open_vote(const v1::VoteMessage& message) {
  TRY_ASSIGN(auto vote, decode(message.vote()));
  return consensus::VoteMessage{vote, View{message.final_view()}};
}

Result<PeerInput> open_request(const v1::BlockRequest& message) {
  TRY_ASSIGN(auto digest, digest_field("digest", message.digest()));
  return BlockRequestFrame{digest};
}

Result<PeerInput> open_log_range(const v1::LogRange& message) {
  TRY_ASSIGN(auto range, open_range(message));
  return range;
}

// Returns the epoch of a consensus message, or nullopt for other kinds of message.
std::optional<Epoch> epoch_of(const v1::PeerMessage& message) {
  switch (message.kind_case()) {
    case v1::PeerMessage::kVote:
      return Epoch{message.vote().vote().epoch()};
    case v1::PeerMessage::kCertificate:
      return Epoch{message.certificate().epoch()};
    case v1::PeerMessage::kProposal:
      return Epoch{message.proposal().vote().epoch()};
    case v1::PeerMessage::kCertificateRequest:
      return Epoch{message.certificate_request().epoch()};
    default:
      return std::nullopt;
  }
}

std::optional<Digest> finalized_in(const v1::PeerMessage& message) {
  const bool finalization = message.has_certificate() && message.certificate().kind() == v1::VOTE_KIND_FINALIZE;
  return finalization ? Digest::from_bytes(message.certificate().block()) : std::nullopt;
}

// Returns true if the frame consists of exactly one proposal field. Reads only the field's tag and length.
bool is_proposal(const std::string& bytes) {
  using google::protobuf::internal::WireFormatLite;
  google::protobuf::io::CodedInputStream in(reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                            static_cast<int>(bytes.size()));
  const std::uint32_t tag =
      WireFormatLite::MakeTag(v1::PeerMessage::kProposalFieldNumber, WireFormatLite::WIRETYPE_LENGTH_DELIMITED);
  std::uint32_t length = 0;
  return in.ReadTag() == tag && in.ReadVarint32(&length) &&
         static_cast<std::size_t>(in.CurrentPosition()) + length == bytes.size();
}

/// Returns the message's signed envelopes, or null if its kind carries none.
const google::protobuf::RepeatedPtrField<std::string>* envelopes_in(const v1::PeerMessage& message) {
  if (message.has_envelopes()) return &message.envelopes().envelopes();
  return message.has_block() ? &message.block().envelopes() : nullptr;
}

// Decodes any kind of message that carries no envelopes. Does not verify signatures.
Result<PeerInput> open_kind(const v1::PeerMessage& message) {
  switch (message.kind_case()) {
    case v1::PeerMessage::kVote:
      return open_vote(message.vote());
    case v1::PeerMessage::kCertificate:
      return open_certificate(message.certificate());
    case v1::PeerMessage::kProposal:
      return open_proposal(message.proposal());
    case v1::PeerMessage::kEnvelopeRequest: {
      TRY_ASSIGN(auto ids, digests("ids", message.envelope_request().ids(), kEnvelopeIdsMax));
      return EnvelopeRequestFrame{std::move(ids)};
    }
    case v1::PeerMessage::kEnvelopeOffer: {
      TRY_ASSIGN(auto ids, digests("ids", message.envelope_offer().ids(), kOfferedIdsMax));
      return EnvelopeOfferFrame{std::move(ids)};
    }
    case v1::PeerMessage::kBlockRequest:
      return open_request(message.block_request());
    case v1::PeerMessage::kLogRangeRequest:
      return LogRangeRequestFrame{LogIndex{message.log_range_request().first_index()},
                                  LogSize{message.log_range_request().target_size()},
                                  message.log_range_request().count()};
    case v1::PeerMessage::kLogRange:
      return open_log_range(message.log_range());
    case v1::PeerMessage::kSnapshotRequest:
      return SnapshotRequestFrame{};
    case v1::PeerMessage::kStateChunkRequest:
      return StateChunkRequestFrame{Height{message.state_chunk_request().height()},
                                    message.state_chunk_request().chunk()};
    case v1::PeerMessage::kEpochLinksRequest:
      return EpochLinksRequestFrame{Epoch{message.epoch_links_request().first_epoch()}};
    case v1::PeerMessage::kStanding:
      return VotingStatusFrame{message.standing().votes()};
    case v1::PeerMessage::kCertificateRequest:
      return consensus::QuorumCertificateRequest{Epoch{message.certificate_request().epoch()},
                                                 View{message.certificate_request().from_view()},
                                                 message.certificate_request().finalization_only()};
    default:
      return fail(Reason::MALFORMED, "kind", "this node does not support this kind of message from a peer",
                  "Check whether the peer runs a newer release.");
  }
}

}  // namespace

Result<LogRangeFrame> open_range(const v1::LogRange& message) {
  TRY_ASSIGN(auto before, digests("before", message.before(), 64));
  TRY_ASSIGN(auto consistency, digests("consistency", message.consistency(), 128));
  if (static_cast<std::size_t>(message.leaves_size()) > kRangeLeavesMax)
    return fail(Reason::FIELD_OUT_OF_RANGE, "leaves",
                "a peer may send at most " + std::to_string(kRangeLeavesMax) + " log entries in one message",
                "The peer is faulty or runs an incompatible release.");
  return LogRangeFrame{LogIndex{message.first_index()},
                       LogSize{message.target_size()},
                       std::move(before),
                       {message.leaves().begin(), message.leaves().end()},
                       std::move(consistency)};
}

PeerInbox::PeerInbox(Parts parts, boost::asio::any_io_executor workers, boost::asio::io_context& core, Deliver deliver,
                     Punish punish)
    : parts_(std::move(parts)),
      deliver_(std::move(deliver)),
      punish_(std::move(punish)),
      worker_queue_([workers](std::function<void()> work) { boost::asio::post(workers, std::move(work)); },
                    [this](std::size_t peer, FrameJob& job) { return process(peer, job); }),
      overflow_queue_([workers](std::function<void()> work) { boost::asio::post(workers, std::move(work)); },
                      [this](std::size_t peer, FrameJob& job) { return process(peer, job); }),
      core_queue_([&core](std::function<void()> work) { boost::asio::post(core, std::move(work)); },
                  [this](std::size_t peer, Arrival& arrival) {
                    deliver_(peer, std::move(arrival.input));
                    return true;
                  }) {
  begin_epoch(parts_.epoch, parts_.validators);
}

void PeerInbox::begin_epoch(Epoch epoch, const ValidatorSet& validators) {
  std::shared_ptr<Voters> voters(new Voters{epoch, {parts_.chain_id, validators, [this] { parts_.verified(1); }}});
  const std::lock_guard lock(mutex_);
  voters_ = std::move(voters);
}

std::shared_ptr<PeerInbox::Voters> PeerInbox::voters() const {
  const std::lock_guard lock(mutex_);
  return voters_;
}

void PeerInbox::receive(std::size_t peer, std::shared_ptr<const net::Frame> frame) {
  FrameJob job{.frame = std::move(frame), .message = {}, .envelopes = {}};
  const std::string& bytes = job.frame->bytes();
  const bool small = bytes.size() <= (is_proposal(bytes) ? kInlineProposalBytesMax : kInlineFrameBytesMax);
  if (small) {
    if (!may_process_inline(peer)) return static_cast<void>(overflow_queue_.add(peer, std::move(job)));
    if (!parse(peer, job)) return;
    // Leave certificates to the workers. Each has a quorum's signatures, and any peer can replay one, so verifying them
    // here could stall the network thread.
    const bool costly = job.message->has_certificate();
    // Try to finish the frame on this thread. If work remains, the workers take over.
    if (!costly && process(peer, job)) return;
  }
  worker_queue_.add(peer, std::move(job));
}

// Once a peer has a frame in the overflow queue, its later small frames go there too, which keeps them in order.
bool PeerInbox::may_process_inline(std::size_t peer) {
  if (overflow_queue_.has_pending(peer)) return false;
  const std::lock_guard lock(mutex_);
  if (std::exchange(last_peer_, peer) != peer || consecutive_inline_ > kConsecutiveInlineMax) consecutive_inline_ = 0;
  return ++consecutive_inline_ <= kConsecutiveInlineMax;
}

bool PeerInbox::parse(std::size_t peer, FrameJob& job) {
  auto message = std::make_shared<v1::PeerMessage>();
  if (!message->ParseFromString(job.frame->bytes())) {
    punish_(peer, Error{Reason::MALFORMED, "frame", "the data from a peer cannot be parsed as a PeerMessage",
                        "The peer is faulty or runs an incompatible release."});
    return false;
  }
  job.message = std::move(message);
  return true;
}

bool PeerInbox::process(std::size_t peer, FrameJob& job) {
  if (!job.message && !parse(peer, job)) return true;
  if (envelopes_in(*job.message) != nullptr) {
    const auto done = open_envelopes(peer, job);
    if (!done) punish_(peer, done.error());
    return !done || *done;
  }
  auto input = open_without_envelopes(peer, job);
  if (!input)
    punish_(peer, input.error());
  else if (*input)
    core_queue_.add(peer, {job.frame, **std::move(input)});
  return true;
}

Result<EnvelopePtr> PeerInbox::open_or_find(const std::string& signed_bytes) {
  if (auto known = verified_cache_.find(envelope_id(signed_bytes))) return known;
  auto envelope = open_envelope(signed_bytes, parts_.chain_id);
  parts_.verified(1);
  if (envelope) verified_cache_.add(*envelope);
  return envelope;
}

// Verifies the next batch of the frame's envelopes, and returns true when all are done. Gossiped envelopes are
// delivered batch by batch, and a block only when it is complete. An envelope that needs newer rules is skipped without
// penalty, because this node is the outdated one (see core_rules.cc).
Result<bool> PeerInbox::open_envelopes(std::size_t peer, FrameJob& job) {
  const v1::PeerMessage& message = *job.message;
  if (message.has_block()) TRY(decode_block_leaf(message.block().record_leaf()));
  const auto& all = *envelopes_in(message);
  const auto count = static_cast<std::size_t>(all.size());
  for (const std::size_t end = std::min(job.opened + kEnvelopesPerTurn, count); job.opened < end;) {
    auto envelope = open_or_find(all[static_cast<int>(job.opened++)]);
    if (!envelope && may_need_newer_release(envelope.error())) {
      job.unreadable = true;
      continue;
    }
    TRY(envelope);
    job.envelopes.push_back(*std::move(envelope));
  }
  const bool done = job.opened == count;
  if (message.has_envelopes()) {
    core_queue_.add(peer, {job.frame, EnvelopesFrame{std::exchange(job.envelopes, {})}});
  } else if (done) {
    const auto& record = message.block().record_leaf();
    core_queue_.add(peer,
                    {job.frame, BlockFrame{block_digest(record), record, std::move(job.envelopes), job.unreadable}});
  }
  return done;
}

// Verifies a message that carries no envelopes. Returns nullopt for those that need not go to the core thread:
// checkpoint signatures, redundant certificates, and late responses to the snapshot download that created this node's
// store.
Result<std::optional<PeerInput>> PeerInbox::open_without_envelopes(std::size_t peer, const FrameJob& job) const {
  const v1::PeerMessage& message = *job.message;
  if (message.has_snapshot_offer() || message.has_state_chunk() || message.has_epoch_links()) return std::nullopt;
  if (message.has_cosigned_checkpoint()) {
    TRY_ASSIGN(auto vote, open_checkpoint(message.cosigned_checkpoint()));
    parts_.verified(2);  // the signature and the cosignature
    TRY(parts_.checkpoint(peer, vote));
    return std::nullopt;
  }
  const auto now = voters();
  if (const auto message_epoch = epoch_of(message); message_epoch && *message_epoch != now->epoch)
    return OtherEpochFrame{*message_epoch, job.frame, finalized_in(message),
                           *message_epoch > now->epoch ? own_vote_in(message) : std::nullopt};
  return open(message, *now);
}

// A peer echoes a node's votes only once, on connecting, when a node that has lost its data may be many epochs behind.
// That node knows no validators of the vote's epoch, but it can recognize its own signature.
std::optional<View> PeerInbox::own_vote_in(const v1::PeerMessage& message) const {
  if (!message.has_vote()) return std::nullopt;
  const auto vote = decode(message.vote().vote());
  if (!vote) return std::nullopt;
  parts_.verified(1);
  const bool is_own = verify_tagged(parts_.own_key, consensus::vote_tag(vote->kind),
                                    consensus::vote_payload(parts_.chain_id, *vote), vote->signature);
  return is_own ? std::optional(vote->view) : std::nullopt;
}

// A certificate of a decided view still goes to the core in two cases. If it costs no signature check, it shows how far
// its sender is. If it contradicts a known vote, it may prove equivocation (rule 19 of consensus/README.md).
bool PeerInbox::Voters::is_redundant(const consensus::QuorumCertificate& certificate) const {
  const bool is_decided = certificate.view.value > 0 && certificate.view.value <= final_view;
  return is_decided && votes.match(certificate) == VerifiedVotes::Match::kSomeUnknown;
}

Result<std::optional<PeerInput>> PeerInbox::open(const v1::PeerMessage& message, const Voters& voters) {
  TRY_ASSIGN(auto input, open_kind(message));
  const auto check = [&](const consensus::Message& checked) {
    return consensus::verify_message(checked, voters.epoch, voters.votes.validators(), voters.votes);
  };
  if (const auto* vote = std::get_if<consensus::VoteMessage>(&input)) TRY(check(*vote));
  // Recovery certificates are signed by root keys, which only the core can look up and verify.
  if (const auto* certificate = std::get_if<consensus::QuorumCertificate>(&input);
      certificate != nullptr && certificate->recovery_proof.empty()) {
    if (voters.is_redundant(*certificate)) return std::nullopt;
    TRY(check(*certificate));
  }
  if (const auto* request = std::get_if<consensus::QuorumCertificateRequest>(&input)) TRY(check(*request));
  if (const auto* proposal = std::get_if<ProposalFrame>(&input)) TRY(check(proposal->proposal));
  return std::optional(std::move(input));
}

}  // namespace kimberlite::runtime

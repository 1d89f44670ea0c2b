// Fuzzes a consensus replica with messages from three peers, one of which is Byzantine. Valid messages are reordered,
// delayed, edited, and signed again with the Byzantine key, and then pass through the node's inbox into the replica.
// The replica's invariants must hold, rejected messages must not reach it, only the honest blocks may become final, and
// only the Byzantine node may be accused.
//
// Input: the first byte sets whether the replica has pending work. Each message is then a byte that selects it, a
// control byte (see LLVMFuzzerTestOneInput), and the edits (edits.h).
//
// Not covered: messages that carry envelopes (block_fuzz.cc), later epochs, and restarts.
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <utility>
#include <variant>

#include "consensus/replica.h"
#include "edits.h"
#include "honest_history.h"
#include "inbox.h"
#include "node/runtime/peers/codec.h"

namespace {

using namespace kimberlite;
using namespace kimberlite::consensus;
using fuzz::HonestHistory;
using fuzz::kByzantine;
using fuzz::kSelf;

const HonestHistory& history() {
  static const HonestHistory all;
  return all;
}

/// A replica with a fake runtime that carries out each of its actions immediately.
class Node {
 public:
  explicit Node(bool has_work) : replica_(configuration(), {{chain_id(), {}, {}, {}}, {}, {}, {}, {}}) {
    for (const BlockRef& block : history().chain()) known_.emplace(block.digest, block);
    executed_.insert(chain_id());
    act(replica_.start(now_));
    step(WorkChanged{has_work});
  }

  void receive(ValidatorIndex from, runtime::PeerInput& input) {
    if (auto* proposal = std::get_if<runtime::ProposalFrame>(&input)) {
      // No node has these envelopes, so the block's verification never finishes.
      if (!proposal->envelope_ids.empty()) withheld_.insert(proposal->proposal.block.digest);
      step(Received{from, proposal->proposal});
    }
    if (auto* vote = std::get_if<VoteMessage>(&input)) step(Received{from, *vote});
    if (auto* certificate = std::get_if<QuorumCertificate>(&input)) step(Received{from, *certificate});
    if (auto* request = std::get_if<QuorumCertificateRequest>(&input)) step(Received{from, *request});
  }
  void advance_clock(std::int64_t time_ms) {
    now_ = TimeMs{now_.value + time_ms};
    step(Tick{});
  }

 private:
  static const Digest& chain_id() { return test::sample_network().chain_id; }
  static Config configuration() {
    static const SecretKey key = test::sample_key(1);
    static const Ed25519VoteSigner signer(chain_id(), key);
    return {chain_id(), Epoch{1}, chain_id(), test::sample_network().validators, kSelf, 1'000, &signer};
  }

  void step(Input input) {
    inputs_.push_back(std::move(input));
    while (!inputs_.empty()) {
      const Input next = std::move(inputs_.front());
      inputs_.pop_front();
      act(replica_.step(next, now_));
    }
  }

  void act(const Actions& actions) {
    KIMBERLITE_ASSERT(!actions.rolled_back, "no rollback is detected, because only this replica signs with its key");
    for (const Evidence& evidence : actions.evidence)
      KIMBERLITE_ASSERT(evidence.validator == kByzantine, "no honest validator is accused");
    for (const JournalRecord& record : actions.persist) {
      const std::string bytes = runtime::encode_record(record);
      const auto read = runtime::decode_record(record.sequence, bytes);
      KIMBERLITE_ASSERT(read && runtime::encode_record(*read) == bytes, "a journal record survives a round trip");
    }
    if (actions.build) build(*actions.build);
    for (const VerifyRequest& request : actions.verify) verify(request);
    for (const BlockRef& block : actions.finalized) commit(block);
    for (const FetchBlock& request : actions.fetch) fetch(request.digest);
    if (actions.catch_up) catch_up(*actions.catch_up);
    if (!actions.persist.empty()) inputs_.emplace_back(Durable{actions.persist.back().sequence});
  }

  void build(const BuildRequest& request) {
    KIMBERLITE_ASSERT(executed_.contains(request.parent.digest), "the parent block has been executed");
    const BlockRef block{block_digest(HonestHistory::record(request.parent, request.view, kSelf)),
                         request.parent.digest, Height{request.parent.height.value + 1}, request.view};
    inputs_.emplace_back(Built{request.view, block});
    execute(block);
  }

  void verify(const VerifyRequest& request) {
    const BlockRef& block = request.block;
    KIMBERLITE_ASSERT(executed_.contains(block.parent), "the parent block has been executed");
    if (withheld_.contains(block.digest)) return;
    const bool valid = !block.closes_epoch && block.height.value == height_of(block.parent) + 1;
    inputs_.emplace_back(Verified{request.view, block.digest, valid});
    if (valid) execute(block);
  }

  void fetch(const Digest& digest) {
    const auto found = known_.find(digest);
    KIMBERLITE_ASSERT(found != known_.end(), "an honest validator had every certified block");
    if (executed_.contains(digest)) return;
    if (!executed_.contains(found->second.parent)) fetch(found->second.parent);
    execute(found->second);
  }

  void execute(const BlockRef& block) {
    known_.emplace(block.digest, block);
    if (executed_.insert(block.digest).second) inputs_.emplace_back(BodyReady{block});
  }

  void commit(const BlockRef& block) {
    KIMBERLITE_ASSERT(final_ < history().chain().size() && history().chain()[final_] == block,
                      "the replica finalizes the same blocks as the honest validators, in the same order");
    ++final_;
  }

  void catch_up(const QuorumCertificate& finalization) {
    const BlockRef block = known_.at(finalization.block);
    KIMBERLITE_ASSERT(history().chain().at(block.height.value - 1) == block,
                      "the honest validators finalized this block");
    for (; final_ < block.height.value; ++final_) executed_.insert(history().chain()[final_].digest);
    inputs_.emplace_back(CaughtUp{block, finalization});
  }

  [[nodiscard]] std::uint64_t height_of(const Digest& block) const {
    return block == chain_id() ? 0 : known_.at(block).height.value;
  }

  TimeMs now_{1'000'000};
  Replica replica_;
  std::deque<Input> inputs_;
  std::map<Digest, BlockRef> known_;
  std::set<Digest> executed_;
  std::set<Digest> withheld_;
  std::size_t final_{};  ///< height of the last final block
};

void sign_again(v1::Vote& message) {
  auto vote = runtime::decode(message);
  if (!vote || vote->validator != kByzantine) return;
  HonestHistory::sign(*vote);
  runtime::encode(*vote, message);
}

/// Signs the edited message again with the Byzantine node's key. A proposal's vote is first updated to match its
/// record.
std::string signed_again(const std::string& bytes) {
  v1::PeerMessage message;
  if (!message.ParseFromString(bytes)) return bytes;
  if (message.has_vote()) sign_again(*message.mutable_vote()->mutable_vote());
  if (message.has_proposal()) {
    v1::Proposal& proposal = *message.mutable_proposal();
    proposal.mutable_vote()->set_block(std::string(block_digest(proposal.record_leaf()).view()));
    sign_again(*proposal.mutable_vote());
  }
  if (message.has_certificate()) {
    auto certificate = runtime::decode(message.certificate());
    for (std::size_t i = 0; certificate && i < certificate->validators.size(); ++i) {
      if (certificate->validators[i] != kByzantine) continue;
      Vote vote{certificate->kind, certificate->epoch, certificate->view, certificate->block, kByzantine, {}};
      HonestHistory::sign(vote);
      certificate->signatures[i] = vote.signature;
    }
    if (certificate) {
      message.clear_certificate();
      runtime::encode(*certificate, *message.mutable_certificate());
    }
  }
  return message.SerializeAsString();
}

constexpr std::size_t kMessagesMax = 64;
constexpr std::size_t kEditBytes = 3;

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  std::span<const std::uint8_t> left(data, size);
  if (left.empty()) return 0;
  Node node(left[0] % 2 == 1);
  left = left.subspan(1);
  fuzz::Inbox inbox;
  for (std::size_t count = 0; left.size() >= 2 && count < kMessagesMax; ++count) {
    std::string message = history().messages()[left[0] % history().messages().size()];
    const std::uint8_t how = left[1];  // 2 bits sender, 2 number of edits, 1 sign again, 3 delay
    const ValidatorIndex from = 1 + how % 4 % kByzantine;
    const std::size_t edits = std::min<std::size_t>((how >> 2U) % 4 * kEditBytes, left.size() - 2);
    message = fuzz::apply_edits(message, left.data() + 2, edits);
    if ((how >> 4U) % 2 == 1) message = signed_again(message);
    const std::int64_t pause = how >> 5U;
    if (pause > 0) node.advance_clock(pause * pause * 100);
    for (runtime::PeerInput& input : inbox.open(from, message)) node.receive(from, input);
    left = left.subspan(2 + edits);
  }
  return 0;
}

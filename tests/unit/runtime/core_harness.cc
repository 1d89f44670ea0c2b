#include "tests/unit/runtime/core_harness.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "node/runtime/peers/codec.h"
#include "proto/rules_features.h"

namespace kimberlite::runtime {

using consensus::ValidatorIndex;

CoreHarness::CoreHarness(std::uint64_t undecided_bytes_max, bool leader_connects, bool peers_send_status)
    : order_(network_.genesis().chain_id, validators().size()), self_(order_.leader(View{2})) {
  for (const Validator& validator : validators().all())
    keys_.push_back(*read_key_file(network_.configuration(validator.participant).key_file));
  const Configuration& configuration = network_.configuration(validators()[self_].participant);
  auto startup = prepare(configuration, wall_now_ms());
  EXPECT_TRUE(startup) << (startup ? "" : startup.error().to_string());
  store_ = std::move(startup->store);
  const auto later = [this](whole_node::Task task) { tasks_.push_back(std::move(task)); };
  // After reconnect_with_new_key(), a peer's key is no longer the one in validators().
  const auto index = [this](const PublicKey& peer) {
    const auto key = std::ranges::find(keys_, peer, &SecretKey::public_key);
    EXPECT_TRUE(key != keys_.end()) << "the node addresses a key that no peer has";
    return static_cast<ValidatorIndex>(key - keys_.begin());
  };
  process_ = std::make_unique<whole_node::Process>(
      whole_node::ProcessOptions{.genesis = network_.genesis(),
                                 .key = keys_[self_],
                                 .known_keys = {},
                                 .delta_ms = kDeltaMs,
                                 .heartbeat_ms = 3'600'000,
                                 .snapshots_folder = configuration.data_dir / "snapshots",
                                 .snapshot_every_blocks = 0,
                                 .undecided_blocks_max = kTreeBlocksMax,
                                 .undecided_bytes_max = undecided_bytes_max},
      whole_node::DiskContents{store_.get(), std::move(startup->journal), startup->follower_reason},
      whole_node::Process::Hooks{
          .worker = later,
          .journal = later,
          .store = later,
          .committed = [](const auto&) {},
          .punish = [this, index](const PublicKey& peer, const Error&) { punished_.push_back(index(peer)); },
          .send =
              [this, index](const PublicKey& peer, net::Priority, const auto& bytes) {
                EXPECT_TRUE(sent_.emplace_back(index(peer), v1::PeerMessage()).second.ParseFromString(*bytes));
              },
          .on_peers_changed = [] {},
          .backlog = [this, index](const PublicKey& peer,
                                   net::Priority) { return is_congested_.at(index(peer)) ? 1U : 0U; }});
  process_->start();
  for (ValidatorIndex peer = 0; peer < keys_.size(); ++peer) {
    if (peer == self_ || (!leader_connects && peer == leader(View{1}))) continue;
    core().peer_connected(*process_->network().index_of(keys_[peer].public_key()),
                          {.software = "test", .rules = kNewestRulesVersion});
    settle();
    if (peers_send_status) send_voting_status_from(peer);
  }
  EXPECT_EQ(core().status().votes, peers_send_status);
}

ValidatorIndex CoreHarness::bystander() const {
  ValidatorIndex peer = 0;
  while (peer == self_ || peer == leader(View{1})) ++peer;
  return peer;
}

void CoreHarness::settle() {
  for (process_->poll(); !tasks_.empty(); process_->poll())
    for (auto tasks = std::exchange(tasks_, {}); !tasks.empty(); tasks.pop_front()) tasks.front()();
}

void CoreHarness::send_from(ValidatorIndex peer, const v1::PeerMessage& message) {
  process_->receive(keys_[peer].public_key(), std::make_shared<const std::string>(message.SerializeAsString()));
  settle();
}

void CoreHarness::send_voting_status_from(ValidatorIndex peer) {
  v1::PeerMessage message;
  message.mutable_standing()->set_votes(true);
  send_from(peer, message);
}

std::optional<ledger::Refusal> CoreHarness::submit(const EnvelopePtr& envelope) {
  const auto refusal = std::make_shared<std::optional<ledger::Refusal>>();
  core().submit(envelope, NodeClock::now() + std::chrono::hours(1), [refusal](const SubmitResult& result) {
    if (result.outcome == Outcome::kRefused) *refusal = result.refusal;
  });
  settle();
  return *refusal;
}

void CoreHarness::disconnect(ValidatorIndex peer) {
  core().peer_disconnected(*process_->network().index_of(keys_[peer].public_key()),
                           {Reason::UNAVAILABLE, "", "closed"});
}

void CoreHarness::reconnect(ValidatorIndex peer) {
  disconnect(peer);
  core().peer_connected(*process_->network().index_of(keys_[peer].public_key()),
                        {.software = "test", .rules = kNewestRulesVersion});
  settle();
}

void CoreHarness::reconnect_with_new_key(ValidatorIndex peer, Height height, Epoch epoch) {
  disconnect(peer);
  keys_[peer] = SecretKey::generate();
  new_keys_.insert_or_assign(validators()[peer].participant, keys_[peer].public_key());
  core().configure_peers({}, new_keys_);
  core().peer_connected(*process_->network().index_of(keys_[peer].public_key()),
                        {.software = "test", .final_height = height.value});
  v1::PeerMessage request;
  request.mutable_certificate_request()->set_epoch(epoch.value);
  request.mutable_certificate_request()->set_from_view(1);
  send_from(peer, request);
}

void CoreHarness::advance(std::int64_t ms) {
  constexpr std::int64_t kStepMs = 10;
  for (std::int64_t passed = 0; passed < ms; passed += kStepMs) {
    time_.advance(kStepMs);
    settle();
  }
}

std::vector<v1::PeerMessage> CoreHarness::sent_to(ValidatorIndex peer, v1::PeerMessage::KindCase kind) const {
  std::vector<v1::PeerMessage> messages;
  for (const auto& [to, message] : sent_)
    if (to == peer && message.kind_case() == kind) messages.push_back(message);
  return messages;
}

std::vector<v1::PeerMessage::KindCase> CoreHarness::kinds_sent_to(ValidatorIndex peer) const {
  std::vector<v1::PeerMessage::KindCase> kinds;
  for (const auto& [to, message] : sent_)
    if (to == peer) kinds.push_back(message.kind_case());
  return kinds;
}

bool CoreHarness::advance_until(const std::function<bool()>& condition) {
  constexpr std::int64_t kStepMs = 50;
  for (std::int64_t passed = 0; passed < 100 * kDeltaMs && !condition(); passed += kStepMs) {
    time_.advance(kStepMs);
    settle();
  }
  return condition();
}

ExecutedPtr CoreHarness::build(const BlockTemplate& what, const std::vector<EnvelopePtr>& envelopes) const {
  Execution builder(network_.genesis().chain_id, validators().digest(), store_->snapshot());
  auto block =
      builder.build(builder.newest(), what, envelopes, true,
                    [](const EnvelopePtr&, const ledger::Refusal& why) { ADD_FAILURE() << why.message.text(); });
  return block;
}

consensus::Vote CoreHarness::vote(consensus::VoteKind kind, View view, const Digest& block, ValidatorIndex by) const {
  consensus::Vote vote{kind, Epoch{1}, view, block, by, {}};
  vote.signature = consensus::Ed25519VoteSigner(network_.genesis().chain_id, keys_[by]).sign(vote);
  return vote;
}

v1::PeerMessage CoreHarness::proposal(const BlockHeader& header, const std::vector<EnvelopePtr>& envelopes) const {
  v1::PeerMessage message;
  auto& out = *message.mutable_proposal();
  out.set_record_leaf(encode_block_leaf(header));
  for (const auto& envelope : envelopes) out.add_envelope_ids(std::string(envelope->id().view()));
  encode(vote(consensus::VoteKind::kNotarize, header.view, block_digest(out.record_leaf()), leader(header.view)),
         *out.mutable_vote());
  return message;
}

v1::PeerMessage CoreHarness::certificate(consensus::VoteKind kind, View view, const Digest& block,
                                         Height height) const {
  consensus::QuorumCertificate certificate{kind, Epoch{1}, view, block, height, {}, {}};
  for (ValidatorIndex peer = 0; peer < keys_.size(); ++peer) {
    if (peer == self_) continue;
    certificate.validators.push_back(peer);
    certificate.signatures.push_back(vote(kind, view, block, peer).signature);
  }
  v1::PeerMessage message;
  encode(certificate, *message.mutable_certificate());
  return message;
}

std::optional<std::pair<ValidatorIndex, v1::PeerMessage>> CoreHarness::last_sent(v1::PeerMessage::KindCase kind) const {
  const auto newest = std::find_if(sent_.rbegin(), sent_.rend(),
                                   [kind](const auto& message) { return message.second.kind_case() == kind; });
  return newest == sent_.rend() ? std::nullopt : std::optional(*newest);
}

bool CoreHarness::voted_for(const Digest& block) const {
  return std::ranges::any_of(sent_, [&](const auto& message) {
    const v1::Vote& vote = message.second.vote().vote();
    return vote.kind() == v1::VOTE_KIND_NOTARIZE && vote.block() == block.view();
  });
}

std::uint64_t CoreHarness::refused(Reason reason) {
  const std::string sample =
      "kimberlite_peer_messages_refused_total{reason=\"" + std::string(reason_name(reason)) + "\"} ";
  const std::string page = process_->metrics().text({});
  const std::size_t at = page.find(sample);
  return at == std::string::npos ? 0 : std::stoull(page.substr(at + sample.size()));
}

}  // namespace kimberlite::runtime

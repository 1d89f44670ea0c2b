#include "tests/simulation/whole_node/byzantine/byzantine_node.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/peers/codec.h"
#include "tests/simulation/whole_node/byzantine/behaviours.h"

namespace kimberlite::whole_node {

using consensus::ValidatorIndex;
using consensus::VoteKind;
using simulation::Fault;

namespace {

using BehaviourFactory = BehaviourPtr (*)(ByzantineContext&);
constexpr BehaviourFactory kCovertBehaviours[] = {double_votes,  withholding,  selective_sending, silence,
                                                  replays,       claims,       other_epochs,      floods,
                                                  bad_proposals, bad_envelopes};
constexpr BehaviourFactory kOvertBehaviours[] = {forgery,      bad_certificates,  false_ranges,
                                                 false_blocks, false_checkpoints, rubbish};

// The probability that a Byzantine node has each behaviour.
constexpr std::uint64_t kEquivocatesPerMille = 500;
constexpr std::uint64_t kCovertPerMille = 300;
constexpr std::uint64_t kFalseSnapshotsPerMille = 600;
// The probability that it has any behaviours that get it disconnected, and then the probability of each one.
constexpr std::uint64_t kAnyOvertPerMille = 500;
constexpr std::uint64_t kOvertPerMille = 500;
// The possible probabilities that a sent or received message triggers an injected one.
constexpr std::uint64_t kInjectsPerMille[] = {5, 30, 150};
constexpr std::uint64_t kHeightsAhead[] = {1, 20, 1'000'000};

}  // namespace

ByzantineNode::ByzantineNode(ByzantineEnvironment environment, NodeId id, Coalition& coalition)
    : context_(std::move(environment), id), coalition_(coalition) {
  coalition_.join(context_);
  draw_behaviours();
}

void ByzantineNode::draw_behaviours() {
  simulation::Random& random = context_.random();
  injects_per_mille_ = kInjectsPerMille[random.below(std::size(kInjectsPerMille))];
  false_heights_per_mille_ = random.chance(200) ? 500 : 0;
  if (context_.environment().forges_ranges) behaviours_.push_back(false_ranges(context_));
  if (context_.environment().idle) behaviours_.push_back(idleness(context_));
  if (random.chance(kEquivocatesPerMille)) behaviours_.push_back(equivocation(context_, coalition_));
  for (const BehaviourFactory make : kCovertBehaviours)
    if (random.chance(kCovertPerMille)) behaviours_.push_back(make(context_));
  const ByzantineEnvironment& environment = context_.environment();
  if (environment.snapshots && (environment.forges_snapshots || random.chance(kFalseSnapshotsPerMille)))
    behaviours_.push_back(false_snapshots(context_));
  if (!random.chance(kAnyOvertPerMille)) return;
  for (const BehaviourFactory make : kOvertBehaviours)
    if (random.chance(kOvertPerMille)) behaviours_.push_back(make(context_));
}

void ByzantineNode::parse(const FrameBytes& frame) {
  if (parsed_ == frame) return;
  parsed_ = frame;
  message_ = std::make_unique<v1::PeerMessage>();
  message_->ParseFromString(*frame);
}

void ByzantineNode::remember_vote() {
  if (!message_->has_vote() && !message_->has_proposal()) return;
  const auto vote = runtime::decode(message_->has_vote() ? message_->vote().vote() : message_->proposal().vote());
  if (!vote) return;
  own_votes_.emplace(vote->kind, vote->epoch, vote->view, vote->block);
  context_.observe_view(vote->epoch, vote->view);
}

void ByzantineNode::send(const PublicKey& to, const FrameBytes& frame) {
  parse(frame);
  remember_vote();
  if (!coalition_.active) return context_.send(to, frame);
  const OutgoingMessage outgoing{to, frame, *message_};
  const bool taken =
      std::ranges::any_of(behaviours_, [&](const auto& behaviour) { return behaviour->intercept(outgoing); });
  if (!taken) context_.send(to, frame);
  maybe_inject(injects_per_mille_);
}

void ByzantineNode::maybe_inject(std::uint64_t per_mille) {
  if (behaviours_.empty() || !context_.random().chance(per_mille)) return;
  behaviours_[context_.random().below(behaviours_.size())]->inject();
}

FrameBytes ByzantineNode::on_receive(const PublicKey& from, FrameBytes frame) {
  parse(frame);
  if (message_->has_certificate() && !coalition_.has(context_.environment().participants.owner(from)))
    context_.observe_view(Epoch{message_->certificate().epoch()}, View{message_->certificate().view()});
  if (!coalition_.active) return strip_forged_votes(std::move(frame));
  for (const auto& behaviour : behaviours_) behaviour->on_receive(from, frame, *message_);
  maybe_inject(injects_per_mille_ / 4);
  return strip_forged_votes(std::move(frame));
}

/// Removes votes that were forged with this node's key from an incoming frame. The honest node would take them as a
/// sign of a rolled-back disk, and stop voting.
FrameBytes ByzantineNode::strip_forged_votes(FrameBytes frame) const {
  if (message_->has_vote()) {
    const auto vote = runtime::decode(message_->vote().vote());
    const bool ours = vote && context_.validator_index(vote->epoch) == vote->validator;
    return ours && !own_votes_.contains({vote->kind, vote->epoch, vote->view, vote->block}) ? nullptr : frame;
  }
  if (!message_->has_certificate()) return frame;
  auto certificate = runtime::decode(message_->certificate());
  const auto place = certificate ? context_.validator_index(certificate->epoch) : std::nullopt;
  if (!place) return frame;
  const auto ours = std::ranges::find(certificate->validators, *place);
  if (ours == certificate->validators.end() ||
      own_votes_.contains({certificate->kind, certificate->epoch, certificate->view, certificate->block}))
    return frame;
  const ValidatorSet* voters = context_.environment().log.voters(certificate->epoch);
  // The certificate needs the forged vote. Once the coalition is inactive, deliver it anyway: it may be the only one,
  // and a node that stops voting is better than one that requests it forever.
  if (certificate->validators.size() <= voters->quorum_size()) return coalition_.active ? nullptr : frame;
  certificate->signatures.erase(certificate->signatures.begin() + (ours - certificate->validators.begin()));
  certificate->validators.erase(ours);
  v1::PeerMessage message;
  runtime::encode(*certificate, *message.mutable_certificate());
  return std::make_shared<const std::string>(message.SerializeAsString());
}

std::uint64_t ByzantineNode::advertised_height(std::uint64_t height) {
  if (!coalition_.active || !context_.random().chance(false_heights_per_mille_)) return height;
  context_.count(Fault::kFalseHeight);
  if (context_.random().chance(300)) return 0;
  return height + kHeightsAhead[context_.random().below(std::size(kHeightsAhead))];
}

}  // namespace kimberlite::whole_node

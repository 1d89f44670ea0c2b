#include "tests/simulation/whole_node/disaster.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/rescue.pb.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"

namespace kimberlite::whole_node {

using simulation::Fault;
using simulation::Violation;

namespace {

constexpr std::uint64_t kDisasterDraw = 2301;
constexpr std::uint64_t kDisasterPerMille = 100;
constexpr std::uint64_t kFallBehindDraw = 2302;
constexpr std::uint64_t kFallBehindPerMille = 500;
/// Certificates that are submitted while the survivors are stopped.
constexpr int kCertificatesMissed = 3;
/// The probability that a lost node's disk is really destroyed, and the probability that its participant registers a
/// new node even if it is not.
constexpr std::uint64_t kDestroyedPerMille = 600;
constexpr std::uint64_t kGivenUpPerMille = 300;
/// The longest that an operator takes for one step, in multiples of delta_ms.
constexpr std::int64_t kStepDeltas = 20;
/// Attempts before all links and clocks are repaired (a survivor may need to catch up), and attempts before the
/// recovery counts as impossible.
constexpr int kAttemptsInBadTimes = 10;
constexpr int kAttemptsMax = 60;

}  // namespace

Disaster::Disaster(Deployment& deployment, std::uint64_t seed)
    : deployment_(deployment),
      random_(simulation::mix(seed, kDisasterDraw)),
      survivors_fall_behind_(simulation::Random(simulation::mix(seed, kFallBehindDraw)).chance(kFallBehindPerMille)) {}

bool Disaster::is_drawn() {
  return random_.chance(kDisasterPerMille);
}

void Disaster::strike() {
  if (!choose()) return;
  deployment_.world.faults.add(Fault::kQuorumLost);
  if (survivors_fall_behind_) let_survivors_fall_behind();
  lose_others();
  // Repeat if the nodes had already certified the epoch's last block themselves, because that block names no new node.
  while (!end_epoch()) {
  }
}

bool Disaster::end_epoch() {
  std::optional<std::string> proposal;
  wait_until([&] { return (proposal = propose()).has_value(); });
  const auto copies = sign(*proposal);
  for (std::uint64_t steps = random_.below(4); steps > 0; --steps) wait();
  const BlockHeader last = carry_out(copies);
  for (const NodeId id : survivors_)
    if (id != proposer_) install_key(id);
  // The proposer must not be lost until the other survivors have the recovery block.
  last_error_ = {};
  wait_until([&] {
    if (last.is_recovery) deployment_.start_all();
    return std::ranges::all_of(
        survivors_, [&](NodeId id) { return !is_validator(id) || deployment_.oracle.reported_by(id) >= last.height; });
  });
  install_key(proposer_);  // Done last, because no peer would have accepted a key that it did not know yet.
  return last.is_recovery;
}

bool Disaster::is_validator(NodeId id) const {
  const auto& voters = deployment_.oracle.log().newest_voters().validators.all();
  return std::ranges::contains(voters, deployment_.participants.code(id), &Validator::participant);
}

void Disaster::wait_until(const std::function<bool()>& done) {
  for (int attempts = 0; !done(); ++attempts) {
    if (attempts == kAttemptsMax)
      throw Violation("L1",
                      "no node can propose a recovery: " + last_error_.to_string() + deployment_.describe_nodes());
    if (attempts == kAttemptsInBadTimes) {
      deployment_.world.restore_all();
      deployment_.correct_clocks();
      deployment_.connect_all();
    }
    for (const NodeId id : survivors_)
      if (!deployment_.up(id)) deployment_.start(id);
    wait();
  }
}

bool Disaster::choose() {
  const ValidatorSet& voters = deployment_.oracle.log().newest_voters().validators;
  for (const Validator& validator : voters.all()) {
    const NodeId id = deployment_.participants.id_of(validator.participant);
    Node& node = deployment_.node(id);
    const bool whole = deployment_.honest(id) && !deployment_.impaired().contains(id) && !node.joining() &&
                       node.disk().has_store() && node.configured_key() == validator.key &&
                       deployment_.oracle.reported_by(id).value > 0;
    (whole ? survivors_ : lost_).push_back(id);
  }
  // The product's threshold is used only to set up the worst case that it accepts. The oracle checks the outcome
  // independently.
  const std::size_t least = recovery_threshold(voters.size());
  if (survivors_.size() < least || voters.size() < 2 * least) return false;
  for (std::size_t i = survivors_.size(); i > 1; --i) std::swap(survivors_[i - 1], survivors_[random_.below(i)]);
  const std::size_t most = std::min(survivors_.size(), voters.size() - least);
  const bool too_few = deployment_.setting.broken == Broken::kTooFewStatements;
  const std::size_t count = too_few ? least - 1 : least + random_.below(most - least + 1);
  lost_.insert(lost_.end(), survivors_.begin() + static_cast<std::ptrdiff_t>(count), survivors_.end());
  survivors_.resize(count);
  return true;
}

void Disaster::let_survivors_fall_behind() {
  for (const NodeId id : survivors_)
    if (deployment_.up(id)) deployment_.crash(id);
  for (const NodeId id : lost_)
    if (!deployment_.up(id)) deployment_.start(id);
  deployment_.world.restore_all();
  deployment_.connect_all();
  for (int i = 0; i < kCertificatesMissed; ++i) wait();
}

std::string Disaster::empty_statement() const {
  const ledger::VotingSet& voters = deployment_.oracle.log().newest_voters();
  const auto& all = voters.validators.all();
  const auto lost = std::ranges::find_if(all, [this](const Validator& validator) {
    return !std::ranges::contains(survivors_, deployment_.participants.id_of(validator.participant));
  });
  v1::Testimony statement;
  statement.set_chain_id(std::string(deployment_.participants.genesis().chain_id.view()));
  statement.set_epoch(voters.epoch.value);
  statement.set_validator(static_cast<std::uint32_t>(lost - all.begin()));
  const Signature signature = deployment_.participants.secret(lost->key).sign_tagged(
      kRecoveryStatementTag, recovery_statement_payload(statement));
  statement.set_signature(std::string(signature.view()));
  return serialize_canonical(statement);
}

void Disaster::lose_others() {
  const TimeMs now = deployment_.time.true_wall_ms();
  const NodeId first = *std::ranges::find_if(lost_, [this](NodeId id) { return deployment_.honest(id); });
  for (const NodeId id : lost_) {
    if (deployment_.up(id)) deployment_.crash(id);
    const bool honest = deployment_.honest(id);
    const bool returns = !honest || deployment_.setting.broken == Broken::kLostFenceRecord;
    if (!returns && random_.chance(kDestroyedPerMille)) {
      registrations_.emplace(id, deployment_.participants.register_node(id, deployment_.destroy_disk(id), now));
      continue;
    }
    if (id == first || (honest && random_.chance(kGivenUpPerMille)))
      registrations_.emplace(id, deployment_.participants.register_node(id, deployment_.participants.new_key(id), now));
    deployment_.world.after(random_.between(0, 4 * kStepDeltas * deployment_.delta_ms()),
                            [this, id] { deployment_.start(id); });
  }
}

template <typename What>
auto Disaster::while_stopped(NodeId id, const What& what) {
  Node& node = deployment_.node(id);
  if (node.up()) node.stop();
  const PublicKey key = node.configured_key();
  const DiskContents contents = node.disk().open(key);
  return what(runtime::StoppedNode{deployment_.participants.genesis(), deployment_.participants.code(id),
                                   deployment_.participants.secret(key), *contents.store, contents.journal.get(),
                                   contents.follower_reason});
}

void Disaster::collect_statement(NodeId id, std::vector<std::string>& files) {
  const bool forgets = deployment_.setting.broken == Broken::kLostFenceRecord;
  Disk& disk = deployment_.node(id).disk();
  auto result = while_stopped(id, [&](const runtime::StoppedNode& node) {
    const JournalImage* const votes = disk.journal(node.key.public_key());
    const std::string before = forgets && votes != nullptr ? votes->bytes : "";
    auto statement = runtime::make_recovery_statement(node, {.now = deployment_.time.true_wall_ms(), .new_key = true});
    if (!before.empty()) disk.journal(node.key.public_key())->bytes = before;
    return statement;
  });
  if (result)
    files.push_back(std::move(result->bytes));
  else
    deployment_.world.note(id, 0, [&] { return "HAS NO WORD: " + result.error().to_string(); });
}

std::optional<std::string> Disaster::propose() {
  std::vector<std::string> files;
  for (const auto& [id, registration] : registrations_)
    if (is_validator(id)) files.push_back(registration);
  if (deployment_.setting.broken == Broken::kTooFewStatements) files.push_back(empty_statement());
  Height longest;
  for (const NodeId id : survivors_) {
    if (!is_validator(id)) continue;  // This participant withdrew before the disaster.
    collect_statement(id, files);
    const Height own = while_stopped(id, [](const auto& node) { return node.store.snapshot()->tip().height; });
    if (own >= longest) proposer_ = id;
    longest = std::max(longest, own);
  }
  auto proposal = while_stopped(proposer_, [&](const runtime::StoppedNode& node) {
    return runtime::propose_recovery(node, deployment_.time.true_wall_ms(), files);
  });
  for (const NodeId id : survivors_)
    if (id != proposer_) deployment_.start(id);
  if (proposal) return std::move(proposal->bytes);
  last_error_ = proposal.error();
  return std::nullopt;
}

// Has a random quorum of participants sign the proposal, and returns one signed copy from each.
std::vector<std::string> Disaster::sign(const std::string& proposal) {
  v1::RescueProposal unsigned_copy;
  KIMBERLITE_ASSERT(parse_strict(proposal, unsigned_copy, kRecoveryFileLimits), "a proposal parses");
  const auto plan = check_recovery_proposal(deployment_.participants.genesis(), unsigned_copy);
  KIMBERLITE_ASSERT(plan, "a newly created proposal is valid");
  std::vector<std::uint32_t> signers(plan->voters().size());
  for (std::uint32_t i = 0; i < signers.size(); ++i) signers[i] = i;
  for (std::size_t i = signers.size(); i > 1; --i) std::swap(signers[i - 1], signers[random_.below(i)]);
  signers.resize(plan->voters().quorum_size());
  std::vector<std::string> copies;
  for (const std::uint32_t signer : signers) {
    v1::RescueProposal copy = unsigned_copy;
    v1::RootSignature& signature = *copy.add_signatures();
    signature.set_validator(signer);
    const NodeId id = deployment_.participants.id_of(plan->voters()[signer].participant);
    signature.set_signature(std::string(deployment_.participants.sign_recovery(id, *plan).view()));
    copies.push_back(copy.SerializeAsString());
  }
  return copies;
}

BlockHeader Disaster::carry_out(const std::vector<std::string>& signed_copies) {
  const auto done = while_stopped(
      proposer_, [&](const runtime::StoppedNode& node) { return runtime::apply_recovery(node, signed_copies, false); });
  if (!done) throw Violation("L1", "a signed recovery could not be carried out: " + done.error().to_string());
  deployment_.world.note(proposer_, done->last.height.value, [&] {
    return std::string("ENDS the epoch with ") +
           (done->last.is_recovery ? "new nodes" : "the block that its nodes had made");
  });
  deployment_.start(proposer_);
  return done->last;
}

// Restarts the node with its key in the newest validator set. Ending the epoch may have registered that key, and the
// old key's votes are no longer needed.
void Disaster::install_key(NodeId id) {
  const auto& voters = deployment_.oracle.log().newest_voters().validators.all();
  const auto slot = std::ranges::find(voters, deployment_.participants.code(id), &Validator::participant);
  Node& node = deployment_.node(id);
  if (slot == voters.end() || node.configured_key() == slot->key) return;
  if (node.up()) node.stop();
  node.set_key(slot->key);
  deployment_.start(id);
}

void Disaster::wait() {
  deployment_.submit_certificate();
  deployment_.run_for(random_.between(0, kStepDeltas * deployment_.delta_ms()));
}

}  // namespace kimberlite::whole_node

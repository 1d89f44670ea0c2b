#include "node/runtime/core/recovery_conflicts.h"

#include <algorithm>

#include <absl/strings/str_join.h>

#include "consensus/messages.h"
#include "kimberlite/v1/rescue.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/membership/signing_key.h"
#include "node/ledger/rules.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/transaction.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/peers/membership.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {
namespace {

v1::QuorumCertificate message_of(const consensus::QuorumCertificate& certificate) {
  v1::QuorumCertificate message;
  encode(certificate, message);
  return message;
}

/// Logs the participants whose root keys signed two different recoveries of one epoch.
void log_double_signers(const ValidatorSet& voters, const consensus::QuorumCertificate& ours,
                        const consensus::QuorumCertificate& other) {
  std::vector<std::string> both;
  for (const auto signer : other.validators)
    if (std::ranges::contains(ours.validators, signer)) both.push_back(voters[signer].participant);
  log_event(Level::kError, "epoch_ended_twice",
            {{"epoch", other.epoch.value}, {"signed_both", absl::StrJoin(both, " ")}});
}

}  // namespace

Digest epoch_began_on(const GenesisDocument& genesis, const storage::Snapshot& state, Epoch epoch) {
  if (epoch.value <= 1) return genesis.chain_id;
  const auto link = state.epoch_link(Epoch{epoch.value - 1});
  KIMBERLITE_ASSERT(link, "the store has a link for every completed epoch");
  return finalization_of_link(*link).block;
}

void RecoveryConflicts::restore(const std::vector<StoredConflict>& stored) {
  for (const StoredConflict& one : stored) {
    v1::RecoveryConflict conflict;
    if (!conflict.ParseFromString(one.bytes)) continue;
    const auto recovery = decode(conflict.recovery());
    const auto final_block = Digest::from_bytes(conflict.final_block());
    if (recovery && final_block) add(*recovery, *final_block, one.dismissed);
  }
}

bool RecoveryConflicts::has_reached(Epoch epoch) const {
  return epoch.value >= 1 && epoch <= parts_.execution.final_voters().epoch;
}

Result<ExpectedLastBlock> RecoveryConflicts::verify(const consensus::QuorumCertificate& recovery) const {
  const storage::Snapshot& state = parts_.execution.final_state();
  const ValidatorSet voters = validators_of(parts_.genesis, state, recovery.epoch);
  return verify_recovery_certificate(
      {parts_.genesis.chain_id, voters, recovery.epoch, epoch_began_on(parts_.genesis, state, recovery.epoch)},
      message_of(recovery));
}

bool RecoveryConflicts::is_contradicted(const Digest& recovery) const {
  return std::ranges::any_of(conflicts_, [&](const Conflict& known) {
    return known.recovery == recovery && parts_.execution.final_state().height_of(known.final_block);
  });
}

Result<std::optional<ExpectedLastBlock>> RecoveryConflicts::examine_recovery(
    const consensus::QuorumCertificate& recovery) {
  const storage::Snapshot& state = parts_.execution.final_state();
  if (!has_reached(recovery.epoch) || state.height_of(recovery.block) || is_contradicted(recovery.block))
    return std::nullopt;
  TRY_ASSIGN(auto end, verify(recovery));
  const storage::Tip& tip = state.tip();
  // If the recovery builds on a longer log, only catching up can show whether the local log is a prefix of it.
  const bool may_continue =
      tip.block == end.parent || (tip.height < end.base.height && tip.log_size < end.base.log_size());
  if (may_continue && !state.epoch_link(recovery.epoch)) return end;
  record_own(recovery);
  return std::nullopt;
}

void RecoveryConflicts::record_divergence(const consensus::QuorumCertificate& recovery) {
  if (!is_contradicted(recovery.block)) record_own(recovery);
}

// Records a conflict between the recovery and the local log. The conflict names one local block: the last block of the
// recovery's epoch if that epoch has ended locally, and otherwise the newest final block.
void RecoveryConflicts::record_own(const consensus::QuorumCertificate& recovery) {
  const storage::Snapshot& state = parts_.execution.final_state();
  if (const auto link = state.epoch_link(recovery.epoch)) {
    const auto ours = finalization_of_link(*link);
    if (!ours.recovery_proof.empty())
      log_double_signers(validators_of(parts_.genesis, state, recovery.epoch), ours, recovery);
    return record(recovery, ours.block, ours);
  }
  const auto newest = decode_certificate(parts_.store.finalization());
  record(recovery, state.tip().block, newest ? std::optional(*newest) : std::nullopt);
}

void RecoveryConflicts::examine_finalization(const consensus::QuorumCertificate& finalization) {
  const storage::Snapshot& state = parts_.execution.final_state();
  const auto link = state.epoch_link(finalization.epoch);
  if (!link || finalization.kind != consensus::VoteKind::kFinalize || state.height_of(finalization.block)) return;
  const auto recovery = finalization_of_link(*link);
  if (recovery.recovery_proof.empty() || std::ranges::contains(conflicts_, recovery.block, &Conflict::recovery)) return;
  const ValidatorSet voters = validators_of(parts_.genesis, state, finalization.epoch);
  if (consensus::verify_message(finalization, finalization.epoch, voters.size(),
                                consensus::Ed25519VoteVerifier(parts_.genesis.chain_id, voters)))
    record(recovery, finalization.block, finalization);
}

// Returns true if a quorum of the recovery's signers have root keys that are neither revoked nor expired today. The
// certificate only proves that the keys were valid at the block on which the recovery builds, which may be years old.
// Keys that were revoked since then, perhaps after a theft, must not be able to halt a node.
bool RecoveryConflicts::signers_are_current(const consensus::QuorumCertificate& recovery) const {
  const storage::Snapshot& state = parts_.execution.final_state();
  const ledger::Transaction records(state);
  const TimeMs now = ledger::ledger_time(state, state.tip().block_time_ms);
  const std::uint32_t rules_version = ledger::newest_rules(state).number();
  const auto current = std::ranges::count_if(recovery_signers(message_of(recovery)), [&](const Validator& signer) {
    const auto record = ledger::key_in_force(records, signer.key, signer.participant, now, rules_version);
    return record || (record.error().reason != Reason::KEY_REVOKED && record.error().reason != Reason::KEY_EXPIRED);
  });
  return std::cmp_greater_equal(current, validators_of(parts_.genesis, state, recovery.epoch).quorum_size());
}

bool RecoveryConflicts::must_halt(const consensus::QuorumCertificate& recovery, const Digest& final_block) const {
  return !halted_by_ && parts_.execution.final_state().height_of(final_block) && has_reached(recovery.epoch) &&
         verify(recovery) && signers_are_current(recovery);
}

void RecoveryConflicts::record(const consensus::QuorumCertificate& recovery, const Digest& final_block,
                               const std::optional<consensus::QuorumCertificate>& finalization) {
  if (conflicts_.size() >= kRecoveryConflictsMax && !must_halt(recovery, final_block)) return;
  v1::RecoveryConflict conflict;
  encode(recovery, *conflict.mutable_recovery());
  conflict.set_final_block(std::string(final_block.view()));
  if (finalization) encode(*finalization, *conflict.mutable_finalization());
  conflict.set_checkpoint(parts_.store.checkpoint());
  if (parts_.keep) parts_.keep(serialize_canonical(conflict));
  add(recovery, final_block, false);
}

void RecoveryConflicts::add(const consensus::QuorumCertificate& recovery, const Digest& final_block, bool dismissed) {
  const auto height = parts_.execution.final_state().height_of(final_block);
  const bool halts = !dismissed && must_halt(recovery, final_block);
  std::string warning = "the recovery " + recovery.block.hex() + " of epoch " + std::to_string(recovery.epoch.value);
  if (!height) {
    warning += " discarded the final block " + final_block.hex();
  } else {
    warning += " contradicts this node's final block " + std::to_string(height->value);
    if (!halts && !halted_by_)
      warning += ", but the node ignores it because root keys that signed it were revoked or have expired";
  }
  if (halts) warning = "this node is halted: " + warning;
  warning += ". Follow \"A recovery conflicts with a final block\" in manual/operations/disaster-recovery.md";
  conflicts_.push_back({recovery.block, final_block, warning, dismissed});
  if (dismissed) return;
  log_event(Level::kError, "recovery_conflict", {{"epoch", recovery.epoch.value}, {"why", warning}});
  if (!halts) return;
  halted_by_ = recovery;
  halt_reason_ = std::move(warning);
  parts_.halt();
}

std::vector<std::string> RecoveryConflicts::warnings() const {
  std::vector<std::string> warnings;
  for (const Conflict& conflict : conflicts_)
    if (!conflict.dismissed) warnings.push_back(conflict.warning);
  return warnings;
}

}  // namespace kimberlite::runtime

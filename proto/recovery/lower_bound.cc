#include "proto/recovery/lower_bound.h"

#include <optional>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/civil_time.h"
#include "proto/base/text_file.h"
#include "proto/log/tile_path.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/file_kind.h"
#include "proto/recovery/newest_finalization.h"
#include "proto/state/state_proof.h"

namespace kimberlite {
namespace {

std::unexpected<Error> unverified(const std::string& source, const Error& why) {
  return fail(why.reason, source, why.field.empty() ? why.message : why.message.prefixed(why.field + ": "));
}

Result<LowerBound> proof_bound(const std::string& file, const FileReader& read, const GenesisDocument& genesis) {
  TRY_ASSIGN(auto content, read(file));
  TRY(check_file_kind(content, FileKind::kProof, file));
  TRY_ASSIGN(const auto bytes, restore_binary_file(std::move(content), file));
  auto proven = verify_state_proof(bytes, genesis);
  if (!proven) return unverified(file, proven.error());
  return LowerBound{file, std::move(proven->checkpoint.checkpoint)};
}

Result<LowerBound> mirror_bound(const std::string& folder, const FileReader& read, const GenesisDocument& genesis) {
  TRY_ASSIGN(const auto note, read(std::filesystem::path(folder) / "checkpoint"));
  // A mirror of a log in its first epoch has no file of epoch links.
  const auto links = read(std::filesystem::path(folder) / kEpochsFile);
  if (!links && links.error().reason != Reason::NOT_FOUND) return std::unexpected(links.error());
  const auto epochs = verify_epoch_chain(genesis, links.value_or(""));
  if (!epochs) return unverified(folder, epochs.error());
  TRY_ASSIGN(auto bound, checkpoint_bound(folder, normalize_text_file(note), genesis, *epochs));
  if (!epochs->closing_sizes.empty() && epochs->closing_sizes.back() > bound.checkpoint.size)
    bound.later_blocks.push_back({epochs->closing_sizes.back(), epochs->last_closing_block});
  const auto finalization = read(std::filesystem::path(folder) / kFinalizationFile);
  if (!finalization && finalization.error().reason == Reason::NOT_FOUND) return bound;
  TRY(finalization);
  const auto newest = verify_newest_finalization(*finalization, genesis, *epochs);
  if (!newest) return unverified(folder, newest.error());
  if (newest->leaves.empty()) return bound;
  TRY_ASSIGN(const BlockHeader header, decode_block_leaf(newest->leaves.back()));
  bound.later_blocks.push_back({header.log_size(), newest->block});
  return bound;
}

/// Returns the root of the first `size` leaves, if the untrusted reader `log` proves that they are a prefix of the
/// trusted tree `known`. Otherwise returns nullopt.
std::optional<Digest> proven_root(LogSize size, const CompactRange& known, const NodeReader& log) {
  const auto root = log_root(size, log);
  const auto proof = root ? consistency_proof(size, known.size(), log) : std::unexpected(root.error());
  if (!proof || !verify_consistency(size, *root, known.size(), known.root(), *proof)) return std::nullopt;
  return *root;
}

/// Returns the root of the first `size` leaves of the recovered log. Returns nullopt if this needs older hashes than
/// the plan has, and no reader in `logs` proves them. REQUIRES: `size` is at most the size of the recovered log.
std::optional<Digest> prefix_root(const RecoveryPlan& plan, LogSize size, std::span<const NodeReader> logs) {
  CompactRange range = plan.before_recent;
  if (size < range.size()) {
    for (const NodeReader& log : logs)
      if (const auto root = proven_root(size, range, log)) return root;
    return std::nullopt;
  }
  for (const Digest& leaf : std::span(plan.recent_leaves).first(size.value - range.size().value)) range.append(leaf);
  return range.root();
}

std::unexpected<Error> loses_blocks(const RecoveryPlan& plan, const std::string& source, LogSize size) {
  const BlockHeader& kept = plan.newest_kept();
  return fail(Reason::RECOVERY_LOSES_BLOCKS, source,
              "this file or mirror shows a final log of " + std::to_string(size.value) +
                  " entries, which the recovery does not fully include. The recovery keeps " +
                  std::to_string(kept.log_size().value) + " entries, up to block " + std::to_string(kept.height.value) +
                  " from " + format_time(kept.time_ms),
              "Make a new proposal with a recovery statement from a node that has those blocks. If no node has them, "
              "see \"Troubleshooting\" in manual/operations/disaster-recovery.md.");
}

/// A block that is older than the plan's hashes counts as kept.
bool keeps_block(const RecoveryPlan& plan, const FinalRecord& record) {
  if (record.log_size > plan.last.log_size()) return false;
  const std::uint64_t newer = plan.last.log_size().value - record.log_size.value;
  return newer >= plan.recent_leaves.size() ||
         plan.recent_leaves[plan.recent_leaves.size() - 1 - newer] == record.block;
}

}  // namespace

Result<LowerBound> checkpoint_bound(const std::string& source, std::string_view note, const GenesisDocument& genesis,
                                    const EpochSets& epochs) {
  const ValidatorSet& signers = epochs.checkpoint_signers(claimed_log_size(note));
  auto verified = verify_checkpoint(note, genesis.genesis->network_name(), signers, signers.weak_quorum_size());
  if (!verified) return unverified(source, verified.error());
  return LowerBound{source, std::move(verified->checkpoint)};
}

Result<std::vector<LowerBound>> read_lower_bounds(const LowerBoundPaths& paths, const FileReader& read,
                                                  const GenesisDocument& genesis, const EpochSets& epochs) {
  std::vector<LowerBound> bounds;
  const auto add = [&bounds](Result<LowerBound> bound) -> Result<void> {
    TRY(bound);
    bounds.push_back(*std::move(bound));
    return {};
  };
  for (const std::string& file : paths.proofs) TRY(add(proof_bound(file, read, genesis)));
  for (const std::string& file : paths.checkpoints) {
    const auto note = read(file);
    TRY(add(note ? explain_wrong_file(checkpoint_bound(file, normalize_text_file(*note), genesis, epochs), *note,
                                      FileKind::kCheckpoint, file)
                 : std::unexpected(note.error())));
  }
  for (const std::string& folder : paths.mirrors) TRY(add(mirror_bound(folder, read, genesis)));
  return bounds;
}

Result<void> check_lower_bound(const RecoveryPlan& plan, const LowerBound& bound, std::span<const NodeReader> logs) {
  const LogSize size = bound.checkpoint.size;
  for (const FinalRecord& record : bound.later_blocks)
    if (!keeps_block(plan, record)) return loses_blocks(plan, bound.source, record.log_size);
  if (size.value == 0) return {};
  if (size > plan.last.log_size()) return loses_blocks(plan, bound.source, size);
  if (plan.recent_leaves.empty())
    return fail(Reason::BAD_REQUEST, bound.source,
                "the recovery proposal has no log hashes, so it cannot be checked against this file or mirror",
                "Make the proposal again with this release.");
  const auto root = prefix_root(plan, size, logs);
  if (!root)
    return fail(Reason::UNAVAILABLE, bound.source,
                "the recovery proposal cannot be checked against this file or mirror, which is older than the log "
                "hashes in the proposal",
                "No node or mirror supplied the hashes in between. Connect to a surviving node, or give a recent "
                "mirror of its log with --mirror.");
  if (*root != bound.checkpoint.root) return loses_blocks(plan, bound.source, size);
  return {};
}

}  // namespace kimberlite

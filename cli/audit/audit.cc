// The audit computes the log's Merkle tree twice: once from the leaves, and once from the leaf hashes in the level-0
// tiles. If the two differ, the signed root shows which is correct, and therefore whether a leaf or a tile was altered.
// The correct tree is then used to verify the tiles of the higher levels.
#include "cli/audit/audit.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "cli/audit/audit_memory.h"
#include "cli/audit/log_hashes.h"
#include "cli/audit/read_ahead.h"
#include "cli/audit/resume_point.h"
#include "cli/witness/signed_log.h"
#include "cli/witness/tile_fetch.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/text_file.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/log/merkle_log.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

/// A leaf whose hash differs from the hash in its level-0 tile. Only the final root comparison shows which is wrong.
struct LeafHashMismatch {
  std::uint64_t index;
  std::string by_leaf;
  std::string by_tile;
};

namespace {

/// Returns the tiles in the order in which an audit reads them: each bundle from index `begin` on with its level-0
/// tile, and then the higher levels. The hash tiles could be computed, but other clients rely on this copy of them.
std::vector<TileId> tiles_in_audit_order(LogSize size, std::uint64_t begin) {
  std::vector<TileId> tiles;
  for (std::uint64_t index = begin; index < tile_count(size, 0); ++index)
    tiles.insert(tiles.end(), {bundle_at(size, index), tile_at(size, 0, index)});
  for (unsigned level = 1; level < tile_levels(size); ++level)
    for (std::uint64_t index = 0; index < tile_count(size, level); ++index)
      tiles.push_back(tile_at(size, level, index));
  return tiles;
}

Finding checkpoint_finding(const Error& error, const GenesisDocument& genesis, const ValidatorSet& validators) {
  return {
      .reason = error.reason,
      .link = "checkpoint",
      .place = error.field.empty() ? "signed note" : error.field,
      .expected = "a checkpoint of \"" + genesis.genesis->network_name() + "\" signed by at least " +
                  std::to_string(validators.weak_quorum_size()) + " of " + std::to_string(validators.size()) +
                  " validators",
      .found = error.message.text(),
      .cause = "the checkpoint was altered, or the checkpoint and the genesis document belong to different networks"};
}

}  // namespace

class Auditor {
 public:
  Auditor(TileSource& source, const GenesisDocument& genesis, const AuditProgress& progress, AuditSink* sink,
          std::filesystem::path resume_file)
      : source_(source),
        progress_(progress),
        sink_(sink),
        resume_file_(std::move(resume_file)),
        genesis_(genesis),
        replay_(std::make_unique<Replay>(genesis, sink)) {}

  Result<AuditReport> run(const DiskMap::RecordVisitor& visit_record);
  /// Implements RunningAudit::advance().
  Result<std::optional<Finding>> advance(const SignedLog& log);
  Result<void> save(const std::filesystem::path& file, const std::string& note) const {
    return save_resume_point(file, note, by_leaves_, *replay_);
  }

 private:
  void add(Finding finding);
  /// Returns whether the tile exists and, for a hash tile, has the expected length. Adds a finding if not.
  Result<bool> check_tile_complete(const TileId& tile, const Result<std::string>& bytes);
  /// Returns whether the log agrees with all that earlier audits saw. Adds a finding if not.
  Result<bool> compare_with_memory(const SignedLog& presented);
  /// Restores the state that an earlier audit saved in the resume file, if the file is usable.
  Result<void> try_resume(const SignedLog& presented, bool checks_upper_tiles);
  /// Verifies and replays the bundles from index `begin` on. `signing` signed the checkpoint.
  Result<void> check_leaves(TileReader& tiles, std::uint64_t begin, const ValidatorSet& signing);
  Result<void> read_bundles(TileReader& tiles, std::uint64_t begin);
  Result<void> process_bundle(const FetchedBundle& bundle, ReadAhead& ahead);
  void compare_leaves_and_tiles();
  Result<void> check_upper_tiles(TileReader& tiles, const LogHashes& trusted);
  Result<void> check_genesis_copy();
  void check_signing_set(const ValidatorSet& signing);

  TileSource& source_;
  const AuditProgress& progress_;
  AuditSink* sink_;
  std::filesystem::path resume_file_;  ///< where to save the resume point; empty to save none
  const GenesisDocument& genesis_;
  std::unique_ptr<Replay> replay_;
  AuditReport report_;
  LogHashes by_leaves_;
  LogHashes by_tiles_;
  std::vector<LeafHashMismatch> mismatches_;
  std::vector<Finding> leaf_faults_;  ///< findings for entry bundles that do not parse
  std::optional<Finding> replay_finding_;
};

void Auditor::add(Finding finding) {
  ++report_.finding_count;
  if (report_.findings.size() < kFindingsMax) report_.findings.push_back(std::move(finding));
}

Result<bool> Auditor::check_tile_complete(const TileId& tile, const Result<std::string>& bytes) {
  ++report_.tiles;
  const auto missing = [&](std::string expected, std::string found) {
    add({.reason = Reason::PROOF_TRUNCATED,
         .link = tile.entries ? "entry bundle" : "hash tile",
         .place = tile.path(),
         .expected = std::move(expected),
         .found = std::move(found),
         .cause = "this copy of the log is incomplete"});
    return false;
  };
  if (!bytes) {
    if (bytes.error().reason == Reason::NOT_FOUND) return missing("a file", "no file");
    return std::unexpected(bytes.error());
  }
  if (!tile.entries) {
    const std::size_t needed = tile.width * Digest::kSize;
    if (bytes->size() != needed)
      return missing(std::to_string(needed) + " bytes", std::to_string(bytes->size()) + " bytes");
  }
  return true;
}

Result<void> Auditor::process_bundle(const FetchedBundle& bundle, ReadAhead& ahead) {
  const TileId& tile = bundle.tile;
  const std::uint64_t first = tile.index * kTileWidth;
  const std::size_t leaves = bundle.split.leaves.size();
  TRY(check_tile_complete(tile, bundle.bytes));
  TRY_ASSIGN(const auto have_hashes, check_tile_complete(tile_at(report_.size, 0, tile.index), bundle.hashes));
  if (!bundle.split.fault.empty()) {
    leaf_faults_.push_back({.reason = Reason::LEAF_ALTERED,
                            .link = "entry bundle",
                            .place = tile.path() + " leaf " + std::to_string(first + leaves),
                            .expected = std::to_string(tile.width) + " length-prefixed leaves and no other data",
                            .found = bundle.split.fault,
                            .cause = "a length prefix in this bundle was altered, or the file was truncated"});
  }
  for (std::uint64_t at = 0; at < tile.width; ++at) {
    const Digest by_tile = have_hashes ? hash_in_tile(*bundle.hashes, at) : Digest{};
    if (at < leaves) {
      const OpenedLeaf leaf = ahead.next_leaf();
      if (have_hashes && leaf.hash != by_tile) mismatches_.push_back({first + at, leaf.hash.hex(), by_tile.hex()});
      // Skip the replay of leaves that an earlier audit verified. It may have ended in the middle of this bundle.
      if (by_leaves_.complete && first + at < report_.continued_from.value) {
        by_leaves_.append(leaf.hash);
      } else if (by_leaves_.complete) {
        TRY_ASSIGN(auto finding, replay_->feed(leaf, by_leaves_.range));
        if (finding) replay_finding_ = std::move(finding);
        by_leaves_.append(leaf.hash);
      }
    } else {
      by_leaves_.complete = false;
    }
    if (have_hashes && by_tiles_.complete)
      by_tiles_.append(by_tile);
    else
      by_tiles_.complete = false;
  }
  return {};
}

Result<bool> Auditor::compare_with_memory(const SignedLog& presented) {
  auto compared = compare_with_earlier_audits(resume_file_, genesis_, presented);
  if (compared) return true;
  Error& error = compared.error();
  const bool is_fork = error.reason == Reason::LOG_INCONSISTENT;
  const bool is_incomplete = error.reason == Reason::NOT_FOUND;
  if (!is_fork && !is_incomplete && error.reason != Reason::PROOF_INVALID) return std::unexpected(std::move(error));
  add({.reason = is_incomplete ? Reason::PROOF_TRUNCATED : error.reason,
       .link = "checkpoint",
       .place = "root of " + std::to_string(presented.checkpoint.size.value) + " leaves",
       .expected = "a log that agrees with the log recorded in " + resume_file_.string(),
       .found = error.field + ": " + error.message.text(),
       .cause = is_fork
                    ? "node keys, which may be retired ones, were misused, or the network was restored from old backups"
                    : "this copy of the log is incomplete, damaged or forged",
       .is_fork = is_fork});
  return false;
}

Result<void> Auditor::try_resume(const SignedLog& presented, bool checks_upper_tiles) {
  auto resume_point = load_resume_point(resume_file_, genesis_, presented);
  if (resume_point && checks_upper_tiles && resume_point->size.value >= kTileWidth &&
      resume_point->log_hashes.levels.empty())
    resume_point = fail(Reason::STORE_CORRUPT, resume_file_.string(), "the file was written by `kimberlite monitor`");
  if (resume_point) {
    report_.continued_from = resume_point->size;
    by_leaves_ = by_tiles_ = std::move(resume_point->log_hashes);
    replay_ = std::move(resume_point->replay);
    return {};
  }
  Error& error = resume_point.error();
  switch (error.reason) {
    case Reason::NOT_FOUND:
      return {};
    case Reason::UNAVAILABLE:
    case Reason::STORE_IO:
      return std::unexpected(std::move(error));
    case Reason::PROOF_TRUNCATED:
      resume_file_.clear();  // Keep the file, because it covers more of the log.
      [[fallthrough]];
    default:
      report_.resume_file_error = error.message.text();
      return {};
  }
}

Result<void> Auditor::read_bundles(TileReader& tiles, std::uint64_t begin) {
  report_.tiles = 2 * begin;
  ReadAhead ahead(tiles, report_.size, begin, genesis_.chain_id);
  for (std::uint64_t index = begin; index < tile_count(report_.size, 0); ++index) {
    TRY(process_bundle(ahead.next_bundle(), ahead));
    progress_(std::min((index + 1) * kTileWidth, report_.size.value), report_.size.value);
  }
  return {};
}

/// Compares both computed roots with the signed root, and reports whether the leaves or the tiles were altered. Call it
/// after all leaves are read.
void Auditor::compare_leaves_and_tiles() {
  const bool leaves_match_root = by_leaves_.complete && by_leaves_.range.root() == report_.log_root;
  const bool tiles_match_root = by_tiles_.complete && by_tiles_.range.root() == report_.log_root;
  for (const auto& mismatch : mismatches_) {
    const std::string leaf = "leaf " + std::to_string(mismatch.index);
    const TileId tile = tile_at(report_.size, 0, mismatch.index / kTileWidth);
    if (leaves_match_root) {
      add({.reason = Reason::PROOF_INVALID,
           .link = "hash tile",
           .place = tile.path() + " hash " + std::to_string(mismatch.index % kTileWidth),
           .expected = mismatch.by_leaf,
           .found = mismatch.by_tile,
           .cause = "the tile was altered; the leaves still match the signed checkpoint"});
    } else {
      add({.reason = Reason::LEAF_ALTERED,
           .link = "entry bundle",
           .place = leaf + " in " + bundle_at(report_.size, mismatch.index / kTileWidth).path(),
           .expected = mismatch.by_tile,
           .found = mismatch.by_leaf,
           .cause = tiles_match_root ? "the leaf was altered; the hash tiles still match the signed checkpoint"
                                     : "the leaf and its hash tile differ, and neither matches the signed checkpoint"});
      break;  // An altered length prefix shifts all later leaves, so report only the first mismatch.
    }
  }
  for (auto& fault : leaf_faults_)
    if (mismatches_.empty() || leaves_match_root) add(std::move(fault));
  if (!leaves_match_root && mismatches_.empty() && leaf_faults_.empty() && by_leaves_.complete && !by_tiles_.complete) {
    add({.reason = Reason::LEAF_ALTERED,
         .link = "entry bundle",
         .place = "one of " + std::to_string(report_.size.value) + " leaves",
         .expected = report_.log_root.hex(),
         .found = by_leaves_.range.root().hex(),
         .cause = "a leaf was altered, but it cannot be identified because this copy's hash tiles are incomplete"});
  } else if (!leaves_match_root && mismatches_.empty() && leaf_faults_.empty() && by_leaves_.complete) {
    add({.reason = Reason::LOG_INCONSISTENT,
         .link = "checkpoint",
         .place = "root of " + std::to_string(report_.size.value) + " leaves",
         .expected = report_.log_root.hex(),
         .found = by_leaves_.range.root().hex(),
         .cause = "both the leaves and the hash tiles were replaced, so this copy is not the log that the validators "
                  "signed"});
  }
  // Report the replay's finding only if the leaves are the ones that the checkpoint signs. A violation in a damaged
  // copy is not the signers' fault.
  if (replay_finding_ && (leaves_match_root || (tiles_match_root && mismatches_.empty())))
    add(std::move(*replay_finding_));
}

Result<void> Auditor::check_upper_tiles(TileReader& tiles, const LogHashes& trusted) {
  for (unsigned level = 1; level < tile_levels(report_.size); ++level) {
    const auto& hashes = trusted.levels.at(level);
    for (std::uint64_t index = 0; index < tile_count(report_.size, level); ++index) {
      const TileId tile = tile_at(report_.size, level, index);
      const auto bytes = tiles.next();
      TRY_ASSIGN(const auto complete, check_tile_complete(tile, bytes));
      for (std::uint64_t at = 0; complete && at < tile.width; ++at) {
        const Digest found = hash_in_tile(*bytes, at);
        const Digest& expected = hashes.at(index * kTileWidth + at);
        if (found != expected) {
          add({.reason = Reason::PROOF_INVALID,
               .link = "hash tile",
               .place = tile.path() + " hash " + std::to_string(at),
               .expected = expected.hex(),
               .found = found.hex(),
               .cause = "the tile was altered, because the leaves that it covers produce a different hash"});
        }
      }
    }
  }
  return {};
}

Result<void> Auditor::check_genesis_copy() {
  const auto copy = source_.get("genesis.json");
  if (!copy) return copy.error().reason == Reason::NOT_FOUND ? Result<void>{} : std::unexpected(copy.error());
  if (*copy != genesis_.bytes && normalize_text_file(*copy) != genesis_.bytes) {
    const std::string layout = explain_layout_mismatch(genesis_, tagged_digest(kGenesisTag, *copy).hex()).text();
    add({.reason = Reason::WRONG_NETWORK,
         .link = "genesis",
         .place = "genesis.json",
         .expected = "chain id " + genesis_.chain_id.hex(),
         .found = "chain id " + tagged_digest(kGenesisTag, *copy).hex(),
         .cause = !layout.empty() ? layout
                                  : "the genesis document in this copy was altered or belongs to another network (the "
                                    "audit did not use it)"});
  }
  return {};
}

/// Checks that the checkpoint was signed by the validators of the last block. Otherwise the validators of an old epoch
/// could sign the log and omit the epoch links, which prove that the validator set has changed since.
void Auditor::check_signing_set(const ValidatorSet& signing) {
  const auto& last = replay_->last_block();
  if (!last || replay_->stopped() || last->validators == signing.digest()) return;
  add({.reason = Reason::PROOF_INVALID,
       .link = "epochs",
       .place = "epoch of block " + std::to_string(last->height.value),
       .expected = "signed by the validators " + last->validators.hex(),
       .found = "signed by the validators " + signing.digest().hex(),
       .cause = "proofs of validator changes (epoch links) are missing, and the checkpoint is signed by the validators "
                "of an earlier epoch"});
}

Result<void> Auditor::check_leaves(TileReader& tiles, std::uint64_t begin, const ValidatorSet& signing) {
  TRY(read_bundles(tiles, begin));
  if (!replay_finding_ && by_leaves_.complete) {
    TRY_ASSIGN(auto finding, replay_->finish());
    replay_finding_ = std::move(finding);
  }
  compare_leaves_and_tiles();
  check_signing_set(signing);
  return {};
}

Result<AuditReport> Auditor::run(const DiskMap::RecordVisitor& visit_record) {
  TRY_ASSIGN(auto note, source_.get("checkpoint"));
  // The epoch links are requested after the checkpoint, so that they cover its epoch.
  source_.prefetch(std::string(kEpochsFile));
  source_.prefetch("genesis.json");
  TRY_ASSIGN(const auto chain, fetch_epoch_chain(source_));
  const auto epochs = verify_epoch_chain(genesis_, chain);
  if (!epochs) {
    add({.reason = epochs.error().reason,
         .link = "epochs",
         .place = epochs.error().field,
         .expected = "each validator change is finalized by the previous validators",
         .found = epochs.error().without_remedy(),
         .cause = "the proofs of validator changes (epoch links) were altered or belong to another network"});
    return std::move(report_);
  }
  const auto verified = verify_in_epoch(note, genesis_.genesis->network_name(), *epochs);
  if (!verified) {
    add(checkpoint_finding(verified.error(), genesis_, epochs->checkpoint_signers(claimed_log_size(note))));
    return std::move(report_);
  }
  report_.size = verified->checkpoint.size;
  const ValidatorSet& signing = epochs->checkpoint_signers(report_.size);
  report_.signers_needed = signing.weak_quorum_size();
  report_.log_root = verified->checkpoint.root;
  report_.recoveries = epochs->recoveries;
  report_.signers = signer_codes(signing, verified->signers);
  bool same_log = true;
  if (!resume_file_.empty()) {
    const SignedLog presented{note, chain, verified->checkpoint, *epochs, verified->signers, &source_};
    TRY_ASSIGN(same_log, compare_with_memory(presented));
    if (same_log) TRY(try_resume(presented, true));
  }
  const std::uint64_t begin = by_leaves_.range.size().value / kTileWidth;
  TileReader tiles(source_, same_log ? tiles_in_audit_order(report_.size, begin) : std::vector<TileId>());
  TRY(check_genesis_copy());
  if (!same_log) return std::move(report_);
  TRY(check_leaves(tiles, begin, signing));
  const bool leaves_match_root = by_leaves_.complete && by_leaves_.range.root() == report_.log_root;
  const LogHashes& trusted = leaves_match_root || !by_tiles_.complete ? by_leaves_ : by_tiles_;
  if (trusted.complete) TRY(check_upper_tiles(tiles, trusted));
  TRY(replay_->commit_state());
  report_.envelopes = replay_->envelopes();
  report_.blocks = replay_->blocks();
  report_.state_root = replay_->state().root();
  report_.epoch = replay_->epoch();
  CertificateCounts counts = replay_->certificates();
  report_.certificates = std::move(counts.by_state);
  for (const auto& [state, count] : report_.certificates) report_.certificate_count += count;
  report_.recorded = counts.recorded;
  report_.proven = counts.proven;
  report_.last_block_time_ms = replay_->last_block() ? replay_->last_block()->time_ms : TimeMs{};
  if (report_.finding_count > 0) return std::move(report_);
  if (visit_record) replay_->state().for_each(visit_record);
  if (sink_ != nullptr) {
    sink_->set_recoveries(report_.recoveries);
    sink_->set_final_state(replay_->state());
  }
  if (!resume_file_.empty() && replay_->blocks() > 0) TRY(save(resume_file_, note));
  return std::move(report_);
}

Result<std::optional<Finding>> Auditor::advance(const SignedLog& log) {
  if (report_.size == LogSize{}) TRY(try_resume(log, false));
  report_.size = log.checkpoint.size;
  report_.log_root = log.checkpoint.root;
  report_.continued_from = std::max(report_.continued_from, by_leaves_.range.size());
  by_leaves_.truncate_to_full_bundles();
  by_tiles_ = by_leaves_;
  const std::uint64_t begin = by_leaves_.range.size().value / kTileWidth;
  TileReader tiles(source_, tiles_in_audit_order(report_.size, begin));
  TRY(check_leaves(tiles, begin, log.validators()));
  by_leaves_.levels.clear();  // They grow with the log, and only check_upper_tiles() needs them.
  if (!report_.findings.empty()) return report_.findings.front();
  TRY(replay_->commit_state());
  return std::nullopt;
}

RunningAudit::RunningAudit(TileSource& source, const GenesisDocument& genesis, std::filesystem::path resume_file)
    : resume_file_(std::move(resume_file)),
      auditor_(std::make_unique<Auditor>(source, genesis, no_progress_, nullptr, resume_file_)) {}

RunningAudit::~RunningAudit() = default;

Result<std::optional<Finding>> RunningAudit::advance(const SignedLog& log) {
  return auditor_->advance(log);
}

Result<void> RunningAudit::save(const SignedLog& log) const {
  return auditor_->save(resume_file_, log.note);
}

Result<AuditReport> audit_log(TileSource& source, const GenesisDocument& genesis, const AuditProgress& progress,
                              AuditSink* sink, std::filesystem::path resume_file,
                              const DiskMap::RecordVisitor& visit_record) {
  return Auditor(source, genesis, progress, sink, std::move(resume_file)).run(visit_record);
}

}  // namespace kimberlite::cli

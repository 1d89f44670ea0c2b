// Audits a whole log from a tile source. Verifies the checkpoint, every leaf, hash tile and signature, and replays
// every block from genesis. Trusts only the genesis document. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/audit/certificate_counts.h"
#include "cli/audit/finding.h"
#include "cli/audit/replay.h"
#include "cli/nodes/tile_source.h"
#include "cli/witness/signed_log.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/genesis/genesis.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite::cli {

/// Maximum number of findings that a report lists. Further findings are only counted.
inline constexpr std::size_t kFindingsMax = 20;

struct AuditReport {
  LogSize size;
  Digest log_root;                   ///< root hash in the signed checkpoint
  Digest state_root;                 ///< state root that the replay computed
  std::vector<std::string> signers;  ///< participants with a valid signature on the checkpoint
  std::size_t signers_needed{};      ///< signatures that a checkpoint needs: f + 1
  Epoch epoch;                       ///< epoch of the next block, according to the replay
  std::vector<Recovery> recoveries;  ///< the disaster recoveries in the log's history
  std::uint64_t envelopes{};
  std::uint64_t blocks{};
  TimeMs last_block_time_ms;
  std::uint64_t tiles{};                              ///< number of hash tiles and entry bundles read
  std::map<std::string, std::uint64_t> certificates;  ///< number of certificates in each state
  RecordedCounts recorded;                            ///< what only one side entered from paper
  std::uint64_t certificate_count{};
  ProvenTotalCounts proven;
  std::vector<Finding> findings;  ///< empty if the log is valid
  std::uint64_t finding_count{};
  LogSize continued_from;         ///< number of leaves that an earlier audit verified; 0 for a full audit
  std::string resume_file_error;  ///< why the resume file was ignored; empty if it was used or is absent
};

/// Progress callback. Receives the number of leaves verified so far, and the total.
using AuditProgress = std::function<void(std::uint64_t done, std::uint64_t total)>;

/// Audits the log and reports each failed check as a finding. Fails with UNAVAILABLE or STORE_IO only if the log or a
/// local file cannot be accessed.
///
/// `sink` may be null. It receives the blocks in order, up to the first invalid block.
///
/// `resume_file` may be empty. If the file exists, the audit continues from the point saved in it (resume_point.h). An
/// audit without findings saves its end point there. The log must also agree with every log that was audited
/// with that file; audit_memory.h lists the further errors.
///
/// `visit_record` may be empty. If the log is valid, it receives each record of the final state.
///
/// REQUIRES: `sink` and `resume_file` are not both set, because a sink needs the whole log.
Result<AuditReport> audit_log(TileSource& source, const GenesisDocument& genesis, const AuditProgress& progress,
                              AuditSink* sink = nullptr, std::filesystem::path resume_file = {},
                              const DiskMap::RecordVisitor& visit_record = {});

class Auditor;

/// An audit that follows a growing log, at a cost that depends only on the new leaves. The caller verifies the
/// checkpoints and the hash tiles, and compares the logs, as a LogMemory does.
class RunningAudit {
 public:
  /// Continues from `resume_file` if that is usable. REQUIRES: `source` and `genesis` outlive this object, and `source`
  /// fails with UNAVAILABLE for a tile that is missing or does not match the checkpoint.
  RunningAudit(TileSource& source, const GenesisDocument& genesis, std::filesystem::path resume_file);
  ~RunningAudit();
  RunningAudit(const RunningAudit&) = delete;
  RunningAudit& operator=(const RunningAudit&) = delete;

  /// Audits the new leaves of `log`, and returns the first failed check, if any. After UNAVAILABLE, the next call
  /// continues where this one stopped. After a finding or STORE_IO, this object is unusable. REQUIRES: `log` extends
  /// that of the previous call, and its `tiles` are the source.
  Result<std::optional<Finding>> advance(const SignedLog& log);
  /// Writes the resume file. Fails with STORE_IO. REQUIRES: `log` is not empty, and has just passed advance().
  Result<void> save(const SignedLog& log) const;

 private:
  AuditProgress no_progress_ = [](std::uint64_t, std::uint64_t) {};
  std::filesystem::path resume_file_;
  std::unique_ptr<Auditor> auditor_;
};

}  // namespace kimberlite::cli

// The audit of a whole log from a tile source: checkpoint, every leaf, every hash tile, every signature, every rule and
// every block record, from genesis on. Trusts nothing but the genesis document. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "cli/audit/finding.h"
#include "cli/audit/replay.h"
#include "cli/nodes/tile_source.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/epoch_chain.h"
#include "proto/genesis.h"

namespace kimberlite::cli {

/// Most findings that an audit lists. It only counts the others.
inline constexpr std::size_t kFindingsMax = 20;

struct AuditReport {
  LogSize size;
  Digest log_root;                   ///< of the checkpoint
  Digest state_root;                 ///< recomputed
  std::vector<std::string> signers;  ///< participants whose signatures on the checkpoint hold
  std::size_t signers_needed{};      ///< f + 1
  Epoch epoch;                       ///< that votes on the next block, recomputed
  std::vector<Recovery> recoveries;  ///< the disaster recoveries in the log's history
  std::uint64_t envelopes{};
  std::uint64_t blocks{};
  TimeMs last_block_time_ms;
  std::uint64_t tiles{};                              ///< hash tiles and bundles read
  std::map<std::string, std::uint64_t> certificates;  ///< by state
  std::vector<Finding> findings;                      ///< empty: everything holds
  std::uint64_t finding_count{};
  LogSize continued_from;    ///< an earlier audit verified so many leaves; 0: this one verified all
  std::string keep_refused;  ///< why the place that was kept is of no use; empty: it is, or there is none
};

/// Called with leaves done and leaves in all.
using AuditProgress = std::function<void(std::uint64_t done, std::uint64_t total)>;

/// Audits the log. What does not hold is a finding. Errors mean that nothing could be read: UNAVAILABLE, STORE_IO.
/// `taker`: gets the blocks in order, up to the first that does not hold; may be null.
/// `keep`: file in which an audit that found nothing leaves its place. If there is one (kept_place.h), the audit goes
/// on from it. Empty: none. REQUIRES: no keep with a taker, which wants the whole log. Also BAD_REQUEST: the file is
/// somebody's who is no audit.
Result<AuditReport> audit_log(TileSource& source, const GenesisDocument& genesis, const AuditProgress& progress,
                              LogTaker* taker = nullptr, std::filesystem::path keep = {});

}  // namespace kimberlite::cli

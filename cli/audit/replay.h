// Replays a log from genesis, leaf by leaf. Applies the rules to each block's envelopes at the block's time, and
// compares the result with the block record. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/audit/certificate_counts.h"
#include "cli/audit/disk_state.h"
#include "cli/audit/envelope_ids.h"
#include "cli/audit/finding.h"
#include "cli/audit/read_ahead.h"
#include "cli/audit/resume_file.h"
#include "node/ledger/voting_set.h"
#include "node/tables/ledger_tables.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

/// Receives the data that an audit has verified, for example to write it to a database.
class AuditSink {
 public:
  virtual ~AuditSink() = default;
  /// Receives the next verified block. The block's state changes are not filled in.
  virtual void add_block(tables::TableBlock block) = 0;
  /// Receives the disaster recoveries in the log's history. Called before set_final_state.
  virtual void set_recoveries(std::vector<Recovery> recoveries) = 0;
  /// Receives the state after the last block. Called only if the whole log is valid.
  virtual void set_final_state(const DiskMap& state) = 0;
};

/// Maximum number of executed blocks whose state root is still being computed in the background.
inline constexpr std::size_t kUnverifiedBlocksMax = 16;

class Replay {
 public:
  /// `sink` receives each block after it is verified, and may be null.
  Replay(const GenesisDocument& genesis, AuditSink* sink);

  /// Replays the next leaf. The range `before` covers all earlier leaves. Returns a finding for the first failed check.
  /// Leaves after that failure are ignored, because their findings would only be its consequences. Fails with STORE_IO
  /// if the state cannot be written.
  Result<std::optional<Finding>> feed(const OpenedLeaf& leaf, const CompactRange& before);
  /// Ends the replay. Returns a finding if a remaining state root is wrong, or if the last envelopes have no block
  /// record.
  Result<std::optional<Finding>> finish();
  /// Writes the state that load() needs to continue the replay. REQUIRES: the log is valid and ends with a block
  /// record.
  void save(ResumeFileWriter& resume_file) const;
  /// Restores the state that save() wrote. `last_leaf` is the last block record, whose state root the restored state
  /// must match. Fails with STORE_CORRUPT, STATE_ROOT_DIFFERS or STORE_IO, after which this object is unusable.
  /// REQUIRES: feed() has not been called.
  Result<void> load(std::string last_leaf, ResumeFileReader& resume_file);

  /// Writes all applied changes to disk. Call it before state(), save() and certificates(). Fails with STORE_IO.
  Result<void> commit_state() { return state_.commit(); }

  [[nodiscard]] const Digest& chain_id() const { return genesis_.chain_id; }
  /// Returns the epoch of the next block.
  [[nodiscard]] Epoch epoch() const { return voters_.epoch; }
  [[nodiscard]] bool stopped() const { return stopped_; }
  [[nodiscard]] const DiskMap& state() const { return state_.committed(); }
  [[nodiscard]] std::uint64_t blocks() const { return blocks_; }
  [[nodiscard]] std::uint64_t envelopes() const { return envelopes_; }
  [[nodiscard]] const std::optional<BlockHeader>& last_block() const { return last_; }
  /// Counts the certificate records and the proven totals in the state.
  [[nodiscard]] CertificateCounts certificates() const;

 private:
  struct Pending {
    std::uint64_t index;
    EnvelopePtr envelope;
  };
  /// An executed block whose state root is not verified yet, with the values to restore if the root is wrong.
  struct UnverifiedBlock {
    BlockHeader header;
    std::optional<BlockHeader> last;
    Epoch epoch;
    std::uint64_t envelopes{};
    tables::TableBlock block;
  };
  Result<std::optional<Finding>> validate_leaf(const OpenedLeaf& leaf, const CompactRange& before);
  /// Verifies executed blocks, oldest first, until at most `unverified_max` remain unverified. Waits for each block's
  /// state root to be computed, and returns a finding if it differs from the root in the block record.
  Result<std::optional<Finding>> check_state_roots(std::size_t unverified_max);
  Result<std::optional<Finding>> process_envelope(const Result<EnvelopePtr>& opened, std::uint64_t index);
  Result<std::optional<Finding>> process_block(const OpenedLeaf& leaf, const CompactRange& before);
  [[nodiscard]] std::optional<Finding> check_header(const BlockHeader& header, const CompactRange& before) const;
  std::optional<Finding> execute(const BlockHeader& header);

  const GenesisDocument& genesis_;
  AuditSink* sink_;
  DiskState state_;
  ledger::VotingSet voters_;
  std::vector<Pending> pending_;
  std::deque<UnverifiedBlock> unverified_;
  EnvelopeIds ids_;
  std::string last_leaf_;  ///< the encoded form of `last_`
  std::optional<BlockHeader> last_;
  Digest last_digest_;
  std::uint64_t blocks_ = 0;
  std::uint64_t envelopes_ = 0;
  bool stopped_ = false;
};

}  // namespace kimberlite::cli

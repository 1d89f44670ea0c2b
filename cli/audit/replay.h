// Replays a log from genesis, leaf by leaf. It applies the rules to each block's envelopes at the block's time. It
// compares the block's record with the result. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/audit/disk_state.h"
#include "cli/audit/envelope_ids.h"
#include "cli/audit/finding.h"
#include "cli/audit/keep_file.h"
#include "cli/audit/read_ahead.h"
#include "node/ledger/voting_set.h"
#include "node/tables/ledger_tables.h"
#include "proto/base/error.h"
#include "proto/block.h"
#include "proto/envelope.h"
#include "proto/genesis.h"
#include "proto/merkle_log.h"

namespace kimberlite::cli {

/// Whoever wants what an audit has verified.
class LogTaker {
 public:
  virtual ~LogTaker() = default;
  /// The next block that holds, without its changes.
  virtual void take_block(tables::TableBlock block) = 0;
  /// The disaster recoveries in the log's history. Called before take_state.
  virtual void take_recoveries(std::vector<Recovery> recoveries) = 0;
  /// The records as the last block left them. Only of a log that holds to its end.
  virtual void take_state(const DiskMap& state) = 0;
};

/// Most blocks whose state root is still computed while the rules go on.
inline constexpr std::size_t kUnprovenBlocksMax = 16;

class Replay {
 public:
  /// `taker`: gets each block after it was executed; may be null.
  Replay(const GenesisDocument& genesis, LogTaker* taker);

  /// Takes the next leaf. `before`: the log up to it. Returns the first thing that does not hold. Ignores all leaves
  /// after it, because their findings would only be its consequence. STORE_IO: there is no room for the state.
  Result<std::optional<Finding>> feed(const OpenedLeaf& leaf, const CompactRange& before);
  /// What is wrong with a log that ends here: envelopes without their block record.
  Result<std::optional<Finding>> finish();
  /// Leaves to load() all that the replay of later leaves needs. REQUIRES: the log holds, and ends with a block.
  void save(KeepWriter& keep) const;
  /// Goes on where another replay ended. `last_leaf`: its last block's record, under whose state root the state must
  /// be. REQUIRES: nothing was fed yet. On an error this is of no more use: STORE_CORRUPT, STORE_IO.
  Result<void> load(std::string last_leaf, KeepReader& keep);

  /// Brings the state up to the last envelope that was applied, for whoever reads it. Call it before state(), save()
  /// and certificates(). STORE_IO.
  Result<void> settle() { return state_.commit(); }

  [[nodiscard]] const Digest& chain_id() const { return genesis_.chain_id; }
  /// The epoch that votes on the next block.
  [[nodiscard]] Epoch epoch() const { return voters_.epoch; }
  [[nodiscard]] bool stopped() const { return stopped_; }
  [[nodiscard]] const DiskMap& state() const { return state_.committed(); }
  [[nodiscard]] std::uint64_t blocks() const { return blocks_; }
  [[nodiscard]] std::uint64_t envelopes() const { return envelopes_; }
  [[nodiscard]] const std::optional<BlockHeader>& last_block() const { return last_; }
  /// Certificates by state, as "confirmed" -> 93.
  [[nodiscard]] std::map<std::string, std::uint64_t> certificates() const;

 private:
  struct Pending {
    std::uint64_t index;
    EnvelopePtr envelope;
  };
  /// A block that was executed, and what to go back to if it does not give its state root.
  struct Unproven {
    BlockHeader header;
    std::optional<BlockHeader> last;
    Epoch epoch;
    std::uint64_t envelopes{};
    tables::TableBlock block;
  };
  Result<std::optional<Finding>> judge(const OpenedLeaf& leaf, const CompactRange& before);
  /// Waits for the state roots of the first blocks until at most so many are unproven, and compares them.
  Result<std::optional<Finding>> prove(std::size_t unproven_max);
  Result<std::optional<Finding>> take_envelope(const Result<EnvelopePtr>& opened, std::uint64_t index);
  Result<std::optional<Finding>> take_block(const OpenedLeaf& leaf, const CompactRange& before);
  [[nodiscard]] std::optional<Finding> check_header(const BlockHeader& header, const CompactRange& before) const;
  std::optional<Finding> execute(const BlockHeader& header);

  const GenesisDocument& genesis_;
  LogTaker* taker_;
  DiskState state_;
  ledger::VotingSet voters_;
  std::vector<Pending> pending_;
  std::deque<Unproven> unproven_;
  EnvelopeIds ids_;
  std::string last_leaf_;  ///< the record of `last_`
  std::optional<BlockHeader> last_;
  Digest last_digest_;
  std::uint64_t blocks_ = 0;
  std::uint64_t envelopes_ = 0;
  bool stopped_ = false;
};

}  // namespace kimberlite::cli

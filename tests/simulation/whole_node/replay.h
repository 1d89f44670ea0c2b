// Replays the final log from genesis, independently of any node, and checks its signatures, rules, block records and
// roots. The state is a plain map whose root is computed naively (tests/world/naive_map.h). Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "node/ledger/voting_set.h"
#include "proto/genesis/genesis.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/state/state_reader.h"

namespace kimberlite::whole_node {

class Replay final : public StateReader {
 public:
  explicit Replay(const GenesisDocument& genesis);

  /// Appends a block. Throws Violation S2 if it breaks a rule or does not extend the log, and S5 if its roots are
  /// wrong.
  void append(const std::string& record_leaf, const std::vector<std::string>& envelope_leaves);

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override;
  [[nodiscard]] Height height() const { return height_; }
  [[nodiscard]] LogSize size() const { return range_.size(); }
  [[nodiscard]] const std::string& record_leaf(Height height) const { return records_.at(height.value - 1); }
  /// Returns the log root at `size`, or nullopt if no block ends there.
  [[nodiscard]] std::optional<Digest> root_at(LogSize size) const;
  /// Returns an epoch's validator set, or null if no block has decided it yet.
  [[nodiscard]] const ValidatorSet* voters(Epoch epoch) const;
  /// Returns the digest of the block that precedes an epoch, or the chain id for the first epoch. REQUIRES:
  /// voters(epoch) is not null.
  [[nodiscard]] const Digest& began_on(Epoch epoch) const { return began_on_.at(epoch); }
  [[nodiscard]] const ledger::VotingSet& newest_voters() const { return voting_; }
  /// Returns the log index of an envelope, or nullopt if it is not final.
  [[nodiscard]] std::optional<LogIndex> find(const Digest& envelope) const;
  [[nodiscard]] std::uint64_t envelopes() const { return envelopes_.size(); }

 private:
  void check_record(const BlockHeader& header, std::size_t count) const;
  void apply(const BlockHeader& header, const std::string& leaf, LogIndex index);

  const GenesisDocument& genesis_;
  std::map<std::string, std::string> state_;
  CompactRange range_;
  Height height_;
  Digest tip_;
  TimeMs time_ms_;
  ledger::VotingSet voting_;
  std::vector<std::string> records_;
  std::map<LogSize, Digest> roots_{{LogSize{}, CompactRange().root()}};
  std::map<Epoch, ValidatorSet> voters_;
  std::map<Epoch, Digest> began_on_;
  std::map<Digest, LogIndex> envelopes_;
};

}  // namespace kimberlite::whole_node

// Builds a log block by block for a small network with known keys, using the protocol library and the rules. The audit
// and proof tests tamper with such logs. Not thread-safe.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "cli/audit/disk_state.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/genesis/genesis.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {

using test::TemporaryFolder;

/// Returns a genesis document with the participants AE, BW, EC and IN, the observer WDC and a replay clock.
GenesisDocument test_genesis();

class TestLog {
 public:
  explicit TestLog(GenesisDocument genesis);

  /// Appends a block with these envelopes. Fails the test if the rules refuse one, unless `force` is set, which logs it
  /// anyway.
  void add_block(const std::vector<std::string>& signed_envelopes, bool force = false);
  /// Appends a raw leaf without validating it.
  void add_leaf(const std::string& leaf);
  /// Returns a signed envelope that advances the replay clock.
  std::string advance_clock(std::int64_t to_ms);
  std::string sign(const test::Signer& signer, const v1::Event& event);
  /// Returns a signed envelope in which BW issues a production certificate for EC, dated by the ledger's clock.
  std::string issue(const std::string& number);

  /// If set, add_block calls this to modify each computed block header before it is appended.
  std::function<void(BlockHeader&)> alter_header;

  [[nodiscard]] const GenesisDocument& genesis() const { return genesis_; }
  [[nodiscard]] const std::vector<std::string>& leaves() const { return leaves_; }
  [[nodiscard]] const DiskState& state() const { return *state_; }
  /// Returns a checkpoint of the current log, signed by these validators.
  [[nodiscard]] std::string checkpoint(const std::vector<std::string>& signers = {"AE", "BW", "EC", "IN"}) const;
  /// Writes the checkpoint, genesis.json, the entry bundles and the hash tiles into `folder`.
  void write(const std::filesystem::path& folder) const;
  /// Returns a proof of a key's value, or of its absence, at the newest block.
  [[nodiscard]] v1::StateProof prove(const std::string& key) const;

 private:
  GenesisDocument genesis_;
  std::unique_ptr<DiskState> state_ = std::make_unique<DiskState>();
  std::vector<std::string> leaves_;
  CompactRange range_;
  Digest parent_;
  std::uint64_t height_ = 0;
  std::int64_t time_ms_ = 0;
  std::uint64_t envelopes_ = 0;
};

}  // namespace kimberlite::cli

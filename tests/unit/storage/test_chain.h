// Builds chains of valid final blocks for the storage tests, without running consensus or the ledger rules.
#pragma once

#include <cstdint>
#include <filesystem>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "proto/log/merkle_log.h"
#include "storage/store.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::storage::testing {

using kimberlite::test::TemporaryFolder;

/// The chain id of the test stores.
Digest test_chain_id();
/// Options of a store in `directory` with three genesis values.
StoreOptions test_options(const std::filesystem::path& directory);

/// A count or size limit that means "no limit".
inline constexpr std::size_t kNoLimit = std::numeric_limits<std::size_t>::max();

/// Returns a store's undecided bodies in height order.
std::vector<Store::Body> bodies_of(const Store& store);

/// Return the id and the log leaf of the test envelope with this number.
Digest envelope_id_of(std::uint64_t number);
std::string envelope_leaf_of(std::uint64_t number);

/// Builds consecutive blocks on top of a snapshot.
class ChainBuilder {
 public:
  explicit ChainBuilder(std::shared_ptr<const Snapshot> from);

  /// Returns the next block, with `envelopes` new envelopes, these state changes, and an update of "last/height".
  FinalBlock next(std::size_t envelopes, const StateChanges& changes = {});
  /// Builds later blocks on `snapshot`, which must end with the last block that was built.
  void rebase(std::shared_ptr<const Snapshot> snapshot);

  [[nodiscard]] const std::vector<std::string>& leaves() const { return leaves_; }
  [[nodiscard]] std::uint64_t envelopes() const { return envelopes_; }

 private:
  std::shared_ptr<const StateSource> state_;
  CompactRange range_;
  Digest parent_;
  Height height_;
  TimeMs time_ms_;
  std::uint64_t envelopes_{};
  std::vector<std::string> leaves_;
};

}  // namespace kimberlite::storage::testing

// Prefetches a log's entry bundles for the replay. Worker threads fetch the bundles and their hash tiles, hash the
// leaves, parse the envelopes and verify their signatures. The results are returned in log order to a single consumer
// thread.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <thread>
#include <vector>

#include "cli/witness/tile_fetch.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"
#include "proto/log/leaf_bundle.h"
#include "proto/log/tile_path.h"
#include "proto/messages/envelope.h"

namespace kimberlite::cli {

/// Maximum number of fetched bundles that wait for the consumer. A bundle can be as large as 15 MB.
inline constexpr std::size_t kBundlesAheadMax = 2;
/// Limit on the parsed leaves that wait for the consumer, measured by their encoded size. One batch may exceed it. A
/// parsed leaf takes about twenty times its encoded size in memory.
inline constexpr std::size_t kLeafBytesAheadMax = 2UL * 1024 * 1024;
/// Size of the batch of leaves that a worker thread parses at a time.
inline constexpr std::size_t kLeafBatchBytes = 64UL * 1024;
inline constexpr unsigned kReadAheadThreadsMax = 8;
/// With two threads, one can parse envelopes while the other waits for the source.
inline constexpr unsigned kReadAheadThreadsMin = 2;

/// An unverified entry bundle and its level-0 hash tile.
struct FetchedBundle {
  TileId tile;
  Result<std::string> bytes;
  Result<std::string> hashes;
  LeafBundle split;  ///< the leaves in `bytes`
};

/// A leaf with the results of all checks that do not depend on earlier leaves.
struct OpenedLeaf {
  std::string_view bytes;  ///< valid as long as the leaf's bundle is
  Digest hash;
  Result<void> well_formed;                     ///< error if the leaf's encoding is invalid
  std::optional<Result<EnvelopePtr>> envelope;  ///< nullopt for a block record or a malformed leaf
};

OpenedLeaf open_leaf(std::string_view leaf, const Digest& chain_id);

class ReadAhead {
 public:
  /// Starts reading at bundle index `begin`. REQUIRES: `tiles` returns each bundle from there on, followed by its
  /// level-0 tile, and no other code uses `tiles` or its source while this object exists.
  ReadAhead(TileReader& tiles, LogSize size, std::uint64_t begin, const Digest& chain_id);
  ~ReadAhead();
  ReadAhead(const ReadAhead&) = delete;
  ReadAhead& operator=(const ReadAhead&) = delete;

  /// Returns the next bundle, which stays valid until the next call. REQUIRES: another bundle exists, and all leaves of
  /// the previous bundle were consumed.
  const FetchedBundle& next_bundle();
  /// Returns the next leaf of the current bundle. REQUIRES: the bundle has another leaf.
  OpenedLeaf next_leaf();

 private:
  /// A run of leaves that one worker thread parses.
  struct Batch {
    std::vector<std::string_view> leaves;
    std::size_t bytes{};
    std::vector<OpenedLeaf> opened;
    bool done{};
  };

  void work();
  [[nodiscard]] bool can_fetch() const;
  [[nodiscard]] bool can_start_batch() const;
  Batch& start_batch();
  void skip_batched_bundles();
  [[nodiscard]] std::unique_ptr<FetchedBundle> fetch(std::uint64_t index) const;

  TileReader& tiles_;
  const LogSize size_;
  const Digest chain_id_;

  std::mutex mutex_;  // guards the members below; an unfinished batch belongs to its worker
  std::condition_variable changed_;
  bool stopping_{};
  bool fetching_{};
  std::uint64_t fetched_;                               ///< index of the next bundle to fetch
  std::deque<std::unique_ptr<FetchedBundle>> bundles_;  ///< the consumer's current bundle, then the prefetched ones
  std::size_t batch_bundle_{};                          ///< index in bundles_ at which the next batch starts
  std::size_t batch_leaf_{};
  std::deque<std::unique_ptr<Batch>> batches_;
  std::size_t leaf_bytes_{};  ///< total size of the leaves in batches_

  // The consumer's position. Only the consumer thread changes these members.
  bool has_bundle_{};
  std::vector<OpenedLeaf> leaves_;
  std::size_t next_leaf_{};

  std::vector<std::jthread> threads_;
};

}  // namespace kimberlite::cli

#include "cli/audit/read_ahead.h"

#include <algorithm>
#include <utility>

#include "proto/log/block.h"
#include "proto/log/merkle_log.h"

namespace kimberlite::cli {

OpenedLeaf open_leaf(std::string_view leaf, const Digest& chain_id) {
  OpenedLeaf opened{.bytes = leaf, .hash = leaf_hash(leaf), .well_formed = {}, .envelope = {}};
  const auto accepted = decode_accepted_leaf(leaf);
  if (!accepted)
    opened.well_formed = std::unexpected(accepted.error());
  else if (!accepted->empty())
    opened.envelope = open_envelope(*accepted, chain_id);
  return opened;
}

ReadAhead::ReadAhead(TileReader& tiles, LogSize size, std::uint64_t begin, const Digest& chain_id)
    : tiles_(tiles), size_(size), chain_id_(chain_id), fetched_(begin) {
  const unsigned threads = std::clamp(std::thread::hardware_concurrency(), kReadAheadThreadsMin, kReadAheadThreadsMax);
  for (unsigned thread = 0; thread < threads; ++thread) threads_.emplace_back([this] { work(); });
}

ReadAhead::~ReadAhead() {
  const std::lock_guard lock(mutex_);
  stopping_ = true;
  changed_.notify_all();
}

bool ReadAhead::can_fetch() const {
  return !fetching_ && fetched_ < tile_count(size_, 0) && bundles_.size() - (has_bundle_ ? 1 : 0) < kBundlesAheadMax;
}

bool ReadAhead::can_start_batch() const {
  return batch_bundle_ < bundles_.size() && leaf_bytes_ < kLeafBytesAheadMax;
}

ReadAhead::Batch& ReadAhead::start_batch() {
  const auto& leaves = bundles_[batch_bundle_]->split.leaves;
  auto batch = std::make_unique<Batch>();
  while (batch_leaf_ < leaves.size() && batch->bytes < kLeafBatchBytes) {
    batch->leaves.push_back(leaves[batch_leaf_++]);
    batch->bytes += batch->leaves.back().size();
  }
  leaf_bytes_ += batch->bytes;
  batches_.push_back(std::move(batch));
  skip_batched_bundles();
  return *batches_.back();
}

void ReadAhead::skip_batched_bundles() {
  for (; batch_bundle_ < bundles_.size() && batch_leaf_ == bundles_[batch_bundle_]->split.leaves.size();
       ++batch_bundle_)
    batch_leaf_ = 0;
}

std::unique_ptr<FetchedBundle> ReadAhead::fetch(std::uint64_t index) const {
  const TileId tile = bundle_at(size_, index);
  auto bytes = tiles_.next();
  auto hashes = tiles_.next();
  auto bundle = std::make_unique<FetchedBundle>(tile, std::move(bytes), std::move(hashes), LeafBundle());
  if (bundle->bytes) bundle->split = split_bundle(*bundle->bytes, tile.width, false);
  return bundle;
}

void ReadAhead::work() {
  std::unique_lock lock(mutex_);
  while (true) {
    changed_.wait(lock, [this] { return stopping_ || can_start_batch() || can_fetch(); });
    if (stopping_) return;
    if (can_start_batch()) {
      Batch& batch = start_batch();
      lock.unlock();
      for (const std::string_view leaf : batch.leaves) batch.opened.push_back(open_leaf(leaf, chain_id_));
      lock.lock();
      batch.done = true;
    } else {
      fetching_ = true;
      const std::uint64_t index = fetched_++;
      lock.unlock();
      auto bundle = fetch(index);
      lock.lock();
      fetching_ = false;
      bundles_.push_back(std::move(bundle));
      skip_batched_bundles();
    }
    changed_.notify_all();
  }
}

const FetchedBundle& ReadAhead::next_bundle() {
  std::unique_lock lock(mutex_);
  if (has_bundle_) {
    bundles_.pop_front();
    --batch_bundle_;
  }
  has_bundle_ = false;
  changed_.notify_all();
  changed_.wait(lock, [this] { return !bundles_.empty(); });
  has_bundle_ = true;
  return *bundles_.front();
}

OpenedLeaf ReadAhead::next_leaf() {
  if (next_leaf_ == leaves_.size()) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [this] { return !batches_.empty() && batches_.front()->done; });
    leaves_ = std::move(batches_.front()->opened);
    leaf_bytes_ -= batches_.front()->bytes;
    batches_.pop_front();
    next_leaf_ = 0;
    changed_.notify_all();
  }
  return std::move(leaves_[next_leaf_++]);
}

}  // namespace kimberlite::cli

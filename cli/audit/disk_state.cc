#include "cli/audit/disk_state.h"

#include <ranges>
#include <utility>

namespace kimberlite::cli {
namespace {

/// Estimated memory use of a cache entry in addition to its key and value.
constexpr std::size_t kCacheEntryOverheadBytes = 96;

}  // namespace

DiskState::DiskState() : thread_([this] { work(); }) {}

DiskState::~DiskState() {
  const std::lock_guard lock(mutex_);
  stopping_ = true;
  commits_changed_.notify_all();
}

void DiskState::work() {
  bool frozen = false;
  std::unique_lock lock(mutex_);
  while (true) {
    commits_changed_.wait(lock, [this] { return stopping_ || started_ < commits_.size(); });
    if (stopping_) return;
    Commit& commit = *commits_[started_++];
    lock.unlock();
    const Result<void> updated = frozen ? Result<void>() : map_.update(commit.changes);
    frozen = frozen || !updated || (commit.expected && *commit.expected != map_.root());
    lock.lock();
    commit.root = updated ? Result<Digest>(map_.root()) : std::unexpected(updated.error());
    commit.done = true;
    commits_changed_.notify_all();
  }
}

std::optional<std::string> DiskState::get(std::string_view key) const {
  if (const auto changed = changed_.find(key); changed != changed_.end()) return changed->second;
  for (const auto& commit : commits_ | std::views::reverse)
    if (const auto changed = commit->changes.find(key); changed != commit->changes.end()) return changed->second;
  if (const auto cached = cache_.find(key); cached != cache_.end()) return cached->second;
  auto value = map_.find(key);
  add_to_cache(key, value);
  return value;
}

void DiskState::add_to_cache(std::string_view key, std::optional<std::string> value) const {
  cache_bytes_ += kCacheEntryOverheadBytes + key.size() + (value ? value->size() : 0);
  if (cache_bytes_ > kStateCacheBytesMax) {
    cache_.clear();
    cache_bytes_ = 0;
  }
  cache_.insert_or_assign(std::string(key), std::move(value));
}

void DiskState::apply(const StateChanges& changes) {
  for (const auto& [key, value] : changes) changed_.insert_or_assign(key, value);
}

void DiskState::begin_commit(const std::optional<Digest>& expected) {
  auto commit = std::make_unique<Commit>(std::exchange(changed_, {}), expected, Result<Digest>());
  const std::lock_guard lock(mutex_);
  commits_.push_back(std::move(commit));
  commits_changed_.notify_all();
}

Result<Digest> DiskState::end_commit() {
  std::unique_lock lock(mutex_);
  commits_changed_.wait(lock, [this] { return commits_.front()->done; });
  const std::unique_ptr<Commit> commit = std::move(commits_.front());
  commits_.pop_front();
  --started_;
  lock.unlock();
  for (auto& [key, value] : commit->changes) add_to_cache(key, std::move(value));
  return std::move(commit->root);
}

Result<void> DiskState::commit() {
  begin_commit({});
  Result<Digest> root;
  while (!commits_.empty()) {
    Result<Digest> next = end_commit();
    if (root) root = std::move(next);
  }
  return root ? Result<void>() : std::unexpected(std::move(root.error()));
}

}  // namespace kimberlite::cli

#include "node/runtime/documents/copy_counter.h"

#include <utility>

namespace kimberlite::runtime::documents {

std::size_t CopyCounter::count(const DocumentId& id, TimeMs now) {
  const std::lock_guard lock(mutex_);
  if (!entries_.contains(id)) {
    if (entries_.size() >= kCountedDocumentsMax) {
      entries_.erase(by_age_.front());
      std::erase(queries_, by_age_.front());
      by_age_.pop_front();
    }
    by_age_.push_back(id);
  }
  Entry& entry = entries_[id];
  if (!entry.is_queued && (!entry.asked || now.value - entry.asked->value >= kCountRefreshMs)) {
    entry.asked = now;
    entry.is_queued = true;
    queries_.push_back(id);
  }
  return entry.holders.size();
}

bool CopyCounter::has_query() const {
  const std::lock_guard lock(mutex_);
  return !queries_.empty();
}

std::optional<DocumentId> CopyCounter::next_query() {
  const std::lock_guard lock(mutex_);
  if (queries_.empty()) return std::nullopt;
  DocumentId id = std::move(queries_.front());
  queries_.pop_front();
  entries_.at(id).is_queued = false;
  return id;
}

void CopyCounter::on_holding(std::size_t peer, const DocumentId& id, bool has_file) {
  const std::lock_guard lock(mutex_);
  const auto entry = entries_.find(id);
  if (entry == entries_.end()) return;
  if (has_file)
    entry->second.holders.insert(peer);
  else
    entry->second.holders.erase(peer);
}

void CopyCounter::disconnected(std::size_t peer) {
  const std::lock_guard lock(mutex_);
  for (auto& [id, entry] : entries_) entry.holders.erase(peer);
}

}  // namespace kimberlite::runtime::documents

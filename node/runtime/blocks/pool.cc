#include "node/runtime/blocks/pool.h"

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"

namespace kimberlite::runtime {

Pool::Added Pool::add(EnvelopePtr envelope, Height checked_at, std::optional<std::size_t> unvalidated_from,
                      bool needed) {
  const Digest id = envelope->id();
  if (by_id_.contains(id)) return Added::kKnown;
  const std::size_t size = envelope->signed_bytes().size();
  if (!fits(size, needed) || (!needed && exceeds_fair_share(*envelope))) return Added::kFull;
  auto& share = of_participant_[envelope->envelope().participant()];
  ++share.envelopes;
  share.bytes += size;
  const std::uint64_t arrival = ++arrivals_;
  entries_.push_back({std::move(envelope), checked_at, arrival, unvalidated_from, needed});
  const auto entry = std::prev(entries_.end());
  by_id_.emplace(id, entry);
  bytes_ += size;
  if (unvalidated_from) {
    unvalidated_by_arrival_.emplace(arrival, entry);
    unvalidated_bytes_ += size;
  } else {
    ++work_;
  }
  return Added::kNew;
}

bool Pool::fits(std::size_t bytes, bool needed) const {
  return entries_.size() < envelopes_max_ + (needed ? kNeededEnvelopesMax : 0) &&
         bytes_ + bytes <= kPoolBytesMax + (needed ? kNeededBytesMax : 0);
}

// The per-participant limit keeps one sender from filling the whole pool.
bool Pool::exceeds_fair_share(const OpenedEnvelope& envelope) const {
  if (entries_.size() < envelopes_max_ / 2 && bytes_ < kPoolBytesMax / 2) return false;
  const auto share = of_participant_.find(envelope.envelope().participant());
  return share != of_participant_.end() &&
         (share->second.envelopes >= envelopes_max_ / 4 || share->second.bytes >= kPoolBytesMax / 4);
}

void Pool::evict_for_proposal(const std::vector<Digest>& wanted) {
  if (wanted.empty() || fits(0, false)) return;
  const std::unordered_set<Digest, DigestHash> kept(wanted.begin(), wanted.end());
  std::vector<Digest> left;
  for (const Entry& entry : entries_) {
    const Digest& id = entry.envelope->id();
    if ((entry.needed || entry.precheck_failed_from) && !entry.decided && !kept.contains(id)) left.push_back(id);
  }
  for (const Digest& id : left) remove(id);
}

EnvelopePtr Pool::find(const Digest& id) const {
  const auto it = by_id_.find(id);
  return it == by_id_.end() ? nullptr : it->second->envelope;
}

bool Pool::needs_dry_run(const Digest& id) const {
  const auto it = by_id_.find(id);
  return it != by_id_.end() && !it->second->decided && (it->second->blocked || it->second->unvalidated_from);
}

bool Pool::is_blocked(const Digest& id) const {
  const auto it = by_id_.find(id);
  return it != by_id_.end() && it->second->blocked;
}

bool Pool::is_pending(const Digest& id) const {
  const auto it = by_id_.find(id);
  return it != by_id_.end() && !it->second->decided;
}

void Pool::hold(const Digest& id) {
  const auto it = by_id_.find(id);
  if (it != by_id_.end()) update(*it->second, [](Entry& entry) { entry.is_own = entry.held = true; });
}

void Pool::release(const Digest& id) {
  const auto it = by_id_.find(id);
  if (it != by_id_.end()) update(*it->second, [](Entry& entry) { entry.held = false; });
}

bool Pool::is_own(const Digest& id) const {
  const auto it = by_id_.find(id);
  return it != by_id_.end() && it->second->is_own;
}

bool Pool::is_held(const Digest& id) const {
  const auto it = by_id_.find(id);
  return it != by_id_.end() && it->second->held && !it->second->decided;
}

void Pool::remove(const Digest& id) {
  const auto it = by_id_.find(id);
  if (it == by_id_.end()) return;
  const auto entry = it->second;
  if (entry->is_work()) --work_;
  clear_unvalidated(*entry);
  clear_precheck_failure(*entry);
  const std::size_t size = entry->envelope->signed_bytes().size();
  bytes_ -= size;
  const auto share = of_participant_.find(entry->envelope->envelope().participant());
  share->second.bytes -= size;
  if (--share->second.envelopes == 0) of_participant_.erase(share);
  entries_.erase(entry);
  by_id_.erase(it);
}

std::optional<Pool::Unvalidated> Pool::next_unvalidated() const {
  if (unvalidated_by_arrival_.empty()) return std::nullopt;
  const Entry& oldest = *unvalidated_by_arrival_.begin()->second;
  return Unvalidated{oldest.envelope, *oldest.unvalidated_from, oldest.needed};
}

void Pool::mark_valid(const Digest& id) {
  const auto it = by_id_.find(id);
  if (it == by_id_.end()) return;
  update(*it->second, [this](Entry& entry) {
    clear_unvalidated(entry);
    clear_precheck_failure(entry);
    entry.blocked = false;
  });
}

void Pool::mark_blocked(const Digest& id) {
  const auto it = by_id_.find(id);
  if (it == by_id_.end()) return;
  update(*it->second, [this](Entry& entry) {
    clear_unvalidated(entry);
    entry.blocked = true;
  });
}

void Pool::mark_precheck_failed(const Digest& id, std::size_t peer) {
  mark_blocked(id);
  const auto it = by_id_.find(id);
  if (it == by_id_.end() || it->second->precheck_failed_from) return;
  it->second->precheck_failed_from = peer;
  ++precheck_failures_[peer];
}

std::size_t Pool::precheck_failures(std::size_t peer) const {
  const auto it = precheck_failures_.find(peer);
  return it == precheck_failures_.end() ? 0 : it->second;
}

void Pool::mark_decided(const Digest& id) {
  const auto it = by_id_.find(id);
  if (it == by_id_.end()) return;
  update(*it->second, [this](Entry& entry) {
    clear_unvalidated(entry);
    entry.decided = true;
  });
}

template <typename Change>
void Pool::update(Entry& entry, Change change) {
  if (entry.is_work()) --work_;
  change(entry);
  if (entry.is_work()) ++work_;
}

void Pool::clear_unvalidated(Entry& entry) {
  if (!entry.unvalidated_from) return;
  entry.unvalidated_from.reset();
  unvalidated_by_arrival_.erase(entry.arrival);
  unvalidated_bytes_ -= entry.envelope->signed_bytes().size();
}

void Pool::clear_precheck_failure(Entry& entry) {
  if (!entry.precheck_failed_from) return;
  const auto it = precheck_failures_.find(*std::exchange(entry.precheck_failed_from, std::nullopt));
  if (--it->second == 0) precheck_failures_.erase(it);
}

std::vector<EnvelopePtr> Pool::on_final(Height height) {
  std::vector<Entry*> stale;
  std::vector<Entry*> waiting;
  for (auto& entry : entries_) {
    if (entry.decided) continue;
    // Revalidate envelopes whose last execution failed at once, so that their submitters get a result. Other envelopes
    // normally enter the next block, so revalidate them only after two blocks.
    if (entry.blocked)
      stale.push_back(&entry);
    else if (entry.checked_at.value + 2 <= height.value)
      waiting.push_back(&entry);
  }
  if (waiting.size() > kRevalidatedMax) {
    const auto longest = [](const Entry* entry) { return std::pair(entry->checked_at, entry->arrival); };
    std::ranges::nth_element(waiting, waiting.begin() + kRevalidatedMax, {}, longest);
    waiting.resize(kRevalidatedMax);
  }
  stale.insert(stale.end(), waiting.begin(), waiting.end());
  std::ranges::sort(stale, {}, &Entry::arrival);
  std::vector<EnvelopePtr> envelopes;
  for (Entry* entry : stale) {
    entry->checked_at = height;
    envelopes.push_back(entry->envelope);
  }
  return envelopes;
}

std::vector<EnvelopePtr> Pool::released() const {
  std::vector<EnvelopePtr> all;
  for (const auto& entry : entries_)
    if (entry.is_own && !entry.held && !entry.decided) all.push_back(entry.envelope);
  return all;
}

std::vector<EnvelopePtr> Pool::candidates() const {
  auto all = unblocked(entries_.size());
  for (const auto& entry : entries_)
    if (entry.blocked && !entry.decided && !entry.held) all.push_back(entry.envelope);
  return all;
}

std::vector<EnvelopePtr> Pool::unblocked(std::size_t count) const {
  std::vector<EnvelopePtr> all;
  for (const auto& entry : entries_) {
    if (all.size() == count) break;
    if (!entry.blocked && !entry.decided && !entry.held) all.push_back(entry.envelope);
  }
  return all;
}

}  // namespace kimberlite::runtime

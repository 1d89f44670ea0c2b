#include "node/api/slot_pool.h"

#include <algorithm>
#include <utility>

#include "node/net/source.h"
#include "proto/base/assert.h"

namespace kimberlite::api {

std::optional<SlotPool::Id> SlotPool::acquire(const boost::asio::ip::address& address, std::size_t size, Evict evict) {
  const std::lock_guard lock(mutex_);
  const auto client = clients_.try_emplace(net::source_of(address)).first;
  if (!free_capacity(client, size)) {
    erase_if_unused(client);
    return std::nullopt;
  }
  client->second.held_size += size;
  held_size_ += size;
  const Id id = next_++;
  auto& slots = client->second.slots;
  held_.emplace(id, SlotPosition{client, slots.insert(slots.end(), {id, size, now_(), std::move(evict)})});
  return id;
}

void SlotPool::record_progress(Id id) {
  const std::lock_guard lock(mutex_);
  const auto found = held_.find(id);
  if (found == held_.end()) return;  // the slot was evicted
  auto& [client, slot] = found->second;
  slot->progress = now_();
  client->second.slots.splice(client->second.slots.end(), client->second.slots, slot);
}

void SlotPool::release(Id id) {
  const std::lock_guard lock(mutex_);
  if (const auto found = held_.find(id); found != held_.end()) {
    const SlotPosition position = found->second;
    remove_slot(position);
    return erase_if_unused(position.client);
  }
  const auto found = evicted_.find(id);
  KIMBERLITE_ASSERT(found != evicted_.end(), "a slot is released only once");
  const auto [client, size] = found->second;
  client->second.evicted_size -= size;
  evicted_size_ -= size;
  evicted_.erase(found);
  erase_if_unused(client);
}

// Evicts slots until `size` fits, and returns false if that is not allowed. A client may not evict while it has not
// released its own evicted slots. Otherwise one client could use up the whole limit on unreleased slots
// (kEvictedFactor).
bool SlotPool::free_capacity(Clients::iterator requester, std::size_t size) {
  KIMBERLITE_ASSERT(size > 0, "a slot's size is greater than zero");
  if (size > size_max_) return false;
  if (held_size_ + size > size_max_ && requester->second.evicted_size > 0) return false;
  while (held_size_ + size > size_max_) {
    const auto client = choose_victim(requester, size);
    if (!client) return false;
    auto& victim_client = (*client)->second;
    const Slot& victim = victim_client.slots.front();
    if (evicted_size_ + victim.size > kEvictedFactor * size_max_) return false;
    evicted_.emplace(victim.id, EvictedSlot{*client, victim.size});
    victim_client.evicted_size += victim.size;
    evicted_size_ += victim.size;
    victim.evict();
    remove_slot({*client, victim_client.slots.begin()});
  }
  return true;
}

// Returns the client that must give up a slot, or nullopt if none must. This is normally the client that holds the
// most, counting the requested slot. If that client is the requester, only a stalled slot may be evicted: one of the
// requester's own, or another client's if the requester holds none.
std::optional<SlotPool::Clients::iterator> SlotPool::choose_victim(Clients::iterator requester, std::size_t size) {
  const auto held = [&](const Clients::value_type& client) {
    return client.second.held_size + (client.first == requester->first ? size : 0);
  };
  const auto most = std::ranges::max_element(clients_, [&](const auto& a, const auto& b) {
    if (held(a) != held(b)) return held(a) < held(b);
    if (a.second.slots.empty() || b.second.slots.empty()) return b.second.slots.empty() < a.second.slots.empty();
    return a.second.slots.front().progress > b.second.slots.front().progress;
  });
  if (most != requester) return most;
  const auto victim = requester->second.slots.empty() ? longest_without_progress() : requester;
  return stalled(victim->second) ? std::optional(victim) : std::nullopt;
}

SlotPool::Clients::iterator SlotPool::longest_without_progress() {
  return std::ranges::min_element(clients_, {}, [](const Clients::value_type& client) {
    return client.second.slots.empty() ? Time::max() : client.second.slots.front().progress;
  });
}

bool SlotPool::stalled(const Client& client) const {
  return !client.slots.empty() && now_() - client.slots.front().progress >= kStalledAfter;
}

void SlotPool::remove_slot(SlotPosition position) {
  auto& client = position.client->second;
  client.held_size -= position.slot->size;
  held_size_ -= position.slot->size;
  held_.erase(position.slot->id);
  client.slots.erase(position.slot);
}

void SlotPool::erase_if_unused(Clients::iterator client) {
  if (client->second.slots.empty() && client->second.evicted_size == 0) clients_.erase(client);
}

}  // namespace kimberlite::api

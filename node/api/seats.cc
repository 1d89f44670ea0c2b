#include "node/api/seats.h"

#include <algorithm>
#include <utility>

#include "node/net/source.h"
#include "proto/base/assert.h"

namespace kimberlite::api {

std::optional<Seats::Id> Seats::take(const boost::asio::ip::address& address, std::size_t size, Vacate vacate) {
  const std::lock_guard lock(mutex_);
  const auto party = parties_.try_emplace(net::source_of(address)).first;
  if (!make_room(party, size)) {
    forget_if_gone(party);
    return std::nullopt;
  }
  party->second.seated += size;
  seated_size_ += size;
  const Id id = next_++;
  auto& seats = party->second.seats;
  seated_.emplace(id, Place{party, seats.insert(seats.end(), {id, size, now_(), std::move(vacate)})});
  return id;
}

void Seats::progressed(Id id) {
  const std::lock_guard lock(mutex_);
  const auto found = seated_.find(id);
  if (found == seated_.end()) return;  // the slot was evicted
  auto& [party, seat] = found->second;
  seat->progress = now_();
  party->second.seats.splice(party->second.seats.end(), party->second.seats, seat);
}

void Seats::leave(Id id) {
  const std::lock_guard lock(mutex_);
  if (const auto found = seated_.find(id); found != seated_.end()) {
    const Place place = found->second;
    unseat(place);
    return forget_if_gone(place.party);
  }
  const auto found = leaving_.find(id);
  KIMBERLITE_ASSERT(found != leaving_.end(), "a place is left once");
  const auto [party, size] = found->second;
  party->second.leaving -= size;
  leaving_size_ -= size;
  leaving_.erase(found);
  forget_if_gone(party);
}

// Evicts slots until `size` fits, and returns false if that is not allowed. A client with unreleased evicted slots may
// not evict; otherwise one client could use up the whole allowance for evicted slots.
bool Seats::make_room(Parties::iterator newcomer, std::size_t size) {
  KIMBERLITE_ASSERT(size > 0, "a place has a size");
  if (size > size_max_) return false;
  if (seated_size_ + size > size_max_ && newcomer->second.leaving > 0) return false;
  while (seated_size_ + size > size_max_) {
    const auto party = who_makes_room(newcomer, size);
    if (!party) return false;
    auto& losers = (*party)->second;
    const Seat& loser = losers.seats.front();
    if (leaving_size_ + loser.size > kLeavingFactor * size_max_) return false;
    leaving_.emplace(loser.id, Leaving{*party, loser.size});
    losers.leaving += loser.size;
    leaving_size_ += loser.size;
    loser.vacate();
    unseat({*party, losers.seats.begin()});
  }
  return true;
}

// Returns the client that loses a slot: the largest holder, counting the requested slot. If that is the requester, the
// evicted slot must be stalled. It is one of the requester's own slots, or any client's if the requester has none.
std::optional<Seats::Parties::iterator> Seats::who_makes_room(Parties::iterator newcomer, std::size_t size) {
  const auto held = [&](const Parties::value_type& party) {
    return party.second.seated + (party.first == newcomer->first ? size : 0);
  };
  const auto most = std::ranges::max_element(parties_, [&](const auto& a, const auto& b) {
    if (held(a) != held(b)) return held(a) < held(b);
    if (a.second.seats.empty() || b.second.seats.empty()) return b.second.seats.empty() < a.second.seats.empty();
    return a.second.seats.front().progress > b.second.seats.front().progress;
  });
  if (most != newcomer) return most;
  const auto loser = newcomer->second.seats.empty() ? longest_without_progress() : newcomer;
  return stalled(loser->second) ? std::optional(loser) : std::nullopt;
}

Seats::Parties::iterator Seats::longest_without_progress() {
  return std::ranges::min_element(parties_, {}, [](const Parties::value_type& party) {
    return party.second.seats.empty() ? Time::max() : party.second.seats.front().progress;
  });
}

bool Seats::stalled(const Party& party) const {
  return !party.seats.empty() && now_() - party.seats.front().progress >= kStalledAfter;
}

void Seats::unseat(Place place) {
  auto& party = place.party->second;
  party.seated -= place.seat->size;
  seated_size_ -= place.seat->size;
  seated_.erase(place.seat->id);
  party.seats.erase(place.seat);
}

void Seats::forget_if_gone(Parties::iterator party) {
  if (party->second.seats.empty() && party->second.leaving == 0) parties_.erase(party);
}

}  // namespace kimberlite::api

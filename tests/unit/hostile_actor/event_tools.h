// Builds and reads the events of a random history. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "node/ledger/state_key.h"
#include "proto/keys/key_claim.h"
#include "proto/messages/event.h"
#include "tests/world/ledger.h"

namespace kimberlite::test {

inline constexpr std::int64_t kOneMinuteMs = 60'000;

/// Parses an event in the format of the scenario files. Throws if it is invalid.
v1::Event event_from(const boost::json::object& fields);
/// Returns a `motion.open` that carries `proposal`. `meeting` may be empty.
v1::Event motion_for(const std::string& id, const v1::Event& proposal, TimeMs closes, const std::string& meeting);

/// Returns the proof of possession for a new key, or nullopt to leave it out.
using Prover = std::function<std::optional<Signature>(const NewKey&)>;
/// Returns the event with the proofs that `prover` gives, as far as the world's rules version has a field for them.
v1::Event with_proofs(const World& world, const v1::Event& event, const std::string& signer_party,
                      const Prover& prover);
/// Returns the signature on the key's claim if its private key is among `secrets`.
std::optional<Signature> sign_claim(const NewKey& key, const std::vector<const SecretKey*>& secrets);

/// Returns the digest, in hex, by which an event names `key` as a recovery key.
std::string recovery_digest(const SecretKey& key);
/// Returns the ledger's time plus `ms`, as text.
std::string time_in(const World& world, std::int64_t ms);
/// Returns the newest rules version that the world has started.
std::uint32_t rules_of(const World& world);

/// Returns the event's message if it has the type `Message`.
template <typename Message>
const Message* message_as(const EventContent& event) {
  return event.kind->type == Message::descriptor() ? static_cast<const Message*>(event.message) : nullptr;
}

/// Returns the record with this id, or an empty one if there is none.
template <typename Record>
Record record_or_empty(const World& world, const std::string& id = "") {
  const std::string key = ledger::key_of<Record>(id);
  return world.state().contains(key) ? world.state().record<Record>(key) : Record();
}

/// Returns all records of a type, ordered by key.
template <typename Record>
std::vector<Record> all_records(const World& world) {
  const std::string prefix = ledger::key_of<Record>();
  const StateChanges& records = world.state().records();
  std::vector<Record> found;
  for (auto entry = records.lower_bound(prefix); entry != records.end() && entry->first.starts_with(prefix); ++entry)
    found.push_back(world.state().record<Record>(entry->first));
  return found;
}

}  // namespace kimberlite::test

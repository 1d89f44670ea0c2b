#include "node/ledger/voting_set.h"

#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"

namespace kimberlite::ledger {

VotingSet voting_set(const StateReader& state) {
  const auto bytes = state.get(key_of<v1::ValidatorsRecord>());
  v1::ValidatorsRecord record;
  KIMBERLITE_ASSERT(bytes && record.ParseFromString(*bytes), "the state has a validator set");
  std::vector<Validator> validators;
  VotingSet set;
  set.epoch = Epoch{record.epoch()};
  for (const v1::ValidatorEntry& entry : record.validators()) {
    const auto key = PublicKey::from_bytes(entry.node_key());
    KIMBERLITE_ASSERT(key, "a registered key has 32 bytes");
    validators.push_back({entry.participant(), *key});
    set.addresses.emplace(entry.participant(), entry.node_address());
  }
  set.validators = ValidatorSet(std::move(validators));
  set.candidates = candidates(state);
  return set;
}

std::vector<Candidate> candidates(const StateReader& state) {
  const auto bytes = state.get(key_of<v1::CandidatesRecord>());
  if (!bytes) return {};
  v1::CandidatesRecord record;
  KIMBERLITE_ASSERT(record.ParseFromString(*bytes), "the record of candidate nodes can be parsed");
  std::vector<Candidate> all;
  for (const v1::ValidatorEntry& entry : record.nodes()) {
    const auto key = PublicKey::from_bytes(entry.node_key());
    KIMBERLITE_ASSERT(key, "a registered key has 32 bytes");
    all.push_back({{entry.participant(), *key}, entry.node_address()});
  }
  return all;
}

bool has_left_ledger(const StateReader& state, const std::string& participant, TimeMs block_time) {
  const Transaction transaction(state);
  const auto record = transaction.find<v1::ParticipantRecord>(participant).value_or(v1::ParticipantRecord());
  const TimeMs now = current_time(transaction, load_network(transaction), block_time);
  return record.unconnected() || (record.withdrawn_ms() != 0 && record.withdrawn_ms() <= now.value);
}

std::vector<std::string> seated_leavers(const StateReader& state) {
  const Transaction transaction(state);
  const auto network = transaction.find<v1::NetworkRecord>().value_or(v1::NetworkRecord());
  std::vector<std::string> leavers;
  for (const v1::Departure& departure : network.departures())
    if (is_leaver(transaction.find<v1::ParticipantRecord>(departure.participant()).value()) &&
        voting_set(state).addresses.contains(departure.participant()))
      leavers.push_back(departure.participant());
  return leavers;
}

}  // namespace kimberlite::ledger

#include "node/ledger/genesis_state.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {
namespace {

constexpr const char* kClockParty = "CLOCK";

/// Collects the genesis records, and asserts that no key is written twice.
class GenesisWriter {
 public:
  void put(std::string key, const google::protobuf::Message& record) {
    const bool fresh = changes_.emplace(std::move(key), serialize_canonical(record)).second;
    KIMBERLITE_ASSERT(fresh, "a validated genesis document defines each record once");
  }
  StateChanges take_changes() && { return std::move(changes_); }

 private:
  StateChanges changes_;
};

void put_network(GenesisWriter& writer, const v1::Genesis& genesis) {
  v1::NetworkRecord network;
  network.set_network_name(genesis.network_name());
  network.set_clock(genesis.clock());
  network.set_log_readers(genesis.log_readers());
  *network.mutable_parameters() = genesis.parameters();
  network.set_development(genesis.development());
  if (genesis.rules() > kFirstRulesVersion) network.mutable_rules()->set_number(genesis.rules());
  network.set_lists_traders(has_feature(genesis.rules(), RulesFeature::kTraderRegistry));
  if (has_feature(genesis.rules(), RulesFeature::kNetworkStartRecorded))
    network.set_began_ms(genesis.genesis_time_ms());
  writer.put(key_of<v1::NetworkRecord>(), network);

  if (genesis.clock() == v1::CLOCK_REPLAY) {
    v1::ClockRecord clock;
    clock.set_now_ms(genesis.genesis_time_ms());
    writer.put(key_of<v1::ClockRecord>(), clock);
  }
  v1::ChairRecord chair;
  chair.set_chair(genesis.chair().chair());
  chair.set_vice_chair(genesis.chair().vice_chair());
  chair.set_term(genesis.chair().term());
  writer.put(key_of<v1::ChairRecord>(), chair);
}

/// Writes the record of a key that has no roles or validity period. Does nothing if `public_key` is empty.
void put_plain_key(GenesisWriter& writer, const std::string& public_key, v1::KeyKind kind, const std::string& party) {
  if (public_key.empty()) return;
  v1::KeyRecord record;
  record.set_public_key(public_key);
  record.set_kind(kind);
  record.set_party(party);
  writer.put(signing_key_key(public_key), record);
}

void put_delegated_key(GenesisWriter& writer, const v1::GenesisKey& key, v1::KeyKind kind, const std::string& party) {
  v1::KeyRecord record;
  record.set_public_key(key.public_key());
  record.set_kind(kind);
  record.set_party(party);
  record.set_holder(key.holder());
  record.set_exporting(key.exporting());
  record.set_importing(key.importing());
  record.set_from_ms(key.from_ms());
  record.set_to_ms(key.to_ms());
  record.set_private_digest(key.private_digest());
  writer.put(signing_key_key(key.public_key()), record);
}

void put_root_key(GenesisWriter& writer, const v1::GenesisParticipant& participant) {
  v1::KeyRecord record;
  record.set_public_key(participant.root_key());
  record.set_kind(v1::KEY_KIND_ROOT);
  record.set_party(participant.code());
  record.set_next_digest(participant.next_root_digest());
  writer.put(signing_key_key(participant.root_key()), record);
  if (participant.next_root_digest().empty()) return;
  v1::SealedKeyRecord recovery;
  recovery.set_public_key(participant.root_key());
  writer.put(key_of<v1::SealedKeyRecord>(to_hex(participant.next_root_digest())), recovery);
}

/// Writes one record for each trader, with the number of its keys.
void put_traders(GenesisWriter& writer, const v1::GenesisParticipant& participant) {
  std::map<std::string, std::uint32_t> keys;
  for (const v1::GenesisKey& trader : participant.traders()) ++keys[trader.holder()];
  for (const auto& [trader, count] : keys) {
    v1::TraderRecord record;
    record.set_participant(participant.code());
    record.set_trader(trader);
    record.set_keys(count);
    writer.put(key_of<v1::TraderRecord>(trader_key(participant.code(), trader)), record);
  }
}

void put_participant(GenesisWriter& writer, const v1::GenesisParticipant& participant) {
  v1::ParticipantRecord record;
  record.set_code(participant.code());
  record.set_name(participant.name());
  record.set_member_states(participant.member_states());
  record.set_role(participant.role());
  record.set_admitted_ms(participant.admitted_ms());
  *record.mutable_receipt_policies() = participant.receipt_policies();
  record.set_unconnected(participant.unconnected());
  writer.put(key_of<v1::ParticipantRecord>(participant.code()), record);
  if (participant.unconnected()) return;
  put_root_key(writer, participant);
  put_plain_key(writer, participant.node_key(), v1::KEY_KIND_NODE, participant.code());
  for (const v1::GenesisKey& office : participant.bodies())
    put_delegated_key(writer, office, v1::KEY_KIND_BODY, participant.code());
  for (const v1::GenesisKey& trader : participant.traders())
    put_delegated_key(writer, trader, v1::KEY_KIND_TRADER, participant.code());
}

/// Writes the validator set of epoch 1: the participants that have a node key, ordered by code.
void put_validators(GenesisWriter& writer, const GenesisDocument& document) {
  std::map<std::string, std::string> addresses;
  for (const v1::GenesisParticipant& participant : document.genesis->participants())
    addresses.emplace(participant.code(), participant.node_address());
  v1::ValidatorsRecord record;
  record.set_epoch(1);
  for (const Validator& validator : document.validators.all()) {
    v1::ValidatorEntry& entry = *record.add_validators();
    entry.set_participant(validator.participant);
    entry.set_node_key(std::string(validator.key.view()));
    entry.set_node_address(addresses.at(validator.participant));
  }
  writer.put(key_of<v1::ValidatorsRecord>(), record);
}

void put_viewing_key(GenesisWriter& writer, const v1::GenesisParticipant& participant, std::int64_t genesis_time_ms) {
  if (participant.viewing_key().empty()) return;
  v1::ViewingKeyRecord record;
  record.set_participant(participant.code());
  record.set_serial(1);
  record.set_public_key(participant.viewing_key());
  record.set_from_ms(genesis_time_ms);
  writer.put(key_of<v1::ViewingKeyRecord>(participant.code()), record);
}

void put_observer(GenesisWriter& writer, const v1::GenesisObserver& observer) {
  v1::ObserverRecord record;
  record.set_code(observer.code());
  record.set_name(observer.name());
  record.set_kind(observer.kind());
  writer.put(key_of<v1::ObserverRecord>(observer.code()), record);
  put_plain_key(writer, observer.public_key(), v1::KEY_KIND_OBSERVER, observer.code());
}

/// Writes the prefix and territory registries. Each record lists its holders in the order of the document.
void put_registers(GenesisWriter& writer, const v1::Genesis& genesis) {
  std::map<std::string, v1::DatedRegister> registers;
  const auto add = [&registers](std::string key, const auto& entry) -> v1::DatedHolder& {
    v1::DatedHolder& holder = *registers[std::move(key)].add_holders();
    holder.set_participant(entry.participant());
    holder.set_from_ms(entry.from_ms());
    holder.set_to_ms(entry.to_ms());
    return holder;
  };
  for (const v1::GenesisPrefix& prefix : genesis.prefixes())
    add(prefix_key(prefix.prefix()), prefix).set_digits(prefix.digits());
  for (const v1::GenesisTerritory& territory : genesis.territories())
    add(territory_key(territory.territory()), territory);
  for (const auto& [key, dated] : registers) writer.put(key, dated);
}

void put_measures(GenesisWriter& writer, const v1::Genesis& genesis) {
  std::map<std::string, v1::MeasureIndex> indices;
  for (const v1::GenesisMeasure& measure : genesis.measures()) {
    v1::MeasureRecord record;
    record.set_id(measure.id());
    record.set_target(measure.target());
    record.set_kind(measure.kind());
    record.set_imposed_by(measure.imposed_by());
    *record.mutable_approvers() = measure.approvers();
    record.set_from_ms(measure.from_ms());
    writer.put(key_of<v1::MeasureRecord>(measure.id()), record);
    indices[measure.target()].add_measures(measure.id());
  }
  for (const auto& [target, index] : indices) writer.put(key_of<v1::MeasureIndex>(target), index);
}

void put_lots(GenesisWriter& writer, const v1::Genesis& genesis) {
  for (const v1::GenesisLot& lot : genesis.lots()) {
    v1::LotRecord record;
    record.set_lot(lot.lot());
    record.set_holder(lot.holder());
    record.set_origin(lot.origin());
    if (has_feature(genesis.rules(), RulesFeature::kOriginSets)) set_origins(record, origins_of(lot));
    record.set_weight_centicarats(lot.weight_centicarats());
    writer.put(key_of<v1::LotRecord>(lot.lot()), record);
  }
}

}  // namespace

StateChanges genesis_state(const GenesisDocument& document) {
  const v1::Genesis& genesis = *document.genesis;
  GenesisWriter writer;
  put_network(writer, genesis);
  put_plain_key(writer, genesis.clock_key(), v1::KEY_KIND_CLOCK, kClockParty);
  put_plain_key(writer, genesis.sanctions_key(), v1::KEY_KIND_SANCTIONS, std::string(kSecurityCouncil));
  for (const v1::GenesisParticipant& participant : genesis.participants()) {
    put_participant(writer, participant);
    put_viewing_key(writer, participant, genesis.genesis_time_ms());
    if (has_feature(genesis.rules(), RulesFeature::kTraderRegistry)) put_traders(writer, participant);
  }
  put_validators(writer, document);
  for (const v1::GenesisObserver& observer : genesis.observers()) put_observer(writer, observer);
  put_registers(writer, genesis);
  put_measures(writer, genesis);
  put_lots(writer, genesis);
  return std::move(writer).take_changes();
}

}  // namespace kimberlite::ledger

#include "tests/world/genesis.h"

#include "proto/base/assert.h"
#include "tests/world/events.h"
#include "tests/world/keys.h"

namespace kimberlite::test {
v1::Genesis new_genesis(const std::string& network_name, TimeMs begin) {
  v1::Genesis genesis;
  genesis.set_format(1);
  genesis.set_network_name(network_name);
  genesis.set_genesis_time_ms(begin.value);
  genesis.set_clock(v1::CLOCK_WALL);
  genesis.set_log_readers(v1::LOG_READERS_PUBLIC);
  return genesis;
}

v1::GenesisParticipant& add_participant(v1::Genesis& genesis, const std::string& code, const ParticipantKeys& keys) {
  v1::GenesisParticipant& participant = *genesis.add_participants();
  fill(participant, {{"code", code},
                     {"name", "Participant " + code},
                     {"member_states", 1},
                     {"role", "both"},
                     {"root_key", keys.root.hex()},
                     {"node_key", keys.node.hex()},
                     {"node_address", "node." + code + ".example:7000"},
                     {"bodies",
                      {{{"holder", default_office(code)},
                        {"public_key", keys.office.hex()},
                        {"exporting", true},
                        {"importing", true}}}},
                     {"traders", {{{"holder", default_trader(code)}, {"public_key", keys.trader.hex()}}}}});
  fill(*genesis.add_prefixes(), {{"prefix", code}, {"participant", code}});
  return participant;
}

v1::GenesisParticipant& add_participant(v1::Genesis& genesis, const std::string& code) {
  return add_participant(
      genesis, code,
      {root(code).public_key(), node(code).public_key(), office_key(code).public_key(), trader(code).public_key()});
}

void add_observer(v1::Genesis& genesis, const std::string& code, const PublicKey& key) {
  fill(*genesis.add_observers(),
       {{"code", code}, {"name", "Observer " + code}, {"kind", "industry"}, {"public_key", key.hex()}});
}

v1::Genesis network_of(const std::vector<std::string>& codes, TimeMs begin) {
  v1::Genesis genesis = new_genesis("kimberlite.example/test", begin);
  for (const std::string& code : codes) add_participant(genesis, code);
  genesis.mutable_chair()->set_chair(codes.front());
  genesis.mutable_chair()->set_vice_chair(codes.back());
  return genesis;
}

GenesisDocument document_of(const v1::Genesis& genesis) {
  Result<GenesisDocument> document = parse_genesis(format_genesis(genesis));
  KIMBERLITE_ASSERT(document, document ? "" : document.error().to_string());
  return *std::move(document);
}

}  // namespace kimberlite::test

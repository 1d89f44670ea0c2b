#include "tests/world/confidential.h"

#include "proto/messages/event.h"
#include "proto/rules_features.h"

namespace kimberlite::test {

ViewingKey viewing_key_of(const std::string& participant, std::uint32_t serial) {
  return ViewingKey::from_secret(sha256("viewing key", participant, std::to_string(serial)).view()).value();
}

v1::Event register_viewing_key(const std::string& participant, std::uint32_t serial) {
  v1::KeyViewing event;
  event.set_public_key(viewing_key_of(participant, serial).public_key());
  return make_event(event);
}

Keyring keyring_of(const std::vector<std::string>& participants, const Digest& chain_id) {
  Keyring keyring(chain_id);
  for (const std::string& participant : participants)
    for (const std::uint32_t serial : {1U, 2U, 3U}) keyring.add_key(viewing_key_of(participant, serial));
  return keyring;
}

void make_confidential(v1::Genesis& genesis) {
  genesis.set_rules(kNewestRulesVersion);
  genesis.mutable_parameters()->set_confidential_values(true);
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
    if (!participant.unconnected()) participant.set_viewing_key(viewing_key_of(participant.code()).public_key());
}

}  // namespace kimberlite::test

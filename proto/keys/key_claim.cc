#include "proto/keys/key_claim.h"

#include <algorithm>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "proto/base/assert.h"

namespace kimberlite {
namespace {

template <typename Event>
const Event* event_as(const google::protobuf::Message& event) {
  return event.GetDescriptor() == Event::descriptor() ? static_cast<const Event*>(&event) : nullptr;
}

NewKey new_key_of(const std::string& public_key, std::string_view party, std::string_view holder,
                  const std::string& proof, std::string_view chain_id = {}) {
  return {.public_key = public_key,
          .description = std::string(party).append(" ").append(holder),
          .claim = key_claim(chain_id, party, holder),
          .proof = proof,
          .field = "proof"};
}

std::vector<NewKey> keys_of_admission(const v1::ParticipantAdmit& event) {
  std::vector<NewKey> keys;
  const auto add = [&](const std::string& public_key, std::string_view holder) {
    const auto given = std::ranges::find(event.proofs(), public_key, &v1::KeyProof::public_key);
    keys.push_back(new_key_of(public_key, event.code(), holder, given == event.proofs().end() ? "" : given->proof()));
    keys.back().field = "proofs";
  };
  add(event.root_key(), kRootKeyUse);
  if (!event.node_key().empty()) add(event.node_key(), kNodeKeyUse);
  for (const v1::NamedKey& office : event.bodies()) add(office.public_key(), office.holder());
  for (const v1::NamedKey& trader : event.traders()) add(trader.public_key(), trader.holder());
  return keys;
}

}  // namespace

std::string key_claim(std::string_view chain_id, std::string_view party, std::string_view holder) {
  return std::string(chain_id).append(party).append("\n").append(holder);
}

std::vector<NewKey> new_keys_in(const google::protobuf::Message& event, std::string_view chain_id,
                                std::string_view signer_party) {
  if (const auto* key = event_as<v1::KeyRegister>(event))
    return {new_key_of(key->public_key(), signer_party, key->holder(), key->proof(), chain_id)};
  if (const auto* node = event_as<v1::NodeRegister>(event))
    return {new_key_of(node->public_key(), signer_party, kNodeKeyUse, node->proof())};
  if (const auto* assign = event_as<v1::KeyAssign>(event))
    return {new_key_of(assign->public_key(), assign->party(), kAssignedKeyUse, assign->proof())};
  if (const auto* observer = event_as<v1::ObserverAdmit>(event))
    return {new_key_of(observer->public_key(), observer->code(), kObserverKeyUse, observer->proof())};
  if (const auto* applicant = event_as<v1::RollApply>(event); applicant != nullptr && !applicant->root_key().empty())
    return {new_key_of(applicant->root_key(), applicant->code(), kRootKeyUse, applicant->proof())};
  if (const auto* admission = event_as<v1::ParticipantAdmit>(event)) return keys_of_admission(*admission);
  return {};
}

bool is_proven(const NewKey& key) {
  const auto public_key = PublicKey::from_bytes(key.public_key);
  const auto proof = Signature::from_bytes(key.proof);
  return public_key && proof && verify_tagged(*public_key, kKeyClaimTag, key.claim, *proof);
}

void set_key_proof(google::protobuf::Message& event, std::string_view public_key, const Signature& proof) {
  if (event.GetDescriptor() != v1::ParticipantAdmit::descriptor()) {
    const auto* field = event.GetDescriptor()->FindFieldByName("proof");
    KIMBERLITE_ASSERT(field != nullptr, "the event adds a key");
    event.GetReflection()->SetString(&event, field, std::string(proof.view()));
    return;
  }
  auto& proofs = *static_cast<v1::ParticipantAdmit&>(event).mutable_proofs();
  const auto given = std::ranges::find(proofs, public_key, &v1::KeyProof::public_key);
  v1::KeyProof& entry = given == proofs.end() ? *proofs.Add() : *given;
  entry.set_public_key(std::string(public_key));
  entry.set_proof(std::string(proof.view()));
}

}  // namespace kimberlite

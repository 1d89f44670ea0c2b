#include "tests/unit/hostile_actor/event_tools.h"

#include <memory>

#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/crypto/digest.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"
#include "tests/world/must.h"

namespace kimberlite::test {

v1::Event event_from(const boost::json::object& fields) {
  return *must(event_from_json(fields));
}

v1::Event motion_for(const std::string& id, const v1::Event& proposal, TimeMs closes, const std::string& meeting) {
  v1::MotionOpen motion;
  motion.set_id(id);
  motion.set_closes_ms(closes.value);
  motion.set_event(serialize_canonical(proposal));
  motion.set_meeting(meeting);
  return make_event(motion);
}

v1::Event with_proofs(const World& world, const v1::Event& event, const std::string& signer_party,
                      const Prover& prover) {
  const auto content = must(open_event(event));
  if (message_as<v1::KeyRegister>(*content) == nullptr &&
      !has_feature(rules_of(world), RulesFeature::kEveryKeyProvesPossession))
    return event;
  const std::unique_ptr<google::protobuf::Message> proven(content->message->New());
  proven->CopyFrom(*content->message);
  for (const NewKey& key : new_keys_in(*content->message, world_chain_id().view(), signer_party))
    if (const std::optional<Signature> proof = prover(key)) set_key_proof(*proven, key.public_key, *proof);
  return make_event(*proven);
}

std::optional<Signature> sign_claim(const NewKey& key, const std::vector<const SecretKey*>& secrets) {
  for (const SecretKey* secret : secrets)
    if (secret->public_key().view() == key.public_key) return secret->sign_tagged(kKeyClaimTag, key.claim);
  return std::nullopt;
}

std::string recovery_digest(const SecretKey& key) {
  return sha256(key.public_key().view()).hex();
}

std::string time_in(const World& world, std::int64_t ms) {
  return format_time(TimeMs{world.now().value + ms});
}

std::uint32_t rules_of(const World& world) {
  return ledger::newest_rules(world.state()).number();
}

}  // namespace kimberlite::test

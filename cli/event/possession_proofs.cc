#include "cli/event/possession_proofs.h"

#include <absl/strings/str_join.h>

#include <memory>
#include <vector>

#include "cli/home/stored_key.h"
#include "proto/base/encoding.h"
#include "proto/keys/key_claim.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"

namespace kimberlite::cli {

std::uint32_t first_version_with_proofs(const v1::Event& event) {
  const auto content = open_event(event);
  if (!content || new_keys_in(*content->message, {}, {}).empty()) return 0;
  return first_version_with(event.has_key_register() ? RulesFeature::kKeyOwnershipProof
                                                     : RulesFeature::kEveryKeyProvesPossession);
}

Result<v1::Event> with_possession_proofs(const v1::Event& event, const ProofSources& sources, const Digest& chain_id,
                                         std::string_view party) {
  TRY_ASSIGN(const auto content, open_event(event));
  const std::unique_ptr<google::protobuf::Message> proven(content.message->New());
  proven->CopyFrom(*content.message);
  std::vector<std::string> unproven;
  for (const NewKey& key : new_keys_in(*content.message, chain_id.view(), party)) {
    if (const auto file = sources.key_files.find(to_hex(key.public_key)); file != sources.key_files.end()) {
      TRY_ASSIGN(const auto secret, load_key(file->second));
      set_key_proof(*proven, key.public_key, secret.sign_tagged(kKeyClaimTag, key.claim));
    } else if (const auto offered = sources.from_offer.find(key.public_key); offered != sources.from_offer.end()) {
      set_key_proof(*proven, key.public_key, offered->second);
    } else if (key.proof.empty()) {
      unproven.push_back(key.description);
    }
  }
  if (sources.offer_file.empty() || unproven.empty()) return make_event(*proven);
  return fail(
      Reason::MISSING_FIELD, sources.offer_file,
      "this network requires a proof of possession for every new key, but the offer has none for " +
          absl::StrJoin(unproven, ", "),
      "Ask the applicant to run `kimberlite offer` again with this release, which keeps its keys. For a key that is "
      "held elsewhere, have its holder run `kimberlite keys prove` with --admission, and add --proof KEY:SIGNATURE.");
}

}  // namespace kimberlite::cli

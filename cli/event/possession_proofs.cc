#include "cli/event/possession_proofs.h"

#include <absl/strings/str_join.h>

#include <vector>

#include "cli/event/proposal.h"
#include "cli/home/stored_key.h"
#include "proto/base/encoding.h"
#include "proto/keys/key_claim.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::cli {

Result<void> add_key_proofs(const EventSession& session, const ProofSources& sources, EventDraft& draft) {
  TRY_ASSIGN(const auto content, open_event(draft.event));
  const auto keys = new_keys_in(*content.message, session.genesis.chain_id.view(), draft.party);
  if (keys.empty()) return {};
  if (!has_feature(session.rules_version, draft.event.has_key_register() ? RulesFeature::kKeyOwnershipProof
                                                                         : RulesFeature::kEveryKeyProvesPossession)) {
    if (session.assumes_rules())
      session.context.err
          << "warning: no node responded, so the event is signed for rules version " << session.rules_version
          << ", as in the genesis document. If the network has been upgraded to version "
          << first_version_with(RulesFeature::kEveryKeyProvesPossession)
          << " or later, it will refuse the event. In that case, run the command again with --rules and the "
             "network's version.\n";
    return {};
  }
  // A motion from an older rules version contains its event without proofs, and authorizes only that exact event.
  const std::string motion = authorizing_motion(content);
  if (session.arguments.proposal.motion.empty() && !motion.empty() && session.status &&
      event_of_motion(session, motion) == event_to_json(draft.event))
    return {};
  const auto proven = content.copy();
  std::vector<std::string> unproven;
  for (const NewKey& key : keys) {
    if (const auto file = sources.key_files.find(to_hex(key.public_key)); file != sources.key_files.end()) {
      TRY_ASSIGN(const auto secret, load_key(file->second));
      set_key_proof(*proven, key.public_key, secret.sign_tagged(kKeyClaimTag, key.claim));
    } else if (const auto offered = sources.from_offer.find(key.public_key); offered != sources.from_offer.end()) {
      set_key_proof(*proven, key.public_key, offered->second);
    } else if (key.proof.empty()) {
      unproven.push_back(key.description);
    }
  }
  draft.event = make_event(*proven);
  if (sources.offer_file.empty() || unproven.empty()) return {};
  return fail(
      Reason::MISSING_FIELD, sources.offer_file,
      "this network requires a proof of possession for every new key, but the offer has none for " +
          absl::StrJoin(unproven, ", "),
      "Ask the applicant to run `kimberlite offer` again with this release, which keeps its keys. For a key that is "
      "held elsewhere, have its holder run `kimberlite keys prove` with --admission, and add --proof KEY:SIGNATURE.");
}

}  // namespace kimberlite::cli

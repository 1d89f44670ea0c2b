#include "node/ledger/meetings/recommendations.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/working_groups.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_owner_or_monitoring_group(const Context& context, const v1::RecommendationRecord& record,
                                             ProgressRole role) {
  // The owner must not verify its own recommendation.
  const bool own = record.owner() == context.signer.party() || signed_by_group_chair(context, record.owner());
  if (role == ProgressRole::kVerifier && !own) return require_group_chair(context, kMonitoringGroup);
  const bool owner = signed_by_root_of(context, record.owner()) || signed_by_group_chair(context, record.owner());
  if (role == ProgressRole::kOwner && owner) return {};
  return fail(
      Reason::SIGNER_NOT_AUTHORISED, "id",
      concat({"this event must be signed by ",
              role == ProgressRole::kOwner ? "the recommendation's owner ("
                                           : "the monitoring group's chair. A recommendation must not be verified by "
                                             "the party that is responsible for it (here, that party is ",
              record.owner(), "). The event was signed by ", describe_signer(context.signer)}));
}

}  // namespace

Result<void> record_progress_with_group_verifier(Context& context, const v1::RecommendationProgress& event) {
  return record_progress(context, event, check_owner_or_monitoring_group);
}

}  // namespace kimberlite::ledger

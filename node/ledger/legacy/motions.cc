#include "node/ledger/motions/motions.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"

namespace kimberlite::ledger {
namespace {

/// Returns true if the signer may close a motion in place of the Chair. The Vice-Chair may, so that an unresponsive
/// Chair can be replaced. If neither of them is still a member, any participant may.
bool may_close_for_chair(const Context& context) {
  if (acting_chair(context).empty()) return require_participant(context).has_value();
  const auto chair = context.transaction.find<v1::ChairRecord>();
  return !chair->vice_chair().empty() && signed_by_root_of(context, chair->vice_chair());
}

Result<void> require_chair_or_substitute(const Context& context, bool withdraws) {
  // A withdrawal does not need the Chair, but this lookup must still run. Its reads count towards the envelope's work
  // limit, and old logs must replay with the same count.
  Result<void> chair = require_chair(context);
  return withdraws || may_close_for_chair(context) ? Result<void>() : chair;
}

}  // namespace

Result<void> close_motion_by_chair(Context& context, const v1::MotionClose& event) {
  return close_motion(context, event, require_chair_or_substitute);
}

}  // namespace kimberlite::ledger

#include "node/ledger/stock/events.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/motions/motions.h"
#include "node/ledger/stock/lots.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {
namespace {

/// The lot counts as its holder's declaration, so the other participants cannot add it on their own.
Result<void> require_holders_consent(const Context& context, const v1::StockAdd& event) {
  const std::string& holder = event.holder();
  if (context.decision->is_dry_run || context.signer.party() == holder) return {};
  const auto motion = context.transaction.find<v1::MotionRecord>(event.motion()).value();
  if (motion.opened_by() == holder || std::ranges::count(motion.supporters(), holder) > 0) return {};
  return fail(
      Reason::SIGNER_NOT_AUTHORISED, "holder",
      concat({"the lot would rest on the word of ", holder, ", which neither proposed nor supported the motion"}),
      concat({"Ask ", holder, " to carry the motion out."}));
}

}  // namespace

Result<void> apply(Context& context, const v1::StockAdd& event) {
  TRY(use_adopted_motion(context, event));
  if (!is_member(context, event.holder()))
    return fail(Reason::NOT_A_PARTICIPANT, "holder", concat({event.holder(), " is not currently a participant"}));
  TRY(require_connected(context, event.holder(), "holder"));
  TRY(require_holders_consent(context, event));
  OriginSet origins = listed_origins(event);
  if (origins.empty()) origins.has_unknown = true;
  v1::LotRecord lot;
  lot.set_lot(event.lot());
  lot.set_holder(event.holder());
  set_origins(lot, origins);
  lot.set_weight_centicarats(event.weight_centicarats());
  lot.set_added_ms(context.now.value);
  lot.set_motion(event.motion());
  lot.set_cause(event.cause());
  return store_new_lot(context, lot);
}

const Subject kStock = handlers_of<v1::StockAdd>;

}  // namespace kimberlite::ledger

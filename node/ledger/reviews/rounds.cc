// Rounds of review visits. A new round makes every participant's visit outstanding, so only the Chair opens one.
#include <algorithm>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

/// Returns the newest round that the Chair has opened, or 0.
std::uint32_t newest_round(const Context& context) {
  const auto record = context.transaction.find<v1::ReviewRoundRecord>();
  return record ? record->round() : 0;
}

}  // namespace

Result<void> require_open_round(const Context& context, std::uint32_t round) {
  if (!context.has(RulesFeature::kReviewRounds)) return {};
  const std::uint32_t newest = std::max(newest_round(context), 1U);
  if (round <= newest) return {};
  return fail(Reason::FIELD_OUT_OF_RANGE, "round",
              concat({"round ", std::to_string(round), " of review visits has not been opened"}),
              concat({"Use round ", std::to_string(newest),
                      " or an earlier one, or ask the Chair to open the round (event review.open_round)."}));
}

Result<void> apply(Context& context, const v1::ReviewOpenRound& event) {
  TRY(require_chair(context));
  if (const std::uint32_t newest = newest_round(context); event.round() <= newest)
    return fail(Reason::EXISTS_ALREADY, "round",
                concat({"round ", std::to_string(newest), " of review visits is already open"}),
                "To open a new round, give a higher number.");
  v1::ReviewRoundRecord record;
  record.set_round(event.round());
  record.set_opened_ms(context.now.value);
  context.transaction.store(key_of<v1::ReviewRoundRecord>(), record);
  return {};
}

}  // namespace kimberlite::ledger

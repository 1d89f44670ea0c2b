#include <algorithm>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

/// The maximum number of area closures in one participant's record, including those of reopened areas.
constexpr int kClosuresMax = 100;

auto find_closure(const Context& context, v1::ClosedAreasRecord& areas, std::string_view zone) {
  return std::ranges::find_if(*areas.mutable_closures(), [&](const v1::AreaClosure& closure) {
    return is_still_closed(closure) && closure_names(context, areas.participant(), closure, zone);
  });
}

}  // namespace

Result<void> apply(Context& context, const v1::AreaClose& event) {
  TRY(require_participant(context));
  v1::ClosedAreasRecord areas = load_closed_areas(context, context.signer.party());
  if (find_closure(context, areas, event.zone()) != areas.mutable_closures()->end())
    return fail(Reason::EXISTS_ALREADY, "zone", concat({"the area ", event.zone(), " is already closed"}),
                "No action is needed.");
  if (areas.closures_size() >= kClosuresMax)
    return fail(Reason::RECORD_FULL, "zone",
                concat({"the participant has already recorded the maximum of ", std::to_string(kClosuresMax),
                        " area closures"}));
  areas.set_participant(context.signer.party());
  v1::AreaClosure& closure = *areas.add_closures();
  closure.set_zone(event.zone());
  closure.set_cause(event.cause());
  closure.set_from_ms(context.now.value);
  context.transaction.store(key_of<v1::ClosedAreasRecord>(areas.participant()), areas);
  return {};
}

Result<void> apply(Context& context, const v1::AreaOpen& event) {
  TRY(require_participant(context));
  v1::ClosedAreasRecord areas = load_closed_areas(context, context.signer.party());
  const auto closure = find_closure(context, areas, event.zone());
  if (closure == areas.mutable_closures()->end())
    return fail(Reason::NOT_FOUND, "zone", concat({context.signer.party(), " has no closed area named ", event.zone()}),
                "Check the name of the mining area that you want to reopen.");
  closure->set_to_ms(context.now.value);
  closure->set_opened_because(event.cause());
  context.transaction.store(key_of<v1::ClosedAreasRecord>(areas.participant()), areas);
  return {};
}

}  // namespace kimberlite::ledger

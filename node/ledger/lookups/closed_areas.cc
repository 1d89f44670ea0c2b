#include "node/ledger/lookups/closed_areas.h"

#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

bool is_still_closed(const v1::AreaClosure& closure) {
  return closure.to_ms() == 0;
}

v1::ClosedAreasRecord load_closed_areas(const Context& context, std::string_view participant) {
  return context.transaction.find<v1::ClosedAreasRecord>(participant).value_or(v1::ClosedAreasRecord());
}

Result<void> require_area_open(const Context& context, std::string_view participant, std::string_view zone) {
  if (!context.has(RulesFeature::kClosedAreas)) return {};
  const v1::ClosedAreasRecord areas = load_closed_areas(context, participant);
  for (const v1::AreaClosure& closure : areas.closures()) {
    if (!is_still_closed(closure) || (!zone.empty() && closure.zone() != zone)) continue;
    if (zone.empty())
      return fail(
          Reason::ZONE_NOT_ALLOWED, "zone",
          concat({"the area ", closure.zone(), " is closed, so every certificate for diamonds mined in ", participant,
                  " must name its zone of mining. Set the certificate's zone to the area where the diamonds were ",
                  "mined."}));
    return fail(Reason::ZONE_NOT_ALLOWED, "zone",
                concat({"the area ", zone, " has been closed since ", format_date(day_of(TimeMs{closure.from_ms()})),
                        " (reason: ", closure.cause(),
                        "). Diamonds mined there cannot be exported until the area is reopened."}));
  }
  return {};
}

}  // namespace kimberlite::ledger

#include "node/ledger/lookups/closed_areas.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <string>

#include "node/ledger/concat.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {

std::string area_code(std::string_view participant, std::string_view name) {
  const std::string prefix = concat({participant, "-"});
  std::string code = absl::AsciiStrToUpper(std::string(name));
  absl::StripAsciiWhitespace(&code);
  std::ranges::replace(code, ' ', '-');
  return code.starts_with(prefix) ? code : prefix + code;
}

bool is_same_area(std::string_view participant, std::string_view one, std::string_view other) {
  return area_code(participant, one) == area_code(participant, other);
}

bool closure_names(const Context& context, std::string_view participant, const v1::AreaClosure& closure,
                   std::string_view zone) {
  return context.has(RulesFeature::kClosuresFollowNotes) ? is_same_area(participant, closure.zone(), zone)
                                                         : closure.zone() == zone;
}

bool is_still_closed(const v1::AreaClosure& closure) {
  return closure.to_ms() == 0;
}

bool closure_applies(const Context& context, const v1::AreaClosure& closure) {
  if (!context.has(RulesFeature::kTrueDatesAtAnyTime)) return is_still_closed(closure);
  return closure.from_ms() <= context.now.value && (is_still_closed(closure) || context.now.value < closure.to_ms());
}

v1::ClosedAreasRecord load_closed_areas(const Context& context, std::string_view participant) {
  return context.transaction.find<v1::ClosedAreasRecord>(participant).value_or(v1::ClosedAreasRecord());
}

Result<void> require_area_open(const Context& context, std::string_view participant, std::string_view zone) {
  if (!context.has(RulesFeature::kClosedAreas)) return {};
  const v1::ClosedAreasRecord areas = load_closed_areas(context, participant);
  for (const v1::AreaClosure& closure : areas.closures()) {
    const bool is_named = closure_names(context, participant, closure, zone);
    if (!closure_applies(context, closure) || (!zone.empty() && !is_named)) continue;
    if (zone.empty())
      return fail(Reason::ZONE_NOT_ALLOWED, "zone",
                  concat({"the area ", closure.zone(), " is closed, so every certificate for diamonds mined in ",
                          participant, " must name its zone of mining"}),
                  "Set the certificate's zone to the area where the diamonds were mined.");
    return fail(Reason::ZONE_NOT_ALLOWED, "zone",
                concat({"the area ", closure.zone(), " has been closed since ",
                        format_date(day_of(TimeMs{closure.from_ms()})), " (reason: ", closure.cause(), ")"}),
                "Diamonds mined there cannot be exported until the area is reopened.");
  }
  return {};
}

const v1::AreaClosure* closure_on_day(const v1::ClosedAreasRecord& areas, std::string_view area, std::int32_t day) {
  const std::int64_t start_ms = day * kDayMs;
  for (const v1::AreaClosure& closure : areas.closures())
    if (!area.empty() && closure.from_ms() <= start_ms &&
        (is_still_closed(closure) || closure.to_ms() >= start_ms + kDayMs) &&
        is_same_area(areas.participant(), closure.zone(), area))
      return &closure;
  return nullptr;
}

Result<void> require_open_when_mined(const v1::ClosedAreasRecord& areas, std::string_view area,
                                     std::int32_t mined_day) {
  const v1::AreaClosure* closure = closure_on_day(areas, area, mined_day);
  if (closure == nullptr) return {};
  return fail(Reason::ZONE_NOT_ALLOWED, "mined_day",
              concat({"the area ", closure->zone(), " was closed on ", format_date(mined_day),
                      " (reason: ", closure->cause(), "), and diamonds mined during a closure cannot be entered"}),
              "Check the date and the licence. If both are right, do not certify the goods.");
}

}  // namespace kimberlite::ledger

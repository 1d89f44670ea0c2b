#include "node/guidance/rows/row_request.h"

#include <array>
#include <string_view>
#include <utility>

#include "proto/base/civil_time.h"
#include "proto/base/json_object.h"
#include "proto/text/event_json.h"

namespace kimberlite::guidance {

Result<RowDetails> parse_row_details(const boost::json::value& row, const std::string& place) {
  const boost::json::object* object = row.if_object();
  if (object == nullptr) return fail(Reason::BAD_REQUEST, place, "expected a line from /v1/register, or {}");
  RowDetails details;
  if (object->contains("day")) {
    const auto day = parse_date(text_at(*object, "day"));
    if (!day) return fail(Reason::BAD_REQUEST, place + ".day", "expected a date such as 2007-01-31");
    details.day = *day;
  }
  const auto* flag = object->if_contains("has_declared_weight");
  if (flag != nullptr && !flag->is_bool())
    return fail(Reason::BAD_REQUEST, place + ".has_declared_weight", "expected true or false, without quotes");
  if (const auto* record = object->if_contains("record")) {
    if (!record->is_object() || text_at(record->get_object(), "action") != "cert.record")
      return fail(Reason::BAD_REQUEST, place + ".record", R"(expected an object with "action":"cert.record")");
    details.typed_record = record->get_object();
    details.printed = PrintedRow{event_from_json(details.typed_record), flag != nullptr && flag->get_bool()};
  } else if (const auto* stated = object->if_contains("record_fault")) {
    const boost::json::object* fault = stated->if_object();
    const auto reason = fault == nullptr ? std::nullopt : reason_from_name(text_at(*fault, "reason"));
    if (!reason)
      return fail(Reason::BAD_REQUEST, place + ".record_fault",
                  R"(expected an object with "reason", "field" and "message", as /v1/register returns it)");
    details.printed = PrintedRow{fail(*reason, text_at(*fault, "field"), text_at(*fault, "message"))};
  }
  return details;
}

boost::json::object plan_to_json(const PrintedRowPlan& plan) {
  constexpr std::array<std::string_view, 4> kStepNames{"send", "record", "hold", "reject"};
  boost::json::object object{{"step", kStepNames.at(static_cast<std::size_t>(std::to_underlying(plan.step)))}};
  if (plan.why.empty()) return object;
  object["why"] = plan.why;
  object["values"] = plan.values;
  return object;
}

}  // namespace kimberlite::guidance

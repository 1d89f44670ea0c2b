#include "node/prepare/request/row_request.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "node/prepare/empty_field.h"
#include "proto/base/civil_time.h"
#include "proto/base/json_object.h"
#include "proto/text/error_json.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

Result<bool> row_flag(const boost::json::object& row, const std::string& key, const std::string& place) {
  const auto* flag = row.if_contains(key);
  if (flag != nullptr && !flag->is_bool())
    return fail(Reason::BAD_REQUEST, place + "." + key, "expected true or false, without quotes");
  return flag != nullptr && flag->get_bool();
}

Result<v1::CertificateRecord> parse_stated(const boost::json::value& fields, const std::string& place) {
  if (!fields.is_object())
    return fail(Reason::BAD_REQUEST, place, R"(expected some fields of a certificate, such as {"parcels":2})");
  v1::CertificateRecord stated;
  if (const auto parsed = message_from_json(fields.get_object(), stated); !parsed)
    return fail(Reason::BAD_REQUEST, place + "." + parsed.error().field, parsed.error().message);
  if (with_typed_zeros(stated, fields.get_object()) != message_to_json(stated))
    return fail(Reason::BAD_REQUEST, place, "no certificate declares a figure of 0", "Correct the figure, or omit it.");
  return stated;
}

}  // namespace

Result<RowDetails> parse_row_details(const boost::json::value& row, const std::string& place) {
  const boost::json::object* object = row.if_object();
  if (object == nullptr) return fail(Reason::BAD_REQUEST, place, "expected a line from /v1/register, or {}");
  RowDetails details;
  if (object->contains("day")) {
    const auto day = parse_date(text_at(*object, "day"));
    if (!day) return fail(Reason::BAD_REQUEST, place + ".day", "expected a date such as 2007-01-31");
    details.day = *day;
  }
  if (const auto* ids = object->if_contains("write_off_ids")) {
    if (!ids->is_array() || !std::ranges::all_of(ids->get_array(), &boost::json::value::is_string))
      return fail(Reason::BAD_REQUEST, place + ".write_off_ids",
                  "expected a list with the ids of the file's write-offs");
    for (const boost::json::value& id : ids->get_array()) details.write_off_ids.emplace_back(id.get_string());
  }
  TRY_ASSIGN(const bool has_declared_weight, row_flag(*object, "has_declared_weight", place));
  TRY_ASSIGN(details.keeps_consignee_name, row_flag(*object, "consignee_named", place));
  if (const auto* stated = object->if_contains("stated")) {
    TRY_ASSIGN(auto fields, parse_stated(*stated, place + ".stated"));
    details.facts.stated = std::move(fields);
  }
  if (const auto* record = object->if_contains("record")) {
    if (!record->is_object() || text_at(record->get_object(), "action") != "cert.record")
      return fail(Reason::BAD_REQUEST, place + ".record", R"(expected an object with "action":"cert.record")");
    details.typed_record = record->get_object();
    details.facts.printed = PrintedRow{event_from_json(details.typed_record), has_declared_weight};
  } else if (const auto* stated = object->if_contains("record_fault")) {
    const boost::json::object* fault = stated->if_object();
    const auto reason = fault == nullptr ? std::nullopt : reason_from_name(text_at(*fault, "reason"));
    if (!reason)
      return fail(Reason::BAD_REQUEST, place + ".record_fault",
                  R"(expected an object with "reason", "field" and "message", as /v1/register returns it)");
    details.facts.printed = PrintedRow{fail(*reason, text_at(*fault, "field"), explanation_in(*fault))};
  }
  return details;
}

boost::json::object plan_to_json(const RowPlan& plan) {
  constexpr std::array<std::string_view, 6> kStepNames{"send", "record", "hold", "reject", "attest", "skip"};
  constexpr std::array<std::string_view, 4> kHistoryNames{"", "matching", "differing", "only_in_file"};
  boost::json::object object{{"step", kStepNames.at(static_cast<std::size_t>(std::to_underlying(plan.step)))}};
  plan.comparison.add_to(object);
  if (!plan.why.empty()) object["why"] = plan.why;
  const bool is_history = plan.history != RowPlan::History::kNone;
  if (is_history)
    object["before_connecting"] = kHistoryNames.at(static_cast<std::size_t>(std::to_underlying(plan.history)));
  if (!plan.why.empty() || is_history || plan.values.contains("remedy") || plan.values.contains("opening_lots"))
    object["values"] = plan.values;
  return object;
}

}  // namespace kimberlite::prepare

#include "node/prepare/request/request_json.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "node/prepare/empty_field.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/text/error_json.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

Result<bool> flag_in(const json::object& object, const std::string& key, const std::string& place = "") {
  const auto* flag = object.if_contains(key);
  if (flag != nullptr && !flag->is_bool())
    return fail(Reason::BAD_REQUEST, place.empty() ? key : place + "." + key, "expected true or false, without quotes");
  return flag != nullptr && flag->get_bool();
}

Result<v1::CertificateRecord> parse_stated(const json::value& fields, const std::string& place) {
  if (!fields.is_object())
    return fail(Reason::BAD_REQUEST, place, R"(expected some fields of a certificate, such as {"parcels":2})");
  v1::CertificateRecord stated;
  if (const auto parsed = message_from_json(fields.get_object(), stated); !parsed)
    return fail(Reason::BAD_REQUEST, place + "." + parsed.error().field, parsed.error().message);
  if (with_typed_zeros(stated, fields.get_object()) != message_to_json(stated))
    return fail(Reason::BAD_REQUEST, place, "no certificate declares a figure of 0", "Correct the figure, or omit it.");
  return stated;
}

Result<RowMatch> parse_match(const json::value& value, const std::string& place) {
  const json::object* match = value.if_object();
  const json::value* entry = match == nullptr ? nullptr : match->if_contains("resembles");
  if (match == nullptr || (entry != nullptr && !entry->is_object()))
    return fail(Reason::BAD_REQUEST, place, "expected the line's match from /v1/register, or {}");
  TRY_ASSIGN(const bool is_unchecked, flag_in(*match, "unchecked", place));
  return RowMatch{text_at(*match, "same"),
                  entry == nullptr ? std::nullopt : std::optional(entry_from_json(entry->get_object())), is_unchecked};
}

/// Ignores unknown keys. A cert.record event with a malformed field only makes its own row fail.
Result<RowDetails> parse_row_details(const json::value& row, const std::string& place) {
  const json::object* object = row.if_object();
  if (object == nullptr) return fail(Reason::BAD_REQUEST, place, "expected a line from /v1/register, or {}");
  RowDetails details;
  if (object->contains("day")) {
    const auto day = parse_date(text_at(*object, "day"));
    if (!day) return fail(Reason::BAD_REQUEST, place + ".day", "expected a date such as 2007-01-31");
    details.day = *day;
  }
  if (const auto* ids = object->if_contains("write_off_ids")) {
    if (!ids->is_array() || !std::ranges::all_of(ids->get_array(), &json::value::is_string))
      return fail(Reason::BAD_REQUEST, place + ".write_off_ids",
                  "expected a list with the ids of the file's write-offs");
    for (const json::value& id : ids->get_array()) details.write_off_ids.emplace_back(id.get_string());
  }
  TRY_ASSIGN(const bool has_declared_weight, flag_in(*object, "has_declared_weight", place));
  TRY_ASSIGN(details.keeps_consignee_name, flag_in(*object, "consignee_named", place));
  TRY_ASSIGN(details.facts.is_of_register, flag_in(*object, "register", place));
  TRY_ASSIGN(details.facts.follows, flag_in(*object, "follows", place));
  if (const auto* match = object->if_contains("match")) {
    TRY_ASSIGN(details.facts.match, parse_match(*match, place + ".match"));
    details.has_match = true;
  }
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
    const json::object* fault = stated->if_object();
    const auto reason = fault == nullptr ? std::nullopt : reason_from_name(text_at(*fault, "reason"));
    if (!reason)
      return fail(Reason::BAD_REQUEST, place + ".record_fault",
                  R"(expected an object with "reason", "field" and "message", as /v1/register returns it)");
    details.facts.printed = PrintedRow{fail(*reason, text_at(*fault, "field"), explanation_in(*fault))};
  }
  return details;
}

/// Adds the details of each row to its event. Fails with BAD_REQUEST.
Result<void> add_rows(const json::value& rows, CompletionRequest& request) {
  if (!request.dry_run_key)
    return fail(Reason::BAD_REQUEST, "rows", "the rows of a register need a dry run", R"(Add "try": true.)");
  if (!rows.is_array() || rows.get_array().size() != request.events.size())
    return fail(Reason::BAD_REQUEST, "rows", "expected a list with one object for each event");
  for (std::size_t at = 0; at < request.events.size(); ++at) {
    TypedEvent& one = request.events[at];
    const std::string place = "rows[" + std::to_string(at) + "]";
    TRY_ASSIGN(one.row, parse_row_details(rows.get_array()[at], place));
    if (one.printed() != nullptr && one.event && !one.event->has_receipt_confirm())
      return fail(Reason::BAD_REQUEST, place, "only the row of a receipt.confirm event can have a printed certificate");
  }
  return {};
}

Result<void> add_cancelled(const json::value& numbers, CompletionRequest& request) {
  const json::array* list = numbers.if_array();
  if (list == nullptr || list->size() > kCompletedEventsMax || !std::ranges::all_of(*list, &json::value::is_string))
    return fail(
        Reason::BAD_REQUEST, "cancelled",
        "expected a list of at most " + std::to_string(kCompletedEventsMax) + R"( numbers such as "BW-0002601")");
  for (const json::value& number : *list) request.cancelled.emplace_back(number.get_string());
  return {};
}

}  // namespace

Result<CompletionRequest> parse_completion_request(const std::string& body) {
  TRY_ASSIGN(auto object, parse_object(body, "body"));
  CompletionRequest parsed{.key = text_at(object, "key"), .dry_run_key = {}, .day = {}, .events = {}};
  const auto key = from_hex(parsed.key);
  TRY_ASSIGN(const bool is_dry_run, flag_in(object, "try"));
  if (is_dry_run) {
    parsed.dry_run_key = key ? PublicKey::from_bytes(*key) : std::nullopt;
    if (!parsed.dry_run_key)
      return fail(Reason::BAD_REQUEST, "key", "a dry run requires the signer's public key (64 hex digits)");
  }
  TRY_ASSIGN(parsed.keeps_consignee_name, flag_in(object, "consignee_named"));
  TRY_ASSIGN(parsed.is_batch, flag_in(object, "batch"));
  parsed.late_cause = text_at(object, "late_cause");
  if (key && key->size() == PublicKey::kSize)
    parsed.key = to_hex(*key);
  else if (!is_party_code(parsed.key))
    return fail(Reason::BAD_REQUEST, "key",
                "expected the signer's public key (64 hex digits) or party code (such as BW)");
  if (const auto day = parse_date(text_at(object, "day")))
    parsed.day = *day;
  else if (object.contains("day"))
    return fail(Reason::BAD_REQUEST, "day", "expected the signer's local date, such as 2007-01-31");
  auto* events = object.if_contains("events");
  if (events == nullptr || !events->is_array() || events->get_array().size() > kCompletedEventsMax)
    return fail(Reason::BAD_REQUEST, "events",
                "expected a list of at most " + std::to_string(kCompletedEventsMax) +
                    R"( events such as {"action":"cert.ship"})");
  for (json::value& one : events->get_array()) {
    const std::string place = "events[" + std::to_string(parsed.events.size()) + "]";
    if (!one.is_object())
      return fail(Reason::BAD_REQUEST, place, R"(expected an object such as {"action":"cert.ship"})");
    auto event = event_from_json(one.get_object());
    if (!event && !parsed.dry_run_key)
      return fail(event.error().reason, place + "." + event.error().field, event.error().message);
    parsed.events.push_back({std::move(one.get_object()), std::move(event)});
  }
  if (const json::value* rows = object.if_contains("rows")) TRY(add_rows(*rows, parsed));
  if (const json::value* numbers = object.if_contains("cancelled")) TRY(add_cancelled(*numbers, parsed));
  return parsed;
}

json::object plan_to_json(const RowPlan& plan) {
  constexpr std::array<std::string_view, 6> kStepNames{"send", "record", "hold", "reject", "attest", "skip"};
  constexpr std::array<std::string_view, 4> kHistoryNames{"", "matching", "differing", "only_in_file"};
  json::object object{{"step", kStepNames.at(static_cast<std::size_t>(std::to_underlying(plan.step)))}};
  object["class"] = name_of(plan.row_class);
  if (plan.is_late) object["late"] = true;
  plan.comparison.add_to(object);
  if (!plan.why.empty()) object["why"] = plan.why;
  const bool is_history = plan.history != RowPlan::History::kNone;
  if (is_history)
    object["before_connecting"] = kHistoryNames.at(static_cast<std::size_t>(std::to_underlying(plan.history)));
  if (!plan.why.empty() || is_history || plan.values.contains("remedy") || plan.values.contains("opening_lots"))
    object["values"] = plan.values;
  return object;
}

json::object match_to_json(const RowMatch& match, const FileRows::Row& row) {
  if (match.is_unchecked) return {{"unchecked", true}};
  if (!match.same.empty()) return {{"same", match.same}};
  if (!match.resembles) return {};
  return {{"row", to_json(row.entry().value())}, {"resembles", to_json(*match.resembles)}};
}

}  // namespace kimberlite::prepare

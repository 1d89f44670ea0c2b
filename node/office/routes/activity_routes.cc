// The request that searches the activity log.
#include <absl/strings/numbers.h>

#include <utility>

#include "node/office/activity/search.h"
#include "node/office/routes/routes.h"
#include "proto/base/json_object.h"

namespace kimberlite::office {
namespace {

Response to_json(const ActivityEntry& entry) {
  json::object object{
      {"id", entry.id}, {"at", format_time(entry.at)}, {"role", entry.actor_role}, {"action", entry.action}};
  set_unless_empty(object, "public_key", entry.actor_key);
  set_unless_empty(object, "holder", entry.actor_code);
  set_unless_empty(object, "name", entry.actor_name);
  set_unless_empty(object, "subject", entry.subject);
  set_unless_empty(object, "subject_name", entry.subject_name);
  set_unless_empty(object, "trader", entry.trader);
  set_unless_empty(object, "reason", entry.reason);
  for (const auto& [field, text] : {std::pair("before", entry.before), std::pair("after", entry.after)}) {
    if (text.empty()) continue;
    auto values = parse_object(text, field);
    if (!values) return fail(Reason::STORE_CORRUPT, field, values.error().message);
    object[field] = *std::move(values);
  }
  if (entry.is_erased) object["erased"] = true;
  return object;
}

Result<TimeMs> start_of_filter_day(const RequestFields& fields, const std::string& name) {
  TRY_ASSIGN(const auto text, fields.string(name));
  const auto day = parse_date(text);
  if (!day)
    return fail(Reason::BAD_REQUEST, name, "expected a date such as 2027-01-31", "Correct it, or leave it out.");
  return TimeMs{*day * kDayMs};
}

Result<ActivityFilter> read_activity_filter(const RequestFields& fields) {
  ActivityFilter filter;
  TRY_ASSIGN(filter.text, fields.text("text", kNameRule));
  TRY_ASSIGN(filter.kind, fields.has("kind") ? fields.code("kind", is_activity_kind, kActivityKinds) : std::string());
  TRY_ASSIGN(filter.from, fields.has("from") ? start_of_filter_day(fields, "from") : filter.from);
  if (fields.has("to")) {
    TRY_ASSIGN(filter.until, start_of_filter_day(fields, "to"));
    filter.until.value += kDayMs;
  }
  if (filter.until <= filter.from)
    return fail(Reason::BAD_REQUEST, "to", "the last day must not be before the first day", "Swap the dates.");
  TRY_ASSIGN(const auto id, fields.string("older_than"));
  if (fields.has("older_than") && (!absl::SimpleAtoi(id, &filter.older_than) || filter.older_than < 1))
    return fail(Reason::BAD_REQUEST, "older_than", "expected an entry's id",
                "Use the field `next` of the previous page.");
  return filter;
}

Response get_activity(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto filter, read_activity_filter(fields));
  TRY_ASSIGN(const auto page, search_activity(session, filter));
  json::array list;
  for (const ActivityEntry& entry : page.entries) {
    TRY_ASSIGN(auto object, to_json(entry));
    list.push_back(std::move(object));
  }
  json::object response{{"activity", std::move(list)}};
  if (page.next != 0) response["next"] = page.next;
  return response;
}

}  // namespace

Routes activity_routes() {
  return {{.resource = "activity", .handle = get_activity, .admits_administrators = true}};
}

}  // namespace kimberlite::office

#include "node/office/activity/activity.h"

#include <boost/json.hpp>
#include <string_view>
#include <utility>

namespace kimberlite::office {
namespace {

std::string_view logged_role(const User& user) {
  if (user.is_root) return "root";
  if (user.is_officer()) return "officer";
  if (user.is_trader()) return "trader";
  return user.administers() ? "administrator" : "node";
}

std::string logged_values(const boost::json::object& values) {
  return values.empty() ? "" : boost::json::serialize(values);
}

boost::json::object values_missing_from(const boost::json::object& other, const boost::json::object& values) {
  boost::json::object missing;
  for (const auto& field : values) {
    const boost::json::value* found = other.if_contains(field.key());
    if (field.value() != "" && (found == nullptr || *found != field.value())) missing[field.key()] = field.value();
  }
  return missing;
}

}  // namespace

Result<std::int64_t> log_activity(Session& session, const Activity& activity) {
  return log_activity(session.store, session.user, session.now, activity);
}

// The entry keeps its own copy of each name, so that renaming a person cannot rewrite who did something.
Result<std::int64_t> log_activity(Store& store, const User& user, TimeMs at, const Activity& activity) {
  return store.number(
      "INSERT INTO activity (at_ms, actor_key, actor_role, actor_code, action, subject, trader, person, old_values, "
      "new_values, reason, actor_name, subject_name) VALUES (?1, ?2, ?3, ?4, ?5, ?6, ?7, ?8, ?9, ?10, ?11, "
      "coalesce((SELECT name FROM people JOIN person_keys ON person = id WHERE person_keys.public_key = ?2), ''), "
      "coalesce((SELECT name FROM people WHERE id = ?8), (SELECT name FROM companies WHERE trader = ?7), '')) "
      "RETURNING id",
      {at.value, user.public_key, logged_role(user), user.code, activity.action, activity.subject, activity.trader,
       activity.person, logged_values(activity.before), logged_values(activity.after), activity.reason});
}

Result<void> log_change(Session& session, Activity activity) {
  boost::json::object before = values_missing_from(activity.after, activity.before);
  activity.after = values_missing_from(activity.before, activity.after);
  activity.before = std::move(before);
  if (!activity.before.empty() || !activity.after.empty()) TRY(log_activity(session, activity));
  return {};
}

}  // namespace kimberlite::office

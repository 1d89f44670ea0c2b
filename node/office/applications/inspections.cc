#include "node/office/applications/inspections.h"

#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "node/office/activity/activity.h"
#include "node/office/applications.h"
#include "proto/base/decimal.h"

namespace kimberlite::office {
namespace {

RecordedInspection inspection_of_row(const tables::Statement& row) {
  return {{Centicarats{row.number(0)}, Cents{row.number(1)}, row.number(2), row.text(3)},
          TimeMs{row.number(4)},
          row.text(5),
          row.text(6),
          row.number(7) != 0};
}

/// Leaves out the value, and the finding, which often explains a valuation.
boost::json::object logged_inspection(const Inspection& inspection) {
  boost::json::object fields;
  if (inspection.weight.value != 0) fields["carats"] = format_hundredths(inspection.weight.value);
  if (inspection.parcels != 0) fields["parcels"] = inspection.parcels;
  return fields;
}

}  // namespace

Result<void> record_inspection(Session& session, const Application& decided, const Inspection& inspection) {
  if (!decided.number.empty() && inspection.finding.empty() &&
      (inspection.weight.value == 0 || inspection.parcels == 0))
    return fail(Reason::MISSING_FIELD, "inspection.finding",
                "an inspection needs the measured weight and the counted parcels",
                "Enter both, or explain in the finding why they were not checked.");
  TRY_ASSIGN(const auto recorded, list_inspections(session, decided));
  const auto own = std::ranges::find_if(recorded, [&](const RecordedInspection& one) {
    return !one.is_earlier && one.officer_key == session.user.public_key;
  });
  const Inspection earlier = own == recorded.end() ? Inspection{} : own->found;
  if (earlier == inspection) return {};
  TRY(session.store.execute(
      "REPLACE INTO inspections VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
      {decided.id, decided.number, decided.private_digest, session.user.public_key, session.now.value,
       inspection.weight.value, inspection.value.value, inspection.parcels, inspection.finding}));
  boost::json::object after = logged_inspection(inspection);
  if (inspection.finding != earlier.finding) after["finding_changed"] = true;
  TRY(log_activity(session, {.action = "application.inspect",
                             .subject = std::to_string(decided.id),
                             .trader = decided.trader,
                             .before = logged_inspection(earlier),
                             .after = after}));
  return {};
}

Result<std::vector<RecordedInspection>> list_inspections(Session& session, const Application& application) {
  if (!session.user.is_officer()) return std::vector<RecordedInspection>();
  return session.store.rows(
      inspection_of_row,
      "SELECT weight_centicarats, value_cents, parcels, finding, at_ms, officer_key, "
      "(SELECT name FROM people JOIN person_keys ON person = id WHERE person_keys.public_key = officer_key), "
      "number != ?2 OR private_digest != ?3 FROM inspections WHERE application = ?1 ORDER BY rowid",
      {application.id, application.number, application.private_digest});
}

Result<std::vector<RequestedChange>> list_earlier_requests(Session& session, const Application& application) {
  if (!session.user.is_officer()) return std::vector<RequestedChange>();
  TRY_ASSIGN(auto requests,
             session.store.rows(
                 +[](const tables::Statement& row) { return RequestedChange{TimeMs{row.number(0)}, row.text(1)}; },
                 "SELECT at_ms, reason FROM activity WHERE subject = ? AND trader = ? "
                 "AND action = 'application.request_changes' AND reason != '' ORDER BY id",
                 {std::to_string(application.id), application.trader}));
  if (application.state == state::kChangesNeeded && !requests.empty() && requests.back().reason == application.reason)
    requests.pop_back();
  return requests;
}

}  // namespace kimberlite::office

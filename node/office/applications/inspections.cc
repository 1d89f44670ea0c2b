#include "node/office/applications/inspections.h"

#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "node/office/activity/activity.h"
#include "proto/base/decimal.h"

namespace kimberlite::office {
namespace {

RecordedInspection inspection_of_row(const tables::Statement& row) {
  return {{Centicarats{row.number(0)}, Cents{row.number(1)}, row.number(2), row.text(3)},
          TimeMs{row.number(4)},
          row.text(5),
          row.text(6)};
}

/// Leaves out the value, and the finding, which often explains a valuation.
boost::json::object logged_inspection(const Inspection& inspection) {
  boost::json::object fields;
  if (inspection.weight.value != 0) fields["carats"] = format_hundredths(inspection.weight.value);
  if (inspection.parcels != 0) fields["parcels"] = inspection.parcels;
  return fields;
}

}  // namespace

Result<void> record_inspection(Session& session, const Application& reserved, const Inspection& inspection) {
  if (inspection.finding.empty() && (inspection.weight.value == 0 || inspection.parcels == 0))
    return fail(Reason::MISSING_FIELD, "inspection.finding",
                "an inspection needs the measured weight and the counted parcels. Enter both, or explain in the "
                "finding why they were not checked.");
  TRY_ASSIGN(const auto recorded, list_inspections(session, reserved));
  const auto own = std::ranges::find(recorded, session.user.public_key, &RecordedInspection::officer_key);
  const Inspection earlier = own == recorded.end() ? Inspection{} : own->found;
  if (earlier == inspection) return {};
  TRY(session.store.execute(
      "REPLACE INTO inspections VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
      {reserved.id, reserved.number, reserved.private_digest, session.user.public_key, session.now.value,
       inspection.weight.value, inspection.value.value, inspection.parcels, inspection.finding}));
  TRY(log_activity(session, {.action = "application.inspect",
                             .subject = std::to_string(reserved.id),
                             .trader = reserved.trader,
                             .before = logged_inspection(earlier),
                             .after = logged_inspection(inspection)}));
  return {};
}

Result<std::vector<RecordedInspection>> list_inspections(Session& session, const Application& application) {
  if (!session.user.is_officer()) return std::vector<RecordedInspection>();
  return session.store.rows(
      inspection_of_row,
      "SELECT weight_centicarats, value_cents, parcels, finding, at_ms, officer_key, "
      "(SELECT name FROM people JOIN person_keys ON person = id WHERE person_keys.public_key = officer_key) "
      "FROM inspections WHERE application = ? AND number = ? AND private_digest = ? ORDER BY rowid",
      {application.id, application.number, application.private_digest});
}

}  // namespace kimberlite::office

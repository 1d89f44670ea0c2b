#include "node/office/gaps.h"

#include "node/office/activity/activity.h"

namespace kimberlite::office {
namespace {

constexpr std::int64_t kListedGapsMax = 5;

Gap read_gap(const tables::Statement& row) {
  const TimeMs from{row.number(0)};
  return {from.value == 0 ? std::nullopt : std::optional(from), TimeMs{row.number(1)}};
}

}  // namespace

// Gaps have their own table, which earlier releases ignore, so they need no new format.
Result<void> record_gap(Store& store, const Gap& gap) {
  TRY(store.add_missing_tables());
  return store.transact([&]() -> Result<void> {
    // The activity log has the same gap, and must say so for as long as it exists. A gap of the notes is logged
    // by the running node, because the office's records may be unusable now.
    if (store.kind() == StoreKind::kOffice)
      TRY(log_activity(store, {}, gap.to,
                       {.action = gap.from ? "records.restore" : "records.loss",
                        .subject = gap.from ? format_time(*gap.from) : ""}));
    TRY(store.execute("CREATE TABLE IF NOT EXISTS gaps (from_ms INTEGER NOT NULL, to_ms INTEGER NOT NULL)"));
    return store.execute("INSERT INTO gaps VALUES (?, ?)", {gap.from.value_or(TimeMs{}).value, gap.to.value});
  });
}

Result<std::vector<Gap>> recent_gaps(Store& store, TimeMs now) {
  TRY_ASSIGN(const auto has_gaps, store.number("SELECT count(*) FROM sqlite_schema WHERE name = 'gaps'"));
  if (has_gaps == 0) return std::vector<Gap>();
  return store.rows(read_gap, "SELECT from_ms, to_ms FROM gaps WHERE to_ms > ? ORDER BY to_ms DESC LIMIT ?",
                    {now.value - kGapNoticeMs, kListedGapsMax});
}

}  // namespace kimberlite::office

#include "node/runtime/mail/ledger_news.h"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "node/office/companies.h"

namespace kimberlite::runtime::mail {
namespace {

using NewsKind = LedgerNews::Kind;

/// Selects the events in the log entries from ?2 to before ?3 that concern a trader of participant ?1. Depending on the
/// receipt policy, several events can confirm or hold an import, so their topic is the certificate's present state.
constexpr std::string_view kNewsQuery = R"(
WITH recent AS NOT MATERIALIZED (SELECT * FROM events WHERE log_index >= ?2 AND log_index < ?3)
SELECT CASE action WHEN 'cert.ship' THEN 'shipped' WHEN 'cert.arrive' THEN 'arrived' WHEN 'receipt.hold' THEN 'held'
                   WHEN 'receipt.withdraw' THEN 'withdrawn' ELSE state END AS topic,
       importer_trader, c.key, NULL, height, log_index, position
FROM recent e CROSS JOIN certificates c ON c.key = e.number
WHERE importer = ?1
  AND (action IN ('cert.ship', 'cert.arrive', 'receipt.hold', 'receipt.withdraw')
       OR (action IN ('receipt.acknowledge', 'receipt.confirm', 'receipt.supplement')
           AND state IN ('held', 'confirmed', 'confirmed_short')))
UNION ALL
SELECT iif(state = 'held', state, 'arrived'), importer_trader, c.key, NULL, height, log_index, position
FROM recent e CROSS JOIN certificates c ON printed_number = e.number
WHERE action = 'cert.record' AND party = ?1 AND +importer = ?1 AND state IN ('arrived', 'held')
UNION ALL
SELECT 'issued', exporter_trader, c.key, private_digest, height, log_index, position
FROM recent e CROSS JOIN certificates c ON c.key = e.number
WHERE action = 'cert.issue' AND exporter = ?1 AND private_digest IS NOT NULL
UNION ALL
SELECT 'voided', exporter_trader, c.key, NULL, height, log_index, position
FROM recent e CROSS JOIN certificates c ON c.key = e.number
WHERE action = 'cert.void' AND exporter = ?1
UNION ALL
SELECT iif(EXISTS (SELECT 1 FROM keys o WHERE o.key <> k.key AND o.party = k.party AND o.kind = k.kind
                     AND o.holder = k.holder AND o.awaits_approval IS NOT 1), 'further key', 'key'),
       k.holder, NULL, NULL, height, e.log_index, e.position
FROM recent e LEFT JOIN event_key_register n USING (log_index, position)
LEFT JOIN event_key_approve a USING (log_index, position)
CROSS JOIN keys k ON k.key = coalesce(a.public_key, n.public_key)
WHERE k.party = ?1 AND k.kind = 'trader'
  AND (action = 'key.approve' OR (action = 'key.register' AND awaits_approval IS NOT 1 AND approved_by IS NULL))
ORDER BY 6, 7)";

constexpr std::pair<std::string_view, NewsKind> kTopics[] = {{"shipped", NewsKind::kShipped},
                                                             {"arrived", NewsKind::kArrived},
                                                             {"held", NewsKind::kHeld},
                                                             {"confirmed", NewsKind::kConfirmed},
                                                             {"confirmed_short", NewsKind::kShort},
                                                             {"issued", NewsKind::kApplicationApproved},
                                                             {"withdrawn", NewsKind::kWithdrawn},
                                                             {"voided", NewsKind::kVoided},
                                                             {"key", NewsKind::kKeyApproved},
                                                             {"further key", NewsKind::kKeyReplaced}};

/// Selects the certificates and duties for which an event in the log entries from ?1 to before ?2 may have started a
/// task. Its conditions only spare the slower kTasksQuery after ordinary events.
constexpr std::string_view kTaskCausesQuery = R"(
WITH recent AS NOT MATERIALIZED (SELECT * FROM events WHERE log_index >= ?1 AND log_index < ?2),
causes(action, duty_id) AS (
  VALUES ('receipt.acknowledge', 'discrepancy'), ('cert.correct', 'discrepancy'), ('receipt.dispute', 'dispute'),
         ('cert.second_paper', 'incident_to_answer'), ('cert.second_paper', 'duplicate_reported'),
         ('cert.ship', 'duplicate_reported'), ('cert.contest', 'contest_to_answer'))
SELECT c.key, duty_id, height FROM recent e CROSS JOIN causes USING (action) CROSS JOIN certificates c ON c.key = e.number
WHERE CASE duty_id WHEN 'discrepancy' THEN c.key IN (SELECT number FROM importer_reports)
                   WHEN 'duplicate_reported' THEN second_papers > 0 ELSE 1 END
UNION ALL
SELECT c.key, 'presented_twice', height
FROM recent e CROSS JOIN certificates c ON c.key = e.number OR printed_number = e.number
WHERE action IN ('cert.record', 'cert.issue') AND presented_twice)";

constexpr std::string_view kTasksQuery =
    "SELECT about, duty_id, page FROM today WHERE participant = ? ORDER BY about, duty_id";

constexpr std::pair<std::string_view, NewsKind> kMailedDuties[] = {
    {"discrepancy", NewsKind::kImporterReport},     {"dispute", NewsKind::kDispute},
    {"incident_to_answer", NewsKind::kDuplicate},   {"duplicate_reported", NewsKind::kDuplicate},
    {"presented_twice", NewsKind::kPresentedTwice}, {"contest_to_answer", NewsKind::kContested}};

/// Returns the id of the trader's application that a certificate was issued for, or 0. The store marks an application
/// as approved only at its next request, so the number may still be a reservation.
Result<std::int64_t> application_of(office::Store& store, const LedgerNews& news, const std::string& digest) {
  return store.number(
      "SELECT id FROM applications a WHERE trader = ?1 AND ((number = ?2 AND private_digest = ?3) OR EXISTS ("
      "  SELECT 1 FROM reservations r WHERE application = id AND r.number = ?2 AND r.private_digest = ?3))",
      {news.company.trader, news.number, digest});
}

/// Adds the news in a row of kNewsQuery, unless the office does not know the company or the application.
Result<void> add_news(office::Store& store, const tables::Statement& row, std::vector<LedgerNews>& all) {
  TRY_ASSIGN(auto company, office::find_company(store, row.text(1)));
  if (!company) return {};
  const auto* topic = std::ranges::find(kTopics, row.text(0), &std::pair<std::string_view, NewsKind>::first);
  LedgerNews news{.kind = topic->second, .company = *std::move(company), .number = row.text(2)};
  if (news.kind == NewsKind::kApplicationApproved) {
    TRY_ASSIGN(const auto application, application_of(store, news, row.text(3)));
    if (application == 0) return {};
    news.application = application;
  }
  all.push_back(std::move(news));
  return {};
}

/// Adds the participant's open tasks that the log entries from `first_index` to the end of the batch have started.
Result<void> add_task_news(tables::Database& ledger, const std::string& participant, std::uint64_t first_index,
                           const std::function<bool(Height)>& is_recent, NewsBatch& batch) {
  TRY_ASSIGN(auto causes, ledger.prepare_cached(kTaskCausesQuery));
  causes.bind(0, static_cast<std::int64_t>(first_index)).bind(1, static_cast<std::int64_t>(batch.next_index));
  std::set<std::pair<std::string, std::string>> started;
  auto more = causes.step();
  for (; more && *more; more = causes.step())
    if (is_recent(Height{static_cast<std::uint64_t>(causes.number(2))}))
      started.emplace(causes.text(0), causes.text(1));
  TRY(more);
  if (started.empty()) return {};
  TRY_ASSIGN(auto tasks, ledger.prepare_cached(kTasksQuery));
  for (more = tasks.bind(0, std::string_view(participant)).step(); more && *more; more = tasks.step()) {
    if (started.erase({tasks.text(0), tasks.text(1)}) == 0) continue;
    const auto* duty = std::ranges::find(kMailedDuties, tasks.text(1), &std::pair<std::string_view, NewsKind>::first);
    batch.news.push_back({.kind = duty->second, .company = {}, .number = tasks.text(0), .page = tasks.text(2)});
  }
  TRY(more);
  return {};
}

}  // namespace

Result<NewsBatch> read_news(tables::Database& ledger, office::Store& store, const std::string& participant,
                            std::uint64_t first_index, std::uint64_t end_index,
                            const std::function<bool(Height)>& is_recent) {
  // While this statement is unfinished, the next one reads the same snapshot.
  TRY_ASSIGN(auto position, ledger.prepare("SELECT log_size FROM tables"));
  TRY_ASSIGN(const bool is_built, position.step());
  const auto log_size = static_cast<std::uint64_t>(is_built ? position.number(0) : 0);
  NewsBatch batch{{}, std::clamp(std::min(log_size, end_index), first_index, first_index + kNewsEntriesMax)};
  TRY_ASSIGN(auto rows, ledger.prepare(kNewsQuery));
  rows.bind(0, std::string_view(participant)).bind(1, static_cast<std::int64_t>(first_index));
  auto more = rows.bind(2, static_cast<std::int64_t>(batch.next_index)).step();
  for (; more && *more; more = rows.step())
    if (is_recent(Height{static_cast<std::uint64_t>(rows.number(4))})) TRY(add_news(store, rows, batch.news));
  TRY(more);
  TRY(add_task_news(ledger, participant, first_index, is_recent, batch));
  return batch;
}

}  // namespace kimberlite::runtime::mail

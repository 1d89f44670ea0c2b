#include "node/runtime/mail/ledger_news.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <string_view>
#include <utility>

#include "node/office/companies.h"
#include "node/runtime/mail/key_news.h"
#include "node/tables/sql_shorthands.h"

namespace kimberlite::runtime::mail {
namespace {

using NewsKind = LedgerNews::Kind;

/// Selects the events in the log entries from ?2 to before ?3 that may concern someone of participant ?1. An event can
/// change the certificate that it names, the records of that printed number, and the certificate that it replaces.
constexpr std::string_view kNewsQuery = R"(
WITH recent AS NOT MATERIALIZED (SELECT * FROM events WHERE log_index >= ?2 AND log_index < ?3),
touched AS (
  SELECT c.replaces AS id, e.* FROM recent e CROSS JOIN certificates c ON c.key = e.number WHERE action = 'cert.replace'
  UNION ALL SELECT number, * FROM recent WHERE number IS NOT NULL
  UNION ALL SELECT c.key, e.* FROM recent e CROSS JOIN certificates c ON printed_number = e.number)
SELECT action AS topic, iif(importer = ?1, importer_trader, exporter_trader), c.key, e.envelope_id, height, log_index,
       position
FROM touched e CROSS JOIN certificates c ON c.key = e.id
WHERE ?1 IN (+importer, +exporter)
UNION ALL
SELECT 'issued', exporter_trader, c.key, private_digest, height, log_index, position
FROM recent e CROSS JOIN certificates c ON c.key = e.number
WHERE action = 'cert.issue' AND exporter = ?1 AND private_digest IS NOT NULL
UNION ALL
SELECT 'key', NULL, k.key, action, height, e.log_index, e.position
FROM recent e LEFT JOIN event_key_register n USING (log_index, position)
LEFT JOIN event_key_approve a USING (log_index, position)
CROSS JOIN keys k ON k.key = coalesce(a.public_key, n.public_key)
WHERE k.party = ?1 AND k.kind IN ('trader', 'body')
UNION ALL
SELECT 'correction', NULL, k.key, NULL, height, log_index, max(position)
FROM recent e CROSS JOIN corrections_signatures s USING (envelope_id) CROSS JOIN corrections k USING (key)
WHERE k.state = 'applied' AND e.action = iif(entry = 0, k.action, 'correct.sign')
  AND entry = (SELECT max(entry) FROM corrections_signatures l WHERE l.key = k.key)
GROUP BY k.key
ORDER BY 6, 7)";

/// Selects whom participant ?1 tells of the applied correction ?2: its traders before and after, and its office (NULL)
/// unless that acted with a single key. The importing side hears only of goods that were shipped. Each row has the
/// effect for the recipient, the record, and a certificate's new state.
constexpr std::string_view kCorrectionQuery = R"(
WITH k AS (
  SELECT *, coalesce(before_shipped, after_shipped) IS NOT NULL AS is_shipped,
         CASE WHEN after_state IS NULL THEN iif(participant = ?1, coalesce(before_licence_holder, before_note_holder), NULL)
              WHEN before_exporter = ?1 THEN before_exporter_trader
              WHEN before_importer = ?1 AND before_shipped IS NOT NULL THEN before_importer_trader END AS old,
         CASE WHEN after_state IS NULL THEN iif(participant = ?1, coalesce(after_licence_holder, after_note_holder), NULL)
              WHEN after_exporter = ?1 THEN after_exporter_trader
              WHEN after_importer = ?1 AND coalesce(before_shipped, after_shipped) IS NOT NULL
                THEN after_importer_trader END AS new,
         CASE WHEN action = 'cert.record' THEN 'recorded' WHEN action = 'correct.note' THEN 'note'
              WHEN action = 'correct.write_off' THEN 'write-off'
              WHEN after_state = 'voided' THEN iif(step IS NULL, 'record voided', 'cancelled')
              WHEN before_importer <> after_importer THEN 'redirected'
              WHEN before_received IS NOT NULL AND after_received IS NULL THEN 'receipt removed'
              WHEN step IS NOT NULL THEN 'undone' ELSE 'amended' END AS effect
  FROM corrections WHERE key = ?2)
SELECT old, iif(old IS new, effect, 'removed'), about, upper(after_state) FROM k WHERE old IS NOT NULL
UNION ALL
SELECT new, iif(effect IN ('recorded', 'undone'), effect, 'named'), about, upper(after_state) FROM k
WHERE new IS NOT NULL AND new IS NOT old
UNION ALL
SELECT NULL, effect, about, upper(after_state) FROM k
WHERE iif(participant = ?1, until IS NOT NULL, ?1 IN (
  SELECT acting FROM stock_holders WHERE code = after_exporter OR (is_shipped AND code IN (before_importer, after_importer)))))";

/// Selects the certificates and duties for which an event in the log entries from ?1 to before ?2 may have started a
/// task of participant ?3, unless one of its offices signed an event that is not a correction. kTasksQuery decides
/// whether the task exists, and the conditions on the certificate only spare that slower query after ordinary events.
constexpr const char* kTaskCausesQuery = R"(
WITH recent AS NOT MATERIALIZED (
  SELECT * FROM events e WHERE log_index >= ?1 AND log_index < ?2
    AND (party <> ?3 OR EXISTS (SELECT 1 FROM keys k WHERE k.key = e.public_key AND k.kind = 'trader'))),
signed AS NOT MATERIALIZED (
  SELECT k.*, entry, height
  FROM events CROSS JOIN corrections_signatures USING (envelope_id) CROSS JOIN corrections k USING (key)
  WHERE log_index >= ?1 AND log_index < ?2),
causes(action, duty_id) AS (
  VALUES ('receipt.acknowledge', 'discrepancy'), ('cert.correct', 'discrepancy'), ('cert.replace', 'discrepancy'),
         ('receipt.dispute', 'dispute'), ('cert.second_paper', 'incident_to_answer'),
         ('cert.second_paper', 'duplicate_reported'), ('cert.ship', 'duplicate_reported'),
         ('cert.contest', 'contest_to_answer'))
SELECT c.key, duty_id, height FROM recent e CROSS JOIN causes USING (action) CROSS JOIN certificates c ON c.key = e.number
WHERE CASE duty_id WHEN 'discrepancy' THEN c.key IN (SELECT number FROM importer_reports)
                   WHEN 'duplicate_reported' THEN second_papers > 0 ELSE 1 END
UNION ALL
SELECT c.key, 'presented_twice', height
FROM recent e CROSS JOIN duplicate_certificates c ON unpadded = printf('%.3s%d', number, substr(number, 4))
WHERE action IN ('cert.record', 'cert.issue')
UNION ALL
SELECT id, 'correction_refused', height FROM recent CROSS JOIN event_correct_reject USING (log_index, position)
UNION ALL
SELECT key, 'correction_to_sign', height FROM signed WHERE entry = 0 AND state = 'pending'
UNION ALL
SELECT l.number, 'origin_to_add', height FROM signed CROSS JOIN odd_lacking_origins l ON source = about
WHERE state = 'applied'
UNION ALL
SELECT d.key, 'presented_twice', height FROM signed k
CROSS JOIN duplicate_certificates d ON unpadded = printf('%.3s%d', about, substr(about, 4))
WHERE k.state = 'applied' AND after_state IS NOT NULL AND coalesce(before_state, 'voided') IN states_in(unused))";

constexpr std::string_view kTasksQuery =
    "SELECT about, duty_id, page, record IS 'correction' FROM today WHERE participant = ? ORDER BY about, duty_id";

constexpr std::pair<std::string_view, NewsKind> kMailedDuties[] = {{"discrepancy", NewsKind::kImporterReport},
                                                                   {"dispute", NewsKind::kDispute},
                                                                   {"incident_to_answer", NewsKind::kDuplicate},
                                                                   {"duplicate_reported", NewsKind::kDuplicate},
                                                                   {"presented_twice", NewsKind::kPresentedTwice},
                                                                   {"contest_to_answer", NewsKind::kContested},
                                                                   {"correction_to_sign", NewsKind::kCorrectionToSign},
                                                                   {"correction_refused", NewsKind::kCorrectionRefused},
                                                                   {"origin_to_add", NewsKind::kOriginToAdd}};

/// Returns the id of the trader's application that a certificate was issued for, or 0. The store marks an application
/// as approved only at its next request, so the number may still be a reservation.
Result<std::int64_t> application_of(office::Store& store, const LedgerNews& news, const std::string& digest) {
  return store.number(
      "SELECT id FROM applications a WHERE trader = ?1 AND ((number = ?2 AND private_digest = ?3) OR EXISTS ("
      "  SELECT 1 FROM reservations r WHERE application = id AND r.number = ?2 AND r.private_digest = ?3))",
      {news.company.trader, news.number, digest});
}

/// Fills in the change of a certificate's state. Returns false if the event made none that is worth a message.
bool describe_change(const NewsSources& sources, const std::string& envelope_id, LedgerNews& news) {
  const auto certificate = sources.certificate(news.number);
  auto change = certificate ? state_change_of(*certificate, news.event, envelope_id) : std::nullopt;
  // The message about the application announces a new certificate.
  if (!change || (news.event == "cert.issue" && change->state == v1::CERTIFICATE_STATE_ISSUED)) return false;
  news.change = *std::move(change);
  news.is_importer = certificate->importer() == sources.participant;
  return true;
}

/// Adds the news of an applied correction, for the office and for each company that the office knows.
Result<void> add_correction_news(const NewsSources& sources, const std::string& id, Height height,
                                 std::vector<LedgerNews>& all) {
  TRY_ASSIGN(auto rows, sources.ledger.prepare_cached(kCorrectionQuery));
  auto more = rows.bind(0, std::string_view(sources.participant)).bind(1, std::string_view(id)).step();
  for (; more && *more; more = rows.step()) {
    LedgerNews news{.kind = NewsKind::kCorrected,
                    .company = {},
                    .height = height,
                    .correction = id,
                    .corrected = rows.text(2),
                    .effect = rows.text(1)};
    if (!rows.is_null(3) && news.effect != "removed") news.number = news.corrected;
    if (rows.is_null(0)) {
      news.page = "/correct?id=" + id;
    } else {
      TRY_ASSIGN(auto company, office::find_company(sources.store, rows.text(0)));
      if (!company) continue;
      news.company = *std::move(company);
      v1::CertificateState_Parse("CERTIFICATE_STATE_" + rows.text(3), &news.change.state);
    }
    all.push_back(std::move(news));
  }
  TRY(more);
  return {};
}

/// Adds the news in a row of kNewsQuery, unless the office does not know the company or the application.
Result<void> add_news(const NewsSources& sources, const tables::Statement& row, Height height,
                      std::vector<LedgerNews>& all) {
  if (row.text(0) == "correction") return add_correction_news(sources, row.text(2), height, all);
  if (row.text(0) == "key") return add_key_news(sources, row.text(2), row.text(3), height, all);
  TRY_ASSIGN(auto company, office::find_company(sources.store, row.text(1)));
  if (!company) return {};
  LedgerNews news{
      .kind = NewsKind::kStateChanged, .company = *std::move(company), .number = row.text(2), .height = height};
  if (row.text(0) == "issued") {
    news.kind = NewsKind::kApplicationApproved;
    TRY_ASSIGN(news.application, application_of(sources.store, news, row.text(3)));
    if (news.application == 0) return {};
  } else {
    news.event = row.text(0);
    if (!describe_change(sources, row.text(3), news)) return {};
  }
  all.push_back(std::move(news));
  return {};
}

/// Adds the participant's open tasks that the log entries from `first_index` to the end of the batch have started.
Result<void> add_task_news(const NewsSources& sources, std::uint64_t first_index,
                           const std::function<bool(Height)>& is_recent, NewsBatch& batch) {
  const std::string_view participant = sources.participant;
  TRY_ASSIGN(auto causes, sources.ledger.prepare_cached(tables::expand_shorthands(kTaskCausesQuery)));
  causes.bind(0, static_cast<std::int64_t>(first_index)).bind(1, static_cast<std::int64_t>(batch.next_index));
  causes.bind(2, participant);
  std::map<std::pair<std::string, std::string>, Height> started;
  auto more = causes.step();
  for (; more && *more; more = causes.step())
    if (const Height height{static_cast<std::uint64_t>(causes.number(2))}; is_recent(height))
      started[{causes.text(0), causes.text(1)}] = height;
  TRY(more);
  if (started.empty()) return {};
  TRY_ASSIGN(auto tasks, sources.ledger.prepare_cached(kTasksQuery));
  for (more = tasks.bind(0, participant).step(); more && *more; more = tasks.step()) {
    const auto cause = started.extract({tasks.text(0), tasks.text(1)});
    if (!cause) continue;
    const auto* duty = std::ranges::find(kMailedDuties, tasks.text(1), &std::pair<std::string_view, NewsKind>::first);
    const bool is_correction = tasks.number(3) != 0;
    batch.news.push_back({.kind = duty->second,
                          .company = {},
                          .number = is_correction ? "" : tasks.text(0),
                          .height = cause.mapped(),
                          .page = tasks.text(2),
                          .correction = is_correction ? tasks.text(0) : ""});
  }
  TRY(more);
  return {};
}

}  // namespace

Result<NewsBatch> read_news(const NewsSources& sources, std::uint64_t first_index, std::uint64_t end_index,
                            const std::function<bool(Height)>& is_recent) {
  // While this statement is unfinished, the next one reads the same snapshot.
  TRY_ASSIGN(auto position, sources.ledger.prepare("SELECT log_size FROM tables"));
  TRY_ASSIGN(const bool is_built, position.step());
  const auto log_size = static_cast<std::uint64_t>(is_built ? position.number(0) : 0);
  NewsBatch batch{{}, std::clamp(std::min(log_size, end_index), first_index, first_index + kNewsEntriesMax)};
  TRY_ASSIGN(auto rows, sources.ledger.prepare_cached(kNewsQuery));
  rows.bind(0, std::string_view(sources.participant)).bind(1, static_cast<std::int64_t>(first_index));
  auto more = rows.bind(2, static_cast<std::int64_t>(batch.next_index)).step();
  for (; more && *more; more = rows.step())
    if (const Height height{static_cast<std::uint64_t>(rows.number(4))}; is_recent(height))
      TRY(add_news(sources, rows, height, batch.news));
  TRY(more);
  TRY(add_task_news(sources, first_index, is_recent, batch));
  return batch;
}

}  // namespace kimberlite::runtime::mail

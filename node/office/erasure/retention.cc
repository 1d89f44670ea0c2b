#include "node/office/erasure/retention.h"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/ledger/state_key.h"
#include "node/office/activity/activity.h"
#include "node/office/applications/attachments.h"
#include "node/office/erasure/erasure.h"

namespace kimberlite::office {
namespace {

/// The cutoff advances in steps, because each removal rewrites both files, which can have gigabytes.
constexpr std::int64_t kRetentionStepMs = 30 * kDayMs;
/// Each erasure reads all texts while it holds the write lock.
constexpr int kExpiredPartiesPerRunMax = 20;

// ?1 is the cutoff time, and ?2 the list of the certificates whose records are kept.
constexpr RemovalStep kExpiredRecords[] = {
    {"applications",
     "DELETE FROM applications WHERE state NOT IN ('submitted', 'changes_needed') AND submitted_ms < ?1 "
     "AND number NOT IN (SELECT value FROM json_each(?2)) AND id NOT IN (SELECT application FROM reservations) "
     "AND CAST(id AS TEXT) NOT IN (SELECT subject FROM activity WHERE action GLOB 'application.*' AND at_ms >= ?1)"},
    {"remarks", "DELETE FROM remarks WHERE number NOT IN (SELECT value FROM json_each(?2))"},
    {"",
     "INSERT OR IGNORE INTO settled_parties SELECT number FROM foreign_parties "
     "WHERE number NOT IN (SELECT value FROM json_each(?2))"},
    {"names", "DELETE FROM foreign_parties WHERE number NOT IN (SELECT value FROM json_each(?2))"},
    {"names",
     "DELETE FROM certificate_companies WHERE trader = '' AND number NOT IN (SELECT value FROM json_each(?2))"},
    {"names",
     "UPDATE corrected_parties SET name = '', address = '' WHERE name || address != '' "
     "AND rtrim(correction, '0123456789') NOT IN (SELECT value || '-C' FROM json_each(?2))"},
    {"invitations",
     "DELETE FROM invitations WHERE state IN ('expired', 'cancelled') AND expires_ms < ?1 AND NOT is_name_registered"},
    {"invitations", "DELETE FROM officer_invitations WHERE state IN ('expired', 'cancelled') AND expires_ms < ?1"},
    {"activity",
     "DELETE FROM activity WHERE at_ms < ?1 AND subject NOT IN (SELECT value FROM json_each(?2)) "
     "AND NOT (action GLOB 'application.*' AND subject IN (SELECT CAST(id AS TEXT) FROM applications))"},
};

/// Returns a row if a party has records that are kept. The parameters are its kind, its subject, the cutoff and its
/// keys.
constexpr std::string_view kHasKeptRecords = R"(
SELECT 1 FROM applications WHERE ?1 = 'company' AND trader = ?2
UNION ALL SELECT 1 FROM remarks WHERE ?1 = 'company' AND trader = ?2
UNION ALL SELECT 1 FROM (SELECT id, state, trader, expires_ms FROM invitations
    UNION ALL SELECT id, state, trader, expires_ms FROM officer_invitations) LEFT JOIN invited_people ON invitation = id
  WHERE (state = 'submitted' OR expires_ms >= ?3) AND iif(?1 = 'company', trader = ?2, ?1 = 'person' AND person = ?2)
UNION ALL SELECT 1 FROM activity WHERE iif(?1 = 'company', trader = ?2, ?1 = 'person' AND person = ?2)
  OR actor_key IN (SELECT value FROM json_each(?4))
LIMIT 1)";

bool has_ended_before(const v1::CertificateRecord& certificate, std::int64_t cutoff_ms) {
  const bool has_ended =
      facts::is_in_phase(certificate, {facts::kReceived}) || facts::has_ended_unreceived(certificate);
  return has_ended && facts::dispute_status(certificate) != "open" && !certificate.has_contest() &&
         std::ranges::all_of(certificate.history(), [&](const auto& line) { return line.at_ms() < cutoff_ms; });
}

struct KeptTrade {
  std::set<std::string> certificates;
  std::set<std::string> traders;

  /// A replacement shows the names of the certificates that it replaces, so those are kept with it.
  void keep(const Session& session, const v1::CertificateRecord& certificate) {
    certificates.insert(certificate.number());
    traders.insert(certificate.exporter() == session.participant ? certificate.exporter_trader()
                                                                 : certificate.importer_trader());
    for (std::string number = certificate.replaces(); !number.empty() && certificates.insert(number).second;)
      number = find_certificate(session, number).value_or(v1::CertificateRecord()).replaces();
  }
};

Result<KeptTrade> open_or_recent_trade(Session& session, std::int64_t cutoff_ms) {
  KeptTrade kept;
  v1::CertificateRecord certificate;
  TRY(session.visit_all_records(ledger::key_of<v1::CertificateRecord>(), [&](const std::string& value) {
    if (certificate.ParseFromString(value) && !has_ended_before(certificate, cutoff_ms) &&
        (certificate.exporter() == session.participant || certificate.importer() == session.participant))
      kept.keep(session, certificate);
    return Result<void>();
  }));
  return kept;
}

Result<void> remove_expired_records(Session& session, std::int64_t cutoff_ms, KeptTrade& kept) {
  Store& store = session.store;
  // This also covers the certificates that are newer than the session's ledger.
  TRY(store.for_each_row(
      "SELECT number FROM remarks WHERE at_ms >= ?1 OR (kind = 'discrepancy' AND response = '') UNION "
      "SELECT subject FROM activity WHERE at_ms >= ?1 AND (action GLOB 'party.*' OR action GLOB 'remark.*')",
      {cutoff_ms}, [&](const tables::Statement& row) { kept.certificates.insert(row.text(0)); }));
  TRY(store.execute("SAVEPOINT retention"));
  const std::string cutoff_day = format_date(day_of(TimeMs{cutoff_ms}));
  TRY_ASSIGN(const auto entry, log_activity(session, {.action = "erasure.retention", .subject = cutoff_day}));
  Removal removal{session, entry};
  TRY(removal.run(kExpiredRecords, {cutoff_ms, sql_list(kept.certificates)}));
  TRY(removal.remove_dependent_rows());
  TRY(removal.mark_notes([&](const Note& note) {
    if (note.at >= cutoff_day || kept.certificates.contains(note.about)) return std::vector<TextSpan>();
    // Drafts are open work, and the notes on a key are removed with its holder.
    const auto certificate = find_certificate(session, note.about);
    return certificate && has_ended_before(*certificate, cutoff_ms) ? std::vector{kWholeNote} : std::vector<TextSpan>();
  }));
  if (removal.counts.empty()) return store.execute("ROLLBACK TO retention");
  return store.execute(
      "INSERT INTO erasures (entry, at_ms, kind, subject, trader, request_id) VALUES (?, ?, 'retention', ?, '', '')",
      {entry, session.now.value, cutoff_day});
}

Result<void> erase_expired_parties(Session& session, std::int64_t cutoff_ms, const KeptTrade& kept) {
  TRY_ASSIGN(const auto parties, known_parties(session));
  int erased = 0;
  for (const Party& party : parties) {
    const std::int64_t ended_ms = keys_ended_ms(session, party);
    // Without a key, nothing dates a company or a note of an earlier release. Every person has been logged.
    const bool is_undated = ended_ms == 0 && party.kind != party_kind::kPerson;
    if (is_undated || ended_ms >= cutoff_ms || kept.traders.contains(party.subject)) continue;
    TRY(session.store.transact([&]() -> Result<void> {
      TRY_ASSIGN(const auto has_records,
                 session.store.number(kHasKeptRecords, {party.kind, party.subject, cutoff_ms, sql_list(party.keys)}));
      if (has_records != 0) return {};
      ++erased;
      return erase_expired_party(session, party);
    }));
    if (erased == kExpiredPartiesPerRunMax) break;
  }
  return {};
}

}  // namespace

Result<void> apply_retention(Session& session) {
  TRY(session.store.transact([&] { return remove_unused_attachments(session); }));
  if (session.retention_years == 0) return {};
  if (!session.is_ledger_current)
    return fail(Reason::UNAVAILABLE, "node",
                "this node may be behind the network, so it cannot tell which certificates are open",
                "Wait until the node is ready.");
  const std::int64_t cutoff_ms =
      session.deletion_time.value / kRetentionStepMs * kRetentionStepMs - session.retention_years * kRetentionYearMs;
  TRY_ASSIGN(auto kept, open_or_recent_trade(session, cutoff_ms));
  TRY(session.store.transact([&] { return remove_expired_records(session, cutoff_ms, kept); }));
  return erase_expired_parties(session, cutoff_ms, kept);
}

}  // namespace kimberlite::office

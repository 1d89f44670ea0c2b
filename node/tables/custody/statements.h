// The SQL that follows a certificate's goods. Every table is named without `main.`, so that the reader's row filter
// applies, and is read through an index. Thread-safe, except for the database argument.
#pragma once

#include <string>
#include <string_view>

#include "node/tables/sqlite.h"

namespace kimberlite::tables {

/// The most re-exports in a row that the table `trace` lists in each direction.
inline constexpr int kTraceDepthMax = 20;

/// Selects the id and state of the certificate ?1, followed by those of the recorded certificates with that number.
inline constexpr std::string_view kCertificatesOfNumberSql =
    "SELECT key, state FROM certificates WHERE key >= ?1 AND key < ?1 || '.' ORDER BY key";
/// Selects the number of the lost certificate that the certificate ?1 replaces.
inline constexpr std::string_view kReplacedCertificateSql = "SELECT replaces FROM certificates WHERE key = ?1";
/// Selects whether the export note ?1 is released.
inline constexpr std::string_view kExportNoteReleasedSql =
    "SELECT released IS NOT NULL FROM export_notes WHERE key = ?1";
/// Select the notes that the export note or purchase note ?1 draws on, each with its centicarats.
inline constexpr std::string_view kExportNoteSourcesSql =
    "SELECT note, weight_centicarats FROM export_notes_sources WHERE key = ?1";
inline constexpr std::string_view kPurchaseSourcesSql =
    "SELECT note, weight_centicarats FROM trade_notes_sources WHERE key = ?1";
/// Selects the production or purchase note ?1 with its licence, in the order of the members of custody::Note.
inline constexpr std::string_view kTradeNoteSql =
    "SELECT n.kind, n.participant, n.weight_centicarats, n.licence, l.kind, "
    "iif(n.signed IS NULL, coalesce(l.holder, n.holder), n.holder), l.area, n.mined_date, l.revoked, "
    "n.signed FROM trade_notes n LEFT JOIN licences l ON l.key = n.licence WHERE n.key = ?1";
/// Selects a row if the licence ?1 is cancelled.
inline constexpr std::string_view kCancelledLicenceSql = "SELECT 1 FROM licences WHERE key = ?1 AND cancelled";
/// Selects the first ?2 certificates that draw on a record in the JSON array ?1.
inline constexpr std::string_view kReexportsSql =
    "SELECT DISTINCT draws.number FROM json_each(?1) CROSS JOIN draws ON draws.source = json_each.value "
    "ORDER BY 1 LIMIT ?2";

/// Selects the first ?2 applied corrections of the records in ?1, a JSON array of pairs of a kind and a name. The
/// columns are in the order of the members of custody::Correction. Applying a correction ends all earlier proposals, so
/// the serial numbers give their order.
inline constexpr std::string_view kChainCorrectionsSql = R"(
SELECT json_extract(r.value, '$[0]'), c.about, c.key, c.action, c.step, c.ended,
  (SELECT group_concat(coalesce(s.holder, s.party, s.motion), '; ') FROM corrections_signatures s WHERE s.key = c.key),
  c.cause, c.widens, (SELECT group_concat(o.value, '; ') FROM corrections_removed_origins o WHERE o.key = c.key),
  before_state, before_importer, coalesce(nullif(before_weight_centicarats, 0), before_note_weight_centicarats),
  before_received_centicarats, coalesce(before_zone, before_licence_area), before_note_licence,
  ltrim(coalesce(before_origins, before_origin, '') || iif(before_unknown_origin, '; unknown', ''), '; '),
  before_licence_kind, before_licence_holder, before_licence_until_date,
  coalesce(before_licence_cancelled, before_note_cancelled), before_allocated,
  coalesce(before_ship_date, substr(before_shipped, 1, 10)), before_note_mined_date, before_licence_revoked IS NOT NULL,
  after_state, after_importer, coalesce(nullif(after_weight_centicarats, 0), after_note_weight_centicarats),
  after_received_centicarats, coalesce(after_zone, after_licence_area), after_note_licence,
  ltrim(coalesce(after_origins, after_origin, '') || iif(after_unknown_origin, '; unknown', ''), '; '),
  after_licence_kind, after_licence_holder, after_licence_until_date,
  coalesce(after_licence_cancelled, after_note_cancelled), after_allocated,
  coalesce(after_ship_date, substr(after_shipped, 1, 10)), after_note_mined_date, after_licence_revoked IS NOT NULL
FROM json_each(?1) r CROSS JOIN corrections c ON c.about = json_extract(r.value, '$[1]')
WHERE +c.state = 'applied' AND json_extract(r.value, '$[0]') =
  CASE c.action WHEN 'correct.licence' THEN 'licence' WHEN 'correct.note' THEN 'note' ELSE 'certificate' END
ORDER BY r.key, c.previous IS NOT NULL, length(c.key), c.key LIMIT ?2)";

/// Returns the statement of the table `trace` for the certificate ?1.
std::string trace_sql(Database& database);

/// Returns a statement with one row for each certificate or lot in the JSON array ?1. The columns are in the order of
/// the members of custody::Goods. The sources are a list of the form "NUMBER CENTICARATS NUMBER CENTICARATS". The
/// voucher is NULL if the reader may not see the record. The origins are NULL for a re-export, unless ?2 is true or its
/// sources are allocated.
std::string goods_sql(Database& database);

}  // namespace kimberlite::tables

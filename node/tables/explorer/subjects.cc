#include "node/tables/explorer/subjects.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>

#include <boost/json.hpp>
#include <cstdint>
#include <string>
#include <vector>

#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::tables {
namespace {

/// The minimum size of the search key for a part of a name. A shorter part would match almost everything.
constexpr std::size_t kLookupPartBytesMin = 3;

// In the SQL below, $code is the subject's participant and $id is its name.

constexpr const char* kSignedByParty = "party = $id AND party <> ''";

/// SQLite reads each key's events from the index in order, and stops at the end of the page.
constexpr const char* kSignedByOffice = R"(
  substr(public_key, 1, 8) IN (SELECT substr(key, 1, 8) FROM keys WHERE kind = 'body' AND party = $code AND holder = $id)
  AND public_key <> '' AND public_key IN (SELECT key FROM keys WHERE kind = 'body' AND party = $code AND holder = $id))";

/// Queries for the keys of a subject's certificates and licences, and for the positions of its other events.
struct SubjectSources {
  const char* certificates = "SELECT '' WHERE 0";
  const char* licences = "";
  const char* other_events = "SELECT 0, 0 WHERE 0";
};

constexpr SubjectSources kLicenceSources{.licences = "SELECT $id"};

constexpr SubjectSources kTraderSources{.certificates = R"(
  SELECT key FROM certificates WHERE exporter_trader = $id AND exporter = $code
  UNION ALL SELECT key FROM certificates WHERE importer_trader = $id AND importer = $code
  UNION ALL SELECT about FROM corrections WHERE (before_exporter_trader = $id AND before_exporter = $code)
    OR (before_importer_trader = $id AND before_importer = $code))",
                                        .licences = R"(
  SELECT key FROM licences WHERE holder = $id AND participant = $code
  UNION ALL SELECT about FROM corrections WHERE before_licence_holder = $id AND participant = $code)",
                                        .other_events = R"(
  SELECT log_index, position FROM (
    SELECT log_index, position, public_key FROM event_key_register
    UNION ALL SELECT log_index, position, public_key FROM event_key_approve
    UNION ALL SELECT log_index, position, public_key FROM event_key_revoke
  ) WHERE public_key IN (SELECT key FROM keys WHERE kind = 'trader' AND party = $code AND holder = $id)
  UNION ALL SELECT log_index, position FROM event_stock_write_off CROSS JOIN events USING (log_index, position)
    WHERE trader = $id AND party = $code
  UNION ALL SELECT log_index, position FROM event_correct_write_off
    WHERE id IN (SELECT key FROM write_offs WHERE participant = $code AND trader = $id)
  UNION ALL SELECT log_index, position FROM (
    SELECT log_index, position, id FROM event_conviction_notice
    UNION ALL SELECT log_index, position, id FROM event_conviction_quash
  ) WHERE id IN (SELECT key FROM convictions WHERE participant = $code AND trader = $id))"};

constexpr SubjectSources kAreaSources{.certificates = R"(
  SELECT key FROM certificates WHERE zone = $id AND exporter = $code
  UNION ALL SELECT about FROM corrections WHERE before_zone = $id AND before_exporter = $code)",
                                      .licences = R"(
  SELECT key FROM licences WHERE participant = $code AND same_area(participant, area, $id)
  UNION ALL SELECT about FROM corrections WHERE before_licence_area = $id AND participant = $code)",
                                      .other_events = R"(
  SELECT log_index, position FROM (
    SELECT log_index, position, zone FROM event_area_close UNION ALL SELECT log_index, position, zone FROM event_area_open
  ) CROSS JOIN events USING (log_index, position) WHERE zone = $id AND party = $code
  UNION ALL SELECT log_index, position FROM (
    SELECT log_index, position, id FROM event_measure_impose
    UNION ALL SELECT log_index, position, id FROM event_measure_amend
    UNION ALL SELECT log_index, position, id FROM event_measure_renew
    UNION ALL SELECT log_index, position, id FROM event_measure_lift
  ) WHERE id IN (SELECT key FROM measures_zones JOIN measures USING (key) WHERE value = $id AND target = $code))"};

/// The event that records a printed certificate has only the printed number, and not the record's key, which ends
/// with the importer's code.
constexpr const char* kAboutSources = R"(
  WITH its_certificates(id) AS ($certificates), its_licences(id) AS ($licences), its_notes(id) AS (
    SELECT key FROM trade_notes WHERE licence IN its_licences
    UNION ALL SELECT about FROM corrections WHERE before_note_licence IN its_licences
  ), its_corrections(id) AS (
    SELECT key FROM corrections WHERE action = 'correct.licence' AND about IN its_licences
    UNION ALL SELECT key FROM corrections WHERE action = 'correct.note' AND about IN its_notes
  )
  SELECT log_index, position FROM events WHERE number IN its_certificates
  UNION ALL SELECT log_index, position FROM recording_events
    WHERE number IN (SELECT id FROM its_certificates WHERE id GLOB '*-*-*')
  UNION ALL SELECT log_index, position FROM event_licence_grant WHERE id IN its_licences
  UNION ALL SELECT log_index, position FROM event_licence_inspect WHERE id IN its_licences
  UNION ALL SELECT log_index, position FROM event_licence_revoke WHERE id IN its_licences
  UNION ALL SELECT log_index, position FROM event_correct_licence WHERE id IN its_licences
  UNION ALL SELECT log_index, position FROM event_production_note WHERE id IN its_notes
  UNION ALL SELECT log_index, position FROM event_purchase_note WHERE id IN its_notes
  UNION ALL SELECT log_index, position FROM event_purchase_sign WHERE id IN its_notes
  UNION ALL SELECT log_index, position FROM event_correct_note WHERE id IN its_notes
  UNION ALL SELECT log_index, position FROM event_purchase_note_sources WHERE note IN its_notes
  UNION ALL SELECT log_index, position FROM event_export_note_sources WHERE note IN its_notes
  UNION ALL SELECT log_index, position FROM event_correct_sign WHERE id IN its_corrections
  UNION ALL SELECT log_index, position FROM event_correct_reject WHERE id IN its_corrections
  UNION ALL $other_events)";

/// The first test lets SQLite read the events in order and stop at the end of the page. It cannot do that for a pair of
/// columns.
std::string about_sources(const SubjectSources& sources) {
  const std::string events = absl::StrReplaceAll(kAboutSources, {{"$certificates", sources.certificates},
                                                                 {"$licences", sources.licences},
                                                                 {"$other_events", sources.other_events}});
  return absl::StrCat("log_index IN (SELECT log_index FROM (", events, ")) AND (+log_index, +position) IN (", events,
                      ")");
}

}  // namespace

Result<Statement> lookup_rows(Database& database, const Query& query) {
  if (query.conditions.size() != 1 || query.conditions[0].column != "text" || !query.order.empty())
    return fail(Reason::BAD_REQUEST, "text", "the table lookup requires exactly one condition and cannot be sorted",
                "Set text to an id or a name.");
  TRY_ASSIGN(const auto columns, database.describe("record_ids"));
  if (columns.empty())
    return fail(Reason::NOT_FOUND, "table", "an earlier release wrote these tables, so they lack the table lookup",
                "Wait until the node has rebuilt them, or write the file again.");
  constexpr const char* kSql = R"(
      SELECT kind, NULL AS participant, id, 1 AS is_exact FROM record_ids WHERE id IN (?1, upper(?1))
      UNION SELECT kind, participant, id, search_key(id) = ?2 FROM named_subjects
        WHERE iif(?3, instr(search_key(id), ?2), search_key(id) = ?2)
      ORDER BY is_exact DESC, id, kind, participant)";
  TRY_ASSIGN(auto statement, database.prepare_cached(kSql));
  const std::string_view text = query.conditions[0].value;
  const std::string key = search_key(text);
  statement.bind(0, text)
      .bind(1, std::string_view(key))
      .bind(2, std::int64_t{key.size() >= kLookupPartBytesMin ? 1 : 0});
  return statement;
}

bool is_subject_condition(const Query& query, const Condition& condition) {
  return query.table == "activity" && condition.column == "subject" && condition.kind == Condition::Kind::kEquals;
}

Result<Comparison> compare_subject(const Condition& condition, std::size_t parameter) {
  const std::vector<std::string> parts = absl::StrSplit(condition.value, absl::MaxSplits('/', 2));
  const std::string& kind = parts.front();
  std::string sql;
  if (parts.size() == 2 && kind == "licence") sql = about_sources(kLicenceSources);
  if (parts.size() == 2 && kind == "participant") sql = kSignedByParty;
  if (parts.size() == 3 && is_party_code(parts[1])) {
    if (kind == "office") sql = kSignedByOffice;
    if (kind == "trader") sql = about_sources(kTraderSources);
    if (kind == "area") sql = about_sources(kAreaSources);
  }
  if (sql.empty() || parts.back().empty())
    return fail(Reason::BAD_REQUEST, "subject",
                "must be participant/CODE, trader/CODE/NAME, office/CODE/NAME, area/CODE/NAME or licence/ID, where "
                "CODE is a participant's code, such as BW",
                "Find the name in the table lookup.");
  const auto item = [&](int place) { return absl::StrCat("(?", parameter, " ->> ", place, ")"); };
  return Comparison{absl::StrReplaceAll(sql, {{"$code", item(0)}, {"$id", item(1)}}),
                    boost::json::serialize(boost::json::array{parts[1], parts.back()})};
}

}  // namespace kimberlite::tables

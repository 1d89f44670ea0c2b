#include "node/tables/custody/custody_tables.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

#include "node/custody/chain_rows.h"
#include "node/custody/corrections.h"
#include "node/tables/custody/statements.h"
#include "node/tables/custody/table_records.h"
#include "proto/base/formats.h"
#include "proto/rules_features.h"

namespace kimberlite::tables {
namespace {

/// Returns a statement whose result is `table`. Empty text becomes NULL.
Result<Statement> select_computed_rows(Database& database, const custody::ChainRows& table) {
  std::vector<std::string> cells;
  for (const std::string_view column : table.columns)
    cells.push_back(absl::StrCat("nullif(json_extract(value, '$[", cells.size(), "]'), '') AS ", std::string(column)));
  TRY_ASSIGN(auto statement, database.prepare("SELECT " + absl::StrJoin(cells, ", ") + " FROM json_each(?)"));
  statement.bind(0, std::string_view(boost::json::serialize(table.rows)));
  return statement;
}

Result<custody::Ancestry> ancestry_of_number(Database& database, const std::string& number) {
  TRY_ASSIGN(const std::string id, certificate_id_of(database, number));
  TableRecords records(database);
  return custody::read_ancestry(records, id);
}

/// Returns true if a row filter, which is a temporary view, hides the export notes from the connection's reader.
Result<bool> hides_export_notes(Database& database) {
  TRY_ASSIGN(auto filter, database.prepare("SELECT 1 FROM temp.sqlite_schema WHERE name = 'export_notes_sources'"));
  return filter.step();
}

}  // namespace

Result<std::string> stored_number(Database& database, const std::string& typed) {
  const auto [whole, padded] = parse_typed_id(typed);
  // Reading from `main` bypasses the row filter, because every reader may check any certificate.
  TRY_ASSIGN(auto spelling,
             database.prepare(
                 "WITH spellings(id) AS (SELECT ?1 UNION SELECT printf('%.3s%0*d%s', ?1, column1, substr(?1, 4),"
                 "  ltrim(substr(?1, 4), '0123456789')) FROM (VALUES (7), (8)), main.network WHERE rules_number >= ?2) "
                 "SELECT id FROM spellings WHERE ?3 <> '' OR EXISTS (SELECT 1 FROM main.prefixes_holders h"
                 "  JOIN main.participants p ON p.key = participant"
                 "  WHERE h.key = substr(?1, 1, 2) AND (unconnected OR connected IS NOT NULL)) "
                 "ORDER BY EXISTS (SELECT 1 FROM main.certificates WHERE key = spellings.id) DESC,"
                 "  (SELECT max(state <> 'voided') FROM main.certificates WHERE printed_number = spellings.id) DESC,"
                 "  id <> ?1"));
  spelling.bind(0, std::string_view(whole.empty() ? padded : whole))
      .bind(1, std::int64_t{first_version_with(RulesFeature::kDigitsAsPrinted)})
      .bind(2, std::string_view(whole));
  TRY_ASSIGN(const bool is_number, spelling.step());
  return is_number ? spelling.text(0) : "";
}

Result<std::string> certificate_id_of(Database& database, const std::string& number) {
  TRY_ASSIGN(auto records, database.prepare(kCertificatesOfNumberSql));
  std::vector<std::string> in_use;
  std::vector<std::string> voided;
  auto more = records.bind(0, std::string_view(number)).step();
  for (; more && *more; more = records.step()) {
    std::string id = records.text(0);
    const bool is_voided = records.text(1) == "voided";
    if (id == number && !is_voided) return id;
    if (id != number && printed_number_of(id) != number) break;
    (is_voided ? voided : in_use).push_back(std::move(id));
  }
  TRY(more);
  // As in a check, an issued certificate that is void yields to the one record of its paper.
  if (in_use.size() != 1 && std::ranges::count(voided, number) > 0) return number;
  const std::vector<std::string>& ids = in_use.empty() ? voided : in_use;
  if (ids.empty()) {
    if (const auto stored = stored_number(database, number); stored && !stored->empty() && *stored != number)
      return certificate_id_of(database, *stored);
    return fail(Reason::NOT_FOUND, "number", "the certificate " + quoted_excerpt(number) + " was not found");
  }
  if (ids.size() == 1) return ids.front();
  return fail(Reason::BAD_REQUEST, "number",
              absl::StrCat("the printed number ", number, " has ", ids.size(), " records"),
              absl::StrCat("Give one of their ids: ", absl::StrJoin(ids, ", "), "."));
}

Result<Statement> trace_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const std::string id, certificate_id_of(database, number));
  TRY_ASSIGN(auto statement, database.prepare(trace_sql(database)));
  statement.bind(0, std::string_view(id));
  return statement;
}

Result<Statement> share_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const auto ancestry, ancestry_of_number(database, number));
  TRY_ASSIGN(const bool hides_notes, hides_export_notes(database));
  custody::ChainRows shares = custody::share_rows(ancestry);
  // Without the export notes, goods that are traced to a mine would seem to be traced only to a country.
  const auto is_reach = [](const boost::json::value& row) { return row.at(1) == "reach"; };
  if (hides_notes) shares.rows.erase(std::ranges::remove_if(shares.rows, is_reach).begin(), shares.rows.end());
  return select_computed_rows(database, shares);
}

Result<Statement> mining_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const auto ancestry, ancestry_of_number(database, number));
  return select_computed_rows(database, custody::mining_rows(ancestry));
}

Result<Statement> custody_link_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const std::string id, certificate_id_of(database, number));
  TableRecords records(database);
  TRY_ASSIGN(const auto ancestry, custody::read_ancestry(records, id));
  TRY_ASSIGN(const auto reexports, custody::read_reexports(records, ancestry));
  return select_computed_rows(database, custody::link_rows(ancestry, reexports));
}

Result<Statement> custody_correction_rows(Database& database, const std::string& number) {
  TRY_ASSIGN(const auto ancestry, ancestry_of_number(database, number));
  TableRecords records(database);
  TRY_ASSIGN(const auto reexports, custody::read_reexports(records, ancestry));
  TRY_ASSIGN(const auto corrections, custody::read_chain_corrections(records, ancestry, reexports.steps));
  return select_computed_rows(database, custody::correction_rows(corrections));
}

}  // namespace kimberlite::tables

#include "node/tables/custody/custody_tables.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "node/custody/chain_rows.h"
#include "node/custody/corrections.h"
#include "node/tables/custody/statements.h"
#include "node/tables/custody/table_records.h"
#include "proto/base/formats.h"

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

/// Returns a remedy that names the number with one leading zero more or fewer, or "" if `records`, which is
/// kCertificatesOfNumberSql, finds neither.
Result<std::string> advice_on_leading_zeros(Statement& records, const std::string& number) {
  if (!is_certificate_id(number)) return "";
  const std::size_t digits = number.find('-') + 1;
  std::vector<std::string> spellings{std::string(number).insert(digits, 1, '0')};
  if (number[digits] == '0') spellings.push_back(std::string(number).erase(digits, 1));
  for (const std::string& spelling : spellings) {
    records.reset();
    TRY_ASSIGN(const bool is_found, records.bind(0, std::string_view(spelling)).step());
    if (is_found) return "Check its leading zeros: the ledger has " + spelling + ".";
  }
  return "";
}

}  // namespace

Result<std::string> certificate_id_of(Database& database, const std::string& number) {
  TRY_ASSIGN(auto records, database.prepare(kCertificatesOfNumberSql));
  std::vector<std::string> in_use;
  std::vector<std::string> voided;
  auto more = records.bind(0, std::string_view(number)).step();
  for (; more && *more; more = records.step()) {
    std::string id = records.text(0);
    if (id == number) return id;
    if (printed_number_of(id) != number) break;
    (records.text(1) == "voided" ? voided : in_use).push_back(std::move(id));
  }
  TRY(more);
  const std::vector<std::string>& ids = in_use.empty() ? voided : in_use;
  if (ids.empty()) {
    TRY_ASSIGN(const std::string advice, advice_on_leading_zeros(records, number));
    return fail(Reason::NOT_FOUND, "number", "the certificate " + quoted_excerpt(number) + " was not found", advice);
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

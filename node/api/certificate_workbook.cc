#include "node/api/certificate_workbook.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <chrono>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "node/registers/export/ledger_download.h"
#include "node/registers/export/typed_sheet.h"
#include "node/tables/named_cells.h"
#include "node/tables/omitted_concerns.h"
#include "node/tables/row_filter.h"
#include "node/tables/rows.h"
#include "proto/text/countries.h"

namespace kimberlite::api {
namespace {

using registers::CellType;

/// The number of certificates that are read at once, and the limit of processor time for that.
constexpr std::size_t kWorkbookBatchRows = 500;
constexpr std::chrono::seconds kWorkbookBatchTimeout{10};

struct WorkbookColumn {
  std::string_view heading;
  CellType type{};
  std::string sql;                                      ///< an expression on the row `c` of the table `certificates`
  std::string (*reword)(const std::string&) = nullptr;  ///< converts the expression's result; may be null
};

/// Returns "Botswana; unknown" for "BW; unknown". The import asks about a code that could be an office's abbreviation.
std::string origin_names(const std::string& codes) {
  std::vector<std::string> names = absl::StrSplit(codes, "; ");
  for (std::string& name : names) name = country_name(name);
  return absl::StrJoin(names, "; ");
}

/// Returns SQL for ":123.45", or for "" if the hundredths are unknown.
std::string amount_part_sql(const std::string& column) {
  return absl::StrCat("iif(", column, " IS NULL, '', printf(':%d.%02d', ", column, " / 100, ", column, " % 100))");
}

/// Returns SQL that lists `entry` for each row of one of the certificate's lists.
std::string list_sql(const std::string& list, const std::string& entry) {
  return absl::StrCat("(SELECT group_concat(part, '; ') FROM (SELECT ", entry, " AS part FROM certificates_", list,
                      " l WHERE l.key = c.key ORDER BY l.entry))");
}

std::string goods_amount_sql(const std::string& code, const std::string& column) {
  return absl::StrCat("(SELECT sum(l.", column, ") FROM certificates_hs l WHERE l.key = c.key AND l.hs = '", code,
                      "')");
}

std::vector<WorkbookColumn> workbook_columns() {
  using enum CellType;
  const std::string carats = amount_part_sql("l.weight_centicarats");
  return {
      {"Certificate number", kText, "coalesce(printed_number, number)"},
      {"Date of issue", kDate, "issue_date"},
      {"Date of expiry", kDate, "expiry_date"},
      {"Destination", kText, "importer"},
      {"Basis", kText, "basis"},
      {"Country of origin", kText,
       "coalesce(" + list_sql("origins", "l.value") +
           " || iif(unknown_origin, '; unknown', ''), iif(unknown_origin, 'unknown', origin))",
       origin_names},
      {"Carats", kHundredths, "weight_centicarats"},
      {registers::kValueHeading, kHundredths, "value_cents"},
      {"Parcels", kCount, "parcels"},
      {"HS code", kText,
       "coalesce((SELECT min(hs) FROM certificates_hs l WHERE l.key = c.key HAVING count(*) = 1), " +
           list_sql("hs", "l.hs || " + carats + " || " + amount_part_sql("l.value_cents")) + ")"},
      {"Drawn from", kText, list_sql("sources", "l.number || " + carats)},
      {"Exporter", kText, "exporter_trader"},
      {"Importer", kText, "importer_trader"},
      {"Why entered late", kText, "late_cause"},
      {"Cancelled", kText, "iif(state IN ('voided', 'replaced'), 'yes', 'no')"},
      {"State (ledger)", kText, "state"},
      {registers::kExportedByHeading, kText, "exporter"},
      {"Issuing office (ledger)", kText, "issuing_body"},
      {"Entered at, UTC (ledger)", kTime, "issued"},
      {"Mining zone (ledger)", kText, "zone"},
      {"Seals (ledger)", kText, list_sql("seals", "l.value")},
      // A record from paper has its date of issue in place of a date of shipment.
      {"Date shipped (ledger)", kDate, "iif(printed_number IS NULL, export_date, NULL)"},
      {"Date received (ledger)", kDate, "import_date"},
      {"Receiving office (ledger)", kText, "receiving_body"},
      {"Carats received (ledger)", kHundredths, "iif(received IS NULL, NULL, received_centicarats)"},
      {"US dollars received (ledger)", kHundredths, "iif(received IS NULL, NULL, received_value_cents)"},
      {"Parcels received (ledger)", kCount, "iif(received IS NULL, NULL, received_parcels)"},
      {"Carats 7102.10 (ledger)", kHundredths, goods_amount_sql("710210", "weight_centicarats")},
      {"US dollars 7102.10 (ledger)", kHundredths, goods_amount_sql("710210", "value_cents")},
      {"Carats 7102.21 (ledger)", kHundredths, goods_amount_sql("710221", "weight_centicarats")},
      {"US dollars 7102.21 (ledger)", kHundredths, goods_amount_sql("710221", "value_cents")},
      {"Carats 7102.31 (ledger)", kHundredths, goods_amount_sql("710231", "weight_centicarats")},
      {"US dollars 7102.31 (ledger)", kHundredths, goods_amount_sql("710231", "value_cents")},
      {registers::kRecordIdHeading, kText, "iif(printed_number IS NULL, NULL, number)"},
      {registers::kReplacesHeading, kText, "replaces"},
      {"Replaced by (ledger)", kText, "replaced_by"},
      {"Sources allocated", kText, "iif(allocated, 'yes', NULL)"},
      {"Imported weight", kHundredths, "weight_centicarats - nullif(mined_centicarats, 0)"},
  };
}

/// The columns from which `add_companies` finds the names, and the headings of the two columns that it appends.
constexpr auto kCompanyKeyColumns =
    std::to_array<const char*>({"number", "exporter", "importer", "exporter_trader", "importer_trader"});
constexpr auto kCompanyHeadings =
    std::to_array<std::string_view>({"Exporting company (ledger)", "Importing company (ledger)"});
/// This many of the last columns follow the names, so that the columns of release 0.4.0 keep their positions.
constexpr int kColumnsAfterCompanies = 2;

/// Returns the statement that reads the certificates whose numbers are bound as a JSON list, in that order, which
/// CROSS JOIN keeps. One statement reads them all, because each run computes a trader's row filter again.
std::string workbook_sql(const std::vector<WorkbookColumn>& columns) {
  std::string sql = "SELECT ";
  for (const char* column : kCompanyKeyColumns) absl::StrAppend(&sql, column, ", ");
  for (const WorkbookColumn& column : columns)
    absl::StrAppend(&sql, column.sql, &column == &columns.back() ? "" : ", ");
  return sql + " FROM json_each(?) wanted CROSS JOIN certificates c ON c.key = wanted.value";
}

/// Returns the statement's next `count` rows.
Result<registers::TypedRows> workbook_rows(tables::Statement& statement, const std::vector<WorkbookColumn>& columns,
                                           std::size_t count, const WorkbookRequest& request) {
  constexpr int kKeys = kCompanyKeyColumns.size();
  registers::TypedRows rows;
  tables::QueryResult companies{.columns = {kCompanyKeyColumns.begin(), kCompanyKeyColumns.end()}, .rows = {}};
  while (rows.size() < count) {
    TRY_ASSIGN(const bool found, statement.step());
    if (!found) return fail(Reason::STORE_CORRUPT, "tables", "a listed certificate is missing from the tables");
    auto& keys = companies.rows.emplace_back();
    for (int column = 0; column < kKeys; ++column) keys.push_back({.text = statement.text(column)});
    auto& row = rows.emplace_back();
    for (const WorkbookColumn& column : columns) {
      std::string text = statement.text(kKeys + static_cast<int>(row.size()));
      row.push_back(column.reword == nullptr ? std::move(text) : column.reword(text));
    }
  }
  if (request.add_companies) TRY(request.add_companies(companies));
  for (std::size_t row = 0; row < rows.size(); ++row) {
    companies.rows[row].resize(kKeys + kCompanyHeadings.size());
    for (auto& name : std::span(companies.rows[row]).subspan(kKeys))
      rows[row].insert(rows[row].end() - kColumnsAfterCompanies, std::move(name.text));
  }
  return rows;
}

/// Reads the numbers of the cursor's certificates, but stops soon after kWorkbookCertificatesMax.
Result<std::vector<std::string>> selected_numbers(tables::Rows& rows) {
  std::vector<std::string> numbers;
  for (bool more = true; more && numbers.size() <= kWorkbookCertificatesMax;) {
    TRY_ASSIGN(auto batch, rows.next(kWorkbookBatchRows));
    const auto column = tables::column_index(batch, "number");
    for (auto& row : batch.rows) numbers.push_back(std::move(row.at(column).text));
    more = batch.more;
  }
  return numbers;
}

/// Fails if a search stops at its limit, because the other conditions would then see only some of the matches.
Result<void> check_search_is_whole(tables::Database& database, const WorkbookRequest& request) {
  static_assert(tables::kSearchCandidatesMax <= kWorkbookCertificatesMax);
  tables::Query search = request.query;
  std::erase_if(search.conditions, [](const tables::Condition& condition) { return condition.column != "text"; });
  if (search.conditions.empty()) return {};
  TRY_ASSIGN(auto rows, tables::open_rows_as(database, request.reader, search, request.matches));
  TRY_ASSIGN(const auto numbers, selected_numbers(rows));
  if (numbers.size() < tables::kSearchCandidatesMax) return {};
  return fail(Reason::BAD_REQUEST, "text", "the search finds too many certificates for a complete workbook",
              "Search for a longer text, or use filters instead.");
}

Result<void> check_workbook_query(const tables::Query& query) {
  if (query.table != "certificates" && query.table != "parcels")
    return fail(Reason::BAD_REQUEST, "format",
                "only the tables \"certificates\" and \"parcels\" are available as a workbook",
                "Query one of them, or choose CSV.");
  if (query.sums || query.limit != tables::kAllRows || !query.after.empty())
    return fail(Reason::BAD_REQUEST, "format", "a workbook lists all matching certificates",
                "Remove sums, limit, offset and after, or choose CSV.");
  return {};
}

}  // namespace

Result<CertificateWorkbook> certificate_workbook(tables::Database& database, const WorkbookRequest& request) {
  TRY(check_workbook_query(request.query));
  // The cursor keeps one snapshot open for all statements below.
  TRY_ASSIGN(auto cursor, tables::open_rows_as(database, request.reader, request.query, request.matches));
  TRY_ASSIGN(auto as_of, cursor.next(0));
  TRY_ASSIGN(const auto numbers, selected_numbers(cursor));
  if (numbers.size() > kWorkbookCertificatesMax)
    return fail(Reason::BAD_REQUEST, "format",
                absl::StrCat("a workbook holds at most ", kWorkbookCertificatesMax, " certificates"),
                "Select fewer, such as those of one quarter, or choose CSV.");
  TRY(check_search_is_whole(database, request));

  const std::vector<WorkbookColumn> columns = workbook_columns();
  std::vector<registers::TypedColumn> typed;
  typed.reserve(columns.size() + kCompanyHeadings.size());
  for (const WorkbookColumn& column : columns) typed.push_back({column.heading, column.type});
  for (const std::string_view heading : kCompanyHeadings)
    typed.insert(typed.end() - kColumnsAfterCompanies, registers::TypedColumn{heading, CellType::kText});

  TRY_ASSIGN(auto statement, database.prepare(workbook_sql(columns)));
  statement.bind(0, boost::json::serialize(boost::json::array(numbers.begin(), numbers.end())));
  std::size_t left = numbers.size();
  const auto next_rows = [&] {
    const std::size_t count = std::min(left, kWorkbookBatchRows);
    left -= count;
    database.cancel_after(kWorkbookBatchTimeout);
    return workbook_rows(statement, columns, count, request);
  };
  TRY_ASSIGN(auto bytes, registers::write_typed_sheet("Certificates", typed, next_rows, request.scratch_folder,
                                                      tables::kConcernsOmitted));
  return CertificateWorkbook{std::move(bytes), std::move(as_of)};
}

}  // namespace kimberlite::api

#include "node/tables/fact_columns.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <ranges>
#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/importer_report.h"
#include "node/facts/phase.h"
#include "node/facts/stock_lot.h"
#include "node/facts/stock_statements.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/lookups/tolerance.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/stock/balances.h"
#include "proto/base/civil_time.h"

namespace kimberlite::tables {
namespace {

using google::protobuf::Message;

const v1::CertificateRecord& as_certificate(const Message& record) {
  return static_cast<const v1::CertificateRecord&>(record);
}

const v1::CertificateRecord& before_correction(const Message& record) {
  return static_cast<const v1::CorrectionRecord&>(record).before().certificate();
}

const v1::CertificateRecord& after_correction(const Message& record) {
  return static_cast<const v1::CorrectionRecord&>(record).after().certificate();
}

RowBatch& add_phase(RowBatch& row, const Message& record) {
  for (const auto& [state, phase] : facts::kPhases)
    if (state == as_certificate(record).state()) return row.add(phase);
  return row.add_null();
}

template <auto CertificateIn, auto DayOf, auto Format>
RowBatch& add_day(RowBatch& row, const Message& record) {
  const std::int32_t day = DayOf(CertificateIn(record));
  return day == 0 ? row.add_null() : row.add(Format(day));
}

template <typename Record>
RowBatch& add_remaining(RowBatch& row, const Message& record) {
  return row.add(ledger::remaining_centicarats(static_cast<const Record&>(record)));
}

/// The value is NULL if the goods are not stock.
RowBatch& add_frozen(RowBatch& row, const Message& record) {
  const v1::CertificateRecord& import = as_certificate(record);
  return facts::is_stock(import) ? row.add(facts::undrawable_centicarats(import)) : row.add_null();
}

/// Motions and upgrades change the tolerance, so a stored verdict on a trader's report could become wrong. The value is
/// instead a JSON object with the least tolerance in basis points that clears each finding, first without and then with
/// the minimum tolerance. It is NULL if there is no finding at any tolerance.
RowBatch& add_report_findings(RowBatch& row, const Message& record) {
  using Findings = facts::ReportFindings;
  constexpr std::int32_t kAboveEveryTolerance = 10'001;
  const v1::CertificateRecord& certificate = as_certificate(record);
  const auto judge = [&](std::int32_t basis_points, bool has_minimum) {
    return facts::judge_report(certificate, [&] { return ledger::WeightTolerance(basis_points, has_minimum); });
  };
  const auto limit = [&](bool Findings::* finding, bool has_minimum) {
    const auto tolerances = std::views::iota(0, kAboveEveryTolerance);
    const auto is_found = [&](std::int32_t basis_points) { return judge(basis_points, has_minimum).*finding; };
    return std::ranges::partition_point(tolerances, is_found) - tolerances.begin();
  };
  const auto limits = [&](bool Findings::* finding) {
    return absl::StrCat("[", limit(finding, false), ",", limit(finding, true), "]");
  };
  const Findings found = facts::has_standing_report(certificate) ? judge(0, false) : Findings{};
  if (!found.seals && !found.parcels && !found.declared && !found.confirmed) return row.add_null();
  return row.add(absl::StrCat(R"({"seals":)", found.seals ? 1 : 0, R"(,"parcels":)", limits(&Findings::parcels),
                              R"(,"declared":)", limits(&Findings::declared), R"(,"confirmed":)",
                              limits(&Findings::confirmed), "}"));
}

RowBatch& add_awaits_goods(RowBatch& row, const Message& record) {
  return row.add(std::int64_t{facts::awaits_further_goods(as_certificate(record))});
}

RowBatch& add_stock_statement(RowBatch& row, const Message& note) {
  return row.add(facts::stock_statement_in(static_cast<const v1::CertificateNote&>(note).text()));
}

/// The value is a JSON array.
RowBatch& add_named_numbers(RowBatch& row, const Message& record) {
  const auto numbers = facts::numbers_in_cause(static_cast<const v1::WriteOffRecord&>(record).cause());
  return row.add(boost::json::serialize(boost::json::array(numbers.begin(), numbers.end())));
}

/// The value is a JSON array of pairs of a source and its centicarats, or NULL if the record had no sources.
RowBatch& add_sources_before(RowBatch& row, const Message& record) {
  boost::json::array lines;
  for (const auto& source : before_correction(record).sources())
    lines.emplace_back(boost::json::array{source.number(), source.weight_centicarats()});
  return lines.empty() ? row.add_null() : row.add(boost::json::serialize(lines));
}

constexpr FactColumn kFactColumns[] = {
    {"certificates", "phase", "TEXT", add_phase},
    {"certificates", "export_date", "TEXT", add_day<as_certificate, ledger::day_of_shipment, format_date>},
    {"certificates", "export_quarter", "TEXT", add_day<as_certificate, ledger::day_of_shipment, ledger::quarter_of>},
    {"certificates", "import_date", "TEXT", add_day<as_certificate, ledger::day_of_receipt, format_date>},
    {"certificates", "import_quarter", "TEXT", add_day<as_certificate, ledger::day_of_receipt, ledger::quarter_of>},
    {"certificates", "left_centicarats", "INTEGER", add_remaining<v1::CertificateRecord>},
    {"certificates", "frozen_centicarats", "INTEGER", add_frozen},
    {"certificates", "awaits_goods", "INTEGER", add_awaits_goods},
    {"certificates", "report_findings", "TEXT", add_report_findings},
    {"corrections", "before_export_date", "TEXT", add_day<before_correction, ledger::day_of_shipment, format_date>},
    {"corrections", "before_import_date", "TEXT", add_day<before_correction, ledger::day_of_receipt, format_date>},
    {"corrections", "after_export_date", "TEXT", add_day<after_correction, ledger::day_of_shipment, format_date>},
    {"corrections", "after_import_date", "TEXT", add_day<after_correction, ledger::day_of_receipt, format_date>},
    {"corrections", "before_sources", "TEXT", add_sources_before},
    {"event_cert_note", "stock_statement", "TEXT", add_stock_statement},
    {"lots", "left_centicarats", "INTEGER", add_remaining<v1::LotRecord>},
    {"write_offs", "named_numbers", "TEXT", add_named_numbers},
};
static_assert(std::ranges::is_sorted(kFactColumns, {}, &FactColumn::table));

}  // namespace

std::span<const FactColumn> fact_columns(std::string_view table) {
  return std::ranges::equal_range(kFactColumns, table, {}, &FactColumn::table);
}

bool is_fact_column(std::string_view table, std::string_view column) {
  return std::ranges::count(fact_columns(table), column, &FactColumn::name) > 0;
}

}  // namespace kimberlite::tables

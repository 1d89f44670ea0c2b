#include "node/tables/dollars/unknown_dollars.h"

#include <absl/strings/numbers.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>

#include "node/tables/named_cells.h"
#include "proto/base/decimal.h"

namespace kimberlite::tables {
namespace {

struct UnknownCause {
  std::string_view word;
  std::string_view footnote;
};

constexpr UnknownCause kConfidentialCause{
    "confidential",
    "confidential: the figure needs a value that you cannot read here. Only the exporter and the importer can, each at "
    "its own node and with its own key (--read-as CODE)."};
constexpr UnknownCause kUnreportedCause{"not reported", "not reported: a report of production states no value."};
constexpr UnknownCause kHeldBackCause{
    "held back",
    "held back: these dollars are left out here, for example because they could reveal a single price, include "
    "corrections of another quarter, or could not be decrypted. Any total that was proven remains in the table "
    "proven_totals."};
constexpr UnknownCause kInSpanCause{"in span", "in span: these dollars are proven only together with other quarters."};
constexpr UnknownCause kAdjustedCause{
    "adjusted",
    "adjusted: late entries and corrections count in the period in which they were made, and a total can include "
    "earlier quarters. Later columns have the quarters and carats that these dollars belong to."};
constexpr UnknownCause kIncompleteCause{
    "incomplete", "incomplete: the proven total lacks values that were not encrypted to the participant."};
constexpr UnknownCause kNoSumCause{
    "no sum",
    "no sum: some of the rows have no such dollars, for example because they are held back or adjusted. To see each "
    "row's cause, omit sums."};
constexpr UnknownCause kNotComparedCause{
    "unknown", "unknown: the quarter has a value that you cannot read here, or it precedes the ledger."};

constexpr std::string_view kRestatedFootnote =
    "Proven dollars stand beside the certificates and carats that they were proven for. The columns that begin with "
    "\"reported\" have the latest reported figures, which include later corrections.";
constexpr std::string_view kOvertakenFootnote =
    "outdated: a late entry or correction has changed the quarter since its dollars were proven. The change counts in "
    "the proven total of the quarter in which it was made.";

/// One row of a result, with its cells by column name.
struct NamedRow {
  const QueryResult& result;
  const std::vector<QueryResult::Cell>& cells;

  /// Returns null if the result has no such column.
  [[nodiscard]] const QueryResult::Cell* find(std::string_view column) const {
    return find_cell(result, cells, column);
  }
  [[nodiscard]] std::string text(std::string_view column) const { return cell_text(result, cells, column); }
};

const UnknownCause* cause_of_status(std::string_view status) {
  if (status == "held_back") return &kHeldBackCause;
  if (status == "partial") return &kIncompleteCause;
  return status == "proven" ? &kInSpanCause : nullptr;
}

/// Returns true if the row has the weight that belongs to the dollar column with this prefix, such as
/// `received_centicarats` for "received_value_".
bool has_goods_for(const NamedRow& row, std::string_view prefix) {
  for (const std::string_view kind : {"value_", "price_", "carat_", "ledger_"})
    if (prefix.ends_with(kind)) prefix.remove_suffix(kind.size());
  for (const std::string_view unit : {"centicarats", "weight_centicarats"})
    if (const QueryResult::Cell* weight = row.find(std::string(prefix).append(unit)))
      return !weight->is_null && weight->text != "0";
  return false;
}

/// Returns the published total that the row has instead of the dollars in `column`, whose name ends with "cents".
std::optional<std::int64_t> adjusted_cents(const NamedRow& row, std::string_view column) {
  const std::string prefix(column.substr(0, column.rfind("cents")));
  std::int64_t cents = 0;
  if (!absl::SimpleAtoi(row.text(prefix.empty() ? "proven_cents" : prefix + "part_cents"), &cents)) return std::nullopt;
  return cents;
}

/// Returns why the row's cell in `column` is NULL, or null if the cell is not an unknown amount of dollars.
const UnknownCause* cause_of_null(std::string_view table, const NamedRow& row, std::string_view column) {
  if (table == "reported" && row.text("what").ends_with("_usd"))
    return column == "ledger" ? &kNotComparedCause : column == "reported" ? &kHeldBackCause : nullptr;
  constexpr std::string_view kSuffix = "cents";
  if (!column.ends_with(kSuffix)) return nullptr;
  const std::string_view prefix = column.substr(0, column.size() - kSuffix.size());
  // A sum has lost the statuses of its rows. Only the ledger's own dollars can be missing because they are
  // confidential.
  const bool has_statuses = table == "totals" || table == "published" || table == "vintages";
  if (has_statuses && row.find("rows") != nullptr && prefix != "ledger_")
    return has_goods_for(row, prefix) ? &kNoSumCause : nullptr;
  if (const QueryResult::Cell* status = row.find(std::string(prefix).append("status"))) {
    const bool is_complete = status->text == "proven" || status->text == "reported";
    return is_complete && adjusted_cents(row, column) ? &kAdjustedCause : cause_of_status(status->text);
  }
  // These two events state no dollars.
  if (table == "history" && (row.text("event") == "cert.replace" || row.text("event") == "receipt.acknowledge"))
    return nullptr;
  if (table != "certificates_values" && !has_goods_for(row, prefix)) return nullptr;
  if (prefix == "mined_" || row.text("item") == "Mined, as reported") return &kUnreportedCause;
  const bool is_report = table.starts_with("statistics") || table.starts_with("event_stats_") || table == "published" ||
                         table == "vintages";
  return is_report ? &kHeldBackCause : &kConfidentialCause;
}

}  // namespace

std::vector<std::string_view> name_unknown_dollars(std::string_view table, QueryResult& result) {
  std::vector<std::string_view> footnotes;
  for (auto& cells : result.rows)
    for (std::size_t column = 0; column < cells.size(); ++column) {
      if (!cells[column].is_null) continue;
      const UnknownCause* cause = cause_of_null(table, {result, cells}, result.columns[column]);
      if (cause == nullptr) continue;
      cells[column] = {std::string(cause->word), false, false};
      if (cause == &kAdjustedCause)
        cells[column].text +=
            " " + format_hundredths_grouped(adjusted_cents({result, cells}, result.columns[column]).value());
      if (std::ranges::count(footnotes, cause->footnote) == 0) footnotes.push_back(cause->footnote);
    }
  const auto is_restated = [&](const auto& cells) {
    const NamedRow row{result, cells};
    return !row.text("reported_exports").empty() || !row.text("reported_imports").empty();
  };
  if (table == "published" && std::ranges::any_of(result.rows, is_restated)) footnotes.push_back(kRestatedFootnote);
  const auto is_overtaken = [&](const auto& cells) {
    const NamedRow row{result, cells};
    return row.text("status") == "proven" && !row.text("outdated").empty();
  };
  if (table == "reported" && std::ranges::any_of(result.rows, is_overtaken)) footnotes.push_back(kOvertakenFootnote);
  return footnotes;
}

}  // namespace kimberlite::tables

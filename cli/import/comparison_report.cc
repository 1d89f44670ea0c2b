#include "cli/import/comparison_report.h"

#include <algorithm>
#include <cstddef>

#include "cli/terminal/table.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::cli {
namespace {

using prepare::RowClass;

constexpr std::size_t kMissingEntriesShown = 10;

}  // namespace

void ComparisonReport::add(std::uint64_t line, RowClass row_class) {
  if (classes_.size() <= line) classes_.resize(line + 1);
  classes_[line] = std::max(classes_[line].value_or(row_class), row_class);
}

void ComparisonReport::add_missing(const std::optional<std::vector<prepare::Entry>>& entries) {
  if (missing_ && entries)
    missing_->insert(missing_->end(), entries->begin(), entries->end());
  else
    missing_.reset();
}

std::uint64_t ComparisonReport::count(RowClass row_class) const {
  return static_cast<std::uint64_t>(std::ranges::count(classes_, row_class));
}

void ComparisonReport::add_to(boost::json::object& report) const {
  boost::json::object counts;
  for (const RowClass row_class : {RowClass::kNew, RowClass::kUnchanged, RowClass::kChanged})
    counts[name_of(row_class)] = count(row_class);
  counts["missing"] = missing_ ? boost::json::value(missing_->size()) : nullptr;
  report["event"] = event_;
  report["comparison"] = std::move(counts);
  report["missing"] = prepare::missing_to_json(missing_);
}

void ComparisonReport::print_counts(std::ostream& out) const {
  if (classes_.empty()) return;
  out << (event_.empty() ? "Rows" : "Rows of " + event_) << ": " << format_count(count(RowClass::kNew)) << " new, "
      << format_count(count(RowClass::kUnchanged)) << " unchanged, " << format_count(count(RowClass::kChanged))
      << " changed. Missing from the file: " << (missing_ ? format_count(missing_->size()) : "not checked") << ".\n";
}

void ComparisonReport::print_missing(std::ostream& out) const {
  if (!missing_ && !classes_.empty())
    out << "\nNo node's tables responded, so deleted rows may go unnoticed. Check again later.\n";
  if (!missing_ || missing_->empty()) return;
  Table table({"event", "number or id", "date", "trader", ">carats"}, kMissingEntriesShown);
  for (const prepare::Entry& entry : *missing_)
    table.add(
        {entry.action, entry.id, format_date(entry.day), entry.trader, format_hundredths(entry.weight_centicarats)});
  table.print_section("These entries are missing from the file, and still count on the ledger:", out);
  out << "An entry from another file or a form needs nothing. To remove a wrong one, run `kimberlite correct` with its "
         "number or id.\n";
}

}  // namespace kimberlite::cli

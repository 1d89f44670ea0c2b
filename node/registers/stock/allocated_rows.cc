#include "node/registers/stock/allocated_rows.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <tuple>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/compound_headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/stock/write_off_map.h"
#include "proto/base/formats.h"
#include "proto/messages/schema.h"

namespace kimberlite::registers {
namespace {

/// Returns the date of a line that awaits sources, or nullopt for any other. A line without a date is today's.
std::optional<std::int32_t> day_of_allocation(const ImportLine& line) {
  if (!line.event) return std::nullopt;
  const auto day_if_open = [](const auto& event, std::int32_t day) {
    return event.allocated() && event.sources().empty() ? std::optional(day == 0 ? INT32_MAX : day) : std::nullopt;
  };
  if (v1::StockWriteOff event; line.event->other().UnpackTo(&event)) return day_if_open(event, event.write_off_day());
  const v1::CertificateIssue& issue = line.event->certificate_issue();
  return day_if_open(issue, issue.issue_day());
}

/// A stored map may ignore a column about which the user was never asked.
std::optional<Error> unread_source_fault(const std::string& own_number, const Row& row, const RegisterColumns& columns,
                                         const RegisterMap& map) {
  for (std::size_t at = 0; at < columns.size(); ++at) {
    const ReadColumn& column = columns[at];
    if (!column.key.empty() || !map.has_column(column.label) || map.is_dismissed(column.label) ||
        is_ledger_heading(column.label))
      continue;
    const std::string cell = cell_text(row, at);
    const std::string number = number_in_cell(cell.substr(0, cell.find_first_of("(:;,=\n")));
    if (!number.empty() && number != own_number)
      return Error{Reason::BAD_REQUEST, std::string(kSourcesKey),
                   absl::StrCat("the ignored column ", quoted_excerpt(column.label), " names ", number,
                                ", so no sources are allocated"),
                   "Assign that column to \"sources\", or remove it."};
  }
  return std::nullopt;
}

}  // namespace

bool can_allocate(std::uint32_t rules_version) {
  return event_kind_named(kWriteOffEvent)->option->since() <= rules_version;
}

bool awaits_sources(const ImportLine& line) {
  return day_of_allocation(line).has_value();
}

void settle_missing_sources(ImportLine& line, ValueMarks& marks, const Row& row, const RegisterColumns& columns,
                            SheetReading& reading) {
  if (!line.event || !line.event->has_certificate_issue() || !can_allocate(reading.rules_version)) return;
  v1::CertificateIssue& issue = *line.event->mutable_certificate_issue();
  const bool is_mixed = issue.basis() == v1::BASIS_PRODUCTION && issue.imported_centicarats() != 0;
  if ((issue.basis() != v1::BASIS_REEXPORT && !is_mixed) || !issue.sources().empty() ||
      line.filled_fields->contains(kAllocatedKey))
    return;
  // An imported weight without sources asks for them by itself.
  const std::string_view answer = is_mixed ? kAllocate : answer_in(reading.map.rows, kRowsWithoutSources);
  if (answer.empty())
    reading.ask_nonblocking(
        "rows", kRowsWithoutSources, "no_sources", {{"line", line.number}},
        absl::StrCat("The re-export on line ", line.number,
                     " names no sources. Answer \"allocate\" to give such rows the oldest lots of their "
                     "origins, which the ledger marks as allocated, not tracked. Otherwise they are rejected."),
        {std::string(kAllocate), std::string(kReject)});
  if (answer != kAllocate) return;
  if (auto fault = unread_source_fault(issue.number(), row, columns, reading.map)) return reject_line(line, *fault);
  issue.set_allocated(true);
  boost::json::object filled = *line.filled_fields;
  filled[kAllocatedKey] = true;
  line.filled_fields = std::make_shared<const boost::json::object>(std::move(filled));
  marks.emplace(kAllocatedKey, is_mixed ? ValueMark::kDerived : ValueMark::kAnswer);
}

void order_for_allocation(std::vector<ImportLine>& lines) {
  std::map<std::uint64_t, std::int32_t> days;  // by line number, which a shipment shares with its issue
  for (const ImportLine& line : lines)
    if (const auto day = day_of_allocation(line)) days.emplace(line.number, *day);
  const auto place = [&](const ImportLine& line) {
    const auto day = days.find(line.number);
    return std::tuple(day == days.end() ? INT32_MIN : day->second, line.number, line.follows);
  };
  const auto is_fixed = [](const ImportLine& line) {
    return line.time || !line.expect.empty() ||
           (line.action != kIssueEvent && line.action != kWriteOffEvent && !line.follows);
  };
  for (auto first = lines.begin(); first != lines.end();) {
    const auto last = std::find_if(first, lines.end(), is_fixed);
    std::ranges::sort(std::find_if(first, last, awaits_sources), last, {}, place);
    first = last == lines.end() ? last : last + 1;
  }
}

}  // namespace kimberlite::registers

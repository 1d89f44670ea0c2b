#include "cli/audit/certificate_counts.h"

#include <absl/strings/str_cat.h>

#include "cli/terminal/table.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/values/booked_values.h"
#include "node/ledger/values/totals.h"

namespace kimberlite::cli {

void RecordedCounts::add(const v1::CertificateRecord& record) {
  if (record.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY) ++receipts;
  if (record.printed_number().empty() || record.state() == v1::CERTIFICATE_STATE_VOIDED) return;
  ++certificates;
  if (record.vouched_by() == v1::VOUCHER_EXPORTER) ++attested;
  if (record.has_contest()) ++contested;
  if (record.presented_twice()) ++presented_twice;
}

void UncheckedEntryCounter::add(const std::vector<ledger::BookedValue>& values) {
  for (const ledger::BookedValue& value : values)
    if (value.is_unchecked)
      ++by_totals_[{ledger::total_id(value.participant, value.flow, value.quarter),
                    ledger::total_id(value.participant, value.flow, value.reversed_quarter)}];
}

void UncheckedEntryCounter::add(const v1::ProvenTotalRecord& total) {
  for (std::string quarter = total.from_period(); quarter <= total.period(); quarter = ledger::next_quarter(quarter))
    span_ends_[ledger::total_id(total.participant(), total.flow(), quarter)] = total.period();
}

std::uint64_t UncheckedEntryCounter::count() const {
  std::uint64_t sum = 0;
  for (const auto& [ids, entries] : by_totals_) {
    const bool is_added = span_ends_.contains(ids.first);
    const bool is_subtracted = span_ends_.contains(ids.second);
    // A value that one proof both adds and subtracts cancels out.
    if (is_added && is_subtracted && span_ends_.at(ids.first) == span_ends_.at(ids.second)) continue;
    sum += (is_added ? entries : 0) + (is_subtracted ? entries : 0);
  }
  return sum;
}

std::string describe(const ProvenTotalCounts& counts) {
  if (counts.totals == 0) return "none";
  if (counts.unchecked_entries == 0) return format_count(counts.totals) + " checked against the encrypted values";
  return absl::StrCat(format_count(counts.totals), " with an exact sum, but with ",
                      format_count(counts.unchecked_entries), counts.unchecked_entries == 1 ? " value" : " values",
                      " that no second government could open (see `kimberlite query totals`)");
}

std::string describe(const RecordedCounts& counts) {
  if (counts.certificates == 0 && counts.receipts == 0) return "";
  return absl::StrCat(format_count(counts.certificates), " of these certificates (", format_count(counts.attested),
                      " attested, ", format_count(counts.contested), " contested, ",
                      format_count(counts.presented_twice), " presented twice) and ", format_count(counts.receipts),
                      counts.receipts == 1 ? " receipt" : " receipts");
}

boost::json::object to_json(const RecordedCounts& counts) {
  return {{"certificates", counts.certificates},
          {"attested", counts.attested},
          {"contested", counts.contested},
          {"presented_twice", counts.presented_twice},
          {"receipts", counts.receipts}};
}

}  // namespace kimberlite::cli

#include "cli/audit/certificate_counts.h"

#include <absl/strings/str_cat.h>

#include "cli/terminal/table.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::cli {

void RecordedCounts::add(const v1::CertificateRecord& record) {
  if (record.receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY) ++receipts;
  if (record.printed_number().empty() || record.state() == v1::CERTIFICATE_STATE_VOIDED) return;
  ++certificates;
  if (record.vouched_by() == v1::VOUCHER_EXPORTER) ++attested;
  if (record.has_contest()) ++contested;
  if (record.presented_twice()) ++presented_twice;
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

#include "cli/commands/certificate_notes.h"

#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"

namespace kimberlite::cli {

std::vector<std::string> certificate_notes(const v1::CertificateRecord& certificate, TimeMs now,
                                           int confirmation_days) {
  std::vector<std::string> notes;
  const v1::CertificateState state = certificate.state();
  const bool under_way = state == v1::CERTIFICATE_STATE_SHIPPED || state == v1::CERTIFICATE_STATE_ARRIVED ||
                         state == v1::CERTIFICATE_STATE_HELD;
  const TimeMs due{certificate.shipped_ms() + confirmation_days * kDayMs};
  if (under_way && now > due)
    notes.push_back("the confirmation of receipt is overdue; it was due on " + format_date(day_of(due)));
  if (certificate.second_papers() > 0)
    notes.push_back("A DUPLICATE CERTIFICATE WITH THIS NUMBER WAS REPORTED; see `kimberlite show incident/" +
                    certificate.number() + "`");
  for (const std::string& measure : certificate.measures())
    notes.push_back("the measure " + measure + " applied to the exporter or origin when the goods arrived");
  if (!certificate.late_cause().empty())
    notes.push_back("the certificate was issued on paper and recorded later. Reason: " + certificate.late_cause());
  return notes;
}

}  // namespace kimberlite::cli

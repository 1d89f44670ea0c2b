#include "cli/commands/certificate_notes.h"

#include <absl/strings/str_cat.h>

#include <algorithm>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/phase.h"
#include "proto/base/civil_time.h"

namespace kimberlite::cli {

std::vector<std::string> certificate_notes(const v1::CertificateRecord& certificate, TimeMs now,
                                           const v1::Parameters& parameters, const v1::ParticipantRecord& importer,
                                           const std::vector<v1::CorrectionRecord>& corrections) {
  std::vector<std::string> notes;
  const bool under_way = facts::is_in_phase(certificate, {facts::kUnderWay});
  // An importer's time does not run before it has recorded the certificate, has connected, or has become the importer.
  std::int64_t awaited_since_ms =
      std::max(certificate.printed_number().empty() ? certificate.shipped_ms() : certificate.issued_ms(),
               importer.connected_ms());
  for (const v1::CorrectionRecord& correction : corrections)
    if (correction.before().certificate().importer() != correction.after().certificate().importer())
      awaited_since_ms = std::max(awaited_since_ms, correction.ended_ms());
  const TimeMs due{awaited_since_ms + parameters.confirmation_clock_days() * kDayMs};
  if (under_way && importer.unconnected())
    notes.push_back(certificate.importer() +
                    " does not use this ledger; the exporter asks for its import confirmation, and enters it with "
                    "`kimberlite receipt record`");
  else if (under_way && day_of(now) > day_of(due))
    notes.push_back("the confirmation of receipt is overdue; it was due on " + format_date(day_of(due)));
  const auto date = [](std::int64_t ms) { return format_date(day_of(TimeMs{ms})); };
  if (const v1::Dispute& dispute = certificate.dispute(); dispute.closed_ms() != 0)
    notes.push_back(absl::StrCat("the importing trader disputed the receipt, and ", dispute.closed_by(),
                                 " closed the dispute on ", date(dispute.closed_ms())));
  if (const v1::Contest& contest = certificate.contest(); certificate.has_contest())
    notes.push_back(contest.responded_ms() == 0 ? "the importer has not answered the contest yet"
                                                : absl::StrCat("the importer answered the contest on ",
                                                               date(contest.responded_ms()), ": ", contest.response()));
  return notes;
}

}  // namespace kimberlite::cli

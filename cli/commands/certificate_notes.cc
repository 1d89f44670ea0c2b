#include "cli/commands/certificate_notes.h"

#include <absl/strings/str_cat.h>

#include <algorithm>

#include "cli/event/certificate_records.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/guidance/warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {
namespace {

/// Adds notes on what the importing trader has reported, corrected or disputed.
void add_importers_notes(const v1::CertificateRecord& certificate, std::int32_t tolerance,
                         std::vector<std::string>& notes) {
  const auto carats = [](std::int64_t centicarats) { return format_hundredths_grouped(centicarats) + " ct"; };
  const auto date = [](std::int64_t ms) { return format_date(day_of(TimeMs{ms})); };
  if (certificate.has_acknowledgement()) {
    const v1::Acknowledgement& report = certificate.acknowledgement();
    if (!report.seals_intact()) notes.emplace_back("THE IMPORTING TRADER REPORTS THAT THE SEALS WERE NOT INTACT");
    const std::int64_t reported = report.weight_centicarats();
    const bool is_confirmed = certificate.received_ms() != 0 && !certificate.unchecked();
    if (guidance::weights_differ(reported, certificate.weight_centicarats(), tolerance) ||
        (is_confirmed && guidance::weights_differ(reported, certificate.received_centicarats(), tolerance)))
      notes.push_back(absl::StrCat(
          "THE WEIGHTS DIFFER: the exporter declared ", carats(certificate.weight_centicarats()),
          ", the importing trader reports ", carats(reported),
          is_confirmed ? ", and the importing office confirmed " + carats(certificate.received_centicarats()) : ""));
  }
  for (const v1::Acknowledgement& earlier : certificate.earlier_acknowledgements())
    notes.push_back(absl::StrCat("the importing trader corrected its report of ", date(earlier.at_ms()),
                                 ", which stated ", carats(earlier.weight_centicarats()),
                                 earlier.seals_intact() ? " and intact seals" : " and broken seals"));
  if (!certificate.has_dispute()) return;
  const v1::Dispute& dispute = certificate.dispute();
  notes.push_back(dispute.closed_ms() == 0
                      ? "THE IMPORTING TRADER HAS DISPUTED THE RECEIPT since " + date(dispute.at_ms())
                      : absl::StrCat("the importing trader disputed the receipt, and ", dispute.closed_by(),
                                     " closed the dispute on ", date(dispute.closed_ms())));
}

/// Adds notes on why a recorded certificate is on hold, and on its exporter's contest.
void add_recording_notes(const v1::CertificateRecord& certificate, std::vector<std::string>& notes) {
  if (const std::string cause = cause_of_recorded_hold(certificate); !cause.empty())
    notes.push_back("the goods were put on hold when they were recorded: " + cause);
  if (!certificate.has_contest()) return;
  const v1::Contest& contest = certificate.contest();
  notes.push_back(absl::StrCat("THE EXPORTER CONTESTS THIS CERTIFICATE, so no more of its goods can be re-exported. ",
                               "Reason: ", contest.cause()));
  notes.push_back(contest.responded_ms() == 0
                      ? "the importer has not answered the contest yet"
                      : absl::StrCat("the importer answered the contest on ",
                                     format_date(day_of(TimeMs{contest.responded_ms()})), ": ", contest.response()));
}

}  // namespace

std::vector<std::string> certificate_notes(const v1::CertificateRecord& certificate, TimeMs now,
                                           const v1::Parameters& parameters, const v1::ParticipantRecord& importer) {
  std::vector<std::string> notes;
  const v1::CertificateState state = certificate.state();
  const bool under_way = state == v1::CERTIFICATE_STATE_SHIPPED || state == v1::CERTIFICATE_STATE_ARRIVED ||
                         state == v1::CERTIFICATE_STATE_HELD;
  // An importer's time does not run before it has recorded the certificate, or before it has connected.
  const std::int64_t awaited_since_ms =
      std::max(certificate.printed_number().empty() ? certificate.shipped_ms() : certificate.issued_ms(),
               importer.connected_ms());
  const TimeMs due{awaited_since_ms + parameters.confirmation_clock_days() * kDayMs};
  if (under_way && importer.unconnected())
    notes.push_back(certificate.importer() +
                    " does not use this ledger; the exporter asks for its import confirmation, and enters it with "
                    "`kimberlite receipt record`");
  else if (under_way && now > due)
    notes.push_back("the confirmation of receipt is overdue; it was due on " + format_date(day_of(due)));
  add_importers_notes(certificate, parameters.tolerance_basis_points(), notes);
  add_recording_notes(certificate, notes);
  if (certificate.presented_twice())
    notes.push_back(absl::StrCat("THIS NUMBER WAS PRESENTED MORE THAN ONCE; see `kimberlite show ",
                                 std::string(printed_number_of(certificate.number())), "`"));
  if (certificate.second_papers() > 0)
    notes.push_back("A DUPLICATE CERTIFICATE WITH THIS NUMBER WAS REPORTED; see `kimberlite show incident/" +
                    certificate.number() + "`");
  for (const std::string& measure : certificate.measures())
    notes.push_back("the measure " + measure + " applied to the exporter or origin when the goods arrived");
  if (!certificate.late_cause().empty())
    notes.push_back(absl::StrCat(certificate.printed_number().empty()
                                     ? "the certificate was issued on paper and recorded later"
                                     : "the certificate was recorded late",
                                 ". Reason: ", certificate.late_cause()));
  return notes;
}

}  // namespace kimberlite::cli

// Tests the notes that `kimberlite show` prints about the importing trader's reports.
#include "cli/commands/certificate_notes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"

namespace kimberlite::cli {
namespace {

TEST(CertificateNotes, ShowWhatTheImporterReported) {
  using testing::ElementsAre;
  v1::Parameters parameters;
  parameters.set_tolerance_basis_points(50);
  v1::CertificateRecord certificate;
  const auto notes = [&] { return certificate_notes(certificate, TimeMs{kDayMs}, parameters, {}); };
  certificate.set_weight_centicarats(800'00);
  v1::Acknowledgement& report = *certificate.mutable_acknowledgement();
  report.set_weight_centicarats(796'00);
  EXPECT_THAT(notes(), ElementsAre("THE IMPORTING TRADER REPORTS THAT THE SEALS WERE NOT INTACT"));

  *certificate.add_earlier_acknowledgements() = report;
  report.set_seals_intact(true);
  certificate.set_received_ms(kDayMs);
  certificate.set_received_centicarats(700'00);
  certificate.mutable_dispute()->set_at_ms(kDayMs);
  EXPECT_THAT(notes(),
              ElementsAre("THE WEIGHTS DIFFER: the exporter declared 800.00 ct, the importing trader reports 796.00 "
                          "ct, and the importing office confirmed 700.00 ct",
                          "the importing trader corrected its report of 1970-01-01, which stated 796.00 ct and broken "
                          "seals",
                          "THE IMPORTING TRADER HAS DISPUTED THE RECEIPT since 1970-01-02"));
}

TEST(CertificateNotes, ReceiptIsNotOverdueBeforeTheImporterCouldConfirm) {
  using testing::ElementsAre;
  using testing::HasSubstr;
  v1::Parameters parameters;
  parameters.set_confirmation_clock_days(30);
  v1::ParticipantRecord importer;
  v1::CertificateRecord certificate;
  certificate.set_state(v1::CERTIFICATE_STATE_ARRIVED);
  certificate.set_shipped_ms(kDayMs);
  const auto notes = [&] { return certificate_notes(certificate, TimeMs{40 * kDayMs}, parameters, importer); };
  EXPECT_THAT(notes(), ElementsAre(HasSubstr("overdue")));
  importer.set_unconnected(true);
  EXPECT_THAT(notes(), ElementsAre(HasSubstr("receipt record")));
  importer.set_unconnected(false);
  importer.set_connected_ms(20 * kDayMs);
  EXPECT_THAT(notes(), ElementsAre());
  importer.clear_connected_ms();
  certificate.set_printed_number("AO-0000001");
  certificate.set_issued_ms(20 * kDayMs);
  EXPECT_THAT(notes(), ElementsAre());
}

}  // namespace
}  // namespace kimberlite::cli

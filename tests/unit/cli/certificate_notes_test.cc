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
  const auto notes = [&] { return certificate_notes(certificate, TimeMs{kDayMs}, parameters); };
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

}  // namespace
}  // namespace kimberlite::cli

// Tests the notes that `kimberlite show` prints beside a certificate's concerns.
#include "cli/commands/certificate_notes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/civil_time.h"

namespace kimberlite::cli {
namespace {

TEST(CertificateNotes, ShowADisputeOnlyOnceItIsNoLongerAConcern) {
  using testing::ElementsAre;
  v1::CertificateRecord certificate;
  const auto notes = [&] { return certificate_notes(certificate, TimeMs{kDayMs}, {}, {}, {}); };
  certificate.mutable_dispute()->set_at_ms(kDayMs);
  EXPECT_THAT(notes(), ElementsAre());
  certificate.mutable_dispute()->set_closed_by("EC-AUTHORITY");
  certificate.mutable_dispute()->set_closed_ms(2 * kDayMs);
  EXPECT_THAT(
      notes(),
      ElementsAre("the importing trader disputed the receipt, and EC-AUTHORITY closed the dispute on 1970-01-03"));
}

TEST(CertificateNotes, ReceiptIsNotOverdueBeforeTheImporterCouldConfirm) {
  using testing::ElementsAre;
  using testing::HasSubstr;
  v1::Parameters parameters;
  parameters.set_confirmation_clock_days(30);
  v1::ParticipantRecord importer;
  std::vector<v1::CorrectionRecord> corrections;
  v1::CertificateRecord certificate;
  certificate.set_state(v1::CERTIFICATE_STATE_ARRIVED);
  certificate.set_shipped_ms(kDayMs);
  const auto notes = [&] {
    return certificate_notes(certificate, TimeMs{40 * kDayMs}, parameters, importer, corrections);
  };
  EXPECT_THAT(notes(), ElementsAre(HasSubstr("overdue")));
  importer.set_unconnected(true);
  EXPECT_THAT(notes(), ElementsAre(HasSubstr("receipt record")));
  importer.set_unconnected(false);
  importer.set_connected_ms(20 * kDayMs);
  EXPECT_THAT(notes(), ElementsAre());
  importer.clear_connected_ms();
  corrections.emplace_back().set_ended_ms(20 * kDayMs);
  EXPECT_THAT(notes(), ElementsAre(HasSubstr("overdue")));
  corrections.back().mutable_before()->mutable_certificate()->set_importer("IN");
  EXPECT_THAT(notes(), ElementsAre()) << "after a redirection";
  corrections.clear();
  certificate.set_printed_number("AO-0000001");
  certificate.set_issued_ms(20 * kDayMs);
  EXPECT_THAT(notes(), ElementsAre());
}

}  // namespace
}  // namespace kimberlite::cli

// The dispatch table for corrections, and for `cert.record`, which can be one.
#include <array>

#include "node/ledger/concat.h"
#include "node/ledger/corrections/change.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {
namespace {

Result<void> record_or_propose(Context& context, const google::protobuf::Message& event) {
  if (proposes_correction(event)) return propose_correction(context, event);
  TRY_ASSIGN(const v1::CertificateRecord record,
             record_printed(context, static_cast<const v1::CertificateRecordPrinted&>(event), Deadline::kEnforced));
  if (!context.has(RulesFeature::kCorrections)) return {};
  const OriginSet dropped = origins_dropped_by(context, record);
  if (dropped.empty()) return {};
  return fail(
      Reason::ORIGIN_NOT_PROVEN, "origins",
      concat({"your voided record of this number also had the origin ", dropped.to_string()}),
      "To record it with fewer origins, which needs a second key, give a reason" + in_field("correction_cause") + ".");
}

constexpr std::array kCorrectionHandlers{
    Handler{&v1::CorrectUndo::descriptor, propose_correction},
    Handler{&v1::CorrectCancel::descriptor, propose_correction},
    Handler{&v1::CorrectCertificate::descriptor, propose_correction},
    Handler{&v1::CorrectReceipt::descriptor, propose_correction},
    Handler{&v1::CorrectTrader::descriptor, propose_correction},
    Handler{&v1::CertificateCorrect::descriptor, propose_correction},
    Handler{&v1::CertificateAmendRecord::descriptor, propose_correction},
    Handler{&v1::CertificateVoidRecord::descriptor, propose_correction},
    Handler{&v1::ReceiptWithdraw::descriptor, propose_correction},
    Handler{&v1::CorrectLicence::descriptor, propose_correction},
    Handler{&v1::CorrectNote::descriptor, propose_correction},
    Handler{&v1::CorrectWriteOff::descriptor, propose_correction},
    Handler{&v1::CertificateRecordPrinted::descriptor, record_or_propose},
    handlers_of<v1::CorrectSign>.front(),
    handlers_of<v1::CorrectReject>.front(),
};

}  // namespace

const Subject kCorrections = kCorrectionHandlers;

}  // namespace kimberlite::ledger

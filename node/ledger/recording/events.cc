#include "node/ledger/recording/events.h"

#include "node/ledger/subjects.h"

namespace kimberlite::ledger {

Result<void> require_recorded(const v1::CertificateRecord& certificate) {
  if (certificate.printed_number().empty())
    return fail(Reason::WRONG_STATE, "number",
                "the exporter issued this certificate on the ledger, but this event is only for certificates that an "
                "importer recorded from paper",
                "Give the id of such a record, which ends with the importer's code.");
  if (certificate.state() == v1::CERTIFICATE_STATE_VOIDED)
    return fail(Reason::WRONG_STATE, "number", "the importer has voided this record", "No action is needed.");
  return {};
}

const Subject kRecording =
    handlers_of<v1::CertificateAttest, v1::CertificateContest, v1::CertificateAnswerContest, v1::ReceiptRecordPrinted>;

}  // namespace kimberlite::ledger

#include "node/ledger/certificate/events.h"

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/certificate/exceptional_events.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {

const Subject kCertificates =
    handlers_of<v1::CertificateIssue, v1::CertificateCoapprove, v1::CertificateVoid, v1::CertificateExpire,
                v1::CertificateShip, v1::CertificateArrive, v1::CertificateLost, v1::CertificateReplace,
                v1::CertificateSeize, v1::SeizureRelease, v1::SeizureForfeit, v1::ReceiptAcknowledge,
                v1::ReceiptConfirm, v1::ReceiptSupplement, v1::ReceiptHold, v1::ReceiptRefuse, v1::TechnicalIssue,
                v1::TechnicalClose, v1::IncidentReport, v1::CertificateClose, v1::CertificateNote,
                v1::CertificateSecondPaper, v1::IncidentClose, v1::CertificateDeny, v1::ReceiptDispute,
                v1::ReceiptCloseDispute>;

}  // namespace kimberlite::ledger

#include "node/ledger/membership/events.h"

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/membership/key_recovery.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/subjects.h"

namespace kimberlite::ledger {

const Subject kMembership =
    handlers_of<v1::KeyRegister, v1::KeyRevoke, v1::NodeRegister, v1::NodeRetire, v1::ParticipantAdmit,
                v1::ParticipantWithdraw, v1::EvidenceReport, v1::RollApply, v1::RollAssess, v1::ParticipantMerge,
                v1::ParticipantReceipts, v1::RecognitionDeclare, v1::ObserverAdmit, v1::ObserverLeave, v1::NodeReady,
                v1::KeySeal, v1::KeyReplace, v1::KeyAssign, v1::KeyApprove, v1::NodeSetAddress,
                v1::ParticipantAddUnconnected>;

}  // namespace kimberlite::ledger

#include "node/ledger/legacy/handlers.h"

#include <array>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {
namespace {

/// An old handler, which applies to the rules versions that lack the feature `replaced_by`.
struct LegacyHandler {
  RulesFeature replaced_by;
  Handler handler;
};

/// Wraps a function for one type of event as an entry of the dispatch table.
template <typename Event, Result<void> (*Apply)(Context&, const Event&)>
constexpr Handler wrap_handler() {
  return {&Event::descriptor, [](Context& context, const google::protobuf::Message& content) {
            return Apply(context, static_cast<const Event&>(content));
          }};
}

/// The old handlers, oldest first, because the first match applies.
constexpr std::array kLegacyHandlers{
    LegacyHandler{RulesFeature::kAdmissionByMotion, wrap_handler<v1::ParticipantAdmit, admit_without_motion>()},
    LegacyHandler{RulesFeature::kIncidentReportsClosedSeparately,
                  wrap_handler<v1::IncidentClose, close_incident_by_newest_report>()},
    LegacyHandler{RulesFeature::kAnyParticipantClosesMotion, wrap_handler<v1::MotionClose, close_motion_by_chair>()},
    LegacyHandler{RulesFeature::kIndependentRecommendationVerifier,
                  wrap_handler<v1::RecommendationProgress, record_progress_with_group_verifier>()},
    LegacyHandler{RulesFeature::kCorrections, wrap_handler<v1::CertificateCorrect, correct_alone>()},
    LegacyHandler{RulesFeature::kCorrections, wrap_handler<v1::ReceiptWithdraw, withdraw_receipt_in_time>()},
    LegacyHandler{RulesFeature::kCorrections, wrap_handler<v1::CertificateAmendRecord, amend_undrawn_record>()},
    LegacyHandler{RulesFeature::kCorrections, wrap_handler<v1::CertificateVoidRecord, void_undrawn_record>()},
};

}  // namespace

const Handler* find_legacy_handler(const Context& context, const google::protobuf::Descriptor& event) {
  for (const LegacyHandler& legacy : kLegacyHandlers)
    if (!context.has(legacy.replaced_by) && legacy.handler.event() == &event) return &legacy.handler;
  return nullptr;
}

}  // namespace kimberlite::ledger

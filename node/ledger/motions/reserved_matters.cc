#include "node/ledger/motions/reserved_matters.h"

#include <algorithm>
#include <string>

#include "kimberlite/v1/chair.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::ledger {
namespace {

/// Returns true if the list names experts, and all of them are current observers. A participant as expert could stop a
/// competitor's exports by approving none.
bool are_independent_experts(const Transaction& transaction,
                             const google::protobuf::RepeatedPtrField<std::string>& approvers) {
  return !approvers.empty() && std::ranges::all_of(approvers, [&](const std::string& code) {
    const auto observer = transaction.find<v1::ObserverRecord>(code);
    return observer && observer->left_ms() == 0;
  });
}

/// Returns false only for exports that independent experts monitor.
template <typename Measure>
bool stops_trade(const Transaction& transaction, const Measure& measure) {
  return measure.kind() != v1::MEASURE_KIND_MONITORED_EXPORT ||
         !are_independent_experts(transaction, measure.approvers());
}

bool existing_measure_stops_trade(const Transaction& transaction, const std::string& id) {
  const auto measure = transaction.find<v1::MeasureRecord>(id);
  return !measure || stops_trade(transaction, *measure);
}

}  // namespace

bool is_reserved_matter(const Transaction& transaction, const v1::Event& event) {
  if (event.has_measure_impose()) return stops_trade(transaction, event.measure_impose());
  if (event.has_measure_lift()) return existing_measure_stops_trade(transaction, event.measure_lift().id());
  const auto& other = event.other();
  if (v1::MeasureAmend amend; other.UnpackTo(&amend))
    return !are_independent_experts(transaction, amend.approvers()) ||
           existing_measure_stops_trade(transaction, amend.id());
  return !other.Is<v1::ChairSelectVice>() && !other.Is<v1::ReviewCall>() && !other.Is<v1::MeasureRenew>();
}

}  // namespace kimberlite::ledger

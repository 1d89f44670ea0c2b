#include "node/ledger/motions/reserved_matters.h"

#include <string>

#include "kimberlite/v1/chair.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::ledger {
namespace {

/// Returns false only for monitored exports. Those stop too if the measure names no expert who could approve them.
template <typename Measure>
bool stops_trade(const Measure& measure) {
  return measure.kind() != v1::MEASURE_KIND_MONITORED_EXPORT || measure.approvers().empty();
}

bool existing_measure_stops_trade(const Transaction& transaction, const std::string& id) {
  const auto measure = transaction.find<v1::MeasureRecord>(id);
  return !measure || stops_trade(*measure);
}

}  // namespace

bool is_reserved_matter(const Transaction& transaction, const v1::Event& event) {
  if (event.has_measure_impose()) return stops_trade(event.measure_impose());
  if (event.has_measure_lift()) return existing_measure_stops_trade(transaction, event.measure_lift().id());
  const auto& other = event.other();
  if (v1::MeasureAmend amend; other.UnpackTo(&amend))
    return amend.approvers().empty() || existing_measure_stops_trade(transaction, amend.id());
  return !other.Is<v1::ChairSelectVice>() && !other.Is<v1::ReviewCall>() && !other.Is<v1::MeasureRenew>();
}

}  // namespace kimberlite::ledger

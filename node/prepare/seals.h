// Tells an omitted answer about a shipment's seals from a negative one. Thread-safe: pure functions.
#pragma once

#include <boost/json.hpp>
#include <cstdint>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/empty_field.h"
#include "proto/messages/schema.h"

namespace kimberlite::prepare {

inline bool can_leave_seals_unreported(std::uint32_t rules_version) {
  return field_option(*v1::ReceiptAcknowledge::descriptor()->FindFieldByName("seals_unreported")).since() <=
         rules_version;
}

/// Returns true for an acknowledgement without an answer about the seals. `typed` is the JSON that the user gave, in
/// which "seals_intact": false is an answer.
inline bool omits_seals(const v1::Event& event, const boost::json::object& typed) {
  const v1::ReceiptAcknowledge& report = event.receipt_acknowledge();
  return event.has_receipt_acknowledge() && !report.seals_unreported() &&
         is_omitted(report, *v1::ReceiptAcknowledge::descriptor()->FindFieldByName("seals_intact"), typed);
}

/// Marks the seals as unreported if omits_seals() is true and the rules version allows it.
inline void mark_omitted_seals(v1::Event& event, const boost::json::object& typed, std::uint32_t rules_version) {
  if (omits_seals(event, typed) && can_leave_seals_unreported(rules_version))
    event.mutable_receipt_acknowledge()->set_seals_unreported(true);
}

}  // namespace kimberlite::prepare

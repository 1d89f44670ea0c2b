// Collects all that one shipment has contributed to the encrypted totals. Its bookings are spread over its certificate,
// that certificate's corrections, and those of the lost certificates that it replaces. Thread-safe if the state reader
// is.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/values/booked_values.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::guidance {

struct BookedShipment {
  std::vector<ledger::BookedValue> values;
  /// The governments that know its price: both sides, and every importer that it had or that a proposal named.
  std::set<std::string> parties;
  std::vector<ledger::BookedValue> omitted = {};  ///< The values that the totals lack. They are not in `values`.
};

/// Reads the shipment, and calls `visit` with each applied correction. It reads every proposal that the certificates
/// count, which the write quota limits. Fails with UNAVAILABLE if `state` lacks one of the records.
/// REQUIRES: the certificate is not replaced.
Result<BookedShipment> read_booked_shipment(const StateReader& state, const v1::CertificateRecord& certificate,
                                            const std::function<void(const v1::CorrectionRecord&)>& visit);

}  // namespace kimberlite::guidance

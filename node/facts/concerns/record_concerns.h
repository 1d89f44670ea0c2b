// Finds the concerns that a certificate's own record shows. Thread-safe if the state reader is.
#pragma once

#include <cstdint>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/context.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Returns true if the receipt precedes the shipment by more than time zones explain. An unknown day is 0.
bool precedes_shipment(std::int32_t receipt_day, std::int32_t ship_day);

/// Returns the level of a concern that an office settles by confirming the receipt.
ConcernLevel check_until_confirmed(const v1::CertificateRecord& certificate);

/// Appends the concerns about the certificate's state, dates and disputes at the ledger time `now`.
void find_in_record(const v1::CertificateRecord& certificate, TimeMs now, Findings& findings);

/// Appends the concerns about a certificate whose exporter has returned to paper at some time.
void find_in_exporters_absence(const ledger::Context& context, const v1::CertificateRecord& certificate,
                               Findings& findings);

/// Appends the concerns about the importing trader's acknowledgement. They are checks until an office has confirmed the
/// receipt, and notes after that. Reads the network's tolerance from `state` only if weights differ.
void find_in_acknowledgement(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings);

}  // namespace kimberlite::facts

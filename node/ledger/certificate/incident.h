// Reads and updates the record of an incident: reports of forged or duplicate certificates, and the responses to them.
// Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true if an open report comes from a party that the certificate's exporter has never answered.
bool has_unanswered_report(const v1::IncidentRecord& record, const std::string& exporter);

/// Returns the incident for a certificate number. Fails with NOT_FOUND if the number was never reported.
Result<v1::IncidentRecord> find_incident(const Context& context, const std::string& number);

/// Returns the participant that the reported certificate claims to come from: the exporter that the report names, or
/// else the holder of the number's prefix.
std::string claimed_exporter(const Context& context, const v1::IncidentRecord& record, const v1::IncidentEntry& report);

/// Returns true if `party` has responded to the incident at or after `since_ms`.
bool has_responded_since(const v1::IncidentRecord& record, const std::string& party, std::int64_t since_ms);

/// Appends the signer's response to the incident.
void add_incident_response(const Context& context, const v1::IncidentClose& event, v1::IncidentRecord& record);

}  // namespace kimberlite::ledger

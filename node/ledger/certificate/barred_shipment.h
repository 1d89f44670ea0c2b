// Finds the restriction against which a certificate's goods left. The rules let a correction admit exactly the dates
// that these functions report, so that each admission causes a concern. Thread-safe: no state.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "node/ledger/controls/mines.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns a measure that barred an issued certificate's trade, if one did at both ends of its date of shipment.
std::optional<v1::MeasureRecord> measure_at_shipment(const Context& context, const v1::CertificateRecord& certificate);

/// Returns the certificate's zone, or the area of one of `mines`, if it was closed throughout the date of shipment.
std::optional<std::string> area_closed_at_shipment(const Context& context, const v1::CertificateRecord& certificate,
                                                   const std::vector<MinedGoods>& mines);

/// Returns true if either function above finds a restriction. Fails with TOO_COSTLY.
Result<bool> left_against_restriction(const Context& context, const v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger

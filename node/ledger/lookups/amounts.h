// Validates the amounts on a certificate: weights, values, parcel counts and HS lines (the breakdown by customs tariff
// code). Weights are in hundredths of a carat and values in US cents. The functions that take a context skip the
// values on a network that encrypts them. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "node/ledger/context.h"
#include "proto/base/decimal.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The largest weight that a certificate can state: 14 digits, of which two are decimals.
inline constexpr std::int64_t kWeightMaxCenticarats = 99'999'999'999'999;
/// The largest number of parcels in one shipment.
inline constexpr std::uint32_t kParcelsMax = 65'535;

using HsLines = google::protobuf::RepeatedPtrField<v1::HsLine>;

/// Fails with BAD_AMOUNT unless 0 < weight <= kWeightMaxCenticarats.
Result<void> require_weight(std::int64_t weight_centicarats, std::string_view field = "weight_centicarats");
/// Fails with BAD_AMOUNT unless 0 < value <= kValueMaxCents.
Result<void> require_value(std::int64_t value_cents, std::string_view field = "value_cents");
/// Fails with BAD_AMOUNT unless 0 <= value <= kValueMaxCents. Zero is allowed because received goods may be worthless.
Result<void> require_received_value(std::int64_t value_cents);
/// Fails with BAD_AMOUNT unless parcels <= kParcelsMax. Zero means that the parcels were not counted on arrival.
Result<void> require_received_parcels(std::uint32_t parcels);

/// Fails with HS_NOT_ROUGH unless `code` is one of the three HS codes for rough diamonds.
Result<void> require_rough_code(std::string_view code, std::string_view field);
/// Checks all amounts of a new certificate. Fails with BAD_AMOUNT, HS_NOT_ROUGH or HS_SUM_MISMATCH.
Result<void> require_declared_amounts(const Context& context, std::int64_t weight_centicarats, std::int64_t value_cents,
                                      std::uint32_t parcels, const HsLines& lines);

/// Fails with BAD_AMOUNT unless the weight and the value of every line are positive and within their limits.
Result<void> require_line_amounts(const Context& context, const HsLines& lines);
/// Applies all checks of the dollars in a certificate. A client calls it before it encrypts them, because the rules
/// cannot check encrypted values. Fails with BAD_AMOUNT or HS_SUM_MISMATCH.
Result<void> require_declared_values(std::int64_t value_cents, const HsLines& lines);
/// Checks that the HS lines add up exactly to the certificate's total weight and value. Fails with HS_NOT_ROUGH (a code
/// is repeated or is not for rough diamonds), BAD_AMOUNT (a sum overflows) or HS_SUM_MISMATCH.
Result<void> require_lines_add_up(const HsLines& lines, std::int64_t weight_centicarats, std::int64_t value_cents);

}  // namespace kimberlite::ledger

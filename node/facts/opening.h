// Builds the response to GET /v1/opening/NUMBER, which a node and the local console share. Thread-safe if the opener
// is.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// How many of a certificate's latest corrections its opening includes. Older ones are opened by their own ids.
inline constexpr std::uint32_t kOpenedCorrectionsMax = 32;

/// Returns true if `id` has the form of a correction of a certificate, such as BW-0002601-C1 or AO-0000123-R1.
bool is_certificate_correction_id(std::string_view id);
/// Returns the corrections that were last proposed for a certificate, whatever their state.
std::vector<v1::CorrectionRecord> corrections_to_open(const StateReader& state,
                                                      const v1::CertificateRecord& certificate);

/// Returns {"number": ..., "values": [{"commitment": hex, "seed": hex, "usd": "20524.27", "lines": [...]}]}, with each
/// value of the certificate and the corrections that `open` opens. The caller must check that the reader may see them.
/// A trader may see no correction, because its values can belong to a deal with another trader.
boost::json::object opening_to_json(const v1::CertificateRecord& certificate, const ValueOpener& open,
                                    const std::vector<v1::CorrectionRecord>& corrections = {});

}  // namespace kimberlite::facts

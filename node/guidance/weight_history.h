// The weights that a certificate has had. Its record holds only the current one reliably, so the others come from the
// envelopes that its history names. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/digest.h"

namespace kimberlite::guidance {

/// Anybody may check a weight, so one check reads the issuing envelope and at most this many corrections, the newest.
inline constexpr std::size_t kCorrectionsReadMax = 64;

/// Returns the accepted envelope with this id.
using EnvelopeLookup = std::function<Result<v1::Envelope>(const Digest& id)>;

/// Returns the weights, in hundredths of a carat and in no particular order, with which the certificate was issued and
/// to which it was corrected. Returns none, and reads nothing, if it was never corrected. Fails if `lookup` fails.
Result<std::vector<std::int64_t>> weight_history(const v1::CertificateRecord& certificate,
                                                 const EnvelopeLookup& lookup);

}  // namespace kimberlite::guidance

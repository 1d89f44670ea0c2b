// Finds the weights that a certificate had before a correction under rules versions 1 to 4. Those left no record, so
// the weights are read from the envelopes that its history refers to. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"

namespace kimberlite::facts {

/// The maximum number of corrections that one lookup reads, newest first, besides the issuing envelope. The limit
/// bounds the cost, because any client may check a weight.
inline constexpr std::size_t kCorrectionsReadMax = 64;

/// Returns true if the line's event changed the details of an issued or a recorded certificate.
bool is_amendment_line(const v1::HistoryLine& line);

/// Returns the accepted envelope with this id.
using EnvelopeLookup = std::function<Result<v1::Envelope>(const Digest& id)>;

/// Returns the certificate's original and corrected weights, in hundredths of a carat and in no particular order. If
/// the certificate has no such correction, returns an empty list and reads nothing. Fails if the callback `lookup`
/// fails.
Result<std::vector<std::int64_t>> weight_history(const v1::CertificateRecord& certificate,
                                                 const EnvelopeLookup& lookup);

}  // namespace kimberlite::facts

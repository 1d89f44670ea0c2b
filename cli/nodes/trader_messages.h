// Fetches the open discrepancies that traders have reported to their own office, so that the command line shows an
// officer the same concerns as the web console. Not thread-safe.
#pragma once

#include <cstdint>

#include "cli/home/home.h"
#include "cli/home/wallet.h"
#include "node/facts/concerns/assessor.h"

namespace kimberlite::cli {

/// The longest wait for the messages. After it, the assessment reports them as not checked.
inline constexpr std::int64_t kTraderMessagesTimeoutMs = 5'000;

/// Returns the audience for the holder of the configured access key. It makes one request, to the node of the key's
/// government, when a certificate of that government is first assessed. It has no messages if there is no such key, if
/// that node has no HTTP address, or if the node does not accept the key as an officer's.
facts::Audience office_audience(const ClientConfig& config, std::int64_t timeout_ms);

/// Like office_audience(), for the signer of an event. A key that needs its PIN for each signature signs no access
/// token here, so the messages are reported as not checked, unless the configured access key is the same government's.
/// REQUIRES: the signer's key outlives the result.
facts::Audience signers_audience(const ClientConfig& config, std::int64_t timeout_ms, const Signer& signer,
                                 const Digest& chain_id);

}  // namespace kimberlite::cli

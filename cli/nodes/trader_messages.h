// Fetches the open discrepancies that traders have reported to their own office, so that the command line shows an
// officer the same concerns as the web console. Not thread-safe.
#pragma once

#include <cstdint>
#include <memory>

#include "cli/home/home.h"
#include "node/guidance/concerns/assessor.h"

namespace kimberlite::cli {

/// The longest wait for the messages. After it, the assessment reports them as not checked.
inline constexpr std::int64_t kTraderMessagesTimeoutMs = 5'000;

/// Returns the audience for the holder of `key`, or of the configured access key if `key` is null. It makes one
/// request, to the node of the key's government, when a certificate of that government is first assessed. It has no
/// messages if there is no such key, if that node has no HTTP address, or if the node does not accept the key as an
/// officer's.
guidance::Audience office_audience(const ClientConfig& config, std::int64_t timeout_ms,
                                   std::shared_ptr<const AccessKey> key = nullptr);

}  // namespace kimberlite::cli

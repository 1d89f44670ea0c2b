// The HTTP handler for GET /v1/concerns?number=ID,ID: the open concerns of certificates and lots, and of licences,
// whose ids are written as licence/ID, and of notes (trade-note/ID). Thread-safe if the backend is.
#pragma once

#include <cstddef>
#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/facts/concerns/assessor.h"

namespace kimberlite::api {

inline constexpr std::string_view kConcernsPath = "/v1/concerns";
/// The most records that one request may name.
inline constexpr std::size_t kAssessedRecordsMax = 200;

/// Returns what `reader` may learn from an assessment. The result refers to all three arguments, and is not
/// thread-safe.
facts::Audience audience_of(const HttpBackend& backend, const StateReader& state, const access::Reader& reader);

/// Fails with NOT_A_PARTICIPANT unless the caller may read every record, and with BAD_REQUEST for invalid parameters.
Result<ApiResponse> handle_concerns(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api

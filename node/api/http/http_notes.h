// Handles /v1/office-notes: private notes that the offices of the node's own participant attach to a certificate or a
// key. Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

inline constexpr std::string_view kNotesPath = "/v1/office-notes";

/// GET with `about` lists notes. POST {about, text, picture} adds a note, and POST {remove} deletes one. Returns 403
/// unless the caller uses a key of one of the participant's offices.
ApiResponse handle_notes(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api

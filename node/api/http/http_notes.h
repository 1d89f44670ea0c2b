// Handles /v1/office-notes: private notes that the offices of the node's own participant attach to a certificate or a
// key. Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

inline constexpr std::string_view kNotesPath = "/v1/office-notes";

/// Handles a request for office notes:
/// - GET ?about=SUBJECT lists the notes on a subject, such as a certificate number.
/// - POST {about, text, picture} adds a note.
/// - POST {remove} deletes the note with that id.
///
/// Returns 403 unless the caller's key belongs to an office of this node's participant.
Result<ApiResponse> handle_notes(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api

// Handles POST /v1/register: converts an office's spreadsheet to events, and lists the ambiguities that the user must
// resolve. Uses the same parser as the command line (node/registers/process/). The node stores nothing of the file.
// Thread-safe if the backend is.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/registers/process/reader_process.h"

namespace kimberlite::api {

inline constexpr std::string_view kRegisterPath = "/v1/register";

/// Returns an error response if the caller may not upload a register (an office's spreadsheet of certificates), and
/// nullopt otherwise. Call it before reading the request body. Registers name an office's customers, so a node accepts
/// them only from its own participant.
std::optional<ApiResponse> check_register_upload(const HttpBackend& backend, const access::Caller& caller);

/// Parses the uploaded spreadsheet and returns the result as JSON. The status is 400 if the file is unreadable, or 503
/// if the parser is unavailable. REQUIRES: check_register_upload() returned nullopt.
Result<ApiResponse> handle_register(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api

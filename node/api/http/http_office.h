// Handles /v1/office/: the private records that the node's own participant keeps about its traders (node/office/).
// Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/office/session.h"

namespace kimberlite::api {

inline constexpr std::string_view kOfficePrefix = "/v1/office/";

/// Returns the reader's role for the office's records. It is anonymous unless the reader has signed in with an office,
/// root or trader key of the node's participant.
office::User office_user(const HttpBackend& backend, const access::Reader& reader);

/// Returns true if the path is under kOfficePrefix and accepts POST requests.
bool is_office_post_path(std::string_view path);

/// Handles a request under kOfficePrefix. No cache may store the response. Enrolment needs no key, and is rate-limited
/// by the client's address.
Result<ApiResponse> handle_office(const HttpBackend& backend, const ApiRequest& request);

inline constexpr std::string_view kActivityPath = "/v1/office/activity";
/// Like handle_office(), but first brings the activity log up to date.
Result<ApiResponse> handle_activity_search(const HttpBackend& backend, const ApiRequest& request);
/// Logs what only a client knows: that its user has signed in, or has saved data as a file.
Result<ApiResponse> handle_activity_report(const HttpBackend& backend, const ApiRequest& request);
/// Logs a download, if the reader belongs to the node's participant. Other readers get no private data.
void log_download(const HttpBackend& backend, const access::Reader& reader, const std::string& what);

}  // namespace kimberlite::api

// Handlers for the files of documents, at /v1/document/PARTY-DIGEST. The node never parses a file, and sends it with
// headers that stop a browser from displaying or running it. Thread-safe if the backend is.
#pragma once

#include <cstdint>
#include <expected>
#include <memory>
#include <optional>
#include <string_view>

#include "node/api/http/http_handler.h"
#include "node/runtime/documents/document_upload.h"

namespace kimberlite::api {

/// The bytes from `first` up to, but not including, `end`.
struct ByteRange {
  std::uint64_t first{};
  std::uint64_t end{};
};

/// Parses a Range header for a file of `bytes`. Returns nullopt if the whole file should be sent, because the header is
/// absent, malformed or has several ranges. Returns an empty range if the range lies outside the file.
std::optional<ByteRange> parse_byte_range(std::string_view header, std::uint64_t bytes);

/// Handles GET and HEAD. `id` is the path's last part. The status is 404 both if the document does not exist and if the
/// caller may not read it, 410 if it is withdrawn, 451 if the operator refuses it, and 503 if the node lacks its file.
ApiResponse handle_document_download(const HttpBackend& backend, const ApiRequest& request, std::string_view id);

/// Checks a PUT request before its body is read, and starts the upload. `bytes` is the Content-Length, if there is one.
std::expected<std::unique_ptr<runtime::documents::Upload>, ApiResponse> begin_document_upload(
    const HttpBackend& backend, const ApiRequest& request, std::optional<std::uint64_t> bytes);
/// Completes an upload that has received all its bytes. Blocks until the file is durable.
ApiResponse finish_document_upload(runtime::documents::Upload& upload);
/// Returns the response to an upload that has failed.
ApiResponse upload_error_response(Error error);

}  // namespace kimberlite::api

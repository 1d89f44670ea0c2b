// Sanitizes a node's response headers before they are relayed to the browser. Pages from the local console's origin can
// request signatures, so relayed content must never run scripts, be framed or redirect the browser. Only the few
// headers that the web console needs are passed on. Thread-safe: pure.
#pragma once

#include <boost/beast/http/message.hpp>
#include <cstdint>
#include <optional>

#include "cli/local_console/browser_connection.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns the headers to send to the browser. Fails with UNAVAILABLE for a redirect or another unexpected status,
/// content type or encoding.
Result<ConsoleResponseHead> head_for_browser(const boost::beast::http::response_header<>& response);
/// Like head_for_browser(), but for a response under /v1/document/. Ignores the node's content type: a file becomes an
/// attachment of type application/octet-stream, and an error becomes an attachment of type application/json. Passes on
/// the length, the range and the number of copies.
Result<ConsoleResponseHead> document_head_for_browser(const boost::beast::http::response_header<>& response,
                                                      std::optional<std::uint64_t> content_length);

}  // namespace kimberlite::cli

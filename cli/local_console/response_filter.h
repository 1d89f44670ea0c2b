// Sanitizes a node's response headers before they are relayed to the browser. Pages from the local console's origin can
// request signatures, so relayed content must never run scripts, be framed or redirect the browser. Only the few
// headers that the web console needs are passed on. Thread-safe: pure.
#pragma once

#include <boost/beast/http/message.hpp>

#include "cli/local_console/browser_connection.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns the headers to send to the browser. Fails with UNAVAILABLE for a redirect or another unexpected status,
/// content type or encoding.
Result<ConsoleResponseHead> head_for_browser(const boost::beast::http::response_header<>& response);

}  // namespace kimberlite::cli

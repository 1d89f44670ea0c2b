// Relays a browser's request from the local console to a node, and streams the response back. Thread-safe.
#pragma once

#include <cstddef>

#include "cli/local_console/browser_connection.h"
#include "cli/local_console/node_selector.h"

namespace kimberlite::cli {

/// Relays the request to the selected node, or to the next one that can be reached. If the node responds with 503 and
/// is no longer ready, repeats the request at a ready node. When another node is selected, ends a running event stream,
/// so that the browser reconnects.
///
/// Fails with UNAVAILABLE if no node can be reached, or if response_filter.h rejects the response. Fails with
/// RELEASE_TOO_OLD if the request is for the status of a node that is too old. The browser has then received nothing.
Result<void> relay(NodeSelector& selector, const ConsoleRequest& request, BrowserConnection& browser);
/// Like relay(), but never uses another node than the one with this index.
Result<void> relay_only_to(const ConsoleNodes& nodes, std::size_t index, const ConsoleRequest& request,
                           BrowserConnection& browser);
/// Returns whether the request is for the file of a document.
bool is_document_request(const ConsoleRequest& request);
/// Streams the body of a document's PUT request to the selected node, and sends the node's response to the browser.
/// `head` is the result of BrowserConnection::read_head().
///
/// Fails before it contacts a node with BAD_REQUEST, FIELD_OUT_OF_RANGE, DOCUMENT_TOO_LARGE or KEY_FILE_REFUSED, and
/// otherwise like relay(). The browser has then received nothing.
Result<void> relay_upload(NodeSelector& selector, const ConsoleRequest& head, BrowserConnection& browser);

}  // namespace kimberlite::cli

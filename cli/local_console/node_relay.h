// Relays a browser's request from the local console to a node, and streams the response back. Thread-safe.
#pragma once

#include "cli/local_console/browser_connection.h"
#include "cli/local_console/node_selector.h"

namespace kimberlite::cli {

/// Relays the request to the selected node, or to the next one that can be reached. If the node responds with 503 and
/// is no longer ready, repeats the request at a ready node. When another node is selected, ends a running event stream,
/// so that the browser reconnects.
///
/// Fails with UNAVAILABLE if no node can be reached, or if response_filter.h rejects the response. The browser has then
/// received nothing.
Result<void> relay(NodeSelector& selector, const ConsoleRequest& request, BrowserConnection& browser);

}  // namespace kimberlite::cli

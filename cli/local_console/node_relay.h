// Relays a browser's request from the local console to a node, and streams the response back. Thread-safe.
#pragma once

#include "cli/local_console/browser_connection.h"
#include "cli/local_console/node_selector.h"

namespace kimberlite::cli {

/// Relays the request to the selected node, or to the next one that can be reached. If the node responds with 503 and
/// is no longer ready, repeats the request at a ready node. Ends an event stream when another node is selected, so that
/// the browser reconnects. Returns UNAVAILABLE if no node can be reached, or if the response is of a kind that is not
/// relayed; the browser has then received nothing.
Result<void> relay(NodeSelector& selector, const ConsoleRequest& request, BrowserConnection& browser);

}  // namespace kimberlite::cli

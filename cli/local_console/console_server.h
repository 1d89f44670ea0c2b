// The local console's HTTP server. It serves the web console on the loopback interface, signs with the home folder's
// keys, and relays all other requests to a node. On a network with confidential values, it also encrypts and opens
// prices itself, and sends a request that can contain one only to the user's own node (price_routing.h).
// On every network, it sends requests for the office's private records only to that node (own_node.h).
//
// Any local user can connect, so every request that uses a key must carry a session secret. A browser obtains the
// secret in exchange for a login code. The secret is valid until this process exits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <ostream>

#include "cli/local_console/console_keys.h"
#include "cli/local_console/node_relay.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// Maximum number of concurrent browser connections. Further connections are closed immediately.
inline constexpr std::size_t kConsoleConnectionsMax = 64;

struct ConsoleOptions {
  std::uint16_t port{};  ///< 0 selects any free port
  ConsoleNodes nodes;    ///< the nodes to which requests are relayed
  /// Its home folder also gets the temporary page that opens the browser (launch_page.h).
  GlobalOptions global;
  bool opens_browser{};
  std::optional<GenesisDocument> confidential_network = {};  ///< set if the network has confidential values
};

/// Serves until the process exits. Prints the address, the login codes and each signed envelope to `log`. Fails with
/// BAD_REQUEST if the port is in use.
Result<void> serve_local_console(const ConsoleOptions& options, const ConsoleKeys& keys, std::ostream& log);

}  // namespace kimberlite::cli

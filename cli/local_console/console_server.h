// The local console's HTTP server. It serves the web console on the loopback interface, signs with the home folder's
// keys, and relays all other requests to a node.
//
// Any local user can connect, so every request that uses a key must carry a session secret. A browser obtains the
// secret in exchange for a login code. The secret is valid until this process exits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <ostream>

#include "cli/local_console/console_keys.h"
#include "cli/local_console/node_relay.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Maximum number of concurrent browser connections. Further connections are closed immediately.
inline constexpr std::size_t kConsoleConnectionsMax = 64;

struct ConsoleOptions {
  std::uint16_t port{};        ///< 0 selects any free port
  ConsoleNodes nodes;          ///< the nodes to which requests are relayed
  std::filesystem::path home;  ///< folder for the temporary page that opens the browser (launch_page.h)
  bool opens_browser{};
};

/// Serves until the process exits. Prints the address, the login codes and each signed envelope to `log`. Fails with
/// BAD_REQUEST if the port is in use.
Result<void> serve_local_console(const ConsoleOptions& options, const ConsoleKeys& keys, std::ostream& log);

}  // namespace kimberlite::cli

// Finds out whether a node could listen on an address. Thread-safe.
#pragma once

#include <string>
#include <system_error>

namespace kimberlite {

/// Resolves `address` (host:port) and binds a socket to it, as the node's servers do. Returns the error, if there is
/// one. It does not listen, so it cannot keep a node from starting at the same moment.
std::error_code try_binding(const std::string& address);

}  // namespace kimberlite

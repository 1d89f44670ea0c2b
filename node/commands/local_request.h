// Sends an HTTP request to the node on this machine. Thread-safe.
#pragma once

#include <boost/beast/http/status.hpp>
#include <string>

#include "node/runtime/daemon/configuration.h"

namespace kimberlite {

/// A response of the local node. The body is empty if the node does not respond.
struct LocalResponse {
  boost::beast::http::status status{};
  std::string body = {};
  std::string certificate = {};  ///< the fingerprint of the TLS certificate that the node presented, if any
};

/// Waits for ten seconds at most, and does not verify the node's certificate.
LocalResponse fetch_from_node(const runtime::Configuration& configuration, const std::string& path);

}  // namespace kimberlite

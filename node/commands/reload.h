// Applies a changed configuration file to a running node. Call it from one thread only.
#pragma once

#include <string>

#include "node/api/http/http_server.h"
#include "node/runtime/daemon/configuration.h"
#include "node/runtime/daemon/node.h"

namespace kimberlite {

/// Reads `file`, and applies its reloadable settings and the contents of the TLS files. Logs the result, and any
/// setting that differs from `started_with` and needs a restart. Applies nothing if the file or the certificate is
/// invalid.
void reload_configuration(const std::string& file, const runtime::Configuration& started_with, runtime::Node& node,
                          api::HttpServer& http);

}  // namespace kimberlite

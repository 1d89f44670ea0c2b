// Plans how clients reach the node: its TLS certificate, its public address and the home's client.toml. Not
// thread-safe.
#pragma once

#include "node/commands/setup/plan.h"
#include "proto/base/error.h"

namespace kimberlite::setup {

/// Fails with BAD_CONFIGURATION if the certificate to install is unusable, has expired, or is for another host.
Result<void> plan_tls(const Request& request, Plan& plan);

}  // namespace kimberlite::setup

// Reads the network parameters that are in force from any reachable node. Thread-safe.
#pragma once

#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::cli {

/// Returns the parameters in force at ledger time `now`. Fails with the errors of the nodes.
Result<v1::Parameters> current_parameters(const Context& context, const ClientConfig& config, TimeMs now);

}  // namespace kimberlite::cli

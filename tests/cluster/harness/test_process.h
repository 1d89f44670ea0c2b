// Process-wide settings for the test programs that start daemons.
#pragma once

namespace kimberlite::cluster {

/// Keeps other tests from starving this program's daemons, and makes its gRPC calls cheaper. Call it first in main().
void prepare_test_process();

}  // namespace kimberlite::cluster

// Records which disaster recovery proposals were signed from a home folder. Two signed proposals for one epoch can fork
// the log, so to sign a second one the user must name the first with --supersede. The folder `signed-recoveries` has
// one text file per epoch, with one line per signature. Safe for concurrent processes.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/recovery/disaster_recovery.h"

namespace kimberlite::cli {

/// Fails with RECOVERY_ALREADY_SIGNED if the last proposal signed from this home folder for the plan's epoch is a
/// different one. The user can override this by passing that proposal's fingerprint as `superseded`. May also fail with
/// STORE_IO.
Result<void> check_first_signature(const std::filesystem::path& home, const RecoveryPlan& plan,
                                   std::string_view superseded);

/// Repeats check_first_signature under a lock, and then durably records that `party` signs the plan. Call it before the
/// signature is written anywhere. Fails with RECOVERY_ALREADY_SIGNED or STORE_IO.
Result<void> record_signature(const std::filesystem::path& home, const RecoveryPlan& plan, const std::string& party,
                              std::string_view superseded);

}  // namespace kimberlite::cli

// The home's record of the recovery proposals that it signed. Two signed proposals for one epoch can fork the log, so a
// home signs a second one only if the user names the first. The record is one text file for each epoch in
// `signed-recoveries`, with a line for each signature. Several processes may use one home at a time.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/rescue.h"

namespace kimberlite::cli {

/// Checks that the home may sign the plan: it has signed no other proposal for that epoch, or `superseded` is the
/// fingerprint of the one that it signed last. Errors: RECOVERY_ALREADY_SIGNED, STORE_IO.
Result<void> check_first_signature(const std::filesystem::path& home, const RescuePlan& plan,
                                   std::string_view superseded);

/// Makes the same check under a lock, and then records durably that `party` signs the plan. Call it before the
/// signature is written anywhere. Errors: as above.
Result<void> record_signature(const std::filesystem::path& home, const RescuePlan& plan, const std::string& party,
                              std::string_view superseded);

}  // namespace kimberlite::cli

// Tells a running node's real problems from the passing errors of reading files while the node changes them.
// Thread-safe.
#pragma once

#include <functional>

#include "node/runtime/daemon/startup.h"

namespace kimberlite::runtime {

/// A problem is confirmed once this many attempts have reported it in the same words.
inline constexpr int kCheckConfirmations = 3;
inline constexpr int kCheckAttemptsMax = 8;

/// Repeats `check` until it finds no problem with the store or the vote, or confirms one. If neither happens within
/// kCheckAttemptsMax attempts, returns the last result.
StoreChecks confirmed_checks(const std::function<StoreChecks()>& check);

}  // namespace kimberlite::runtime

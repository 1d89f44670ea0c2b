// Tells operators when the network works, but cannot bear another failure. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "proto/validators/validator_set.h"

namespace kimberlite {

/// The beginning of that warning. It is the only one that reports no fault of the node itself.
inline constexpr std::string_view kNoMarginWarning = "one more failure stops the network";

/// Returns the warning if exactly a quorum can vote, and otherwise an empty string. `offline` has the participants
/// whose validators cannot. A network that is too small to bear any failure gets no warning while it is complete.
std::string margin_warning(const ValidatorSet& validators, const std::vector<std::string>& offline);

}  // namespace kimberlite

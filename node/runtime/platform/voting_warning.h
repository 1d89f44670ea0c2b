// The text by which `doctor` recognizes, in the response of /readyz, that a ready node does not vote.
#pragma once

#include <string_view>

namespace kimberlite::runtime {

/// The beginning of the warning. The reason follows it.
inline constexpr std::string_view kNotVotingWarning = "this node does not vote: ";

}  // namespace kimberlite::runtime

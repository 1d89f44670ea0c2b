// Colours words in terminal output. Output is plain if it is not a terminal or NO_COLOR is set. Thread-safe as long as
// the environment is not modified.
#pragma once

#include <ostream>
#include <string>
#include <string_view>

namespace kimberlite::cli {

enum class Colour { kGood, kBad };

/// Returns `word` with ANSI colour codes if `out` should be coloured, and unchanged otherwise.
std::string coloured(std::string_view word, Colour colour, const std::ostream& out);

}  // namespace kimberlite::cli

// The release version of this program. Thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// Returns the version from the top-level CMakeLists.txt, such as "0.3.0".
std::string_view release_version();

/// Returns the Git commit that the program was built from, with the suffix "-modified" if tracked files differed from
/// it. Returns "unknown" if the source was not a Git checkout.
std::string_view source_commit();

/// Returns the output of `--version`: a line such as "kimberlited 0.3.0", a line with Boost's version, and a line with
/// the commit. Boost is listed because it handles network input and is compiled in, so a system update does not patch
/// it.
std::string version_text(std::string_view program);

}  // namespace kimberlite

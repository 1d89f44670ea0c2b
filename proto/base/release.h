// The release version of this program. Thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// Returns the version from the top-level CMakeLists.txt, such as "0.3.0".
std::string_view release_version();

/// Returns the output of `--version`: a line such as "kimberlited 0.3.0", and a line with Boost's version. Boost is
/// listed because it handles network input and is compiled in, so a system update does not patch it. The other
/// libraries that handle network input are updated with the system.
std::string version_text(std::string_view program);

}  // namespace kimberlite

// The release version of this program, and the oldest release of a node with which it works. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite {

/// Returns the version from the top-level CMakeLists.txt, such as "0.3.0".
std::string_view release_version();

/// Returns the text with which a node of this release names itself to peers and clients, such as "kimberlited 0.4.0".
std::string node_software();

/// Returns the oldest release that a peer, or the node of a client, may run: the previous release in
/// deploy/release/releases.txt. A patch release does not raise it, so the last number is always 0.
std::string_view oldest_supported_release();

/// Checks another node's node_software(), which may have a suffix. Fails with RELEASE_TOO_OLD and the field `field` if
/// it names no release, or one before oldest_supported_release(). Accepts all newer releases, because only the newer of
/// two programs knows whether they fit. The message quotes no text of that node.
Result<void> check_node_release(std::string_view software, std::string_view field);

/// Returns the Git commit that the program was built from, with the suffix "-modified" if tracked files differed from
/// it. Returns "unknown" if the source was not a Git checkout.
std::string_view source_commit();

/// Returns the output of `--version`: a line such as "kimberlited 0.3.0", a line with Boost's version, and a line with
/// the commit. Boost is listed because it handles network input and is compiled in, so a system update does not patch
/// it.
std::string version_text(std::string_view program);

}  // namespace kimberlite

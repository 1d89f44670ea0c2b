// The options with which a command names a log and the genesis document to trust. Not thread-safe.
#pragma once

#include <memory>
#include <string>

#include "cli/nodes/tile_source.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"
#include "proto/genesis/genesis.h"

namespace kimberlite::cli {

/// The values of --tiles, --genesis and --fingerprint, each of which may be empty.
struct LogLocation {
  std::string tiles = {};
  std::string genesis = {};
  std::string fingerprint = {};
};

/// Returns the genesis document to trust: the one chosen by --fingerprint or --genesis, or else the home folder's. As a
/// last resort, uses the copy in the --tiles folder and prints a warning. Fails with WRONG_NETWORK if the log has
/// another fingerprint, or with the errors of the file or the source.
Result<GenesisDocument> open_trusted_genesis(const Context& context, const LogLocation& location);

/// Opens the log that `tiles` or --http names, or else that of a configured node. It authenticates with the home
/// folder's key for the network of `genesis`, if there is one. With a null `genesis`, a named log is read without any
/// key. Fails with BAD_REQUEST, UNAVAILABLE or the errors of the key file.
Result<std::unique_ptr<TileSource>> open_log(const Context& context, const std::string& tiles,
                                             const GenesisDocument* genesis);

/// Returns --tls, or else the TLS setting of the node in client.toml whose HTTP address is `place`, or else "".
std::string tls_for_log(GlobalOptions options, const std::string& place);

}  // namespace kimberlite::cli

// Where an audit reads a log from: a node's HTTP side or a folder, both laid out as C2SP tlog-tiles.
// Not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

class ReaderKey;

class TileSource {
 public:
  virtual ~TileSource() = default;
  /// The resource at a relative path: "checkpoint", "tile/0/000", "genesis.json", "epochs". NOT_FOUND, UNAVAILABLE,
  /// STORE_IO.
  virtual Result<std::string> get(const std::string& path) = 0;
  /// URL or folder, for people.
  [[nodiscard]] virtual std::string name() const = 0;
};

/// A folder if `url_or_folder` is one; otherwise "http://HOST:PORT[/PREFIX]", the same with https, or "HOST:PORT".
/// BAD_REQUEST for other schemes. `reader`: whom a node is shown; may be null. `tls`: as in a NodeAddress; empty with
/// https: this machine's trust.
Result<std::unique_ptr<TileSource>> open_tiles(const std::string& url_or_folder, std::int64_t timeout_ms,
                                               std::shared_ptr<const ReaderKey> reader = {}, std::string tls = {});

}  // namespace kimberlite::cli

// The source from which an audit reads a log: an HTTP server or a local folder in the C2SP tlog-tiles layout. Not
// thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "proto/base/error.h"

namespace kimberlite::cli {

class AccessKey;
struct NodeAddress;

class TileSource {
 public:
  virtual ~TileSource() = default;
  /// Returns the resource at a relative path, such as "checkpoint", "tile/0/000", "genesis.json" or "epochs". Fails
  /// with NOT_FOUND, UNAVAILABLE or STORE_IO.
  virtual Result<std::string> get(const std::string& path) = 0;
  /// Announces a later get() of `path`, so that a distant source can have many requests in flight. That call returns
  /// the resource as it was at some time after the announcement.
  virtual void prefetch(const std::string& /*path*/) {}
  /// Returns the URL or folder, for use in messages.
  [[nodiscard]] virtual std::string name() const = 0;
};

/// Opens an existing folder, or an address of the form "http[s]://HOST:PORT[/PREFIX]" or "HOST:PORT". Fails with
/// BAD_REQUEST for anything else. `access_key` signs access tokens and may be null. `tls` has the meaning of
/// NodeAddress::tls, and defaults to the system's CA certificates for https.
Result<std::unique_ptr<TileSource>> open_tiles(const std::string& url_or_folder, std::int64_t timeout_ms,
                                               std::shared_ptr<const AccessKey> access_key = {}, std::string tls = {});

/// Opens the log of the first node that responds, using the process's failover list. Fails with the first node's error.
/// REQUIRES: all nodes have an HTTP address.
Result<std::unique_ptr<TileSource>> open_tiles_of_any_node(std::span<const NodeAddress> nodes, std::int64_t timeout_ms);

}  // namespace kimberlite::cli

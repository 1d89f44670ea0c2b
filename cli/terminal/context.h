// The context that every command receives: the global options and the output streams. Owned by run(). Not thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <ostream>
#include <string>

#include "cli/terminal/exit_code.h"
#include "proto/base/error.h"

namespace CLI {
class App;
}

namespace kimberlite::cli {

/// Options that apply to every command, and may appear before or after it.
struct GlobalOptions {
  std::string node;               ///< gRPC HOST:PORT; empty for the nodes in client.toml
  std::string http;               ///< HTTP HOST:PORT; empty for the node's configured address
  std::string home = ".";         ///< folder with genesis.json, client.toml and keys/
  std::string tls;                ///< overrides NodeAddress::tls; empty to use client.toml
  std::string read_as;            ///< whose key signs access tokens, such as "BW" or "IN/TRADER"; empty for the default
  std::string passphrase_file;    ///< file with passphrases; empty to prompt on the terminal
  std::string viewing_keys = {};  ///< folder with viewing keys and exported values; empty for the one in the home
  bool json = false;              ///< whether to print JSON instead of tables
  std::int64_t timeout_s = 10;    ///< timeout for one request to a node
};

/// Shared state of one invocation. The selected command sets `action` during parsing, and run() calls it afterwards.
struct Context {
  GlobalOptions options;
  std::ostream& out;
  std::ostream& err;
  std::function<ExitCode()> action;

  /// Returns the timeout for one request to a node.
  [[nodiscard]] std::int64_t timeout_ms() const { return options.timeout_s * 1000; }
  /// Prints "error: REASON field: message. remedy" to `err`, and returns the exit code for the error's reason.
  ExitCode report(const Error& error) const;
  /// Prints the error and returns `code`.
  ExitCode report(const Error& error, ExitCode code) const;
};

}  // namespace kimberlite::cli

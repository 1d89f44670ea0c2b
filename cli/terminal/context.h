// The context that every command receives: the global options and the output streams. Owned by run(). Not thread-safe.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <utility>

#include "cli/terminal/exit_code.h"
#include "proto/base/error.h"

namespace boost::json {
class array;
class value;
}  // namespace boost::json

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

/// An error that ends a command. Its exit code is that of its reason, unless another is given.
struct CommandError {
  // NOLINTNEXTLINE(google-explicit-constructor): TRY passes on an Error.
  CommandError(Error cause, std::optional<ExitCode> exit_code = std::nullopt);
  Error error;
  ExitCode code;
};

using CommandResult = std::expected<ExitCode, CommandError>;

/// Gives a failure the exit code for invalid input, whatever its reason is.
template <typename T>
std::expected<T, CommandError> as_usage_error(Result<T> result) {
  if (result) return std::expected<T, CommandError>(std::move(result));
  return std::unexpected(CommandError(std::move(result).error(), ExitCode::kUsage));
}

/// Shared state of one invocation. The selected command sets `action` during parsing, and run() calls it afterwards.
struct Context {
  GlobalOptions options;
  std::ostream& out;
  std::ostream& err;
  std::function<CommandResult()> action;
  mutable std::optional<Error> first_error = {};  ///< the first error that report() printed

  /// Makes `chosen` the action if the command line selects `command`. run() reports the error that it returns.
  void on_run(CLI::App& command, std::function<CommandResult()> chosen);
  /// Like on_run(). Returns the arguments that `run` will get, for the options to fill. `command` owns them.
  template <typename Arguments>
  Arguments* run_with_arguments(CLI::App& command, CommandResult (*run)(const Context&, const Arguments&)) {
    const auto arguments = std::make_shared<Arguments>();
    on_run(command, [this, run, arguments] { return run(*this, *arguments); });
    return arguments.get();
  }
  /// With --json, prints the result of a command that only writes `file`.
  void print_saved(const std::string& file) const;
  /// Prints `json` as one line with --json, and otherwise `text`.
  void print(const boost::json::value& json, const std::string& text) const;
  /// Prints a list of objects as one line with --json, and otherwise as a table. Each column is a Table's header and
  /// the key of its cells.
  void print_table(const boost::json::array& rows,
                   std::initializer_list<std::pair<const char*, const char*>> columns) const;
  /// Returns the timeout for one request to a node.
  [[nodiscard]] std::int64_t timeout_ms() const { return options.timeout_s * 1000; }
  /// Prints "error: REASON field: message. remedy" to `err`, and returns `code` or else that of the error's reason.
  ExitCode report(const Error& error, std::optional<ExitCode> code = std::nullopt) const;
};

}  // namespace kimberlite::cli

// The command `console`, which runs the local console: the web console, served on this machine with the home folder's
// keys.
#include <CLI/CLI.hpp>
#include <cstdint>
#include <filesystem>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/home/home.h"
#include "cli/local_console/console_server.h"
#include "cli/nodes/value_reader.h"
#include "cli/terminal/context.h"
#include "cli/terminal/json_output.h"

namespace kimberlite::cli {
namespace {

constexpr std::uint16_t kLocalConsolePort = 7390;

struct LocalConsoleArguments {
  std::uint16_t port = kLocalConsolePort;
  bool open = false;
  bool root_keys = false;
};

CommandResult run_local_console(const Context& context, const LocalConsoleArguments& command) {
  TRY_ASSIGN(const auto config, load_client_config(context.options, false));
  const std::filesystem::path home = context.options.home;
  TRY_ASSIGN(const auto keys, ConsoleKeys::open(home / "keys", command.root_keys, config.chain_id, context.err));
  ConsoleOptions options{.port = command.port,
                         .nodes = {config.default_first(), context.timeout_ms()},
                         .global = context.options,
                         .opens_browser = command.open};
  if (const auto genesis = config.nodes.front().genesis; genesis && has_confidential_values(*genesis)) {
    // Report an unusable file now, and not at the first price.
    TRY(load_keyring(context.options, genesis->chain_id));
    options.confidential_network = *genesis;
  }
  JsonMessages messages(context.out);
  std::ostream json_log(&messages);
  TRY(serve_local_console(options, keys, context.options.json ? json_log : context.out));
  return ExitCode::kOk;
}

}  // namespace

void add_local_console_command(CLI::App& app, Context& context) {
  auto* command =
      app.add_subcommand("console", "Serve the web console on this machine, and sign with the keys in the home folder")
          ->alias("desk");
  auto* options = context.run_with_arguments(*command, run_local_console);
  command->add_option("--port", options->port, "Local port to listen on. Use 0 for any free port")
      ->check(CLI::Range(0, 65'535))
      ->capture_default_str();
  command->add_flag("--open", options->open, "Open the console in your web browser");
  command->add_flag("--root-keys", options->root_keys,
                    "Also allow signing with root keys. Daily work does not need them");
  command->footer(
      "The console accepts connections only from this machine. To sign in, enter the single-use code that this command "
      "prints, or use --open. The command also prints every event that it signs.\nIf the network has confidential "
      "values, the console encrypts prices on this machine, and "
      "sends no price to another government's node. A participant without a node reads values with the viewing keys in "
      "the home folder or in --viewing-keys.");
}

}  // namespace kimberlite::cli

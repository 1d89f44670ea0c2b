// The command `desk`, which runs the local console: the web console, served on this machine with the home folder's
// keys.
#include <CLI/CLI.hpp>
#include <cstdint>
#include <filesystem>
#include <memory>

#include "cli/commands/commands.h"
#include "cli/home/home.h"
#include "cli/local_console/console_server.h"
#include "cli/terminal/context.h"

namespace kimberlite::cli {
namespace {

constexpr std::uint16_t kLocalConsolePort = 7390;

struct LocalConsoleArguments {
  std::uint16_t port = kLocalConsolePort;
  bool open = false;
  bool root_keys = false;
};

ExitCode run_local_console(const Context& context, const LocalConsoleArguments& command) {
  const auto config = load_client_config(context.options, false);
  if (!config) return context.report(config.error());
  const std::filesystem::path home = context.options.home;
  const auto keys = ConsoleKeys::open(home / "keys", command.root_keys, config->chain_id, context.err);
  if (!keys) return context.report(keys.error());
  const ConsoleOptions options{.port = command.port,
                               .nodes = {config->default_first(), context.timeout_ms()},
                               .home = home,
                               .opens_browser = command.open};
  const auto served = serve_local_console(options, *keys, context.out);
  return served ? ExitCode::kOk : context.report(served.error());
}

}  // namespace

void add_local_console_command(CLI::App& app, Context& context) {
  auto* command =
      app.add_subcommand("desk", "Open the pages for people here, with the keys of this home")->group("Questions");
  const auto options = std::make_shared<LocalConsoleArguments>();
  command->add_option("--port", options->port, "port of this machine; 0 takes any that is free")
      ->check(CLI::Range(0, 65'535))
      ->capture_default_str();
  command->add_flag("--open", options->open, "open the browser, too");
  command->add_flag("--root-keys", options->root_keys,
                    "sign also with participants' root keys, which register all others; daily work needs none");
  command->footer(
      "No other machine reaches the desk. A browser is let in by a code that is printed here and good once; --open "
      "lets "
      "it in by itself. What was signed is printed here.");
  command->callback(
      [&context, options] { context.action = [&context, options] { return run_local_console(context, *options); }; });
}

}  // namespace kimberlite::cli

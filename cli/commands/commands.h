// Functions that add each family of subcommands to the parser. Each family is implemented in a file command_*.cc.
// REQUIRES: `app` and `context` outlive parsing and the chosen action.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "cli/sample/sample.h"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace kimberlite::cli {

struct Context;
struct KeyReviewArguments;

/// Adds `keys` and `whoami`.
void add_key_commands(CLI::App& app, Context& context);
/// Adds `network create`.
void add_network_commands(CLI::App& app, Context& context);
/// Adds the option --base-port, which `network create` shares with `sandbox start`.
void add_base_port_option(CLI::App& command, std::optional<std::uint16_t>& base_port);
/// Adds `offer`, `network gather` and `network check`. Call it after add_network_commands.
void add_founding_commands(CLI::App& app, Context& context);
/// Adds `network recovery`. Call it after add_network_commands.
void add_disaster_recovery_command(CLI::App& app, Context& context);
/// Adds `sandbox start`, which loads its sample through `run`.
void add_sandbox_command(CLI::App& app, Context& context, const RunCommand& run);
/// Adds one command for each event, such as `issue` and `ship`, and `send` for any event as JSON. An event's command
/// gets its arguments and options only if `is_needed` returns true for its name or its alias, because adding all of
/// them would take a large part of a short command's time.
void add_event_commands(CLI::App& app, Context& context, const std::function<bool(std::string_view)>& is_needed);
/// Adds `node replace`. Call it after add_event_commands, which creates the `node` group.
void add_node_key_command(CLI::App& app, Context& context);
/// Adds `key review`. REQUIRES: the `key` group exists.
void add_key_review_command(CLI::App& app, Context& context);
/// Adds the options that `key replace` shares with `key review`, and returns them.
std::vector<CLI::Option*> add_key_review_options(CLI::App& command, KeyReviewArguments& arguments);
/// Adds `key rotate-viewing`. Call it after add_event_commands, which creates the `key` group.
void add_viewing_key_command(CLI::App& app, Context& context);
/// Adds `stats publish`. Call it after add_event_commands, which creates the `stats` group.
void add_publish_totals_command(CLI::App& app, Context& context);
/// Adds `document get` and `document check`. Call it after add_event_commands, which creates the `document` group.
void add_document_commands(CLI::App& app, Context& context);
/// Adds `show`, `list` and `tx`.
void add_query_commands(CLI::App& app, Context& context);
/// Adds `membership show`. Call it after add_event_commands, which creates the `membership` group.
void add_membership_command(CLI::App& app, Context& context);
/// Adds `due`.
void add_due_command(CLI::App& app, Context& context);
/// Adds the table queries: `today`, `trace`, `search`, `history`, `trade`, `summary`, `anomalies` and `query`.
void add_table_commands(CLI::App& app, Context& context);
/// Adds `console`, which runs the local console.
void add_local_console_command(CLI::App& app, Context& context);
/// Adds `watch`.
void add_watch_command(CLI::App& app, Context& context);
/// Adds `status`.
void add_status_command(CLI::App& app, Context& context);
/// Adds `evidence`.
void add_evidence_command(CLI::App& app, Context& context);
/// Adds `prove` and `verify`.
void add_proof_commands(CLI::App& app, Context& context);
/// Adds `values export` and `values check`.
void add_values_commands(CLI::App& app, Context& context);
/// Adds `check`.
void add_check_command(CLI::App& app, Context& context);
/// Adds `audit`, `mirror`, `log-keys` and `log-policy`.
void add_audit_commands(CLI::App& app, Context& context);
/// Adds `import`.
void add_import_command(CLI::App& app, Context& context);
/// Adds `completion` and `help`, and removes the superseded commands from the help. Call it last.
void add_help_commands(CLI::App& app, Context& context);

}  // namespace kimberlite::cli

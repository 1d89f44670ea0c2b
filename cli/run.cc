// Builds the command-line parser, reports usage errors, and runs the selected command.
#include "cli/run.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>
#include <CLI/CLI.hpp>
#include <algorithm>
#include <exception>
#include <memory>
#include <set>
#include <string_view>

#include "cli/commands/command_overview.h"
#include "cli/commands/commands.h"
#include "cli/event/event_verbs.h"
#include "cli/home/passphrase.h"
#include "cli/home/token_key.h"
#include "cli/monitor/command_monitor.h"
#include "cli/nodes/connection.h"
#include "cli/nodes/failover.h"
#include "cli/terminal/context.h"
#include "cli/terminal/json_output.h"
#include "cli/terminal/option_checks.h"
#include "proto/base/release.h"
#include "proto/crypto/signature_rules.h"
#include "proto/text/error_json.h"
#include "proto/text/help_format.h"
#include "proto/text/nearest.h"

namespace kimberlite::cli {

namespace {

constexpr std::int64_t kTimeoutSecondsMax = 3600;

void add_global_options(CLI::App& app, Context& context) {
  app.add_option("--node", context.options.node,
                 "Use only the node with this gRPC address (default: the nodes in client.toml)")
      ->transform(CLI::Validator(normalize_host_port, ""))
      ->type_name("HOST:PORT");
  app.add_option(
         "--http", context.options.http,
         "Use only the node with this HTTP address. If client.toml does not list it, add --node for gRPC requests")
      ->transform(CLI::Validator(normalize_host_port, ""))
      ->type_name("HOST:PORT");
  app.add_option("--home", context.options.home,
                 "Home folder, which contains genesis.json, client.toml and keys/ (default: $KIMBERLITE_HOME, or else "
                 "the current folder)")
      ->envname("KIMBERLITE_HOME")
      ->type_name("DIR");
  app.add_option("--tls", context.options.tls,
                 "Connect to nodes over TLS and trust the CA certificates in this file. Write \"system\" to use this "
                 "machine's CA certificates (default: the setting in client.toml)")
      ->type_name("FILE");
  app.add_option("--read-as", context.options.read_as,
                 "Read members-only data and your confidential values with this party's key, such as BW, or "
                 "IN/PSEUDONYM for a trader (default on a members-only network: the first key in the home folder)")
      ->type_name("PARTY");
  app.add_option("--passphrase-file", context.options.passphrase_file,
                 "Read passphrases from this file instead of the terminal. Its first line unlocks existing key files, "
                 "and its last line is used when you set a new passphrase")
      ->type_name("FILE");
  app.add_option("--viewing-keys", context.options.viewing_keys,
                 "On a network with confidential values, decrypt them with the viewing keys and exported values in "
                 "this folder (default: viewing-keys in the home folder, and then your own node)")
      ->type_name("DIR");
  app.add_flag("--json", context.options.json, "Print the result or the error as JSON");
  app.add_option("--timeout", context.options.timeout_s, "Seconds to wait for each response from a node")
      ->check(CLI::Range(std::int64_t{1}, kTimeoutSecondsMax))
      ->capture_default_str();
}

/// Returns false only if this command line can neither run nor describe the command `name`.
bool may_use_command(const std::vector<std::string>& arguments, std::string_view name) {
  return std::ranges::any_of(arguments, [name](const std::string& argument) {
    return argument.contains(name) || argument == "help" || argument == "completion";
  });
}

void add_all_commands(CLI::App& app, Context& context, const std::vector<std::string>& arguments) {
  add_network_commands(app, context);
  add_founding_commands(app, context);
  add_disaster_recovery_command(app, context);
  add_sandbox_command(app, context, run);
  add_key_commands(app, context);
  add_event_commands(app, context, [&](std::string_view name) { return may_use_command(arguments, name); });
  add_import_command(app, context);
  add_query_commands(app, context);
  add_membership_command(app, context);
  add_node_key_command(app, context);
  add_viewing_key_command(app, context);
  add_publish_totals_command(app, context);
  add_document_commands(app, context);
  add_due_command(app, context);
  add_table_commands(app, context);
  add_local_console_command(app, context);
  add_watch_command(app, context);
  add_status_command(app, context);
  add_evidence_command(app, context);
  add_proof_commands(app, context);
  add_values_commands(app, context);
  add_check_command(app, context);
  add_audit_commands(app, context);
  add_monitor_command(app, context);
  add_help_commands(app, context);
}

/// Returns the most deeply nested subcommand that the parser recognized.
const CLI::App& command_of(const CLI::App& app) {
  const CLI::App* deepest = &app;
  while (!deepest->get_subcommands().empty()) deepest = deepest->get_subcommands().front();
  return *deepest;
}

/// Returns a list of all required options that are missing. The parser's own error names only the first.
std::string missing_options(const CLI::App& command) {
  std::vector<std::string> missing;
  for (const CLI::Option* option : command.get_options())
    if (option->get_required() && option->count() == 0) missing.push_back(option->get_name());
  return absl::StrJoin(missing, ", ");
}

/// Returns the words that select `command`, such as "kimberlite keys new".
std::string path_of(const CLI::App& command) {
  return (command.get_parent() == nullptr ? "" : path_of(*command.get_parent()) + " ") + command.get_name();
}

/// Returns the commands that `word` may mean in `group`, or "". The best guess is the command of the event with that
/// name, then a similar name in the group, and then the same name in any group.
std::string guess_command(const CLI::App& app, const CLI::App& group, const std::string& word) {
  const std::string event = absl::StrReplaceAll(&group == &app ? word : group.get_name() + "." + word, {{"-", "_"}});
  for (const EventVerb& verb : event_verbs())
    if (verb.event->name == event) return "`kimberlite " + verb.command() + "`";
  std::set<std::string> names;
  for (const CLI::App* each : group.get_subcommands(is_in_help)) names.insert(each->get_name());
  if (std::string similar = nearest_name(word, names); !similar.empty()) return similar;
  std::vector<std::string> elsewhere;
  for (const CLI::App* top : app.get_subcommands(is_in_help)) {
    if (top->check_name(word)) elsewhere.insert(elsewhere.begin(), "`" + path_of(*top) + "`");
    for (const CLI::App* each : top->get_subcommands(is_in_help)) {
      if (!each->check_name(word)) continue;
      elsewhere.push_back("`" + path_of(*each) + "`");
      if (!nearest_name(group.get_name(), {top->get_name()}).empty()) return elsewhere.back();
    }
  }
  return absl::StrJoin(elsewhere, " or ");
}

/// Returns the error message for an unknown option or subcommand, with a suggestion if there is one.
Explanation describe_unknown_word(const CLI::App& app, const CLI::App& command, const std::string& word) {
  const bool is_option = word.starts_with('-');
  const std::string typed = is_option ? word.substr(0, word.find('=')) : word;
  std::set<std::string> options;
  for (const CLI::App* at = &command; at != nullptr; at = at->get_parent())
    for (const CLI::Option* option : at->get_options())
      if (option->nonpositional()) options.insert(option->get_name());
  if (is_option && options.contains(typed)) return "the option " + typed + " must come after the command";
  const std::string meant = is_option ? nearest_name(typed, options) : guess_command(app, command, typed);
  return {std::string("unknown ") + (is_option ? "option" : "command") + " \"" + typed + "\"",
          meant.empty() ? Remedy() : "Did you mean " + meant + "?"};
}

/// Returns the message for a parse error, with a pointer to the relevant --help.
Explanation describe_usage_error(const CLI::App& app, const CLI::ParseError& problem) {
  const CLI::App& command = command_of(app);
  const auto unknown = app.remaining(true);
  const bool no_command = !command.get_subcommands([](const CLI::App*) { return true; }).empty();
  // The parser passes on the result of an option's check only as text.
  Explanation what = explanation_of_released_text(describe_parse_error(problem));
  if (!unknown.empty() && (no_command || unknown.front().starts_with('-'))) {
    // `correct` takes a mistyped subcommand for its number.
    const CLI::Option* number = command.get_option_no_throw("NUMBER");
    const bool is_mistaken = !unknown.front().starts_with('-') && number != nullptr && number->count() > 0 &&
                             !number->results().front().contains('-');
    what = describe_unknown_word(app, command, is_mistaken ? number->results().front() : unknown.front());
  } else if (const std::string missing = missing_options(command);
             dynamic_cast<const CLI::RequiredError*>(&problem) != nullptr && !missing.empty()) {
    what = missing + (missing.find(',') == std::string::npos ? " is required" : " are required");
  } else if (no_command && dynamic_cast<const CLI::RequiredError*>(&problem) != nullptr) {
    what = "a command is required";
  }
  what.add_remedy("See `" + path_of(command) + " --help`.");
  return what;
}

ExitCode run_action(const Context& context) {
  if (auto library = check_signature_library(); !library) return context.report(library.error());
  const auto fast = check_fast_verification();
  frequent_signers().set_libsodium_only(!fast);
  if (!fast)
    context.err << "warning: using libsodium only, because the fast signature check is faulty: "
                << fast.error().message.text() << '\n';
  set_passphrase_source(context.options.passphrase_file);
  failover_list().reset(&context.err);
  const absl::Cleanup detach_stream = [] { failover_list().reset(nullptr); };
  const NodeConnection::Sharing connections;
  try {
    const CommandResult result = context.action ? context.action() : ExitCode::kUsage;
    return result ? *result : context.report(result.error().error, result.error().code);
  } catch (const TokenFailure& failure) {
    return context.report(failure.error, ExitCode::kUsage);
  } catch (const std::exception& problem) {
    return context.report(Error{Reason::BAD_REQUEST, "", problem.what()}, ExitCode::kUsage);
  }
}

}  // namespace

ExitCode run(const std::vector<std::string>& arguments, std::ostream& out, std::ostream& err) {
  Context context{.options = {}, .out = out, .err = err, .action = {}};
  CLI::App app("Issue, confirm and verify Kimberley Process certificates on a shared ledger", "kimberlite");
  app.require_subcommand(1);
  app.fallthrough();
  set_help_format(app, std::make_shared<ClientHelpFormat>());
  app.set_version_flag("--version", version_text("kimberlite"), "Show the version");
  add_global_options(app, context);
  add_all_commands(app, context, arguments);
  check_all_values(app);
  try {
    std::vector<std::string> reversed(arguments.rbegin(), arguments.rend());
    app.parse(std::move(reversed));
  } catch (const CLI::ParseError& problem) {
    if (problem.get_exit_code() == static_cast<int>(CLI::ExitCodes::Success)) {
      app.exit(problem, out, err);
      return ExitCode::kOk;
    }
    // The parser may have stopped before it stored the option.
    if (std::ranges::count(arguments, "--json") > 0) context.options.json = true;
    const Error error{Reason::BAD_REQUEST, "arguments", describe_usage_error(app, problem)};
    return with_json_failure(context, [&] { return context.report(error); });
  }
  return with_json_failure(context, [&] { return run_action(context); });
}

}  // namespace kimberlite::cli

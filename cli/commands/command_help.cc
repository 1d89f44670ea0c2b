// The commands `help` and `completion`.
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/commands/command_overview.h"
#include "cli/commands/commands.h"
#include "cli/commands/completion.h"
#include "cli/event/event_verbs.h"
#include "cli/monitor/monitor_metrics.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/certificate_state.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/reason.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/text/help_format.h"
#include "proto/text/message_json.h"
#include "proto/text/schema_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::array kReasonNames{
#define KIMBERLITE_CLI_REASON(name) Reason::name,
    KIMBERLITE_REASONS(KIMBERLITE_CLI_REASON)
#undef KIMBERLITE_CLI_REASON
};

/// Help text for one column of an import file.
struct ColumnHelp {
  std::string_view name;
  std::string_view meaning;
};

constexpr std::array kImportColumns{
    ColumnHelp{"action",
               "Required. The event's name, such as cert.ship (see `kimberlite help events`). In a spreadsheet, the "
               "column may be named \"event\"."},
    ColumnHelp{"actor", "The party that signs, such as BW. The default is the value of --as."},
    ColumnHelp{"t",
               "When the event happened, such as 2007-01-31T12:00:00Z. It supplies a missing issue_date and advances "
               "the clock of a replay network. Other networks record their own time."},
    ColumnHelp{"expect", "For test data only. The result that the row should get: accepted (the default) or refused."},
    ColumnHelp{"reason",
               "For test data only. The reason code that a refused row should get, such as DUPLICATE_NUMBER."},
    ColumnHelp{"seq", "A row number for your own use. The import ignores it."},
    ColumnHelp{"number, ...", "One column for each field of the event (see `kimberlite help cert.ship`)."},
    ColumnHelp{"body", "The office that signs. The default is the party's first office with the required role."},
    ColumnHelp{"hs",
               "In a spreadsheet: CODE:CARATS:USD entries separated by semicolons, or one HS code for all goods."},
    ColumnHelp{"sources",
               "In a spreadsheet: NUMBER:CARATS entries separated by semicolons, or one number for the whole weight."},
    ColumnHelp{"origin",
               "In a spreadsheet: a country or, from rules version 4, a list such as \"BW, NA\", \"mixed\" or "
               "\"unknown\". Several columns of a register may hold origins."},
    ColumnHelp{"imported_carats",
               "From rules version 6: the imported part of production. Without sources, the row's are allocated."},
    ColumnHelp{"seals, approvers", "In a spreadsheet: values separated by semicolons or commas."},
    ColumnHelp{"source_carats", "In a register with one row for each source: the carats drawn from that source."},
    ColumnHelp{"carats_710231, usd_710231",
               "In a register: the weight and value of one HS code. Likewise for 710210 and 710221."},
    ColumnHelp{"declared_carats, ...",
               "In a register of receipts: the weight on the certificate. Likewise declared_usd and declared_parcels."},
    ColumnHelp{"exporter_name, ...",
               "In a register: a company's name, for your office's own records. It never goes on the ledger. Likewise "
               "exporter_address, importer_name and importer_address."},
};

constexpr std::string_view kImportExample =
    "\nYou can import workbooks (.xlsx, .ods) and CSV files as you saved them, with a title above the column headings\n"
    "and with your country's notation for amounts and dates. The import asks about content that it would not\n"
    "import, and about values that are ambiguous, such as 1,234 or 01/02/2007.\n"
    "\nA register needs no event column, only certificate numbers (see `kimberlite import --template`). Statistics\n"
    "need the columns Period (or Year with Half-year or Quarter), Carats and Value. They may also have Country, Flow\n"
    "(Production, Export or Import), Partner, HS code and Certificates.\n"
    "\nA register of imports confirms receipts. If the exporter does not use this ledger, a row first records the\n"
    "printed certificate. It then needs Date of issue, Carats, Value, Parcels, HS code and Countries of origin.\n"
    "\nA sheet of write-offs needs Date or Month, Reason and Rough carats. It may also have Company, Origin, Source,\n"
    "Reference and Remark. A row without a source takes the oldest lots, as a re-export does if you agree.\n"
    "\nA row about an existing certificate may repeat its details, such as origin, issue_date, hs, seals and the\n"
    "traders. They are compared with the ledger, and a row that differs is not sent.\n"
    "\n`kimberlite import --check FILE` shows every field that would be signed, and marks each value that does not\n"
    "come from the row's own cells. It shows 50 rows, or up to 1,000 with --lines or --json.\n"
    "\nCSV:     event,actor,number,seals\n         cert.ship,BW,BW-0002601,S1;S2\n"
    "NDJSON:  {\"action\":\"cert.ship\",\"actor\":\"BW\",\"number\":\"BW-0002601\",\"seals\":[\"S1\",\"S2\"]}\n";

/// Returns the subcommand that `words` names, such as "review team", or null if there is none. Accepts aliases.
CLI::App* command_named(CLI::App& app, const std::string& words) {
  CLI::App* command = &app;
  for (const std::string& word : std::vector<std::string>(absl::StrSplit(words, ' '))) {
    const auto found = command->get_subcommands([&word](CLI::App* one) { return one->check_name(word); });
    if (found.empty()) return nullptr;
    command = found.front();
  }
  return command;
}

void print_help_text(const Context& context, const std::string& text) {
  context.print(json::object{{"text", text}}, text);
}

void print_commands(const Context& context, CLI::App& app) {
  print_help_text(context, list_commands(app));
}

void print_global_options(const Context& context, CLI::App& app) {
  print_help_text(context, list_global_options(app));
}

void print_exit_codes(const Context& context, CLI::App& /*app*/) {
  json::array list;
  for (const auto& row : kExitCodes)
    list.push_back(json::object{{"code", static_cast<int>(row.code)}, {"name", row.name}, {"meaning", row.meaning}});
  context.print_table(list, {{">code", "code"}, {"name", "name"}, {"meaning", "meaning"}});
}

void print_reasons(const Context& context, CLI::App& /*app*/) {
  json::array list;
  for (const Reason reason : kReasonNames)
    list.push_back(json::object{{"reason", reason_name(reason)}, {"remedy", reason_remedy(reason)}});
  context.print_table(list, {{"reason", "reason"}, {"what to do", "remedy"}});
}

void print_monitor_metrics(const Context& context, CLI::App& /*app*/) {
  json::array list;
  for (const auto& [name, labels, help] : monitor_metrics())
    list.push_back(json::object{{"name", name}, {"label", labels}, {"meaning", help}});
  context.print_table(list, {{"metric of `kimberlite monitor`", "name"}, {"labels", "label"}, {"meaning", "meaning"}});
}

void print_events(const Context& context, CLI::App& /*app*/) {
  json::array list;
  for (const EventKind& event : event_kinds()) {
    const auto verb = std::ranges::find(event_verbs(), &event, &EventVerb::event);
    list.push_back(json::object{{"event", event.name},
                                {"command", verb == event_verbs().end() ? "" : verb->command()},
                                {"since_rules", event.since},
                                {"signed_by", signing_key_kind(event)},
                                {"signers", signer_description(event)},
                                {"from", states_to_json(states_before(event, kNewestRulesVersion))},
                                {"to", states_to_json({event.option->to().begin(), event.option->to().end()})},
                                {"help", event.option->help()}});
  }
  context.print_table(
      list, {{"event", "event"}, {">rules version", "since_rules"}, {"signed by", "signers"}, {"description", "help"}});
}

void print_certificate_states(const Context& context, CLI::App& /*app*/) {
  json::array list;
  const auto& states = *v1::CertificateState_descriptor();
  for (int index = 1; index < states.value_count(); ++index) {
    const std::string name = value_name(*states.value(index));
    const v1::PaperVerdict verdict = states.value(index)->options().GetExtension(v1::means).verdict();
    const auto& shown = v1::PaperVerdict_descriptor()->FindValueByNumber(verdict)->options().GetExtension(v1::says);
    list.push_back(json::object{{"state", name}, {"verdict", shown.title()}, {"instruction", shown.order()}});
  }
  context.print_table(list,
                      {{"state", "state"}, {"verdict", "verdict"}, {"instruction to the officer", "instruction"}});
}

void print_import_columns(const Context& context, CLI::App& /*app*/) {
  json::array list;
  for (const auto& [name, meaning] : kImportColumns)
    list.push_back(json::object{{"column", name}, {"meaning", meaning}});
  context.print_table(list, {{"column", "column"}, {"meaning", "meaning"}});
  if (!context.options.json) context.out << kImportExample;
}

/// Adds each alias below `command` to `aliases`, with the standard name that it stands for.
void collect_aliases(const CLI::App& command, const std::string& path,
                     std::set<std::pair<std::string, std::string>>& aliases) {
  for (const CLI::Option* option : command.get_options())
    for (std::size_t index = 1; index < option->get_lnames().size(); ++index)
      aliases.emplace("--" + option->get_lnames()[index], option->get_name());
  for (const CLI::App* each : command.get_subcommands({})) {
    for (const std::string& alias : each->get_aliases()) aliases.emplace(path + alias, path + each->get_name());
    collect_aliases(*each, path + each->get_name() + " ", aliases);
  }
}

void print_aliases(const Context& context, CLI::App& app) {
  std::set<std::pair<std::string, std::string>> aliases;
  collect_aliases(app, app.get_name() + " ", aliases);
  json::array list;
  for (const auto& [alias, name] : aliases) list.push_back(json::object{{"alias", alias}, {"name", name}});
  context.print_table(list, {{"alias", "alias"}, {"standard name", "name"}});
}

/// A command, or some of its options, that still works but has a successor.
struct Superseded {
  const char* command;
  const char* options;  ///< separated by spaces; empty for the whole command
  const char* successor;
};

constexpr std::array kSuperseded{
    Superseded{"cert record", "", "record"},
    Superseded{"cert amend-record", "", "correct certificate"},
    Superseded{"cert void-record", "", "correct cancel"},
    Superseded{"receipt withdraw", "", "correct undo"},
    Superseded{"record", "--replaces", "correct certificate"},
    Superseded{"correct", "--carats --usd --hs --cause --yes --dry-run --save --with-proof", "correct certificate"},
};

/// An event's command has no options unless the command line needs them.
std::vector<CLI::Option*> superseded_options(CLI::App& command, const Superseded& old) {
  const std::set<std::string> names = absl::StrSplit(old.options, ' ');
  return command.get_options([&names](CLI::Option* option) { return names.contains(option->get_name()); });
}

void hide_superseded(CLI::App& app) {
  for (const Superseded& old : kSuperseded) {
    CLI::App& command = *command_named(app, old.command);
    if (*old.options == '\0') command.group(kSupersededGroup);
    for (CLI::Option* option : superseded_options(command, old)) option->group(kSupersededGroup);
  }
}

void print_superseded(const Context& context, CLI::App& app) {
  json::array list;
  for (const Superseded& old : kSuperseded) {
    std::string help;
    for (const CLI::Option* option : superseded_options(*command_named(app, old.command), old))
      help += HelpFormat().make_option(option, false);
    list.push_back(
        json::object{{"command", old.command}, {"successor", old.successor}, {"options", old.options}, {"help", help}});
  }
  context.print_table(
      list,
      {{"command", "command"}, {"successor under rules version 5", "successor"}, {"only these options", "options"}});
}

void print_event_fields(const Context& context, const EventKind& event) {
  json::array list;
  for (const auto& [name, value, meaning] : fields_of(*event.type))
    list.push_back(json::object{{"field", name}, {"value", value}, {"help", meaning}});
  context.print_table(list, {{"field", "field"}, {"value", "value"}, {"meaning", "help"}});
  if (!event.option->from().empty() && !context.options.json)
    context.out << "\nState of the certificate before the event: "
                << json_text(states_to_json(states_before(event, kNewestRulesVersion)))
                << "\nState of the certificate after the event: "
                << json_text(states_to_json({event.option->to().begin(), event.option->to().end()})) << '\n';
}

struct HelpTopic {
  std::string_view name;
  void (*print)(const Context& context, CLI::App& app);
};

constexpr std::array kHelpTopics{
    HelpTopic{"commands", print_commands},       HelpTopic{"options", print_global_options},
    HelpTopic{"exit-codes", print_exit_codes},   HelpTopic{"reasons", print_reasons},
    HelpTopic{"events", print_events},           HelpTopic{"states", print_certificate_states},
    HelpTopic{"import", print_import_columns},   HelpTopic{"aliases", print_aliases},
    HelpTopic{"metrics", print_monitor_metrics}, HelpTopic{"superseded", print_superseded},
};

/// Prints the help for a topic, a command or an event. Prints the overview if `name` is empty.
ExitCode print_help(const Context& context, CLI::App& app, const std::string& name) {
  if (const auto topic = std::ranges::find(kHelpTopics, name, &HelpTopic::name); topic != kHelpTopics.end()) {
    topic->print(context, app);
  } else if (const CLI::App* command = command_named(app, name)) {
    const CLI::App& parent = *command->get_parent();
    print_help_text(context, command->help(app.get_name() + (&parent == &app ? "" : " " + parent.get_name())));
  } else if (const EventKind* event = event_kind_named(name)) {
    print_event_fields(context, *event);
  } else {
    // app.help() would print the help of the running subcommand, `help`, so format the top-level help directly.
    print_help_text(context, app.get_formatter()->make_help(&app, app.get_name(), CLI::AppFormatMode::Normal));
  }
  return ExitCode::kOk;
}

}  // namespace

void add_help_commands(CLI::App& app, Context& context) {
  hide_superseded(app);
  auto* completion = app.add_subcommand("completion", "Print a script that completes commands in your shell");
  completion->footer("To enable completion in bash, run: source <(kimberlite completion bash)");
  const auto shell = std::make_shared<std::string>();
  completion->add_option("SHELL", *shell, "Your shell: bash, zsh or fish")
      ->required()
      ->check(CLI::IsMember({"bash", "zsh", "fish"}));
  context.on_run(*completion, [&app, &context, shell] {
    context.out << completion_script(app, *shell);
    return ExitCode::kOk;
  });
  auto* help_command = app.add_subcommand("help", "Show help for a command, an event or a topic");
  const auto words = std::make_shared<std::vector<std::string>>();
  std::vector<std::string> topics;
  for (const HelpTopic& topic : kHelpTopics) topics.emplace_back(topic.name);
  const std::string choices =
      "command such as ship, an event such as cert.ship, or one of these topics: " + absl::StrJoin(topics, ", ");
  help_command->add_option("TOPIC", *words, "A " + choices);
  help_command->callback([&app, &context, words, topics, choices] {
    const std::string name = absl::StrJoin(*words, " ");
    const bool known = name.empty() || std::ranges::contains(topics, name) || event_kind_named(name) != nullptr ||
                       command_named(app, name) != nullptr;
    if (!known) throw CLI::ValidationError("TOPIC", "there is no help for \"" + name + "\". Name a " + choices);
    context.action = [&app, &context, name] { return print_help(context, app, name); };
  });
}

}  // namespace kimberlite::cli

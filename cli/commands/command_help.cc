// The commands `help` and `completion`.
#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/commands/completion.h"
#include "cli/event/event_verbs.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/reason.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/schema_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::array kReasonNames{
#define KIMBERLITE_CLI_REASON(name, remedy) Reason::name,
    KIMBERLITE_REASONS(KIMBERLITE_CLI_REASON)
#undef KIMBERLITE_CLI_REASON
};

void show_table(const Context& context, const Table& table, const json::array& list) {
  if (context.options.json)
    context.out << list << '\n';
  else
    table.print(context.out);
}

/// Help text for one column of an import file.
struct ColumnHelp {
  std::string_view name;
  std::string_view meaning;
};

constexpr std::array kImportColumns{
    ColumnHelp{"action",
               "the event's name, e.g. cert.ship (`kimberlite help events`); in CSV also under \"event\". Required"},
    ColumnHelp{"actor", "the party that signs, e.g. BW; without it that of --as"},
    ColumnHelp{"t",
               "when it happened, e.g. 2007-01-31T12:00:00Z: moves the clock of a replay network first, and dates a "
               "certificate that has no issue_date; elsewhere the ledger records its own time"},
    ColumnHelp{"expect", "accepted or refused: what the ledger should say; without it accepted"},
    ColumnHelp{"reason", "with refused: the reason, e.g. DUPLICATE_NUMBER (`kimberlite help reasons`)"},
    ColumnHelp{"seq", "any number of the file's own; not read"},
    ColumnHelp{"number, ...", "the event's fields by their names (`kimberlite help cert.ship`)"},
    ColumnHelp{"body", "the body that signs; without it the party's first one with that role"},
    ColumnHelp{"hs", "CSV: CODE:CARATS:USD;CODE:CARATS:USD;..., or one CODE for all the goods"},
    ColumnHelp{"sources", "CSV: NUMBER:CARATS;NUMBER:CARATS;..., or one NUMBER for all the carats"},
    ColumnHelp{"seals, approvers", "CSV: separated by semicolons or commas"},
};

constexpr std::string_view kImportExample =
    "\nWorkbooks (.xlsx, .ods) and CSV are read as they were saved, with a title above the columns' names, and\n"
    "with amounts and days as the country writes them. Other columns are left out and named. What may mean two\n"
    "things, such as 1,234 or 01/02/2007 where no other cell of the column tells, is refused with what to write.\n"
    "\nCSV:     event,actor,number,seals\n         cert.ship,BW,BW-0002601,S1;S2\n"
    "NDJSON:  {\"action\":\"cert.ship\",\"actor\":\"BW\",\"number\":\"BW-0002601\",\"seals\":[\"S1\",\"S2\"]}\n";

/// Returns the subcommand that `words` names, such as "review team", or null if there is none.
const CLI::App* command_named(const CLI::App& app, const std::string& words) {
  const CLI::App* command = &app;
  for (const std::string& word : std::vector<std::string>(absl::StrSplit(words, ' '))) {
    const auto found = command->get_subcommands([&word](const CLI::App* one) { return one->get_name() == word; });
    if (found.empty()) return nullptr;
    command = found.front();
  }
  return command;
}

ExitCode help(const Context& context, const CLI::App& app, const std::string& topic) {
  if (const CLI::App* command = command_named(app, topic); command != nullptr && topic != "import") {
    const std::size_t own = topic.rfind(' ');
    const std::string group = own == std::string::npos ? std::string() : " " + topic.substr(0, own);
    context.out << command->help(app.get_name() + group);
    return ExitCode::kOk;
  }
  json::array list;
  if (topic == "exit-codes") {
    Table table({">code", "name", "meaning"});
    for (const auto& row : kExitCodes) {
      table.add({std::to_string(static_cast<int>(row.code)), std::string(row.name), std::string(row.meaning)});
      list.push_back(json::object{{"code", static_cast<int>(row.code)}, {"name", row.name}, {"meaning", row.meaning}});
    }
    show_table(context, table, list);
  } else if (topic == "reasons") {
    Table table({"reason", "what to do"});
    for (const Reason reason : kReasonNames) {
      table.add({std::string(reason_name(reason)), std::string(reason_remedy(reason))});
      list.push_back(json::object{{"reason", reason_name(reason)}, {"remedy", reason_remedy(reason)}});
    }
    show_table(context, table, list);
  } else if (topic == "events") {
    Table table({"event", ">rules", "signed by", "what it does"});
    for (const EventKind& event : event_kinds()) {
      const std::string signers = signer_description(event);
      const std::string& help = event.option->help();
      table.add({std::string(event.name), std::to_string(event.since), signers, help});
      list.push_back(json::object{{"event", event.name},
                                  {"since_rules", event.since},
                                  {"signed_by", signing_key_kind(event)},
                                  {"signers", signers},
                                  {"from", states_to_json(event.option->from())},
                                  {"to", states_to_json(event.option->to())},
                                  {"help", help}});
    }
    show_table(context, table, list);
  } else if (topic == "import") {
    Table table({"column", "meaning"});
    for (const auto& [name, meaning] : kImportColumns) {
      table.add({std::string(name), std::string(meaning)});
      list.push_back(json::object{{"column", name}, {"meaning", meaning}});
    }
    show_table(context, table, list);
    if (!context.options.json) context.out << kImportExample;
  } else if (const EventKind* event = event_kind_named(topic)) {
    Table table({"field", "value", "meaning"});
    for (const auto& [name, value, meaning] : fields_of(*event->type)) {
      table.add({name, value, meaning});
      list.push_back(json::object{{"field", name}, {"value", value}, {"help", meaning}});
    }
    show_table(context, table, list);
    if (!event->option->from().empty() && !context.options.json)
      context.out << "\nThe certificate is " << json_text(states_to_json(event->option->from())) << " before, and "
                  << json_text(states_to_json(event->option->to())) << " after.\n";
  } else {
    // app.help() would print the help of the running subcommand, `help`, so format the top-level help directly.
    context.out << app.get_formatter()->make_help(&app, app.get_name(), CLI::AppFormatMode::Normal);
  }
  return ExitCode::kOk;
}

}  // namespace

void add_help_commands(CLI::App& app, Context& context) {
  auto* completion =
      app.add_subcommand("completion", "Print a completion script, e.g. source <(kimberlite completion bash)");
  const auto shell = std::make_shared<std::string>();
  completion->add_option("SHELL", *shell, "bash, zsh or fish")
      ->required()
      ->check(CLI::IsMember({"bash", "zsh", "fish"}));
  completion->callback([&app, &context, shell] {
    context.action = [&app, &context, shell] {
      context.out << completion_script(app, *shell);
      return ExitCode::kOk;
    };
  });
  auto* help_command =
      app.add_subcommand("help", "Explain exit-codes, reasons, events, an event's fields, import, or a command");
  const auto words = std::make_shared<std::vector<std::string>>();
  const std::string topics =
      "exit-codes, reasons, events, import, the name of an event, such as cert.ship, or a command, such as ship";
  help_command->add_option("TOPIC", *words, topics);
  help_command->callback([&app, &context, words, topics] {
    const std::string name = absl::StrJoin(*words, " ");
    const bool known = name.empty() || name == "exit-codes" || name == "reasons" || name == "events" ||
                       event_kind_named(name) != nullptr || command_named(app, name) != nullptr;
    if (!known) throw CLI::ValidationError("TOPIC", "\"" + name + "\" is none of " + topics);
    context.action = [&app, &context, name] { return help(context, app, name); };
  });
}

}  // namespace kimberlite::cli

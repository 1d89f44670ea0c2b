// The command `import`, which submits the events in a file. An interrupted import can be run again.
#include <absl/strings/str_join.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "cli/commands/commands.h"
#include "cli/commands/import_run.h"
#include "cli/event/confirmation.h"
#include "cli/home/files.h"
#include "cli/import/import_options.h"
#include "cli/import/line_completion.h"
#include "cli/import/office_records.h"
#include "cli/import/register_layouts.h"
#include "cli/import/review/register_report.h"
#include "cli/nodes/any_node.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "node/prepare/consequences.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/rows/row_planner.h"
#include "proto/base/printable.h"
#include "proto/base/whole_number.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/error_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {

namespace {

/// Parses the value of --lines ("A..B", "A.." or "..B") into `options`.
Result<void> parse_line_range(const std::string& text, ImportOptions& options) {
  if (text.empty()) return {};
  const std::size_t dots = text.find("..");
  const auto number = [](const std::string& digits, std::uint64_t otherwise) -> std::optional<std::uint64_t> {
    return digits.empty() ? otherwise : parse_whole_number<std::uint64_t>(digits);
  };
  const auto first = dots == std::string::npos ? std::nullopt : number(text.substr(0, dots), 1);
  const auto last = dots == std::string::npos ? std::nullopt : number(text.substr(dots + 2), UINT64_MAX);
  if (!first || !last || *first > *last)
    return fail(Reason::BAD_REQUEST, "--lines", "\"" + text + "\" is not a valid range of lines",
                "Use FIRST..LAST, FIRST.. or ..LAST, such as 10..20.");
  options.first_line = *first;
  options.last_line = *last;
  return {};
}

/// Returns the error for a value of --despite, or "" if it is the code of a concern.
std::string check_concern_code(const std::string& code) {
  std::set<std::string> codes;
  for (const facts::ConcernKind& kind : facts::concern_kinds()) codes.emplace(kind.code);
  for (const std::string_view name : prepare::stopping_findings()) codes.emplace(name);
  for (const std::string_view name :
       {prepare::kPossibleEdit, prepare::kWithdrawn, registers::kEmptyDate, registers::kAlarmingRemark})
    codes.emplace(name);
  if (codes.contains(code)) return "";
  return "\"" + printable(code) +
         "\" is not the code of a concern. Use the code that the stopped row names: " + absl::StrJoin(codes, ", ");
}

registers::ReadingOptions reading_options(const Context& context, const ImportArguments& arguments,
                                          std::string_view bytes) {
  using registers::ImportFormat;
  registers::ReadingOptions options{.format = arguments.format.empty()    ? registers::format_of(arguments.file, bytes)
                                              : arguments.format == "csv" ? ImportFormat::kSheet
                                                                          : ImportFormat::kNdjson,
                                    .source = {arguments.file, arguments.encoding, arguments.sheet},
                                    .event = arguments.event,
                                    .party = arguments.options.default_actor};
  options.despite.insert(arguments.options.despite.begin(), arguments.options.despite.end());
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return options;
  options.participants = participant_names(*genesis);
  options.rules_version = std::max(genesis->genesis->rules(), kFirstRulesVersion);
  // If the home folder has keys of only one party, that party is the default signer.
  const auto parties = Wallet(std::filesystem::path(context.options.home) / "keys").parties();
  if (options.party.empty() && parties.size() == 1) options.party = parties.front();
  options.signers.insert(parties.begin(), parties.end());
  return options;
}

/// Replaces the genesis document's rules version in `reading` with the network's current one, if that can change how
/// the file is read. Returns the error if no node responds.
std::optional<Error> update_rules_version(const Context& context, registers::ReadingOptions& reading) {
  if (reading.format != registers::ImportFormat::kSheet || reading.rules_version >= kNewestRulesVersion)
    return std::nullopt;
  const auto config = load_client_config(context.options);
  if (!config) return std::nullopt;
  const auto status = call_any_node(*config, context.timeout_ms(), [](NodeClient& node) { return node.status(); });
  if (status) reading.rules_version = status->rules();
  // The versions after this one read a register's usual columns alike.
  if (!status && !has_feature(reading.rules_version, RulesFeature::kOriginSets)) return status.error();
  return std::nullopt;
}

Error open_questions_error(const std::string& place) {
  return {Reason::BAD_REQUEST, place,
          "nothing was sent, because parts of the file are ambiguous or would not be imported",
          "Answer the questions above, then run the same command again. Add --check to see what will be signed."};
}

boost::json::object questions_to_json(const registers::SheetReading& reading, const Error& error) {
  boost::json::array questions;
  for (const registers::Question& question : reading.questions) questions.emplace_back(registers::to_json(question));
  boost::json::object failure = error_to_json(error);
  failure.insert({{"outcome", "error"}, {"exit_code", static_cast<int>(ExitCode::kUsage)}, {"questions", questions}});
  return failure;
}

/// Returns true if every blocking question only asks whether to ignore a column. The rows can then be checked already.
bool only_asks_to_dismiss(const registers::SheetReading& reading) {
  return std::ranges::all_of(reading.questions, [](const registers::Question& question) {
    return !question.blocking || (question.part == "columns" && question.why.ends_with("_column"));
  });
}

/// Prints how a spreadsheet was interpreted, before anything is signed. Fails with BAD_REQUEST if the user must first
/// answer a question or review a new column layout, or if all rows are skipped. `place` is the file that the error
/// names.
Result<void> show_reading(const Context& context, const ImportArguments& arguments, const LoadedImport& prepared,
                          RegisterLayouts& layouts, const std::string& place) {
  const registers::SheetReading& reading = *prepared.file.reading;
  if (!reading.is_reviewed) print_columns(reading, context.err);
  print_summary(reading, context.err);
  // The workbook of an office that only imports has nothing to issue.
  const bool lacks_rows = prepared.file.lines.empty() && !reading.is_download && !reading.has_blocking_questions();
  if (lacks_rows || (!arguments.check_only && !reading.is_reviewed && only_asks_to_dismiss(reading)))
    preview_import(context, arguments, prepared);
  print_questions(reading, layouts.file(), context.err);
  TRY(layouts.save(reading));
  if (lacks_rows)
    return fail(Reason::BAD_REQUEST, "file", "the file has no rows to import, because all are skipped",
                "Check that it is the right file.");
  if (arguments.check_only && !context.options.json && only_asks_to_dismiss(reading)) return {};
  if (reading.has_blocking_questions()) return std::unexpected(open_questions_error(place));
  if (arguments.check_only || reading.is_reviewed) return {};
  if (!context.options.json && arguments.file != kStandardInput && can_ask(context))
    return confirm_sending(context) ? Result<void>()
                                    : fail(Reason::BAD_REQUEST, place, "you did not confirm, so nothing was sent",
                                           "To import the file, run the command again.");
  return fail(Reason::BAD_REQUEST, place, "nothing was sent, because the register's column layout is new",
              "Review the interpretation of the columns above, correct it in this file if necessary, then run the same "
              "command again.");
}

/// Returns the one reason for all late rows. If the option gives none, asks at the terminal, once.
std::string late_cause_for(const Context& context, ImportArguments& arguments) {
  if (arguments.late_cause) return *arguments.late_cause;
  std::string& cause = arguments.late_cause.emplace();
  if (arguments.check_only || context.options.json || arguments.file == kStandardInput || !on_terminal()) return cause;
  context.err << "\nSome new rows are entered late. Their reason goes on the ledger, so it must name no company or "
                 "price.\nReason for late entry (empty to leave those rows out): "
              << std::flush;
  std::getline(std::cin, cause);
  return cause = trimmed(cause);
}

CommandResult import_file(const Context& context, ImportArguments& arguments) {
  arguments.options.late_cause = [&] { return late_cause_for(context, arguments); };
  if (arguments.template_only) return write_template(context, arguments.file);
  TRY(parse_line_range(arguments.lines, arguments.options));
  std::error_code status;
  if (!arguments.failed.empty() && std::filesystem::exists(arguments.failed, status)) {
    return context.report(Error{Reason::BAD_REQUEST, arguments.failed, "this file already exists",
                                "Choose another file name for --failed."});
  }
  auto bytes = arguments.file == kStandardInput ? read_standard_input() : read_file(arguments.file);
  if (!bytes) return context.report(bytes.error(), ExitCode::kUsage);
  RegisterLayouts layouts(context);
  registers::ReadingOptions reading = reading_options(context, arguments, *bytes);
  std::optional<Error> status_error = update_rules_version(context, reading);
  if (!status_error) add_office_lookups(context.options, reading);
  reading.saved = [&layouts](const std::string& layout) { return layouts.load(layout); };
  auto file = registers::read_import(*bytes, reading);
  if (!file) return context.report(file.error(), ExitCode::kUsage);
  for (const std::string& notice : file->notices) context.err << notice << '\n';
  const std::string place = layouts.file().empty() ? arguments.file : layouts.file().string();
  const bool has_open_questions = file->reading && file->reading->has_blocking_questions();
  LoadedImport prepared{*std::move(file), *std::move(bytes), std::move(reading), std::move(status_error)};
  if (prepared.file.reading) {
    const Result<void> understood = show_reading(context, arguments, prepared, layouts, place);
    if (!understood) {
      context.print(questions_to_json(*prepared.file.reading, understood.error()), "");
      return context.report(understood.error(), ExitCode::kUsage);
    }
  }
  if (!arguments.check_only) return send_import(context, arguments, prepared);
  const ExitCode checked = check_import(context, arguments, prepared);
  return has_open_questions ? context.report(open_questions_error(place), ExitCode::kUsage) : checked;
}

}  // namespace

void add_import_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand(
      "import", "Submit the events in a spreadsheet, CSV or NDJSON file, skipping any that were already imported");
  const auto arguments = std::make_shared<ImportArguments>();
  command
      ->add_option("FILE", arguments->file,
                   "Workbook (.xlsx, .ods), CSV or NDJSON file with one event per line, or - for standard input")
      ->required();
  command
      ->add_option("--format", arguments->format, "File format (default: detected from the file's name and contents)")
      ->check(CLI::IsMember({"ndjson", "csv"}));
  command
      ->add_option("--encoding", arguments->encoding,
                   "Character encoding of the file, such as windows-1252 (default: UTF-8, or UTF-16 if detected)")
      ->type_name("NAME");
  command
      ->add_option("--event", arguments->event,
                   "Event to submit for each row of a register, such as cert.ship (default: inferred from the columns)")
      ->check([](const std::string& name) {
        return event_kind_named(name) != nullptr
                   ? ""
                   : "unknown event \"" + name + "\"; `kimberlite help events` lists all events";
      })
      ->type_name("EVENT");
  command
      ->add_option("--sheet", arguments->sheet,
                   "Sheet of the workbook to import (default: the sheet that contains a table)")
      ->type_name("NAME");
  command->add_option("--lines", arguments->lines, "Import only this range of lines, such as 10..20")
      ->type_name("A..B");
  command->add_flag(
      "--check", arguments->check_only,
      "Show what would be signed, and whether the ledger would accept each line, without submitting anything");
  command->add_flag("--template", arguments->template_only,
                    "Write an empty certificate register to FILE, for you to fill in with a spreadsheet program");
  command
      ->add_option("--failed", arguments->failed,
                   "Save the failed lines and their errors in this file, so that you can correct and import them")
      ->type_name("FILE");
  command
      ->add_option("--as", arguments->options.default_actor,
                   "Party that signs the lines that have no value in the actor column")
      ->type_name("CODE");
  command
      ->add_option("--despite", arguments->options.despite,
                   "Send the rows that this concern stops, such as duplicate_reported; separate several with commas")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(check_concern_code)
      ->type_name("CODE");
  command
      ->add_option("--late-cause", arguments->late_cause,
                   "Reason for late entry, which is recorded only with the rows whose dates need one")
      ->type_name("REASON");
  command->add_option("--pace", arguments->options.pace, "Maximum number of lines to submit per second")
      ->check([](const std::string& text) { return check_whole_number(text, 1); })
      ->type_name("N");
  command->footer(
      "Run `kimberlite help import` for a description of the columns. A sheet without an \"event\" column is read as a "
      "register (an office's own spreadsheet, with one row per certificate), as write-offs or as statistics. The first "
      "time that you "
      "import such a sheet, the command proposes a meaning for each column, and saves that layout in imports/ in the "
      "home folder. It asks about any column, note or sheet that it would not import, and you answer in that "
      "file.\nA line is left out if it would release goods that are stopped or on hold, unless --despite names that "
      "concern. Such lines "
      "and the lines that fail are listed, and the exit code is 6.\nYou can import a file again and again, on any "
      "computer. Only new rows are signed. A changed row is listed beside the ledger's entry. A new row that may be an "
      "edit of an entry which the file lacks is left out, unless you add --despite possible_edit. A cancelled or "
      "blanked row whose entry still counts gives exit code 6, unless you add --despite withdrawn. --despite "
      "empty_date and alarming_remark skip the questions about a column without any date and about alarming "
      "words in ignored columns. The "
      "signed events and their results are recorded in imports/.\nIf "
      "a participant requires the importer's acknowledgement before it confirms a receipt, the acknowledgement is "
      "submitted first, if the trader's key is in the home folder. It does not confirm intact seals. On a test network "
      "with a simulated clock, the command advances the clock to each line's time "
      "(column t) before it submits the line.\nFor testing, a line can state its expected result in the columns expect "
      "(accepted or refused) and "
      "reason. Such a line fails if its result differs. It is skipped if its event is unknown or its signing key is "
      "not in the home folder, so that several parties can share one file.\nIf the network has confidential values, "
      "each price is encrypted before its event is signed. The unpublished texts of a review are saved in "
      "imports/reviews/, and only their digests are submitted.");
  context.on_run(*command, [&context, arguments] { return import_file(context, *arguments); });
}

}  // namespace kimberlite::cli

// The command `import`, which submits the events in a file. An interrupted import can be run again.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "cli/commands/commands.h"
#include "cli/event/confirmation.h"
#include "cli/event/event_verbs.h"
#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "cli/home/token_key.h"
#include "cli/import/admission_keys.h"
#include "cli/import/dry_run_ledger.h"
#include "cli/import/earlier_versions.h"
#include "cli/import/import_check.h"
#include "cli/import/import_progress.h"
#include "cli/import/importer.h"
#include "cli/import/line_completion.h"
#include "cli/import/register_layouts.h"
#include "cli/import/register_report.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/trader_messages.h"
#include "cli/nodes/value_reader.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/table.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/registers/assigned_ids.h"
#include "node/registers/failed_rows.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {

namespace {

struct ImportArguments {
  std::string file;
  std::string format;
  std::string encoding;
  std::string sheet;
  std::string event;
  std::string lines;
  std::string failed;
  bool check_only = false;
  bool template_only = false;
  ImportOptions options;
};

/// Parses the value of --lines ("A..B", "A.." or "..B") into `options`.
Result<void> parse_line_range(const std::string& text, ImportOptions& options) {
  if (text.empty()) return {};
  const std::size_t dots = text.find("..");
  const auto number = [](const std::string& digits, std::uint64_t otherwise) -> std::optional<std::uint64_t> {
    if (digits.empty()) return otherwise;
    if (digits.size() > 18 || digits.find_first_not_of("0123456789") != std::string::npos) return std::nullopt;
    return std::stoull(digits);
  };
  const auto first = dots == std::string::npos ? std::nullopt : number(text.substr(0, dots), 1);
  const auto last = dots == std::string::npos ? std::nullopt : number(text.substr(dots + 2), UINT64_MAX);
  if (!first || !last || *first > *last)
    return fail(Reason::BAD_REQUEST, "--lines",
                "\"" + text + "\" is not a valid range of lines. Use FIRST..LAST, FIRST.. or ..LAST, such as 10..20.");
  options.first_line = *first;
  options.last_line = *last;
  return {};
}

/// Returns the error for a value of --despite, or "" if it is the code of a concern.
std::string check_concern_code(const std::string& code) {
  if (guidance::concern_kind(code) != nullptr) return "";
  std::string codes;
  for (const guidance::ConcernKind& kind : guidance::concern_kinds())
    codes.append(codes.empty() ? "" : ", ").append(kind.code);
  return "\"" + printable(code) + "\" is not the code of a concern. Use the code that the stopped row names: " + codes;
}

/// Returns the names in quotes, separated by commas: "a", "b".
template <typename Names>
std::string quoted_list(const Names& names) {
  std::string list;
  for (const std::string& name : names) list += (list.empty() ? "\"" : ", \"") + name + "\"";
  return list;
}

/// Prints how many events were already imported from earlier versions of the file.
void print_carried_over(const Context& context, const CarriedOver& carried_over) {
  context.err << "An earlier version of this file was imported as " << quoted_list(carried_over.files)
              << ". Events skipped because they are already on the ledger: " << format_count(carried_over.events)
              << ".\n";
}

std::uint64_t selected_lines(const ImportFile& file, const ImportOptions& options) {
  return static_cast<std::uint64_t>(
      std::count_if(file.lines.begin(), file.lines.end(), [&](const registers::ImportLine& line) {
        return line.number >= options.first_line && line.number <= options.last_line;
      }));
}

std::filesystem::path keys_folder(const Context& context) {
  return std::filesystem::path(context.options.home) / "keys";
}

/// Opens the journal that records which of the file's lines were submitted. For --check it is read-only. Lines that
/// were accepted from an earlier version of the file are marked as accepted in it.
Result<ImportJournal> open_journal(const Context& context, const ImportArguments& arguments, const ImportFile& file,
                                   const GenesisDocument& genesis) {
  const std::string name =
      arguments.file == kStandardInput ? "standard input" : std::filesystem::path(arguments.file).filename().string();
  const auto path = ImportJournal::path_of(imports_folder(context), name, file.digest, genesis.chain_id);
  auto journal = arguments.check_only ? ImportJournal::open_read_only(path, file.digest, genesis.chain_id)
                                      : ImportJournal::open(path, file.digest, genesis.chain_id);
  if (!journal) return journal;
  if (const std::string known = ImportJournal::file_name_of(path); known != name)
    context.err << "This file was imported before as \"" << known
                << "\". Skipping the events that are already on the ledger.\n";
  std::optional<ReviewTexts> reviews;
  if (has_confidential_values(genesis)) {
    TRY(journal->make_private());
    reviews.emplace(imported_reviews_folder(context.options.home), false);
  }
  TRY_ASSIGN(const auto before,
             carry_over_accepted(*journal, file, arguments.options.default_actor, genesis.chain_id, reviews));
  if (before.events > 0) print_carried_over(context, before);
  return journal;
}

/// An import file in parsed and raw form, with the options that were used to parse it.
struct LoadedImport {
  ImportFile file;
  std::string bytes;
  registers::ReadingOptions reading;
  std::optional<Error> status_error;  ///< why no node reported the rules version that a sheet is read with
};

/// Returns the status of a node, and stores that node's address in `responding_node` if it is not null. Does not wait
/// again for nodes that did not respond when the file was read.
Result<v1::GetStatusResponse> status_for(const Context& context, const ClientConfig& config,
                                         const LoadedImport& prepared,
                                         std::optional<NodeAddress>* responding_node = nullptr) {
  if (prepared.status_error) return std::unexpected(*prepared.status_error);
  return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) {
    if (responding_node != nullptr) *responding_node = node.address();
    return node.status();
  });
}

std::string failed_lines(const LoadedImport& prepared, const std::vector<LineResult>& failed) {
  std::vector<registers::Problem> problems;
  for (const LineResult& result : failed)
    problems.push_back({result.line, result.reason + (result.reason.empty() ? "" : " ") + result.text()});
  return registers::failed_rows(prepared.bytes, prepared.reading, prepared.file, problems);
}

/// Writes the failed lines to the file that --failed names. If --failed was not given, suggests that option to the
/// user.
ExitCode save_failed(const Context& context, const ImportArguments& arguments, const LoadedImport& prepared,
                     const std::vector<LineResult>& failed) {
  if (arguments.failed.empty()) {
    if (!failed.empty() && !context.options.json)
      context.err
          << "Add --failed FILE to save the failed lines and their errors in a file that you can correct and import.\n";
    return ExitCode::kOk;
  }
  if (failed.empty()) {
    context.err << "No lines failed, so " << arguments.failed << " was not written.\n";
    return ExitCode::kOk;
  }
  const auto genesis = load_home_genesis(context.options);
  const mode_t mode = genesis && has_confidential_values(*genesis) ? kSecretMode : kPublicMode;
  if (auto written = write_new_file(arguments.failed, failed_lines(prepared, failed), mode); !written)
    return context.report(written.error());
  context.err << "Wrote the failed lines and their errors to " << arguments.failed
              << ". Correct that file, then import it.\n";
  return ExitCode::kOk;
}

ExitCode print_check_result(const Context& context, const ImportArguments& arguments, const LoadedImport& prepared,
                            const ImportCheck& check) {
  if (context.options.json)
    context.out << check.to_json() << '\n';
  else
    check.print(context.out);
  const ExitCode saved = save_failed(context, arguments, prepared, check.faults);
  return check.faults.empty() ? saved : ExitCode::kUsage;
}

/// Runs a reduced --check when the lines cannot be dry-run against the ledger, for the reason `why`. Checks each line's
/// format. If the home folder has a genesis document, also checks that the signing key is available.
ExitCode check_without_ledger(const Context& context, const ImportArguments& arguments, LoadedImport& prepared,
                              const Result<GenesisDocument>& genesis, const std::string& why) {
  context.err << "Checking only the format of the lines, because they cannot be checked against the ledger: " << why
              << '\n';
  Wallet wallet(keys_folder(context));
  std::optional<SignerChoice> choice;
  if (genesis) choice.emplace(wallet, *genesis);
  const ImportCheck checked = check_lines_offline(prepared.file, arguments.options, choice ? &*choice : nullptr);
  if (const auto pin = check_no_pin_rejected(); !pin) return context.report(pin.error());
  return print_check_result(context, arguments, prepared, checked);
}

struct ImportOutcome {
  ImportReport report;
  std::optional<Error> stopped_by;
};

/// Returns `options` with two callbacks that print to standard error:
/// - When the import fills a ledger record's digest into an event, the first prints that record, so that the user sees
///   what is signed.
/// - The second warns if an event would leave the network without a quorum.
ImportOptions with_notices(ImportOptions options, const Context& context, const ClientConfig& config) {
  options.on_filled_digest = [&context](std::uint64_t line, const v1::Event& event, const RemoteState::Fetch& read) {
    const auto referenced = records_referenced_by(event, read);
    if (!referenced)
      context.err << "warning: line " << line << ": " << printable(referenced.error().to_string()) << '\n';
    if (!referenced || context.options.json) return;
    for (const ReferencedRecord& record : *referenced) {
      context.err << "Line " << line << " signs a digest of ";
      print_referenced_record(record, context.err);
    }
  };
  options.on_validator_change = [&context, &config](std::uint64_t line, const ValidatorChange& change) {
    const auto status = call_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); });
    if (const auto warning = status ? quorum_warning(change, *status) : std::nullopt)
      context.err << "warning: line " << line << ": " << *warning << '\n';
  };
  return options;
}

/// Adds to `options` what an import needs on a network with confidential values. Fails if the viewing keys cannot be
/// read.
Result<void> add_confidential_options(ImportOptions& options, const Context& context, const ClientConfig& config,
                                      const GenesisDocument& genesis, bool is_dry_run) {
  TRY_ASSIGN(auto created, ValueReader::create(context.options, config, &genesis));
  const auto values = std::make_shared<ValueReader>(std::move(created));
  const PartyOpener open = [values](const std::string& party, const v1::ConfidentialValue& value) {
    values->read_as_signer(party);
    return values->opener()(value);
  };
  const SeedFetcher fetch_seeds = [values](const std::string& party,
                                           std::span<const v1::CertificateRecord> certificates) {
    values->read_as_signer(party);
    for (const v1::CertificateRecord& certificate : certificates) values->prefetch_seeds(certificate);
    for (const v1::CertificateRecord& certificate : certificates) values->fetch_seeds(certificate);
  };
  const RemoteState::Fetch prove = [&context, &config,
                                    &genesis](const std::string& key) -> Result<std::optional<std::string>> {
    auto record = fetch_proven_record(config, genesis, context.timeout_ms(), key);
    if (record) return std::move(record->value);
    if (!is_before_first_block(config, context.timeout_ms())) return std::unexpected(record.error());
    const StateChanges records = ledger::genesis_state(genesis);
    return records.contains(key) ? std::optional(records.at(key)) : std::nullopt;
  };
  options.confidential = {open, fetch_seeds, is_dry_run ? nullptr : prove, context.options.home, !is_dry_run};
  options.on_failed_follow_up = [&context](const PartyEvent& failed, const std::string& cause) {
    context.err << "warning: the import could not add the event " << event_name(failed.event) << " for " << failed.party
                << ": " << printable(cause) << "\nRemove the cause, and import the file again.\n";
  };
  return {};
}

void print_dropped_prices(const Context& context, const ImportFile& file, const ImportOptions& options) {
  for (const auto& [event, lines] : count_dropped_prices(file, options.first_line, options.last_line))
    context.err << "Prices are confidential on this network, so the value in US dollars is omitted from "
                << (event == "stats.trade" ? "the partner lines of " : "") << format_count(lines)
                << (lines == 1 ? " row" : " rows") << " of " << event << ".\n";
}

/// Prints how to upload the files of document.add lines, because an import sends only events.
void print_documents_notice(const Context& context, const ImportFile& file) {
  if (std::ranges::any_of(file.lines, [](const auto& line) { return line.action == kDocumentAddEvent; }))
    context.err << "An import uploads no files. For each row of document.add, run `kimberlite document add FILE` "
                   "afterwards with the row's audience, or the nodes report its file as missing.\n";
}

/// Imports the file through `backend`, which is either the real ledger or a dry run.
ImportOutcome run_import(const Context& context, const ImportArguments& arguments, ImportFile& file,
                         const GenesisDocument& genesis, LedgerBackend& backend, const ClientConfig& config,
                         ImportJournal& journal, TimeMs ledger_time) {
  Wallet wallet(keys_folder(context));
  const auto admitted = generate_admission_keys(file, arguments.options, wallet, !arguments.check_only);
  if (!admitted) return {{}, admitted.error()};
  if (*admitted > 0 && !arguments.check_only)
    context.err << "New participants in this file whose keys are now in the home folder: " << *admitted << '\n';
  ImportOptions options = with_notices(arguments.options, context, config);
  options.audience_of = [&](const Signer& signer) {
    return signers_audience(config, context.timeout_ms(), signer, genesis.chain_id);
  };
  if (has_confidential_values(genesis)) {
    if (auto added = add_confidential_options(options, context, config, genesis, arguments.check_only); !added)
      return {{}, added.error()};
    print_dropped_prices(context, file, options);
  }
  print_documents_notice(context, file);
  const guidance::TableLookup lookup = make_table_lookup(config);
  options.tables = lookup;
  Importer importer(genesis, wallet, backend, make_usual_figures_lookup(lookup), journal, ledger_time,
                    std::move(options));
  ImportReport report = [&] {
    ImportProgress progress(context, selected_lines(file, arguments.options), arguments.check_only);
    return importer.run(file, [&](std::uint64_t done) { progress.update(done); });
  }();
  if (report.confidential && report.confidential->hidden_texts > 0 && !arguments.check_only)
    context.err << "The texts of reviews stay off the ledger until their report is published. They are saved in "
                << imported_reviews_folder(context.options.home).string()
                << ", where a row of review.publish finds them. Keep those files.\n";
  return {std::move(report), importer.stopped_by()};
}

/// Runs --check: validates each line against the current ledger state plus the preceding lines, and sends nothing.
ExitCode check_import(const Context& context, ImportArguments& arguments, LoadedImport& prepared) {
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return check_without_ledger(context, arguments, prepared, genesis, genesis.error().to_string());
  complete_lines(prepared.file, *genesis, arguments.options.default_actor);
  const auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  std::optional<NodeAddress> responding_node;
  const auto status = status_for(context, *config, prepared, &responding_node);
  if (!status) return check_without_ledger(context, arguments, prepared, genesis, status.error().to_string());
  if (status->rules() > ledger::newest_supported_rules_version())
    return check_without_ledger(context, arguments, prepared, genesis,
                                "this program does not support the network's rules version. Upgrade kimberlite.");
  auto journal = open_journal(context, arguments, prepared.file, *genesis);
  if (!journal) return context.report(journal.error());
  registers::assign_ids(prepared.file, arguments.options.default_actor, status->rules(),
                        has_confidential_values(*genesis));
  NodeClient node(*responding_node, context.timeout_ms());
  DryRunLedger dry_run(node, *genesis, *status);
  arguments.options.pace = 0;
  ImportOutcome outcome = run_import(context, arguments, prepared.file, *genesis, dry_run, *config, *journal,
                                     TimeMs{status->ledger_time_ms()});
  if (outcome.stopped_by) return context.report(*outcome.stopped_by);
  return print_check_result(context, arguments, prepared, summarize_dry_run(std::move(outcome.report)));
}

ExitCode send_all(const Context& context, const ImportArguments& arguments, LoadedImport& prepared) {
  const auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return context.report(genesis.error(), ExitCode::kUsage);
  complete_lines(prepared.file, *genesis, arguments.options.default_actor);
  auto journal = open_journal(context, arguments, prepared.file, *genesis);
  if (!journal) return context.report(journal.error());
  const auto status = status_for(context, *config, prepared);
  if (!status) return context.report(status.error());
  registers::assign_ids(prepared.file, arguments.options.default_actor, status->rules(),
                        has_confidential_values(*genesis));
  Submitter submitter(*config, context.timeout_ms(), context.timeout_ms() * kSubmitTimeoutFactor, context.err);
  const ImportOutcome outcome = run_import(context, arguments, prepared.file, *genesis, submitter, *config, *journal,
                                           TimeMs{status->ledger_time_ms()});
  if (context.options.json)
    context.out << outcome.report.to_json() << '\n';
  else
    outcome.report.print(context.out);
  const ExitCode saved = save_failed(context, arguments, prepared, outcome.report.differing);
  if (outcome.stopped_by) context.report(*outcome.stopped_by);
  const ExitCode code = outcome.report.exit_code(outcome.stopped_by);
  return code == ExitCode::kOk ? saved : code;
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
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return options;
  options.participants = participant_names(*genesis);
  options.rules_version = std::max(genesis->genesis->rules(), kFirstRulesVersion);
  // If the home folder has keys of only one party, that party is the default signer.
  const auto parties = Wallet(keys_folder(context)).parties();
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
  if (!status) return status.error();
  reading.rules_version = status->rules();
  return std::nullopt;
}

Error open_questions_error(const std::string& place) {
  return {Reason::BAD_REQUEST, place,
          "nothing was sent, because parts of the file are ambiguous or would not be imported. Answer the questions "
          "above, then run the same command again."};
}

/// Returns true if every blocking question only asks whether to ignore a column. The rows can then be checked already.
bool only_asks_to_dismiss(const registers::SheetReading& reading) {
  return std::ranges::all_of(reading.questions, [](const registers::Question& question) {
    return !question.blocking || (question.part == "columns" && question.why.ends_with("_column"));
  });
}

/// Prints how a spreadsheet was interpreted, before anything is signed. Fails with BAD_REQUEST if the user must first
/// answer a question or review a new column layout. `place` is the file that the error names.
Result<void> show_reading(const Context& context, const ImportArguments& arguments, const ImportFile& file,
                          RegisterLayouts& layouts, const std::string& place) {
  const registers::SheetReading& reading = *file.reading;
  if (!reading.is_reviewed) print_columns(reading, context.err);
  print_summary(file, context.err);
  print_questions(reading, layouts.file(), context.err);
  TRY(layouts.save(reading));
  if (arguments.check_only && !context.options.json && only_asks_to_dismiss(reading)) return {};
  if (reading.has_blocking_questions()) return std::unexpected(open_questions_error(place));
  if (arguments.check_only || reading.is_reviewed) return {};
  if (on_terminal() && !context.options.json && arguments.file != kStandardInput)
    return confirm_sending(context)
               ? Result<void>()
               : fail(Reason::BAD_REQUEST, place,
                      "you did not confirm, so nothing was sent. To import the file, run the command again.");
  return fail(Reason::BAD_REQUEST, place,
              "nothing was sent, because the register's column layout is new. Review the interpretation of the columns "
              "above, correct it in this file if necessary, then run the same command again.");
}

ExitCode import_file(const Context& context, ImportArguments& arguments) {
  if (arguments.template_only) return write_template(context, arguments.file);
  if (auto lines = parse_line_range(arguments.lines, arguments.options); !lines) return context.report(lines.error());
  std::error_code status;
  if (!arguments.failed.empty() && std::filesystem::exists(arguments.failed, status)) {
    return context.report(Error{Reason::BAD_REQUEST, arguments.failed,
                                "this file already exists. Choose another file name for --failed."});
  }
  auto bytes = arguments.file == kStandardInput ? read_standard_input() : read_file(arguments.file);
  if (!bytes) return context.report(bytes.error(), ExitCode::kUsage);
  RegisterLayouts layouts(context);
  registers::ReadingOptions reading = reading_options(context, arguments, *bytes);
  std::optional<Error> status_error = update_rules_version(context, reading);
  reading.saved = [&layouts](const std::string& layout) { return layouts.load(layout); };
  auto file = registers::read_import(*bytes, reading);
  if (!file) return context.report(file.error(), ExitCode::kUsage);
  for (const std::string& notice : file->notices) context.err << notice << '\n';
  const std::string place = layouts.file().empty() ? arguments.file : layouts.file().string();
  if (file->reading) {
    if (auto understood = show_reading(context, arguments, *file, layouts, place); !understood)
      return context.report(understood.error(), ExitCode::kUsage);
  }
  const bool has_open_questions = file->reading && file->reading->has_blocking_questions();
  LoadedImport prepared{*std::move(file), *std::move(bytes), std::move(reading), std::move(status_error)};
  if (!arguments.check_only) return send_all(context, arguments, prepared);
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
  command->add_flag("--check", arguments->check_only,
                    "Check whether the ledger would accept each line, in order, without submitting anything");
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
  command->add_option("--pace", arguments->options.pace, "Maximum number of lines to submit per second")
      ->check([](const std::string& text) { return check_whole_number(text, 1); })
      ->type_name("N");
  command->footer(
      "Run `kimberlite help import` for a description of the columns. A sheet without an \"event\" column is read as a "
      "register (an office's own spreadsheet, with one row per certificate) or as statistics. The first time that you "
      "import such a sheet, the command proposes a meaning for each column, and saves that layout in imports/ in the "
      "home folder. It asks about any column, note or sheet that it would not import, and you answer in that "
      "file.\nA line is left out if a concern says to stop its goods, unless --despite names that concern. Such lines "
      "and the lines that fail are listed, and the exit code is 6. You "
      "can safely run the import again, even after correcting or renaming the file: it retries the failed lines and "
      "skips events that are already on the ledger. The signed events and their results are recorded in imports/.\nIf "
      "a participant requires the importer's acknowledgement before it confirms a receipt, the acknowledgement is "
      "submitted first, if the trader's key is in the home folder. It does not confirm intact seals. On a test network "
      "with a simulated clock, the command advances the clock to each line's time "
      "(column t) before it submits the line.\nFor testing, a line can state its expected result in the columns expect "
      "(accepted or refused) and "
      "reason. Such a line fails if its result differs. It is skipped if its event is unknown or its signing key is "
      "not in the home folder, so that several parties can share one file.\nIf the network has confidential values, "
      "each price is encrypted before its event is signed. The unpublished texts of a review are saved in "
      "imports/reviews/, and only their digests are submitted.");
  command->callback(
      [&context, arguments] { context.action = [&context, arguments] { return import_file(context, *arguments); }; });
}

}  // namespace kimberlite::cli

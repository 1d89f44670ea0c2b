#include "cli/commands/import_run.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstddef>
#include <filesystem>
#include <functional>
#include <iostream>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "cli/event/confirmation.h"
#include "cli/event/event_verbs.h"
#include "cli/event/referenced_records.h"
#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "cli/home/token_key.h"
#include "cli/import/admission_keys.h"
#include "cli/import/discarded_envelopes.h"
#include "cli/import/earlier_versions.h"
#include "cli/import/import_check.h"
#include "cli/import/import_progress.h"
#include "cli/import/importer.h"
#include "cli/import/line_completion.h"
#include "cli/import/office_records.h"
#include "cli/import/register_layouts.h"
#include "cli/import/review/review_text.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/trader_messages.h"
#include "cli/nodes/value_reader.h"
#include "cli/signing/dry_run_ledger.h"
#include "cli/terminal/context.h"
#include "cli/terminal/table.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/rows/row_planner.h"
#include "node/prepare/stock/allocation.h"
#include "node/registers/assigned_ids.h"
#include "node/registers/failed_rows.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::cli {
namespace {

/// A preview checks this many lines, so that it takes no noticeable time even for a huge file.
constexpr std::size_t kPreviewedLinesMax = 250;

std::uint64_t selected_lines(const ImportFile& file, const ImportOptions& options) {
  return static_cast<std::uint64_t>(
      std::ranges::count_if(file.lines, [&](const auto& line) { return options.selects(line.number); }));
}

std::filesystem::path keys_folder(const Context& context) {
  return std::filesystem::path(context.options.home) / "keys";
}

/// Opens the journal that records which of the file's lines were submitted. For --check it is read-only. Lines that
/// were accepted from an earlier version of the file are marked as accepted in it.
Result<ImportJournal> open_journal(const Context& context, const ClientConfig& config, const ImportArguments& arguments,
                                   const ImportFile& file, const GenesisDocument& genesis,
                                   std::uint32_t rules_version) {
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
  DiscardedEnvelopes discarded(config, genesis, context.timeout_ms());
  const FindDiscarded find_discarded = std::bind_front(&DiscardedEnvelopes::among, &discarded);
  TRY(journal->evict_discarded(find_discarded));
  TRY_ASSIGN(const auto before, carry_over_accepted(*journal, file, arguments.options.default_actor, genesis.chain_id,
                                                    rules_version, reviews, find_discarded));
  if (before.events > 0)
    context.err << "An earlier version of this file was imported as \"" << absl::StrJoin(before.files, "\", \"")
                << "\". Events skipped because they are already on the ledger: " << format_count(before.events)
                << ".\n";
  return journal;
}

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
  registers::Problems problems;
  for (const LineResult& result : failed)
    problems[result.line] = result.reason + (result.reason.empty() ? "" : " ") + result.text();
  return registers::failed_rows(prepared.bytes, prepared.reading, prepared.file, problems);
}

/// Writes the failed lines to the file that --failed names. If --failed was not given, suggests that option to the
/// user.
ExitCode save_failed(const Context& context, const ImportArguments& arguments, const LoadedImport& prepared,
                     std::vector<LineResult> failed) {
  // These differences show only in the whole file. In a file of its own, a possible edit would pass for a new row.
  std::erase_if(failed, [](const LineResult& row) {
    return std::ranges::count(row.advice.stops, prepare::kPossibleEdit) +
               std::ranges::count(row.advice.stops, prepare::kWithdrawn) >
           0;
  });
  if (arguments.failed.empty()) {
    if (!failed.empty() && !context.options.json)
      context.err
          << "Add --failed FILE to save the failed lines and their errors in a file that you can correct and import.\n";
    return ExitCode::kOk;
  }
  if (failed.empty()) {
    context.err << "No lines failed with an error to correct, so " << arguments.failed << " was not written.\n";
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

/// Runs a reduced --check when the lines cannot be dry-run against the ledger, for the reason `why`. Checks each line's
/// format. If the home folder has a genesis document, also checks that the signing key is available.
Result<ImportReport> check_without_ledger(const Context& context, const ImportArguments& arguments,
                                          LoadedImport& prepared, const Result<GenesisDocument>& genesis,
                                          const std::string& why) {
  context.err << "Checking only the format of the lines, because they cannot be checked against the ledger: " << why
              << '\n';
  Wallet wallet(keys_folder(context));
  std::optional<Signers> signers;
  if (genesis) signers.emplace(wallet, *genesis, nullptr);
  registers::assign_ids(prepared.file, arguments.options.default_actor, kFirstRulesVersion);
  std::set<std::string> unconnected;
  if (genesis)
    for (const auto& participant : genesis->genesis->participants())
      if (participant.unconnected()) unconnected.insert(participant.code());
  ImportReport checked =
      check_lines_offline(prepared.file, arguments.options, signers ? &*signers : nullptr, unconnected);
  TRY(check_no_pin_rejected());
  return checked;
}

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
  options.on_validator_change = [&context, &config](std::uint64_t line, const prepare::ValidatorChange& change) {
    const auto status = call_any_node(config, context.timeout_ms(), [](NodeClient& node) { return node.status(); });
    if (!status) return;
    if (const auto warning = prepare::quorum_warning(change, {status->away().begin(), status->away().end()}))
      context.err << "warning: line " << line << ": " << printable(warning->text) << '\n';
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
    values->fetch_seeds(certificates);
  };
  const RemoteState::Fetch prove = proven_records(config, genesis, context.timeout_ms());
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
                << (event == "stats.trade" ? "the partner lines of " : "") << format_rows(lines) << " of " << event
                << ".\n";
}

/// Prints how to upload the files of document.add lines, because an import sends only events.
void print_documents_notice(const Context& context, const ImportFile& file) {
  if (std::ranges::any_of(file.lines, [](const auto& line) { return line.action == kDocumentAddEvent; }))
    context.err << "An import uploads no files. For each row of document.add, run `kimberlite document add FILE` "
                   "afterwards with the row's audience, or the nodes report its file as missing.\n";
}

/// Imports the file through `backend`, which is either the real ledger or a dry run.
ImportReport run_import(const Context& context, const ImportArguments& arguments, ImportFile& file,
                        const GenesisDocument& genesis, LedgerBackend& backend, const ClientConfig& config,
                        ImportJournal& journal, const v1::GetStatusResponse& status) {
  registers::assign_ids(file, arguments.options.default_actor, status.rules(), has_confidential_values(genesis));
  Wallet wallet(keys_folder(context));
  const auto admitted = generate_admission_keys(file, arguments.options, wallet, !arguments.check_only);
  if (!admitted) return {.stopped_by = admitted.error()};
  if (*admitted > 0 && !arguments.check_only)
    context.err << "New participants in this file whose keys are now in the home folder: " << *admitted << '\n';
  ImportOptions options = with_notices(arguments.options, context, config);
  options.audience_of = [&](const Signer& signer) {
    return signers_audience(config, context.timeout_ms(), signer, genesis.chain_id);
  };
  options.name_warnings = compare_consignees(context.options, file, options);
  if (has_confidential_values(genesis)) {
    if (auto added = add_confidential_options(options, context, config, genesis, arguments.check_only); !added)
      return {.stopped_by = added.error()};
    print_dropped_prices(context, file, options);
  }
  print_documents_notice(context, file);
  std::optional<bool> takes_imports;  // The answer about a producer's own stones holds for the whole file.
  if (!arguments.check_only)
    options.ask = [&](const LineResult& row, const prepare::EventWarning& warning) {
      const bool is_asked_once = warning.name == prepare::kOwnProduction;
      if (is_asked_once && takes_imports) return *takes_imports;
      context.err << "warning: before sending line " << row.line
                  << (row.subject.empty() ? "" : " (" + printable(row.subject) + ")") << ": " << printable(warning.text)
                  << '\n';
      const bool sends =
          context.options.json || arguments.file == kStandardInput || !can_ask(context) || confirm_sending(context);
      if (is_asked_once) takes_imports = sends;
      return sends;
    };
  options.lookups = make_lookups(config, context.timeout_ms(), status.final_height());
  ImportReport report = [&] {
    ImportProgress progress(context, selected_lines(file, arguments.options), arguments.check_only);
    return import_lines({genesis, wallet, backend, journal, TimeMs{status.ledger_time_ms()}, std::move(options)}, file,
                        [&](std::uint64_t done) { progress.update(done); });
  }();
  for (const std::string& notice : report.notices) context.err << printable(notice) << '\n';
  if (report.allocated > 0)
    context.err << "Rows without sources: " << format_count(report.allocated)
                << ". They take the oldest lots of their origins, and are marked as allocated, not tracked.\n";
  if (report.confidential && report.confidential->hidden_texts > 0 && !arguments.check_only)
    context.err << "The texts of reviews stay off the ledger until their report is published. They are saved in "
                << imported_reviews_folder(context.options.home).string()
                << ", where a row of review.publish finds them. Keep those files.\n";
  return report;
}

Result<ImportReport> run_check(const Context& context, ImportArguments arguments, LoadedImport& prepared) {
  const bool shows_many = arguments.check_only && (context.options.json || !arguments.lines.empty());
  arguments.options.reviewed_rows = shows_many ? kReviewedRowsMax : kReviewedRowsDefault;
  arguments.check_only = true;
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return check_without_ledger(context, arguments, prepared, genesis, genesis.error().to_string());
  complete_lines(prepared.file, *genesis, arguments.options.default_actor, context.options.home);
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  std::optional<NodeAddress> responding_node;
  const auto status = status_for(context, config, prepared, &responding_node);
  if (!status) return check_without_ledger(context, arguments, prepared, genesis, status.error().to_string());
  if (status->rules() > ledger::newest_supported_rules_version())
    return check_without_ledger(context, arguments, prepared, genesis,
                                "this program does not support the network's rules version. Upgrade kimberlite.");
  TRY_ASSIGN(auto journal, open_journal(context, config, arguments, prepared.file, *genesis, status->rules()));
  NodeClient node(*responding_node, context.timeout_ms());
  DryRunLedger dry_run(node, *genesis, *status);
  arguments.options.pace = 0;
  ImportReport outcome = run_import(context, arguments, prepared.file, *genesis, dry_run, config, journal, *status);
  if (outcome.stopped_by) return std::unexpected(*outcome.stopped_by);
  return as_check(std::move(outcome));
}

}  // namespace

ExitCode check_import(const Context& context, const ImportArguments& arguments, LoadedImport& prepared) {
  const auto check = run_check(context, arguments, prepared);
  if (!check) return context.report(check.error());
  if (context.options.json) {
    context.out << check_to_json(*check) << '\n';
  } else {
    print_signing_review(check->review, context.err);
    print_check(*check, context.out);
  }
  const ExitCode saved = save_failed(context, arguments, prepared, check->differing);
  return check->differing.empty() ? saved : ExitCode::kUsage;
}

void preview_import(const Context& context, const ImportArguments& arguments, const LoadedImport& prepared) {
  LoadedImport sample{.file = prepared.file, .status_error = prepared.status_error};
  // A check changes the events, which the lines would otherwise share.
  for (auto* lines : {&sample.file.lines, &sample.file.reading.value().withdrawn})
    for (registers::ImportLine& line : *lines)
      if (line.event) line.event = std::make_shared<v1::Event>(*line.event);
  ImportArguments first_lines = arguments;
  ImportOptions& options = first_lines.options;
  if (options.last_line - options.first_line >= kPreviewedLinesMax)
    options.last_line = options.first_line + kPreviewedLinesMax - 1;
  const bool is_whole = selected_lines(sample.file, options) == selected_lines(sample.file, arguments.options);
  auto check = run_check(context, first_lines, sample);
  if (!check) {
    context.err << "warning: the events to sign cannot be shown: " << printable(check.error().to_string()) << '\n';
    return;
  }
  if (!is_whole) check->review.omit(options.last_line + 1);
  print_signing_review(check->review, context.err);
  if (!is_whole) context.err << "Up to line " << options.last_line << ":\n";
  print_check(*check, context.err);
}

CommandResult send_import(const Context& context, const ImportArguments& arguments, LoadedImport& prepared) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto genesis, as_usage_error(load_home_genesis(context.options)));
  complete_lines(prepared.file, genesis, arguments.options.default_actor, context.options.home);
  TRY_ASSIGN(const auto status, status_for(context, config, prepared));
  TRY_ASSIGN(auto journal, open_journal(context, config, arguments, prepared.file, genesis, status.rules()));
  Submitter submitter(config, context.timeout_ms(), context.timeout_ms() * kSubmitTimeoutFactor, context.err);
  ImportedNames names;
  ImportArguments sending = arguments;
  sending.options.on_certificate_known = [&names](const registers::ImportLine& line, const std::string& party) {
    names.add(line, party);
  };
  const ImportReport outcome = run_import(context, sending, prepared.file, genesis, submitter, config, journal, status);
  const NamesReport stored = names.store(context.options, prepared.file);
  if (context.options.json) {
    boost::json::object report = outcome.to_json();
    stored.add_to(report);
    context.out << report << '\n';
  } else {
    outcome.print(context.out);
    stored.print(context.out);
  }
  const ExitCode saved = save_failed(context, arguments, prepared, outcome.differing);
  if (outcome.stopped_by) context.report(*outcome.stopped_by);
  const ExitCode code = outcome.exit_code();
  if (code != ExitCode::kOk) return code;
  return stored.has_failures() ? ExitCode::kVerdictsDiffer : saved;
}

}  // namespace kimberlite::cli

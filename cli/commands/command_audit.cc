// The commands `audit` and `mirror`, which verify or copy a whole log from a node or a folder, and `log-keys` and
// `log-policy`, which print what other transparency-log clients need to follow the log.
#include <absl/strings/str_join.h>

#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "cli/audit/audit.h"
#include "cli/audit/mirror.h"
#include "cli/audit/table_file.h"
#include "cli/commands/commands.h"
#include "cli/documents/document_audit.h"
#include "cli/documents/document_transfer.h"
#include "cli/home/access_key.h"
#include "cli/home/home.h"
#include "cli/home/viewing_keys.h"
#include "cli/nodes/failover.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/value_reader.h"
#include "cli/proofs/log_comparison.h"
#include "cli/recovery/recovery_report.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/progress.h"
#include "cli/terminal/table.h"
#include "cli/witness/fork_file.h"
#include "cli/witness/log_location.h"
#include "cli/witness/signed_log.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/confidential/genesis_setting.h"
#include "proto/crypto/frequent_signer.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

struct AuditOptions : LogLocation {
  std::string sqlite;
  std::string keep;
  std::string out;
  bool libsodium_only{};
  bool documents{};
};

/// Returns the keys and seeds with which --sqlite decrypts values, or null if there are none. They are those of the
/// participant in --read-as, or else of every participant that has a subfolder in the folder of viewing keys.
Result<std::shared_ptr<const Keyring>> keyring_for_tables(const GlobalOptions& options,
                                                          const GenesisDocument& genesis) {
  if (!has_confidential_values(genesis)) return nullptr;
  TRY_ASSIGN(auto keyring, load_keyring(options, genesis.chain_id));
  const std::filesystem::path folder =
      options.viewing_keys.empty() ? home_viewing_keys(options.home) : std::filesystem::path(options.viewing_keys);
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    const bool is_reader = options.read_as.empty() || entry->path().filename() == options.read_as;
    if (std::error_code ignored; is_reader && entry->is_directory(ignored)) TRY(keyring.add_folder(entry->path()));
  }
  if (keyring.empty()) return nullptr;
  return std::make_shared<const Keyring>(std::move(keyring));
}

/// Returns the node whose files --documents checks: the one that --http names, or the first configured node that
/// responds.
Result<NodeAddress> node_for_documents(const Context& context, const GenesisDocument& genesis) {
  TRY_ASSIGN(const auto key, load_document_access_key(context.options, genesis));
  if (!context.options.http.empty())
    return NodeAddress{"node", "", context.options.http, tls_for_log(context.options, context.options.http), key};
  const auto config = load_client_config(context.options, false);
  if (!config)
    return fail(config.error().reason, "--documents",
                "a copy of the log has no documents, and no node is configured. Name a node with --http. (" +
                    config.error().without_remedy() + ")");
  TRY_ASSIGN(const auto nodes, http_nodes(*config));
  const auto probe = [&](const NodeAddress& node) -> Result<NodeAddress> {
    TRY(HttpGet(node.http, context.timeout_ms(), {}, node.tls).get("/v1/status"));
    return node;
  };
  NodeAddress node = try_nodes<NodeAddress>(nodes, {.kind = {NodePort::kHttp, context.timeout_ms()},
                                                    .call = probe,
                                                    .rank = [](const auto& result) { return result ? kDefinite : 1; }})
                         .value_or(nodes.front());
  node.access_key = key;
  return node;
}

/// Returns a callback that appends each document of the audited state to `documents`.
DiskMap::RecordVisitor document_collector(std::vector<v1::DocumentRecord>& documents) {
  return [&documents, prefix = ledger::key_of<v1::DocumentRecord>()](std::string_view key, std::string_view value) {
    if (key.starts_with(prefix)) documents.emplace_back().ParseFromArray(value.data(), static_cast<int>(value.size()));
  };
}

json::object finding_to_json(const Finding& finding) {
  return {{"reason", reason_name(finding.reason)}, {"link", finding.link},   {"place", finding.place},
          {"expected", finding.expected},          {"found", finding.found}, {"cause", finding.cause}};
}

void print_json(const Context& context, const GenesisDocument& genesis, const AuditReport& report,
                const std::string& source, double seconds, const std::optional<DocumentAudit>& documents) {
  json::array findings;
  for (const auto& finding : report.findings) findings.push_back(finding_to_json(finding));
  json::object summary{{"verified", report.finding_count == 0},
                       {"network_name", genesis.genesis->network_name()},
                       {"chain_id", genesis.chain_id.hex()},
                       {"source", source},
                       {"leaves", report.size.value},
                       {"envelopes", report.envelopes},
                       {"blocks", report.blocks},
                       {"tiles", report.tiles},
                       {"log_root", report.log_root.hex()},
                       {"state_root", report.state_root.hex()},
                       {"signers", json::array(report.signers.begin(), report.signers.end())},
                       {"signers_needed", report.signers_needed},
                       {"recoveries", recoveries_to_json(report.recoveries)},
                       {"certificate_count", report.certificate_count},
                       {"certificates", json::value_from(report.certificates)},
                       {"recorded", to_json(report.recorded)},
                       {"continued_from", report.continued_from.value},
                       {"finding_count", report.finding_count},
                       {"findings", std::move(findings)},
                       {"seconds", seconds}};
  if (report.blocks > 0) summary["last_block_time"] = format_time(report.last_block_time_ms);
  if (has_confidential_values(genesis)) {
    summary["proven_totals"] = report.proven.totals;
    summary["unchecked_entries"] = report.proven.unchecked_entries;
  }
  if (documents) summary["documents"] = documents->to_json();
  context.out << summary << '\n';
}

/// Returns a statement of what is wrong with the part of the log that the finding is about.
std::string_view problem_of(const Finding& finding) {
  static const std::map<std::string_view, std::string_view> kProblems{
      {"block record", "a block's record is invalid, or does not match the rest of the log"},
      {"checkpoint", "the signed checkpoint is invalid, or does not match the log"},
      {"entry bundle", "a log entry is damaged, or differs from the log that the validators signed"},
      {"envelope", "the log contains an invalid envelope"},
      {"epochs", "the proofs of validator changes are invalid, or do not match the log"},
      {"genesis", "this copy has a different genesis document"},
      {"hash tile", "a stored hash is damaged, or differs from the log that the validators signed"},
      {"rule", "the log contains an event that the rules do not allow"}};
  if (finding.is_fork) return "the log has forked";
  const auto problem = kProblems.find(finding.link);
  return problem == kProblems.end() ? "this check failed" : problem->second;
}

void print_findings(const Context& context, const AuditReport& report) {
  for (const auto& finding : report.findings) {
    // The general remedies are for the sender of an event. Only that of LOG_INCONSISTENT also helps an auditor.
    const Remedy remedy =
        finding.reason == Reason::LOG_INCONSISTENT ? Remedy() : "Do not rely on this copy of the log.";
    context.report(Error{finding.reason, finding.link + ", " + finding.place, problem_of(finding), remedy},
                   ExitCode::kVerificationFailed);
    context.err << "  expected:     " << printable(finding.expected) << "\n  found:        " << printable(finding.found)
                << "\n  likely cause: " << finding.cause << '\n';
  }
  if (report.finding_count > report.findings.size())
    context.err << "and " << report.finding_count - report.findings.size() << " more failed checks\n";
}

void print_text(const Context& context, const GenesisDocument& genesis, const AuditReport& report,
                const std::string& source, const Progress& progress) {
  FieldList fields;
  fields.add("network", genesis.genesis->network_name());
  fields.add("chain id", genesis.chain_id.hex());
  const std::string signers = absl::StrJoin(report.signers, ", ");
  std::vector<std::string> certificates;
  const std::uint64_t total = report.certificate_count;
  for (const auto& [state, count] : report.certificates) certificates.push_back(format_count(count) + " " + state);
  fields.add("source", source);
  fields.add("checkpoint", format_count(report.size.value) + " log entries, root hash " + report.log_root.hex());
  if (report.continued_from.value > 0)
    fields.add("resumed",
               "after " + format_count(report.continued_from.value) + " log entries that an earlier audit verified");
  fields.add("signed by", signers + " (" + std::to_string(report.signers_needed) + " required)");
  for (const Recovery& recovery : report.recoveries) fields.add("recovery", describe_recovery(recovery));
  fields.add("tiles", format_count(report.tiles) + " read and recomputed");
  fields.add("envelopes", format_count(report.envelopes) + " checked for valid signatures and against the rules");
  fields.add("blocks", report.blocks == 0 ? "none"
                                          : format_count(report.blocks) + " verified, up to " +
                                                format_time(report.last_block_time_ms));
  fields.add("state root", report.state_root.hex());
  fields.add("certificates",
             total == 0 ? "none" : format_count(total) + " (" + absl::StrJoin(certificates, ", ") + ")");
  fields.add("from paper", describe(report.recorded));
  if (has_confidential_values(genesis)) fields.add("proven totals", describe(report.proven));
  fields.add("speed", format_count(static_cast<std::uint64_t>(progress.rate())) + " log entries per second");
  fields.print(context.out);
  context.out << "\nAudit passed: the log is valid from the genesis document to the checkpoint.\n";
}

void warn_of_earlier_forks(const Context& context, const std::filesystem::path& beside) {
  const auto clear = check_no_known_fork(beside);
  if (!clear) context.err << "warning: " << printable(clear.error().message.text()) << '\n';
}

CommandResult audit(const Context& context, const AuditOptions& options) {
  if (options.libsodium_only) frequent_signers().set_libsodium_only(true);
  TRY_ASSIGN(const auto genesis, as_usage_error(open_trusted_genesis(context, options)));
  TRY_ASSIGN(auto source, open_log(context, options.tiles, &genesis));
  const std::string source_name = source->name();
  TRY_ASSIGN(const auto document_node, options.documents ? node_for_documents(context, genesis) : NodeAddress());
  std::unique_ptr<TableFile> tables;
  bool decrypts_values = false;
  if (!options.sqlite.empty()) {
    TRY_ASSIGN(const auto keyring, as_usage_error(keyring_for_tables(context.options, genesis)));
    decrypts_values = keyring != nullptr;
    TRY_ASSIGN(auto made, as_usage_error(TableFile::make(options.sqlite, genesis, keyring)));
    tables = std::move(made);
  }
  Progress progress(context.err, "log entries", 0, Progress::stderr_is_terminal());
  std::vector<v1::DocumentRecord> listed;
  const auto report = audit_log(*source, genesis, progress.callback(), tables.get(), options.keep,
                                options.documents ? document_collector(listed) : nullptr);
  progress.finish();
  source.reset();  // Closes its connections, which the node limits.
  const Result<void> written = tables ? tables->finish() : Result<void>();
  TRY(report);
  TRY(written);
  if (!report->resume_file_error.empty())
    context.err << "warning: the whole log was audited, because the audit could not resume from "
                << printable(options.keep) << ": " << printable(report->resume_file_error) << '\n';
  if (context.options.json && (!options.documents || report->finding_count > 0))
    print_json(context, genesis, *report, source_name, progress.seconds(), {});
  if (report->finding_count > 0) {
    print_findings(context, *report);
    return ExitCode::kVerificationFailed;
  }
  if (!context.options.json) {
    print_text(context, genesis, *report, source_name, progress);
    if (tables) context.out << "Wrote the verified ledger to the SQLite database " << options.sqlite << ".\n";
    if (tables && has_confidential_values(genesis))
      context.out
          << (decrypts_values
                  ? "It contains the confidential values that your keys decrypt, so only your account may read it.\n"
                  : "The confidential values in it are NULL. To decrypt your own, add --viewing-keys FOLDER.\n");
  }
  if (const std::string old = describe_old_log(genesis, report->last_block_time_ms).text(); !old.empty())
    context.err << "warning: " << (report->blocks == 0 ? "that log has no blocks, so its age is unknown." : old)
                << '\n';
  warn_of_earlier_forks(context, source_name);
  if (!options.keep.empty()) warn_of_earlier_forks(context, std::filesystem::path(options.keep).parent_path());
  if (!options.documents) return ExitCode::kOk;
  const double seconds = progress.seconds();
  const auto documents = audit_documents(context, document_node, listed);
  if (context.options.json)
    print_json(context, genesis, *report, source_name, seconds, documents ? std::optional(*documents) : std::nullopt);
  else if (documents)
    documents->print(context.out);
  return documents ? documents->exit_code() : context.report(documents.error());
}

CommandResult mirror(const Context& context, const AuditOptions& options) {
  TRY_ASSIGN(const auto genesis, as_usage_error(open_trusted_genesis(context, options)));
  TRY_ASSIGN(const auto source, open_log(context, options.tiles, &genesis));
  Progress progress(context.err, "tiles", 0, Progress::stderr_is_terminal());
  const auto report = mirror_log(*source, genesis, options.out, progress.callback());
  progress.finish();
  TRY(report);
  warn_of_earlier_forks(context, options.out);
  if (report->repaired > 0)
    context.err << "warning: replaced " << format_count(report->repaired) << " damaged "
                << (report->repaired == 1 ? "tile" : "tiles") << " in " << options.out
                << ". Check the disk, and whether another program writes to that folder.\n";
  const json::object counts{{"folder", options.out}, {"leaves", report->size.value}, {"fetched", report->fetched},
                            {"kept", report->kept},  {"removed", report->removed},   {"repaired", report->repaired}};
  context.print(counts, "Mirrored " + format_count(report->size.value) + " log entries in " + options.out + ": " +
                            format_count(report->fetched) + " tiles downloaded, " + format_count(report->kept) +
                            " already present, " + format_count(report->removed) +
                            " obsolete tiles removed.\nNext: verify the copy with `kimberlite audit --tiles " +
                            options.out + "`.\n");
  return ExitCode::kOk;
}

/// A callback that prints the signers of the newest checkpoint, in the format of `log-keys` or `log-policy`. `origin`
/// is the log's name.
using PrintSigners =
    std::function<void(const Context& context, const ValidatorSet& signers, const std::string& origin)>;

CommandResult show_signers(const Context& context, const AuditOptions& options, const PrintSigners& print) {
  TRY_ASSIGN(const auto genesis, as_usage_error(open_trusted_genesis(context, options)));
  TRY_ASSIGN(const auto source, open_log(context, options.tiles, &genesis));
  TRY_ASSIGN(const auto log, read_signed_log(*source, genesis));
  print(context, log.validators(), genesis.genesis->network_name());
  return ExitCode::kOk;
}

void print_log_keys(const Context& context, const ValidatorSet& signers, const std::string& origin) {
  json::array list;
  const auto keys = log_keys(signers, origin);
  for (std::size_t index = 0; index < keys.size(); ++index)
    list.push_back(
        json::object{{"participant", signers[index].participant}, {"verifier_key", keys[index].to_string()}});
  context.print_table(list, {{"node", "participant"}, {"verifier key", "verifier_key"}});
}

void print_log_policy(const Context& context, const ValidatorSet& signers, const std::string& origin) {
  const std::string policy = log_policy(signers, origin);
  context.print(json::object{{"policy", policy}}, policy);
}

void add_source_options(CLI::App& command, AuditOptions& options) {
  command
      .add_option("--tiles", options.tiles,
                  "Location of the log: a mirror folder or http://HOST:PORT (default: a configured node)")
      ->type_name("URL|DIR");
  auto* genesis = add_genesis_option(command, options.genesis);
  command
      .add_option("--fingerprint", options.fingerprint,
                  "Fetch the genesis document with the log, and trust it only if it has this fingerprint (chain id). "
                  "Put it in quotes if it contains spaces")
      ->type_name("HEX")
      ->excludes(genesis);
}

}  // namespace

void add_audit_commands(CLI::App& app, Context& context) {
  auto* audit_command = app.add_subcommand("audit", "Verify the whole log, trusting only the genesis document");
  auto* audit_options = context.run_with_arguments(*audit_command, audit);
  add_source_options(*audit_command, *audit_options);
  audit_command
      ->add_option("--sqlite", audit_options->sqlite, "Write the verified ledger to a new SQLite database file")
      ->type_name("FILE")
      ->excludes(audit_command
                     ->add_option(
                         "--keep", audit_options->keep,
                         "Save the audit's progress in this file, so that the next audit verifies only new log entries")
                     ->type_name("FILE"));
  audit_command->add_flag("--libsodium-only", audit_options->libsodium_only,
                          "Verify every signature with libsodium instead of the faster built-in verifier");
  audit_command->add_flag("--documents", audit_options->documents,
                          "Also fetch and hash every document that your key may read, from one node");
  audit_command->footer(
      "The audit verifies the signatures on the checkpoint, the hashes of all log entries and tiles, and the signature "
      "of every envelope. It replays every event to check the rules and each block's state root. For each failed "
      "check, it prints the expected value, the value found and the likely cause.\nWith --keep, the audit also checks "
      "that the log agrees with every log that it saw before, whose hashes it keeps in the folder FILE.seen. The "
      "--keep file contains all records of the ledger. If "
      "the file is damaged, "
      "the whole log is audited again.\nOn a network with confidential values, the audit also checks every proven "
      "total, which needs no key. With --sqlite, the database has the values that the keys and exports in "
      "--viewing-keys decrypt (default: viewing-keys in the home folder). All other prices in it are NULL.\nWith "
      "--documents, the files come from the node that --http names, or else from the first configured node that "
      "responds. The exit code is 4 if a file is damaged, and 5 if the node lacks or refuses one. Documents that your "
      "key may not read are listed, but do not change the exit code.");
  auto* mirror_command =
      app.add_subcommand("mirror", "Copy the log to a folder that you can audit or publish (C2SP tlog-tiles format)");
  auto* mirror_options = context.run_with_arguments(*mirror_command, mirror);
  add_source_options(*mirror_command, *mirror_options);
  mirror_command->add_option("--out", mirror_options->out, "Folder to create or update")->required()->type_name("DIR");
  const auto add_signers_command = [&](const char* name, const char* help, const PrintSigners& print) {
    auto* command = app.add_subcommand(name, help);
    const auto options = std::make_shared<AuditOptions>();
    add_source_options(*command, *options);
    context.on_run(*command, [&context, options, print] { return show_signers(context, *options, print); });
  };
  add_signers_command(
      "log-keys", "Print the public keys that third-party log tools need to verify the log (C2SP signed-note format)",
      print_log_keys);
  add_signers_command(
      "log-policy",
      "Print a policy that tells other transparency log clients which signatures to require (C2SP tlog-policy format)",
      print_log_policy);
}

}  // namespace kimberlite::cli

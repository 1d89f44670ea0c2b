// The commands `prove` and `verify`, which write and check the proof of one ledger record, or the evidence for a chain
// of custody. `verify` also checks the evidence of a fork.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <memory>

#include "cli/commands/commands.h"
#include "cli/custody/evidence_file.h"
#include "cli/event/value_display.h"
#include "cli/home/files.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/table_queries.h"
#include "cli/nodes/unchecked_totals.h"
#include "cli/proofs/comparison_summary.h"
#include "cli/proofs/evidence_summary.h"
#include "cli/proofs/fork_summary.h"
#include "cli/proofs/log_comparison.h"
#include "cli/proofs/proof_summary.h"
#include "cli/proofs/verified_file.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/state_key.h"
#include "cli/terminal/table.h"
#include "cli/witness/fork_file.h"
#include "cli/witness/log_location.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "proto/base/formats.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"
#include "proto/state/outside_signatures.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::string_view kProvenIncident = "incident/";
constexpr std::string_view kProvenNotes = "notes/";

struct ProveOptions {
  std::string key;
  std::string out;
  bool custody{};
  bool no_related{};
};

struct VerifyOptions {
  std::string file = {};
  LogLocation log = {};
};

/// `details` has further keys for the JSON output.
ExitCode report_invalid_proof(const Context& context, const std::string& file, const Error& error,
                              const json::object& details = {}) {
  if (context.options.json) {
    json::object rejection{{"verified", false},
                           {"link", error.field},
                           {"reason", reason_name(error.reason)},
                           {"message", error.message.text()}};
    for (const auto& detail : details) rejection[detail.key()] = detail.value();
    context.out << rejection << '\n';
  }
  // Most general remedies are for the signer of an event, and do not help the holder of a proof.
  const bool has_fix = error.message.has_own_remedy() || error.reason == Reason::PROOF_TRUNCATED ||
                       error.reason == Reason::UNKNOWN_FIELD;
  Explanation message = error.message;
  if (!has_fix) message.add_remedy("Do not trust this proof. Get a new one from a node.");
  return context.report(
      Error{error.reason, file + (error.field.empty() ? "" : " (field " + error.field + ")"), message},
      ExitCode::kVerificationFailed);
}

/// Returns the network that the options name or, if they name none, that of the home folder, if it has one.
TrustedNetwork trusted_network(const Context& context, const LogLocation& options) {
  std::error_code ignored;
  const bool uses_home = options.genesis.empty() && options.fingerprint.empty() &&
                         std::filesystem::exists(home_genesis_file(context.options), ignored);
  return {options.fingerprint, uses_home ? home_genesis_file(context.options).string() : options.genesis};
}

CommandResult write_proof(const Context& context, const std::string& file, const std::string& bytes) {
  TRY(replace_output_file(file, bytes));
  context.err << "Wrote " << file << " (" << format_count(bytes.size())
              << " bytes). To check it offline, run `kimberlite verify " << file << "`.\n";
  return ExitCode::kOk;
}

/// Reports an error of compare_network().
ExitCode report_untrusted_network(const Context& context, const std::string& file, const Error& error) {
  return error.reason == Reason::WRONG_NETWORK ? report_invalid_proof(context, file, error)
                                               : context.report(error, ExitCode::kUsage);
}

/// Reports a problem of the log in --tiles. The codes for a refused event and a missing record would mislead here.
ExitCode report_unusable_log(const Context& context, const Error& error) {
  const ExitCode code = exit_code_of(error.reason);
  if (code == ExitCode::kNotFound) return context.report(error, ExitCode::kUnreachable);
  return context.report(error, code == ExitCode::kRefused ? ExitCode::kVerificationFailed : code);
}

/// Prints a file, unless it is invalid, is for another network than `trusted`, or is disproved by the log in `options`.
/// The nodes in `config`, which may have none, are asked only to open confidential values.
CommandResult report_verified_file(const Context& context, const Result<VerifiedFile>& file,
                                   const VerifyOptions& options, const TrustedNetwork& trusted,
                                   const ClientConfig& config = {}) {
  if (!file) return report_invalid_proof(context, options.file, file.error());
  const auto trusted_by = compare_network(file->genesis, trusted);
  if (!trusted_by) return report_untrusted_network(context, options.file, trusted_by.error());
  const LogComparison comparison =
      options.log.tiles.empty()
          ? LogComparison()
          : compare_file_with_log(context, *file, options.log.tiles, std::filesystem::path(options.file).parent_path());
  if (comparison.error && comparison.rejects_file())
    return report_invalid_proof(context, options.file, *comparison.error,
                                {{"epoch", file->proven.epoch.value}, {"comparison", comparison_to_json(comparison)}});
  if (file->evidence && context.options.json) {
    context.out << evidence_to_json(*file->evidence, *trusted_by, comparison) << '\n';
  } else if (file->evidence) {
    print_evidence_summary(context.out, *file->evidence, *trusted_by, comparison);
  } else {
    TRY_ASSIGN(auto values, as_usage_error(ValueDisplay::create(context.options, config, &file->genesis)));
    if (context.options.json)
      context.out << proof_summary_to_json(*file, comparison, values) << '\n';
    else
      print_proof_summary(context.out, *file, comparison, values);
  }
  return comparison.error ? report_unusable_log(context, *comparison.error) : ExitCode::kOk;
}

std::string default_file(const std::string& key) {
  std::string name = key.starts_with(kProvenCertificate) ? key.substr(key.find('/') + 1) : key;
  for (char& c : name) c = c == '/' ? '-' : c;
  return name + ".kimberlite-proof";
}

/// Returns the key that proves most about a printed number: that of its record or, if an exporter that is not connected
/// has the prefix and there is no record, that of the missing list of records. Returns other keys unchanged. Fails with
/// BAD_REQUEST if the number has several records.
Result<std::string> key_to_prove(const Context& context, const ClientConfig& config, const std::string& key) {
  if (!key.starts_with(kProvenCertificate)) return key;
  const std::string number = key.substr(kProvenCertificate.size());
  const auto found =
      state_of_any_node(config, context.timeout_ms()).read([&](const StateReader& state) -> Result<std::string> {
        const std::vector<v1::CertificateRecord> records = certificates_named(state, number);
        if (const v1::CertificateRecord* meant = obvious_record(records))
          return std::string(kProvenCertificate) + meant->number();
        if (!records.empty()) return std::unexpected(ambiguous_number(number, records));
        if (is_recorded_id(number)) return key;
        const bool is_printed = is_listed_as_unconnected(state, prefix_holder_now(state, number));
        return std::string(is_printed ? kProvenRecordings : kProvenCertificate) +
               facts::spelling_to_record(state, number);
      });
  // If the lookup fails, the request for the proof reports the cause.
  return found ? *found : key;
}

void warn_of_attached_notes(const Context& context, const VerifiedFile& file) {
  const auto is_note = [](const auto& record) { return record.second && record.first.starts_with(kProvenNotes); };
  if (file.genesis.genesis->log_readers() != v1::LOG_READERS_PUBLIC &&
      std::ranges::any_of(file.proven.related, is_note))
    context.err << "The file contains attached notes that traders and banks may not read. To leave them out, use "
                   "--no-related.\n";
}

CommandResult prove(const Context& context, const ProveOptions& options) {
  TRY_ASSIGN(auto config, load_client_config(context.options));
  // Do not check which network the node serves, because the proof is verified against the genesis document anyway.
  config.chain_id.reset();
  TRY_ASSIGN(const auto genesis, as_usage_error(load_home_genesis(context.options)));
  const auto typed = state_key_of(resolve_typed_number(context, options.key));
  TRY_ASSIGN(const auto key, as_usage_error(typed ? key_to_prove(context, config, *typed) : typed));
  const auto proof = call_any_node(config, context.timeout_ms(),
                                   [&](NodeClient& node) { return node.prove(key, !options.no_related); });
  TRY(proof);
  if (proof->key() != key) {
    return fail(Reason::PROOF_INVALID, "key", "the node returned a proof for " + proof->key() + " instead of " + key,
                "Do not trust this node. Choose another one with --node.");
  }
  const std::string bytes = proof_without_outside_signatures(serialize_canonical(*proof), genesis);
  const std::string file = options.out.empty() ? default_file(key) : options.out;
  const auto verified = verify_proof_file(bytes, genesis);
  TRY_ASSIGN(const ExitCode checked, report_verified_file(context, verified, {file}, {}, config));
  if (checked != ExitCode::kOk) return checked;
  warn_of_attached_notes(context, *verified);
  if (!context.options.json && !proof->value().empty()) print_unchecked_totals(context, key);
  const auto is_confidential = [](const v1::ProvenRecord& record) {
    return !record.value().empty() &&
           (record.key().starts_with(kProvenCertificate) || record.key().starts_with(kProvenIncident));
  };
  if (std::ranges::any_of(proof->related(), is_confidential))
    context.err << "The proof also contains source certificates or incident reports, with their traders and any "
                   "prices that are not encrypted. To leave them out, use --no-related.\n";
  return write_proof(context, file, bytes);
}

CommandResult prove_custody(const Context& context, const ProveOptions& options) {
  std::string number = resolve_typed_number(context, options.key);
  if (const auto key = state_key_of(number); key && key->starts_with(kProvenCertificate))
    number = key->substr(kProvenCertificate.size());
  else if (!is_holder_code(number) || parse_typed_id(number).suggestion.empty())  // The node decides on a short number.
    return fail(Reason::BAD_REQUEST, "NUMBER", "only a certificate has a chain of custody",
                "Give its number, such as BW-0002601.");
  const std::string target = "/v1/custody/" + number + (options.no_related ? "" : "?related=1");
  TRY_ASSIGN(std::string downloaded, download_from_nodes(context, target));
  const std::string bytes = evidence_without_outside_signatures(std::move(downloaded));
  const auto evidence = verify_evidence_file(bytes);
  const std::string id = evidence ? evidence->proven.key.substr(kProvenCertificate.size()) : number;
  if (!facts::may_name(number, id))
    return fail(Reason::PROOF_INVALID, "key", "the node returned the evidence for " + id + " instead of " + number,
                "Do not trust this node. Choose another one with --node.");
  const std::string file = options.out.empty() ? id + std::string(custody::kEvidenceExtension) : options.out;
  TRY_ASSIGN(const ExitCode checked, report_verified_file(context, evidence, {file}, trusted_network(context, {})));
  if (checked != ExitCode::kOk) return checked;
  warn_of_attached_notes(context, *evidence);
  return write_proof(context, file, bytes);
}

/// Never succeeds, because scripts take the exit code 0 and "verified" to mean that a file proves a record.
ExitCode verify_fork_evidence(const Context& context, const VerifyOptions& options, const std::string& bytes) {
  const auto proven = verify_fork_file(bytes);
  if (!proven) {
    Error error = proven.error();
    if (!error.message.has_own_remedy())
      error.message.add_remedy("This file proves no fork. Ask its sender for the original.");
    return report_invalid_proof(context, options.file, error);
  }
  const auto trusted_by = compare_network(proven->genesis, trusted_network(context, options.log));
  if (!trusted_by) return report_untrusted_network(context, options.file, trusted_by.error());
  if (!options.log.tiles.empty()) context.err << "warning: --tiles is not used for the evidence of a fork.\n";
  if (!context.options.json) print_fork_summary(context.out, *proven, *trusted_by);
  return report_invalid_proof(context, options.file,
                              {Reason::LOG_INCONSISTENT, "",
                               "this file proves a fork, and nothing about any certificate", "Send it to the Chair."},
                              {{"fork", fork_summary_to_json(*proven, *trusted_by)}});
}

/// A proof has no genesis document. This function never takes one from a log without a fingerprint.
Result<GenesisDocument> genesis_for_proof(const Context& context, const LogLocation& log) {
  if (!log.fingerprint.empty() && log.tiles.empty())
    return fail(Reason::BAD_REQUEST, "--fingerprint",
                "the proof of a single record lacks the genesis document that a fingerprint identifies",
                "Add --tiles to fetch that document from a node or mirror, or use --genesis instead.");
  if (!log.genesis.empty()) return load_genesis(log.genesis);
  return log.fingerprint.empty() ? load_genesis(home_genesis_file(context.options))
                                 : open_trusted_genesis(context, log);
}

CommandResult verify(const Context& context, const VerifyOptions& options) {
  TRY_ASSIGN(const auto bytes, as_usage_error(read_file(options.file)));
  if (custody::is_evidence_file(bytes))
    return report_verified_file(context, verify_evidence_file(bytes), options, trusted_network(context, options.log));
  if (is_fork_file(bytes)) return verify_fork_evidence(context, options, bytes);
  const auto genesis = genesis_for_proof(context, options.log);
  // A wrong kind of file gets the reason and the exit code that any other file gets with these options.
  const Explanation wrong = describe_wrong_file(bytes, FileKind::kProof);
  if (!genesis) {
    const Error error = wrong.empty() ? genesis.error() : Error{genesis.error().reason, options.file, wrong};
    const bool is_from_log = !options.log.fingerprint.empty() && options.log.genesis.empty();
    return is_from_log ? report_unusable_log(context, error) : context.report(error, ExitCode::kUsage);
  }
  const auto original = restore_binary_file(bytes, "");
  const auto file = original ? verify_proof_file(*original, *genesis) : std::unexpected(original.error());
  if (!file && !wrong.empty()) return report_invalid_proof(context, options.file, {file.error().reason, "", wrong});
  return report_verified_file(context, file, options, {options.log.fingerprint, ""});
}

}  // namespace

void add_proof_commands(CLI::App& app, Context& context) {
  auto* prove_command =
      app.add_subcommand("prove", "Write a proof that a certificate or other record is, or is not, on the ledger");
  const auto prove_options = std::make_shared<ProveOptions>();
  prove_command
      ->add_option(
          "NUMBER", prove_options->key,
          "Certificate number, id of a recorded certificate, or the key of another record, such as participant/BW")
      ->required();
  prove_command
      ->add_option("--out", prove_options->out,
                   "Proof file to write (default: named after the record, such as BW-0002601.kimberlite-proof)")
      ->type_name("FILE");
  prove_command->add_flag("--custody", prove_options->custody,
                          "Write one evidence file for the certificate's whole chain of custody, back to the mine and "
                          "forward to every re-export, such as BW-0002601.kimberlite-evidence");
  prove_command->add_flag("--no-related", prove_options->no_related,
                          "Omit the records in which a verifier looks for concerns, such as a re-export's sources. "
                          "The file then reveals less, and release 0.4.0 can read it, but it is not fully checked");
  context.on_run(*prove_command, [&context, prove_options] {
    return (prove_options->custody ? prove_custody : prove)(context, *prove_options);
  });
  auto* verify_command = app.add_subcommand("verify", "Verify a proof or an evidence file, offline or against a log");
  auto* verify_options = context.run_with_arguments(*verify_command, verify);
  verify_command
      ->add_option("FILE", verify_options->file,
                   "File written by `kimberlite prove` or downloaded from the web console, or the evidence of a fork")
      ->required();
  add_genesis_option(*verify_command, verify_options->log.genesis);
  verify_command
      ->add_option("--fingerprint", verify_options->log.fingerprint,
                   "Fingerprint of the network to trust. The proof of a single record then needs --tiles")
      ->type_name("CHAIN_ID");
  verify_command
      ->add_option("--tiles", verify_options->log.tiles,
                   "Node or mirror that you trust. Checks that the file is part of its log, and lists later changes")
      ->type_name("URL|DIR");
  verify_command->footer(
      "The exit code is 0 for a valid file, whatever its verdict, and even if it is outdated. It is 3 if the log is "
      "unreachable or shorter than the file's. It is 4 if the file or the log is invalid, if they contradict each "
      "other, and for the evidence of a fork.\nExit code 0 does not mean that the certificate is valid. With --json, a "
      "script must test that paper.headline is \"valid\". That describes the file's block, so use `kimberlite check` "
      "before you release goods.");
}

}  // namespace kimberlite::cli

// The commands `prove` and `verify`, which write and check an offline proof of one ledger record, or the
// evidence for a chain of custody.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <filesystem>
#include <memory>

#include "cli/commands/certificate_display.h"
#include "cli/commands/certificate_verdict.h"
#include "cli/commands/commands.h"
#include "cli/custody/evidence_file.h"
#include "cli/custody/evidence_summary.h"
#include "cli/custody/number_spelling.h"
#include "cli/event/certificate_records.h"
#include "cli/event/offline_completion.h"
#include "cli/event/value_display.h"
#include "cli/home/files.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/unchecked_totals.h"
#include "cli/recovery/recovery_report.h"
#include "cli/terminal/context.h"
#include "cli/terminal/record_table.h"
#include "cli/terminal/state_key.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/guidance/concerns/proven_records.h"
#include "node/guidance/verdicts/certificate_ids.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"
#include "proto/state/state_proof.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::string_view kProvenCertificate = "certificate/";
constexpr std::string_view kProvenIncident = "incident/";
constexpr std::string_view kProvenRecordings = "recordings/";

struct ProveOptions {
  std::string key;
  std::string out;
  bool custody{};
  bool no_related{};
};

struct VerifyOptions {
  std::string file;
  std::string genesis;
  std::string fingerprint;
};

/// If the proof shows that a record is absent, but a genuine certificate with its number could exist on paper, returns
/// sentences that state this. Otherwise returns "".
std::string limits_of_absence(const ProvenState& proven, const GenesisDocument& genesis) {
  if (proven.value) return "";
  const std::string number = proven.key.substr(proven.key.find('/') + 1);
  const std::string caveat = " The proof does not show whether a printed certificate with this number is genuine.";
  if (!proven.key.starts_with(kProvenRecordings) && !proven.key.starts_with(kProvenCertificate)) return "";
  const auto spellings =
      genesis_records(genesis).read([&](const StateReader& state) { return guidance::spellings_of_id(state, number); });
  if (spellings && spellings->size() > 1)
    return "The ledger may have this number as " + spellings->back() + "." + caveat;
  if (proven.key.starts_with(kProvenRecordings)) return "No importer had recorded " + number + " from paper." + caveat;
  if (is_recorded_id(number))
    return "No importer's record had this id, but the number may have other records." + caveat;
  const auto is_unconnected = genesis_records(genesis).read(
      [&](const StateReader& state) { return is_listed_as_unconnected(state, prefix_holder_now(state, number)); });
  if (!is_unconnected.value_or(false)) return "";
  return "The exporter did not use this ledger when it was founded, and importers record its certificates under other "
         "keys." +
         caveat;
}

/// Returns what the proof of a proven total leaves open, or "" for any other proof. Only the certificates show who
/// could open their values.
std::string limits_of_total(const ProvenState& proven) {
  if (!proven.value || !proven.key.starts_with(kProvenTotalKey)) return "";
  return "This proof does not check whether a second government could open every value in the total. If none could "
         "open a value, that value can cancel any amount. To see how many are unchecked, run `kimberlite show " +
         proven.key + "`.";
}

/// Returns the verdict on the certificate in the proof, as of the proof's block. Returns nullopt if the proof is about
/// another kind of record, or is inconclusive.
std::optional<guidance::CertificateAssessment> assess_proven_certificate(const ProvenState& proven,
                                                                         const GenesisDocument& genesis) {
  if (!proven.key.starts_with(kProvenCertificate) || !limits_of_absence(proven, genesis).empty()) return std::nullopt;
  if (!proven.value) return guidance::assessment_with(v1::PAPER_VERDICT_NOT_ISSUED);
  return guidance::assess_proof(proven, genesis.genesis->clock() == v1::CLOCK_REPLAY);
}

json::object proven_to_json(const ProvenState& proven, const GenesisDocument& genesis, ValueDisplay& values) {
  json::array signers;
  for (const std::size_t signer : proven.checkpoint.signers)
    signers.push_back(json::value(proven.validators[signer].participant));
  json::object object{{"verified", true},
                      {"key", proven.key},
                      {"present", proven.value.has_value()},
                      {"height", proven.height.value},
                      {"block_time", format_time(proven.block_time_ms)},
                      {"network_name", genesis.genesis->network_name()},
                      {"chain_id", genesis.chain_id.hex()},
                      {"clock", genesis.genesis->clock() == v1::CLOCK_REPLAY ? "replay" : "wall"},
                      {"checkpoint_size", proven.checkpoint.checkpoint.size.value},
                      {"epoch", proven.epoch.value},
                      {"checkpoint_root", proven.checkpoint.checkpoint.root.hex()},
                      {"signers", std::move(signers)},
                      {"recoveries", recoveries_to_json(proven.recoveries)}};
  if (const auto assessment = assess_proven_certificate(proven, genesis)) {
    object["paper"] = to_json(*assessment);
    if (!assessment->receipt.empty()) object["receipt"] = assessment->receipt;
  }
  if (proven.value) {
    if (const auto message = parse_state_value(proven.key, *proven.value)) {
      values.reveal(**message);
      values.add_record(**message, object);
      add_vouching_and_origins(**message, object);
    }
  }
  if (const std::string limits = limits_of_absence(proven, genesis); !limits.empty()) object["caveat"] = limits;
  if (const std::string limits = limits_of_total(proven); !limits.empty()) object["caveat"] = limits;
  return object;
}

void print_proven(const Context& context, const ProvenState& proven, const GenesisDocument& genesis,
                  ValueDisplay& values) {
  const json::object all = proven_to_json(proven, genesis, values);
  const std::string needed = std::to_string(proven.validators.weak_quorum_size());
  Table links({"check", "passed", "details"});
  links.add({"state", "yes",
             proven.key + (proven.value ? " has the value below" : " does not exist") +
                 " in the ledger state at block " + std::to_string(proven.height.value)});
  if (!proven.related.empty())
    links.add({"related", "yes",
               "the " + format_count(proven.related.size()) +
                   " records that were read to find concerns are from the same state"});
  links.add({"record", "yes",
             "the record of block " + std::to_string(proven.height.value) + " (" + format_time(proven.block_time_ms) +
                 ") contains the hash of that state"});
  links.add({"inclusion", "yes",
             "that block record is one of the " + format_count(proven.checkpoint.checkpoint.size.value) +
                 " entries in the log"});
  links.add({"checkpoint", "yes",
             "the log is signed by " + json_text(all.at("signers")) + " (" + needed + " of " +
                 std::to_string(proven.validators.size()) + " validators required)"});
  if (const std::uint64_t changes = proven.epoch.value - 1 - proven.recoveries.size(); changes > 0)
    links.add({"epochs", "yes",
               "each change of validators since genesis (" + std::to_string(changes) +
                   " in total) was finalized by the previous validators"});
  for (const Recovery& recovery : proven.recoveries) links.add({"recovery", "yes", describe_recovery(recovery)});
  links.print(context.out);
  context.out << "\nnetwork " << genesis.genesis->network_name() << ", chain id " << genesis.chain_id.hex() << '\n';
  if (genesis.genesis->clock() == v1::CLOCK_REPLAY)
    context.out << "This is a replay network. Its clock shows simulated time, not the current time.\n";
  context.out << '\n';
  const auto assessment = assess_proven_certificate(proven, genesis);
  if (assessment) print_verdict(context.out, *assessment);
  if (!proven.value) {
    if (assessment) context.out << '\n';
    context.out << "The ledger had no record " << printable(proven.key) << " at block " << proven.height.value << ".\n";
    if (const std::string limits = limits_of_absence(proven, genesis); !limits.empty())
      context.out << printable(limits) << '\n';
    return;
  }
  const auto message = parse_state_value(proven.key, *proven.value);
  if (!message) return;
  if (print_vouching(context.out, **message)) context.out << '\n';
  values.reveal(**message);
  const json::object record = all.contains("confidential") ? values.fields(**message) : all.at("record").get_object();
  record_fields(record).print(context.out);
  if (assessment) print_history(context.out, record);
  if (const std::string limits = limits_of_total(proven); !limits.empty())
    context.out << "NOTE: " << printable(limits) << '\n';
}

ExitCode report_invalid_proof(const Context& context, const std::string& file, const Error& error) {
  if (context.options.json) {
    context.out << json::object{{"verified", false},
                                {"link", error.field},
                                {"reason", reason_name(error.reason)},
                                {"message", error.message}}
                << '\n';
  }
  // Most general remedies are for the signer of an event, and do not help the holder of a proof.
  const bool has_fix =
      error.message.ends_with('.') || error.reason == Reason::PROOF_TRUNCATED || error.reason == Reason::UNKNOWN_FIELD;
  return context.report(Error{error.reason, file + (error.field.empty() ? "" : " (field " + error.field + ")"),
                              error.message + (has_fix ? "" : ". Do not trust this proof. Get a new one from a node.")},
                        ExitCode::kVerificationFailed);
}

/// Prints the summary of an evidence file, if it is valid and for the trusted network.
ExitCode report_evidence(const Context& context, const Result<custody::VerifiedEvidence>& evidence,
                         const std::string& file, const TrustedNetwork& trusted) {
  if (!evidence) return report_invalid_proof(context, file, evidence.error());
  const auto trusted_by = compare_network(evidence->genesis, trusted);
  if (!trusted_by && trusted_by.error().reason == Reason::WRONG_NETWORK)
    return report_invalid_proof(context, file, trusted_by.error());
  if (!trusted_by) return context.report(trusted_by.error(), ExitCode::kUsage);
  if (context.options.json)
    context.out << evidence_to_json(*evidence, *trusted_by) << '\n';
  else
    print_evidence_summary(context.out, *evidence, *trusted_by);
  return ExitCode::kOk;
}

/// Returns the path of the home folder's genesis document, which need not exist.
std::filesystem::path home_genesis_file(const Context& context) {
  return std::filesystem::path(context.options.home) / "genesis.json";
}

/// Returns the network that the options name or, if they name none, that of the home folder, if it has one.
TrustedNetwork trusted_network(const Context& context, const VerifyOptions& options) {
  std::error_code ignored;
  const bool uses_home = options.genesis.empty() && options.fingerprint.empty() &&
                         std::filesystem::exists(home_genesis_file(context), ignored);
  return {options.fingerprint, uses_home ? home_genesis_file(context).string() : options.genesis};
}

ExitCode write_proof(const Context& context, const std::string& file, const std::string& bytes) {
  if (auto written = replace_output_file(file, bytes); !written) return context.report(written.error());
  context.err << "Wrote " << file << " (" << format_count(bytes.size())
              << " bytes). To check it offline, run `kimberlite verify " << file << "`.\n";
  return ExitCode::kOk;
}

/// Verifies and prints a proof. The nodes in `config`, which may have none, are asked only to open confidential values.
ExitCode check_proof(const Context& context, const Result<std::string>& bytes, const std::string& file,
                     const GenesisDocument& genesis, const ClientConfig& config) {
  const auto proven = bytes ? verify_state_proof(*bytes, genesis) : std::unexpected(bytes.error());
  if (!proven) return report_invalid_proof(context, file, proven.error());
  auto values = ValueDisplay::create(context.options, config, &genesis);
  if (!values) return context.report(values.error(), ExitCode::kUsage);
  if (context.options.json)
    context.out << proven_to_json(*proven, genesis, *values) << '\n';
  else
    print_proven(context, *proven, genesis, *values);
  return ExitCode::kOk;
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
               guidance::spelling_to_record(state, number);
      });
  // If the lookup fails, the request for the proof reports the cause.
  return found ? *found : key;
}

ExitCode prove(const Context& context, const ProveOptions& options) {
  auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  // Do not check which network the node serves, because the proof is verified against the genesis document anyway.
  config->chain_id.reset();
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return context.report(genesis.error(), ExitCode::kUsage);
  const auto typed = state_key_of(padded_if_recorded(*config, context.timeout_ms(), options.key));
  const auto key = typed ? key_to_prove(context, *config, *typed) : typed;
  if (!key) return context.report(key.error(), ExitCode::kUsage);
  const auto proof = call_any_node(*config, context.timeout_ms(),
                                   [&](NodeClient& node) { return node.prove(*key, !options.no_related); });
  if (!proof) return context.report(proof.error());
  if (proof->key() != *key) {
    return context.report(Error{Reason::PROOF_INVALID, "key",
                                "the node returned a proof for " + proof->key() + " instead of " + *key +
                                    ". Do not trust this node. Choose another one with --node."});
  }
  const std::string bytes = serialize_canonical(*proof);
  const std::string file = options.out.empty() ? default_file(*key) : options.out;
  if (const ExitCode checked = check_proof(context, bytes, file, *genesis, *config); checked != ExitCode::kOk)
    return checked;
  if (!context.options.json && !proof->value().empty()) print_unchecked_totals(context, *key);
  const auto is_confidential = [](const v1::ProvenRecord& record) {
    return !record.value().empty() &&
           (record.key().starts_with(kProvenCertificate) || record.key().starts_with(kProvenIncident));
  };
  if (std::ranges::any_of(proof->related(), is_confidential))
    context.err << "The proof also contains source certificates or incident reports, with their traders and any "
                   "prices that are not encrypted. To leave them out, use --no-related.\n";
  return write_proof(context, file, bytes);
}

ExitCode prove_custody(const Context& context, const ProveOptions& options) {
  const auto key = state_key_of(spelling_in_tables(context, options.key));
  if (!key || !key->starts_with(kProvenCertificate))
    return context.report(Error{Reason::BAD_REQUEST, "NUMBER",
                                "only a certificate has a chain of custody. Give its number, such as BW-0002601."},
                          ExitCode::kUsage);
  const std::string number = key->substr(kProvenCertificate.size());
  const auto bytes = fetch_evidence(context, number, !options.no_related);
  if (!bytes) return context.report(bytes.error());
  const auto evidence = custody::verify_evidence(*bytes);
  const std::string id = evidence ? evidence->ancestry.front().goods.name : number;
  if (id != number && printed_number_of(id) != number)
    return context.report(Error{Reason::PROOF_INVALID, "key",
                                "the node returned the evidence for " + id + " instead of " + number +
                                    ". Do not trust this node. Choose another one with --node."});
  const std::string file = options.out.empty() ? id + std::string(custody::kEvidenceExtension) : options.out;
  const ExitCode checked = report_evidence(context, evidence, file, trusted_network(context, {}));
  return checked == ExitCode::kOk ? write_proof(context, file, *bytes) : checked;
}

ExitCode verify(const Context& context, const VerifyOptions& options) {
  const auto bytes = read_file(options.file);
  if (!bytes) return context.report(bytes.error(), ExitCode::kUsage);
  if (custody::is_evidence_file(*bytes))
    return report_evidence(context, custody::verify_evidence(*bytes), options.file, trusted_network(context, options));
  const std::string genesis_file = options.genesis.empty() ? home_genesis_file(context).string() : options.genesis;
  const auto genesis = load_genesis(genesis_file);
  if (const std::string wrong = describe_wrong_file(*bytes, FileKind::kProof); !wrong.empty()) {
    // The reason and the exit code are those that any other file gets with these options.
    if (!options.fingerprint.empty() || !genesis)
      return context.report(
          Error{options.fingerprint.empty() ? genesis.error().reason : Reason::BAD_REQUEST, options.file, wrong},
          ExitCode::kUsage);
    const auto original = restore_binary_file(*bytes, "");
    const auto proven = original ? verify_state_proof(*original, *genesis) : std::unexpected(original.error());
    if (!proven) return report_invalid_proof(context, options.file, {proven.error().reason, "", wrong});
  }
  if (!options.fingerprint.empty())
    return context.report(
        Error{Reason::BAD_REQUEST, "--fingerprint",
              "only an evidence file contains the genesis document that a fingerprint identifies, and "
              "this is not one. To verify the proof of a single record, use --genesis."},
        ExitCode::kUsage);
  if (!genesis) return context.report(genesis.error(), ExitCode::kUsage);
  return check_proof(context, restore_binary_file(*bytes, ""), options.file, *genesis, {});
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
  prove_command->callback([&context, prove_options] {
    context.action = [&context, prove_options] {
      return (prove_options->custody ? prove_custody : prove)(context, *prove_options);
    };
  });
  auto* verify_command = app.add_subcommand("verify", "Verify a proof or an evidence file offline");
  const auto verify_options = std::make_shared<VerifyOptions>();
  verify_command
      ->add_option("FILE", verify_options->file,
                   "File written by `kimberlite prove`, or downloaded from the web console")
      ->required();
  verify_command
      ->add_option("--genesis", verify_options->genesis,
                   "Genesis document to trust (default: genesis.json in the home folder)")
      ->type_name("FILE");
  verify_command
      ->add_option("--fingerprint", verify_options->fingerprint,
                   "Fingerprint of the network to trust, for an evidence file, which has its own genesis document")
      ->type_name("CHAIN_ID");
  verify_command->callback([&context, verify_options] {
    context.action = [&context, verify_options] { return verify(context, *verify_options); };
  });
}

}  // namespace kimberlite::cli

// The commands `values export` and `values check`, which hand confidential values to a court, a review team or a
// partner, together with proofs that they are the values on the ledger.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <filesystem>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "cli/audit/value_export.h"
#include "cli/commands/commands.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/record_pages.h"
#include "cli/nodes/value_reader.h"
#include "cli/proofs/comparison_summary.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/state_key.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "node/ledger/state_key.h"
#include "node/tables/csv.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/text/message_json.h"
#include "proto/text/typed_value.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

struct ValueExportArguments {
  std::vector<std::string> numbers;
  std::string partner;
  std::string from;
  std::string to;
  bool all = false;
  std::string out;

  [[nodiscard]] bool has_filter() const { return all || !partner.empty() || !from.empty() || !to.empty(); }
  /// An export for one partner must not reveal the price of a redirected shipment's other deal.
  [[nodiscard]] bool is_with_partner(const v1::CertificateRecord& record) const {
    return partner.empty() || record.exporter() == partner || record.importer() == partner;
  }
};

/// An export while it is collected.
struct CollectedValues {
  std::map<std::string, std::string> seeds;  ///< by commitment
  std::vector<std::string> proofs;
  std::size_t proof_bytes = 0;
  std::set<std::string> numbers;     ///< the certificates with a value in the export
  std::set<std::string> incomplete;  ///< the certificates with a value that the reader should open, but cannot
};

Result<std::int32_t> day_option(const std::string& option, const std::string& text, std::int32_t otherwise) {
  if (text.empty()) return otherwise;
  const auto day = parse_typed_date(text);
  if (!day) return fail(day.error().reason, option, day.error().message);
  return *day;
}

/// Returns the ids of the certificates that pass the filters and may have a value that is meant for the reader.
Result<std::set<std::string>> filtered_certificates(const Context& context, const ClientConfig& config,
                                                    const ValueExportArguments& arguments, ValueReader& reader) {
  TRY_ASSIGN(const auto first, day_option("--from", arguments.from, std::numeric_limits<std::int32_t>::min()));
  TRY_ASSIGN(const auto last, day_option("--to", arguments.to, std::numeric_limits<std::int32_t>::max()));
  if (first > last) return fail(Reason::BAD_DATES, "--from", "the first day is after the last day", "Exchange them.");
  if (!arguments.partner.empty() && !is_participant_code(arguments.partner))
    return fail(Reason::BAD_REQUEST, "--partner", "this is not a participant's code",
                "Give two capital letters, such as IN.");
  std::set<std::string> ids;
  const auto passes_filters = [&](const std::string& bytes, v1::CertificateRecord& record) {
    return record.ParseFromString(bytes) && record.issue_day() >= first && record.issue_day() <= last &&
           (arguments.is_with_partner(record) || std::ranges::count(record.former_importers(), arguments.partner) > 0);
  };
  const auto preview = [&](const std::string& bytes) {
    if (v1::CertificateRecord record; passes_filters(bytes, record)) reader.prefetch_seeds(record);
  };
  const auto visit = [&](const std::string&, const std::string& bytes) {
    v1::CertificateRecord record;
    if (!passes_filters(bytes, record)) return true;
    for (const v1::ConfidentialValue* value : values_of(record))
      if (reader.access_to(record, *value) != ValueAccess::kConfidential) ids.insert(record.number());
    if (!record.former_importers().empty()) ids.insert(record.number());
    return ids.size() <= kValueExportEntriesMax;
  };
  TRY(for_each_record(config, context.timeout_ms(), ledger::key_of<v1::CertificateRecord>(), visit, preview));
  return ids;
}

/// Returns the ids of the certificates with these numbers or ids.
Result<std::set<std::string>> named_certificates(const Context& context, const ClientConfig& config,
                                                 const std::vector<std::string>& numbers) {
  const std::string prefix = ledger::key_of<v1::CertificateRecord>();
  RemoteState state = state_of_any_node(config, context.timeout_ms());
  std::set<std::string> ids;
  for (const std::string& typed : numbers) {
    TRY_ASSIGN(const auto key, state_key_of(resolve_typed_number(context, typed)));
    const std::string number = key.starts_with(prefix) ? key.substr(prefix.size()) : key;
    TRY_ASSIGN(const auto records, state.read([&](const StateReader& all) { return certificates_named(all, number); }));
    if (records.empty())
      return fail(Reason::NOT_FOUND, typed, "the ledger has no certificate with this number", "Check the number.");
    const v1::CertificateRecord* meant = obvious_record(records);
    if (meant == nullptr) return std::unexpected(ambiguous_number(number, records));
    ids.insert(meant->number());
  }
  return ids;
}

std::unexpected<Error> export_too_large() {
  return fail(Reason::BAD_REQUEST, "--out",
              absl::StrCat("an export may have at most ", kValueExportBytesMax, " bytes and ", kValueExportEntriesMax,
                           " values"),
              "Export shorter periods with --from and --to.");
}

/// Adds the proof of a certificate or a correction, and the seeds of `values`, unless none of them opens. `id` is that
/// of the certificate.
template <typename Record>
Result<void> collect_record(const std::string& id, const Record& record,
                            const std::vector<const v1::ConfidentialValue*>& values, std::string proof,
                            ValueReader& reader, CollectedValues& collected) {
  bool opens_any = false;
  for (const v1::ConfidentialValue* value : values) {
    const ValueAccess access = reader.access_to(record, *value);
    if (access == ValueAccess::kNodeUnavailable)
      return fail(Reason::UNAVAILABLE, id,
                  "your own node does not respond, and the home folder has no viewing key for this certificate",
                  "Start the node, or give the keys with --viewing-keys.");
    const auto opened = access == ValueAccess::kOpens ? reader.opener()(*value) : std::nullopt;
    if (opened) collected.seeds.emplace(value->commitment(), opened->seed);
    opens_any = opens_any || opened.has_value();
    if (access == ValueAccess::kDoesNotOpen) collected.incomplete.insert(id);
  }
  if (!opens_any) return {};
  collected.numbers.insert(id);
  collected.proof_bytes += proof.size();
  collected.proofs.push_back(std::move(proof));
  if (collected.proof_bytes > kValueExportBytesMax || collected.seeds.size() > kValueExportEntriesMax)
    return export_too_large();
  return {};
}

/// Adds the values that a certificate's corrections replaced, from the latest correction `id` back to the first.
Result<void> collect_corrections(const Context& context, const ClientConfig& config, const GenesisDocument& genesis,
                                 const ValueExportArguments& arguments, std::string id, ValueReader& reader,
                                 CollectedValues& collected) {
  for (std::size_t count = 0; !id.empty(); ++count) {
    if (count == kValueExportEntriesMax) return export_too_large();
    auto proven = fetch_proven_record(config, genesis, context.timeout_ms(), ledger::key_of<v1::CorrectionRecord>(id));
    // A trader cannot read the corrections from before the certificate named it.
    if (!proven && proven.error().reason == Reason::NOT_A_PARTICIPANT) break;
    TRY(proven);
    v1::CorrectionRecord correction;
    if (!proven->value || !correction.ParseFromString(*proven->value) ||
        correction.state() != v1::CORRECTION_STATE_APPLIED)
      return fail(Reason::UNAVAILABLE, id, "the node cannot prove this correction yet", "Run the command again.");
    if (arguments.is_with_partner(correction.before().certificate()))
      TRY(collect_record(correction.about(), correction, replaced_values(correction), std::move(proven->proof), reader,
                         collected));
    id = correction.previous();
  }
  return {};
}

Result<CollectedValues> collect_values(const Context& context, const ValueExportArguments& arguments) {
  if (arguments.numbers.empty() != arguments.has_filter())
    return fail(Reason::BAD_REQUEST, "NUMBER", "choose the certificates in one way",
                "Give their numbers, or else --partner, --from, --to or --all.");
  if (std::error_code status; std::filesystem::exists(arguments.out, status))
    return fail(Reason::BAD_REQUEST, arguments.out, "this file already exists", "Choose another file name with --out.");
  TRY_ASSIGN(const auto genesis, load_home_genesis(context.options));
  if (!has_confidential_values(genesis))
    return fail(Reason::NOT_CONFIDENTIAL, "values export",
                "this network has plaintext values, so a proof already shows them", "Use `kimberlite prove`.");
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(auto reader, ValueReader::create(context.options, config, &genesis));
  TRY_ASSIGN(const auto ids, arguments.has_filter() ? filtered_certificates(context, config, arguments, reader)
                                                    : named_certificates(context, config, arguments.numbers));
  CollectedValues collected;
  const std::string prefix = ledger::key_of<v1::CertificateRecord>();
  std::vector<std::string> keys;
  for (const std::string& id : ids) keys.push_back(ledger::key_of<v1::CertificateRecord>(id));
  Result<void> added;
  std::vector<std::string> last_corrections;
  const auto collect = [&](const std::string& key, ProvenRecord proven) {
    const std::string id = key.substr(prefix.size());
    v1::CertificateRecord record;
    if (!proven.value || !record.ParseFromString(*proven.value))
      added = fail(Reason::UNAVAILABLE, id, "the node cannot prove this certificate yet", "Run the command again.");
    else if (arguments.is_with_partner(record))
      added = collect_record(id, record, values_of(record), std::move(proven.proof), reader, collected);
    if (!record.last_correction().empty()) last_corrections.push_back(record.last_correction());
    return added.has_value();
  };
  TRY(fetch_proven_records(config, genesis, context.timeout_ms(), keys, collect));
  TRY(added);
  for (const std::string& id : last_corrections)
    TRY(collect_corrections(context, config, genesis, arguments, id, reader, collected));
  for (const std::string& id : ids)
    if (!arguments.has_filter() && !collected.numbers.contains(id) && !collected.incomplete.contains(id))
      return fail(Reason::BAD_REQUEST, id,
                  "the values of this certificate are confidential, and are not encrypted to you",
                  "Ask its exporter or its importer for an export.");
  if (collected.numbers.empty() && collected.incomplete.empty())
    return fail(Reason::NOT_FOUND, "values export", "no certificate whose values you can read matches the options",
                "Check them, and --read-as.");
  if (collected.proofs.empty())
    return fail(Reason::BAD_REQUEST, "values export", "none of your viewing keys opens these values",
                "Restore the missing keys from a backup, or ask your partner for an export.");
  return collected;
}

Result<void> write_value_export(const std::string& file, const CollectedValues& collected) {
  v1::ValueExport content;
  content.set_format(kValueExportFormat);
  for (const auto& [commitment, seed] : collected.seeds) {
    v1::ValueSeed& entry = *content.add_seeds();
    entry.set_commitment(commitment);
    entry.set_seed(seed);
  }
  for (const std::string& proof : collected.proofs) content.add_proofs(proof);
  const std::string bytes = serialize_canonical(content);
  if (bytes.size() > kValueExportBytesMax) return export_too_large();
  return write_new_file(file, bytes, kSecretMode);
}

std::string counted_values(std::size_t values, std::size_t certificates) {
  return absl::StrCat(format_count(values), values == 1 ? " value of " : " values of ", format_count(certificates),
                      certificates == 1 ? " certificate" : " certificates");
}

CommandResult export_values(const Context& context, const ValueExportArguments& arguments) {
  TRY_ASSIGN(const auto collected, collect_values(context, arguments));
  TRY(write_value_export(arguments.out, collected));
  const std::set<std::string>& incomplete = collected.incomplete;
  context.print({{"file", arguments.out},
                 {"certificates", collected.numbers.size()},
                 {"values", collected.seeds.size()},
                 {"incomplete", json::array(incomplete.begin(), incomplete.end())}},
                "Wrote " + counted_values(collected.seeds.size(), collected.numbers.size()) + " to " + arguments.out +
                    " (mode 0600).\nThe file is not encrypted, so send it over a secure channel. Its recipient runs "
                    "`kimberlite values check`.\n");
  if (std::filesystem::path(arguments.out).extension() != kValueExportExtension)
    context.err << "warning: in a folder of viewing keys, an export is used only if its name ends in "
                << kValueExportExtension << ".\n";
  if (incomplete.empty()) return ExitCode::kOk;
  context.err
      << "warning: the export lacks values of these certificates, because none of your viewing keys opens them: "
      << printable(absl::StrJoin(incomplete, ", "))
      << ". Restore the missing keys, or ask your partner for an export.\n";
  return ExitCode::kPartlyDone;
}

struct ValueCheckArguments {
  std::string file;
  std::string genesis;
  bool csv = false;
};

/// Returns the dollars of each goods line, if the value is the declared one and opens.
json::array exported_lines(const v1::CertificateRecord& record, const ExportedValue& value) {
  json::array lines;
  if (!value.opened || value.role != "declared" || std::ssize(value.opened->line_cents) != record.hs_lines_size())
    return lines;
  for (const v1::HsLine& line : record.hs_lines())
    lines.push_back(json::object{{"hs", line.code()},
                                 {"carats", format_hundredths(line.weight_centicarats())},
                                 {"usd", format_hundredths(value.opened->line_cents[lines.size()])}});
  return lines;
}

/// Returns one object for each value. Its `usd` is null if the export does not open the value.
json::array exported_rows(const std::vector<ExportedCertificate>& certificates) {
  json::array rows;
  for (const auto& [record, height, block_time, values] : certificates) {
    const auto* state = v1::CertificateState_descriptor()->FindValueByNumber(record.state());
    for (const ExportedValue& value : values)
      rows.push_back(
          json::object{{"number", record.number()},
                       {"exporter", record.exporter()},
                       {"importer", record.importer()},
                       {"issue_date", format_date(record.issue_day())},
                       {"state", state == nullptr ? std::string() : value_name(*state)},
                       {"declared_carats", format_hundredths(record.weight_centicarats())},
                       {"role", value.role},
                       {"usd", value.opened ? json::value(format_hundredths(value.opened->cents)) : json::value()},
                       {"height", height.value},
                       {"block_time", format_time(block_time)},
                       {"hs", exported_lines(record, value)}});
  }
  return rows;
}

/// Formats a field of exported_rows(). Goods lines have the form CODE:CARATS:USD.
std::string exported_cell(const json::value& value) {
  if (value.is_null()) return "";
  if (!value.is_array()) return json_text(value);
  std::vector<std::string> lines;
  for (const json::value& line : value.get_array())
    lines.push_back(json_text(line.at("hs")) + ":" + json_text(line.at("carats")) + ":" + json_text(line.at("usd")));
  return absl::StrJoin(lines, " ");
}

std::string exported_csv(const json::array& rows) {
  tables::QueryResult result;
  for (const auto& field : rows.front().get_object()) result.columns.emplace_back(field.key());
  for (const json::value& row : rows) {
    auto& cells = result.rows.emplace_back();
    for (const auto& field : row.get_object())
      cells.push_back({exported_cell(field.value()), field.value().is_null(), false});
  }
  return tables::to_csv(result);
}

void print_exported_table(std::ostream& out, const json::array& rows) {
  Table table(
      {"number", "exporter", "importer", "issued", "state", ">declared ct", "value", ">US$", ">proven at block"});
  for (const json::value& row : rows) {
    const auto cell = [&](std::string_view name) { return exported_cell(row.at(name)); };
    table.add({cell("number"), cell("exporter"), cell("importer"), cell("issue_date"), cell("state"),
               cell("declared_carats"), cell("role"), row.at("usd").is_null() ? "confidential" : cell("usd"),
               cell("height")});
  }
  table.print(out);
}

/// Returns the epochs whose validators signed the proofs. REQUIRES: the export was verified.
std::set<Epoch> epochs_of_export(const v1::ValueExport& content) {
  std::set<Epoch> epochs;
  for (const std::string& bytes : content.proofs())
    if (v1::StateProof proof; proof.ParseFromString(bytes))
      epochs.insert(Epoch{static_cast<std::uint64_t>(proof.epochs_size()) + 1});
  return epochs;
}

CommandResult check_values(const Context& context, const ValueCheckArguments& arguments) {
  TRY_ASSIGN(const auto bytes, as_usage_error(read_file(arguments.file, kValueExportBytesMax)));
  TRY_ASSIGN(const auto genesis, as_usage_error(arguments.genesis.empty() ? load_home_genesis(context.options)
                                                                          : load_genesis(arguments.genesis)));
  const auto content = parse_value_export(bytes, arguments.file);
  const auto certificates = content ? verify_value_export(*content, genesis) : std::unexpected(content.error());
  if (!certificates) {
    Error error = certificates.error();
    if (content) error.field = absl::StrCat(arguments.file, " (field ", error.field, ")");
    if (!error.message.has_own_remedy()) error.message.add_remedy("Do not trust this export. Ask for a new one.");
    context.print({{"verified", false}, {"reason", reason_name(error.reason)}, {"message", error.message.text()}}, "");
    return context.report(error, ExitCode::kVerificationFailed);
  }
  const json::array rows = exported_rows(*certificates);
  const std::set<Epoch> epochs = epochs_of_export(*content);
  if (context.options.json) {
    json::array numbers;
    for (const Epoch epoch : epochs) numbers.emplace_back(epoch.value);
    context.out << json::object{{"verified", true},
                                {"network_name", genesis.genesis->network_name()},
                                {"chain_id", genesis.chain_id.hex()},
                                {"values", rows},
                                {"epochs", numbers},
                                {"comparison", comparison_to_json({})}}
                << '\n';
  } else if (arguments.csv) {
    context.out << exported_csv(rows);
    context.err << describe_uncompared(epochs) << '\n';
  } else {
    print_exported_table(context.out, rows);
    context.out << "\nVerified: the values shown match signed records of " << printable(genesis.genesis->network_name())
                << ", chain id " << genesis.chain_id.hex() << ".\n"
                << describe_uncompared(epochs)
                << "\nThe export does not show later changes, or whether other certificates exist.\n";
  }
  if (const auto closed = std::ranges::count_if(rows, [](const json::value& row) { return row.at("usd").is_null(); });
      closed > 0)
    context.err << "warning: the export does not open " << closed << " of the " << rows.size()
                << " values. Ask the other government of those certificates for an export.\n";
  return ExitCode::kOk;
}

void add_values_export(CLI::App& values, Context& context) {
  auto* command =
      values.add_subcommand("export", "Write a file that reveals and proves the values of chosen certificates");
  auto* arguments = context.run_with_arguments(*command, export_values);
  command->add_option("NUMBER", arguments->numbers, "Certificate numbers, or ids of recorded certificates");
  command->add_option("--partner", arguments->partner, "Export your certificates with this participant")
      ->transform(normalize_parties)
      ->type_name("CODE");
  command->add_option("--from", arguments->from, "Export your certificates that were issued on or after this day")
      ->type_name("DATE");
  command->add_option("--to", arguments->to, "Export your certificates that were issued on or before this day")
      ->type_name("DATE");
  command->add_flag("--all", arguments->all, "Export all certificates whose values you can read");
  command
      ->add_option("--out", arguments->out,
                   "File to write, such as case-17.values; an existing file is never overwritten")
      ->required()
      ->type_name("FILE");
  command->footer(
      "The file includes corrected and withdrawn values, and reveals no viewing key. Anyone who has it can read the "
      "values. The exit code is 5 if your keys do not open all of them.");
}

void add_values_check(CLI::App& values, Context& context) {
  auto* command = values.add_subcommand("check", "Verify an export offline, and print its values");
  auto* arguments = context.run_with_arguments(*command, check_values);
  command->add_option("FILE", arguments->file, "File written by `kimberlite values export`")->required();
  add_genesis_option(*command, arguments->genesis);
  command->add_flag("--csv", arguments->csv, "Print the values as CSV");
  command->footer(
      "The exit code is 4 if the file is damaged, a proof is invalid, or a seed does not match the ledger.");
}

}  // namespace

void add_values_commands(CLI::App& app, Context& context) {
  auto* values = app.add_subcommand("values", "Export confidential values with proofs, or check such an export")
                     ->require_subcommand(1);
  add_values_export(*values, context);
  add_values_check(*values, context);
}

}  // namespace kimberlite::cli

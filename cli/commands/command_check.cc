// The command `check`, which checks the QR code of a printed certificate: SITE/#NUMBER.ENVELOPE.SEED. Both encoded
// parts are base64url without padding. The seed exists only on a network with confidential values, and never leaves
// this machine. The code of an import receipt has two more parts, IMPORTER and TOKEN, and may lack the envelope (see
// node/console/trader/receipt_code.ts). The code of a certificate without an envelope is SITE/#NUMBER.REVISION.
#include <absl/strings/escaping.h>
#include <absl/strings/str_split.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <array>
#include <boost/json.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <ostream>
#include <vector>

#include "cli/certificates/certificate_verdict.h"
#include "cli/commands/commands.h"
#include "cli/event/value_display.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/listed_concerns.h"
#include "cli/nodes/trader_messages.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/context.h"
#include "cli/terminal/record_table.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/facts/verdicts/revisions.h"
#include "node/facts/verdicts/weight_history.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kReceiptCodeParts = 5;
/// The signed fields that a printed certificate shows, as in node/console/checking/printed_details.ts.
constexpr std::array kPrintedFields{
    "number", "revision", "issue_date",     "expiry_date", "body",     "exporter_trader", "importer_trader",
    "origin", "origins",  "unknown_origin", "allocated",   "importer", "parcels",         "hs",
    "carats", "usd"};
constexpr std::string_view kNameAdvice =
    "This command does not verify the importer's name. To verify it, open the code's address in a browser.\n";

/// The content of a QR code whose signature is valid for the key that it contains.
struct PrintedCode {
  std::string number;
  EnvelopePtr envelope;
  std::string seed;
  std::optional<std::uint32_t> revision;  ///< nullopt for a receipt
  std::string importer;                   ///< empty for a receipt

  [[nodiscard]] const v1::Event& event() const { return envelope->envelope().events(0); }
};

/// What a node reports about a printed code.
struct LedgerReport {
  facts::CertificateAssessment assessment;
  std::optional<bool> has_envelope;  ///< nullopt if the reader may not look up envelopes
  std::optional<v1::CertificateRecord> certificate;
  facts::PrintedChanges changes;
  std::optional<facts::PrintedReceipt> receipt;  ///< nullopt unless the code has a token of this certificate
};

/// Sets the revision and the importer if the event states a whole certificate that its exporter issued.
void read_certificate_event(PrintedCode& code) {
  if (code.event().has_certificate_issue()) {
    code.revision = 1;
    code.importer = code.event().certificate_issue().importer();
  } else if (v1::CorrectCertificate amendment;
             code.event().other().UnpackTo(&amendment) && amendment.revision() > 1 && !is_recorded_id(code.number)) {
    code.revision = amendment.revision();
    code.importer = amendment.importer();
  }
}

Result<PrintedCode> parse_printed_code(const std::vector<std::string>& parts, const GenesisDocument& genesis) {
  PrintedCode code;
  std::string signed_bytes;
  if (parts.size() < 2 || (parts.size() > 3 && parts.size() != kReceiptCodeParts) ||
      !absl::WebSafeBase64Unescape(parts[1], &signed_bytes) ||
      (parts.size() > 2 && !absl::WebSafeBase64Unescape(parts[2], &code.seed)))
    return fail(Reason::BAD_REQUEST, "CODE", "this is not the full text of a certificate's QR code",
                "Scan it again, and put the text in quotes. To check only a number, add the printed revision, as in "
                "`--revision 2`. A copy that shows none is revision 1.");
  auto opened = open_envelope(signed_bytes, genesis.chain_id);
  if (!opened)
    return fail(Reason::PROOF_INVALID, "CODE",
                "the code has no valid signature for this network (" + opened.error().message.text() + ")",
                "Do not trust the printed certificate.");
  code.envelope = *std::move(opened);
  code.number = parts.front();
  const bool has_one_event = code.envelope->envelope().events_size() == 1;
  if (has_one_event) read_certificate_event(code);
  if (!has_one_event || event_certificate_number(code.event()) != code.number ||
      !(code.revision || code.event().has_receipt_confirm()))
    return fail(Reason::PROOF_INVALID, "CODE",
                "the signed event does not issue, amend or confirm the certificate with the code's number",
                "Do not trust the printed certificate.");
  return code;
}

/// Returns the office that signed the code, if the genesis document lists its key with the right to sign the event.
std::string founding_office(const PrintedCode& code, const GenesisDocument& genesis) {
  const auto find = [&](const StateReader& state) -> std::string {
    v1::KeyRecord key;
    if (!key.ParseFromString(state.get("key/" + code.envelope->key().hex()).value_or("")) ||
        key.party() != code.envelope->envelope().participant())
      return "";
    const bool may_sign =
        code.revision ? key.exporting() && prefix_holder_now(state, code.number) == key.party() : key.importing();
    return may_sign ? key.holder() : "";
  };
  return genesis_records(genesis).read(find).value_or("");
}

/// Assesses a printed certificate, or the receipt with `receipt_token`, at the first node that responds. `envelope` is
/// null if the code has none.
Result<LedgerReport> ask_ledger(const Context& context, const ClientConfig& config, facts::PrintedCertificate printed,
                                const EnvelopePtr& envelope, std::string_view receipt_token) {
  printed.audience = office_audience(config, context.timeout_ms());
  const Digest envelope_id = envelope ? envelope->id() : Digest{};
  if (envelope && printed.revision) printed.envelope_id = envelope_id.view();
  return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) -> Result<LedgerReport> {
    TRY_ASSIGN(const auto status, node.status());
    printed.is_state_current = status.progressing();
    const auto assess = [&](const StateReader& records) {
      LedgerReport report;
      report.assessment = facts::assess_printed_certificate(records, TimeMs{status.block_time_ms()}, printed);
      report.certificate = facts::find_checked_certificate(records, printed.number, std::nullopt);
      if (!report.certificate) return report;
      const facts::Revisions revisions(records, *report.certificate);
      if (printed.revision) report.changes = revisions.changes_since(*printed.revision, facts::ChangeDetail::kAll);
      report.receipt = facts::find_printed_receipt(revisions, receipt_token);
      return report;
    };
    TRY_ASSIGN(LedgerReport report, state_of_node(node).read(assess));
    if (report.certificate) add_concerns_of_hidden_records(context, *report.certificate, report.assessment);
    if (!envelope || !status.progressing()) return report;
    if (const auto found = node.envelope(envelope_id)) report.has_envelope = found->outcome() == v1::OUTCOME_FINAL;
    return report;
  });
}

/// Returns the token in the parts of a receipt's code, or an empty string.
std::string receipt_token_in(const std::vector<std::string>& parts) {
  std::string token;
  return parts.size() == kReceiptCodeParts && absl::WebSafeBase64Unescape(parts.back(), &token) ? token : "";
}

void print_changed_details(std::ostream& out, std::string_view heading,
                           const std::vector<facts::FieldChange>& changes) {
  const auto shown = [](const std::string& value) { return value.empty() ? "none" : printable(value); };
  if (!changes.empty()) out << heading << '\n';
  for (const facts::FieldChange& change : changes) {
    out << "  " << printable(facts::change_label(change));
    if (change.before != change.after) out << ": " << shown(change.before) << " -> " << shown(change.after);
    out << '\n';
  }
}

void print_checked_copy(std::ostream& out, const LedgerReport& report) {
  print_verdict(out, report.assessment);
  print_changed_details(out, "Changed since this revision:", report.changes.amended);
  print_changed_details(
      out, "Changed later without a new revision, so a genuine copy may show either:", report.changes.later);
}

void add_checked_copy(const LedgerReport& report, json::object& response) {
  response["paper"] = to_json(report.assessment);
  response["changes"] = facts::changes_to_json(report.changes.amended);
  response["later_changes"] = facts::changes_to_json(report.changes.later);
}

/// Returns the fields of the signed event. Its "usd" is null if the value is encrypted and the code's seed does not
/// open it.
json::object signed_fields(const PrintedCode& code, const GenesisDocument& genesis) {
  const auto content = open_event(code.event());
  const auto message = content->copy();
  const bool is_encrypted = encrypted_value_of(*content->kind, *message) != nullptr;
  const bool opens = reveal_prices(*content->kind, *message, [&](const v1::ConfidentialValue& value) {
    return open_value(value, genesis.chain_id.view(), code.seed);
  });
  json::object fields = message_to_json(*message);
  fields.stable_erase("encrypted_value");
  if (is_encrypted && !opens) fields["usd"] = nullptr;
  return fields;
}

json::object only_printed_fields(const json::object& fields) {
  json::object printed;
  for (const std::string_view name : kPrintedFields)
    if (const json::value* value = fields.if_contains(name)) printed[name == "body" ? "office" : name] = *value;
  return printed;
}

/// Returns the sentence for a code that has no seed.
std::string describe_missing_seed(const Context& context, const PrintedCode& code, const GenesisDocument& genesis,
                                  const Result<LedgerReport>& report) {
  v1::CertificateRecord sides = report && report->certificate ? *report->certificate : v1::CertificateRecord();
  if (code.revision) {
    sides.set_exporter(code.envelope->envelope().participant());
    sides.set_importer(code.importer);
  }
  const auto content = open_event(code.event());
  auto display = ValueDisplay::create(context.options, {}, &genesis);
  if (!display || sides.importer().empty()) return "Confidential";
  return display->known_to(sides, *encrypted_value_of(*content->kind, *content->message));
}

/// Returns true if the certificate was amended after the code's event.
bool was_corrected_since(const PrintedCode& code, const Result<LedgerReport>& report) {
  if (!report || !report->certificate) return false;
  // Before rules version 5, a correction made no new revision.
  return report->assessment.of_revision == v1::PAPER_VERDICT_CORRECTED ||
         (code.event().has_certificate_issue() &&
          std::ranges::count(report->certificate->history(), "cert.correct", &v1::HistoryLine::event) > 0);
}

/// Checks a number and a revision, which were typed or are all that the code has.
CommandResult check_revision(const Context& context, const std::string& typed_number,
                             const std::string& typed_revision) {
  const auto config = load_client_config(context.options);
  const std::string number = parse_typed_id(resolve_typed_number(context, typed_number)).number;
  if (number.empty())
    return context.report({Reason::MALFORMED_NUMBER, "CODE", invalid_number_message(typed_number)}, ExitCode::kUsage);
  TRY_ASSIGN(const auto revision, as_usage_error(facts::parse_revision(typed_revision)));
  TRY(config);
  auto report =
      ask_ledger(context, *config, {.number = number, .stated_centicarats = {}, .revision = revision}, nullptr, "");
  if (!report && report.error().reason == Reason::NOT_A_PARTICIPANT)
    report.error().message.add_remedy("Anybody can run the public check: `kimberlite query check number=" + number +
                                      " revision=" + std::to_string(revision) + "`.");
  TRY(report);
  if (context.options.json) {
    json::object response{{"number", number}};
    add_checked_copy(*report, response);
    context.out << response << '\n';
  } else {
    print_checked_copy(context.out, *report);
    if (report->certificate)
      context.out << "For the details that the copy must show, run `kimberlite show " << number << "`.\n";
  }
  const bool exists = report->certificate && report->assessment.of_revision != v1::PAPER_VERDICT_ALTERED;
  return exists ? ExitCode::kOk : ExitCode::kNotFound;
}

/// Checks the code of a receipt that has no envelope. The reader must have access to the certificate.
CommandResult check_unsigned_receipt(const Context& context, const std::vector<std::string>& parts) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(const auto report, ask_ledger(context, config, {.number = parts.front(), .stated_centicarats = {}},
                                           nullptr, receipt_token_in(parts)));
  const std::optional<facts::PrintedReceipt>& printed = report.receipt;
  // This command reads only the latest corrections, and none from before rules version 5.
  if (!printed && report.certificate &&
      (report.certificate->corrections() > 0 ||
       std::ranges::any_of(report.certificate->history(), facts::is_amendment_line)))
    return fail(
        Reason::PROOF_INVALID, "CODE", "the code is not that of the current receipt",
        "The certificate was corrected, so the print may be out of date. Do not accept it, and ask for a new one.");
  if (!printed)
    return fail(Reason::PROOF_INVALID, "CODE", "the code does not belong to a receipt on this ledger",
                "Scan it again. If the result is the same, do not accept the receipt.");
  const std::string carats = format_hundredths(printed->certificate.received_centicarats());
  if (context.options.json) {
    json::object response{{"number", printed->certificate.number()},
                          {"receipt", facts::describe_receipt(*printed)},
                          {"received_carats", carats}};
    facts::add_to_json(report.assessment.concerns, response);
    context.out << response << '\n';
  } else {
    context.out << facts::describe_receipt(*printed) << '\n';
    print_concerns(context.out, report.assessment.concerns);
    context.out << "Weight received: " << carats << " ct\n" << kNameAdvice;
  }
  return ExitCode::kOk;
}

/// Continues a sentence about the office that signed a code which the ledger lacks, or for which no node answered.
std::string describe_unconfirmed_code(bool is_receipt, bool is_answered) {
  if (is_receipt)
    return std::string(" signed this receipt, but ") +
           (is_answered ? "THE LEDGER HAS NOT ACCEPTED IT" : "no node confirmed that it still stands") +
           ". Ask the office before you accept it.";
  return std::string(" signed this code. ") +
         (is_answered ? "THE LEDGER HAS NOT ACCEPTED IT, so ask the office before you clear the goods."
                      : "No node confirmed it, so its key may have been revoked, or the certificate amended, voided or "
                        "used since.");
}

/// The ledger cannot assess a code's seed, which no node receives.
void mark_false_seed(facts::CertificateAssessment& assessment) {
  if (assessment.verdict != v1::PAPER_VERDICT_VALID) return;
  assessment.verdict = v1::PAPER_VERDICT_ALTERED;
  assessment.text = "The QR code does not open the signed value.";
}

/// Returns the error for a code for which neither the ledger nor the genesis document vouches.
std::unexpected<Error> unlisted_key_error(bool is_answered, const std::string& issuer) {
  if (is_answered)
    return fail(Reason::PROOF_INVALID, "CODE",
                "the ledger has not accepted the signed event, and the genesis document does not list its key",
                "Do not trust the printed certificate." + (issuer.empty() ? "" : " " + issuer + "."));
  return fail(Reason::UNAVAILABLE, "CODE",
              "the genesis document does not list the key that signed this code, and no node confirmed the code",
              "Check it again when a node responds.");
}

const char* heading_of_signed_values(bool is_receipt, bool is_outdated) {
  if (is_receipt) return "\nThe office signed these values when it confirmed the import:\n\n";
  return is_outdated ? "\nThe code is NOT the current one. It has these signed values:\n\n"
                     : "\nThe printed certificate must show these signed values:\n\n";
}

CommandResult check_printed_code(const Context& context, const std::vector<std::string>& parts) {
  TRY_ASSIGN(const auto genesis, as_usage_error(load_home_genesis(context.options)));
  if (parts.size() == kReceiptCodeParts && parts[1].empty()) return check_unsigned_receipt(context, parts);
  TRY_ASSIGN(const auto code, parse_printed_code(parts, genesis));
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  Result<LedgerReport> report =
      ask_ledger(context, config, {.number = code.number, .stated_centicarats = {}, .revision = code.revision},
                 code.envelope, receipt_token_in(parts));
  const bool is_answered = report && report->has_envelope.has_value();
  const bool on_ledger = is_answered && *report->has_envelope;
  const bool is_missing = is_answered && !on_ledger;
  const std::string office = founding_office(code, genesis);
  const std::string issuer = report ? describe_issuer_contact(report->assessment) : "";
  if (!on_ledger && office.empty()) return unlisted_key_error(is_answered, issuer);
  json::object fields = signed_fields(code, genesis);
  const bool lacks_value = fields.contains("usd") && fields.at("usd").is_null();
  const bool has_false_seed = lacks_value && !code.seed.empty();
  if (has_false_seed && report) mark_false_seed(report->assessment);
  const bool was_corrected = was_corrected_since(code, report);
  const bool is_receipt = code.event().has_receipt_confirm();
  const bool is_proposal = on_ledger && report->assessment.of_revision == v1::PAPER_VERDICT_NOT_IN_EFFECT;
  std::string receipt;
  if (is_receipt && on_ledger && report->certificate)
    receipt =
        report->receipt ? facts::describe_receipt(*report->receipt) : facts::describe_receipt(*report->certificate);
  if (context.options.json) {
    json::object response{{"number", code.number},
                          {"envelope_id", code.envelope->id().hex()},
                          {"participant", code.envelope->envelope().participant()},
                          {"action", event_name(code.event())},
                          {"on_ledger", is_answered ? json::value(on_ledger) : json::value()},
                          {"corrected", was_corrected},
                          {"event", std::move(fields)}};
    if (on_ledger) add_checked_copy(*report, response);
    if (report && report->assessment.issuer_contact)
      response["issuer"] = message_to_json(*report->assessment.issuer_contact);
    if (!receipt.empty()) response["receipt"] = receipt;
    context.out << response << '\n';
  } else {
    if (!receipt.empty()) {
      context.out << receipt << '\n';
      print_concerns(context.out, report->assessment.concerns);
      context.out << kNameAdvice;
    } else if (on_ledger) {
      print_checked_copy(context.out, *report);
    } else {
      context.out << "The office " << printable(office) << describe_unconfirmed_code(is_receipt, is_answered) << '\n';
    }
    if (!is_answered && code.revision > 1U)
      context.out << "The code proposes a revision. Only a node can tell whether it took effect, and is the latest.\n";
    if (!on_ledger && !is_receipt && !issuer.empty()) context.out << issuer << '\n';
    if (was_corrected)
      context.out << "NOTE: the certificate was corrected later; for the current figures, run `kimberlite show "
                  << code.number << "`\n";
    if (lacks_value)
      fields["usd"] = has_false_seed ? "DOES NOT OPEN" : describe_missing_seed(context, code, genesis, report);
    context.out << heading_of_signed_values(is_receipt, is_proposal || was_corrected);
    if (!is_receipt) fields = only_printed_fields(fields);
    // A genuine print can have either value of a detail that changed without a new revision.
    if (on_ledger && !is_receipt)
      for (const auto& change : report->changes.later) fields.stable_erase(change.field);
    record_fields(std::move(fields)).print(context.out);
  }
  if (has_false_seed)
    return fail(Reason::PROOF_INVALID, "CODE", "the code's seed does not open the signed value",
                "Do not trust the printed dollars.");
  return is_missing || is_proposal ? ExitCode::kNotFound : ExitCode::kOk;
}

CommandResult check_code_or_number(const Context& context, const std::string& text, const std::string& revision) {
  const std::vector<std::string> parts = absl::StrSplit(text.substr(text.rfind('#') + 1), '.');
  if (!revision.empty() && parts.size() > 1)
    return fail(Reason::BAD_REQUEST, "--revision", "a QR code states its own revision", "Omit the option.");
  if (!revision.empty()) return check_revision(context, parts[0], revision);
  if (parts.size() == 2 && facts::parse_revision(parts[1])) return check_revision(context, parts[0], parts[1]);
  return check_printed_code(context, parts);
}

}  // namespace

void add_check_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("check", "Check the QR code of a printed certificate, and show its signed values");
  const auto text = std::make_shared<std::string>();
  command->add_option("CODE", *text, "The text of the QR code, in quotes, or a certificate number")->required();
  const auto revision = std::make_shared<std::string>();
  command
      ->add_option("--revision", *revision,
                   "With a number, the revision on the printed certificate, or 1 if it shows none")
      ->type_name("NUMBER");
  command->footer(
      "If no node responds, the command checks the signature against the genesis document. On a network with "
      "confidential values, the code reveals the certificate's dollars. The command sends that part to no node.\nExit "
      "code 0 does not mean that the certificate is valid. With --json, a script must test that paper.headline is "
      "\"valid\".");
  context.on_run(*command, [&context, text, revision] { return check_code_or_number(context, *text, *revision); });
}

}  // namespace kimberlite::cli

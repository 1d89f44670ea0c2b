// The command `check`, which checks the QR code of a printed certificate: SITE/#NUMBER.ENVELOPE.SEED. Both encoded
// parts are base64url without padding. The seed exists only on a network with confidential values, and never leaves
// this machine. The code of an import receipt has two more parts, IMPORTER and TOKEN, and may lack the envelope (see
// node/console/trader/receipt_code.ts).
#include <absl/strings/escaping.h>
#include <absl/strings/str_split.h>

#include <CLI/CLI.hpp>
#include <boost/json.hpp>
#include <memory>
#include <optional>
#include <vector>

#include "cli/commands/certificate_verdict.h"
#include "cli/commands/commands.h"
#include "cli/event/certificate_records.h"
#include "cli/event/offline_completion.h"
#include "cli/event/value_display.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/trader_messages.h"
#include "cli/terminal/context.h"
#include "cli/terminal/record_table.h"
#include "kimberlite/v1/envelope.pb.h"
#include "node/guidance/verdicts/import_receipt.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

constexpr std::size_t kReceiptCodeParts = 5;
constexpr std::string_view kNameAdvice =
    "This command does not verify the importer's name. To verify it, open the code's address in a browser.\n";

/// The content of a QR code whose signature is valid for the key that it contains.
struct PrintedCode {
  std::string number;
  EnvelopePtr envelope;
  std::string seed;

  [[nodiscard]] const v1::Event& event() const { return envelope->envelope().events(0); }
};

/// What a node reports about a printed code.
struct LedgerReport {
  guidance::CertificateAssessment assessment;
  std::optional<bool> has_envelope;  ///< nullopt if the reader may not look up envelopes
  std::optional<v1::CertificateRecord> certificate;
};

Result<PrintedCode> parse_printed_code(const std::vector<std::string>& parts, const GenesisDocument& genesis) {
  PrintedCode code;
  std::string signed_bytes;
  if (parts.size() < 2 || (parts.size() > 3 && parts.size() != kReceiptCodeParts) ||
      !absl::WebSafeBase64Unescape(parts[1], &signed_bytes) ||
      (parts.size() > 2 && !absl::WebSafeBase64Unescape(parts[2], &code.seed)))
    return fail(Reason::BAD_REQUEST, "CODE",
                "this is not the full text of a certificate's QR code. Scan it again, and put the text in quotes. To "
                "check only a number, run `kimberlite show NUMBER`.");
  auto opened = open_envelope(signed_bytes, genesis.chain_id);
  if (!opened)
    return fail(Reason::PROOF_INVALID, "CODE",
                "the code has no valid signature for this network (" + opened.error().message +
                    "). Do not trust the printed certificate.");
  code.envelope = *std::move(opened);
  code.number = parts.front();
  if (code.envelope->envelope().events_size() != 1 || event_certificate_number(code.event()) != code.number ||
      !(code.event().has_certificate_issue() || code.event().has_receipt_confirm()))
    return fail(Reason::PROOF_INVALID, "CODE",
                "the signed event does not issue or confirm the certificate with the code's number. Do not trust the "
                "printed certificate.");
  return code;
}

/// Returns the office that signed the code, if the genesis document lists its key with the right to sign the event.
std::string founding_office(const PrintedCode& code, const GenesisDocument& genesis) {
  const auto find = [&](const StateReader& state) -> std::string {
    v1::KeyRecord key;
    if (!key.ParseFromString(state.get("key/" + code.envelope->key().hex()).value_or("")) ||
        key.party() != code.envelope->envelope().participant())
      return "";
    const bool may_sign = code.event().has_certificate_issue()
                              ? key.exporting() && prefix_holder_now(state, code.number) == key.party()
                              : key.importing();
    return may_sign ? key.holder() : "";
  };
  return genesis_records(genesis).read(find).value_or("");
}

/// Assesses a number at one node. The result does not state whether the ledger has an envelope.
Result<LedgerReport> assess_at(NodeClient& node, const v1::GetStatusResponse& status, std::string_view number,
                               const guidance::Audience& audience) {
  const guidance::PrintedCertificate printed{
      .number = number, .stated_centicarats = {}, .is_state_current = status.progressing(), .audience = audience};
  RemoteState state([&node](const std::string& key) { return node.value(key); });
  return state.read([&](const StateReader& records) {
    return LedgerReport{guidance::assess_printed_certificate(records, TimeMs{status.block_time_ms()}, printed),
                        std::nullopt, guidance::find_checked_certificate(records, number, std::nullopt)};
  });
}

Result<LedgerReport> ask_ledger(const Context& context, const ClientConfig& config, const PrintedCode& code) {
  return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) -> Result<LedgerReport> {
    TRY_ASSIGN(const auto status, node.status());
    TRY_ASSIGN(LedgerReport report,
               assess_at(node, status, code.number, office_audience(config, context.timeout_ms())));
    if (const auto found = node.envelope(code.envelope->id()); found && status.progressing())
      report.has_envelope = found->outcome() == v1::OUTCOME_FINAL;
    return report;
  });
}

/// Returns the fields of the signed event. Its "usd" is null if the value is encrypted and the code's seed does not
/// open it.
json::object signed_fields(const PrintedCode& code, const GenesisDocument& genesis) {
  const auto content = open_event(code.event());
  const std::unique_ptr<google::protobuf::Message> message(content->message->New());
  message->CopyFrom(*content->message);
  const bool is_encrypted = encrypted_value_of(*content->kind, *message) != nullptr;
  const bool opens = reveal_prices(*content->kind, *message, [&](const v1::ConfidentialValue& value) {
    return open_value(value, genesis.chain_id.view(), code.seed);
  });
  json::object fields = message_to_json(*message);
  fields.stable_erase("encrypted_value");
  if (is_encrypted && !opens) fields["usd"] = nullptr;
  return fields;
}

/// Returns the sentence for a code that has no seed.
std::string describe_missing_seed(const Context& context, const PrintedCode& code, const GenesisDocument& genesis,
                                  const Result<LedgerReport>& report) {
  v1::CertificateRecord sides = report && report->certificate ? *report->certificate : v1::CertificateRecord();
  if (code.event().has_certificate_issue()) {
    sides.set_exporter(code.envelope->envelope().participant());
    sides.set_importer(code.event().certificate_issue().importer());
  }
  const auto content = open_event(code.event());
  auto display = ValueDisplay::create(context.options, {}, &genesis);
  if (!display || sides.importer().empty()) return "Confidential";
  return display->known_to(sides, *encrypted_value_of(*content->kind, *content->message));
}

/// Returns true if the ledger's certificate no longer has the figures with which it was issued.
bool was_corrected_since(const PrintedCode& code, const Result<LedgerReport>& report) {
  return code.event().has_certificate_issue() && report && report->certificate &&
         std::ranges::any_of(report->certificate->history(),
                             [](const auto& step) { return step.event() == "cert.correct"; });
}

/// Checks the code of a receipt that has no envelope. The reader must have access to the certificate.
ExitCode check_unsigned_receipt(const Context& context, const std::vector<std::string>& parts) {
  const auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  const auto report = call_any_node(*config, context.timeout_ms(), [&](NodeClient& node) -> Result<LedgerReport> {
    TRY_ASSIGN(const auto status, node.status());
    return assess_at(node, status, parts.front(), office_audience(*config, context.timeout_ms()));
  });
  if (!report) return context.report(report.error());
  const std::optional<v1::CertificateRecord>& record = report->certificate;
  std::string token;
  if (!record || !absl::WebSafeBase64Unescape(parts.back(), &token) || !guidance::is_receipt_token(*record, token))
    return context.report({Reason::PROOF_INVALID, "CODE",
                           "the code does not belong to a receipt on this ledger. Scan it again. If the result is the "
                           "same, do not accept the receipt."},
                          ExitCode::kVerificationFailed);
  const std::string carats = format_hundredths(record->received_centicarats());
  if (context.options.json) {
    json::object response{
        {"number", record->number()}, {"receipt", guidance::describe_receipt(*record)}, {"received_carats", carats}};
    guidance::add_to_json(report->assessment.concerns, response);
    context.out << response << '\n';
  } else {
    context.out << guidance::describe_receipt(*record) << '\n';
    print_concerns(context.out, report->assessment.concerns);
    context.out << "Weight received: " << carats << " ct\n" << kNameAdvice;
  }
  return ExitCode::kOk;
}

ExitCode check_printed_code(const Context& context, const std::string& text) {
  const auto genesis = load_home_genesis(context.options);
  if (!genesis) return context.report(genesis.error(), ExitCode::kUsage);
  const std::vector<std::string> parts = absl::StrSplit(text.substr(text.rfind('#') + 1), '.');
  if (parts.size() == kReceiptCodeParts && parts[1].empty()) return check_unsigned_receipt(context, parts);
  const auto code = parse_printed_code(parts, *genesis);
  if (!code)
    return context.report(
        code.error(), code.error().reason == Reason::BAD_REQUEST ? ExitCode::kUsage : ExitCode::kVerificationFailed);
  const auto config = load_client_config(context.options);
  if (!config) return context.report(config.error());
  const Result<LedgerReport> report = ask_ledger(context, *config, *code);
  const bool is_answered = report && report->has_envelope.has_value();
  const bool on_ledger = is_answered && *report->has_envelope;
  const bool is_missing = is_answered && !on_ledger;
  const std::string office = founding_office(*code, *genesis);
  const std::string issuer = report ? describe_issuer_contact(report->assessment) : "";
  if (is_missing && office.empty())
    return context.report({Reason::PROOF_INVALID, "CODE",
                           "the ledger has not accepted the signed event, and the genesis document does not list its "
                           "key. Do not trust the printed certificate." +
                               (issuer.empty() ? "" : " " + issuer + ".")},
                          ExitCode::kVerificationFailed);
  if (!is_answered && office.empty())
    return context.report({Reason::UNAVAILABLE, "CODE",
                           "the genesis document does not list the key that signed this code, and no node confirmed "
                           "the code. Check it again when a node responds."});
  json::object fields = signed_fields(*code, *genesis);
  const bool lacks_value = fields.contains("usd") && fields.at("usd").is_null();
  const bool has_false_seed = lacks_value && !code->seed.empty();
  const bool was_corrected = was_corrected_since(*code, report);
  const bool is_receipt = code->event().has_receipt_confirm();
  const std::string receipt =
      is_receipt && on_ledger && report->certificate ? guidance::describe_receipt(*report->certificate) : "";
  if (context.options.json) {
    json::object response{{"number", code->number},
                          {"envelope_id", code->envelope->id().hex()},
                          {"participant", code->envelope->envelope().participant()},
                          {"action", event_name(code->event())},
                          {"on_ledger", is_answered ? json::value(on_ledger) : json::value()},
                          {"corrected", was_corrected},
                          {"event", std::move(fields)}};
    if (on_ledger) response["paper"] = to_json(report->assessment);
    if (report && report->assessment.issuer_contact)
      response["issuer"] = message_to_json(*report->assessment.issuer_contact);
    if (!receipt.empty()) response["receipt"] = receipt;
    context.out << response << '\n';
  } else {
    if (!receipt.empty()) {
      context.out << receipt << '\n';
      print_concerns(context.out, report->assessment.concerns);
      context.out << kNameAdvice;
    } else if (on_ledger)
      print_verdict(context.out, report->assessment);
    else if (is_receipt)
      context.out << "The office " << printable(office) << " signed this receipt, but "
                  << (is_answered ? "THE LEDGER HAS NOT ACCEPTED IT" : "no node confirmed that it still stands")
                  << ". Ask the office before you accept it.\n";
    else
      context.out << "The office " << printable(office) << " signed this code. "
                  << (is_answered
                          ? "THE LEDGER HAS NOT ACCEPTED IT, so ask the office before you clear the goods.\n"
                          : "No node confirmed it, so its key may have been revoked, or the certificate voided or "
                            "used since.\n");
    if (!on_ledger && !is_receipt && !issuer.empty()) context.out << issuer << '\n';
    if (was_corrected)
      context.out << "NOTE: the certificate was corrected later; for the current figures, run `kimberlite show "
                  << code->number << "`\n";
    if (lacks_value)
      fields["usd"] = has_false_seed ? "DOES NOT OPEN" : describe_missing_seed(context, *code, *genesis, report);
    context.out << (is_receipt ? "\nThe office signed these values when it confirmed the import:\n\n"
                               : "\nThe printed certificate must show these signed values:\n\n");
    record_fields(std::move(fields)).print(context.out);
  }
  if (has_false_seed)
    return context.report({Reason::PROOF_INVALID, "CODE",
                           "the code's seed does not open the signed value. Do not trust the printed dollars."},
                          ExitCode::kVerificationFailed);
  return is_missing ? ExitCode::kNotFound : ExitCode::kOk;
}

}  // namespace

void add_check_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("check", "Check the QR code of a printed certificate, and show its signed values");
  const auto text = std::make_shared<std::string>();
  command->add_option("CODE", *text, "The text of the QR code, in quotes")->required();
  command->footer(
      "If no node responds, the command checks the signature against the genesis document. On a network with "
      "confidential values, the code reveals the certificate's dollars. The command sends that part to no node.");
  command->callback(
      [&context, text] { context.action = [&context, text] { return check_printed_code(context, *text); }; });
}

}  // namespace kimberlite::cli

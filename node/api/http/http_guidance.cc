#include "node/api/http/http_guidance.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/api/http/http_concerns.h"
#include "node/api/http/http_values.h"
#include "node/guidance/actions.h"
#include "node/guidance/next_block.h"
#include "node/guidance/verdicts/certificate_ids.h"
#include "node/guidance/verdicts/import_receipt.h"
#include "node/guidance/verdicts/printed_certificate.h"
#include "node/guidance/verdicts/vouching.h"
#include "node/guidance/verdicts/weight_history.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/log/block.h"
#include "proto/messages/envelope.h"
#include "proto/messages/schema.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;
using tables::QueryResult;

struct CheckRequest {
  std::string number;
  std::optional<std::int64_t> stated_centicarats;
  std::string receipt_token;
};

Result<CheckRequest> parse_check_request(const tables::Query& query) {
  CheckRequest check;
  for (const tables::Condition& condition : query.conditions) {
    if (condition.column == "number") {
      check.number = parse_typed_id(condition.value).number;
      if (check.number.empty() && !condition.value.empty())
        return fail(Reason::MALFORMED_NUMBER, "number", invalid_number_message(condition.value));
    } else if (condition.column == "carats") {
      const auto weight = parse_hundredths(condition.value);
      if (!weight)
        return fail(Reason::BAD_AMOUNT, "carats",
                    "expected the weight in carats shown on the printed certificate, such as 490.00");
      check.stated_centicarats = *weight;
    } else if (condition.column == "receipt_token") {
      check.receipt_token = from_hex(condition.value).value_or("");
      if (check.receipt_token.size() != guidance::kReceiptTokenBytes)
        return fail(Reason::BAD_REQUEST, "receipt_token",
                    "expected the 32 hex digits of the token in a receipt's QR code. Scan the code again.");
    } else {
      return fail(Reason::BAD_REQUEST, condition.column,
                  "unknown parameter. Use only number, carats and receipt_token, as in "
                  "/v1/check?number=BW-0000001&carats=490.00.");
    }
  }
  if (check.number.empty())
    return fail(Reason::BAD_REQUEST, "number",
                "the certificate number is missing. Add a parameter such as number=BW-0000001.");
  return check;
}

/// Reads the envelope with this id from the node's log. Fails with UNAVAILABLE if it is missing or unreadable.
Result<v1::Envelope> logged_envelope(const storage::Snapshot& snapshot, const Digest& id) {
  const auto unreadable =
      fail(Reason::UNAVAILABLE, "carats",
           "this node cannot read the certificate's earlier weights from its log. Try another node.");
  const auto location = snapshot.find_envelope(id);
  if (!location) return unreadable;
  const auto leaves = snapshot.leaves(location->index, 1, kEnvelopeBytesMax);
  if (!leaves || leaves->empty()) return unreadable;
  const auto accepted = decode_accepted_leaf(leaves->front());
  v1::SignedEnvelope signed_envelope;
  v1::Envelope envelope;
  if (!accepted || !signed_envelope.ParseFromString(*accepted) || !envelope.ParseFromString(signed_envelope.payload()))
    return unreadable;
  return envelope;
}

/// Builds a single-row result, column by column. Empty values become NULL.
class Row {
 public:
  void add(std::string name, std::string value) {
    result_.columns.push_back(std::move(name));
    const bool empty = value.empty();
    result_.rows.front().push_back({std::move(value), empty, false});
  }
  void add(std::string name, TimeMs time) { add(std::move(name), time.value == 0 ? "" : format_time(time)); }
  QueryResult take() && { return std::move(result_); }

 private:
  QueryResult result_{{}, {{}}, false};
};

template <typename Enum>
std::string name_of(Enum value) {
  return value_name(*google::protobuf::GetEnumDescriptor<Enum>()->FindValueByNumber(value));
}

/// Returns "yes" if the exporter vouches for the certificate, "no" if it was never issued, and otherwise "unknown".
std::string genuineness(const std::optional<v1::CertificateRecord>& certificate, v1::PaperVerdict verdict) {
  if (certificate) return guidance::certificate_voucher(*certificate) == v1::VOUCHER_EXPORTER ? "yes" : "unknown";
  return verdict == v1::PAPER_VERDICT_NOT_ISSUED ? "no" : "unknown";
}

void add_vouchers(Row& row, const std::optional<v1::CertificateRecord>& certificate) {
  const bool has_receipt = certificate && guidance::receipt_voucher(*certificate) != v1::VOUCHER_UNSPECIFIED;
  row.add("vouched_by", certificate ? name_of(guidance::certificate_voucher(*certificate)) : "");
  row.add("receipt_vouched_by", has_receipt ? name_of(guidance::receipt_voucher(*certificate)) : "");
  std::string sentences = certificate ? guidance::describe_voucher(*certificate) : "";
  if (has_receipt) sentences += " " + guidance::describe_receipt_voucher(*certificate);
  row.add("vouching", std::move(sentences));
}

/// Adds the columns of a contact, whose names start with `prefix`. They are NULL if none is published.
void add_contact(Row& row, const std::string& prefix, const std::optional<v1::Contact>& published) {
  const v1::Contact& contact = published ? *published : v1::Contact::default_instance();
  row.add(prefix + "participant", contact.participant());
  row.add(prefix + "office", contact.office());
  row.add(prefix + "name", contact.name());
  row.add(prefix + "phone", contact.phone());
  row.add(prefix + "email", contact.email());
  row.add(prefix + "website", contact.website());
}

/// Adds the status of the import receipt. The importing trader and the weights are added only for the right token.
void add_receipt(Row& row, const v1::CertificateRecord& certificate, std::string_view token) {
  row.add("receipt", std::string(guidance::receipt_status(certificate)));
  row.add("receipt_date", guidance::receipt_date(certificate));
  row.add("receipt_unchecked", certificate.unchecked() ? "yes" : "");
  row.add("receipt_revised", guidance::is_receipt_revised(certificate) ? "yes" : "");
  row.add("receipt_dispute", std::string(guidance::dispute_status(certificate)));
  if (!guidance::is_receipt_token(certificate, token)) return;
  row.add("importer", certificate.importer());
  row.add("importer_trader", certificate.importer_trader());
  row.add("weight_centicarats", std::to_string(certificate.weight_centicarats()));
  row.add("received_centicarats", std::to_string(certificate.received_centicarats()));
}

}  // namespace

Result<CheckResult> check_certificate(const HttpBackend& backend, const access::Reader& reader,
                                      const tables::Query& query) {
  TRY_ASSIGN(const auto check, parse_check_request(query));
  const auto snapshot = backend.snapshot();
  const TimeMs block_time = snapshot->tip().block_time_ms;
  const bool up_to_date = backend.readiness().ready;
  const auto found = guidance::find_checked_certificate(*snapshot, check.number, check.stated_centicarats);
  const v1::CertificateRecord& certificate = found ? *found : v1::CertificateRecord::default_instance();
  Result<std::vector<std::int64_t>> earlier;
  if (check.stated_centicarats && *check.stated_centicarats != certificate.weight_centicarats())
    earlier = guidance::weight_history(certificate, [&](const Digest& id) { return logged_envelope(*snapshot, id); });
  TRY(earlier);
  const guidance::CertificateAssessment assessment =
      guidance::assess_printed_certificate(*snapshot, block_time,
                                           {.number = check.number,
                                            .stated_centicarats = check.stated_centicarats,
                                            .is_state_current = up_to_date,
                                            .earlier_centicarats = *earlier,
                                            .audience = audience_of(backend, *snapshot, reader)});
  const v1::VerdictOption& words = guidance::verdict_texts(assessment.headline());

  TimeMs changed;
  TimeMs corrected;
  for (const v1::HistoryLine& line : certificate.history()) {
    changed = TimeMs{line.at_ms()};
    if (guidance::is_correction(line)) corrected = changed;
  }
  Row row;
  row.add("number", check.number);
  row.add("genuine", genuineness(found, assessment.verdict));
  row.add("state", found ? name_of(certificate.state()) : "");
  // For a recorded certificate, `issued_ms` is the time of recording.
  row.add("issued",
          TimeMs{is_recorded_id(certificate.number()) ? certificate.issue_day() * kDayMs : certificate.issued_ms()});
  row.add("changed", changed);
  row.add("as_of", ledger::ledger_time(*snapshot, block_time));
  row.add("verdict", name_of(assessment.verdict));
  row.add("colour", absl::AsciiStrToLower(v1::VerdictOption::Colour_Name(words.colour())));
  row.add("title", words.title());
  row.add("text", guidance::fill_placeholders(assessment.text, assessment));
  row.add("order", guidance::fill_placeholders(words.order(), assessment));
  row.add("participant", assessment.party);
  row.add("office", assessment.signer);
  row.add("day", assessment.at.value == 0 ? "" : format_date(day_of(assessment.at)));
  row.add("corrected", corrected);
  if (found && check.stated_centicarats)
    row.add("weight", name_of(guidance::assess_weight(certificate, *check.stated_centicarats, *earlier).verdict));
  // Also return the texts with their placeholders unfilled, so that clients can translate them.
  row.add("text_words", assessment.text);
  row.add("order_words", words.order());
  row.add("id", certificate.number());
  row.add("ids",
          found ? absl::StrJoin(guidance::resolve_number(*snapshot, printed_number_of(check.number), ""), ", ") : "");
  add_vouchers(row, found);
  row.add("recorded_by", assessment.recorded_by);
  add_receipt(row, certificate, check.receipt_token);
  add_contact(row, "issuer_", assessment.issuer_contact);
  add_contact(row, "call_", assessment.contact_to_call);
  row.add("headline", name_of(assessment.headline()));
  row.add("concerns", absl::StrJoin(guidance::concern_lines(assessment.concerns), " | "));
  return CheckResult{std::move(row).take(), assessment.concerns};
}

ApiResponse handle_actions(const HttpBackend& backend, const ApiRequest& request) {
  const auto query = tables::parse_query(request.target);
  if (!query) return error_response(query.error());
  std::string record;
  std::string hex;
  for (const tables::Condition& condition : query->conditions) {
    if (condition.column != "record" && condition.column != "key")
      return error_response(
          {Reason::BAD_REQUEST, condition.column,
           "unknown parameter. Use only record and key, as in /v1/actions?record=certificate/NUMBER&key=HEX."});
    (condition.column == "record" ? record : hex) = condition.value;
  }
  const auto snapshot = backend.snapshot();
  std::optional<std::string> value;
  const auto check_access = [&](const access::Reader& identity) -> Result<void> {
    if (!hex.empty()) TRY(access::may_dry_run(identity, hex));
    TRY_ASSIGN(auto shown, access::redacted_record(identity, record, snapshot->get(record)));
    value = std::move(shown);
    return {};
  };
  const auto reader = backend.authorize(request.caller, check_access);
  if (!reader) return error_response(reader.error());
  if (!value)
    return error_response(
        {Reason::NOT_FOUND, "record",
         "the ledger has no record with this key. Check the record's key, which has a form such as participant/BW."});
  const auto bytes = from_hex(hex);
  const auto key = bytes ? PublicKey::from_bytes(*bytes) : std::nullopt;
  if (!hex.empty() && !key)
    return error_response({Reason::BAD_REQUEST, "key", "expected a public key of 64 hex digits"});

  json::array next;
  v1::CertificateRecord certificate;
  if (record.starts_with(ledger::key_of<v1::CertificateRecord>()) && certificate.ParseFromString(*value))
    for (const guidance::DueStep& step :
         guidance::next_steps(certificate, guidance::unconnected_sides(*snapshot, certificate)))
      next.push_back(json::object{{"event", step.event->name}, {"participant", step.party}, {"duty", step.duty}});
  ValueOpener open;
  if (certificate.has_declared_value() && access::may_open_values(*reader, certificate)) open = node_opener(backend);
  const auto status = backend.status();
  if (!status) return error_response(status.error());
  const auto place =
      guidance::next_block(TimeMs{status->ledger_time_ms()}, TimeMs{status->block_time_ms()}, Epoch{status->epoch()});
  json::array actions;
  if (key)
    for (guidance::Action& action : guidance::actions_on(*snapshot, place, record, *key, open))
      actions.push_back(json::object{{"event", action.event->name},
                                     {"values", std::move(action.values)},
                                     {"missing", json::array(action.missing.begin(), action.missing.end())},
                                     {"decided", action.is_decided}});
  const json::object response{{"record", record}, {"next", std::move(next)}, {"actions", std::move(actions)}};
  return ApiResponse{200, "application/json", kCacheRevalidate, false, json::serialize(response) + "\n"};
}

}  // namespace kimberlite::api

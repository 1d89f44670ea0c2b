#include "node/api/http/http_guidance.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/api/http/http_concerns.h"
#include "node/facts/cached_state.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/facts/verdicts/vouching.h"
#include "node/facts/verdicts/weight_history.h"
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

using tables::QueryResult;

struct CheckRequest {
  std::string number;
  std::optional<std::int64_t> stated_centicarats;
  std::string receipt_token;
  std::optional<std::uint32_t> revision;
  std::string envelope_id;
};

Result<CheckRequest> parse_check_request(const StateReader& state, const tables::Query& query) {
  CheckRequest check;
  for (const tables::Condition& condition : query.conditions) {
    if (condition.kind != tables::Condition::Kind::kEquals ||
        std::ranges::count(query.conditions, condition.column, &tables::Condition::column) > 1)
      return fail(Reason::BAD_REQUEST, condition.column, "a check takes one value for each parameter",
                  "Give it once, without .from or .to.");
    if (condition.column == "number") {
      check.number = facts::whole_number(state, condition.value);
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
      if (check.receipt_token.size() != facts::kReceiptTokenBytes)
        return fail(Reason::BAD_REQUEST, "receipt_token",
                    "expected the 32 hex digits of the token in a receipt's QR code", "Scan the code again.");
    } else if (condition.column == "revision") {
      TRY_ASSIGN(check.revision, facts::parse_revision(condition.value));
    } else if (condition.column == "envelope_id") {
      check.envelope_id = from_hex(condition.value).value_or("");
      if (!Digest::from_bytes(check.envelope_id))
        return fail(Reason::BAD_REQUEST, "envelope_id",
                    "expected the 64 hex digits of the id of the envelope in the QR code", "Scan the code again.");
    } else {
      return fail(Reason::BAD_REQUEST, condition.column, "unknown parameter",
                  "Use only number, carats, revision, envelope_id and receipt_token, as in "
                  "/v1/check?number=BW-0000001&carats=490.00.");
    }
  }
  if (check.number.empty())
    return fail(Reason::BAD_REQUEST, "number", "the certificate number is missing",
                "Add a parameter such as number=BW-0000001.");
  if (!check.envelope_id.empty() && !check.revision)
    return fail(Reason::BAD_REQUEST, "revision", "envelope_id needs the revision of the signed event",
                "Add it, as in revision=1 for cert.issue.");
  return check;
}

/// Reads the envelope with this id from the node's log. Fails with UNAVAILABLE if it is missing or unreadable.
Result<v1::Envelope> logged_envelope(const storage::Snapshot& snapshot, const Digest& id) {
  const auto unreadable =
      fail(Reason::UNAVAILABLE, "carats", "this node cannot read the certificate's earlier weights from its log",
           "Try another node.");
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
  if (certificate) return facts::certificate_voucher(*certificate) == v1::VOUCHER_EXPORTER ? "yes" : "unknown";
  return verdict == v1::PAPER_VERDICT_NOT_ISSUED ? "no" : "unknown";
}

void add_vouchers(Row& row, const std::optional<v1::CertificateRecord>& certificate) {
  const bool has_receipt = certificate && facts::receipt_voucher(*certificate) != v1::VOUCHER_UNSPECIFIED;
  row.add("vouched_by", certificate ? name_of(facts::certificate_voucher(*certificate)) : "");
  row.add("receipt_vouched_by", has_receipt ? name_of(facts::receipt_voucher(*certificate)) : "");
  std::string sentences = certificate ? facts::describe_voucher(*certificate) : "";
  if (has_receipt) sentences += " " + facts::describe_receipt_voucher(*certificate);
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
void add_receipt(Row& row, const facts::Revisions& revisions, std::string_view token,
                 const std::vector<std::int64_t>& earlier_centicarats) {
  const v1::CertificateRecord& certificate = revisions.certificate();
  const auto printed = facts::find_printed_receipt(revisions, token, earlier_centicarats);
  const bool is_reassigned = printed && printed->is_reassigned;
  const bool is_outdated = printed && printed->is_outdated;
  std::string status(is_reassigned ? "withdrawn" : facts::receipt_status(certificate));
  // The token may be older than the corrections that were read.
  if (!token.empty() && !printed && !revisions.is_complete()) status.clear();
  row.add("receipt", std::move(status));
  row.add("receipt_date", is_reassigned ? "" : facts::receipt_date(certificate));
  row.add("receipt_unchecked", certificate.unchecked() ? "yes" : "");
  row.add("receipt_revised", is_outdated || facts::is_receipt_revised(certificate) ? "yes" : "");
  row.add("receipt_dispute", std::string(facts::dispute_status(certificate)));
  if (!printed) return;
  row.add("importer", printed->certificate.importer());
  row.add("importer_trader", printed->certificate.importer_trader());
  row.add("weight_centicarats", std::to_string(printed->certificate.weight_centicarats()));
  row.add("received_centicarats", std::to_string(printed->certificate.received_centicarats()));
  if (is_outdated) row.add("receipt_outdated", is_reassigned ? "importer" : "details");
}

/// A reader that may not read the certificate learns which details changed only by showing one of its QR codes.
facts::PrintedChanges changes_for(const access::Reader& reader, const StateReader& state,
                                  const facts::Revisions& revisions, const CheckRequest& check) {
  using enum facts::ChangeDetail;
  if (revisions.corrections().empty()) return {};
  const std::uint32_t revision = check.revision.value_or(1);
  if (const std::string key = ledger::key_of<v1::CertificateRecord>(revisions.certificate().number());
      access::redacted_record(reader, key, state.get(key), &state)) {
    const bool sees_prices = std::ranges::all_of(revisions.corrections(), [&](const v1::CorrectionRecord& correction) {
      const std::string its_key = ledger::key_of<v1::CorrectionRecord>(correction.id());
      return access::may_read_record(reader, its_key, state.get(its_key), &state).has_value();
    });
    return revisions.changes_since(revision, sees_prices ? kAll : kWithoutPrices);
  }
  if (check.envelope_id.empty()) return {};
  const auto code = revisions.compare(revision, check.envelope_id);
  const bool is_genuine =
      code == v1::PAPER_VERDICT_VALID || (code == v1::PAPER_VERDICT_CORRECTED && revisions.is_complete());
  return is_genuine ? revisions.changes_since(revision, kNames) : facts::PrintedChanges{};
}

}  // namespace

Result<CheckResult> check_certificate(const HttpBackend& backend, const access::Reader& reader,
                                      const tables::Query& query) {
  const auto snapshot = backend.snapshot();
  const facts::CachedState state(*snapshot);
  TRY_ASSIGN(const auto check, parse_check_request(state, query));
  const TimeMs block_time = snapshot->tip().block_time_ms;
  const bool up_to_date = backend.readiness().ready;
  const auto found = facts::find_checked_certificate(state, check.number, check.stated_centicarats);
  const v1::CertificateRecord& certificate = found ? *found : v1::CertificateRecord::default_instance();
  Result<std::vector<std::int64_t>> earlier;
  if (!check.receipt_token.empty() ||
      (check.stated_centicarats && *check.stated_centicarats != certificate.weight_centicarats()))
    earlier = facts::weight_history(certificate, [&](const Digest& id) { return logged_envelope(*snapshot, id); });
  TRY(earlier);
  const facts::CertificateAssessment assessment =
      facts::assess_printed_certificate(state, block_time,
                                        {.number = check.number,
                                         .stated_centicarats = check.stated_centicarats,
                                         .is_state_current = up_to_date,
                                         .earlier_centicarats = *earlier,
                                         .audience = audience_of(backend, state, reader),
                                         .revision = check.revision,
                                         .envelope_id = check.envelope_id});
  const v1::VerdictOption& words = facts::verdict_texts(assessment.headline());

  const facts::Revisions revisions(state, certificate);
  const v1::HistoryLine* amendment = revisions.latest_amendment();
  const TimeMs now = ledger::ledger_time(state, block_time);
  Row row;
  row.add("number", check.number);
  row.add("genuine", genuineness(found, assessment.verdict));
  row.add("state", found ? name_of(certificate.state()) : "");
  // For a recorded certificate, `issued_ms` is the time of recording.
  row.add("issued",
          TimeMs{is_recorded_id(certificate.number()) ? certificate.issue_day() * kDayMs : certificate.issued_ms()});
  row.add("changed", TimeMs{certificate.history().empty() ? 0 : certificate.history().rbegin()->at_ms()});
  row.add("as_of", now);
  row.add("verdict", name_of(assessment.verdict));
  row.add("colour", absl::AsciiStrToLower(v1::VerdictOption::Colour_Name(words.colour())));
  row.add("title", words.title());
  row.add("text", facts::explanation_of(assessment));
  row.add("order", facts::fill_placeholders(words.order(), assessment));
  row.add("participant", assessment.party);
  row.add("office", assessment.signer);
  row.add("day", assessment.at.value == 0 ? "" : format_date(day_of(assessment.at)));
  row.add("corrected", TimeMs{amendment == nullptr ? 0 : amendment->at_ms()});
  if (assessment.of_weight) row.add("weight", name_of(*assessment.of_weight));
  // Also return the texts with their placeholders unfilled, so that clients can translate them.
  row.add("text_words", assessment.text);
  row.add("order_words", words.order());
  row.add("id", certificate.number());
  row.add("ids", found ? absl::StrJoin(facts::resolve_number(state, printed_number_of(check.number), ""), ", ") : "");
  add_vouchers(row, found);
  row.add("recorded_by", assessment.recorded_by);
  add_receipt(row, revisions, check.receipt_token, *earlier);
  add_contact(row, "issuer_", assessment.issuer_contact);
  add_contact(row, "call_", assessment.contact_to_call);
  row.add("headline", name_of(assessment.headline()));
  row.add("concerns", absl::StrJoin(facts::concern_lines(assessment.concerns), " | "));
  const bool has_revision =
      assessment.revision != 0 && facts::RulesView(state, now).context().has(RulesFeature::kCorrections);
  row.add("revision", has_revision ? std::to_string(assessment.revision) : "");
  row.add("copy", assessment.of_revision ? name_of(*assessment.of_revision) : "");
  if (std::string later = facts::supplement_date(certificate); !later.empty())
    row.add("supplement_date", std::move(later));
  row.add("not_examined", absl::StrJoin(facts::unexamined_names(assessment.concerns), " "));
  if (assessment.last_known) {
    row.add("last_known", name_of(*assessment.last_known));
    row.add("last_known_title", facts::verdict_texts(*assessment.last_known).title());
  }
  return CheckResult{std::move(row).take(), assessment.concerns, changes_for(reader, state, revisions, check)};
}

}  // namespace kimberlite::api

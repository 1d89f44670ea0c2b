// The commands `show`, `list` and `tx`. They trust the node that responds; `prove` and `verify` do not.
#include <absl/strings/str_join.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <boost/json.hpp>
#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <utility>

#include "cli/certificates/certificate_display.h"
#include "cli/certificates/certificate_verdict.h"
#include "cli/commands/certificate_notes.h"
#include "cli/commands/commands.h"
#include "cli/event/corrections/correction_listing.h"
#include "cli/event/corrections/correction_text.h"
#include "cli/event/key_review.h"
#include "cli/event/referenced_records.h"
#include "cli/event/value_display.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/listed_concerns.h"
#include "cli/nodes/parallel_calls.h"
#include "cli/nodes/record_pages.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/stale_warning.h"
#include "cli/nodes/table_queries.h"
#include "cli/nodes/trader_messages.h"
#include "cli/nodes/unchecked_totals.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/context.h"
#include "cli/terminal/option_checks.h"
#include "cli/terminal/record_table.h"
#include "cli/terminal/state_key.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/corrected_fields.h"
#include "node/facts/parameters.h"
#include "node/ledger/transaction.h"
#include "node/tables/named_cells.h"
#include "proto/base/assert.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {

namespace {

namespace json = boost::json;

constexpr std::string_view kCertificateList = "certificates";
constexpr std::string_view kCertificateKey = "certificate/";
constexpr std::string_view kLotKey = "lot/";
constexpr std::string_view kTechnicalKey = "technical/";

struct ListOptions {
  std::string kind{kCertificateList};
  std::string state;
  std::string exporter;
  std::string importer;
  std::uint64_t limit = 0;
};

const RecordList& list_named(std::string_view plural) {
  const auto found = std::ranges::find(record_lists(), plural, &RecordList::plural);
  KIMBERLITE_ASSERT(found != record_lists().end(), "the argument parser accepts only known record kinds");
  return *found;
}

/// Returns the notes on a key or, if a node responds, on a certificate. Returns nothing for other records.
std::vector<std::string> fetch_record_notes(const Context& context, const ClientConfig& config, const std::string& key,
                                            const std::string& value) {
  if (v1::KeyRecord record; key.starts_with("key/") && record.ParseFromString(value))
    return fetch_key_notes(context, config, record);
  v1::CertificateRecord certificate;
  if (!key.starts_with(kCertificateKey) || !certificate.ParseFromString(value)) return {};
  const auto status = recent_status_of_any_node(config, context.timeout_ms());
  if (!status) return {};
  const TimeMs now{status->ledger_time_ms()};
  const auto parameters = state_of_any_node(config, context.timeout_ms()).read([&](const StateReader& state) {
    return facts::parameters_in_force(state, now);
  });
  if (!parameters) return {};
  // A reader that may not see these records still gets the other notes.
  v1::ParticipantRecord importer;
  const auto corrections = state_of_any_node(config, context.timeout_ms()).read([&](const StateReader& state) {
    importer = ledger::Transaction(state).find<v1::ParticipantRecord>(certificate.importer()).value_or(importer);
    return facts::applied_corrections(state, certificate.last_correction());
  });
  return certificate_notes(certificate, now, *parameters, importer,
                           corrections.value_or(std::vector<v1::CorrectionRecord>()));
}

/// Returns the verdict on the printed certificate with this number, or nullopt if no node responds.
std::optional<facts::CertificateAssessment> fetch_certificate_verdict(const Context& context,
                                                                      const ClientConfig& config,
                                                                      const std::string& number) {
  const auto status = recent_status_of_any_node(config, context.timeout_ms());
  if (!status) return std::nullopt;
  std::optional<v1::CertificateRecord> certificate;
  auto assessment = state_of_any_node(config, context.timeout_ms()).read([&](const StateReader& records) {
    certificate = facts::find_checked_certificate(records, number, std::nullopt);
    return facts::assess_printed_certificate(records, TimeMs{status->block_time_ms()},
                                             {.number = number,
                                              .stated_centicarats = {},
                                              .is_state_current = status->progressing(),
                                              .audience = office_audience(config, context.timeout_ms())});
  });
  if (assessment && certificate) add_concerns_of_hidden_records(context, *certificate, *assessment);
  return assessment ? std::optional(*assessment) : std::nullopt;
}

/// Returns the concerns of the lot with this state key, or nullopt for the key of another kind of record.
std::optional<facts::Concerns> fetch_lot_concerns(const Context& context, const ClientConfig& config,
                                                  const std::string& key) {
  if (!key.starts_with(kLotKey)) return std::nullopt;
  facts::Concerns unknown{.missing = {facts::Facts::kRestrictions}};
  const auto status = recent_status_of_any_node(config, context.timeout_ms());
  if (!status) return unknown;
  return state_of_any_node(config, context.timeout_ms())
      .read([&](const StateReader& state) {
        return facts::Assessor(state, TimeMs{status->ledger_time_ms()}).of_id(key.substr(kLotKey.size()));
      })
      .value_or(unknown);
}

/// Returns the sentences to append to the error for a missing record. For a certificate, they include whether an
/// incident was reported for its number. `is_unconnected` is true if its exporter does not use the ledger.
std::string unknown_certificate_advice(const Context& context, const ClientConfig& config, const std::string& key,
                                       bool is_unconnected) {
  if (!key.starts_with(kCertificateKey)) return "Check the key, or find the record with `kimberlite list`.";
  const std::string number = key.substr(kCertificateKey.size());
  if (is_recorded_id(number))
    return "Check the id. To see all records of its number, run `kimberlite show " +
           std::string(printed_number_of(number)) + "`.";
  const std::string incident = "incident/" + number;
  const auto value = value_at_any_node(config, context.timeout_ms(), incident);
  if (!value) return "Check the certificate number.";
  if (value->has_value())
    return std::string(is_unconnected ? "This number" : "This certificate was never issued, and it") +
           " was REPORTED AS AN INCIDENT. See `kimberlite show " + incident + "`.";
  if (is_unconnected) return "If its goods have arrived, enter the printed certificate with `kimberlite record`.";
  const std::string suggestion = parse_typed_number(number).suggestion;
  return (suggestion.empty() ? "Check the certificate number." : "Did you mean " + suggestion + "?") +
         " If a printed certificate has this number, ask its exporting authority. If that did not issue it, report it "
         "with `kimberlite incident`.";
}

using Assessment = std::optional<facts::CertificateAssessment>;

Error missing_record_error(const Context& context, const ClientConfig& config, const std::string& key,
                           std::uint64_t height, const Assessment& assessment) {
  const v1::PaperVerdict verdict = assessment ? assessment->verdict : v1::PAPER_VERDICT_UNSPECIFIED;
  const std::string explanation = assessment ? facts::explanation_of(*assessment) : "";
  if (verdict == v1::PAPER_VERDICT_CANNOT_TELL)
    return {Reason::UNAVAILABLE, key, explanation + " The certificate may be newer than its data",
            facts::verdict_texts(verdict).order()};
  const bool is_unconnected = verdict == v1::PAPER_VERDICT_NOT_CONNECTED;
  const std::string issuer = assessment ? describe_issuer_contact(*assessment) : "";
  return {Reason::NOT_FOUND, key, "the ledger has no such record as of block " + std::to_string(height),
          (is_unconnected || verdict == v1::PAPER_VERDICT_NOT_CLEARED ? explanation + " " : "") +
              unknown_certificate_advice(context, config, key, is_unconnected) +
              (issuer.empty() ? "" : " " + issuer + ".")};
}

json::array records_to_json(const std::vector<v1::CertificateRecord>& records, ValueDisplay& values) {
  json::array list;
  for (const v1::CertificateRecord& record : records) {
    json::object entry{{"key", std::string(kCertificateKey) + record.number()}};
    values.add_record(record, entry);
    add_vouching_and_origins(record, entry);
    list.emplace_back(std::move(entry));
  }
  return list;
}

/// Shows a printed number that several importers have recorded, or one importer several times.
ExitCode show_several(const Context& context, const std::string& key, std::uint64_t height,
                      const Assessment& assessment, const std::vector<v1::CertificateRecord>& records,
                      ValueDisplay& values) {
  if (context.options.json) {
    json::object response{{"key", key}, {"height", height}, {"records", records_to_json(records, values)}};
    if (assessment) response["paper"] = to_json(*assessment);
    context.out << response << '\n';
    return ExitCode::kOk;
  }
  if (assessment) print_verdict(context.out, *assessment);
  context.out << '\n';
  print_records_of_number(context.out, records);
  context.out << "\nThis number has " << records.size() << " records. To see one of them, run `kimberlite show "
              << printable(records.front().number()) << "`.\n";
  return ExitCode::kOk;
}

/// Returns the key of a technical certificate that an exporter recorded on the importer's behalf, which ends with the
/// exporter's code. Returns `key` if there is none, and fails with BAD_REQUEST if there are several.
Result<std::string> recorded_technical_key(const Context& context, const ClientConfig& config, const std::string& key) {
  std::vector<std::string> keys;
  // A reader that may not list the records is told that there is none.
  (void)for_each_record(config, context.timeout_ms(), key + "-", [&keys](const std::string& found, const std::string&) {
    keys.push_back(found);
    return true;
  });
  if (keys.size() <= 1) return keys.empty() ? key : keys.front();
  return fail(Reason::BAD_REQUEST, key,
              "several exporters have recorded this number (" + absl::StrJoin(keys, ", ") + ")",
              "Give one of these keys.");
}

void add_all_notes(const std::vector<std::string>& notes, const Assessment& assessment, json::object& response) {
  // Released programs find everything unusual about a certificate in this list.
  json::array all_notes(notes.begin(), notes.end());
  if (assessment)
    for (const facts::Concern& concern : assessment->concerns.list) all_notes.emplace_back(describe(concern));
  if (!all_notes.empty()) response["notes"] = std::move(all_notes);
}

/// Prints a record that exists. For a certificate, `records` has all records with its number.
CommandResult show_record(const Context& context, const ClientConfig& config, const std::string& key,
                          const v1::GetStateResponse& value, const Assessment& assessment,
                          const std::vector<v1::CertificateRecord>& records, ValueDisplay& values) {
  TRY_ASSIGN(const auto message, parse_state_value(key, value.value()));
  values.reveal(*message);
  const auto behind = records_behind_motion(
      key, [&](const std::string& other) { return value_at_any_node(config, context.timeout_ms(), other); });
  TRY(behind);
  const std::vector<std::string> notes = fetch_record_notes(context, config, key, value.value());
  const auto lot_concerns = fetch_lot_concerns(context, config, key);
  TRY_ASSIGN(const auto corrections, fetch_corrections(context, config, key, *message));
  if (context.options.json) {
    json::object response{{"key", key}, {"height", value.height()}};
    values.add_record(*message, response);
    if (corrections) response["corrections"] = prepare::corrections_to_json(*corrections);
    json::object referenced;
    for (const ReferencedRecord& other : *behind) referenced[other.key] = record_to_json(*other.record);
    if (!referenced.empty()) response["referenced"] = std::move(referenced);
    if (assessment) response["paper"] = to_json(*assessment);
    add_vouching_and_origins(*message, response);
    if (records.size() > 1) response["records"] = records_to_json(records, values);
    if (lot_concerns) facts::add_to_json(*lot_concerns, response);
    add_all_notes(notes, assessment, response);
    context.out << response << '\n';
  } else if (corrections && message->GetDescriptor() == v1::CorrectionRecord::descriptor()) {
    print_corrections(context.out, *corrections);
  } else {
    if (assessment) print_verdict(context.out, *assessment);
    if (lot_concerns) print_concerns(context.out, *lot_concerns);
    const bool has_voucher = print_vouching(context.out, *message);
    for (const std::string& note : notes) context.out << "NOTE: " << printable(note) << '\n';
    if (has_voucher) context.out << '\n';
    json::object fields = with_correction_fields(*message, values.fields(*message));
    if (!notes.empty() || fields.contains("revoked")) fields.stable_erase("awaits_approval");  // The key has ended.
    record_fields(fields).print(context.out);
    print_history(context.out, fields, assessment ? assessment->concerns : facts::Concerns());
    if (corrections) print_corrections(context.out, *corrections);
    print_unchecked_totals(context, key);
    if (records.size() > 1) {
      context.out << "\nAll records with this number:\n\n";
      print_records_of_number(context.out, records);
    }
    if (!behind->empty()) context.out << '\n';
    for (const ReferencedRecord& other : *behind) print_referenced_record(other, context.out);
  }
  return ExitCode::kOk;
}

CommandResult show(const Context& context, const std::string& typed) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  TRY_ASSIGN(auto values, as_usage_error(ValueDisplay::create(context.options, config)));
  auto key = state_key_of(resolve_typed_number(context, typed));
  TRY(as_usage_error(key));
  const auto fetch = [&] {
    return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) -> Result<v1::GetStateResponse> {
      if (key->starts_with(kCertificateKey)) TRY(prefetch_certificate(node, key->substr(kCertificateKey.size())));
      return node.state(*key);
    });
  };
  auto value = fetch();
  TRY(value);
  const std::string typed_key = *key;
  Assessment assessment;
  std::vector<v1::CertificateRecord> records;
  if (key->starts_with(kCertificateKey)) {
    const std::string number = key->substr(kCertificateKey.size());
    assessment = fetch_certificate_verdict(context, config, number);
    auto named = state_of_any_node(config, context.timeout_ms()).read([&](const StateReader& state) {
      return certificates_named(state, number);
    });
    if (!named && !value->found() && named.error().reason == Reason::UNAVAILABLE) return context.report(named.error());
    if (named) records = *std::move(named);
    for (v1::CertificateRecord& record : records) values.reveal(record);
    const v1::CertificateRecord* meant = obvious_record(records);
    if (meant == nullptr && !records.empty())
      return show_several(context, *key, value->height(), assessment, records, values);
    if (meant != nullptr) key = std::string(kCertificateKey) + meant->number();
    // The verdict on a printed number ignores voided records.
    if (meant != nullptr && is_recorded_id(meant->number()) && meant->state() == v1::CERTIFICATE_STATE_VOIDED)
      assessment = fetch_certificate_verdict(context, config, meant->number());
  } else if (!value->found() && key->starts_with(kTechnicalKey)) {
    key = recorded_technical_key(context, config, typed_key);
    TRY(key);
  }
  if (*key != typed_key) value = fetch();
  TRY(value);
  if (!value->found()) return context.report(missing_record_error(context, config, *key, value->height(), assessment));
  return show_record(context, config, *key, *value, assessment, records, values);
}

/// Returns the certificate states as they appear in JSON records, such as "shipped".
std::vector<std::string> certificate_states() {
  std::vector<std::string> names;
  const auto& states = *v1::CertificateState_descriptor();
  for (int index = 1; index < states.value_count(); ++index) names.push_back(value_name(*states.value(index)));
  return names;
}

bool is_wanted(const ListOptions& options, const json::object& record) {
  const auto fits = [&](const std::string& wanted, std::string_view key) {
    const auto* value = record.if_contains(key);
    return wanted.empty() || (value != nullptr && json_text(*value) == wanted);
  };
  return fits(options.state, "state") && fits(options.exporter, "exporter") && fits(options.importer, "importer");
}

/// Fails with NOT_FOUND if no participant has this code. An empty list would wrongly suggest that nothing was traded.
Result<void> check_participant(const Context& context, const ClientConfig& config, const std::string& code) {
  if (code.empty()) return {};
  TRY_ASSIGN(const auto value, value_at_any_node(config, context.timeout_ms(), "participant/" + code));
  if (value) return {};
  return fail(Reason::NOT_FOUND, code, "no participant has this code",
              "Run `kimberlite list participants` to see all codes.");
}

/// Calls `each` for the certificates that match the filters. Finds them with a table query and fetches them one by one,
/// which is much faster than scanning all certificates. Returns nullopt if the caller must scan instead, because there
/// is no filter, --limit is absent or too large, or the query failed. `preview` is as in for_each_record().
std::optional<Result<void>> for_each_table_match(
    const Context& context, const ClientConfig& config, const ListOptions& options,
    const std::function<bool(const std::string&, const std::string&)>& each,
    const std::function<void(const std::string&)>& preview) {
  tables::Query query{.table = std::string(kCertificateList), .order = "key", .limit = options.limit};
  for (const auto& [column, value] :
       {std::pair("state", &options.state), {"exporter", &options.exporter}, {"importer", &options.importer}})
    if (!value->empty()) query.conditions.push_back({column, *value});
  if (query.conditions.empty() || options.limit == 0 || options.limit > tables::kRowsMax) return std::nullopt;
  TRY_ASSIGN(const auto status, status_of_any_node(config, context.timeout_ms()));
  query.wait_for = status.final_height();
  const auto named = query_tables(context, query);
  if (!named) return std::nullopt;
  const auto number = tables::column_index(*named, "key");
  std::vector<std::string> keys;
  for (const auto& row : named->rows) keys.push_back("certificate/" + row.at(number).text);
  std::vector<std::pair<std::string, std::string>> records;
  const Result<void> fetched = call_for_each_key<v1::GetStateResponse>(
      config, context.timeout_ms(), keys, [](NodeClient& node, const std::string& key) { return node.state(key); },
      [&](const std::string& key, const v1::GetStateResponse& state) {
        if (state.found()) records.emplace_back(key, state.value());
        return true;
      });
  for (const auto& [key, value] : records) preview(value);
  for (const auto& [key, value] : records)
    if (!each(key, value)) break;
  return fetched;
}

/// Adds `header` if the rows' cell after the last header is filled in any row, and otherwise removes that cell.
void keep_column_if_filled(std::string header, std::vector<std::string>& headers,
                           std::vector<std::vector<std::string>>& rows) {
  const std::size_t column = headers.size();
  if (std::ranges::any_of(rows, [&](const auto& row) { return !row[column].empty(); }))
    return headers.push_back(std::move(header));
  for (auto& row : rows) row.erase(row.begin() + static_cast<std::ptrdiff_t>(column));
}

void print_listed_rows(const Context& context, const RecordList& wanted, std::vector<std::vector<std::string>> rows) {
  std::vector<std::string> headers;
  for (const RecordColumn& column : wanted.columns) headers.push_back(column.header);
  keep_column_if_filled("remarks", headers, rows);
  keep_column_if_filled("concerns", headers, rows);
  Table table(std::move(headers));
  std::ranges::sort(rows);  // Key order is unhelpful for records that are keyed by a hex string.
  for (auto& row : rows) table.add(std::move(row));
  table.print(context.out);
}

CommandResult list(const Context& context, const ListOptions& options) {
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  const RecordList& wanted = list_named(options.kind);
  const bool has_filter = !(options.state.empty() && options.exporter.empty() && options.importer.empty());
  if (options.kind != kCertificateList && has_filter) {
    return fail(Reason::BAD_REQUEST, options.kind, "--state, --exporter and --importer apply only to certificates",
                "Remove these options.");
  }
  for (const std::string* code : {&options.exporter, &options.importer}) TRY(check_participant(context, config, *code));
  TRY_ASSIGN(auto values, as_usage_error(ValueDisplay::create(context.options, config)));
  const bool is_assessed = options.kind == kCertificateList || wanted.kind->type == v1::LotRecord::descriptor();
  ListedRecords records(context);
  std::uint64_t shown = 0;
  const auto handle_record = [&](const std::string& key, const std::string& value) {
    const auto message = parse_state_value(key, value);
    if (auto* signing_key = message ? dynamic_cast<v1::KeyRecord*>(message->get()) : nullptr)
      apply_end_with_root_key(context, config, *signing_key);
    json::object record = message ? record_to_json(**message) : json::object{};
    if (!is_wanted(options, record)) return true;
    ++shown;
    const bool is_encrypted = record.contains("declared_value");
    if (is_encrypted) values.reveal(**message);
    const std::string id = is_assessed ? key.substr(wanted.kind->prefix.size()) : "";
    if (context.options.json) {
      json::object line{{"key", key}, {"record", std::move(record)}};
      if (is_encrypted) values.add_record(**message, line);
      records.add(id, std::move(line), {});
    } else {
      if (is_encrypted) record = values.cells(**message);
      for (auto& cells : rows_of(wanted, key, record)) {
        cells.push_back(message ? list_remarks(**message) : "");
        records.add(id, {}, std::move(cells));
      }
    }
    return options.limit == 0 || shown < options.limit;
  };
  std::uint64_t previewed = 0;
  const auto preview = [&](const std::string& value) {
    v1::CertificateRecord certificate;
    if (options.kind != kCertificateList || (options.limit != 0 && previewed == options.limit)) return;
    if (!certificate.ParseFromString(value) || !certificate.has_declared_value()) return;
    if (!is_wanted(options, record_to_json(certificate))) return;
    ++previewed;
    values.prefetch(certificate);
  };
  const auto named = for_each_table_match(context, config, options, handle_record, preview);
  const auto listed = named ? *named
                            : for_each_record(config, context.timeout_ms(), std::string(wanted.kind->prefix),
                                              handle_record, preview, has_filter ? 0 : options.limit);
  records.flush();
  if (!listed)
    return context.report(listed.error(), shown > 0 ? ExitCode::kPartlyDone : exit_code_of(listed.error().reason));
  warn_if_stale(context, node_stale_reason(context, config));
  if (!context.options.json) {
    const std::uint64_t entries = records.rows.size();
    print_listed_rows(context, wanted, std::move(records.rows));
    const bool cut = options.limit != 0 && shown == options.limit;
    if (wanted.kind->key_suffix.empty()) shown = entries;  // This kind has only one record, so count its rows instead.
    context.out << '\n'
                << format_count(shown) << ' ' << (shown == 1 ? wanted.singular : wanted.plural)
                << (cut ? " (--limit reached; there may be more)\n" : "\n");
    if (shown != 0) print_unchecked_totals(context, wanted.kind->prefix);
  }
  return ExitCode::kOk;
}

/// Returns the envelope's outcome from the first node that has it. Several nodes may be needed, because only the node
/// that refused an envelope remembers the refusal. If no node has the envelope and some node failed to respond, returns
/// the first error. Sets `has_current_node` if a node that it asked is up to date.
Result<v1::GetEnvelopeResponse> find_envelope(const ClientConfig& config, std::int64_t timeout_ms, const Digest& id,
                                              bool& has_current_node) {
  const auto find = [&](const NodeAddress& address) -> Result<v1::GetEnvelopeResponse> {
    NodeClient node(address, timeout_ms);
    TRY_ASSIGN(const auto status, node.checked_status(config.chain_id));
    has_current_node = has_current_node || status.progressing();
    return node.envelope(id);
  };
  const auto rank = [](const Result<v1::GetEnvelopeResponse>& response) {
    if (!response) return 1;
    return response->outcome() == v1::OUTCOME_UNKNOWN ? 2 : kDefinite;
  };
  return try_nodes<v1::GetEnvelopeResponse>(config.default_first(), {{NodePort::kGrpc, timeout_ms}, find, rank});
}

CommandResult show_envelope_outcome(const Context& context, const std::string& id_text) {
  const auto id = Digest::from_hex(id_text);
  if (!id)
    return fail(Reason::BAD_REQUEST, "ID", "this is not an envelope id",
                "Specify the 64 hexadecimal digits that were printed when the event was submitted.");
  TRY_ASSIGN(const auto config, load_client_config(context.options));
  bool has_current_node = false;
  TRY_ASSIGN(const auto response, find_envelope(config, context.timeout_ms(), *id, has_current_node));
  const std::map<int, std::pair<std::string, ExitCode>> outcomes{
      {v1::OUTCOME_FINAL, {"accepted", ExitCode::kOk}},
      {v1::OUTCOME_REFUSED, {"refused", ExitCode::kRefused}},
      {v1::OUTCOME_PENDING, {"pending", ExitCode::kUnreachable}}};
  const auto known = outcomes.find(response.outcome());
  const std::string outcome = known == outcomes.end() ? "unknown" : known->second.first;
  const auto& refusal = response.refusal();
  if (context.options.json) {
    context.out << json::object{{"envelope_id", id->hex()},    {"outcome", outcome},
                                {"height", response.height()}, {"log_index", response.log_index()},
                                {"reason", refusal.reason()},  {"field", refusal.field()},
                                {"message", refusal.message()}}
                << '\n';
  } else {
    FieldList fields;
    fields.add("envelope", id->hex());
    fields.add("outcome", outcome);
    if (response.outcome() == v1::OUTCOME_FINAL) {
      fields.add("block", std::to_string(response.height()));
      fields.add("log entry", std::to_string(response.log_index()));
    }
    fields.add("reason", refusal.reason());
    fields.add("field", refusal.field());
    fields.add("message", refusal.message());
    fields.print(context.out);
    if (known == outcomes.end())
      context.out
          << (has_current_node
                  ? "\nThe event is not recorded. Run its command again, with the date on which the step happened.\n"
                  : "\nCannot tell whether the event is recorded, because the nodes may be out of date. Ask again when "
                    "the network is back.\n");
  }
  return known == outcomes.end() ? ExitCode::kNotFound : known->second.second;
}

}  // namespace

void add_query_commands(CLI::App& app, Context& context) {
  auto* show_command = app.add_subcommand("show", "Show a certificate and its history, or any other ledger record");
  auto* key = context.run_with_arguments(*show_command, show);
  show_command
      ->add_option("NUMBER", *key,
                   "Number of a certificate or technical certificate, id of a recorded certificate (such as "
                   "AO-0000123-IN) or of a correction, or the key of another record, such as participant/BW")
      ->required();

  auto* list_command = app.add_subcommand("list", "List certificates or other ledger records");
  auto* options = context.run_with_arguments(*list_command, list);
  std::vector<std::string> names;
  for (const RecordList& known : record_lists()) names.emplace_back(known.plural);
  list_command
      ->add_option("KIND", options->kind, "Kind of record to list; with --json, each record is printed on its own line")
      ->check(CLI::IsMember(names))
      ->capture_default_str();
  list_command->add_option("--state", options->state, "List only certificates in this state")
      ->transform(CLI::IsMember(certificate_states(), CLI::ignore_case));
  list_command->add_option("--exporter", options->exporter, "List only certificates from this exporting participant")
      ->transform(normalize_parties)
      ->type_name("CODE");
  list_command->add_option("--importer", options->importer, "List only certificates to this importing participant")
      ->transform(normalize_parties)
      ->type_name("CODE");
  list_command->add_option("--limit", options->limit, "Maximum number of records to list (default: all)")
      ->check([](const std::string& text) { return check_whole_number(text, 1); })
      ->type_name("N");

  auto* tx =
      app.add_subcommand("tx", "Show whether a submitted envelope (transaction) is accepted, refused or pending");
  auto* id = context.run_with_arguments(*tx, show_envelope_outcome);
  tx->add_option("ID", *id, "Envelope id (64 hexadecimal digits)")->required();
}

}  // namespace kimberlite::cli

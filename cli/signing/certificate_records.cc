#include "cli/signing/certificate_records.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "cli/home/home.h"
#include "cli/nodes/any_node.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/formats.h"

namespace kimberlite::cli {
namespace {

std::set<std::string> keys_of_route(const std::string& exporter, const std::string& importer) {
  return {"participant/" + exporter, "participant/" + importer,  "measures-on/" + exporter,
          "measures-on/" + importer, "closed-areas/" + exporter, "ban/" + importer + "-" + exporter};
}

}  // namespace

Result<void> prefetch_certificate(NodeClient& node, const std::string& number) {
  const std::string key = ledger::key_of<v1::CertificateRecord>(number);
  const std::string printed(printed_number_of(number));
  TRY(node.prefetch({key, "recordings/" + printed, "incident/" + printed, "export-note/" + printed, "notes/" + number,
                     "network", ledger::prefix_key(number.substr(0, number.find('-')))}));
  const auto value = node.value(key);
  v1::CertificateRecord certificate;
  if (!value || !*value || !certificate.ParseFromString(**value)) return {};
  std::set<std::string> keys = keys_of_route(certificate.exporter(), certificate.importer());
  keys.insert("contacts/" + certificate.exporter());
  return node.prefetch(keys);
}

Result<void> prefetch_draft(NodeClient& node, const std::string& number, const std::string& exporter,
                            const std::string& importer) {
  std::set<std::string> keys = keys_of_route(exporter, importer);
  keys.insert({"incident/" + number, "network", ledger::prefix_key(number.substr(0, number.find('-')))});
  return node.prefetch(keys);
}

std::vector<v1::CertificateRecord> certificates_named(const StateReader& state, const std::string& number) {
  const ledger::Transaction reader(state);
  std::vector<v1::CertificateRecord> records;
  const auto append = [&](const std::string& id) {
    if (auto record = reader.find<v1::CertificateRecord>(id)) records.push_back(*std::move(record));
  };
  append(number);
  // A certificate from before the rules had vouchers has an exporter whose numbers were never recorded from paper.
  if (!records.empty() && (is_recorded_id(number) || records.front().vouched_by() == v1::VOUCHER_UNSPECIFIED))
    return records;
  const std::vector<std::string> spellings = facts::spellings_of_id(state, number);
  if (records.empty() && spellings.size() > 1) append(spellings.back());
  if (is_recorded_id(number)) return records;
  for (const std::string& spelling : spellings) {
    const v1::RecordingsRecord recordings = ledger::recordings_of(reader, spelling);
    for (const v1::Recording& entry : recordings.entries()) append(entry.id());
  }
  return records;
}

std::string resolve_typed_number(const Context& context, const std::string& typed, std::string_view event) {
  const auto resolve = [&](const StateReader& state) { return facts::whole_number(state, typed, event); };
  const auto fetch = [&](const std::string& key) -> Result<std::optional<std::string>> {
    TRY_ASSIGN(const ClientConfig config, load_client_config(context.options));
    return call_any_node(config, context.timeout_ms(), [&](NodeClient& node) { return node.value(key); });
  };
  auto number = RemoteState(fetch).read(resolve);
  if (!number)
    if (const auto genesis = load_home_genesis(context.options)) number = genesis_records(*genesis).read(resolve);
  if (!number || number->empty()) return typed;
  if (*number != parse_typed_id(typed).number) context.err << facts::respelling_notice(typed, *number) << '\n';
  return *number;
}

RemoteState genesis_records(const GenesisDocument& genesis) {
  // Any other list would look complete, although it is outdated.
  const auto list = [](const std::string& prefix) {
    return prefix == ledger::key_of<v1::ParticipantRecord>() ? std::optional(StateChanges()) : std::nullopt;
  };
  RemoteState state([](const std::string&) -> Result<std::optional<std::string>> { return std::nullopt; }, list);
  state.apply(ledger::genesis_state(genesis));
  return state;
}

const v1::CertificateRecord* obvious_record(const std::vector<v1::CertificateRecord>& records) {
  if (records.empty()) return nullptr;
  const auto is_in_use = [](const auto& record) { return record.state() != v1::CERTIFICATE_STATE_VOIDED; };
  if (std::ranges::count_if(records, is_in_use) == 1) return &*std::ranges::find_if(records, is_in_use);
  return records.size() == 1 || !is_recorded_id(records.front().number()) ? &records.front() : nullptr;
}

Error ambiguous_number(const std::string& number, const std::vector<v1::CertificateRecord>& records) {
  std::vector<std::string> ids;
  std::ranges::transform(records, std::back_inserter(ids), [](const auto& record) { return record.number(); });
  Explanation message = facts::ambiguous_number_message(number, ids);
  message.add_remedy("To compare them, run `kimberlite show " + number + "`.");
  return {Reason::BAD_REQUEST, number, std::move(message)};
}

Error id_needed_offline(const std::string& number, const std::string& importer) {
  return {Reason::BAD_REQUEST, number, "no node responded, so the record of this number cannot be looked up",
          "Give its id, such as " + number + "-" + (importer.empty() ? "IN" : importer) + "."};
}

std::string cause_of_recorded_hold(const v1::CertificateRecord& certificate) {
  if (certificate.state() != v1::CERTIFICATE_STATE_HELD) return "";
  for (const v1::HistoryLine& line : std::views::reverse(certificate.history())) {
    if (line.event() == "cert.record") return line.cause();
    if (line.event() == "cert.amend_record" || line.event() == "receipt.hold" || line.event() == "receipt.confirm")
      break;
  }
  return "";
}

std::string prefix_holder_now(const StateReader& state, const std::string& number) {
  const auto prefix =
      ledger::Transaction(state).load<v1::DatedRegister>(ledger::prefix_key(number.substr(0, number.find('-'))));
  return !prefix || prefix->holders().empty() ? "" : prefix->holders().rbegin()->participant();
}

bool is_listed_as_unconnected(const StateReader& state, const std::string& code) {
  if (code.empty()) return false;
  const auto participant = ledger::Transaction(state).find<v1::ParticipantRecord>(code);
  return participant && participant->unconnected();
}

}  // namespace kimberlite::cli

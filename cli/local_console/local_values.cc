#include "cli/local_console/local_values.h"

#include <algorithm>
#include <cstdint>
#include <set>
#include <vector>

#include <iterator>
#include "cli/home/access_key.h"
#include "cli/local_console/own_node.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/any_node.h"
#include "cli/nodes/http_get.h"
#include "cli/nodes/proven_records.h"
#include "cli/nodes/remote_state.h"
#include "cli/nodes/trader_messages.h"
#include "cli/nodes/value_reader.h"
#include "cli/signing/record_read_ahead.h"
#include "cli/signing/records_concerned.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/facts/opening.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/encryption.h"
#include "node/prepare/request/completion_request.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// Treats a record that the user may not read as missing, as a node does when it completes an event.
Result<std::optional<std::string>> visible_record(Result<std::optional<std::string>> value) {
  if (!value && value.error().reason == Reason::NOT_A_PARTICIPANT) return std::optional<std::string>();
  return value;
}

RemoteState visible_state(RecordReadAhead& records) {
  return RemoteState([&records](const std::string& key) { return visible_record(records.fetch(key)); },
                     [&records](const std::string& prefix) { return records.list(prefix); });
}

UpcomingIds ids_in(const prepare::CompletionRequest& request) {
  std::vector<std::string> ids;
  for (const prepare::TypedEvent& one : request.events)
    if (one.event) std::ranges::move(records_concerned(*one.event), std::back_inserter(ids));
  return [ids](const std::string& id) {
    const auto first = std::ranges::find(ids, id);
    return std::vector(first, std::ranges::next(first, kUpcomingIdsMax, ids.end()));
  };
}

bool is_named_trader(const ConsoleUser& user, const v1::CertificateRecord& certificate) {
  if (!user.is_trader) return false;
  return (certificate.exporter() == user.party && certificate.exporter_trader() == user.holder) ||
         (certificate.importer() == user.party && certificate.importer_trader() == user.holder);
}

ClientConfig with_default_node(ClientConfig config, const NodeAddress& node) {
  config.default_node = node.name;
  return config;
}

/// Replaces the entry's assessment with the node's. If the node sends none, the page shows that concerns were not
/// checked.
void adopt_verdict(boost::json::object verdict, boost::json::object& entry) {
  boost::json::array stops = verdict["stops"].is_array() ? verdict["stops"].get_array() : boost::json::array();
  // The stops from warnings stay, because the node has not seen the prices, and release 0.5.0 ignores "batch".
  for (const boost::json::value& stop : entry.at("stops").get_array()) {
    const auto causes_stop = [&](const boost::json::value& concern) { return concern.at("code") == stop; };
    if (std::ranges::count(stops, stop) == 0 && std::ranges::none_of(entry.at("concerns").get_array(), causes_stop))
      stops.push_back(stop);
  }
  entry["stops"] = std::move(stops);
  for (const char* key : {"concerns", "unchecked"}) entry.erase(key);
  for (const char* key : {"refusal", "on_ledger", "concerns", "unchecked"})
    if (verdict.contains(key)) entry[key] = verdict.at(key);
  if (entry.contains("refusal") || entry.contains("on_ledger")) entry.erase("bytes");
}

/// Has a node assess the completed events, and dry-run them if the request asks for that. Copies its results into
/// `response`. The events have no prices any more.
Result<void> add_verdicts(const NodeAddress& node, TimeMs ledger_time, std::int64_t timeout_ms,
                          const prepare::CompletionRequest& request, boost::json::object& response) {
  std::vector<boost::json::object*> entries;
  boost::json::array events;
  for (boost::json::value& entry : response.at("events").as_array()) {
    if (entry.as_object().contains("refusal")) continue;
    entries.push_back(&entry.as_object());
    events.push_back(entry.at("event"));
  }
  if (entries.empty()) return {};
  boost::json::object body{{"key", request.key}, {"batch", request.is_batch}, {"events", std::move(events)}};
  if (request.dry_run_key) body["try"] = true;
  // A node of release 0.5.0 requires the day.
  body["day"] = format_date(request.day.value_or(day_of(ledger_time)));
  const auto text =
      HttpGet(node.http, timeout_ms, node.access_key, node.tls).post("/v1/complete", boost::json::serialize(body));
  if (!text) return fail(Reason::UNAVAILABLE, "node", text.error().message);
  const auto tried = parse_object(*text, "response").value_or(boost::json::object());
  const auto* verdicts = tried.if_contains("events");
  if (verdicts == nullptr || !verdicts->is_array() || verdicts->get_array().size() != entries.size())
    return fail(Reason::UNAVAILABLE, "node", "the node did not return a verdict for each event");
  for (std::size_t at = 0; at < entries.size(); ++at) {
    const auto* verdict = verdicts->get_array()[at].if_object();
    adopt_verdict(verdict != nullptr ? *verdict : boost::json::object(), *entries[at]);
  }
  return {};
}

}  // namespace

Result<LocalValues::Session> LocalValues::session_of(const ConsoleUser& user) {
  Session session{options_, {}};
  session.options.read_as = user.key_name();
  session.options.timeout_s = std::min(options_.timeout_s, kOwnRequestTimeoutSeconds);
  session.config.nodes = selector_.nodes().addresses;
  session.config.default_node = session.config.nodes.at(selector_.selected()).name;
  session.config.chain_id = genesis_.chain_id;
  const std::lock_guard lock(mutex_);
  std::shared_ptr<const AccessKey>& key = access_keys_[session.options.read_as];
  if (!key) {
    TRY_ASSIGN(auto loaded, load_access_key(session.options, genesis_));
    key = std::move(loaded);
  }
  for (NodeAddress& node : session.config.nodes) node.access_key = key;
  return session;
}

Result<boost::json::object> LocalValues::complete(const std::string& body) {
  TRY_ASSIGN(const auto request, prepare::parse_completion_request(body));
  TRY_ASSIGN(const auto user, keys_.user(request.key));
  TRY_ASSIGN(const auto session, session_of(user));
  TRY_ASSIGN(auto values, ValueReader::create(session.options, session.config, &genesis_));
  const std::int64_t timeout_ms = selector_.nodes().timeout_ms;
  const auto own_index = find_own_node(selector_.nodes(), {user.party});
  const auto own = own_index.transform([&](std::size_t at) { return session.config.nodes[at]; });
  // A trader may not read all records that the rules read, so a node must assess and dry-run its events.
  prepare::CompletionRequest local = request;
  if (user.is_restricted() && request.dry_run_key) {
    local.dry_run_key.reset();
    for (const prepare::TypedEvent& one : local.events) TRY(one.event);
  }
  return call_any_node(session.config, timeout_ms, [&](NodeClient& node) -> Result<boost::json::object> {
    TRY_ASSIGN(const auto status, node.status());
    RecordReadAhead records(node);
    records.set_upcoming(ids_in(request));
    const RemoteState proven([&](const std::string& key) {
      // The own node can open the value anyway, so it gains nothing by lying about a certificate's parties.
      if (own == node.address() && key.starts_with(ledger::key_of<v1::CertificateRecord>()))
        return visible_record(records.fetch(key));
      // A node that has reported a block cannot make the genesis document count as current.
      const auto fetch = status.final_height() > 0 ? fetch_proven_record : fetch_proven_or_founding;
      const auto record = fetch(session.config, genesis_, timeout_ms, key);
      return record ? record->value : visible_record(std::unexpected(record.error()));
    });
    const auto answer = [&](const StateReader& state) -> Result<boost::json::object> {
      // With this reason, the next node is tried.
      if (const auto stated = prepare::check_states_confidentiality(state); !stated)
        return fail(Reason::UNAVAILABLE, node.address().grpc, stated.error().message);
      prepare::CompletionContext context{
          .state = state,
          .status = status,
          .genesis_time = TimeMs{genesis_.genesis->genesis_time_ms()},
          .lookups = make_lookups(with_default_node(session.config, node.address()), timeout_ms, status.final_height()),
          .open = values.opener(),
          .proven_state = &proven.reader(),
          .messages = office_audience(session.config, timeout_ms).messages};
      // Only the own node's tables have the prices.
      context.lookups.usual = own && !user.is_restricted()
                                  ? prepare::usual_in_tables(make_table_lookup(with_default_node(session.config, *own)))
                                  : nullptr;
      if (user.is_restricted())
        context.may_open = [&](const v1::CertificateRecord& certificate) { return is_named_trader(user, certificate); };
      return prepare::complete_events(context, local);
    };
    TRY_ASSIGN(auto response, visible_state(records).read(answer));
    if (response && user.is_restricted())
      TRY(add_verdicts(node.address(), TimeMs{status.ledger_time_ms()}, timeout_ms, request, *response));
    return response;
  });
}

Result<boost::json::object> LocalValues::opening(const ConsoleUser& user, const std::string& number) {
  TRY_ASSIGN(const auto session, session_of(user));
  TRY_ASSIGN(auto values, ValueReader::create(session.options, session.config, &genesis_));
  const bool is_correction = !user.is_restricted() && facts::is_certificate_correction_id(number);
  std::vector<v1::CorrectionRecord> corrections;
  const auto find = [&](const StateReader& state) -> std::optional<v1::CertificateRecord> {
    if (is_correction) {
      const auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(number);
      if (!correction) return std::nullopt;
      corrections = {*correction};
      return correction->after().certificate();
    }
    const std::vector<std::string> ids = facts::resolve_number(state, number, user.party);
    auto found = ids.size() == 1 ? ledger::Transaction(state).find<v1::CertificateRecord>(ids.front()) : std::nullopt;
    if (found && !user.is_restricted()) corrections = facts::corrections_to_open(state, *found);
    return found;
  };
  std::optional<v1::CertificateRecord> certificate;
  if (const TypedNumber typed = parse_typed_id(number);
      is_correction || !typed.number.empty() || !typed.suggestion.empty()) {
    TRY_ASSIGN(certificate, call_any_node(session.config, selector_.nodes().timeout_ms, [&](NodeClient& node) {
                 RecordReadAhead records(node);
                 return visible_state(records).read(find);
               }));
  }
  if (certificate && (!user.is_restricted() || is_named_trader(user, *certificate))) {
    std::set<ValueAccess> accesses;
    const auto add_accesses = [&](const auto& record) {
      for (const v1::ConfidentialValue* value : values_of(record)) accesses.insert(values.access_to(record, *value));
    };
    std::ranges::for_each(corrections, add_accesses);
    add_accesses(*certificate);
    if (accesses.contains(ValueAccess::kOpens) || accesses.contains(ValueAccess::kDoesNotOpen))
      return facts::opening_to_json(*certificate, values.opener(), corrections);
    if (accesses.contains(ValueAccess::kNodeUnavailable))
      return fail(Reason::UNAVAILABLE, "node",
                  "your government's node does not respond, and only that node can decrypt this value",
                  "Read the value on the printed certificate, or try again later.");
  }
  return fail(Reason::NOT_A_PARTICIPANT, "number",
              "only the two governments and the two traders of a certificate can read its value", "Ask one of them.");
}

}  // namespace kimberlite::cli

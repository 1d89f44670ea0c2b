#include "node/api/http/http_actions.h"

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/api/http/http_values.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/guidance/actions.h"
#include "node/guidance/correction_offers.h"
#include "node/ledger/state_key.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/next_block.h"
#include "node/tables/query.h"
#include "proto/base/encoding.h"
#include "proto/confidential/prices.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;

/// Adds "correction" for a correction's own record, and "corrections" for a record that can be corrected. `key` is
/// empty if the request names none that is on the ledger.
void add_corrections(const prepare::CorrectionReader& reader, const ledger::BlockInfo& block, const std::string& record,
                     const v1::KeyRecord& key, json::object& response) {
  const auto review = [&](const v1::CorrectionRecord& correction) {
    json::object entry = prepare::review_to_json(correction);
    entry["can_sign"] = guidance::can_answer(reader.state, block, key, "correct.sign", correction);
    entry["can_reject"] = guidance::can_answer(reader.state, block, key, "correct.reject", correction);
    return entry;
  };
  if (const std::string kind = ledger::key_of<v1::CorrectionRecord>(); record.starts_with(kind))
    if (const auto correction = reader.find(record.substr(kind.size()))) response["correction"] = review(*correction);
  auto history = reader.history_of(record);
  if (!history) return;
  json::array pending;
  for (const v1::CorrectionRecord& correction : std::exchange(history->pending, {}))
    pending.push_back(review(correction));
  json::object corrections = guidance::offers_to_json(guidance::correction_offers(reader, block, record, {key}));
  for (auto& [name, value] : prepare::corrections_to_json(*history)) corrections[name] = std::move(value);
  corrections["pending"] = std::move(pending);
  response["corrections"] = std::move(corrections);
}

}  // namespace

Result<ApiResponse> handle_actions(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto query, tables::parse_query(request.target));
  std::string record;
  std::string hex;
  for (const tables::Condition& condition : query.conditions) {
    if (condition.column != "record" && condition.column != "key")
      return fail(Reason::BAD_REQUEST, condition.column, "unknown parameter",
                  "Use only record and key, as in /v1/actions?record=certificate/NUMBER&key=HEX.");
    (condition.column == "record" ? record : hex) = condition.value;
  }
  const auto snapshot = backend.snapshot();
  std::optional<std::string> value;
  const auto check_access = [&](const access::Reader& identity) -> Result<void> {
    if (!hex.empty()) TRY(access::may_dry_run(identity, hex));
    TRY_ASSIGN(value, access::redacted_record(identity, record, snapshot->get(record), &*snapshot));
    return {};
  };
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, check_access));
  if (!value)
    return fail(Reason::NOT_FOUND, "record", "the ledger has no record with this key",
                "Check the record's key, which has a form such as participant/BW.");
  const auto bytes = from_hex(hex);
  const auto key = bytes ? PublicKey::from_bytes(*bytes) : std::nullopt;
  if (!hex.empty() && !key) return fail(Reason::BAD_REQUEST, "key", "expected a public key of 64 hex digits");

  TRY_ASSIGN(const auto status, backend.status());
  const bool has_corrections = facts::is_in_force(*snapshot, RulesFeature::kCorrections);
  json::array next;
  v1::CertificateRecord certificate;
  if (record.starts_with(ledger::key_of<v1::CertificateRecord>()) && certificate.ParseFromString(*value)) {
    const std::string controls = ledger::key_of<v1::ControlsRecord>(certificate.exporter());
    const bool lacks_note =
        access::redacted_record(reader, controls, snapshot->get(controls), &*snapshot).has_value() &&
        guidance::lacks_export_note(*snapshot, TimeMs{status.ledger_time_ms()}, certificate);
    for (const guidance::DueStep& step : guidance::next_steps(
             certificate, guidance::unconnected_sides(*snapshot, certificate), has_corrections, lacks_note))
      next.push_back(json::object{{"event", step.event->name}, {"participant", step.party}, {"duty", step.duty}});
  }
  ValueOpener open;
  if (certificate.has_declared_value() && access::may_open_values(reader, certificate)) open = node_opener(backend);
  const auto place =
      prepare::next_block(TimeMs{status.ledger_time_ms()}, TimeMs{status.block_time_ms()}, Epoch{status.epoch()});
  json::array actions;
  if (key)
    for (guidance::Action& action : guidance::actions_on(*snapshot, place, record, *key, open))
      actions.push_back(json::object{{"event", action.event->name},
                                     {"values", std::move(action.values)},
                                     {"missing", json::array(action.missing.begin(), action.missing.end())},
                                     {"decided", action.is_decided}});
  json::object response{{"record", record}, {"next", std::move(next)}, {"actions", std::move(actions)}};
  if (has_corrections) {
    const facts::StateView visible([&](std::string_view name) {
      return access::redacted_record(reader, name, snapshot->get(name), &*snapshot).value_or(std::nullopt);
    });
    const auto may_open = [&](const auto&) { return access::may_open_values(reader); };
    // A trader must not learn the price of another trader's deal, so both copies must name it.
    const auto may_open_both = [&](const v1::CorrectionRecord& correction) {
      return access::may_open_values(reader, correction.before().certificate()) &&
             access::may_open_values(reader, correction.after().certificate());
    };
    const RevealedState shown(visible, node_opener(backend), may_open, may_open_both);
    v1::KeyRecord signer;
    if (key) signer.ParseFromString(snapshot->get(ledger::signing_key_key(key->view())).value_or(""));
    add_corrections({*snapshot, shown, ledger::ledger_time(*snapshot, place.time_ms)}, place, record, signer, response);
  }
  return json_response(response);
}

}  // namespace kimberlite::api

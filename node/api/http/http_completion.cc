#include "node/api/http/http_completion.h"

#include <boost/json.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/access/refusal.h"
#include "node/api/http/respond_blocking.h"
#include "node/guidance/completion.h"
#include "node/guidance/dry_run.h"
#include "node/guidance/next_block.h"
#include "node/guidance/on_ledger.h"
#include "node/guidance/warnings.h"
#include "node/ledger/rules.h"
#include "node/tables/rows.h"
#include "node/tables/usual.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/base/stale_node.h"
#include "proto/envelope.h"
#include "proto/text/event_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;

struct TypedEvent {
  json::object typed;
  Result<v1::Event> event;  ///< holds an error only in a dry run, where a malformed event does not fail the others
};

struct CompletionRequest {
  std::string key;                       ///< a public key in hex, or a party's code
  std::optional<PublicKey> dry_run_key;  ///< the signing key; set only for a dry run
  std::int32_t day{};
  std::vector<TypedEvent> events;
};

Result<CompletionRequest> parse_completion_request(const std::string& body) {
  TRY_ASSIGN(auto object, parse_object(body, "body"));
  CompletionRequest parsed{.key = text_at(object, "key"), .dry_run_key = {}, .day = 0, .events = {}};
  const auto key = from_hex(parsed.key);
  const auto* dry_run_flag = object.if_contains("try");
  if (dry_run_flag != nullptr && !dry_run_flag->is_bool())
    return fail(Reason::BAD_REQUEST, "try", "expected true or false, without quotes");
  if (dry_run_flag != nullptr && dry_run_flag->get_bool()) {
    parsed.dry_run_key = key ? PublicKey::from_bytes(*key) : std::nullopt;
    if (!parsed.dry_run_key)
      return fail(Reason::BAD_REQUEST, "key", "a dry run requires the signer's public key (64 hex digits)");
  }
  if (key && key->size() == PublicKey::kSize)
    parsed.key = to_hex(*key);
  else if (!is_party_code(parsed.key))
    return fail(Reason::BAD_REQUEST, "key",
                "expected the signer's public key (64 hex digits) or party code (such as BW)");
  const auto day = parse_date(text_at(object, "day"));
  if (!day) return fail(Reason::BAD_REQUEST, "day", "expected the signer's local date, such as 2007-01-31");
  parsed.day = *day;
  auto* events = object.if_contains("events");
  if (events == nullptr || !events->is_array() || events->get_array().size() > kCompletedEventsMax)
    return fail(Reason::BAD_REQUEST, "events",
                "expected a list of at most " + std::to_string(kCompletedEventsMax) +
                    R"( events such as {"action":"cert.ship"})");
  for (json::value& one : events->get_array()) {
    const std::string place = "events[" + std::to_string(parsed.events.size()) + "]";
    if (!one.is_object())
      return fail(Reason::BAD_REQUEST, place, R"(expected an object such as {"action":"cert.ship"})");
    auto event = event_from_json(one.get_object());
    if (!event && !parsed.dry_run_key)
      return fail(event.error().reason, place + "." + event.error().field, event.error().message);
    parsed.events.push_back({std::move(one.get_object()), std::move(event)});
  }
  return parsed;
}

std::vector<const v1::Event*> events_of(const CompletionRequest& parsed) {
  std::vector<const v1::Event*> events;
  for (const TypedEvent& one : parsed.events)
    if (one.event) events.push_back(&*one.event);
  return events;
}

/// A view of the state that contains only the records that one reader may see.
class VisibleState : public StateReader {
 public:
  VisibleState(const StateReader& state, const access::Reader& reader) : state_(state), reader_(reader) {}
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    auto shown = access::redacted_record(reader_, key, state_.get(key));
    return shown ? *std::move(shown) : std::nullopt;
  }

 private:
  const StateReader& state_;
  const access::Reader& reader_;
};

/// An overlay on the state that applies events in order, each in its own envelope, without storing anything.
class DryRunState : public StateReader {
 public:
  DryRunState(const storage::Snapshot& snapshot, const v1::GetStatusResponse& status, TimeMs genesis_time)
      : snapshot_(snapshot),
        genesis_time_(genesis_time),
        place_(guidance::next_block(TimeMs{status.ledger_time_ms()}, TimeMs{status.block_time_ms()},
                                    Epoch{status.epoch()})),
        chain_id_(status.chain_id()) {}
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    const auto change = changes_.find(key);
    return change == changes_.end() ? snapshot_.get(key) : change->second;
  }

  /// Applies the event as if `key` had signed it. If the ledger would refuse the event, returns the refusal, with any
  /// details removed that the key's holder may not read.
  Result<void> apply(const v1::Event& event, const std::string& party, const PublicKey& key) {
    auto envelope = std::make_unique<v1::Envelope>();
    envelope->set_chain_id(chain_id_);
    envelope->set_participant(party);
    envelope->set_nonce(std::string(kNonceBytes, '\0'));
    envelope->set_not_after_ms(ledger::ledger_time(*this, place_.time_ms).value);
    *envelope->add_events() = event;
    if (const auto shape = check_envelope_shape(*envelope); !shape)
      return fail(shape.error().reason, json_field_path(shape.error().field), shape.error().message);
    const OpenedEnvelope opened({}, Digest{}, key, std::move(envelope));
    auto applied = guidance::dry_run(*this, place_, genesis_time_, opened);
    if (!applied) {
      const auto visible_refusal =
          access::redacted_refusal(*this, snapshot_.tip().block_time_ms, opened, applied.error());
      return fail(visible_refusal.reason, json_field_path(visible_refusal.field), visible_refusal.message);
    }
    for (auto& [name, value] : applied->changes) changes_.insert_or_assign(name, std::move(value));
    return {};
  }

 private:
  const storage::Snapshot& snapshot_;
  TimeMs genesis_time_;
  const ledger::BlockInfo place_;
  const std::string chain_id_;
  StateChanges changes_;
};

json::object refusal_to_json(const Error& error) {
  return {
      {"reason", reason_name(error.reason)}, {"field", printable(error.field)}, {"message", printable(error.message)}};
}

/// Returns the exporter's typical price per carat and shipment weight, which are used to warn about unusual values.
/// Returns nullopt if the tables are unavailable, or if the reader lacks the full read access that prices require.
std::optional<guidance::Usual> load_usual_figures(const HttpBackend& backend, const access::Reader& reader,
                                                  const std::string& exporter) {
  if (reader.scope != access::AccessScope::kEverything) return std::nullopt;
  const auto database = backend.table_connections->borrow(backend.tables(), {}, {});
  const auto result =
      database ? tables::run_query(**database, tables::usual_query(exporter)) : std::unexpected(database.error());
  if (!result) {
    const Error& why = result.error();
    if (why.reason == Reason::STORE_IO || why.reason == Reason::STORE_CORRUPT) backend.report_table_error(why);
    return std::nullopt;
  }
  const tables::UsualFigures figures = tables::usual_figures(*result);
  return guidance::Usual{figures.carat_cents, figures.weight_centicarats};
}

}  // namespace

ApiResponse handle_completion(const HttpBackend& backend, const ApiRequest& request) {
  const auto parsed = parse_completion_request(request.body);
  const std::string key = parsed ? parsed->key : "";
  const auto reader = backend.authorize(
      request.caller, [&](const access::Reader& caller_identity) { return access::may_dry_run(caller_identity, key); });
  if (!reader) return error_response(reader.error());
  if (!parsed) return error_response(parsed.error());
  return respond_blocking(backend.status, [&](const v1::GetStatusResponse& status) {
    const auto snapshot = backend.snapshot();
    DryRunState dry_run_state(*snapshot, status, backend.genesis_time);
    const VisibleState state(dry_run_state, *reader);
    v1::KeyRecord signer;
    if (const auto record = state.get("key/" + key)) signer.ParseFromString(*record);
    const std::string party = is_party_code(key) ? key : signer.party();
    const guidance::Office office{.holder = signer.holder(), .day = parsed->day, .party = party};
    const guidance::SigningParty signing{party, TimeMs{status.ledger_time_ms()}};
    std::map<std::string, std::optional<guidance::Usual>> usual;
    const auto load_usual = [&](const std::string& exporter) {
      const auto [known, is_new] = usual.try_emplace(exporter);
      if (!is_new) return known->second;
      known->second = load_usual_figures(backend, *reader, exporter.empty() ? party : exporter);
      // A new exporter has no price history, so compare the events in this request with each other.
      if (known->second && known->second->carat_cents == 0) known->second = guidance::usual_among(events_of(*parsed));
      return known->second;
    };
    json::array events;
    for (const auto& [typed, event] : parsed->events) {
      if (!event) {
        events.push_back(json::object{{"event", typed},
                                      {"filled", json::array()},
                                      {"doubts", json::array()},
                                      {"refusal", refusal_to_json(event.error())}});
        continue;
      }
      const auto completed = guidance::complete(state, TimeMs{status.ledger_time_ms()}, office, *event, typed);
      json::array filled;
      for (const auto& field : completed.filled) filled.emplace_back(field.key());
      json::object result{{"event", event_to_json(completed.event)},
                          {"filled", std::move(filled)},
                          {"doubts", guidance::warnings_to_json(
                                         guidance::warnings_about(state, completed.event, load_usual, signing))}};
      if (parsed->dry_run_key) {
        const auto outcome = dry_run_state.apply(completed.event, signer.party(), *parsed->dry_run_key);
        if (!outcome && guidance::is_on_ledger(VisibleState(*snapshot, *reader), *event, party))
          result["on_ledger"] = true;
        else if (!outcome && !status.progressing())
          return error_response(stale_node_error(status.why()));
        else if (!outcome)
          result["refusal"] = refusal_to_json(outcome.error());
      }
      events.push_back(std::move(result));
    }
    const json::object result{{"events", std::move(events)}};
    return ApiResponse{200, "application/json", kCacheRevalidate, false, json::serialize(result) + "\n"};
  });
}

}  // namespace kimberlite::api

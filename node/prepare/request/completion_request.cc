#include "node/prepare/request/completion_request.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/prepare/advice.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/encryption.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/preparer.h"
#include "node/prepare/reconcile/file_comparison.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/request/senders_ledger.h"
#include "node/prepare/rows/corrected_lines.h"
#include "node/prepare/rows/row_planner.h"
#include "node/prepare/stock/write_off_move.h"
#include "node/prepare/warnings/quorum_warning.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/stale_node.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/text/error_json.h"
#include "proto/text/event_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

/// The preview of a single allocation counts this many lots beyond those that it takes.
constexpr std::size_t kPreviewedLotsMax = 50;

/// Converts the path of a field in an event's message, such as "hs_lines[0].value_cents", to "hs[0].usd".
std::string typed_path(const EventKind& kind, const std::string& field) {
  return json_field_path("events[0]." + kind.path + "." + field);
}

v1::Event event_without_prices(const EventContent& event) {
  const auto message = event.copy();
  clear_prices(*event.kind, *message);
  return make_event(*message);
}

/// Adds the flags that the user set to false, and the fields that the user cleared in a correction. A client that is
/// given the event would otherwise fill them in.
json::object with_cleared_fields(json::object event, const json::object& typed) {
  const std::string action = text_at(event, "action");
  const bool is_amendment = is_correct_event(action) || action == "ban.amend";
  // A row's plan can replace its event with one that has other fields.
  if (!is_amendment && action != text_at(typed, "action")) return event;
  for (const auto& [name, value] : typed) {
    const bool is_cleared = json_text(value).empty() || (name == "corrections" && value == json::value(0));
    if (value == json::value(false) || (is_amendment && is_cleared)) event.emplace(name, value);
  }
  return event;
}

/// Returns the event as JSON in which a typed 0 stays, so that completing it again does not fill in a default.
json::object completed_to_json(const v1::Event& event, const json::object& typed) {
  const auto content = open_event(event);
  if (!content) return event_to_json(event);
  json::object object{{"action", content->kind->name}};
  for (auto& [name, value] : with_typed_zeros(*content->message, typed)) object[name] = std::move(value);
  return with_cleared_fields(std::move(object), typed);
}

bool states_a_price(const TypedEvent& one) {
  const auto has_price = [](const Result<v1::Event>& event) { return event && has_plaintext_price(*event); };
  const PrintedRow* printed = one.printed();
  if (one.row && one.row->facts.stated) {
    const v1::CertificateRecord& stated = *one.row->facts.stated;
    const auto is_priced = [](const auto& goods) { return goods.value_cents() != 0; };
    if (is_priced(stated) || std::ranges::any_of(stated.hs_lines(), is_priced)) return true;
  }
  return has_price(one.event) || (printed != nullptr && has_price(printed->record));
}

/// Completes the events of one request, in order.
class RequestCompleter {
 public:
  RequestCompleter(const CompletionContext& context, const CompletionRequest& request)
      : context_(context),
        request_(request),
        now_(context.status.ledger_time),
        is_confidential_(has_confidential_values(context.state)),
        preparer_(context.lookups, request.events.size()),
        rows_(context.lookups, [&request] { return request.late_cause; }) {
    if (const auto record = ledger_.revealed.get("key/" + request.key)) signer_.ParseFromString(*record);
    party_ = is_party_code(request.key) ? request.key : signer_.party();
    std::vector<const v1::Event*> events;
    for (const TypedEvent& one : request.events) {
      const PrintedRow* printed = one.printed();
      if (const Result<v1::Event>& stated = printed != nullptr ? printed->record : one.event)
        events.push_back(&*stated);
      if (one.event) rows_.announce(*one.event);
    }
    preparer_.announce(party_, events);
    compare_write_offs();
  }
  RequestCompleter(const RequestCompleter&) = delete;
  RequestCompleter& operator=(const RequestCompleter&) = delete;

  [[nodiscard]] bool exposes_prices_to_host() const {
    return is_confidential_ && !context_.host_party.empty() && context_.host_party != party_ &&
           std::ranges::any_of(request_.events, states_a_price);
  }

  Result<json::object> entry_for(std::size_t index) {
    const TypedEvent& one = request_.events[index];
    if (!one.row) return entry_for_event(one);
    RowDetails row = *one.row;
    if (matches_.contains(index)) row.facts.match = matches_.at(index);
    RowPlan plan;
    TRY_ASSIGN(json::object entry, one.event ? entry_for_row(one, std::move(row), plan) : entry_for_event(one));
    entry["plan"] = plan_to_json(plan);
    return entry;
  }

  [[nodiscard]] json::array warnings_about_cancelled() const {
    std::vector<EventWarning> warnings;
    for (const std::string& number : request_.cancelled)
      if (auto warning = withdrawn_row_warning(ledger_.visible, {party_, now_}, {"cert.issue", "cancelled", number}))
        warnings.push_back(*std::move(warning));
    return warnings_to_json(warnings);
  }

 private:
  /// The rules would accept an edited write-off again, so it compares those that /v1/register has not.
  void compare_write_offs() {
    FileRows file;
    for (std::size_t index = 0; index < request_.events.size(); ++index) {
      const TypedEvent& one = request_.events[index];
      if (!one.row || one.row->has_match) continue;
      if (one.event && event_name(*one.event).ends_with("write_off")) file.rows.push_back({index, &*one.event});
      file.names.insert(file.names.end(), one.row->write_off_ids.begin(), one.row->write_off_ids.end());
    }
    if (!file.rows.empty()) matches_ = compare_file(ledger_, context_.lookups, party_, file).matches;
  }

  /// Returns the entry for an event that is not completed, because nobody should sign it.
  [[nodiscard]] json::object unsent_entry(const TypedEvent& one, std::string_view key, json::value why) const {
    json::object entry{{"event", one.typed}, {"filled", json::array()}, {key, std::move(why)}};
    if (is_confidential_ && one.event)
      if (const auto content = open_event(*one.event)) entry["event"] = event_to_json(event_without_prices(*content));
    add_to_json(Advice{}, entry);
    return entry;
  }

  /// Returns the entry for a row of a register, and sets its `plan`. REQUIRES: its event is well-formed.
  Result<json::object> entry_for_row(TypedEvent one, RowDetails row, RowPlan& plan) {
    using Step = RowPlan::Step;
    const std::string number = event_certificate_number(*one.event);
    rows_.bind_number(party_, *one.event);
    const auto next_step = [&] { return rows_.plan(ledger_, {party_, *one.event, one.typed}, row.facts); };
    plan = next_step();
    if (plan.step == Step::kAttest) return entry_for_event({event_to_json(plan.event), plan.event, RowDetails()});
    std::optional<json::object> record;
    if (plan.step == Step::kRecord) {
      TRY_ASSIGN(record, entry_for_event({row.typed_record, plan.event, RowDetails()}));
      row.facts.has_made_record = true;
      if (const json::value* refusal = record->if_contains("refusal")) {
        plan.step = Step::kReject;
        return unsent_entry(one, "refusal", *refusal);
      }
      // The receipt cannot be signed without its record, so it has the same stops.
      if (!record->at("stops").get_array().empty()) {
        const Error stopped{Reason::BAD_REQUEST, "", "a stop keeps the row's certificate from being recorded",
                            "Correct the row."};
        json::object entry = unsent_entry(one, "refusal", error_to_json(stopped));
        plan.step = Step::kReject;
        for (const std::string_view key : {"stops", "doubts"}) entry[key] = record->at(key);
        return entry;
      }
      RowPlan after = next_step();
      plan.is_late = after.is_late = plan.is_late || after.is_late;
      plan.event = after.event;
      if (after.step != Step::kSend) plan = std::move(after);
    }
    TRY_ASSIGN(json::object entry, entry_for_listed_event(one, plan));
    if (text_at(entry.at("event").get_object(), "number") != text_at(one.typed, "number") &&
        event_certificate_number(*one.event) != number)
      entry.at("filled").get_array().emplace_back("number");
    if (record) entry["record"] = *std::move(record);
    return entry;
  }

  /// Returns the entry for the row's own event, and updates `plan` with the result.
  Result<json::object> entry_for_listed_event(const TypedEvent& one, RowPlan& plan) {
    const ListedEvent listed{party_, *one.event, one.typed};
    const auto reject = [&](RowPlan rejection) {
      plan = std::move(rejection);
      return unsent_entry(one, "refusal", error_to_json(plan.cause));
    };
    if (plan.is_left_out()) return unsent_entry(one, "refusal", error_to_json(plan.cause));
    if (auto unfinished = unfinished_correction(ledger_.stored, now_, plan.correction))
      return reject(*std::move(unfinished));
    if (plan.row_class == RowClass::kUnchanged) {
      json::object entry = unsent_entry(one, "on_ledger", true);
      if (plan.warning) entry["doubts"] = warnings_to_json({*plan.warning});
      return entry;
    }
    TRY_ASSIGN(json::object entry, entry_for_event({one.typed, plan.event, one.row}, &plan));
    if (entry.contains("on_ledger")) plan.row_class = RowClass::kUnchanged;
    if (entry.contains("refusal") || !entry.at("stops").get_array().empty()) return entry;
    // A client reports each row that it has signed as done, which a pending correction is not.
    if (auto unfinished = unfinished_correction(ledger_.stored, now_, rows_.note_accepted(ledger_, listed))) {
      unfinished->why = "needs_signatures";
      unfinished->values.erase("correction");
      unfinished->cause.message = Explanation("this correction needs further signatures, so a row cannot complete it",
                                              "Send it as a single event.");
      return reject(*std::move(unfinished));
    }
    return entry;
  }

  /// If the event is refused because the ledger has its row, replaces `plan`, unless that is null.
  Result<json::object> entry_for_event(const TypedEvent& one, RowPlan* plan = nullptr) {
    if (!one.event) return unsent_entry(one, "refusal", error_to_json(one.event.error()));
    Review review = preparer_.review(ledger_, intention_of(one));
    if (auto warning = warning_about_quorum(review.event)) review.advice.warnings.push_back(*std::move(warning));
    json::array filled;
    for (const auto& field : review.filled) filled.emplace_back(field.key());
    json::object entry{{"event", completed_to_json(review.event, one.typed)}, {"filled", std::move(filled)}};
    if (review.allocation) entry["allocation"] = to_json(*review.allocation);
    add_to_json(review.advice, entry);

    const Result<v1::Event> to_sign = is_confidential_ ? encrypt_into(review.event, one.typed, entry) : review.event;
    if (review.repeated) {
      entry["on_ledger"] = true;
      entry["correction"] = review_to_json(*review.repeated);
      return entry;
    }
    const CorrectionReader corrections{ledger_.stored, ledger_.revealed, now_};
    const bool reviews = request_.dry_run_key && involves_correction(review.event) &&
                         facts::is_in_force(ledger_.stored, RulesFeature::kCorrections);
    // A register or a batch leaves a stopped event out, so later ones must not see its effects.
    const bool is_left_out = (one.row || request_.is_batch) && !review.advice.stops.empty();
    Result<void> outcome;
    if (review.refusal)
      outcome = std::unexpected(*review.refusal);
    else if (!to_sign)
      outcome = std::unexpected(to_sign.error());
    else if (request_.dry_run_key)
      outcome = apply(*to_sign, *request_.dry_run_key, is_left_out);
    if (outcome) {
      entry["bytes"] = to_hex(serialize_canonical(*to_sign));
      if (const auto correction = reviews ? corrections.result_of(*to_sign, Digest{}.view()) : std::nullopt)
        entry["correction"] = review_to_json(*correction);
      return entry;
    }
    const RefusedEvent refused{review.refusal || !to_sign ? review.event : *to_sign, party_, request_.dry_run_key,
                               context_.status.chain_id, context_.status.block};
    const auto move = preparer_.explain(ledger_, refused, outcome.error());
    if (auto known = plan != nullptr ? rows_.explain_refusal(ledger_, {party_, *one.event, one.typed}, outcome.error())
                                     : std::nullopt) {
      *plan = *std::move(known);
      if (plan->is_left_out()) outcome.error() = plan->cause;
    }
    if (plan != nullptr ? plan->row_class == RowClass::kUnchanged
                        : request_.dry_run_key && find_earlier(one, review.event).is_same())
      entry["on_ledger"] = true;
    else if (request_.dry_run_key && !context_.status.is_progressing)
      return std::unexpected(stale_node_error(context_.status.why));
    else
      entry["refusal"] = error_to_json(outcome.error());
    if (move && !one.row && entry.contains("refusal")) entry["move"] = to_json(*move);
    return entry;
  }

  [[nodiscard]] Intention intention_of(const TypedEvent& one) const {
    const Way way_without_row = request_.is_batch ? Way::kBatch : Way::kRequest;
    return {.way = one.row ? Way::kRequestedRow : way_without_row,
            .event = *one.event,
            .typed = one.typed,
            .office = {.holder = signer_.holder(),
                       .day = request_.day.value_or(day_of(now_)),
                       .recorded_day = one.row ? one.row->day : std::nullopt,
                       .party = party_,
                       .happens_today = request_.day.has_value()},
            .public_key = std::string(request_.dry_run_key ? request_.dry_run_key->view() : ""),
            .may_allocate = signer_.kind() == v1::KEY_KIND_BODY || party_ == request_.key,
            .further_lots = request_.events.size() == 1 ? kPreviewedLotsMax : 0,
            .keeps_consignee_name = request_.keeps_consignee_name || (one.row && one.row->keeps_consignee_name),
            .shares_reason = one.printed() != nullptr};
  }

  /// A request with a party's code names no key, and so gets no such warning.
  [[nodiscard]] std::optional<EventWarning> warning_about_quorum(const v1::Event& event) const {
    const auto key = PublicKey::from_bytes(signer_.public_key());
    const auto change =
        key ? validator_change_by(ledger_.stored, {party_, *key, context_.status.block, context_.status.chain_id},
                                  event)
            : std::nullopt;
    return change ? quorum_warning(*change, context_.status.offline) : std::nullopt;
  }

  /// Returns the event to sign, and writes the keys for confidential values into `entry`. Fails like encrypt().
  Result<v1::Event> encrypt_into(const v1::Event& completed, const json::object& typed, json::object& entry) {
    TRY_ASSIGN(const EventContent content, open_event(completed));
    const EventKind& kind = *content.kind;
    auto encrypted =
        encrypt({ledger_.visible, now_, context_.status.chain_id, party_,
                 records_.opener_for(required_record_key(content)), context_.proven_state, &records_.changes()},
                completed, typed);
    if (encrypted && kind.price_fields.empty()) return completed;
    json::object plaintext = entry.at("event").get_object();
    plaintext.erase("encrypted_value");
    entry["plaintext"] = std::move(plaintext);
    if (!encrypted) {
      entry["event"] = event_to_json(event_without_prices(content));
      return fail(encrypted.error().reason, typed_path(kind, encrypted.error().field), encrypted.error().message);
    }
    entry["event"] = with_cleared_fields(event_to_json(encrypted->event), typed);
    if (!encrypted->dropped_field.empty()) entry["dropped"] = typed_path(kind, encrypted->dropped_field);
    if (!encrypted->seed.empty()) entry["seed"] = to_hex(encrypted->seed);
    if (!encrypted->first_seed.empty()) entry["first_seed"] = to_hex(encrypted->first_seed);
    records_.add_seeds(encrypted->seeds());
    return std::move(encrypted->event);
  }

  /// Applies the event in an envelope of its own, as if `key` had signed it. Fails with the refusal. With
  /// `discards_changes`, later events do not see its effects.
  Result<void> apply(const v1::Event& event, const PublicKey& key, bool discards_changes) {
    auto applied = dry_run_unsigned(ledger_.stored,
                                    {.party = signer_.party(),
                                     .key = key,
                                     .block = context_.status.block,
                                     .chain_id = context_.status.chain_id,
                                     .genesis_time = context_.genesis_time,
                                     .redact = context_.redact_refusal},
                                    event);
    if (!applied) return fail(applied.error().reason, json_field_path(applied.error().field), applied.error().message);
    if (discards_changes) return {};
    preparer_.allocator().note_changes(*applied);
    records_.apply(*applied);
    return {};
  }

  /// Looks for the event on the ledger as it was before this request.
  [[nodiscard]] EarlierEvent find_earlier(const TypedEvent& one, const v1::Event& completed) const {
    const facts::StateView state([this](std::string_view key) { return records_.shown(context_.state, key); });
    if (completed.other().Is<v1::StockWriteOff>()) return find_on_ledger(state, completed, party_);
    const auto content = open_event(*one.event);
    const auto resolved = open_event(completed);
    if (!is_confidential_ || !content || !resolved) return find_on_ledger(state, *one.event, party_, one.typed);
    const auto revealed = content->copy();
    reveal_prices(*content->kind, *revealed, records_.opener_for(required_record_key(*resolved)));
    return find_on_ledger(state, make_event(*revealed), party_, one.typed);
  }

  const CompletionContext& context_;
  const CompletionRequest& request_;
  const TimeMs now_;
  const bool is_confidential_;
  Preparer preparer_;
  RowPlanner rows_;
  SendersLedger records_{context_};
  const LedgerView ledger_ = records_.view();
  v1::KeyRecord signer_;
  std::string party_;
  std::map<std::size_t, RowMatch> matches_;  ///< by the index of the event
};

}  // namespace

Result<json::object> complete_events(const CompletionContext& context, const CompletionRequest& request) {
  RequestCompleter completer(context, request);
  json::array events;
  for (std::size_t index = 0; index < request.events.size(); ++index) {
    TRY_ASSIGN(json::object entry, completer.entry_for(index));
    events.push_back(std::move(entry));
  }
  json::object response{{"events", std::move(events)}};
  if (!request.cancelled.empty()) response["cancelled"] = completer.warnings_about_cancelled();
  if (completer.exposes_prices_to_host()) response["prices_seen_by"] = context.host_party;
  return response;
}

}  // namespace kimberlite::prepare

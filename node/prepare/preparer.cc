#include "node/prepare/preparer.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <iterator>
#include <string_view>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/rows/acknowledged_rows.h"
#include "node/prepare/rows/paper_history.h"
#include "node/prepare/rows/references.h"
#include "node/prepare/seals.h"
#include "node/prepare/stock/write_offs.h"
#include "node/prepare/warnings/departure_warnings.h"
#include "node/prepare/warnings/document_warnings.h"
#include "node/prepare/warnings/write_off_warnings.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::prepare {
namespace {

/// Identifies a step that puts goods on hold. Only its details tell an officer's hold from another one.
template <typename Hold>
std::string holding_step(std::string_view event, const std::string& number, const Hold& hold) {
  const std::string details = absl::StrCat(hold.measured_centicarats(), " ", hold.counted_parcels(), " ",
                                           hold.seal_condition(), " ", hold.cause());
  return absl::StrCat(std::string(event), " ", number_key(number), " ", event == "receipt.hold" ? details : "");
}

Completed complete_from_genesis(const LedgerView& ledger, const Intention& intention) {
  // Without a party, completion derives no ids or origins from the outdated records.
  Office office = intention.office;
  office.party.clear();
  Completed completed =
      complete(ledger.stored, ledger.now, office, intention.event, intention.typed, ledger.stored.lister());
  if (v1::StockWriteOff write_off; completed.event.other().UnpackTo(&write_off) && write_off.id().empty()) {
    write_off.set_id(content_id(intention.office.party, write_off));
    completed.event = make_event(write_off);
  }
  return completed;
}

/// Returns the warnings that need only the genesis document. It names the rest, because silence would read as an
/// all-clear.
Advice advice_from_genesis(const StateReader& founding, const SigningParty& signer, const v1::Event& event) {
  Advice advice;
  advice.warnings = warnings_about(founding, event, [](const std::string&) { return std::nullopt; }, signer);
  if (event.has_certificate_issue()) advice.warnings.push_back(repeat_unchecked_warning());
  using enum facts::Facts;
  if (!event_certificate_number(event).empty())
    advice.concerns.missing = {kIncidents, kRestrictions, kTraderReports, kSources};
  return advice;
}

std::optional<v1::CorrectionRecord> correction_repeated_by(const LedgerView& ledger, const Intention& intention,
                                                           const v1::Event& event) {
  if (intention.public_key.empty() || !involves_correction(event) ||
      !facts::is_in_force(ledger.stored, RulesFeature::kCorrections))
    return std::nullopt;
  v1::KeyRecord signer;
  signer.set_party(intention.office.party);
  signer.set_public_key(intention.public_key);
  return CorrectionReader{ledger.stored, ledger.revealed, ledger.now}.repeated_by(event, signer, intention.typed);
}

}  // namespace

Preparer::Preparer(Lookups lookups, std::size_t event_count)
    : lookups_(std::move(lookups)), repeats_(lookups_.tables, event_count) {
  allocator_.require_height(lookups_.height);
}

void Preparer::announce(const std::string& party, const std::vector<const v1::Event*>& events) {
  usual_in_batch_[party] = usual_among(events);
  for (const v1::Event* event : events)
    if (event->has_participant_admit()) admitted_by_batch_.insert(event->participant_admit().code());
  // A register lists one kind of event, so it never ends a hold of its own.
  if (std::ranges::none_of(events, &v1::Event::has_receipt_confirm)) return;
  for (const v1::Event* event : events)
    if (event->has_receipt_hold() || event->has_receipt_acknowledge() || event_name(*event) == "cert.record")
      holding_steps_.insert(holding_step(event_name(*event), event_certificate_number(*event), event->receipt_hold()));
}

Review Preparer::review(const LedgerView& ledger, const Intention& intention) {
  Review result{ledger.is_offline ? complete_from_genesis(ledger, intention)
                                  : complete(ledger.revealed, ledger.now, intention.office, intention.event,
                                             intention.typed, ledger.stored.lister())};
  if (omits_seals(result.event, intention.typed) && leaves_seals_unreported(intention.way))
    mark_omitted_seals(result.event, intention.typed, ledger::newest_rules(ledger.stored).number());
  if (!ledger.is_offline) {
    allocate(ledger, intention, result);
    result.repeated = correction_repeated_by(ledger, intention, result.event);
  }
  assess(ledger, intention, result);
  return result;
}

Review Preparer::review_signed(const LedgerView& ledger, const std::string& party, const v1::Event& event) {
  Review result{{event, {}}};
  assess(ledger, {Way::kCommand, event, event_to_json(event), {.holder = {}, .party = party}}, result);
  return result;
}

std::optional<WriteOffMove> Preparer::explain(const LedgerView& ledger, const RefusedEvent& refused, Error& refusal) {
  if (ledger.is_offline) return std::nullopt;
  try {
    return explain_stock_refusal(ledger, allocator_.candidates(), refused, refusal, searches_left_);
  } catch (const facts::RecordUnavailable&) {
    return std::nullopt;
  }
}

Review Preparer::review_after(const WriteOffMove& move, const LedgerView& ledger, const Intention& intention) {
  allocator_.note_changes(move.changes);
  // Only the allocation depends on the balances, and the changed records lack their revealed prices.
  const facts::StateView visible = facts::state_with(ledger.visible, move.changes);
  Review result = review({ledger.stored, visible, ledger.revealed, ledger.now, ledger.audience}, intention);
  result.advice.warnings.insert(result.advice.warnings.begin(), move.warnings.begin(), move.warnings.end());
  return result;
}

void Preparer::allocate(const LedgerView& ledger, const Intention& intention, Review& result) {
  if (!intention.may_allocate || !asks_for_allocation(result.event)) return;
  result.unallocated = result.event;
  boost::json::object before = event_to_json(result.event);
  result.allocation = allocator_.allocate(ledger.visible, {intention.office.party, ledger.now}, result.event,
                                          intention.further_lots, intention.office.day);
  for (const auto& [name, value] : event_to_json(result.event))
    if (before[name] != value) result.filled[name] = value;
  if (!result.allocation) return;
  result.refusal = result.allocation->refusal;
  // The zeros of an allocation that could not read the tables would pass for an empty stock.
  if (result.refusal && result.refusal->reason == Reason::UNAVAILABLE) result.allocation.reset();
}

void Preparer::assess(const LedgerView& ledger, const Intention& intention, Review& result) {
  const SigningParty signer{intention.office.party, ledger.now};
  try {
    result.advice = ledger.is_offline ? advice_from_genesis(ledger.stored, signer, result.event)
                                      : advice_from_ledger(ledger, intention, result);
  } catch (const facts::RecordUnavailable&) {
    if (ledger.founding == nullptr) throw;
    result.advice = advice_from_genesis(*ledger.founding, signer, result.event);
  }
  const bool is_batch = !is_single(intention.way);
  const auto goods = [&] { return number_key(event_certificate_number(result.event)); };
  if (result.advice.releases_goods && !with_omitted_finding_.empty() && with_omitted_finding_.contains(goods()))
    result.advice.warnings.push_back(make_warning(
        kPriceInText,
        "An earlier row about these goods was left out, because it seems to contain a price. Correct it first."));
  if (intention.name_warning) result.advice.warnings.push_back(*intention.name_warning);
  auto refusal = draw_consequences(
      {.way = intention.way,
       .event = result.event,
       .typed = intention.typed,
       .despite = intention.despite,
       .has_paper_history = is_batch && !admitted_by_batch_.contains(signer.party) &&
                            end_of_paper_history(ledger.visible, signer.party, result.event),
       .is_held_by_batch = is_batch && !intention.shares_reason && result.advice.concerns.find("held") != nullptr &&
                           is_held_by_batch(ledger, intention.office.party, result.event),
       .shares_reason = intention.shares_reason},
      result.advice);
  if (!result.refusal) result.refusal = std::move(refusal);
  if (!result.advice.releases_goods && std::ranges::count(result.advice.stops, kPriceInText) > 0 && !goods().empty())
    with_omitted_finding_.insert(goods());
}

Advice Preparer::advice_from_ledger(const LedgerView& ledger, const Intention& intention, const Review& result) {
  const SigningParty signer{intention.office.party, ledger.now, intention.keeps_consignee_name};
  // The user gave no date, even if completion filled in today's, and some warnings ask whether that is right.
  Advice advice = advise({.state = ledger.revealed,
                          .signer = signer,
                          .usual = [&](const std::string& exporter) { return usual_for(exporter, signer.party); },
                          .audience = ledger.audience,
                          .whole_state = &ledger.stored,
                          .is_weight_copied = result.filled.contains("carats"),
                          .repeats = &repeats_,
                          .traders = &traders_,
                          .lots = &lots_,
                          .unallocated = result.unallocated ? &*result.unallocated : nullptr},
                         result.undated());
  // A row is compared with the ledger as part of its whole file.
  if (is_single(intention.way))
    if (auto similar = similar_write_off_warning(ledger.visible, lookups_, signer, result.event))
      advice.warnings.push_back(*std::move(similar));
  std::ranges::move(departure_warnings(ledger.visible, lookups_, signer, result.event),
                    std::back_inserter(advice.warnings));
  if (result.allocation) std::ranges::move(warnings_about(*result.allocation), std::back_inserter(advice.warnings));
  if (auto quota = document_quota_warning(ledger.visible, intention.documents, signer))
    advice.warnings.push_back(*std::move(quota));
  return advice;
}

std::optional<Usual> Preparer::usual_for(const std::string& exporter, const std::string& signer) {
  const auto [known, is_new] = usual_on_ledger_.try_emplace(exporter.empty() ? signer : exporter);
  if (is_new && lookups_.usual) known->second = lookups_.usual(known->first);
  std::optional<Usual> usual = known->second;
  // For an exporter without a history, the batch supplies the figures that the ledger lacks.
  if (usual && usual->carat_cents == 0) {
    const Usual& in_batch = usual_in_batch_[signer];
    usual->carat_cents = in_batch.carat_cents;
    if (usual->weight_centicarats == 0) usual->weight_centicarats = in_batch.weight_centicarats;
  }
  return usual;
}

bool Preparer::is_held_by_batch(const LedgerView& ledger, const std::string& party, const v1::Event& event) const {
  const auto is_announced = [&](const v1::HistoryLine& step) {
    return holding_steps_.contains(holding_step(step.event(), event.receipt_confirm().number(), step));
  };
  const std::vector<v1::HistoryLine> steps = steps_behind_hold(ledger, party, event);
  return !steps.empty() && std::ranges::all_of(steps, is_announced);
}

}  // namespace kimberlite::prepare

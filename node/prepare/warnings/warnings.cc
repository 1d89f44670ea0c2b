#include "node/prepare/warnings/warnings.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/encryption.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/ban_warnings.h"
#include "node/prepare/warnings/document_warnings.h"
#include "node/prepare/warnings/finality_warnings.h"
#include "node/prepare/warnings/membership_warnings.h"
#include "node/prepare/warnings/note_warnings.h"
#include "node/prepare/warnings/party_warnings.h"
#include "node/prepare/warnings/price_warnings.h"
#include "node/prepare/warnings/receipt_warnings.h"
#include "node/prepare/warnings/report_warnings.h"
#include "node/prepare/warnings/side_effect_warnings.h"
#include "node/prepare/warnings/stock_warnings.h"
#include "node/prepare/warnings/territory_warnings.h"
#include "node/prepare/warnings/trade_warnings.h"
#include "node/prepare/warnings/trader_warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

/// A price causes a warning if it is above or below the median by more than this factor.
constexpr std::int64_t kPriceFactor = 5;
/// A weight causes a warning if it is at least this many times the median. A forgotten decimal point multiplies a
/// weight by 10 or 100.
constexpr std::int64_t kWeightFactor = 10;

/// The ledger accepts an expired certificate with a reason for the late entry, but cannot know when its goods left.
void add_expired_record_warning(const v1::Event& event, TimeMs now, std::vector<EventWarning>& warnings) {
  v1::CertificateRecordPrinted record;
  if (!event.other().UnpackTo(&record) || record.expiry_day() <= 0 || record.expiry_day() >= day_of(now)) return;
  const std::string date = format_date(record.expiry_day());
  warnings.push_back({"expired_record",
                      {{"date", date}},
                      "This certificate expired on " + date +
                          ". Check that the goods left by that date. If they did not, do not release them, and contact "
                          "the exporting authority."});
}

struct Figures {
  std::int64_t weight_centicarats{};
  std::optional<std::int64_t> value_cents;  ///< Empty if the value is confidential and has not been opened.
};

template <typename Event>
Figures figures_of(const Event& event, bool is_confidential) {
  if (event.value_cents() == 0 && (is_confidential || event.has_encrypted_value()))
    return {event.weight_centicarats(), std::nullopt};
  return {event.weight_centicarats(), event.value_cents()};
}

/// Returns the figures of an event. It reads the state only for an event without a value.
template <typename Event>
Figures stated_figures(const StateReader& state, const Event& event) {
  return figures_of(event, event.value_cents() == 0 && has_confidential_values(state));
}

EventWarning make_warning(std::string_view name,
                          std::initializer_list<std::pair<std::string_view, std::int64_t>> hundredths,
                          std::string_view begin, std::string_view middle = {}, std::string_view end = {}) {
  EventWarning result{name, {}, std::string(begin)};
  std::string_view next = middle;
  for (const auto& [value, number] : hundredths) {
    const std::string text = format_hundredths(number);
    result.values[value] = text;
    result.text.append(text).append(std::exchange(next, end));
  }
  return result;
}

bool is_far_from_price(std::int64_t price, std::int64_t reference) {
  return reference > 0 && (price > kPriceFactor * reference || price * kPriceFactor < reference);
}

void add_unusual(const Figures& figures, const std::optional<Usual>& usual, std::vector<EventWarning>& warnings) {
  if (!usual || figures.weight_centicarats <= 0) return;
  const std::int64_t price = figures.value_cents.value_or(0) * 100 / figures.weight_centicarats;
  if (figures.value_cents && is_far_from_price(price, usual->carat_cents))
    warnings.push_back(make_warning("price", {{"price", price}, {"usual", usual->carat_cents}},
                                    "The price per carat is US$ ", ", but the usual price is US$ ",
                                    ". Check the decimal points in the weight and the value."));
  if (usual->weight_centicarats > 0 && figures.weight_centicarats >= kWeightFactor * usual->weight_centicarats)
    warnings.push_back(
        make_warning("weight", {{"carats", figures.weight_centicarats}, {"usual", usual->weight_centicarats}},
                     "The weight is ", " ct, but the usual weight is ", " ct. Check the decimal point."));
}

/// A median that equals the certificate's own figure may be the very mistake that is corrected, so it is not called
/// usual. A leap from that figure is reported as a change instead.
void add_unusual_change(const AmendmentDraft& draft, std::optional<Usual> usual, std::vector<EventWarning>& warnings) {
  const std::int64_t weight = draft.after.weight_centicarats();
  const std::int64_t value = draft.after.value_cents();
  const std::int64_t old_weight = draft.before.weight_centicarats();
  if (!usual || weight <= 0) return;
  if (old_weight > 0 && usual->carat_cents == draft.before.value_cents() * 100 / old_weight) {
    const std::int64_t old_price = std::exchange(usual->carat_cents, 0);
    if (const std::int64_t price = value * 100 / weight; value != 0 && is_far_from_price(price, old_price))
      warnings.push_back(make_warning("price_changed", {{"before", old_price}, {"price", price}},
                                      "The price per carat changes from US$ ", " to US$ ",
                                      ". Check the new figures against the invoice."));
  }
  if (old_weight > 0 && usual->weight_centicarats == old_weight) {
    usual->weight_centicarats = 0;
    if (weight >= kWeightFactor * old_weight)
      warnings.push_back(make_warning("weight_changed", {{"before", old_weight}, {"carats", weight}},
                                      "The weight changes from ", " ct to ", " ct. Check the decimal point."));
  }
  add_unusual({weight, value == 0 ? std::nullopt : std::optional(value)}, usual, warnings);
}

/// Repeats the warnings about the goods of a pending correction for those who must also sign it.
void add_proposal_warnings(const StateReader& state, const std::string& id, const UsualLookup& lookup_usual, TimeMs now,
                           std::vector<EventWarning>& warnings) {
  const auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(id);
  if (!correction || correction->state() != v1::CORRECTION_STATE_PENDING) return;
  const AmendmentDraft draft{correction->before().certificate(), correction->after().certificate()};
  if (draft.changes_amounts()) add_unusual_change(draft, lookup_usual(draft.after.exporter()), warnings);
  v1::Event proposal;
  if (!proposal.ParseFromString(correction->event())) return;
  // A confidential value is opened only in the copy of the certificate.
  if (v1::CorrectCertificate details; proposal.other().UnpackTo(&details)) {
    details.set_value_cents(draft.after.value_cents());
    proposal = make_event(details);
  } else if (v1::CorrectReceipt receipt; proposal.other().UnpackTo(&receipt)) {
    receipt.set_value_cents(restated_receipt(draft.after, receipt.supplement()).value_cents());
    proposal = make_event(receipt);
  }
  add_receipt_warnings(state, now, proposal, warnings);
  if (proposal.other().Is<v1::CorrectReceipt>())
    add_stock_warnings(state, proposal, correction->participant(), warnings);
  add_expired_record_warning(proposal, now, warnings);
  add_note_warnings(state, proposal, now, warnings);
  add_trade_warnings(state, proposal, {correction->participant(), now}, warnings);
  add_territory_warnings(state, proposal, correction->participant(), warnings);
}

}  // namespace

Usual usual_among(const std::vector<const v1::Event*>& events) {
  constexpr std::size_t kFewest = 5;
  std::vector<std::int64_t> prices;
  std::vector<std::int64_t> weights;
  for (const v1::Event* event : events) {
    v1::CertificateRecordPrinted record;
    const Figures figures =
        event->other().UnpackTo(&record) ? figures_of(record, false) : figures_of(event->certificate_issue(), false);
    if (figures.weight_centicarats <= 0) continue;
    if (figures.value_cents) prices.push_back(*figures.value_cents * 100 / figures.weight_centicarats);
    weights.push_back(figures.weight_centicarats);
  }
  const auto median = [](std::vector<std::int64_t>& values) {
    if (values.size() < kFewest) return std::int64_t{0};
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2);
    std::ranges::nth_element(values, middle);
    return *middle;
  };
  return {median(prices), median(weights)};
}

std::vector<EventWarning> warnings_about(const StateReader& state, const v1::Event& event,
                                         const UsualLookup& lookup_usual, const std::optional<SigningParty>& signer,
                                         TraderDirectory* traders) {
  std::vector<EventWarning> warnings;
  if (event.has_certificate_issue())
    add_unusual(stated_figures(state, event.certificate_issue()), lookup_usual(""), warnings);
  if (event.has_certificate_correct())
    add_unusual(stated_figures(state, event.certificate_correct()), lookup_usual(""), warnings);
  if (v1::CertificateRecordPrinted record; event.other().UnpackTo(&record))
    add_unusual(stated_figures(state, record), lookup_usual(record.exporter()), warnings);
  if (v1::CertificateAmendRecord amendment; event.other().UnpackTo(&amendment))
    if (const auto record = ledger::Transaction(state).find<v1::CertificateRecord>(amendment.number()))
      add_unusual(stated_figures(state, amendment), lookup_usual(record->exporter()), warnings);
  if (const auto draft = amendment_draft(state, event); draft && draft->changes_amounts())
    add_unusual_change(*draft, lookup_usual(draft->after.printed_number().empty() ? "" : draft->after.exporter()),
                       warnings);
  add_receipt_warnings(state, signer ? signer->ledger_time : TimeMs{}, event, warnings);
  if (!signer) return warnings;
  if (v1::CorrectSign signature; event.other().UnpackTo(&signature))
    add_proposal_warnings(state, signature.id(), lookup_usual, signer->ledger_time, warnings);
  add_side_effect_warnings(state, event, *signer, warnings);
  add_expired_record_warning(event, signer->ledger_time, warnings);
  add_trade_warnings(state, event, *signer, warnings);
  add_note_warnings(state, event, signer->ledger_time, warnings);
  add_stock_warnings(state, event, signer->party, warnings);
  add_territory_warnings(state, event, signer->party, warnings);
  TraderDirectory unknown;
  add_trader_warnings(state, event, signer->party, traders != nullptr ? *traders : unknown, warnings);
  add_price_warnings(state, event, *signer, warnings);
  add_party_warnings(state, event, *signer, warnings);
  add_finality_warnings(state, event, *signer, warnings);
  add_report_warnings(state, event, signer->party, warnings);
  add_ban_warnings(state, event, *signer, warnings);
  add_membership_warnings(state, event, *signer, warnings);
  if (auto warning = document_quota_warning(state, {&event, 1}, *signer)) warnings.push_back(*std::move(warning));
  return warnings;
}

json::array warnings_to_json(const std::vector<EventWarning>& warnings) {
  json::array list;
  for (const EventWarning& warning : warnings)
    list.push_back(json::object{{"doubt", warning.name}, {"values", warning.values}, {"text", warning.text}});
  return list;
}

}  // namespace kimberlite::prepare

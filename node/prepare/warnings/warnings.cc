#include "node/prepare/warnings/warnings.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <map>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/encryption.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "node/prepare/warnings/document_warnings.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;

/// A price causes a warning if it is above or below the median by more than this factor.
constexpr std::int64_t kPriceFactor = 5;
/// A weight causes a warning if it is at least this many times the median. A forgotten decimal point multiplies a
/// weight by 10 or 100.
constexpr std::int64_t kWeightFactor = 10;

/// The ledger accepts an expired certificate with a reason for the late entry, but cannot know when its goods left.
void add_expired_record_warning(const EventCheck& check) {
  v1::CertificateRecordPrinted record;
  if (!check.unpack(record) || record.expiry_day() <= 0 || record.expiry_day() >= day_of(check.now)) return;
  check.warn("expired_record",
             "This certificate expired on {date}. Check that the goods left by that date. If they did not, do not "
             "release them, and contact the exporting authority.",
             {{"date", format_date(record.expiry_day())}});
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

/// Returns cents per carat. The rules have not checked the value yet, so it is limited to avoid an overflow.
std::int64_t price_per_carat(std::int64_t value_cents, std::int64_t weight_centicarats) {
  return std::clamp<std::int64_t>(value_cents, 0, kValueMaxCents) * 100 / weight_centicarats;
}

bool is_far_from_price(std::int64_t price, std::int64_t reference) {
  return reference > 0 && (price > kPriceFactor * reference || price * kPriceFactor < reference);
}

void add_unusual(const EventCheck& check, const Figures& figures, const std::optional<Usual>& usual) {
  if (!usual || figures.weight_centicarats <= 0) return;
  const std::int64_t price = price_per_carat(figures.value_cents.value_or(0), figures.weight_centicarats);
  if (figures.value_cents && is_far_from_price(price, usual->carat_cents))
    check.warn("price",
               "The price per carat is US$ {price}, but the usual price is US$ {usual}. Check the decimal points in "
               "the weight and the value.",
               {{"price", format_hundredths(price)}, {"usual", format_hundredths(usual->carat_cents)}});
  if (usual->weight_centicarats > 0 && figures.weight_centicarats / kWeightFactor >= usual->weight_centicarats)
    check.warn("weight", "The weight is {carats} ct, but the usual weight is {usual} ct. Check the decimal point.",
               {{"carats", format_hundredths(figures.weight_centicarats)},
                {"usual", format_hundredths(usual->weight_centicarats)}});
}

/// A median that equals the certificate's own figure may be the very mistake that is corrected, so it is not called
/// usual. A leap from that figure is reported as a change instead.
void add_unusual_change(const EventCheck& check, const AmendmentDraft& draft, std::optional<Usual> usual) {
  const std::int64_t weight = draft.after.weight_centicarats();
  const std::int64_t value = draft.after.value_cents();
  const std::int64_t old_weight = draft.before.weight_centicarats();
  if (!usual || weight <= 0) return;
  if (old_weight > 0 && usual->carat_cents == price_per_carat(draft.before.value_cents(), old_weight)) {
    const std::int64_t old_price = std::exchange(usual->carat_cents, 0);
    if (const std::int64_t price = price_per_carat(value, weight); value != 0 && is_far_from_price(price, old_price))
      check.warn(
          "price_changed",
          "The price per carat changes from US$ {before} to US$ {price}. Check the new figures against the invoice.",
          {{"before", format_hundredths(old_price)}, {"price", format_hundredths(price)}});
  }
  if (old_weight > 0 && usual->weight_centicarats == old_weight) {
    usual->weight_centicarats = 0;
    if (weight >= kWeightFactor * old_weight)
      check.warn("weight_changed", "The weight changes from {before} ct to {carats} ct. Check the decimal point.",
                 {{"before", format_hundredths(old_weight)}, {"carats", format_hundredths(weight)}});
  }
  add_unusual(check, {weight, value == 0 ? std::nullopt : std::optional(value)}, usual);
}

/// Repeats the warnings about the goods of a pending correction for those who must also sign it.
void add_proposal_warnings(const EventCheck& check, const std::string& id, const UsualLookup& lookup_usual) {
  const auto correction = check.records.find<v1::CorrectionRecord>(id);
  if (!correction || correction->state() != v1::CORRECTION_STATE_PENDING) return;
  const AmendmentDraft draft{correction->before().certificate(), correction->after().certificate()};
  if (draft.changes_amounts()) add_unusual_change(check, draft, lookup_usual(draft.after.exporter()));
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
  const EventCheck proposed{check.state, proposal, {correction->participant(), check.now}, check.warnings};
  add_receipt_warnings(proposed);
  if (proposal.other().Is<v1::CorrectReceipt>()) add_stock_warnings(proposed);
  add_expired_record_warning(proposed);
  add_note_warnings(proposed);
  add_trade_warnings(proposed);
  add_territory_warnings(proposed);
}

}  // namespace

bool is_routine(const EventWarning& warning) {
  return warning.name == "importer_not_enrolled" || warning.name == "unknown_origin";
}

EventWarning make_warning(std::string_view name, std::string_view text, json::object values) {
  std::map<std::string, std::string> replacements;
  for (const auto& [key, value] : values) replacements["{" + std::string(key) + "}"] = json_text(value);
  return {name, std::move(values), absl::StrReplaceAll(std::string(text), replacements)};
}

std::optional<v1::CertificateRecord> EventCheck::certificate() const {
  const std::string number = event_certificate_number(event);
  return is_certificate_id(number) ? records.find<v1::CertificateRecord>(number) : std::nullopt;
}

const ledger::Context& EventCheck::rules() const {
  if (loaded_rules) return loaded_rules->context();
  v1::KeyRecord key;
  key.set_party(party);
  return loaded_rules.emplace(state, now, key).context();
}

void EventCheck::warn(std::string_view name, std::string_view text, json::object values) const {
  warnings.push_back(make_warning(name, text, std::move(values)));
}

Usual usual_among(const std::vector<const v1::Event*>& events) {
  constexpr std::size_t kFewest = 5;
  std::vector<std::int64_t> prices;
  std::vector<std::int64_t> weights;
  for (const v1::Event* event : events) {
    v1::CertificateRecordPrinted record;
    const Figures figures =
        event->other().UnpackTo(&record) ? figures_of(record, false) : figures_of(event->certificate_issue(), false);
    if (figures.weight_centicarats <= 0) continue;
    if (figures.value_cents) prices.push_back(price_per_carat(*figures.value_cents, figures.weight_centicarats));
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
  const EventCheck check{state, event, signer.value_or(SigningParty()), warnings};
  const auto compare = [&](const auto& goods, const std::string& exporter) {
    // Only an event without a value needs the state.
    add_unusual(check, figures_of(goods, goods.value_cents() == 0 && has_confidential_values(state)),
                lookup_usual(exporter));
  };
  if (event.has_certificate_issue()) compare(event.certificate_issue(), "");
  if (event.has_certificate_correct()) compare(event.certificate_correct(), "");
  if (v1::CertificateRecordPrinted record; check.unpack(record)) compare(record, record.exporter());
  if (v1::CertificateAmendRecord amendment; check.unpack(amendment))
    if (const auto record = check.certificate()) compare(amendment, record->exporter());
  if (const auto& draft = check.draft; draft && draft->changes_amounts())
    add_unusual_change(check, *draft,
                       lookup_usual(draft->after.printed_number().empty() ? "" : draft->after.exporter()));
  add_receipt_warnings(check);
  if (!signer) return warnings;
  if (v1::CorrectSign signature; check.unpack(signature)) add_proposal_warnings(check, signature.id(), lookup_usual);
  add_side_effect_warnings(check);
  add_expired_record_warning(check);
  add_trade_warnings(check);
  add_note_warnings(check);
  add_stock_warnings(check);
  add_territory_warnings(check);
  TraderDirectory unknown;
  add_trader_warnings(check, traders != nullptr ? *traders : unknown);
  add_price_warnings(check);
  add_party_warnings(check);
  add_finality_warnings(check);
  add_report_warnings(check);
  add_ban_warnings(check);
  add_membership_warnings(check);
  if (auto warning = document_quota_warning(state, {&event, 1}, *signer)) warnings.push_back(*std::move(warning));
  return warnings;
}

json::array warnings_to_json(const std::vector<EventWarning>& warnings) {
  json::array list;
  for (const EventWarning& warning : warnings) {
    json::object entry{{"doubt", warning.name}, {"values", warning.values}, {"text", warning.text}};
    if (is_routine(warning)) entry["routine"] = true;
    list.push_back(std::move(entry));
  }
  return list;
}

}  // namespace kimberlite::prepare

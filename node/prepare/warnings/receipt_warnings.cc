#include "node/prepare/warnings/receipt_warnings.h"

#include <algorithm>
#include <ranges>
#include <string>
#include <type_traits>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/concerns/record_concerns.h"
#include "node/facts/importer_report.h"
#include "node/facts/parameters.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/concat.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// A received value causes a warning if it differs from the declared one by more than this share. Two valuers often
/// disagree by less. The anomaly A02 becomes urgent at the same share.
constexpr double kValueDifferenceMax = 0.3;

/// All that has arrived under a certificate, including the event's goods.
struct Received {
  std::int64_t weight_centicarats{};
  std::int64_t value_cents{};  ///< 0 if it is unknown.
  std::int64_t parcels{};      ///< 0 if it is not stated, which rules version 1 allows.
};

template <typename Receipt>
Received received_in(const Receipt& receipt) {
  return {receipt.weight_centicarats(), receipt.value_cents(), receipt.parcels()};
}

/// Returns true if the weight causes a warning. Two scales never agree, so a difference within the tolerance does not.
bool compare_weight(const EventCheck& check, const v1::CertificateRecord& certificate, const Received& received) {
  const std::int64_t less = certificate.weight_centicarats() - received.weight_centicarats;
  if (less == 0 || !facts::tolerance_in_force(check.state, check.now)
                        .differs(received.weight_centicarats, certificate.weight_centicarats()))
    return false;
  const std::string_view name = less > 0 ? "less" : "more";
  const std::string carats = format_hundredths(less > 0 ? less : -less);
  check.warn(name, concat({"The received weight is ", carats, " ct ", name, " than declared."}), {{name, carats}});
  return true;
}

void compare_value(const EventCheck& check, const v1::CertificateRecord& certificate, const Received& received) {
  if (received.value_cents <= 0 || certificate.value_cents() <= 0 || certificate.weight_centicarats() <= 0) return;
  // If the weight differs, the value may follow it or not, because the missing stones may be cheap or dear.
  const auto declared = static_cast<double>(certificate.value_cents());
  const double for_weight = declared * static_cast<double>(received.weight_centicarats) /
                            static_cast<double>(certificate.weight_centicarats());
  const auto value = static_cast<double>(received.value_cents);
  if (value >= std::min(declared, for_weight) * (1 - kValueDifferenceMax) &&
      value <= std::max(declared, for_weight) * (1 + kValueDifferenceMax))
    return;
  check.warn(
      "value_differs",
      "The received value is US$ {usd}, but the declared value is US$ {declared}. Check the digits and the decimal "
      "point.",
      {{"usd", format_hundredths(received.value_cents)}, {"declared", format_hundredths(certificate.value_cents())}});
}

void compare_parcels(const EventCheck& check, const v1::CertificateRecord& certificate, const Received& received) {
  if (received.parcels == 0 || received.parcels == certificate.parcels()) return;
  check.warn("parcels", "The number of parcels received is {parcels}, but the certificate declares {declared}.",
             {{"parcels", received.parcels}, {"declared", certificate.parcels()}});
}

/// Compares all that has arrived with the declaration. If `asks_value` is set, the warning about a short receipt names
/// the field of the value, so that a client asks for it instead of signing its default.
void compare_shipment(const EventCheck& check, const v1::CertificateRecord& certificate, const Received& received,
                      bool asks_value = false) {
  if (compare_weight(check, certificate, received) && received.value_cents != 0 &&
      received.value_cents == certificate.value_cents()) {
    check.warn("value", "The weight differs, but the received value still equals the declared value of US$ {usd}.",
               {{"usd", format_hundredths(received.value_cents)}});
    if (asks_value && received.weight_centicarats < certificate.weight_centicarats()) {
      check.warnings.back().values.insert({{"field", "usd"}, {"remedy", "arrived"}});
      check.warnings.back().text +=
          " Give the value of the goods that arrived (usd), because a later delivery adds its own.";
    }
  }
  compare_value(check, certificate, received);
  compare_parcels(check, certificate, received);
}

void warn_of_unopened(const EventCheck& check, const v1::CertificateRecord& certificate, std::int64_t stated_cents) {
  if (certificate.has_declared_value() && certificate.value_cents() == 0 && stated_cents != 0)
    check.warn("unopened",
               "The declared value cannot be decrypted, so this receipt states a new value. Check it against the "
               "printed certificate.");
}

void compare_with_ship_day(const EventCheck& check, std::int32_t receipt_day, std::int32_t ship_day) {
  if (!facts::precedes_shipment(receipt_day, ship_day)) return;
  check.warn("before_shipment",
             "The receipt would be dated before the shipment of {date}. Check both dates. The exporter can correct the "
             "date of shipment.",
             {{"date", format_date(ship_day)}});
}

/// Like compare_shipment(), for a receipt that carries its value on every network.
template <typename Receipt>
void compare_confirmation(const EventCheck& check, const v1::CertificateRecord& certificate, const Receipt& receipt) {
  compare_with_ship_day(check, receipt.receipt_day(), certificate.ship_day());
  compare_shipment(check, certificate, received_in(receipt), !std::is_same_v<Receipt, v1::CorrectReceipt>);
  warn_of_unopened(check, certificate, receipt.value_cents());
}

void compare_exporter(const EventCheck& check, const v1::CertificateRecord& certificate,
                      const v1::ReceiptConfirm& receipt) {
  if (receipt.exporter().empty() || receipt.exporter() == certificate.exporter()) return;
  check.warn("exporter_differs",
             "You state that the exporter is {exporter}, but the certificate on the ledger is from {declared}. Check "
             "the number and the printed certificate.",
             {{"exporter", receipt.exporter()}, {"declared", certificate.exporter()}});
}

void compare_with_report(const EventCheck& check, const v1::CertificateRecord& certificate,
                         const v1::ReceiptConfirm& receipt) {
  if (!certificate.has_acknowledgement()) return;
  const v1::Acknowledgement& report = certificate.acknowledgement();
  const ledger::WeightTolerance tolerance = facts::tolerance_in_force(check.state, TimeMs{report.at_ms()});
  if (tolerance.differs(report.weight_centicarats(), receipt.weight_centicarats())) {
    check.warn("importer_differs", "The importing trader reports {importer} ct, but you are confirming {carats} ct.",
               {{"importer", format_hundredths(report.weight_centicarats())},
                {"carats", format_hundredths(receipt.weight_centicarats())}});
  }
  if (report.parcels() != 0 && receipt.parcels() != 0 && report.parcels() != receipt.parcels())
    check.warn("parcels_reported",
               "The importing trader reports {reported} as the number of parcels, but you are confirming {parcels}.",
               {{"reported", report.parcels()}, {"parcels", receipt.parcels()}});
}

/// An omitted figure is taken from the declaration, so the office could contradict itself without typing anything.
void compare_with_measurement(const EventCheck& check, const v1::CertificateRecord& certificate,
                              const v1::ReceiptConfirm& receipt) {
  const auto newest_first = std::views::reverse(certificate.history());
  const auto hold = std::ranges::find_if(newest_first, ledger::has_measurement);
  if (hold == newest_first.end()) return;
  if (hold->measured_centicarats() != 0 && facts::tolerance_in_force(check.state, check.now)
                                               .differs(receipt.weight_centicarats(), hold->measured_centicarats())) {
    check.warn("weight_measured", "The office weighed {measured} ct, but you are confirming {carats} ct.",
               {{"measured", format_hundredths(hold->measured_centicarats())},
                {"carats", format_hundredths(receipt.weight_centicarats())}});
  }
  if (hold->counted_parcels() != 0 && hold->counted_parcels() != receipt.parcels())
    check.warn("parcels_counted", "The office's count of parcels was {counted}, but you are confirming {parcels}.",
               {{"counted", hold->counted_parcels()}, {"parcels", receipt.parcels()}});
}

void check_acknowledgement(const EventCheck& check, const v1::CertificateRecord& certificate,
                           const v1::ReceiptAcknowledge& report) {
  Received received = received_in(report);
  // If values are confidential, an acknowledgement is signed without its value.
  if (certificate.has_declared_value()) received.value_cents = 0;
  compare_shipment(check, certificate, received);
}

void check_supplement(const EventCheck& check, const v1::CertificateRecord& certificate, const Received& late,
                      bool asks_value = false) {
  const bool knows_value = late.value_cents != 0 && certificate.received_value_cents() != 0;
  const Received total{late.weight_centicarats + certificate.received_centicarats(),
                       knows_value ? late.value_cents + certificate.received_value_cents() : 0,
                       late.parcels + certificate.received_parcels()};
  compare_shipment(check, certificate, total, asks_value);
  warn_of_unopened(check, certificate, late.value_cents);
}

/// Warns if a later delivery is worth more than the others have left of the declared value.
void warn_of_excess_value(const EventCheck& check, const v1::CertificateRecord& certificate, std::int64_t late_cents) {
  const auto cents = remaining_value_cents(certificate);
  const auto total = checked_add(certificate.received_value_cents(), late_cents);
  // The rules accept no delivery without a value, so one cent always passes.
  if (!cents || !total || late_cents <= std::max<std::int64_t>(*cents, 1)) return;
  const std::string usd = format_hundredths(*total);
  const std::string declared = format_hundredths(certificate.value_cents());
  const std::string remaining = format_hundredths(*cents);
  const auto [code, remedy] = [&]() -> std::pair<const char*, Remedy> {
    if (*cents > 0)
      return {"remaining", concat({"Give the remaining US$ ", remaining, ", unless the goods were revalued."})};
    if (!check.rules().has(RulesFeature::kCorrections))
      return {"nominal", "If the receipt's value already includes these goods, give US$ 0.01."};
    return {"correct", "If the receipt's value already includes these goods, lower it first" +
                           by_correction("correct.receipt") + ", or give US$ 0.01 for this delivery."};
  }();
  const Explanation parts(
      concat({"The deliveries would add up to US$ ", usd, ", but the certificate declares US$ ", declared}), remedy);
  check.warnings.push_back(
      {kValueExceeds,
       {{"usd", usd}, {"declared", declared}, {"remaining", remaining}, {"field", "usd"}, {"remedy", code}},
       parts.text(),
       parts});
}

/// Compares the receipt with the amended declaration, unless the amendment changes both.
void check_amended_declaration(const EventCheck& check) {
  v1::CorrectCertificate details;
  if (!check.unpack(details)) return;
  const auto& draft = check.draft;
  if (!draft || draft->after.received_ms() == 0) return;
  const v1::CertificateRecord& after = draft->after;
  if (details.ship_day() != after.ship_day()) compare_with_ship_day(check, after.receipt_day(), details.ship_day());
  if (details.with_receipt()) return;
  if (after.received_values_size() > 1 && after.value_cents() != draft->before.value_cents() &&
      after.value_cents() != after.received_value_cents())
    check.warn("receipt_value_stays",
               "The receipt and the import statistics keep the earlier value, because each delivery has its own "
               "confidential value. If that is wrong too, correct the receipt next.");
  const Received received{after.received_centicarats(), after.received_value_cents(), after.received_parcels()};
  if (draft->changes_amounts()) {
    compare_weight(check, after, received);
    compare_value(check, after, received);
  }
  if (after.parcels() != draft->before.parcels()) compare_parcels(check, after, received);
}

/// The rules versions without corrections keep no figures of a withdrawn receipt, so an import cannot recognize its
/// row.
void warn_of_withdrawal(const EventCheck& check, const v1::CertificateRecord& certificate) {
  if (certificate.received_ms() != 0) return;
  for (const v1::HistoryLine& line : std::views::reverse(certificate.history())) {
    if (line.event() != "receipt.withdraw" || !line.correction().empty()) continue;
    check.warn("receipt_withdrawn",
               "An earlier receipt was withdrawn ({cause}). Check that this one does not repeat the mistake.",
               {{"cause", line.cause()}});
    return;
  }
}

void check_split_parcels(const EventCheck& check, const v1::CertificateRecord& certificate,
                         const v1::CorrectReceipt& event) {
  std::int64_t later = event.parcels();
  for (const v1::Delivery& delivery : certificate.deliveries())
    if (delivery.id() != event.supplement()) later += delivery.parcels();
  if (later >= certificate.received_parcels())
    check.warn("no_parcel_left",
               "No parcel is left for the first delivery. Check the number, unless one parcel came in parts.");
}

/// Compares the totals that the correction leaves with the declaration.
void check_corrected_receipt(const EventCheck& check, const v1::CertificateRecord& certificate,
                             v1::CorrectReceipt event) {
  if (event.without_supplements()) event.clear_value_cents();
  if (event.supplement().empty()) return compare_confirmation(check, certificate, event);
  if (event.keep_totals() && !event.cancel()) check_split_parcels(check, certificate, event);
  const v1::Delivery* delivery = ledger::find_delivery(certificate, event.supplement());
  if (delivery == nullptr || event.cancel() || event.keep_totals()) return;
  v1::CertificateRecord rest = certificate;
  rest.set_received_centicarats(rest.received_centicarats() - delivery->weight_centicarats());
  rest.set_received_value_cents(std::max<std::int64_t>(rest.received_value_cents() - delivery->value_cents(), 0));
  rest.set_received_parcels(rest.received_parcels() - std::min(rest.received_parcels(), delivery->parcels()));
  if (event.value_cents() > delivery->value_cents()) warn_of_excess_value(check, rest, event.value_cents());
  check_supplement(check, rest, received_in(event));
}

/// If a correction states totals, the signer must learn which delivery it changes in the statistics.
void warn_of_deliveries(const EventCheck& check) {
  v1::CorrectReceipt receipt;
  v1::CorrectCertificate details;
  const bool is_carried_over = check.unpack(details) && details.with_receipt();
  if (!is_carried_over && !check.unpack(receipt)) return;
  const auto certificate = check.certificate();
  if (!certificate || !receipt.supplement().empty()) return;
  const std::string date = facts::receipt_date(*certificate);
  if (facts::supplement_date(*certificate) <= date) return;
  const bool states_one_value =
      is_carried_over
          ? details.value_cents() != certificate->value_cents()
          : receipt.value_cents() != 0 && certificate->received_value_cents() == 0 && !receipt.without_supplements();
  if (states_one_value && certificate->received_values_size() > 1 && certificate->deliveries().empty())
    check.warn("deliveries_merged",
               "The statistics will count all deliveries of these goods on {date}. To keep their dates, change the "
               "receipt separately, at your own government's node.",
               {{"date", date}});
  else
    check.warn("several_deliveries",
               "The statistics apply this change to the first delivery, of {date}. The figures are the totals of all "
               "deliveries. If the mistake is in a later delivery, correct that one instead.",
               {{"date", date}});
}

void warn_of_remaining_report(const EventCheck& check, const v1::CorrectUndo& undo) {
  if (undo.step() != v1::STEP_KIND_RECEIPT) return;
  const auto certificate = check.certificate();
  if (certificate && certificate->has_acknowledgement() && !certificate->unchecked())
    check.warn(
        "report_stays",
        "The importing trader's report of delivery stays. If the goods have not arrived, undo that report next.");
}

}  // namespace

std::optional<std::int64_t> remaining_value_cents(const v1::CertificateRecord& certificate) {
  if (certificate.value_cents() == 0 || certificate.received_value_cents() == 0) return std::nullopt;
  return certificate.value_cents() - certificate.received_value_cents();
}

void add_receipt_warnings(const EventCheck& check) {
  if (check.event.has_receipt_acknowledge()) {
    const v1::ReceiptAcknowledge& report = check.event.receipt_acknowledge();
    if (const auto certificate = check.certificate()) check_acknowledgement(check, *certificate, report);
    if (facts::doubts_seals(report))
      check.warn("seals_unconfirmed",
                 "You are not confirming that the seals were intact. Both offices and the observers will see that, and "
                 "may investigate the shipment.");
  }
  if (check.event.has_receipt_confirm())
    if (const auto certificate = check.certificate()) {
      warn_of_withdrawal(check, *certificate);
      compare_exporter(check, *certificate, check.event.receipt_confirm());
      // An adoption states no figures of its own.
      if (certificate->receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY) return;
      compare_with_report(check, *certificate, check.event.receipt_confirm());
      compare_with_measurement(check, *certificate, check.event.receipt_confirm());
      compare_confirmation(check, *certificate, check.event.receipt_confirm());
    }
  if (const v1::ReceiptSupplement& late = check.event.receipt_supplement(); check.event.has_receipt_supplement())
    if (const auto certificate = check.certificate()) {
      // The rules refuse a repeated delivery, and any delivery for a complete receipt, with better advice.
      if (certificate->state() == v1::CERTIFICATE_STATE_CONFIRMED_SHORT &&
          std::ranges::count(certificate->supplements(), late.id()) == 0)
        warn_of_excess_value(check, *certificate, late.value_cents());
      check_supplement(check, *certificate, received_in(late), true);
    }
  if (v1::ReceiptRecordPrinted receipt; check.unpack(receipt))
    if (const auto certificate = check.certificate()) {
      warn_of_withdrawal(check, *certificate);
      compare_confirmation(check, *certificate, receipt);
    }
  if (v1::CorrectReceipt receipt; check.unpack(receipt))
    if (const auto certificate = check.certificate(); certificate && certificate->received_ms() != 0)
      check_corrected_receipt(check, *certificate, receipt);
  check_amended_declaration(check);
  warn_of_deliveries(check);
  if (v1::CorrectUndo undo; check.unpack(undo)) warn_of_remaining_report(check, undo);
}

}  // namespace kimberlite::prepare

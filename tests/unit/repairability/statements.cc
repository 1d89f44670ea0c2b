#include "tests/unit/repairability/statements.h"

#include <map>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "tests/unit/rules_4/rules_4_world.h"
#include "tests/world/events.h"
#include "tests/world/must.h"

namespace kimberlite::repairability {
namespace {

constexpr const char* kStatedCause = "as the file shows";

std::string document_digest(const Fact& fact) {
  return std::string(Digest::kSize, fact.document);
}

template <typename Event>
Event with_figures(const Fact& fact) {
  Event event;
  event.set_number(fact.id);
  event.set_weight_centicarats(fact.weight);
  event.set_value_cents(fact.value);
  if constexpr (requires { event.parcels(); }) event.set_parcels(fact.parcels);
  if constexpr (requires { event.cause(); }) event.set_cause(kStatedCause);
  if constexpr (requires { event.hs_lines(); }) {
    v1::HsLine& line = *event.add_hs_lines();
    line.set_code(fact.kind);
    line.set_weight_centicarats(fact.weight);
    line.set_value_cents(fact.value);
  }
  return event;
}

template <typename Event>
void state_provenance(const Fact& fact, Event& event) {
  event.set_unknown_origin(fact.origins.contains("unknown"));
  for (const std::string& origin : fact.origins)
    if (origin != "unknown") event.add_origins(origin);
  if constexpr (requires { event.sources(); }) {
    for (const auto& [number, weight] : fact.draws) {
      v1::Source& source = *event.add_sources();
      source.set_number(number);
      source.set_weight_centicarats(weight);
    }
  }
}

template <typename Event>
Event with_paper(const Fact& fact) {
  auto event = with_figures<Event>(fact);
  event.set_issue_day(fact.day);
  event.set_expiry_day(fact.until_day);
  event.set_importer_trader(fact.buyer);
  state_provenance(fact, event);
  if constexpr (requires { event.scan_digest(); }) {
    if (fact.act == Act::kRecord) {
      event.set_scan_digest(document_digest(fact));
      event.add_seals(fact.seal);
    }
  }
  if constexpr (requires { event.sources(); }) {
    event.set_importer(fact.importer);
    event.set_exporter_trader(fact.seller);
    event.set_zone(fact.area);
    event.set_mined_centicarats(fact.mined);
    event.set_mined_origin(fact.mined_in);
    event.set_allocated(fact.is_allocated);
    if (fact.act == Act::kIssue) event.set_private_digest(document_digest(fact));
  }
  return event;
}

void list_notes(const Draws& draws, google::protobuf::RepeatedPtrField<v1::NoteDraw>& list) {
  for (const auto& [note, weight] : draws) {
    v1::NoteDraw& draw = *list.Add();
    draw.set_note(note);
    draw.set_weight_centicarats(weight);
  }
}

template <typename Event>
Event with_licence(const Fact& fact) {
  Event event;
  event.set_id(fact.id);
  event.set_kind(fact.kind);
  event.set_holder(fact.buyer);
  event.set_area(fact.area);
  event.set_until_day(fact.until_day);
  return event;
}

template <typename Event>
Event with_note(const Fact& fact) {
  Event event;
  event.set_id(fact.id);
  event.set_licence(fact.licence);
  if constexpr (requires { event.mined_day(); }) {
    event.set_weight_centicarats(fact.weight);
    if (fact.act == Act::kProduction) event.set_mined_day(fact.day);
  }
  if constexpr (requires { event.sources(); }) {
    list_notes(fact.draws, *event.mutable_sources());
    if (fact.act == Act::kPurchase) event.set_warranty_digest(document_digest(fact));
  }
  return event;
}

v1::Event lot_entry(const Fact& fact) {
  v1::StockAdd event;
  state_provenance(fact, event);
  return test::with(event, {{"lot", fact.id},
                            {"holder", fact.importer},
                            {"weight_centicarats", fact.weight},
                            {"cause", kStatedCause},
                            {"motion", fact.importer + "-" + fact.id}});
}

v1::Event write_off_entry(const Fact& fact) {
  v1::StockWriteOff event;
  state_provenance(fact, event);
  v1::WriteOffKind kind{};
  test::must(v1::WriteOffKind_Parse("WRITE_OFF_KIND_" + fact.kind, &kind));
  event.set_kind(kind);
  return test::with(
      event,
      {{"id", fact.id}, {"trader", fact.seller}, {"weight_centicarats", fact.weight}, {"write_off_day", fact.day}});
}

v1::Event issue_entry(const Fact& fact, const Occasion& occasion) {
  auto event = with_paper<v1::CertificateIssue>(fact);
  event.set_body(test::default_office(fact.exporter));
  event.set_basis(fact.own_weight() != 0 ? v1::BASIS_PRODUCTION : v1::BASIS_REEXPORT);
  if (fact.day < occasion.today) event.set_late_cause(kStatedCause);
  if (occasion.is_simple) {
    if (event.origins_size() == 1 && !event.unknown_origin()) event.set_origin(event.origins(0));
    event.clear_origins();
    event.clear_unknown_origin();
  }
  return make_event(event);
}

v1::Event record_entry(const Fact& fact, const Occasion& occasion) {
  auto event = with_paper<v1::CertificateRecordPrinted>(fact);
  event.set_number(fact.id.substr(0, fact.id.rfind('-')));
  event.set_body(test::default_office(fact.importer));
  event.set_exporter(fact.id.substr(0, 2));
  if (fact.until_day < occasion.today) event.set_late_cause(kStatedCause);
  return make_event(event);
}

v1::Event shipment_entry(const Fact& fact, const Occasion& occasion) {
  v1::CertificateShip event;
  event.set_number(fact.id);
  event.add_seals(fact.seal);
  if (fact.day < occasion.today) {
    event.set_ship_day(fact.day);
    event.set_late_cause(kStatedCause);
  }
  return make_event(event);
}

v1::Event receipt_entry(const Fact& fact, const Occasion& occasion) {
  if (fact.on_paper) {
    auto event = with_figures<v1::ReceiptRecordPrinted>(fact);
    event.set_receipt_day(fact.day);
    return make_event(event);
  }
  auto event = with_figures<v1::ReceiptConfirm>(fact);
  event.set_body(test::default_office(fact.importer));
  if (fact.day < occasion.today) {
    event.set_receipt_day(fact.day);
    event.set_late_cause(kStatedCause);
  }
  return make_event(event);
}

}  // namespace

v1::Event plain_event(const std::string& action, const std::string& number) {
  return ledger::event_from({{"action", action}, {"number", number}, {"cause", kStatedCause}});
}

v1::Event entry_for(const Fact& fact, const Occasion& occasion) {
  static const std::map<Act, std::string> kPlainActions{{Act::kRefusal, "receipt.refuse"},
                                                        {Act::kSeizure, "cert.seize"},
                                                        {Act::kRelease, "seizure.release"},
                                                        {Act::kForfeiture, "seizure.forfeit"},
                                                        {Act::kLoss, "cert.lost"},
                                                        {Act::kExporterCloses, "cert.close"},
                                                        {Act::kImporterCloses, "cert.close"},
                                                        {Act::kVoiding, "cert.void"},
                                                        {Act::kExpiry, "cert.expire"},
                                                        {Act::kWithdrawal, "receipt.withdraw"},
                                                        {Act::kCancellation, "cert.void_record"}};
  switch (fact.act) {
    case Act::kLot:
      return lot_entry(fact);
    case Act::kWriteOff:
      return write_off_entry(fact);
    case Act::kLicence:
      return make_event(with_licence<v1::LicenceGrant>(fact));
    case Act::kProduction:
      return make_event(with_note<v1::ProductionNote>(fact));
    case Act::kPurchase:
      return make_event(with_note<v1::PurchaseNote>(fact));
    case Act::kIssue:
      return issue_entry(fact, occasion);
    case Act::kRecord:
      return record_entry(fact, occasion);
    case Act::kRevocation:
      return test::with(v1::LicenceRevoke(), {{"id", fact.id}, {"cause", kStatedCause}});
    case Act::kExportNote: {
      v1::ExportNote event;
      event.set_number(fact.id);
      list_notes(fact.draws, *event.mutable_sources());
      return make_event(event);
    }
    case Act::kApproval:
      return test::coapprove(fact.id);
    case Act::kShipment:
      return shipment_entry(fact, occasion);
    case Act::kArrival:
      return test::arrive(fact.id);
    case Act::kAcknowledgement:
      return test::with(with_figures<v1::ReceiptAcknowledge>(fact), {{"seals_intact", true}});
    case Act::kHold:
      return test::with(plain_event("receipt.hold", fact.id), {{"measured_centicarats", fact.measured}});
    case Act::kReceipt:
      return receipt_entry(fact, occasion);
    case Act::kSupplement:
      return test::with(with_figures<v1::ReceiptSupplement>(fact), {{"id", fact.seal}});
    case Act::kReturn:
      return test::technical_issue(fact.id, fact.technical);
    case Act::kReturnReceipt:
      return test::technical_close(fact.id, fact.technical);
    default:
      return plain_event(kPlainActions.at(fact.act), fact.id);
  }
}

v1::CorrectCertificate true_certificate(const Item& item) {
  auto event = with_paper<v1::CorrectCertificate>(item.first);
  if (item.first.act == Act::kRecord) event.set_ship_day(item.first.day);
  if (const Fact* shipment = item.step(Act::kShipment)) {
    event.set_ship_day(shipment->day);
    event.add_seals(shipment->seal);
  }
  if (const Fact* notes = item.step(Act::kExportNote)) list_notes(notes->draws, *event.mutable_notes());
  return event;
}

v1::CorrectReceipt true_receipt(const Fact& receipt) {
  auto event = with_figures<v1::CorrectReceipt>(receipt);
  event.set_receipt_day(receipt.day);
  return event;
}

v1::CorrectLicence true_licence(const Fact& licence) {
  return with_licence<v1::CorrectLicence>(licence);
}

v1::CorrectNote true_note(const Fact& note) {
  return with_note<v1::CorrectNote>(note);
}

v1::Event released_amendment(const Fact& certificate) {
  return certificate.act == Act::kRecord ? make_event(with_paper<v1::CertificateAmendRecord>(certificate))
                                         : make_event(with_figures<v1::CertificateCorrect>(certificate));
}

}  // namespace kimberlite::repairability

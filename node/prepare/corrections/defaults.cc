#include "node/prepare/corrections/defaults.h"

#include <google/protobuf/message.h>
#include <google/protobuf/util/message_differencer.h>

#include <algorithm>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/facts/source_origins.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/certificate/deliveries.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/corrections/proposals.h"
#include "node/ledger/corrections/restatement.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/transaction.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/mixed_production.h"
#include "proto/base/formats.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/text/bare_entries.h"

namespace kimberlite::prepare {
namespace {

/// The JSON names of the fields that the user gave.
using GivenFields = std::set<std::string>;

GivenFields copy_omitted_fields(google::protobuf::Message& event, google::protobuf::Message& unchanged,
                                const boost::json::object& typed) {
  const EventKind& kind = *event_kind_of(*event.GetDescriptor());
  if (encrypted_value_of(kind, event) != nullptr) clear_prices(kind, unchanged);
  GivenFields given;
  std::vector<const google::protobuf::FieldDescriptor*> omitted;
  for (int index = 0; index < kind.type->field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *kind.type->field(index);
    if (!is_omitted(event, field, typed))
      given.insert(json_name(field));
    else if (field_option(field).default_() != v1::FieldOption::NOTHING)
      omitted.push_back(&field);
  }
  event.GetReflection()->SwapFields(&event, &unchanged, omitted);
  return given;
}

/// Returns 0 on an overflow, which the rules then refuse.
template <typename Entry>
std::int64_t total_in(const google::protobuf::RepeatedPtrField<Entry>& entries,
                      std::int64_t (Entry::*amount)() const = &Entry::weight_centicarats) {
  std::int64_t total = 0;
  for (const Entry& entry : entries)
    if (__builtin_add_overflow(total, (entry.*amount)(), &total)) return 0;
  return total;
}

/// Returns a record with the certificate's basis and the event's weights, for the functions of mined_part.h.
v1::CertificateRecord with_weights_of(const v1::CertificateRecord& certificate, const v1::CorrectCertificate& event) {
  v1::CertificateRecord after;
  after.set_basis(certificate.basis());
  after.set_weight_centicarats(event.weight_centicarats());
  after.set_mined_centicarats(event.mined_centicarats());
  return after;
}

/// Returns the carats of production that are imported after the correction. They stay, unless the user gives a part.
std::int64_t imported_after(const v1::CertificateRecord& certificate, const GivenFields& given,
                            const v1::CorrectCertificate& event) {
  if (given.contains("imported_carats")) return event.imported_centicarats();
  if (!given.contains("mined_carats")) return ledger::sourced_weight(certificate);
  const std::int64_t mined = event.mined_centicarats();
  return mined > 0 && mined < event.weight_centicarats() ? event.weight_centicarats() - mined : 0;
}

/// Gives production the mined part that its imported weight leaves, and adds or removes what belongs to that.
void align_parts(const StateReader& state, const v1::CertificateRecord& certificate, const GivenFields& given,
                 v1::CorrectCertificate& event) {
  if (certificate.basis() != v1::BASIS_PRODUCTION) return;
  const std::int64_t imported = imported_after(certificate, given, event);
  if (!given.contains("mined_carats")) event.set_mined_centicarats(mined_rest_of(event.weight_centicarats(), imported));
  // The rules explain an imported weight that leaves no mined part.
  if (!ledger::is_mixed_production(event) && !given.contains("mined_carats")) event.set_imported_centicarats(imported);
  if (ledger::states_parts(event)) {
    if (event.mined_origin().empty())
      event.set_mined_origin(default_mined_origin(state, certificate.exporter(), ledger::origins_of(certificate)));
    if (event.sources().empty() && !given.contains("allocated")) event.set_allocated(true);
  } else if (ledger::is_mixed_production(certificate)) {
    if (!given.contains("sources")) event.clear_sources();
    if (!given.contains("allocated")) event.clear_allocated();
    if (!given.contains("mined_origin")) event.clear_mined_origin();
    if (given.contains("origins")) return;
    event.clear_origins();
    event.add_origins(certificate.mined_origin());
    if (!given.contains("unknown_origin")) event.clear_unknown_origin();
  }
}

/// Gives a single source and a single note the new weights of their parts.
void align_draws(const StateReader& state, const v1::CertificateRecord& certificate, const GivenFields& given,
                 v1::CorrectCertificate& event) {
  const v1::CertificateRecord after = with_weights_of(certificate, event);
  if (!given.contains("sources") && event.sources_size() == 1 &&
      ledger::sourced_weight(after) != ledger::sourced_weight(certificate) && ledger::sourced_weight(after) != 0)
    event.mutable_sources(0)->set_weight_centicarats(ledger::sourced_weight(after));
  if (given.contains("notes") || ledger::mined_weight(after) == ledger::mined_weight(certificate)) return;
  if (const auto note = ledger::find_export_note(ledger::Transaction(state), certificate);
      note && note->sources_size() == 1) {
    *event.mutable_notes() = note->sources();
    event.mutable_notes(0)->set_weight_centicarats(ledger::mined_weight(after));
  }
}

void align_amounts(const v1::CertificateRecord& certificate, const GivenFields& given, v1::CorrectCertificate& event) {
  // A bare HS code states no amounts.
  const bool gives_lines = given.contains("hs") && !has_only_bare_entry(event, "hs_lines");
  if (!given.contains("carats")) {
    if (gives_lines)
      event.set_weight_centicarats(total_in(event.hs_lines()));
    else if (certificate.basis() != v1::BASIS_PRODUCTION && given.contains("sources") && !event.sources().empty() &&
             !(given.contains("allocated") && event.allocated()))
      event.set_weight_centicarats(total_in(event.sources()));
    else if (!event.notes().empty() && !ledger::states_parts(event) && !ledger::is_mixed_production(certificate))
      event.set_weight_centicarats(total_in(event.notes()));
  }
  if (gives_lines && !given.contains("usd"))
    event.set_value_cents(total_in(event.hs_lines(), &v1::HsLine::value_cents));
  const std::int64_t weight = event.weight_centicarats();
  if (!gives_lines && event.hs_lines_size() == 1) {
    event.mutable_hs_lines(0)->set_weight_centicarats(weight);
    event.mutable_hs_lines(0)->set_value_cents(event.value_cents());
  }
}

ledger::OriginSet origins_removed_from_sources(const StateReader& state, const v1::CertificateRecord& certificate) {
  ledger::OriginSet removed;
  for (const v1::Source& source : certificate.sources())
    if (const auto import = ledger::Transaction(state).find<v1::CertificateRecord>(source.number()))
      removed.known.insert(import->removed_origins().begin(), import->removed_origins().end());
  removed.has_unknown = removed.known.erase("unknown") > 0;
  return removed;
}

/// Returns true if the user asks for nothing else than the origins of corrected sources.
bool gives_no_detail(GivenFields given) {
  for (const char* name : {"number", "cause", "corrections", "revision", "revive"}) given.erase(name);
  return given.empty();
}

/// Resolves the printed numbers of the sources as for a new re-export, and keeps any further origins that were
/// declared. An origin that the sources have lost is dropped only if the origins change anyway, because a removal can
/// need further signatures.
void follow_sources(const StateReader& state, std::string_view party, const v1::CertificateRecord& certificate,
                    const GivenFields& given, v1::CorrectCertificate& event) {
  auto earlier = facts::origins_of_sources(state, certificate.sources());
  if (ledger::states_parts(event) && certificate.sources().empty()) earlier.emplace();
  v1::CertificateIssue issue;
  *issue.mutable_sources() = event.sources();
  if (given.contains("sources"))
    issue = facts::resolve_numbers_in(state, make_event(issue), party).event.certificate_issue();
  *event.mutable_sources() = issue.sources();
  auto origins = facts::origins_of_sources(state, event.sources());
  if (given.contains("origins") || !earlier || !origins) return;
  // A mixed re-export of an early rules version could state no origins, so it has none to keep.
  const bool has_stated_origins = certificate.unknown_origin() || !ledger::origins_of(certificate).known.empty();
  const bool corrects_other_detail = has_stated_origins && !given.contains("sources") && !gives_no_detail(given);
  const ledger::OriginSet lost = origins_removed_from_sources(state, certificate).without(*origins);
  origins->add(ledger::origins_of(certificate).without(*earlier));
  if (*origins != ledger::origins_of(certificate)) origins = origins->without(lost);
  // The origins of an allocated re-export are the trader's declaration, which no change of sources takes back.
  if (certificate.allocated() || corrects_other_detail) origins->add(ledger::origins_of(certificate));
  if (!event.mined_origin().empty()) origins->known.insert(event.mined_origin());
  event.mutable_origins()->Assign(origins->known.begin(), origins->known.end());
  if (!given.contains("unknown_origin")) event.set_unknown_origin(origins->has_unknown);
}

/// Returns true if the event changes what the allocation depended on, and does not bring other sources.
bool outdates_allocation(const v1::CertificateRecord& certificate, const GivenFields& given,
                         const v1::CorrectCertificate& event) {
  if (given.contains("sources") &&
      !std::ranges::equal(event.sources(), certificate.sources(), google::protobuf::util::MessageDifferencer::Equals))
    return false;
  return ledger::sourced_weight(with_weights_of(certificate, event)) != ledger::sourced_weight(certificate) ||
         event.issue_day() < certificate.issue_day() ||
         !ledger::origins_of(certificate).without(ledger::listed_origins(event)).empty() ||
         !ledger::holds_its_sources(certificate);
}

/// Returns true if the receipt repeats a figure that the event changes, and has no finding of its own in any of them.
bool receipt_repeats_mistake(const v1::CertificateRecord& certificate, const v1::CorrectCertificate& event) {
  bool repeats = false;
  bool differs = false;
  const auto compare = [&](std::int64_t declared, std::int64_t corrected, std::int64_t received) {
    if (corrected != 0 && corrected != declared && corrected != received)
      (received == declared ? repeats : differs) = true;
  };
  compare(certificate.weight_centicarats(), event.weight_centicarats(), certificate.received_centicarats());
  compare(certificate.parcels(), event.parcels(), certificate.received_parcels());
  const bool has_own_value = certificate.received_values_size() != 1 ||
                             certificate.received_values(0).commitment() != certificate.declared_value().commitment();
  // One encrypted value for all deliveries would move the supplements into the receipt's quarter.
  if (certificate.received_values_size() > 1 && event.value_cents() != certificate.value_cents()) return false;
  // Amounts that do not open are all 0, and cannot be compared.
  if (certificate.value_cents() == 0 && event.value_cents() != 0 && has_own_value) return false;
  compare(certificate.value_cents(), event.value_cents(), certificate.received_value_cents());
  return repeats && !differs;
}

void restate_certificate(const StateReader& state, std::string_view party, const boost::json::object& typed,
                         v1::CorrectCertificate& event) {
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(event.number());
  if (!certificate) return;
  v1::CorrectCertificate unchanged = ledger::restatement_of(*certificate);
  const GivenFields given = copy_omitted_fields(event, unchanged, typed);
  if (given.contains("origins") && !given.contains("unknown_origin")) event.clear_unknown_origin();
  if (event.importer() != certificate->importer() && !given.contains("importer_trader")) event.clear_importer_trader();
  if (!certificate->printed_number().empty() && !given.contains("ship_date")) event.set_ship_day(event.issue_day());
  align_amounts(*certificate, given, event);
  align_parts(state, *certificate, given, event);
  align_draws(state, *certificate, given, event);
  follow_sources(state, party, *certificate, given, event);
  if (given.contains("sources") && !event.sources().empty() && !given.contains("allocated")) event.clear_allocated();
  if (event.allocated() && outdates_allocation(*certificate, given, event)) event.clear_sources();
  if (!given.contains("with_receipt") && !event.has_encrypted_value() && ledger::is_confirmed(*certificate))
    event.set_with_receipt(receipt_repeats_mistake(*certificate, event));
}

void restate_trade_note(const ledger::Transaction& records, const boost::json::object& typed, v1::CorrectNote& event) {
  auto note = records.find<v1::TradeNoteRecord>(event.id());
  if (!note) return;
  v1::CorrectNote unchanged;
  unchanged.set_corrections(note->corrections());
  if (note->cancelled())
    if (const auto cancellation = records.find<v1::CorrectionRecord>(note->last_correction()))
      note = cancellation->before().note();
  unchanged.set_licence(note->licence());
  unchanged.set_weight_centicarats(note->weight_centicarats());
  unchanged.set_mined_day(note->mined_day());
  unchanged.set_warranty_digest(note->warranty_digest());
  *unchanged.mutable_sources() = note->sources();
  const GivenFields given = copy_omitted_fields(event, unchanged, typed);
  if (!given.contains("carats") && !event.sources().empty()) event.set_weight_centicarats(total_in(event.sources()));
  if (!given.contains("sources") && event.sources_size() == 1)
    event.mutable_sources(0)->set_weight_centicarats(event.weight_centicarats());
}

/// Returns the price that completion filled in for encryption, or 0.
std::int64_t filled_cents(const v1::Event& completed, const boost::json::object& typed) {
  const auto content = open_event(completed);
  const auto is_typed = [&](const char* name) {
    return typed.contains(name) && !typed.at(name).is_null() && !is_unpriced_line(typed.at(name));
  };
  // The total and the goods lines must agree, so typing either one fixes the price.
  if (!content || content->kind->encrypted_value_field == nullptr || is_typed("usd") || is_typed("hs")) return 0;
  const google::protobuf::FieldDescriptor* price = price_field_of(*content->kind->type);
  if (price == nullptr || field_option(*price).default_() == v1::FieldOption::NOTHING) return 0;
  return content->message->GetReflection()->GetInt64(*content->message, price);
}

/// A value opens only with the number for which it was encrypted, so this needs no proof.
bool was_declared_for(const StateReader& stated, const std::string& id, std::int64_t cents, const ValueOpener& open) {
  const auto certificate = ledger::Transaction(stated).find<v1::CertificateRecord>(id);
  if (!certificate || printed_number_of(certificate->declared_value().number()) != printed_number_of(id)) return false;
  const auto opened = open(certificate->declared_value());
  return opened && opened->cents == cents;
}

}  // namespace

v1::CorrectReceipt restated_receipt(const v1::CertificateRecord& certificate, const std::string& supplement) {
  v1::CorrectReceipt event;
  event.set_corrections(certificate.corrections());
  event.set_supplement(supplement);
  if (supplement.empty()) {
    event.set_weight_centicarats(certificate.received_centicarats());
    event.set_value_cents(certificate.received_value_cents());
    event.set_parcels(certificate.received_parcels());
    event.set_receipt_day(certificate.receipt_day());
  } else if (const v1::Delivery* delivery = ledger::find_delivery(certificate, supplement)) {
    event.set_weight_centicarats(delivery->weight_centicarats());
    event.set_value_cents(delivery->value_cents());
    event.set_parcels(delivery->parcels());
    event.set_receipt_day(delivery->receipt_day());
  } else {
    event.set_cancel(true);
  }
  return event;
}

std::optional<v1::Event> complete_restatement(const StateReader& state, std::string_view party, const v1::Event& event,
                                              const boost::json::object& typed) {
  if (!event.has_other()) return std::nullopt;
  if (v1::CorrectCertificate amendment; event.other().UnpackTo(&amendment)) {
    restate_certificate(state, party, typed, amendment);
    return make_event(amendment);
  }
  const ledger::Transaction records(state);
  if (v1::CorrectNote note; event.other().UnpackTo(&note)) {
    restate_trade_note(records, typed, note);
    return make_event(note);
  }
  v1::CorrectReceipt receipt;
  if (!event.other().UnpackTo(&receipt)) return std::nullopt;
  v1::CorrectReceipt unchanged = restated_receipt(
      records.find<v1::CertificateRecord>(receipt.number()).value_or(v1::CertificateRecord()), receipt.supplement());
  copy_omitted_fields(receipt, unchanged, typed);
  return make_event(receipt);
}

Result<void> check_filled_importer(const StateReader& proven, const v1::Event& completed,
                                   const boost::json::object& typed) {
  v1::CorrectCertificate event;
  // An import keeps only the names of the typed fields.
  const bool is_typed = typed.contains("importer") && !typed.at("importer").is_null();
  if (!completed.other().UnpackTo(&event) || is_typed || event.importer().empty()) return {};
  const auto certificate = ledger::Transaction(proven).find<v1::CertificateRecord>(event.number());
  if (certificate && certificate->importer() == event.importer()) return {};
  return fail(
      Reason::UNAVAILABLE, "importer",
      "the node named an importer that the certificate's proof does not confirm, so the value was not encrypted",
      "Try again, or state the importer.");
}

Result<void> check_filled_price(const StateReader& stated, const StateReader& proven, const v1::Event& completed,
                                const boost::json::object& typed, const ValueOpener& open) {
  const std::int64_t cents = filled_cents(completed, typed);
  if (cents == 0) return {};
  const std::string id = event_certificate_number(completed);
  const bool is_own = was_declared_for(stated, id, cents, open);
  // A correction must not restore an earlier price either.
  if (is_own && !ledger::proposes_correction(*open_event(completed)->message)) return {};
  auto certificate = ledger::Transaction(proven).find<v1::CertificateRecord>(id);
  if (certificate) reveal_prices(*certificate, open);
  v1::CorrectReceipt receipt;
  completed.other().UnpackTo(&receipt);
  if (certificate ? cents == certificate->value_cents() ||
                        cents == restated_receipt(*certificate, receipt.supplement()).value_cents()
                  : is_own)
    return {};
  return fail(Reason::UNAVAILABLE, "value_cents",
              "the node gave a value that the certificate's proof does not confirm, so it was not encrypted",
              "Try again, or state the value in US dollars.");
}

}  // namespace kimberlite::prepare

#include "node/guidance/correction_offers.h"

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <ranges>
#include <utility>

#include "kimberlite/v1/stock.pb.h"
#include "node/facts/corrected_fields.h"
#include "node/facts/rules_view.h"
#include "node/facts/source_origins.h"
#include "node/facts/state_view.h"
#include "node/guidance/actions.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/corrections/certificate_change.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/prepare/completion.h"
#include "node/prepare/dry_run.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/text/error_json.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::guidance {
namespace {

namespace json = boost::json;

constexpr const char* kUndoEvent = "correct.undo";
constexpr const char* kDetailsEvent = "correct.certificate";
constexpr const char* kReceiptEvent = "correct.receipt";

template <typename Record>
std::optional<Record> load_if_kind(const ledger::Context& rules, const std::string& key) {
  return key.starts_with(ledger::key_of<Record>()) ? rules.transaction.load<Record>(key) : std::nullopt;
}

Proposer side_as_proposer(const ledger::Context& rules, const v1::CertificateRecord& certificate, bool is_exporter) {
  return {ledger::acting_participant(rules, is_exporter ? certificate.exporter() : certificate.importer()),
          is_exporter};
}

Proposer undoer_of(const ledger::Context& rules, const v1::CertificateRecord& certificate,
                   const ledger::CertificateStep& step) {
  const Proposer author = side_as_proposer(rules, certificate, ledger::is_exporters_step(rules, certificate, step));
  return ledger::is_connected_member(rules, author.party) ? author
                                                          : side_as_proposer(rules, certificate, !author.is_exporting);
}

/// Completes and dry-runs an event. Returns its correction, or the refusal with the JSON name of its field.
Result<v1::CorrectionRecord> try_correction(const StateReader& state, const ledger::BlockInfo& block,
                                            const v1::KeyRecord& key, json::object typed) {
  if (text_at(typed, "action") != "correct.sign") typed["cause"] = "A";
  const TimeMs now = ledger::ledger_time(state, block.time_ms);
  TRY_ASSIGN(const v1::Event begun, event_from_json(typed));
  const v1::Event event = prepare::complete(state, now, {}, begun, typed).event;
  const auto public_key = PublicKey::from_bytes(key.public_key());
  if (!public_key) return fail(Reason::UNKNOWN_KEY, "key", "the key is not on the ledger");
  const auto applied = prepare::dry_run_unsigned(state, {key.party(), *public_key, block}, event);
  if (!applied) return fail(applied.error().reason, json_field_path(applied.error().field), applied.error().message);
  const facts::StateView after = facts::state_with(state, *applied);
  return prepare::CorrectionReader{after, after, now}
      .result_of(event, Digest{}.view())
      .value_or(v1::CorrectionRecord());
}

json::object with_fields(json::object fields, const json::object& more) {
  for (const auto& [name, value] : more) fields[name] = value;
  return fields;
}

json::object other_parcel_count(std::uint32_t parcels) {
  return {{"parcels", parcels > 1 ? parcels - 1 : 2}};
}

std::vector<std::string> amendable_fields(const ledger::Context& rules, const v1::CertificateRecord& certificate) {
  std::vector<std::string> fields{"carats",     "usd",         "parcels",        "hs", "origins", "unknown_origin",
                                  "issue_date", "expiry_date", "importer_trader"};
  if (ledger::is_confirmed(certificate)) fields.emplace_back("with_receipt");
  if (!certificate.printed_number().empty()) {
    fields.insert(fields.end(), {"seals", "scan_digest"});
    return fields;
  }
  fields.insert(fields.end(), {"exporter_trader", "zone", "private_digest", "seals", "ship_date"});
  if (certificate.basis() == v1::BASIS_PRODUCTION) {
    fields.emplace_back("notes");
    if (!rules.has(RulesFeature::kMixedProduction)) return fields;
    fields.emplace_back("imported_carats");
  }
  fields.insert(fields.end(), {"sources", "allocated"});
  return fields;
}

class OfferFinder {
 public:
  /// REQUIRES: `offices` is not empty.
  OfferFinder(const prepare::CorrectionReader& reader, const ledger::BlockInfo& block, const std::string& record,
              std::vector<v1::KeyRecord> offices)
      : reader_(reader), block_(block), record_(record), offices_(std::move(offices)) {}

  CorrectionOffers find() && {
    if (const auto certificate = load_if_kind<v1::CertificateRecord>(rules_, record_)) {
      if (is_ours(certificate->exporter()) || is_ours(certificate->importer())) for_certificate(*certificate);
    } else if (const auto licence = load_if_kind<v1::LicenceRecord>(rules_, record_)) {
      if (is_ours(licence->participant())) for_licence(*licence);
    } else if (const auto note = load_if_kind<v1::TradeNoteRecord>(rules_, record_)) {
      if (is_ours(note->participant())) for_note(*note);
    } else if (const auto write_off = load_if_kind<v1::WriteOffRecord>(rules_, record_)) {
      if (is_ours(write_off->participant()) && !write_off->cancelled()) consider({"cancel", "correct.write_off"});
    }
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool is_ours(const std::string& participant) const {
    return ledger::acts_for(rules_, offices_.front().party(), participant);
  }

  [[nodiscard]] json::object event_with(const std::string& event, const json::object& fields) const {
    return with_fields(with_fields({{"action", event}}, fields_in_key(*event_kind_named(event), record_)), fields);
  }

  [[nodiscard]] Result<v1::CorrectionRecord> attempt(const std::string& event, const json::object& fields,
                                                     StateChanges assumed = {}) const {
    // Write-offs hide no offer, because its review either moves them or names them.
    if (auto import = load_if_kind<v1::CertificateRecord>(rules_, record_); import && is_ours(import->importer())) {
      import->clear_written_off_centicarats();
      assumed.emplace(record_, import->SerializeAsString());
    }
    const Proposer proposer = proposer_of(rules_, event, record_).value();
    const auto office = std::ranges::find_if(offices_, [&](const auto& key) { return proposer.has_role(key); });
    return try_correction(facts::state_with(reader_.state, assumed), block_,
                          office == offices_.end() ? offices_.front() : *office, event_with(event, fields));
  }

  /// Adds the offer if the rules accept its values together with `change`, and otherwise the reason why not.
  bool consider(CorrectionOffer offer, const json::object& change = {}, const StateChanges& assumed = {}) {
    BlockedCorrection blocked{offer.kind, offer.step ? offer.step->kind : v1::STEP_KIND_UNSPECIFIED,
                              proposer_of(rules_, offer.event, record_).value().party};
    if (is_ours(blocked.participant)) {
      auto result = attempt(offer.event, with_fields(offer.values, change), assumed);
      const auto is_wrong = [&](const std::string& field) { return result.error().field.starts_with(field); };
      if (result || (offer.kind == "revive" && std::ranges::any_of(offer.fields, is_wrong))) {
        offer.forecast = std::move(result).value_or(v1::CorrectionRecord());
        add(std::move(offer));
        return true;
      }
      blocked.refusal = result.error();
    }
    found_.blocked.push_back(std::move(blocked));
    return false;
  }

  void add(CorrectionOffer offer) {
    const json::object typed = event_with(offer.event, offer.values);
    offer.values = event_to_json(
        prepare::complete(reader_.shown, reader_.ledger_time, {}, event_from_json(typed).value(), typed).event);
    offer.values.stable_erase("action");
    if (field_named(*event_kind_named(offer.event)->type, "corrections") != nullptr)
      offer.values.emplace("corrections", 0);
    if (const json::object copy = message_to_json(offer.forecast.after());
        offer.event == kDetailsEvent && copy.contains("notes"))
      offer.values["notes"] = copy.at("notes");
    found_.offers.push_back(std::move(offer));
  }

  void for_certificate(const v1::CertificateRecord& certificate) {
    const std::vector<ledger::CertificateStep> steps = ledger::steps_of(certificate);
    const auto after_latest_step = [&](const char* kind, v1::StepKind undoes = {}) {
      return BlockedCorrection{kind, undoes, undoer_of(rules_, certificate, steps.back()).party, steps.back()};
    };
    if (!steps.empty()) {
      consider({.kind = "undo",
                .event = kUndoEvent,
                .values = {{"step", ledger::step_label(steps.back().kind)}},
                .step = steps.back()});
      const auto own = std::find_if(steps.rbegin(), steps.rend(), [&](const ledger::CertificateStep& step) {
        return is_ours(undoer_of(rules_, certificate, step).party);
      });
      if (own != steps.rbegin() && own != steps.rend()) found_.blocked.push_back(after_latest_step("undo", own->kind));
    }
    if (!consider_details(certificate) && !steps.empty()) found_.blocked.push_back(after_latest_step("redirect"));
    const bool is_on_its_way = ledger::holds_its_sources(certificate) && certificate.shipped_ms() != 0;
    if (is_on_its_way && is_ours(proposer_of(rules_, kDetailsEvent, record_).value().party) &&
        !consider({"cancel", "correct.cancel"}) && !steps.empty() && certificate.printed_number().empty() &&
        found_.blocked.back().refusal.value().reason == Reason::WRONG_STATE)
      found_.blocked.back() = after_latest_step("cancel");
    if (ledger::is_confirmed(certificate)) consider_receipt(certificate);
    if (is_on_its_way && is_ours(certificate.importer())) consider_trader(certificate);
  }

  void consider_receipt(const v1::CertificateRecord& certificate) {
    std::vector<std::string> fields{"carats", "usd", "parcels", "receipt_date"};
    if (!consider({"receipt", kReceiptEvent, {}, fields}, other_parcel_count(certificate.received_parcels()))) return;
    // A dry run cannot encrypt the deliveries' new values, but a split or a merger needs the same signatures.
    v1::CorrectionRecord forecast = found_.offers.back().forecast;
    *forecast.mutable_after() = forecast.before();
    const std::string new_id = "PART-" + std::to_string(certificate.corrections() + 1);
    add({"split", kReceiptEvent, {{"supplement", new_id}, {"keep_totals", true}}, fields, forecast});
    fields.emplace_back("keep_totals");
    for (const v1::Delivery& delivery : certificate.deliveries()) {
      consider({"supplement", kReceiptEvent, {{"supplement", delivery.id()}}, fields},
               other_parcel_count(delivery.parcels()));
      consider({"cancel_supplement", kReceiptEvent, {{"supplement", delivery.id()}, {"cancel", true}}});
      add({"merge",
           kReceiptEvent,
           {{"supplement", delivery.id()}, {"cancel", true}, {"keep_totals", true}},
           {},
           forecast});
    }
  }

  /// Proposes the origins of corrected sources. A restriction can forbid dropping an origin that the sources have lost,
  /// but never adding the one that they gained.
  void propose_origins(const v1::CertificateRecord& certificate, json::object& values) const {
    auto origins = facts::origins_of_sources(reader_.state, certificate.sources());
    if (!origins || origins->without(ledger::origins_of(certificate)).empty()) return;
    const auto followed = attempt(kDetailsEvent, values);
    origins->add(ledger::origins_of(followed ? followed->after().certificate() : certificate));
    values["origins"] = json::array(origins->known.begin(), origins->known.end());
    values["unknown_origin"] = origins->has_unknown;
  }

  /// Returns false if a step prevents only the change of the destination.
  bool consider_details(const v1::CertificateRecord& certificate) {
    CorrectionOffer offer{"details", kDetailsEvent, {}, amendable_fields(rules_, certificate)};
    if (!ledger::holds_its_sources(certificate) && certificate.replaced_by().empty()) {
      offer.kind = "revive";
      offer.values["revive"] = true;
    }
    propose_origins(certificate, offer.values);
    // The rules look at the steps before they look at the new importer.
    const json::object redirect = with_fields(offer.values, {{"importer", certificate.exporter()}});
    if (!consider(std::move(offer), other_parcel_count(certificate.parcels())) || !certificate.printed_number().empty())
      return true;
    const auto result = attempt(kDetailsEvent, redirect);
    if (!result && result.error().reason == Reason::WRONG_STATE) return false;
    found_.offers.back().fields.emplace_back("importer");
    return true;
  }

  /// No registered trader is known here, so the dry run removes one that the certificate is assumed to name.
  void consider_trader(v1::CertificateRecord certificate) {
    CorrectionOffer offer{"trader", "correct.trader", {{"importer_trader", certificate.importer_trader()}}, {}};
    offer.fields.emplace_back("importer_trader");
    if (certificate.importer_trader().empty()) certificate.set_importer_trader("A");
    consider(std::move(offer), {{"importer_trader", ""}}, {{record_, certificate.SerializeAsString()}});
  }

  void for_licence(const v1::LicenceRecord& licence) {
    if (licence.cancelled() || licence.revoked_ms() != 0) consider({"revive", "correct.licence", {{"revive", true}}});
    if (licence.cancelled()) return;
    consider({"details", "correct.licence", {}, {"kind", "holder", "area", "until_date"}},
             {{"holder", licence.holder() == "A" ? "B" : "A"}});
    consider({"cancel", "correct.licence", {{"cancel", true}}});
  }

  void for_note(const v1::TradeNoteRecord& note) {
    CorrectionOffer offer{note.cancelled() ? "revive" : "details", "correct.note"};
    if (note.kind() == ledger::kPurchase) {
      offer.fields = {"licence", "carats", "sources", "warranty_digest"};
      consider(std::move(offer), {{"warranty_digest", sha256(note.warranty_digest()).hex()}});
    } else {
      offer.fields = {"licence", "carats", "mined_date"};
      consider(std::move(offer), {{"mined_date", format_date(note.mined_day() - 1)}});
    }
    if (!note.cancelled()) consider({"cancel", "correct.note", {{"cancel", true}}});
  }

  const prepare::CorrectionReader& reader_;
  const ledger::BlockInfo& block_;
  const std::string& record_;
  const std::vector<v1::KeyRecord> offices_;
  facts::RulesView view_{reader_.state, reader_.ledger_time};
  const ledger::Context& rules_ = view_.context();
  CorrectionOffers found_;
};

json::object undoable_step_to_json(const ledger::CertificateStep& step) {
  return with_fields({{"step", ledger::step_label(step.kind)}}, message_to_json(step.entry));
}

json::object offer_to_json(const CorrectionOffer& offer) {
  json::array needs;
  for (const v1::MissingSignature& missing : offer.forecast.missing()) needs.push_back(message_to_json(missing));
  json::object entry{{"kind", offer.kind},
                     {"event", offer.event},
                     {"values", offer.values},
                     {"fields", json::array(offer.fields.begin(), offer.fields.end())},
                     {"needs", std::move(needs)}};
  if (offer.step) entry["step"] = undoable_step_to_json(*offer.step);
  const v1::CorrectedRecord& after = offer.forecast.after();
  std::vector<facts::FieldChange> changes = facts::changes_between(offer.forecast.before(), after);
  if (!offer.fields.empty()) {
    // The origins follow corrected sources without any input. The other changes only served the dry run.
    std::erase_if(changes, [](const facts::FieldChange& change) { return change.field != "origins"; });
    if (!changes.empty()) entry["changes"] = facts::changes_to_json(changes);
    return entry;
  }
  std::erase_if(changes, [](const facts::FieldChange& change) { return change.is_price(); });
  entry["changes"] = facts::changes_to_json(changes);
  if (after.has_certificate()) entry["state"] = text_at(message_to_json(after.certificate()), "state");
  return entry;
}

json::object blocked_to_json(const BlockedCorrection& blocked) {
  json::object entry{{"kind", blocked.kind}, {"why", "other_party"}, {"participant", blocked.participant}};
  if (blocked.undoes != v1::STEP_KIND_UNSPECIFIED) entry["undoes"] = ledger::step_label(blocked.undoes);
  if (blocked.later_step) {
    entry["why"] = "later_step";
    entry["step"] = undoable_step_to_json(*blocked.later_step);
  } else if (blocked.refusal) {
    entry["why"] = "refused";
    entry["refusal"] = error_to_json(*blocked.refusal);
  }
  return entry;
}

}  // namespace

bool Proposer::has_role(const v1::KeyRecord& key) const {
  return key.kind() == v1::KEY_KIND_BODY && (is_exporting ? key.exporting() : key.importing());
}

std::optional<Proposer> proposer_of(const ledger::Context& rules, std::string_view event, const std::string& record) {
  if (const auto licence = load_if_kind<v1::LicenceRecord>(rules, record))
    return Proposer{ledger::acting_participant(rules, licence->participant())};
  if (const auto note = load_if_kind<v1::TradeNoteRecord>(rules, record))
    return Proposer{ledger::acting_participant(rules, note->participant())};
  if (const auto write_off = load_if_kind<v1::WriteOffRecord>(rules, record))
    return Proposer{ledger::acting_participant(rules, write_off->participant())};
  const auto certificate = load_if_kind<v1::CertificateRecord>(rules, record);
  if (!certificate) return std::nullopt;
  if (const auto steps = ledger::steps_of(*certificate); event == kUndoEvent && !steps.empty())
    return undoer_of(rules, *certificate, steps.back());
  if (event == kReceiptEvent)
    return side_as_proposer(rules, *certificate, certificate->receipt_vouched_by() == v1::VOUCHER_EXPORTER_ONLY);
  return side_as_proposer(rules, *certificate, event != "correct.trader" && certificate->printed_number().empty());
}

CorrectionOffers correction_offers(const prepare::CorrectionReader& reader, const ledger::BlockInfo& block,
                                   const std::string& record, const std::vector<v1::KeyRecord>& keys) {
  std::vector<v1::KeyRecord> offices = keys;
  std::erase_if(offices, [](const v1::KeyRecord& key) { return key.kind() != v1::KEY_KIND_BODY; });
  return offices.empty() ? CorrectionOffers() : OfferFinder(reader, block, record, std::move(offices)).find();
}

json::object offers_to_json(const CorrectionOffers& found) {
  json::array offers;
  json::array blocked;
  for (const CorrectionOffer& offer : found.offers) offers.push_back(offer_to_json(offer));
  for (const BlockedCorrection& one : found.blocked) blocked.push_back(blocked_to_json(one));
  return {{"offers", std::move(offers)}, {"blocked", std::move(blocked)}};
}

bool can_answer(const StateReader& state, const ledger::BlockInfo& block, const v1::KeyRecord& key,
                std::string_view event, const v1::CorrectionRecord& correction) {
  return try_correction(state, block, key, {{"action", event}, {"id", correction.id()}}).has_value();
}

}  // namespace kimberlite::guidance

#include "node/ledger/controls/notes.h"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/controls/licences.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

/// The most replaced certificates that are searched for an export note, as in a chain of custody.
constexpr int kNotedReplacementsMax = 100;

void store(Context& context, const v1::TradeNoteRecord& note) {
  context.transaction.store(key_of<v1::TradeNoteRecord>(note.id()), note);
}

/// Fails with WRONG_STATE if the participant requires buyers to sign their purchases and this one is unsigned. Without
/// that signature, an office could invent purchases.
Result<void> require_signed(const Context& context, const v1::TradeNoteRecord& note) {
  if (note.kind() != kPurchase || note.signed_ms() != 0) return {};
  const auto controls = context.transaction.find<v1::ControlsRecord>(note.participant());
  if (!controls || !controls->buyers_sign() || note.noted_ms() < controls->from_ms()) return {};
  return fail(Reason::WRONG_STATE, "sources",
              concat({"the buyer ", note.holder(), " has not signed the purchase note ", note.id(),
                      ", which records the purchase of these goods"}),
              "The buyer must sign it first (event purchase.sign).");
}

Result<void> check_new(const Context& context, const std::string& id) {
  if (!context.transaction.contains(key_of<v1::TradeNoteRecord>(id))) return {};
  return fail(
      Reason::EXISTS_ALREADY, "id", concat({"the production or purchase note ", id, " is already on the ledger"}),
      (context.has(RulesFeature::kCorrections) ? "To change it, correct it" + by_correction("correct.note") + ". "
                                               : "") +
          "For a new note, use another id.");
}

/// Loads a certificate that the signer's participant exports. Fails with UNKNOWN_CERTIFICATE or WRONG_PARTY.
Result<v1::CertificateRecord> load_own_export(const Context& context, const std::string& number) {
  auto certificate = context.transaction.find<v1::CertificateRecord>(number);
  if (!certificate) return fail(Reason::UNKNOWN_CERTIFICATE, "number", unknown_number_message(number));
  if (certificate->exporter() != context.signer.party())
    return fail(Reason::WRONG_PARTY, "number",
                concat({number, " was issued by another participant, ", certificate->exporter()}));
  return *std::move(certificate);
}

bool is_production(const v1::CertificateRecord& certificate) {
  return certificate.basis() == v1::BASIS_PRODUCTION;
}

Result<void> require_covered(const Context& context, const v1::TradeNoteRecord& note) {
  if (licence_covers(context.transaction.find<v1::LicenceRecord>(note.licence()).value(), note)) return {};
  return fail(Reason::WRONG_STATE, "sources",
              concat({"the licence ", note.licence(), " was cancelled or corrected, and no longer covers the note ",
                      note.id()}),
              "Give the note its true licence" + by_correction("correct.note") + ", or correct the licence" +
                  by_correction("correct.licence") + ".");
}

/// A replacement whose shipment was undone keeps the note of the lost certificate.
bool has_export_note(const Context& context, const v1::CertificateRecord& certificate) {
  if (!certificate.replaces().empty()) return find_export_note(context.transaction, certificate).has_value();
  return context.transaction.contains(key_of<v1::ExportNoteRecord>(certificate.number()));
}

/// Earlier rules keep their own search, because both its limit and its reads decide how old logs replay.
std::optional<v1::ExportNoteRecord> find_note_to_release(const Context& context, v1::CertificateRecord certificate) {
  if (context.has(RulesFeature::kClosuresFollowNotes)) return find_export_note(context.transaction, certificate);
  constexpr int kReplacementChainMax = 10;
  for (int depth = 0; depth < kReplacementChainMax; ++depth) {
    if (auto note = context.transaction.find<v1::ExportNoteRecord>(certificate.number())) return note;
    auto lost = context.transaction.find<v1::CertificateRecord>(certificate.replaces());
    if (!lost) break;
    certificate = *std::move(lost);
  }
  return std::nullopt;
}

}  // namespace

bool licence_covers(const v1::LicenceRecord& licence, const v1::TradeNoteRecord& note) {
  const bool is_purchase = note.kind() == kPurchase;
  const bool is_for_mining = licence.kind() == "mine" || licence.kind() == "digger";
  const std::int32_t day = is_purchase ? day_of(TimeMs{note.noted_ms()}) : note.mined_day();
  return !licence.cancelled() && is_for_mining != is_purchase && day <= licence.until_day();
}

Result<std::int64_t> draw_notes(Context& context, const NoteDraws& sources) {
  std::int64_t sum = 0;
  for (const v1::NoteDraw& source : sources) {
    if (source.weight_centicarats() <= 0)
      return fail(
          Reason::BAD_AMOUNT, "sources",
          concat({"the weight taken from the production or purchase note ", source.note(), " must be greater than 0"}));
    auto note = context.transaction.find<v1::TradeNoteRecord>(source.note());
    if (!note)
      return fail(Reason::NOT_FOUND, "sources",
                  concat({"the production or purchase note ", source.note(), " is not on the ledger"}),
                  "Check the ids in the list of sources.");
    if (note->participant() != context.signer.party())
      return fail(Reason::WRONG_PARTY, "sources",
                  concat({"the note ", source.note(), " belongs to another participant, ", note->participant()}),
                  "Use only your own participant's production or purchase notes as sources.");
    TRY(require_signed(context, *note));
    if (context.has(RulesFeature::kCorrections)) TRY(require_covered(context, *note));
    const std::int64_t left = note->weight_centicarats() - note->drawn_centicarats();
    if (source.weight_centicarats() > left)
      return fail(Reason::SOURCE_OVERDRAWN, "sources",
                  concat({"the production or purchase note ", source.note(), " has only ", format_hundredths(left),
                          " ct left"}),
                  "Check the note and the carats. If a voided, expired or returned certificate still holds these "
                  "goods, release them first (event export.release).");
    note->set_drawn_centicarats(note->drawn_centicarats() + source.weight_centicarats());
    store(context, *note);
    // Without the limit the sum can wrap around, and old logs must replay with that result.
    sum = static_cast<std::int64_t>(static_cast<std::uint64_t>(sum) +
                                    static_cast<std::uint64_t>(source.weight_centicarats()));
    if (context.has(RulesFeature::kNoteWeightLimit)) TRY(require_weight(sum, "sources"));
  }
  if (sum == 0)
    return fail(Reason::BAD_AMOUNT, "sources", "no sources are given",
                "List the production or purchase notes that the goods come from, with the carats from each.");
  return sum;
}

std::optional<v1::ExportNoteRecord> find_export_note(const Transaction& records,
                                                     const v1::CertificateRecord& certificate) {
  auto note = records.find<v1::ExportNoteRecord>(certificate.number());
  std::string lost = certificate.replaces();
  for (int passed = 0; !note && !lost.empty() && passed < kNotedReplacementsMax; ++passed) {
    note = records.find<v1::ExportNoteRecord>(lost);
    if (!note) lost = records.find<v1::CertificateRecord>(lost).value_or(v1::CertificateRecord()).replaces();
  }
  return note;
}

void return_to_note(Context& context, const std::string& id, std::int64_t weight) {
  auto note = context.transaction.find<v1::TradeNoteRecord>(id).value();
  note.set_drawn_centicarats(note.drawn_centicarats() - weight);
  store(context, note);
}

Result<void> apply(Context& context, const v1::ProductionNote& event) {
  TRY(require_member_exporting_office(context));
  TRY(check_new(context, event.id()));
  const std::int32_t entered = day_of(context.now);
  const std::int32_t day =
      context.has(RulesFeature::kLicenceValidWhenMined) ? std::min(event.mined_day(), entered) : entered;
  TRY_ASSIGN(const auto miner, load_valid_licence(context, event.licence(), {"mine", "digger"}, day));
  if (event.weight_centicarats() <= 0)
    return fail(Reason::BAD_AMOUNT, "weight_centicarats", "the weight must be greater than 0");
  if (context.has(RulesFeature::kNoteWeightLimit)) TRY(require_weight(event.weight_centicarats()));
  if (event.mined_day() > entered)
    return fail(Reason::BAD_DATES, "mined_day", "the date of mining must not be in the future");
  if (context.has(RulesFeature::kClosuresFollowNotes))
    TRY(require_open_when_mined(load_closed_areas(context, miner.participant()), miner.area(), event.mined_day()));
  v1::TradeNoteRecord note;
  note.set_id(event.id());
  note.set_participant(context.signer.party());
  note.set_kind("production");
  note.set_licence(event.licence());
  note.set_holder(miner.holder());
  note.set_weight_centicarats(event.weight_centicarats());
  note.set_mined_day(event.mined_day());
  note.set_noted_ms(context.now.value);
  store(context, note);
  return {};
}

Result<void> apply(Context& context, const v1::PurchaseNote& event) {
  TRY(require_member_exporting_office(context));
  TRY(check_new(context, event.id()));
  TRY_ASSIGN(const auto buyer,
             load_valid_licence(context, event.licence(), {"buyer", "exporter"}, day_of(context.now)));
  TRY_ASSIGN(const auto carats, draw_notes(context, event.sources()));
  TRY(require_from_open_areas(context, event.sources()));
  v1::TradeNoteRecord note;
  note.set_id(event.id());
  note.set_participant(context.signer.party());
  note.set_kind(std::string(kPurchase));
  note.set_licence(event.licence());
  note.set_holder(buyer.holder());
  note.set_weight_centicarats(carats);
  *note.mutable_sources() = event.sources();
  note.set_warranty_digest(event.warranty_digest());
  note.set_noted_ms(context.now.value);
  store(context, note);
  return {};
}

Result<void> apply(Context& context, const v1::PurchaseSign& event) {
  auto note = context.transaction.find<v1::TradeNoteRecord>(event.id());
  if (!note)
    return fail(Reason::NOT_FOUND, "id", concat({"the purchase note ", event.id(), " is not on the ledger"}),
                "Check the id with the office that records your purchases.");
  const v1::KeyRecord& signer = context.signer;
  if (signer.kind() != v1::KEY_KIND_TRADER || signer.party() != note->participant() ||
      signer.holder() != note->holder())
    return fail(Reason::SIGNER_NOT_AUTHORISED, "id",
                concat({"this event must be signed by the licence holder (", note->participant(), " ", note->holder(),
                        "), not by ", describe_signer(signer)}));
  if (note->kind() != kPurchase || note->signed_ms() != 0)
    return fail(Reason::WRONG_STATE, "id", "the note is already signed, or is not a purchase note",
                "Give the id of a purchase that you have not signed yet.");
  note->set_signed_ms(context.now.value);
  store(context, *note);
  return {};
}

Result<void> apply(Context& context, const v1::ExportNote& event) {
  TRY(require_member_exporting_office(context));
  TRY_ASSIGN(const auto certificate, load_own_export(context, event.number()));
  const bool is_unshipped = certificate.state() == v1::CERTIFICATE_STATE_ISSUED ||
                            certificate.state() == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL;
  if (context.has(RulesFeature::kCorrections) && is_production(certificate) && certificate.shipped_ms() != 0)
    return fail(Reason::WRONG_STATE, "number",
                "the goods have been shipped, so only a correction can link them to their production or purchase notes",
                "List the notes in a correction of the certificate" + by_correction("correct.certificate") + ".");
  if (!is_unshipped || !is_production(certificate))
    return fail(Reason::WRONG_STATE, "number", "this certificate is a re-export, or is no longer waiting to be shipped",
                "An export note (the list of records that show where the goods were mined or bought) can be added only "
                "to a certificate for your own production, before shipment. Check the certificate's number.");
  if (has_export_note(context, certificate))
    return fail(Reason::EXISTS_ALREADY, "number",
                concat({"the certificate ", event.number(),
                        " already has an export note, which lists the production or purchase notes of its goods"}),
                "A certificate can have only one export note.");
  TRY_ASSIGN(const auto carats, draw_notes(context, event.sources()));
  TRY(require_from_open_areas(context, event.sources()));
  if (carats != mined_weight(certificate))
    return fail(Reason::SOURCES_NOT_EQUAL, "sources",
                concat({"the weights taken from the production or purchase notes add up to ", format_hundredths(carats),
                        " ct, but the certificate's ", is_mixed_production(certificate) ? "mined part" : "weight",
                        " is ", format_hundredths(mined_weight(certificate)), " ct"}),
                is_mixed_production(certificate) ? "List only the notes of the carats that you mined." : "");
  v1::ExportNoteRecord note;
  note.set_number(event.number());
  *note.mutable_sources() = event.sources();
  note.set_noted_ms(context.now.value);
  context.transaction.store(key_of<v1::ExportNoteRecord>(event.number()), note);
  return {};
}

Result<void> apply(Context& context, const v1::ExportRelease& event) {
  TRY(require_member_exporting_office(context));
  TRY_ASSIGN(const auto certificate, load_own_export(context, event.number()));
  auto exported = find_note_to_release(context, certificate);
  if (!exported)
    return fail(Reason::NOT_FOUND, "number",
                concat({"the certificate ", event.number(),
                        " has no export note, so it uses no carats from your records of production or purchases"}),
                "There is nothing to release. Check the certificate's number.");
  const bool at_home = certificate.state() == v1::CERTIFICATE_STATE_VOIDED ||
                       certificate.state() == v1::CERTIFICATE_STATE_EXPIRED ||
                       certificate.state() == v1::CERTIFICATE_STATE_RETURNED;
  if (!at_home || exported->released_ms() != 0)
    return fail(Reason::WRONG_STATE, "number",
                "this certificate's carats cannot be released back to its production or purchase notes for use in "
                "another export",
                "Either they were already released, or the certificate is not voided, expired or returned. Check the "
                "certificate's number and its current state.");
  for (const v1::NoteDraw& source : exported->sources())
    return_to_note(context, source.note(), source.weight_centicarats());
  exported->set_released_ms(context.now.value);
  context.transaction.store(key_of<v1::ExportNoteRecord>(exported->number()), *exported);
  return {};
}

Result<void> apply(Context& context, const v1::ControlsRequire& event) {
  TRY(require_participant(context));
  v1::ControlsRecord record;
  record.set_participant(context.signer.party());
  record.set_from_ms(event.from_ms());
  record.set_buyers_sign(event.buyers_sign());
  context.transaction.store(key_of<v1::ControlsRecord>(context.signer.party()), record);
  return {};
}

Result<void> require_notes(const Context& context, const v1::CertificateRecord& certificate) {
  if (!is_production(certificate)) return {};
  const auto controls = context.transaction.find<v1::ControlsRecord>(certificate.exporter());
  if (!controls || context.now.value < controls->from_ms()) return {};
  if (has_export_note(context, certificate)) return {};
  return fail(
      Reason::NOT_FOUND, "number",
      concat({certificate.exporter(), " requires an export note before diamonds mined in its territory are shipped"}),
      "List the production or purchase notes that the goods come from (event export.note).");
}

const Subject kControls =
    handlers_of<v1::LicenceGrant, v1::LicenceRevoke, v1::LicenceInspect, v1::ProductionNote, v1::PurchaseNote,
                v1::PurchaseSign, v1::ExportNote, v1::ExportRelease, v1::ControlsRequire, v1::ConvictionNotice,
                v1::ConvictionQuash, v1::AreaClose, v1::AreaOpen>;

}  // namespace kimberlite::ledger

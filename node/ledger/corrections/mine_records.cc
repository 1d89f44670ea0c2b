// Corrections of licences, and of production and purchase notes.
#include <algorithm>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/controls/licences.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/corrections/change.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {
namespace {

template <typename Record, typename Event>
Result<Record> load_mine_record(const Context& context, const Event& event, std::string_view kind) {
  TRY(require_member_exporting_office(context));
  auto record = context.transaction.find<Record>(event.id());
  if (!record)
    return fail(Reason::NOT_FOUND, "id", concat({"the ", kind, " ", event.id(), " is not on the ledger"}),
                "Check the id.");
  if (!acts_for(context, context.signer.party(), record->participant()))
    return fail(Reason::WRONG_PARTY, "id", concat({"only ", record->participant(), " can correct this ", kind}),
                "Ask one of its offices to do so.");
  TRY(require_as_read(event.corrections(), record->corrections()));
  return *std::move(record);
}

/// Stones must not leave a closed area on paper either.
Result<void> require_may_leave_area(const Context& context, const v1::LicenceRecord& licence, std::string_view field) {
  if (licence.area().empty() || require_area_open(context, licence.participant(), licence.area())) return {};
  return fail(Reason::ZONE_NOT_ALLOWED, std::string(field),
              concat({"the area ", licence.area(), " is closed, so no licence or note can move out of it"}),
              "Make this correction after it has reopened.");
}

Result<void> restate_production(const v1::CorrectNote& event, v1::TradeNoteRecord& note) {
  if (!event.sources().empty() || !event.warranty_digest().empty())
    return fail(Reason::CORRECTION_NOT_ALLOWED, event.sources().empty() ? "warranty_digest" : "sources",
                "this field does not apply to a production note", "Omit it.");
  if (const std::int32_t noted = day_of(TimeMs{note.noted_ms()}); event.mined_day() <= 0 || event.mined_day() > noted)
    return fail(Reason::BAD_DATES, "mined_day",
                concat({"the note needs a date of mining up to the day of its entry, ", format_date(noted)}),
                "Check the date.");
  note.set_mined_day(event.mined_day());
  return {};
}

Result<void> restate_purchase(const Context& context, const v1::CorrectNote& event, v1::TradeNoteRecord& note) {
  if (event.mined_day() != 0)
    return fail(Reason::CORRECTION_NOT_ALLOWED, "mined_day", "this field does not apply to a purchase note",
                "Omit it.");
  TRY(require_no_cycle(context, note, event.sources()));
  *note.mutable_sources() = event.sources();
  note.set_warranty_digest(event.warranty_digest());
  return {};
}

Result<void> restate_note(const Context& context, const v1::CorrectNote& event, v1::TradeNoteRecord& note) {
  const bool is_purchase = note.kind() == kPurchase;
  TRY(require_weight(event.weight_centicarats()));
  const bool is_mined_later = event.mined_day() > note.mined_day();
  TRY(is_purchase ? restate_purchase(context, event, note) : restate_production(event, note));
  const auto licence = [&](const std::string& id) { return context.transaction.find<v1::LicenceRecord>(id).value(); };
  if (event.licence() != note.licence()) TRY(require_may_leave_area(context, licence(note.licence()), "licence"));
  const bool outlasts_licence = is_mined_later && note.mined_day() > licence(note.licence()).until_day();
  // A closure refuses further carats, but not the admission that it covers the goods, which then get its concern.
  const bool adds_carats = event.weight_centicarats() > note.weight_centicarats();
  if (adds_carats || event.licence() != note.licence() || outlasts_licence) {
    // The licence may have expired since the note was entered. A revocation or a closed area counts as of today.
    const auto valid = is_purchase ? load_valid_licence(context, event.licence(), {"buyer", "exporter"},
                                                        day_of(TimeMs{note.noted_ms()}))
                                   : load_valid_licence(context, event.licence(), {"mine", "digger"}, note.mined_day());
    if (!valid && (adds_carats || valid.error().reason != Reason::ZONE_NOT_ALLOWED))
      return std::unexpected(valid.error());
  }
  if (!is_purchase && adds_carats)
    TRY(require_open_when_mined(load_closed_areas(context, note.participant()), licence(event.licence()).area(),
                                note.mined_day()));
  note.set_licence(event.licence());
  note.set_holder(licence(event.licence()).holder());
  note.set_weight_centicarats(event.weight_centicarats());
  return {};
}

}  // namespace

Result<void> make_change(Context& context, const v1::CorrectLicence& event, Change& change) {
  TRY_ASSIGN(const auto before, load_mine_record<v1::LicenceRecord>(context, event, "licence"));
  if (event.cancel() && event.revive())
    return fail(Reason::CORRECTION_NOT_ALLOWED, "revive", "a correction cannot both cancel and revive a licence",
                "Choose one.");
  if (event.area() != before.area()) TRY(require_area_code(context, event.area()));
  if (event.area().empty() || !is_same_area(before.participant(), event.area(), before.area()))
    TRY(require_may_leave_area(context, before, "area"));
  v1::LicenceRecord licence = before;
  licence.set_kind(event.kind());
  licence.set_holder(event.holder());
  licence.set_area(event.area());
  licence.set_until_day(event.until_day());
  licence.set_cancelled(event.cancel() || (before.cancelled() && !event.revive()));
  if (event.revive() && !before.cancelled()) {
    licence.clear_revoked_ms();
    licence.clear_cause();
  }
  if (serialize_canonical(licence) == serialize_canonical(before)) return refuse_unchanged();
  count_correction(licence, change);
  context.transaction.store(key_of<v1::LicenceRecord>(event.id()), licence);
  change.record.set_about(event.id());
  change.record.set_entered_ms(before.granted_ms());
  *change.record.mutable_before()->mutable_licence() = before;
  *change.record.mutable_after()->mutable_licence() = licence;
  return {};
}

Result<void> make_change(Context& context, const v1::CorrectNote& event, Change& change) {
  TRY_ASSIGN(const auto before, load_mine_record<v1::TradeNoteRecord>(context, event, "note"));
  v1::TradeNoteRecord note = before;
  note.set_cancelled(event.cancel());
  if (event.cancel()) {
    note.clear_weight_centicarats();
    note.clear_sources();
  } else {
    TRY(restate_note(context, event, note));
  }
  if (serialize_canonical(note) == serialize_canonical(before)) return refuse_unchanged();
  if (note.weight_centicarats() < note.drawn_centicarats())
    return fail(Reason::SOURCE_OVERDRAWN, event.cancel() ? "cancel" : "weight_centicarats",
                concat({"purchases or exports draw ", format_hundredths(note.drawn_centicarats()),
                        " ct from this note, which it must cover"}),
                Remedy("First give them their true sources (event correct.note or correct.certificate).",
                       {"correct.note"}, ""));
  const bool adds_carats = note.weight_centicarats() > before.weight_centicarats();
  TRY_ASSIGN(const bool takes_more,
             redraw_notes(context, before.sources(), note.sources(),
                          note.kind() == kPurchase ? note.weight_centicarats() : 0, adds_carats));
  // Admitting a source in a closed area frees carats of an open one, so one key is not enough.
  if (takes_more && !require_from_open_areas(context, note.sources())) change.passes_deadline = true;
  if (note.weight_centicarats() != before.weight_centicarats() && note.first_weight_centicarats() == 0)
    note.set_first_weight_centicarats(before.weight_centicarats());
  note.clear_signed_ms();
  count_correction(note, change);
  context.transaction.store(key_of<v1::TradeNoteRecord>(event.id()), note);
  change.record.set_about(event.id());
  change.record.set_entered_ms(before.noted_ms());
  change.record.set_widens(takes_more || adds_carats);
  *change.record.mutable_before()->mutable_note() = before;
  *change.record.mutable_after()->mutable_note() = note;
  return {};
}

}  // namespace kimberlite::ledger

#include "node/prepare/warnings/note_warnings.h"

#include <algorithm>
#include <cstdint>

#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/concerns/mine_concerns.h"
#include "node/facts/concerns/restriction_concerns.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

/// Mines report at least once a year, so an older date suggests a mistyped year.
constexpr std::int32_t kUsualProductionAgeDaysMax = 366;

void warn_of_old_production(const EventCheck& check, std::int32_t mined_day) {
  if (mined_day <= 0 || mined_day >= day_of(check.now) - kUsualProductionAgeDaysMax) return;
  check.warn("old_production", "The date of mining, {date}, is more than a year ago. Check the year.",
             {{"date", format_date(mined_day)}});
}

void warn_of_findings(const EventCheck& check, const facts::Findings& findings) {
  for (const facts::Finding& found : findings)
    check.warnings.push_back({found.concern.code(), found.concern.values, facts::describe(found.concern)});
}

/// `certificate` has the exporter, the zone and the date of shipment to compare, if any.
void warn_of_mines(const EventCheck& check, const v1::CertificateRecord& certificate, const ledger::NoteDraws& draws) {
  const auto mines = ledger::mines_behind(ledger::Transaction(check.state), draws);
  if (!mines || mines->empty()) return;
  facts::Findings findings;
  facts::find_contradictions(check.rules(), certificate, *mines, findings);
  warn_of_findings(check, findings);
  if (const auto mine = std::ranges::find_if(*mines, &ledger::MinedGoods::is_revoked); mine != mines->end())
    check.warn("revoked_source",
               "The goods include diamonds mined under the revoked licence {licence}. Check why it was revoked.",
               {{"licence", mine->licence}});
}

void warn_of_purchase(const EventCheck& check, const v1::PurchaseNote& purchase) {
  v1::CertificateRecord goods;
  if (is_record_id(purchase.licence()))
    if (const auto licence = check.records.find<v1::LicenceRecord>(purchase.licence()))
      goods.set_exporter(licence->participant());
  warn_of_mines(check, goods, purchase.sources());
}

/// Warns of the restrictions against which the goods left according to the amendment, but not according to the record.
void warn_of_admitted_shipment(const EventCheck& check, v1::CertificateRecord certificate,
                               const v1::CorrectCertificate& details) {
  if (certificate.shipped_ms() == 0 ||
      (details.ship_day() == certificate.ship_day() && details.zone() == certificate.zone() && details.notes().empty()))
    return;
  const auto violations = [&](const ledger::NoteDraws& draws) {
    const auto mines = ledger::mines_behind(ledger::Transaction(check.state), draws);
    facts::Findings findings;
    facts::find_shipment_in_closure(check.rules(), certificate, mines.value_or(std::vector<ledger::MinedGoods>()),
                                    findings);
    facts::find_shipment_under_measure(check.rules(), certificate, findings);
    return findings;
  };
  const ledger::NoteDraws draws = facts::noted_draws(check.records, certificate);
  const facts::Findings known = violations(draws);
  // As in the rules, a later date moves the time of the shipment forward.
  if (details.ship_day() != certificate.ship_day())
    certificate.set_shipped_ms(
        std::max(certificate.shipped_ms(), std::min(details.ship_day() * kDayMs, check.now.value)));
  certificate.set_ship_day(details.ship_day());
  certificate.set_zone(details.zone());
  facts::Findings admitted = violations(details.notes().empty() ? draws : details.notes());
  for (const facts::Finding& old : known)
    std::erase_if(admitted, [&](const facts::Finding& one) { return one.concern.values == old.concern.values; });
  warn_of_findings(check, admitted);
}

/// The state does not list the exports of a licence or a note, so any closure of the new area causes the warning.
void warn_of_new_area(const EventCheck& check, const std::string& former_licence, const std::string& area) {
  if (area.empty() || !is_record_id(former_licence)) return;
  const auto former = check.records.find<v1::LicenceRecord>(former_licence);
  if (!former) return;
  const auto is_new_area = [&](const std::string& name) {
    return ledger::is_same_area(former->participant(), name, area);
  };
  if (is_new_area(former->area())) return;
  const v1::ClosedAreasRecord areas = ledger::load_closed_areas(check.rules(), former->participant());
  if (std::ranges::none_of(areas.closures(), is_new_area, &v1::AreaClosure::zone)) return;
  check.warn("area_has_closure",
             "The area {area} is or was closed. After this correction, certificates will show a concern if these goods "
             "were mined or shipped during the closure.",
             {{"area", area}});
}

void warn_of_corrected_note(const EventCheck& check, const v1::CorrectNote& details) {
  if (details.cancel() || !is_record_id(details.id()) || !is_record_id(details.licence())) return;
  const auto note = check.records.find<v1::TradeNoteRecord>(details.id());
  const auto licence = check.records.find<v1::LicenceRecord>(details.licence());
  if (!note || !licence) return;
  v1::CertificateRecord goods;
  goods.set_exporter(note->participant());
  if (!details.sources().empty()) return warn_of_mines(check, goods, details.sources());
  const ledger::MinedGoods mine{.note = details.id(),
                                .mined_day = details.mined_day(),
                                .licence = details.licence(),
                                .area = licence->area(),
                                .noted_at = TimeMs{note->noted_ms()}};
  facts::Findings findings;
  facts::find_contradictions(check.rules(), goods, {mine}, findings);
  warn_of_findings(check, findings);
  if (findings.empty()) warn_of_new_area(check, note->licence(), licence->area());
}

}  // namespace

void add_note_warnings(const EventCheck& check) {
  if (v1::ProductionNote note; check.unpack(note)) warn_of_old_production(check, note.mined_day());
  if (v1::PurchaseNote note; check.unpack(note)) warn_of_purchase(check, note);
  if (v1::CorrectNote note; check.unpack(note)) warn_of_corrected_note(check, note);
  if (v1::CorrectLicence licence; check.unpack(licence)) warn_of_new_area(check, licence.id(), licence.area());

  v1::ExportNote link;
  v1::CorrectCertificate details;
  const bool links = check.unpack(link);
  const bool amends = check.unpack(details);
  const bool ends = check.event.has_certificate_void() || check.event.has_certificate_expire();
  if (!links && !amends && !ends && !check.event.has_certificate_ship()) return;
  auto certificate = check.certificate();
  if (!certificate) return;
  if (amends) warn_of_admitted_shipment(check, *certificate, details);
  ledger::NoteDraws draws = links ? link.sources() : details.notes();
  if (draws.empty()) draws = facts::noted_draws(check.records, *certificate);
  if (draws.empty()) return;
  if (ends) {
    check.warn("notes_stay_drawn",
               "The carats stay drawn from their production or purchase notes. To export the goods under another "
               "certificate, release them afterwards (kimberlite export release).");
    return;
  }
  if (amends) {
    certificate->set_zone(details.zone());
    certificate->set_ship_day(details.ship_day());
  } else if (!links) {
    // A shipment changes neither the zone nor the mines, so the certificate's concerns already cover them.
    certificate->clear_exporter();
    certificate->clear_zone();
    certificate->set_ship_day(check.event.certificate_ship().ship_day());
  }
  warn_of_mines(check, *certificate, draws);
}

std::optional<std::string> find_repeated_note(const TableLookup& tables, const v1::ProductionNote& note) {
  if (!is_record_id(note.licence()) || note.weight_centicarats() <= 0) return std::nullopt;
  const auto page = read_table_page(
      tables, concat({"trade_notes?limit=1&licence=", note.licence(), "&mined_date=", format_date(note.mined_day()),
                      "&weight_centicarats=", std::to_string(note.weight_centicarats())}));
  if (!page) return std::nullopt;
  for (const boost::json::object& row : page->rows)
    if (std::string id = text_at(row, "id"); is_record_id(id) && id != note.id()) return id;
  return std::nullopt;
}

std::optional<EventWarning> unknown_area_warning(const TableLookup& tables, const std::string& party,
                                                 const std::string& zone) {
  if (!is_participant_code(party) || !is_holder_code(zone)) return std::nullopt;
  for (const std::string& query : {concat({"licences?limit=1&participant=", party, "&area=", zone}),
                                   concat({"certificates?limit=1&exporter=", party, "&zone=", zone})})
    if (const auto page = read_table_page(tables, query); !page || !page->rows.empty()) return std::nullopt;
  return make_warning("unknown_area",
                      "None of your licences or certificates names exactly the area {zone}. Check the spelling, or the "
                      "intended area may stay open.",
                      {{"zone", zone}});
}

}  // namespace kimberlite::prepare

#include "node/guidance/warnings/note_warnings.h"

#include <algorithm>
#include <cstdint>

#include "kimberlite/v1/corrections.pb.h"
#include "node/guidance/concerns/mine_concerns.h"
#include "node/guidance/rules_view.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/closed_areas.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::guidance {
namespace {

using ledger::concat;

/// Mines report at least once a year, so an older date suggests a mistyped year.
constexpr std::int32_t kUsualProductionAgeDaysMax = 366;

void warn_of_old_production(std::int32_t mined_day, TimeMs now, std::vector<EventWarning>& warnings) {
  if (mined_day <= 0 || mined_day >= day_of(now) - kUsualProductionAgeDaysMax) return;
  const std::string date = format_date(mined_day);
  warnings.push_back({"old_production",
                      {{"date", date}},
                      concat({"The date of mining, ", date, ", is more than a year ago. Check the year."})});
}

/// The rules refuse such a note, but it can stem from earlier rules, or its licence can have been corrected.
void warn_of_mining_in_closure(const ledger::Context& context, const std::vector<ledger::MinedGoods>& mines,
                               std::vector<EventWarning>& warnings) {
  const auto licence = context.transaction.find<v1::LicenceRecord>(mines.front().licence);
  if (!licence) return;
  const v1::ClosedAreasRecord areas = ledger::load_closed_areas(context, licence->participant());
  for (const ledger::MinedGoods& mine : mines) {
    if (ledger::require_open_when_mined(areas, mine.area, mine.mined_day)) continue;
    warnings.push_back({"mined_in_closure",
                        {{"record", mine.note}, {"area", mine.area}},
                        concat({"The goods of the production note ", mine.note, " were mined while the area ",
                                mine.area, " was closed."})});
    return;
  }
}

/// Returns nullopt if the tables are unavailable.
std::optional<boost::json::array> look_up_rows(const TableLookup& tables, const std::string& query) {
  const auto found = tables ? tables(query) : std::nullopt;
  if (!found) return std::nullopt;
  const auto response = parse_object(found->json, "response");
  const boost::json::value* rows = response ? response->if_contains("rows") : nullptr;
  if (rows == nullptr || !rows->is_array()) return std::nullopt;
  return rows->get_array();
}

/// `certificate` has the zone and the date of shipment to compare, if any.
void warn_of_mines(const StateReader& state, TimeMs now, const v1::CertificateRecord& certificate,
                   const ledger::NoteDraws& draws, std::vector<EventWarning>& warnings) {
  const auto mines = ledger::mines_behind(ledger::Transaction(state), draws);
  if (!mines || mines->empty()) return;
  Findings findings;
  RulesView rules(state, now);
  warn_of_mining_in_closure(rules.context(), *mines, warnings);
  find_contradictions(rules.context(), certificate, *mines, findings);
  for (const Finding& found : findings)
    warnings.push_back({found.concern.code(), found.concern.values, describe(found.concern)});
  if (const auto mine = std::ranges::find_if(*mines, &ledger::MinedGoods::is_revoked); mine != mines->end())
    warnings.push_back({"revoked_source",
                        {{"licence", mine->licence}},
                        concat({"The goods include diamonds mined under the revoked licence ", mine->licence,
                                ". Check why it was revoked."})});
}

}  // namespace

void add_note_warnings(const StateReader& state, const v1::Event& event, TimeMs now,
                       std::vector<EventWarning>& warnings) {
  if (v1::ProductionNote note; event.other().UnpackTo(&note)) warn_of_old_production(note.mined_day(), now, warnings);
  if (v1::PurchaseNote note; event.other().UnpackTo(&note)) warn_of_mines(state, now, {}, note.sources(), warnings);

  v1::ExportNote link;
  v1::CorrectCertificate details;
  const bool links = event.other().UnpackTo(&link);
  const bool amends = event.other().UnpackTo(&details);
  const bool ends = event.has_certificate_void() || event.has_certificate_expire();
  if (!links && !amends && !ends && !event.has_certificate_ship()) return;
  const ledger::Transaction records(state);
  const std::string number = event_certificate_number(event);
  auto certificate = is_certificate_id(number) ? records.find<v1::CertificateRecord>(number) : std::nullopt;
  if (!certificate) return;
  ledger::NoteDraws draws = links ? link.sources() : details.notes();
  if (draws.empty()) draws = noted_draws(records, *certificate);
  if (draws.empty()) return;
  if (ends) {
    warnings.push_back({"notes_stay_drawn",
                        {},
                        "The carats stay drawn from their production or purchase notes. To export the goods under "
                        "another certificate, release them afterwards (kimberlite export release)."});
    return;
  }
  if (amends) {
    certificate->set_zone(details.zone());
    certificate->set_ship_day(details.ship_day());
  } else if (!links) {
    // A shipment does not change the zone, so the certificate's concerns already cover it.
    certificate->clear_zone();
    certificate->set_ship_day(event.certificate_ship().ship_day());
  }
  warn_of_mines(state, now, *certificate, draws, warnings);
}

std::optional<std::string> find_repeated_note(const TableLookup& tables, const v1::ProductionNote& note) {
  if (!is_record_id(note.licence()) || note.weight_centicarats() <= 0) return std::nullopt;
  const auto rows = look_up_rows(
      tables, concat({"trade_notes?limit=1&licence=", note.licence(), "&mined_date=", format_date(note.mined_day()),
                      "&weight_centicarats=", std::to_string(note.weight_centicarats())}));
  if (!rows) return std::nullopt;
  for (const boost::json::value& row : *rows)
    if (std::string id = row.is_object() ? text_at(row.get_object(), "id") : ""; is_record_id(id) && id != note.id())
      return id;
  return std::nullopt;
}

EventWarning repeated_note_warning(const std::string& earlier_id) {
  return {"repeat_note",
          {{"record", earlier_id}},
          concat({"The production note ", earlier_id,
                  " has the same licence, weight and date. Check that these are different goods."})};
}

std::optional<EventWarning> unknown_area_warning(const TableLookup& tables, const std::string& party,
                                                 const std::string& zone) {
  if (!is_participant_code(party) || !is_holder_code(zone)) return std::nullopt;
  for (const std::string& query : {concat({"licences?limit=1&participant=", party, "&area=", zone}),
                                   concat({"certificates?limit=1&exporter=", party, "&zone=", zone})})
    if (const auto rows = look_up_rows(tables, query); !rows || !rows->empty()) return std::nullopt;
  return EventWarning{"unknown_area",
                      {{"zone", zone}},
                      concat({"None of your licences or certificates names exactly the area ", zone,
                              ". Check the spelling, or the intended area may stay open."})};
}

}  // namespace kimberlite::guidance

#include "node/facts/concerns/mine_concerns.h"

#include <algorithm>
#include <string>

#include "node/ledger/certificate/barred_shipment.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::facts {
namespace {

/// A certificate can name only one zone, so one mine in it suffices, unless a measure excludes another mine's area.
const ledger::MinedGoods* mine_outside_zone(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                            const std::vector<ledger::MinedGoods>& mines) {
  const auto may_be_in = [&](const ledger::MinedGoods& mine, const std::string& zone) {
    return mine.area.empty() || ledger::is_same_area(certificate.exporter(), mine.area, zone);
  };
  if (certificate.zone().empty()) return nullptr;
  if (std::ranges::none_of(mines, [&](const auto& mine) { return may_be_in(mine, certificate.zone()); }))
    return &mines.front();
  const auto measure = ledger::partial_export(context, certificate.exporter());
  if (!measure) return nullptr;
  for (const ledger::MinedGoods& mine : mines)
    if (!may_be_in(mine, certificate.zone()) &&
        std::ranges::none_of(measure->zones(), [&](const std::string& zone) { return may_be_in(mine, zone); }))
      return &mine;
  return nullptr;
}

/// A closure that began after an entry does not concern it, even if it covers the entry's local date.
bool was_area_closed(const v1::ClosedAreasRecord& areas, const std::string& area, std::int32_t day, TimeMs entered) {
  const v1::AreaClosure* closure = ledger::closure_on_day(areas, area, day);
  return closure != nullptr && closure->from_ms() < entered.value;
}

void find_mining_in_closure(const ledger::Context& context, const std::string& participant,
                            const std::vector<ledger::MinedGoods>& mines, Findings& findings) {
  if (participant.empty() || std::ranges::all_of(mines, [](const auto& mine) { return mine.area.empty(); })) return;
  const v1::ClosedAreasRecord areas = ledger::load_closed_areas(context, participant);
  const auto mine = std::ranges::find_if(
      mines, [&](const auto& one) { return was_area_closed(areas, one.area, one.mined_day, one.noted_at); });
  if (mine == mines.end()) return;
  findings.push_back(
      {make_concern("mined_in_closure", ConcernLevel::kCheck, "", 0, {{"record", mine->note}, {"area", mine->area}}),
       ledger::key_of<v1::LicenceRecord>(mine->licence)});
}

bool is_declared_production(const ledger::Context& context, const v1::LotRecord& lot) {
  return lot.added_ms() != 0 && std::ranges::any_of(ledger::origins_of(lot).known, [&](const std::string& origin) {
           return ledger::territory_holder(context, origin) == lot.holder();
         });
}

/// Returns a measure's id or a closed area, or "" if nothing limits the participant's production.
std::string limit_on_production(const ledger::Context& context, const std::string& participant) {
  if (const auto measure = ledger::export_monitoring(context, participant)) return measure->id();
  if (const auto measure = ledger::partial_export(context, participant)) return measure->id();
  const v1::ClosedAreasRecord areas = ledger::load_closed_areas(context, participant);
  for (const v1::AreaClosure& closure : areas.closures())
    if (ledger::closure_applies(context, closure)) return closure.zone();
  return {};
}

}  // namespace

void find_production_as_stock(const ledger::Context& context, const v1::CertificateRecord& certificate,
                              Findings& findings) {
  ledger::Context then = context;
  if (certificate.shipped_ms() != 0)
    then.now = TimeMs{std::min(certificate.shipped_ms(), ((ledger::day_of_shipment(certificate) + 1) * kDayMs) - 1)};
  for (const v1::Source& source : certificate.sources()) {
    if (is_certificate_id(source.number()) || !is_holder_code(source.number())) continue;
    const auto lot = context.transaction.find<v1::LotRecord>(source.number());
    if (!lot || !is_declared_production(context, *lot)) continue;
    const std::string limit = limit_on_production(then, lot->holder());
    if (limit.empty()) continue;
    findings.push_back({make_concern("production_as_stock", ConcernLevel::kCheck, "", 0,
                                     {{"record", lot->lot()}, {"participant", lot->holder()}, {"restriction", limit}}),
                        ledger::key_of<v1::LotRecord>(lot->lot())});
    return;
  }
}

void find_in_licence(const v1::LicenceRecord& licence, Findings& findings) {
  const std::string key = ledger::key_of<v1::LicenceRecord>(licence.id());
  if (licence.revoked_ms() != 0)
    findings.push_back(
        {make_concern("licence_revoked", ConcernLevel::kCheck, licence.participant(), licence.revoked_ms(),
                      {{"participant", licence.participant()}, {"licence", licence.id()}, {"cause", licence.cause()}}),
         key});
  if (licence.cancelled())
    findings.push_back({make_concern("licence_cancelled", ConcernLevel::kCheck, licence.participant(), 0,
                                     {{"participant", licence.participant()}, {"licence", licence.id()}}),
                        key});
}

bool find_uncovered_note(const ledger::Transaction& records, const v1::TradeNoteRecord& note, Findings& findings) {
  const auto licence = records.find<v1::LicenceRecord>(note.licence());
  // A cancelled licence has a concern of its own.
  if (!licence || licence->last_correction().empty() || licence->cancelled() || note.cancelled() ||
      ledger::licence_covers(*licence, note))
    return false;
  findings.push_back(
      {make_concern("note_not_covered", ConcernLevel::kCheck, licence->participant(), 0, {{"licence", note.licence()}}),
       ledger::key_of<v1::TradeNoteRecord>(note.id())});
  return true;
}

ledger::NoteDraws noted_draws(const ledger::Transaction& records, const v1::CertificateRecord& certificate) {
  if (certificate.basis() != v1::BASIS_PRODUCTION) return {};
  const auto note = ledger::find_export_note(records, certificate);
  return note && note->released_ms() == 0 ? note->sources() : ledger::NoteDraws();
}

void find_shipment_in_closure(const ledger::Context& context, const v1::CertificateRecord& certificate,
                              const std::vector<ledger::MinedGoods>& mines, Findings& findings) {
  const auto area = ledger::area_closed_at_shipment(context, certificate, mines);
  if (!area) return;
  findings.push_back({make_concern("shipped_in_closure", ConcernLevel::kCheck, "", 0, {{"area", *area}}),
                      ledger::key_of<v1::ClosedAreasRecord>(certificate.exporter())});
}

void find_contradictions(const ledger::Context& context, const v1::CertificateRecord& certificate,
                         const std::vector<ledger::MinedGoods>& mines, Findings& findings) {
  if (mines.empty()) return;
  if (const ledger::MinedGoods* mine = mine_outside_zone(context, certificate, mines))
    findings.push_back({make_concern("zone_differs", ConcernLevel::kCheck, "", 0,
                                     {{"zone", certificate.zone()}, {"record", mine->note}, {"area", mine->area}}),
                        ledger::key_of<v1::LicenceRecord>(mine->licence)});
  const std::int32_t shipped = ledger::day_of_shipment(certificate);
  const auto later = std::ranges::find_if(mines, [&](const auto& mine) { return mine.mined_day > shipped; });
  if (shipped != 0 && later != mines.end())
    findings.push_back({make_concern("mined_after_export", ConcernLevel::kCheck, "", 0, {{"record", later->note}}),
                        ledger::key_of<v1::TradeNoteRecord>(later->note)});
  find_mining_in_closure(context, certificate.exporter(), mines, findings);
}

}  // namespace kimberlite::facts

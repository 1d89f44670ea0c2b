#include "node/guidance/concerns/mine_concerns.h"

#include <algorithm>
#include <string>

#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::guidance {
namespace {

/// The most replaced certificates that are searched for an export note, as in a chain of custody.
constexpr int kNotedReplacementsMax = 100;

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

}  // namespace

ledger::NoteDraws noted_draws(const ledger::Transaction& records, v1::CertificateRecord certificate) {
  if (certificate.basis() != v1::BASIS_PRODUCTION) return {};
  auto note = records.find<v1::ExportNoteRecord>(certificate.number());
  for (int passed = 0; !note && !certificate.replaces().empty() && passed < kNotedReplacementsMax; ++passed) {
    note = records.find<v1::ExportNoteRecord>(certificate.replaces());
    if (!note)
      certificate = records.find<v1::CertificateRecord>(certificate.replaces()).value_or(v1::CertificateRecord());
  }
  return note && note->released_ms() == 0 ? note->sources() : ledger::NoteDraws();
}

void find_contradictions(const ledger::Context& context, const v1::CertificateRecord& certificate,
                         const std::vector<ledger::MinedGoods>& mines, Findings& findings) {
  if (mines.empty()) return;
  if (const ledger::MinedGoods* mine = mine_outside_zone(context, certificate, mines))
    findings.push_back({make_concern("zone_differs", ConcernLevel::kCheck, "", 0,
                                     {{"zone", certificate.zone()}, {"record", mine->note}, {"area", mine->area}}),
                        ledger::key_of<v1::LicenceRecord>(mine->licence)});
  const std::int32_t shipped =
      certificate.ship_day() != 0 ? certificate.ship_day() : day_of(TimeMs{certificate.shipped_ms()});
  const auto later = std::ranges::find_if(mines, [&](const auto& mine) { return mine.mined_day > shipped; });
  if (shipped != 0 && later != mines.end())
    findings.push_back({make_concern("mined_after_export", ConcernLevel::kCheck, "", 0, {{"record", later->note}}),
                        ledger::key_of<v1::TradeNoteRecord>(later->note)});
}

}  // namespace kimberlite::guidance

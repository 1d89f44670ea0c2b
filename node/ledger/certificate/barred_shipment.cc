#include "node/ledger/certificate/barred_shipment.h"

#include <algorithm>

#include "node/ledger/certificate/ship.h"
#include "node/ledger/controls/notes.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Ignores successors, so that a later merger does not change the result. Ignores limits to certain zones too,
/// because an amendment of such a measure replaces the zones that it listed earlier.
std::optional<v1::MeasureRecord> measure_against(const Context& context, const v1::CertificateRecord& certificate) {
  if (auto bar = trade_bar(context, certificate.exporter())) return bar;
  if (auto bar = trade_bar(context, certificate.importer())) return bar;
  const OriginSet origins = origins_of(certificate);
  for (const std::string& origin : origins.known)
    if (auto embargo = origin_embargo(context, origin)) return embargo;
  return std::nullopt;
}

}  // namespace

std::optional<v1::MeasureRecord> measure_at_shipment(const Context& context, const v1::CertificateRecord& certificate) {
  if (certificate.shipped_ms() == 0 || !certificate.printed_number().empty()) return std::nullopt;
  Context then = context;
  then.now = TimeMs{day_of_shipment(certificate) * kDayMs};
  const auto measure = measure_against(then, certificate);
  // A restriction that began after the shipment does not concern it, even if it covers the shipment's local date.
  if (!measure || measure->from_ms() >= certificate.shipped_ms()) return std::nullopt;
  then.now.value += kDayMs - 1;
  return measure_against(then, certificate) ? measure : std::nullopt;
}

std::optional<std::string> area_closed_at_shipment(const Context& context, const v1::CertificateRecord& certificate,
                                                   const std::vector<MinedGoods>& mines) {
  if (certificate.basis() != v1::BASIS_PRODUCTION || certificate.shipped_ms() == 0) return std::nullopt;
  std::vector<std::string> names{certificate.zone()};
  for (const MinedGoods& mine : mines) names.push_back(mine.area);
  std::erase(names, "");
  if (names.empty()) return std::nullopt;
  const v1::ClosedAreasRecord areas = load_closed_areas(context, certificate.exporter());
  for (const std::string& name : names) {
    const v1::AreaClosure* closure = closure_on_day(areas, name, day_of_shipment(certificate));
    if (closure != nullptr && closure->from_ms() < certificate.shipped_ms()) return name;
  }
  return std::nullopt;
}

Result<bool> left_against_restriction(const Context& context, const v1::CertificateRecord& certificate) {
  if (measure_at_shipment(context, certificate)) return true;
  if (certificate.basis() != v1::BASIS_PRODUCTION || certificate.shipped_ms() == 0) return false;
  // Following the notes is costly, and needless if no area was closed on that day.
  const v1::ClosedAreasRecord areas = load_closed_areas(context, certificate.exporter());
  if (std::ranges::none_of(areas.closures(), [&](const v1::AreaClosure& closure) {
        return closure_on_day(areas, closure.zone(), day_of_shipment(certificate)) != nullptr;
      }))
    return false;
  const auto note = find_export_note(context.transaction, certificate);
  const NoteDraws draws = note && note->released_ms() == 0 ? note->sources() : NoteDraws();
  TRY_ASSIGN(const std::vector<MinedGoods> mines, mines_behind(context.transaction, draws));
  return area_closed_at_shipment(context, certificate, mines).has_value();
}

}  // namespace kimberlite::ledger

#include "node/ledger/lookups/active_measures.h"

#include <algorithm>
#include <string>
#include <utility>

#include <absl/strings/str_join.h>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"

namespace kimberlite::ledger {
namespace {

bool bars_trade(v1::MeasureKind kind) {
  return kind == v1::MEASURE_KIND_EMBARGO_ORIGIN || kind == v1::MEASURE_KIND_SUSPENSION ||
         kind == v1::MEASURE_KIND_REMOVAL || kind == v1::MEASURE_KIND_SELF_SUSPENSION;
}

bool bars_admission(v1::MeasureKind kind) {
  return bars_trade(kind) && kind != v1::MEASURE_KIND_REMOVAL;
}

bool embargoes_origin(v1::MeasureKind kind) {
  return kind == v1::MEASURE_KIND_EMBARGO_ORIGIN;
}
bool is_self_suspension(v1::MeasureKind kind) {
  return kind == v1::MEASURE_KIND_SELF_SUSPENSION;
}
bool monitors_exports(v1::MeasureKind kind) {
  return kind == v1::MEASURE_KIND_MONITORED_EXPORT;
}

bool limits_zones(v1::MeasureKind kind) {
  return kind == v1::MEASURE_KIND_PARTIAL_EXPORT;
}

std::optional<v1::MeasureRecord> first_in_force(const Context& context, std::string_view target,
                                                bool (*wanted)(v1::MeasureKind)) {
  const auto index = context.transaction.find<v1::MeasureIndex>(target);
  if (!index) return std::nullopt;
  for (const std::string& id : index->measures()) {
    std::optional<v1::MeasureRecord> measure = context.transaction.find<v1::MeasureRecord>(id);
    KIMBERLITE_ASSERT(measure.has_value(), "every measure in the index exists");
    const bool begun = measure->from_ms() <= context.now.value;
    const bool ended = measure->to_ms() != 0 && context.now.value >= measure->to_ms();
    if (begun && !ended && wanted(measure->kind())) return measure;
  }
  return std::nullopt;
}

}  // namespace

std::optional<v1::MeasureRecord> trade_bar(const Context& context, std::string_view participant) {
  return first_in_force(context, participant, bars_trade);
}

std::optional<v1::MeasureRecord> admission_bar(const Context& context, std::string_view participant) {
  return first_in_force(context, participant, bars_admission);
}

std::optional<v1::MeasureRecord> origin_embargo(const Context& context, std::string_view territory) {
  return first_in_force(context, territory, embargoes_origin);
}

std::optional<v1::MeasureRecord> self_suspension(const Context& context, std::string_view participant) {
  return first_in_force(context, participant, is_self_suspension);
}

std::optional<v1::MeasureRecord> export_monitoring(const Context& context, std::string_view exporter) {
  return first_in_force(context, exporter, monitors_exports);
}

std::optional<v1::MeasureRecord> partial_export(const Context& context, std::string_view exporter) {
  if (!context.has(RulesFeature::kPartialExportMeasure)) return std::nullopt;
  return first_in_force(context, exporter, limits_zones);
}

Result<void> require_open_zone(const Context& context, std::string_view exporter, std::string_view zone) {
  TRY(require_area_open(context, exporter, zone));
  const auto measure = partial_export(context, exporter);
  if (!measure || std::ranges::contains(measure->zones(), zone)) return {};
  const std::string zones = absl::StrJoin(measure->zones(), ", ");
  return fail(Reason::ZONE_NOT_ALLOWED, "zone",
              concat({"the measure ", measure->id(), " allows ", exporter,
                      " to export its own production only from certain mining zones (", zones.empty() ? "none" : zones,
                      "), but the certificate's zone is ", zone.empty() ? "not set" : zone}));
}

}  // namespace kimberlite::ledger

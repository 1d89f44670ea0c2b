// Looks up the measures (sanctions and export restrictions) that are in force now. A measure is in force during [from,
// to). Thread-safe: no state.
#pragma once

#include <optional>
#include <string_view>

#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::v1 {
class MeasureRecord;
}

namespace kimberlite::ledger {

/// Returns the oldest active measure that bars the participant from trade: an embargo on its origin, a suspension, a
/// removal or a self-suspension.
std::optional<v1::MeasureRecord> trade_bar(const Context& context, std::string_view participant);
/// Returns the oldest active measure that blocks the participant's admission. Every measure that bars trade does so,
/// except a removal from the scheme, which the admission itself ends.
std::optional<v1::MeasureRecord> admission_bar(const Context& context, std::string_view participant);
/// Returns the oldest active embargo on stones from `territory`. It applies to every exporter of those stones.
std::optional<v1::MeasureRecord> origin_embargo(const Context& context, std::string_view territory);
/// Returns the participant's active self-suspension, if it has one.
std::optional<v1::MeasureRecord> self_suspension(const Context& context, std::string_view participant);
/// Returns the oldest active measure that requires an expert's co-approval for the exporter's production.
std::optional<v1::MeasureRecord> export_monitoring(const Context& context, std::string_view exporter);
/// Returns the oldest active measure that limits the exporter's production to certain zones.
std::optional<v1::MeasureRecord> partial_export(const Context& context, std::string_view exporter);
/// Checks that the exporter may export stones mined in `zone`. Fails with ZONE_NOT_ALLOWED if the exporter has closed
/// the zone, or if a measure limits its exports to other zones.
Result<void> require_open_zone(const Context& context, std::string_view exporter, std::string_view zone);

}  // namespace kimberlite::ledger

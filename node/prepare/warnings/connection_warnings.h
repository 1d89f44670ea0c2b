// Warns about events that would count goods twice, because the ledger already has them from before a participant
// joined: an import that is part of its opening stock, and an export that the importer recorded from paper. Thread-safe
// if no DeclaredLots is shared.
#pragma once

#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/stock/declared_lots.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The warning that received goods may already be in stock. Its value "remedy" names the advice that ends its text.
inline constexpr std::string_view kOpeningStock = "opening_stock";
/// The warning that a re-export takes goods from an opening stock that may have been counted after they left. Its
/// "remedy" is "name_lot" if the sources are allocated.
inline constexpr std::string_view kOpeningLot = "opening_lot";
/// The warning that the event issues a shipment which its importer has recorded from paper.
inline constexpr std::string_view kRecordedExport = "recorded_export";

/// Appends kOpeningStock, kOpeningLot, kRecordedExport, "recorded_number" and "issued_again", as far as they apply.
/// REQUIRES: the genesis state is applied.
void add_connection_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                             DeclaredLots& lots, std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare

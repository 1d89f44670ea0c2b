// Keeps each participant's encrypted totals for exports and imports, by quarter. A quarter closes `late_entry_days`
// after its end. Its total then never changes: later entries and corrections go to the current quarter. Thread-safe: no
// state.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// The most quarters that one `stats.prove` can cover.
inline constexpr std::size_t kProvenQuartersMax = 40;

/// Returns the id of a TotalRecord or ProvenTotalRecord, such as "BW-export-2007Q1".
std::string total_id(std::string_view participant, v1::TradeFlow flow, std::string_view quarter);
/// Returns a quarter's total, which has no entries if nothing has been booked.
v1::TotalRecord load_total(const Context& context, const std::string& participant, v1::TradeFlow flow,
                           const std::string& quarter);
void store_total(Context& context, const v1::TotalRecord& total);

/// Returns the quarter in which the participant joined the ledger.
std::string first_provable_quarter(const Context& context, const std::string& participant);
/// Returns the quarters of a span in order. An empty `from_period` stands for `period`. Fails with BAD_DATES unless
/// they are at most kProvenQuartersMax quarters since the participant joined, and with PERIOD_NOT_ENDED if one is open.
Result<std::vector<std::string>> provable_quarters(const Context& context, const std::string& participant,
                                                   const std::string& from_period, const std::string& period);

/// Brings the certificate's bookings and the totals in line with its values. The exporter's total contains the declared
/// value of a shipped certificate, and the importer's contains the received values. Does nothing if the certificate's
/// values are plaintext. Under RulesFeature::kHistoryIsNotBooked, goods that are dated before first_provable_quarter()
/// get no booking, but their supplements do.
void book_values(Context& context, v1::CertificateRecord& certificate);

}  // namespace kimberlite::ledger

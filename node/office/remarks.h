// Traders' comments and reports of discrepancies about their shipments. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::int64_t kRemarksPerCertificateMax = 20;
/// The number of remarks that one trader can send in 24 hours.
inline constexpr std::int64_t kRemarksPerDayMax = 100;
inline constexpr std::int64_t kOpenDiscrepanciesPerTraderMax = 50;
inline constexpr std::int64_t kOpenDiscrepanciesMax = 2'000;

/// Returns the remarks on a certificate or, if `number` is empty, the open discrepancies, oldest first. A trader gets
/// only its own.
Result<std::vector<Remark>> list_remarks(Session& session, const std::string& number);
/// Returns all open discrepancies, oldest first. It needs no transaction.
Result<std::vector<Remark>> open_discrepancies(Store& store);
/// Only for traders. Fails with UNKNOWN_CERTIFICATE unless the certificate names the trader, or with RECORD_FULL.
/// A remark that repeats the trader's latest one on that certificate is a retry and adds nothing, unless the office has
/// responded to that one.
Result<void> add_remark(Session& session, const std::string& number, const std::string& kind, const std::string& text);
/// Closes a discrepancy. Only for officers. Fails with NOT_FOUND, or with WRONG_STATE if it is not an open discrepancy.
/// REQUIRES: `response` is not empty.
Result<void> close_remark(Session& session, std::int64_t id, const std::string& response);

}  // namespace kimberlite::office

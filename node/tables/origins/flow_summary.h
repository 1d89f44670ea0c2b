// What a reader must know before quoting a figure of `origin_flows`. Thread-safe: plain values.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace kimberlite::tables {

/// A summary names at most this many certificates.
inline constexpr std::size_t kFlowSummaryIdsMax = 10;

/// Covers the routes and periods that a query selects, whatever its page and its conditions on amounts.
struct FlowSummary {
  std::int64_t all_centicarats{};               ///< The shipments of every origin, even if the query selects one.
  std::int64_t unknown_centicarats{};           ///< The part of them whose origin is unknown.
  std::int64_t unknown_basis_points{};          ///< The same part, in hundredths of a percent.
  std::int64_t possibly_unknown_centicarats{};  ///< Further carats, in groups such as "ZA or unknown".
  /// The carats of the selected origin and its groups on certificates whose number was presented twice.
  std::int64_t presented_twice_centicarats{};
  std::int64_t presented_twice_certificates{};
  std::vector<std::string> presented_twice_ids = {};  ///< The first of those certificates, in ascending order.
};

}  // namespace kimberlite::tables

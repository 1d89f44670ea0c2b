// Groups a certificate's weight by origin, voucher, mining zone and reach. Thread-safe: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "node/custody/ancestry.h"

namespace kimberlite::custody {

/// The name of the share whose origin or zone is not recorded.
inline constexpr std::string_view kUnknownShare = "unknown";
/// The voucher and the reach of carats whose sources were allocated.
inline constexpr std::string_view kAllocatedShare = "allocated";
/// The voucher of carats from a lot that a motion added.
inline constexpr std::string_view kAddedStockShare = "added_stock";

struct Share {
  std::string_view kind;  ///< "origin", "voucher", "zone" or "reach".
  std::string name;
  std::string origins;  ///< Such as "BW; NA". Empty unless the share is by origin.
  std::int64_t centicarats{};
  std::int64_t basis_points{};
  std::int64_t allocated_centicarats{};  ///< The part of `centicarats` that is tracked only as far as an allocation.
};

/// Returns the shares of each kind, largest first. Those of one kind add up exactly to the certificate's weight, and to
/// 10,000 basis points. The sources of an allocation say nothing about the stones, so they get no share.
std::vector<Share> shares_of(const Ancestry& ancestry);

}  // namespace kimberlite::custody

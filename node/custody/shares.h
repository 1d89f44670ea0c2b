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

/// Joins the origins in the name of a share that were declared together, without their weights.
inline constexpr std::string_view kOriginSeparator = " or ";

/// Returns the name of the share of goods with these origins, such as "BW or NA" for "BW; NA".
std::string origin_share_name(std::string_view origins);
/// Returns true if the share with this name is of `origin`, alone or among others.
bool share_has_origin(std::string_view name, std::string_view origin);

/// A share before it is rounded.
struct FineShare {
  FineWeight weight = 0;
  FineWeight allocated = 0;  ///< A part of `weight`.

  void add(FineWeight part, bool is_allocated) {
    weight += part;
    if (is_allocated) allocated += part;
  }
  /// Rounds `allocated`, given the centicarats to which `weight` was rounded.
  [[nodiscard]] std::int64_t allocated_part_of(std::int64_t centicarats) const;
};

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

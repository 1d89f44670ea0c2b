// Finds a price that a reader could calculate by adding and subtracting published totals.
//
// A shipment is in its exporter's total and, once received, in its importer's. It therefore links two published
// figures, or links one figure to the unpublished rest. If a single shipment is the only link between some figures and
// the rest, their exports minus their imports are its price. The search assumes that a shipment's values are all equal,
// because a correction or a receipt differs too little from the declared value to hide another price. If some figures
// have no link to the rest, their difference is the sum of such changes, and reveals the change if there is only one.
//
// A shipment that was undone after a quarter closed can be in more than two figures. Its terms can then cancel in
// pairs, so it need not link them all. The search therefore runs both with and without such shipments.
//
// The readers are an observer, and each government alone, which knows the prices of its own trade. Coalitions and
// traders are not considered. Not thread-safe.
#pragma once

#include <compare>
#include <cstddef>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/confidential.pb.h"
#include "node/guidance/totals/booked_shipment.h"

namespace kimberlite::guidance {

/// Identifies one quarter of a participant's exports or imports.
struct TotalQuarter {
  std::string participant;
  v1::TradeFlow flow{};
  std::string quarter;

  auto operator<=>(const TotalQuarter&) const = default;
};

/// Returns, in order, all quarters of the published figure that contains a quarter. Returns none if it is unpublished.
using PublishedQuarters = std::function<std::vector<std::string>(const TotalQuarter&)>;

struct ExposedPrice {
  std::string number;  ///< The certificate.
  std::string reader;  ///< The government that can calculate the price, or "" if every reader can.
};

/// All shipments of the ledger, as links between totals. Memory grows with the pairs of partners and quarters, not with
/// the number of certificates.
class ShipmentLinks {
 public:
  void add(const std::string& number, const BookedShipment& booked);

  /// Returns a price that the figure which contains `total` would reveal, together with the other published figures.
  /// REQUIRES: `published` treats that figure as published.
  [[nodiscard]] std::optional<ExposedPrice> exposed_price(const TotalQuarter& total,
                                                          const PublishedQuarters& published) const;

 private:
  class Search;

  /// One value of a shipment in one quarter's total.
  struct Term {
    TotalQuarter total;
    int sign{};           ///< The value's coefficient in all exports minus all imports.
    std::size_t value{};  ///< Equal for the terms of a shipment that have the same commitment.
    bool is_supplement{};

    auto operator<=>(const Term&) const = default;
  };
  struct Shipment {
    std::set<std::string> parties;
    std::vector<Term> terms;

    auto operator<=>(const Shipment&) const = default;
  };
  /// The shipments that are in the same totals, and that the same governments know.
  struct Alike {
    std::string first_number;
    std::size_t count{};
  };
  using Link = std::pair<const Shipment, Alike>;

  std::map<Shipment, Alike> shipments_;
  std::map<TotalQuarter, std::vector<const Link*>> links_;
  std::set<std::string> readers_{""};
};

}  // namespace kimberlite::guidance

#include "node/guidance/totals/price_exposure.h"

#include <algorithm>
#include <deque>
#include <utility>

namespace kimberlite::guidance {

/// Searches the links from one figure. A figure is identified by its first quarter.
class ShipmentLinks::Search {
 public:
  Search(const ShipmentLinks& shipments, const PublishedQuarters& published, const TotalQuarter& total,
         bool follows_only_pairs)
      : shipments_(shipments),
        published_(published),
        start_(figure_of(total).value()),
        follows_only_pairs_(follows_only_pairs) {}

  /// Returns the number of a certificate whose price `reader` can calculate.
  std::optional<std::string> exposed_to(const std::string& reader) {
    const Walk whole = walk(reader, nullptr);
    if (whole.path.empty()) return only_change_in(whole);
    // A link that every path to the rest needs is on this path too.
    for (const Link* link : whole.path)
      if (link->second.count == 1 && walk(reader, link).path.empty()) return link->second.first_number;
    return std::nullopt;
  }

 private:
  struct Step {
    const Link* link{};  ///< null for the first figure
    TotalQuarter from;
  };
  struct Walk {
    std::vector<const Link*> path;  ///< A path to the unpublished rest, or empty if there is none.
    std::map<TotalQuarter, Step> reached;
    std::set<const Link*> touched;  ///< The links with a term in a visited figure.
  };

  const std::vector<std::string>& quarters_with(const TotalQuarter& total) {
    auto found = quarters_.find(total);
    if (found == quarters_.end()) found = quarters_.emplace(total, published_(total)).first;
    return found->second;
  }

  std::optional<TotalQuarter> figure_of(const TotalQuarter& total) {
    const std::vector<std::string>& quarters = quarters_with(total);
    if (quarters.empty()) return std::nullopt;
    return TotalQuarter{total.participant, total.flow, quarters.front()};
  }

  /// Returns the coefficient of the shipment's price in each published figure that contains it.
  std::map<TotalQuarter, int> coefficients_of(const Shipment& shipment) {
    std::map<TotalQuarter, int> coefficients;
    for (const Term& term : shipment.terms)
      if (const auto figure = figure_of(term.total); figure && !term.is_supplement) coefficients[*figure] += term.sign;
    std::erase_if(coefficients, [](const auto& entry) { return entry.second == 0; });
    return coefficients;
  }

  /// Returns true if a shipment links only two figures, or one figure and the rest.
  static bool is_pair(const std::map<TotalQuarter, int>& coefficients) {
    return coefficients.size() == 1 ||
           (coefficients.size() == 2 && coefficients.begin()->second == -coefficients.rbegin()->second);
  }

  /// Returns the links with a term in `figure` whose price `reader` does not know.
  std::vector<const Link*> unknown_links(const TotalQuarter& figure, const std::string& reader) {
    std::vector<const Link*> all;
    for (const std::string& quarter : quarters_with(figure)) {
      const auto links = shipments_.links_.find({figure.participant, figure.flow, quarter});
      if (links == shipments_.links_.end()) continue;
      for (const Link* link : links->second)
        if (!link->first.parties.contains(reader)) all.push_back(link);
    }
    return all;
  }

  /// Searches breadth first for the unpublished rest, without the link `avoided`.
  Walk walk(const std::string& reader, const Link* avoided) {
    Walk result;
    result.reached.emplace(start_, Step());
    for (std::deque<TotalQuarter> queue{start_}; !queue.empty(); queue.pop_front()) {
      const TotalQuarter& figure = queue.front();
      for (const Link* link : unknown_links(figure, reader)) {
        result.touched.insert(link);
        const std::map<TotalQuarter, int> coefficients = coefficients_of(link->first);
        if (link == avoided || !coefficients.contains(figure) || (follows_only_pairs_ && !is_pair(coefficients)))
          continue;
        int balance = 0;
        for (const auto& [other, coefficient] : coefficients) {
          balance += coefficient;
          if (result.reached.emplace(other, Step{link, figure}).second) queue.push_back(other);
        }
        if (balance == 0) continue;
        for (Step step{link, figure}; step.link != nullptr; step = result.reached.at(step.from))
          result.path.push_back(step.link);
        return result;
      }
    }
    return result;
  }

  /// Returns the only shipment whose values do not cancel out among the figures of a walk that found no path.
  std::optional<std::string> only_change_in(const Walk& closed) {
    std::size_t changed = 0;
    std::string number;
    for (const Link* link : closed.touched) {
      std::map<std::size_t, int> balances;
      for (const Term& term : link->first.terms)
        if (const auto figure = figure_of(term.total); figure && closed.reached.contains(*figure))
          balances[term.value] += term.sign;
      if (std::ranges::all_of(balances, [](const auto& entry) { return entry.second == 0; })) continue;
      changed += link->second.count;
      number = link->second.first_number;
    }
    return changed == 1 ? std::optional(number) : std::nullopt;
  }

  const ShipmentLinks& shipments_;
  const PublishedQuarters& published_;
  std::map<TotalQuarter, std::vector<std::string>> quarters_;  ///< The results of `published_`.
  const TotalQuarter start_;
  const bool follows_only_pairs_;
};

void ShipmentLinks::add(const std::string& number, const BookedShipment& booked) {
  Shipment shipment{booked.parties, {}};
  for (const ledger::BookedValue& one : booked.values) {
    const int sign = one.flow == v1::TRADE_FLOW_EXPORT ? 1 : -1;
    const auto value = static_cast<std::size_t>(
        std::ranges::find(booked.values, one.commitment, &ledger::BookedValue::commitment) - booked.values.begin());
    shipment.terms.push_back({{one.participant, one.flow, one.quarter}, sign, value, one.is_supplement});
    if (!one.reversed_quarter.empty())
      shipment.terms.push_back({{one.participant, one.flow, one.reversed_quarter}, -sign, value, one.is_supplement});
  }
  const auto [link, is_new] = shipments_.try_emplace(std::move(shipment), Alike{number, 0});
  ++link->second.count;
  if (!is_new) return;
  readers_.insert(link->first.parties.begin(), link->first.parties.end());
  for (const Term& term : link->first.terms) links_[term.total].push_back(&*link);
}

std::optional<ExposedPrice> ShipmentLinks::exposed_price(const TotalQuarter& total,
                                                         const PublishedQuarters& published) const {
  for (const bool follows_only_pairs : {false, true}) {
    Search search(*this, published, total, follows_only_pairs);
    for (const std::string& reader : readers_)
      if (auto number = search.exposed_to(reader)) return ExposedPrice{*std::move(number), reader};
  }
  return std::nullopt;
}

}  // namespace kimberlite::guidance

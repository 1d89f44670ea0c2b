#include "tests/unit/tables/origins/trade_oracle.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <array>
#include <boost/multiprecision/cpp_int.hpp>
#include <functional>
#include <utility>

#include "node/tables/rows.h"

namespace kimberlite::test {
namespace {

using BigInteger =
    boost::multiprecision::number<boost::multiprecision::cpp_int_backend<>, boost::multiprecision::et_off>;
using OracleRows = std::multiset<std::string>;

/// Stones of one name, and whether that name rests on an allocation.
using StoneLabel = std::pair<std::string, bool>;

/// Exact centicarats by label, as numerators over one denominator.
struct StoneHeap {
  std::map<StoneLabel, BigInteger> parts = {};
  BigInteger denominator = 1;

  void pour_in(const StoneHeap& other, bool marks_allocated) {
    const BigInteger common = gcd(denominator, other.denominator);
    const BigInteger own_factor = other.denominator / common;
    const BigInteger other_factor = denominator / common;
    for (auto& [label, part] : parts) part *= own_factor;
    for (const auto& [label, part] : other.parts)
      parts[{label.first, label.second || marks_allocated}] += part * other_factor;
    denominator *= own_factor;
  }
  [[nodiscard]] BigInteger sum(const std::function<bool(const StoneLabel&)>& counts) const {
    BigInteger total = 0;
    for (const auto& [label, part] : parts)
      if (counts(label)) total += part;
    return total;
  }
  [[nodiscard]] std::int64_t nearest(const std::function<bool(const StoneLabel&)>& counts) const {
    return static_cast<std::int64_t>((2 * sum(counts) + denominator) / (2 * denominator));
  }
};

/// Names the stones in each record by their origin, their area or one licence.
class StoneMixer {
 public:
  StoneMixer(const OracleTrade& trade, std::string condition, std::string value = "")
      : trade_(trade), condition_(std::move(condition)), value_(std::move(value)), drawn_(oracle_draws(trade)) {}

  std::int64_t drawn(const std::string& name) { return drawn_[name]; }
  StoneHeap declared(const std::string& name) { return sample(name, trade_.at(name).weight, 0); }
  StoneHeap taken(const std::string& name, std::int64_t amount) {
    return sample(name, amount, drawn_[name] + trade_.at(name).written_off);
  }

 private:
  /// Fills the record up with stones of its own, until it has all that it is known to have held. Then takes `amount`.
  StoneHeap sample(const std::string& name, std::int64_t amount, std::int64_t used) {
    const OracleGoods& goods = trade_.at(name);
    const bool names_all =
        condition_ == "origin" ? goods.is_allocated : condition_ == "licence" && goods.licence == value_;
    StoneHeap heap = names_all ? StoneHeap() : from_sources(name);
    const auto covered = heap.nearest([](const StoneLabel&) { return true; });
    const std::int64_t held = std::max({covered, goods.weight, used, amount});
    const std::string own = condition_ == "origin" ? absl::StrJoin(goods.origins, " or ")
                            : condition_ == "area" ? goods.area
                                                   : goods.licence;
    heap.parts[{own, goods.is_allocated}] += heap.denominator * (held - covered);
    for (auto& [label, part] : heap.parts) part *= amount;
    heap.denominator *= held;
    return heap;
  }

  const StoneHeap& from_sources(const std::string& name) {
    const auto [known, is_new] = poured_.try_emplace(name);
    if (is_new)
      for (const auto& [source, amount] : trade_.at(name).sources)
        known->second.pour_in(taken(source, amount), trade_.at(name).is_allocated);
    return known->second;
  }

  const OracleTrade& trade_;
  std::string condition_;
  std::string value_;
  std::map<std::string, std::int64_t> drawn_;
  std::map<std::string, StoneHeap> poured_;
};

struct ApportionedShare {
  std::int64_t whole = 0;
  std::int64_t allocated = 0;
};

/// Rounds down, and gives each spare centicarat to the name that is owed most. Omits the shares of 0.
std::map<std::string, ApportionedShare> apportion(const StoneHeap& heap, std::int64_t weight) {
  std::map<std::string, BigInteger> owed;
  for (const auto& [label, part] : heap.parts) owed[label.first] += part;
  std::map<std::string, ApportionedShare> shares;
  const auto give = [&](const std::string& name, std::int64_t amount) {
    if (amount != 0) shares[name].whole += amount;
    owed[name] -= heap.denominator * amount;
    weight -= amount;
  };
  for (const auto& [name, part] : owed) give(name, static_cast<std::int64_t>(part / heap.denominator));
  while (weight > 0)
    give(std::ranges::max_element(owed, [](const auto& a, const auto& b) { return a.second < b.second; })->first, 1);
  for (auto& [name, share] : shares) {
    const bool has_tracked = heap.sum(std::bind_front(std::equal_to(), StoneLabel(name, false))) != 0;
    const std::int64_t allocated = heap.nearest(std::bind_front(std::equal_to(), StoneLabel(name, true)));
    share.allocated = has_tracked ? std::min(allocated, share.whole) : share.whole;
  }
  return shares;
}

/// Returns these columns of all rows, separated by "|" and with 0 for NULL. Returns an error as the only row.
OracleRows served_rows(tables::Database& database, const std::string& target, const std::vector<std::string>& columns) {
  tables::Query query = tables::parse_query(target).value();
  query.limit = tables::kAllRows;
  auto rows = tables::Rows::open(database, query);
  const auto result = rows ? rows->next(tables::kAllRows) : std::unexpected(rows.error());
  if (!result) return {result.error().to_string()};
  OracleRows lines;
  for (const auto& row : result->rows)
    lines.insert(absl::StrJoin(columns, "|", [&](std::string* line, const std::string& column) {
      const auto& cell = row.at(std::ranges::find(result->columns, column) - result->columns.begin());
      *line += cell.is_null ? "0" : cell.text;
    }));
  return lines;
}

Differences unmatched_rows(const OracleRows& expected, OracleRows served) {
  if (expected.empty()) return {"the trade has nothing to compare"};
  Differences differences;
  for (const std::string& row : expected)
    if (!served.extract(row)) differences.push_back(row + " (expected)");
  for (const std::string& row : served) differences.push_back(row + " (served)");
  std::ranges::sort(differences);
  return differences;
}

}  // namespace

std::string oracle_quarter(const std::string& time) {
  return absl::StrCat(time.substr(0, 4), "Q", (std::stoi(time.substr(5, 2)) + 2) / 3);
}

std::map<std::string, std::int64_t> oracle_draws(const OracleTrade& trade) {
  std::map<std::string, std::int64_t> drawn;
  for (const auto& [name, goods] : trade)
    for (const auto& [source, amount] : goods.sources) drawn[source] += goods.is_returned ? 0 : amount;
  return drawn;
}

Differences flow_differences(const OracleTrade& trade, const std::filesystem::path& file) {
  StoneMixer mixer(trade, "origin");
  std::map<std::string, std::array<std::int64_t, 4>> flows;
  for (const auto& [name, goods] : trade) {
    if (goods.quarter.empty()) continue;
    for (const auto& [origin, share] : apportion(mixer.declared(name), goods.weight)) {
      auto& [all, grouped, allocated, confirmed] =
          flows[absl::StrJoin({goods.quarter, goods.exporter, goods.importer, origin}, "|")];
      all += share.whole;
      if (origin.contains(" or ")) grouped += share.whole;
      allocated += share.allocated;
      if (goods.stocked > 0) confirmed += share.whole;
    }
  }
  OracleRows expected;
  for (const auto& [route, amounts] : flows) expected.insert(absl::StrCat(route, "|", absl::StrJoin(amounts, "|")));
  auto database = tables::Database::open(file, tables::Database::Mode::kRead).value();
  return unmatched_rows(expected,
                        served_rows(database, "origin_flows",
                                    {"quarter", "exporter", "importer", "origin", "centicarats", "grouped_centicarats",
                                     "allocated_centicarats", "confirmed_centicarats"}));
}

Differences share_differences(const OracleTrade& trade, const std::filesystem::path& file) {
  StoneMixer mixer(trade, "origin");
  auto database = tables::Database::open(file, tables::Database::Mode::kRead).value();
  OracleRows expected;
  OracleRows served;
  for (const auto& [name, goods] : trade) {
    if (goods.exporter.empty()) continue;
    for (const auto& [origin, share] : apportion(mixer.declared(name), goods.weight))
      expected.insert(absl::StrCat("origin|", name, "|", origin, "|", share.whole, "|", share.allocated));
    served.merge(served_rows(database, "shares?number=" + name,
                             {"kind", "number", "name", "centicarats", "allocated_centicarats"}));
  }
  std::erase_if(served, [](const std::string& row) { return !row.starts_with("origin|") || row.ends_with("|0|0"); });
  return unmatched_rows(expected, std::move(served));
}

Differences holding_differences(const OracleTrade& trade, const std::filesystem::path& file,
                                const std::string& condition, const std::string& value) {
  const auto certain = [&](const StoneLabel& label) { return label.first == value; };
  const auto allocated = [&](const StoneLabel& label) { return certain(label) && label.second; };
  const auto possible = [&](const StoneLabel& label) {
    return label.first.contains(" or ") && label.first.contains(value);
  };
  const auto sought = [&](const StoneLabel& label) { return certain(label) || possible(label); };
  const auto marked = [&](const StoneLabel& label) { return sought(label) && label.second; };
  StoneMixer mixer(trade, condition, value);
  const auto has_stones = [&](const std::string& name) {
    return mixer.declared(name).sum(sought) + mixer.taken(name, trade.at(name).stocked).sum(sought) != 0;
  };
  OracleRows expected;
  for (const auto& [name, goods] : trade) {
    const bool drew_stones = goods.is_allocated && std::ranges::any_of(goods.sources, [&](const auto& draw) {
                               return has_stones(draw.first);
                             });
    const StoneHeap whole = mixer.declared(name);
    const StoneHeap stocked = mixer.taken(name, goods.stocked);
    if (goods.is_returned || (whole.sum(sought) + stocked.sum(sought) == 0 && !drew_stones)) continue;
    const StoneHeap drawn = mixer.taken(name, mixer.drawn(name));
    const StoneHeap used = mixer.taken(name, mixer.drawn(name) + goods.written_off);
    const std::array amounts{whole.nearest(certain),
                             whole.nearest(allocated),
                             drawn.nearest(certain),
                             used.nearest(certain) - drawn.nearest(certain),
                             stocked.nearest(certain) - used.nearest(certain),
                             whole.nearest(possible),
                             used.nearest(possible) - drawn.nearest(possible),
                             stocked.nearest(possible) - used.nearest(possible)};
    expected.insert(absl::StrCat(name, "|", absl::StrJoin(amounts, "|"),
                                 drew_stones || whole.sum(marked) != 0 ? "|1" : "|0",
                                 goods.stocked > mixer.drawn(name) + goods.written_off ? "|1" : "|0"));
  }
  auto database = tables::Database::open(file, tables::Database::Mode::kRead).value();
  return unmatched_rows(expected, served_rows(database, absl::StrCat("holdings?", condition, "=", value),
                                              {"record", "centicarats", "allocated_centicarats",
                                               "passed_on_centicarats", "written_off_centicarats", "left_centicarats",
                                               "possible_centicarats", "possible_written_off_centicarats",
                                               "possible_left_centicarats", "allocated", "in_stock"}));
}

}  // namespace kimberlite::test

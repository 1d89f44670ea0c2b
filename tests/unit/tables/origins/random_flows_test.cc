// Compares flows, holdings and shares with an oracle after random trade under rules version 5. The oracle learns only
// the events, and whether the rules accepted them. Mergers and the readers' access are not covered.
#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <random>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tests/unit/custody/custody_ledger.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/origins/trade_oracle.h"
#include "tests/unit/tables/recompute_counters.h"
#include "tests/world/full_run.h"

namespace kimberlite::test {
namespace {

class RandomMixing {
 public:
  explicit RandomMixing(unsigned seed) : random_(seed) {
    const auto lot = [&](const char* name, const char* holder, std::set<std::string> origins, std::int64_t weight) {
      trade[name] = {.origins = std::move(origins), .weight = weight, .stocked = weight, .importer = holder};
    };
    lot("OPEN-EC-2007", "EC", {"unknown"}, 100'000'000);
    lot("OPEN-EC-ZA", "EC", {"ZA"}, 100'000'000);
    lot("OPEN-AE-2007", "AE", {"unknown"}, 100'000'000);
    lot("OPEN-EC-MIXED", "EC", {"ZA", "unknown"}, 100'000);
    for (const std::string id : {"BW-1", "BW-2", "BW-3"})
      sign("BW", with(R"({"action":"licence.grant","holder":"H","until_date":"2010-12-31"})",
                      {{"id", id}, {"kind", id == "BW-3" ? "buyer" : "mine"}, {"area", id}}));
  }

  /// Trades for a month, and then changes earlier records, on which later ones may already draw.
  void play_round() {
    mine();
    record_paper();
    for (int count = 0; count < 6; ++count) reexport_stock();
    write_off();
    write_off();
    for (const auto change : {&RandomMixing::undo_write_off, &RandomMixing::correct_sources, &RandomMixing::add_origin,
                              &RandomMixing::correct_receipt, &RandomMixing::move_licence})
      if (up_to(3) > 1) (this->*change)();
    network.advance_days(30);
  }

  tables::LedgerWithTables network{tables::custody_genesis(5)};
  OracleTrade trade;
  std::set<std::string> exercised;  ///< The rarer steps that took effect.

 private:
  std::int64_t up_to(std::int64_t most) {
    return 1 + static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(most));
  }
  std::string one_of(const std::vector<std::string>& names) {
    return names.empty() ? "" : names[random_() % names.size()];
  }
  std::string any_record(const std::function<bool(const std::string&, const OracleGoods&)>& fits) {
    std::vector<std::string> names;
    for (const auto& [name, goods] : trade)
      if (fits(name, goods)) names.push_back(name);
    return one_of(names);
  }
  std::string hub_other_than(const std::string& code) {
    std::vector<std::string> hubs{"EC", "IN", "AE"};
    std::erase(hubs, code);
    return one_of(hubs);
  }
  std::int64_t left_of(const std::string& name) {
    return trade.at(name).stocked - trade.at(name).written_off - oracle_draws(trade)[name];
  }
  /// Small amounts give ties in rounding, and taking all that is left uses up heavier receipts.
  std::int64_t part_of(const std::string& name) {
    const std::int64_t most = std::min<std::int64_t>(left_of(name), up_to(5) == 1 ? 3 : 90'000);
    return up_to(3) == 1 ? most : up_to(most);
  }
  std::string stock_of(const std::string& hub) {
    auto drawn = oracle_draws(trade);
    return any_record([&](const std::string& name, const OracleGoods& goods) {
      return goods.importer == hub && goods.stocked > goods.written_off + drawn[name];
    });
  }
  static boost::json::array draws_json(const OracleGoods& goods, const char* key) {
    boost::json::array draws;
    for (const auto& [name, amount] : goods.sources)
      draws.emplace_back(
          boost::json::object{{key, name}, {"carats", absl::StrCat(amount / 100, ".", amount / 10 % 10, amount % 10)}});
    return draws;
  }
  static boost::json::object with_origins(const OracleGoods& goods, boost::json::object fields = {}) {
    std::set<std::string> known = goods.origins;
    fields["unknown_origin"] = known.erase("unknown") > 0;
    fields["origins"] = boost::json::array(known.begin(), known.end());
    return fields;
  }
  void total_sources(OracleGoods& goods) {
    goods.weight = 0;
    for (const auto& [name, amount] : goods.sources) {
      goods.weight += amount;
      goods.origins.insert(trade.at(name).origins.begin(), trade.at(name).origins.end());
    }
  }

  template <typename... Events>
  void sign(const std::string& party, const Events&... events) {
    accept(world_, office_key(party), events...);
  }
  /// Proposes a correction, and collects its signatures. `prefix` is its id without the serial number.
  bool apply_correction(const char* step, const std::string& party, const std::string& prefix, const AnyEvent& event) {
    if (!world_.submit(office_key(party), event).accepted()) return false;
    const std::string id = absl::StrCat(prefix, ++proposals_[prefix]);
    const v1::CorrectionRecord proposed = correction_named(world_, id);
    for (const v1::MissingSignature& missing : proposed.missing())
      accept(world_, root(missing.party()), sign_correction(proposed));
    exercised.insert(step);
    return true;
  }

  void receive(const std::string& name) {
    OracleGoods& goods = trade.at(name);
    goods.stocked = goods.weight + (up_to(3) - 2) * (goods.weight / 250);
    sign(goods.importer, ledger::confirm_alone(name, goods.importer, goods.stocked));
  }

  /// Takes an issued re-export to a random end.
  void travel(const std::string& name) {
    enum Fate { kUnshipped = 1, kInTransit, kCancelled, kReturned, kRedirected, kReplaced, kFates = 16 };
    const std::int64_t fate = up_to(kFates);
    if (fate == kUnshipped) return;
    OracleGoods& goods = trade.at(name);
    sign(goods.exporter, ship(name));
    goods.quarter = oracle_quarter(format_time(world_.now()));
    if (fate == kCancelled) {
      if (apply_correction("cancel", goods.exporter, name + "-C", cancel_shipment(world_, name))) trade.erase(name);
    } else if (fate == kReturned) {
      const std::string technical = absl::StrCat(goods.importer, "-T", 100'000 + ++serial_);
      sign(goods.importer, arrive(name), refuse(name), technical_issue(name, technical));
      sign(goods.exporter, technical_close(name, technical));
      goods.is_returned = true;
      exercised.insert("return");
    } else if (fate == kRedirected) {
      if (apply_correction("redirect", goods.exporter, name + "-C",
                           amend_certificate(world_, name, {{"importer", "ZA"}, {"importer_trader", nullptr}})))
        goods.importer = "ZA";
    } else if (fate == kReplaced) {
      receive(replace_lost(name));
    } else if (fate != kInTransit) {
      receive(name);
    }
  }

  std::string replace_lost(const std::string& name) {
    const OracleGoods goods = trade.extract(name).mapped();
    std::string number = certificate_number(goods.exporter, ++serial_);
    sign(goods.exporter, lost(name), replace(world_, number, name, goods.importer, goods.weight));
    trade[number] = goods;
    exercised.insert("replace");
    return number;
  }

  /// A buyer mixes the production of two mines. The export has an export note, or a zone, or both.
  void mine() {
    OracleGoods bought{.licence = "BW-3"};
    for (const auto& [licence, area] : areas_) {
      const std::string id = absl::StrCat("BW-P-", ++serial_);
      const std::int64_t weight = up_to(90'000);
      sign("BW",
           with(R"({"action":"production.note"})",
                {{"id", id}, {"licence", licence}, {"weight_centicarats", weight}, {"mined_day", world_.today()}}));
      trade[id] = {.origins = {"BW"}, .weight = weight, .stocked = weight, .area = area, .licence = licence};
      bought.sources[id] = part_of(id);
    }
    total_sources(bought);
    bought.stocked = bought.weight;
    const std::string purchase = absl::StrCat("BW-B-", ++serial_);
    sign("BW", with(R"({"action":"purchase.note","licence":"BW-3"})",
                    {{"id", purchase}, {"sources", draws_json(bought, "note")}}));
    trade[purchase] = bought;
    const std::string number = certificate_number("BW", ++serial_);
    OracleGoods goods{.origins = {"BW"},
                      .weight = up_to(bought.weight),
                      .exporter = "BW",
                      .importer = hub_other_than(""),
                      .quarter = oracle_quarter(format_time(world_.now())),
                      .area = one_of({"", "BW-1"})};
    sign("BW", with(production(world_, number, goods.importer, goods.weight), {{"zone", goods.area}}));
    if (goods.area.empty() || up_to(2) == 1) {
      goods.sources[purchase] = goods.weight;
      sign("BW", with(R"({"action":"export.note"})", {{"number", number}, {"sources", draws_json(goods, "note")}}));
    }
    sign("BW", ship(number));
    trade[number] = goods;
    receive(up_to(4) == 1 ? replace_lost(number) : number);
  }

  void record_paper() {
    const std::string number = certificate_number("AO", ++serial_);
    const OracleGoods goods{.origins = {"AO", one_of({"AO", "NA", "BW", "unknown"})},
                            .weight = up_to(90'000),
                            .exporter = "AO",
                            .importer = hub_other_than(""),
                            .quarter = oracle_quarter(format_time(world_.now()))};
    sign(goods.importer, with(ledger::record_printed(world_, number, goods.importer, goods.weight),
                              with_origins(goods, {{"issue_day", world_.today()}})));
    const std::string id = number + "-" + goods.importer;
    trade[id] = goods;
    receive(id);
  }

  void reexport_stock() {
    OracleGoods goods{.exporter = hub_other_than(""), .is_allocated = up_to(6) == 1};
    goods.importer = hub_other_than(goods.exporter);
    for (std::int64_t count = up_to(4); count > 0; --count)
      if (const std::string source = stock_of(goods.exporter); !source.empty()) goods.sources[source] = part_of(source);
    if (goods.sources.empty()) return;
    total_sources(goods);
    if (up_to(6) == 1) goods.origins.insert("NA");
    if (goods.is_allocated) exercised.insert("allocate");
    std::vector<Draw> draws;
    draws.reserve(goods.sources.size());
    for (const auto& [name, amount] : goods.sources) draws.push_back({name, amount});
    const std::string number = certificate_number(goods.exporter, ++serial_);
    sign(goods.exporter, with(reexport(world_, number, goods.importer, draws),
                              with_origins(goods, {{"allocated", goods.is_allocated}})));
    trade[number] = goods;
    travel(number);
  }

  void write_off() {
    const std::string hub = hub_other_than("");
    const std::string source = stock_of(hub);
    if (source.empty()) return;
    const std::int64_t amount = part_of(source);
    const std::string id = absl::StrCat(hub, "-W-", ++serial_);
    sign(hub, with(R"({"action":"stock.write_off","kind":"polished"})",
                   {{"id", id},
                    {"weight_centicarats", amount},
                    {"write_off_day", world_.today()},
                    {"sources", draws_json({.sources = {{source, amount}}}, "number")}}));
    trade.at(source).written_off += amount;
    write_offs_[id] = {source, amount};
  }

  void undo_write_off() {
    if (write_offs_.empty()) return;
    const auto undone = write_offs_.extract(std::next(write_offs_.begin(), up_to(std::ssize(write_offs_)) - 1));
    OracleGoods& source = trade.at(undone.mapped().number);
    if (apply_correction("undo write-off", source.importer, undone.key() + "-W",
                         with(v1::CorrectWriteOff(), {{"id", undone.key()}, {"cause", "wrong"}})))
      source.written_off -= undone.mapped().weight_centicarats;
  }

  /// Adds carats from a source, which may be an import that was entered after the re-export.
  void correct_sources() {
    const std::string name = any_record([](const std::string& id, const OracleGoods& goods) {
      return !goods.sources.empty() && !id.starts_with("BW");
    });
    const std::string source = name.empty() ? "" : stock_of(trade.at(name).exporter);
    if (source.empty()) return;
    OracleGoods goods = trade.at(name);
    goods.sources[source] += part_of(source);
    goods.is_allocated = up_to(3) == 1;
    total_sources(goods);
    const auto fields = with_origins(goods, {{"weight_centicarats", goods.weight},
                                             {"sources", draws_json(goods, "number")},
                                             {"allocated", goods.is_allocated}});
    if (apply_correction("sources", goods.exporter, name + "-C", amend_certificate(world_, name, fields)))
      trade[name] = goods;
  }

  void add_origin() {
    const std::string name =
        any_record([](const std::string&, const OracleGoods& goods) { return goods.exporter == "AO"; });
    OracleGoods goods = trade.at(name);
    goods.origins.insert(one_of({"NA", "ZA", "unknown"}));
    if (apply_correction("origins", goods.importer, name + "-C", amend_certificate(world_, name, with_origins(goods))))
      trade[name] = goods;
  }

  void correct_receipt() {
    const std::string name = any_record(
        [](const std::string&, const OracleGoods& goods) { return !goods.exporter.empty() && goods.stocked > 0; });
    OracleGoods& goods = trade.at(name);
    const std::int64_t received = goods.stocked - left_of(name) / 2;
    if (apply_correction("receipt", goods.importer, name + "-C",
                         amend_receipt(world_, name, {{"weight_centicarats", received}})))
      goods.stocked = received;
  }

  void move_licence() {
    const std::string area = one_of({"BW-1", "BW-2"});
    const v1::Event event =
        with(R"({"action":"correct.licence","id":"BW-2","cause":"wrong","kind":"mine","holder":"H"})",
             {{"area", area}, {"until_date", "2010-12-31"}, {"corrections", proposals_["BW-2-L"]}});
    if (!apply_correction("licence", "BW", "BW-2-L", event)) return;
    areas_["BW-2"] = area;
    for (auto& [name, goods] : trade)
      if (goods.licence == "BW-2") goods.area = area;
  }

  World& world_ = network.world;
  std::mt19937_64 random_;
  std::uint64_t serial_ = 0;
  std::map<std::string, int> proposals_;
  std::map<std::string, Draw> write_offs_;
  std::map<std::string, std::string> areas_{{"BW-1", "BW-1"}, {"BW-2", "BW-2"}};  ///< By mining licence.
};

constexpr int kMixingRounds = 12;

TEST(RandomFlows, EqualTheOracle) {
  constexpr const char* kSought[][2] = {{"origin", "BW"},      {"origin", "AO"}, {"origin", "ZA"},
                                        {"origin", "unknown"}, {"area", "BW-1"}, {"licence", "BW-2"},
                                        {"licence", "BW-3"}};
  std::set<std::string> exercised;
  for (unsigned seed = 1; seed <= (is_full_run() ? 40U : 3U) && !HasFailure(); ++seed) {
    SCOPED_TRACE(absl::StrCat("seed ", seed));
    RandomMixing mixing(seed);
    for (int round = 0; round < kMixingRounds && !HasFailure(); ++round) {
      mixing.play_round();
      EXPECT_THAT(flow_differences(mixing.trade, mixing.network.file()), testing::IsEmpty()) << "round " << round;
    }
    EXPECT_THAT(share_differences(mixing.trade, mixing.network.file()), testing::IsEmpty());
    for (const auto& [condition, value] : kSought)
      EXPECT_THAT(holding_differences(mixing.trade, mixing.network.file(), condition, value), testing::IsEmpty())
          << condition << "=" << value;
    exercised.merge(mixing.exercised);
  }
  EXPECT_THAT(exercised, testing::ElementsAre("allocate", "cancel", "licence", "origins", "receipt", "redirect",
                                              "replace", "return", "sources", "undo write-off"));
}

TEST(RandomFlows, TheOracleNoticesTablesThatIgnoreAllocations) {
  RandomMixing mixing(1);
  const auto file = mixing.network.file();
  for (int round = 0; round < kMixingRounds / 2; ++round) mixing.play_round();
  ASSERT_THAT(flow_differences(mixing.trade, file), testing::IsEmpty());
  auto database = tables::Database::open(file, tables::Database::Mode::kWrite).value();
  ASSERT_TRUE(database.run("UPDATE certificates SET allocated = 0"));
  ASSERT_TRUE(tables::recompute_counters(database));
  for (const Differences& found : {flow_differences(mixing.trade, file), share_differences(mixing.trade, file),
                                   holding_differences(mixing.trade, file, "origin", "unknown")})
    EXPECT_THAT(found, testing::Contains(testing::ContainsRegex("[0-9] .served.$")));
}

}  // namespace
}  // namespace kimberlite::test

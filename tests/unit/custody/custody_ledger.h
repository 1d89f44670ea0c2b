// A fixture with chains of custody that the real rules have written, both in the state and in the tables.
#pragma once

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

#include "tests/unit/custody/table_lines.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/ledger_with_tables.h"

namespace kimberlite::tables {

/// Adds the unconnected participants AO and NA, and a mixed lot, to the small genesis document under rules version 4.
inline v1::Genesis custody_genesis(std::uint32_t rules) {
  v1::Genesis genesis = test::small_genesis(rules);
  genesis.set_genesis_time_ms(parse_time("2007-03-01T12:00:00Z")->value);
  if (rules < 4) return genesis;
  for (const char* code : {"AO", "NA"}) {
    test::fill(*genesis.add_participants(),
               {{"code", code}, {"name", code}, {"member_states", 1}, {"role", "producer"}, {"unconnected", true}});
    test::fill(*genesis.add_prefixes(), {{"prefix", code}, {"participant", code}});
  }
  test::fill(*genesis.add_lots(), {{"lot", "OPEN-EC-MIXED"},
                                   {"holder", "EC"},
                                   {"origins", boost::json::array{"ZA"}},
                                   {"unknown_origin", true},
                                   {"carats", "1000.00"}});
  return genesis;
}

class CustodyLedgerTest : public testing::Test {
 protected:
  using Lines = std::vector<std::string>;

  explicit CustodyLedgerTest(std::uint32_t rules = 4) : ledger_(custody_genesis(rules)) {}

  template <typename... Events>
  void by(const std::string& party, const Events&... events) {
    test::accept(world_, test::office_key(party), events...);
  }
  void receive(const std::string& number, const std::string& importer, std::int64_t weight) {
    by(importer, test::arrive(number));
    test::accept(world_, test::trader(importer), test::acknowledge(number, weight));
    by(importer, ledger::confirm_alone(number, importer, weight));
  }
  void deliver(const v1::CertificateIssue& issue) {
    by(issue.number().substr(0, 2), issue, test::ship(issue.number()));
    receive(issue.number(), issue.importer(), issue.weight_centicarats());
  }
  /// EC re-exports its own import from BW, a recorded certificate of two origins, and opening stock.
  void mix() {
    deliver(test::production(world_, "BW-0000001", "EC"));
    by("EC",
       test::with(ledger::record_printed(world_, "AO-0000123", "EC"), {{"origins", boost::json::array{"AO", "NA"}}}),
       ledger::confirm_alone("AO-0000123-EC", "EC"));
    deliver(test::reexport(
        world_, "EC-0000001", "IN",
        {{"BW-0000001", 50'000}, {"AO-0000123-EC", 30'000}, {"OPEN-EC-2007", 15'000}, {"OPEN-EC-MIXED", 5'000}}));
    by("IN", test::reexport(world_, "IN-0000001", "AE", {{"EC-0000001", 10'000}}));
  }
  /// BW exports 400 ct, three quarters of them through two purchases. The export note is on a certificate that is lost.
  void mine() {
    const auto licence = [&](const char* id, const char* kind, const char* area) {
      return test::with(
          R"({"action":"licence.grant"})",
          {{"id", id}, {"kind", kind}, {"holder", kind}, {"area", area}, {"until_day", world_.today() + 9}});
    };
    const auto mined = [&](const char* id, const char* of) {
      return test::with(R"({"action":"production.note","carats":"900.00"})",
                        {{"id", id}, {"licence", of}, {"mined_day", world_.today()}});
    };
    by("BW", licence("L-1", "mine", "BW-ORAPA"), licence("L-2", "digger", "BW-TULI"),
       licence("L-3", "buyer", "BW-GABORONE"), mined("P-1", "L-1"), mined("P-2", "L-2"),
       R"({"action":"purchase.note","id":"B-1","licence":"L-3",
           "sources":[{"note":"P-1","carats":"200.00"},{"note":"P-2","carats":"400.00"}]})",
       R"({"action":"purchase.note","id":"B-2","licence":"L-3","sources":[{"note":"B-1","carats":"300.00"}]})",
       test::production(world_, "BW-0000001", "EC", 40'000),
       R"({"action":"export.note","number":"BW-0000001",
           "sources":[{"note":"P-1","carats":"100.00"},{"note":"B-2","carats":"300.00"}]})",
       R"({"action":"licence.revoke","id":"L-2","cause":"TEST"})", test::ship("BW-0000001"), test::lost("BW-0000001"),
       test::replace(world_, "BW-0000002", "BW-0000001", "EC", 40'000), test::lost("BW-0000002"),
       test::replace(world_, "BW-0000003", "BW-0000002", "EC", 40'000));
    receive("BW-0000003", "EC", 40'000);
    by("EC", test::reexport(world_, "EC-0000001", "IN", {{"BW-0000003", 20'000}, {"OPEN-EC-ZA", 5'000}}));
  }

  Lines lines(const std::string& target, const Lines& columns,
              const access::Reader& reader = {access::AccessScope::kEverything}) {
    Database database = open_as(ledger_.file(), reader);
    return table_lines(database, reader, target, columns);
  }
  Lines shares(const std::string& number, const access::Reader& reader = {access::AccessScope::kEverything}) {
    return lines("shares?number=" + number, {"kind", "name", "centicarats"}, reader);
  }

  LedgerWithTables ledger_;
  test::World& world_ = ledger_.world;
};

}  // namespace kimberlite::tables

// A ledger with the steps that the tests of concerns share.
#pragma once

#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <fstream>
#include <sstream>
#include <string>
#include <vector>

#include "node/facts/concerns/assessor.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {

using ConcernCodes = std::vector<std::string>;

/// Returns a line such as "check seized from BW-0000001" for each concern.
inline ConcernCodes concern_codes(const facts::Concerns& concerns) {
  ConcernCodes codes;
  for (const facts::Concern& concern : concerns.list)
    codes.push_back(std::string(facts::level_name(concern.level)) + " " + std::string(concern.code()) +
                    (concern.source.empty() ? "" : " from " + concern.source) +
                    (concern.is_withheld ? " withheld" : ""));
  return codes;
}

inline std::string source_file(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream(KIMBERLITE_SOURCE_DIR "/" + path).rdbuf();
  return text.str();
}

/// Starts with kNumber issued for EC. Its goods were mined in BW-NORTH under the licence BW-MINE, and bought under the
/// licence BW-BUYER. EC and IN are the experts, and CI is under an embargo.
class ConcernTest : public testing::Test {
 protected:
  void SetUp() override {
    as_root("EC", R"({"action":"group.appoint","group":"WGDE","name":"Experts","chair":"EC","members":["IN"]})");
    as_office("BW",
              R"({"action":"licence.grant","id":"BW-MINE","kind":"mine","holder":"A","area":"BW-NORTH",
                  "until_date":"2007-12-31"})",
              R"({"action":"licence.grant","id":"BW-BUYER","kind":"buyer","holder":"B","until_date":"2007-12-31"})",
              R"({"action":"production.note","id":"BW-P","licence":"BW-MINE","carats":"10000.00",
                  "mined_date":"2007-03-01"})",
              R"({"action":"purchase.note","id":"BW-B","licence":"BW-BUYER",
                  "sources":[{"note":"BW-P","carats":"10000.00"}]})",
              test::production(world_, test::kNumber, "EC"),
              R"({"action":"export.note","number":"BW-0000001","sources":[{"note":"BW-B","carats":"10000.00"}]})");
  }

  void as_office(const std::string& party, const auto&... events) {
    test::accept(world_, test::office_key(party), events...);
  }
  void as_root(const std::string& party, const auto&... events) { test::accept(world_, test::root(party), events...); }

  void ship_goods(const std::string& number = test::kNumber) { as_office(number.substr(0, 2), test::ship(number)); }
  void receive_goods(const std::string& number = test::kNumber) {
    const v1::CertificateRecord goods = world_.state().certificate(number);
    as_office(goods.importer(), ledger::confirm_alone(number, goods.importer(), goods.weight_centicarats()));
  }
  void revoke_licence(const std::string& id) {
    as_office("BW", test::with(R"({"action":"licence.revoke","cause":"Fraud"})", {{"id", id}}));
  }
  void attach_note(const test::Signer& signer, const std::string& number = test::kNumber) {
    test::accept(world_, signer, test::with(R"({"action":"cert.note","text":"Do not release"})", {{"number", number}}));
  }

  /// Compares the stones with a new footprint of `territory`. Returns the event with which IN can confirm that.
  v1::Event compare_stones(const std::string& territory, const std::string& verdict,
                           const std::string& number = test::kNumber) {
    const std::string id = "EC-F-" + std::to_string(++footprints_);
    const auto classes = boost::json::parse(R"([{"name":"small","stones":20}])");
    as_root("EC", test::with(R"({"action":"footprint.publish","area":"North","sieve_set":"A","treatment":"none",
                                 "method":"Sieved","sampled_date":"2007-01-01"})",
                             {{"id", id}, {"territory", territory}, {"classes", classes}}));
    as_root("IN", test::with(R"({"action":"footprint.approve"})", {{"id", id}}));
    as_root("EC", test::with(R"({"action":"footprint.compare","sieve_set":"A","treatment":"none","text":"By size"})",
                             {{"number", number}, {"footprint", id}, {"verdict", verdict}, {"classes", classes}}));
    return test::with(R"({"action":"footprint.confirm"})", {{"number", number}, {"footprint", id}});
  }

  /// Returns a suspension that the motion MO-1 authorizes.
  static boost::json::object measure_on(const std::string& target) {
    return {{"action", "measure.impose"}, {"id", "M-1"},     {"target", target}, {"kind", "suspension"},
            {"imposed_by", "PLENARY"},    {"motion", "MO-1"}};
  }

  [[nodiscard]] facts::Concerns assessed(const std::string& id = test::kNumber) const {
    return facts::Assessor(world_.state(), world_.now()).of_id(id);
  }
  [[nodiscard]] ConcernCodes codes(const std::string& id = test::kNumber) const { return concern_codes(assessed(id)); }

  test::World world_ = ledger::world_under(kNewestRulesVersion, ledger::add_unconnected_participants);

 private:
  int footprints_ = 0;
};

}  // namespace kimberlite::prepare

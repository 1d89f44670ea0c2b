// Tests the warning about a repeated certificate, with tables that list every certificate whatever the query.
// tests/cluster/submitting/guidance_test.cc checks the real queries, and that all clients show the warning.
#include "node/prepare/warnings/repeat_finder.h"

#include <absl/strings/str_cat.h>
#include <gtest/gtest.h>
#include <boost/json.hpp>

#include "proto/base/encoding.h"
#include "proto/text/message_json.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

class RepeatedCertificates : public testing::Test {
 protected:
  [[nodiscard]] v1::Event issue(std::uint64_t number, const boost::json::object& fields = {}) const {
    return test::with(test::production(world_, test::certificate_number("BW", number), "EC"), fields);
  }
  [[nodiscard]] v1::Event priced(std::uint64_t number, std::int64_t cents) const {
    return test::event_of(
        test::production(world_.today(), test::certificate_number("BW", number), "EC", test::kWeight, cents));
  }
  RepeatFinder finder(std::size_t events = 1) {
    const auto list = [this](const std::string&) {
      ++queries_;
      boost::json::array rows;
      for (const v1::CertificateRecord& record : world_.state().certificates())
        rows.push_back(boost::json::object{{"number", record.number()},
                                           {"importer", record.importer()},
                                           {"weight_centicarats", record.weight_centicarats()},
                                           {"private_digest", to_hex(record.private_digest())}});
      return TableResponse{boost::json::serialize(boost::json::object{{"rows", std::move(rows)}})};
    };
    return RepeatFinder(list, events);
  }
  /// Returns the warning's name and the number that it names, or "".
  std::string check(RepeatFinder& repeats, const v1::Event& event, const StateReader* state = nullptr) const {
    const auto warning = repeats.check(state != nullptr ? *state : world_.state(), {"BW", world_.now()}, event);
    return warning ? absl::StrCat(std::string(warning->name), " ", text_at(warning->values, "number")) : "";
  }
  std::string check(const v1::Event& event, const StateReader* state = nullptr) {
    RepeatFinder repeats = finder();
    return check(repeats, event, state);
  }
  void sign(const test::AnyEvent& event) { test::accept(world_, test::office_key("BW"), event); }

  test::World world_ = test::new_world();
  int queries_ = 0;
};

TEST_F(RepeatedCertificates, DifferOnlyInNumberDatesAndDigest) {
  sign(issue(1));
  EXPECT_EQ(check(issue(2)), "repeat BW-0000001");
  EXPECT_EQ(check(issue(2, {{"private_digest", test::digest_of('a')}})), "repeat BW-0000001");
  EXPECT_EQ(check(issue(2, {{"issue_day", world_.today() + kRepeatDaysMax}})), "repeat BW-0000001");
  EXPECT_EQ(check(issue(2, {{"issue_day", world_.today() + kRepeatDaysMax + 1}})), "");
  EXPECT_EQ(check(issue(1)), "") << "the ledger refuses the number";
  EXPECT_EQ(check(priced(2, test::kValue + 1)), "");
  for (const char* other : {R"({"importer":"IN"})", R"({"parcels":9})", R"({"exporter_trader":"BW-OTHER"})",
                            R"({"importer_trader":"EC-OTHER"})", R"({"origin":"NA"})", R"({"carats":"1.00"})"})
    EXPECT_EQ(check(issue(2, boost::json::parse(other).as_object())), "") << other;
}

TEST_F(RepeatedCertificates, MayOmitAnOptionalField) {
  sign(issue(1));
  for (const char* field : {"exporter_trader", "importer_trader", "origin"}) {
    EXPECT_EQ(check(issue(2, {{field, ""}})), "repeat BW-0000001") << field;
    RepeatFinder repeats;
    EXPECT_EQ(check(repeats, issue(2, {{field, ""}})), "");
    EXPECT_EQ(check(repeats, issue(3)), "repeat_row BW-0000002") << field;
  }
  EXPECT_EQ(check(issue(2, {{"zone", "NORTH"}})), "repeat BW-0000001");
  RepeatFinder repeats;
  EXPECT_EQ(check(repeats, issue(2, {{"importer_trader", "EC-ONE"}})), "");
  EXPECT_EQ(check(repeats, issue(3, {{"importer_trader", "EC-OTHER"}})), "");
  EXPECT_EQ(check(repeats, issue(4, {{"importer_trader", "EC-ONE"}})), "repeat_row BW-0000002");
}

TEST_F(RepeatedCertificates, WithTheSameDigestNeedNotHaveTheSameGoodsOrDate) {
  const std::string digest = test::digest_of('a');
  sign(issue(1, {{"private_digest", digest}}));
  const v1::Event second =
      issue(2, {{"private_digest", digest}, {"importer", "IN"}, {"issue_day", world_.today() + 99}});
  EXPECT_EQ(check(second), "repeat_digest BW-0000001");
  sign(test::void_certificate(test::kNumber));
  EXPECT_EQ(check(second), "");
}

TEST_F(RepeatedCertificates, ExcludeVoidedAndReplacedOnes) {
  sign(issue(1));
  sign(test::void_certificate(test::kNumber));
  EXPECT_EQ(check(issue(2)), "");
  sign(issue(2));
  sign(test::ship("BW-0000002"));
  sign(test::lost("BW-0000002"));
  const v1::Event replacement = test::replace(world_.today(), "BW-0000003", "BW-0000002", "EC");
  EXPECT_EQ(check(replacement), "");
  sign(replacement);
  EXPECT_EQ(check(issue(4)), "repeat BW-0000003");
}

TEST_F(RepeatedCertificates, IncludeARecordUnderAnotherNumber) {
  world_ = ledger::partial_world();
  const auto record = [&](const char* number) { return ledger::record_printed(world_, number, "BW"); };
  sign(record("AO-0004512"));
  EXPECT_EQ(check(record("AO-0004512")), "");
  EXPECT_EQ(check(record("AO-0004521")), "repeat_record AO-0004512-BW");
  sign(ledger::void_record("AO-0004512-BW"));
  RepeatFinder repeats = finder();
  EXPECT_EQ(check(repeats, record("AO-0004521")), "");
  EXPECT_EQ(check(repeats, record("AO-0004251")), "repeat_row AO-0004521");
}

TEST_F(RepeatedCertificates, AreSimilarAfterSeveralEditsIfTheWeightIsNotRound) {
  const auto row = [&](const char* number, std::int32_t days_later, std::int64_t cents) {
    return test::event_of(test::production(world_.today() + days_later, number, "EC", 123'456, cents));
  };
  sign(row("BW-0000012", 0, 500));
  EXPECT_EQ(check(row("BW-0000021", 0, 600)), "similar_certificate BW-0000012");
  EXPECT_EQ(check(test::with(row("BW-0000021", 1, 500), {{"parcels", 9}})), "similar_certificate BW-0000012");
  EXPECT_EQ(check(row("BW-0000021", 1, 600)), "");
}

TEST_F(RepeatedCertificates, AreListedBackToTheIssueDate) {
  const auto check_with = [&](const char* entered) {
    const auto endless = [&](const std::string&) {
      ++queries_;
      return TableResponse{absl::StrCat(R"({"next":"certificates?after=1","rows":[{"number":"BW-0000009",)",
                                        R"("weight_centicarats":1,"issued":")", entered, R"("}]})")};
    };
    RepeatFinder repeats(endless, kSearchedEventsMax + 1);
    return check(repeats, issue(1));
  };
  EXPECT_EQ(check_with("2003-01-01T00:00:00Z"), "");
  EXPECT_EQ(queries_, 1);
  EXPECT_EQ(check_with("2099-01-01T00:00:00Z"), "repeat_unchecked ");
  EXPECT_EQ(queries_, 1 + 20);
}

TEST_F(RepeatedCertificates, RevealNoHiddenRecordOrPrice) {
  sign(issue(1));
  test::MemoryState visible;
  EXPECT_EQ(check(issue(2), &visible), "");
  v1::CertificateRecord record = world_.state().certificate(test::kNumber);
  record.clear_value_cents();
  for (v1::HsLine& line : *record.mutable_hs_lines()) line.clear_value_cents();
  visible.put(record);
  for (const std::int64_t guess : {test::kValue, test::kValue + 1})
    EXPECT_EQ(check(priced(2, guess), &visible), "repeat BW-0000001");
}

TEST_F(RepeatedCertificates, AreFoundAmongEarlierEvents) {
  RepeatFinder repeats;
  EXPECT_EQ(check(repeats, issue(1)), "");
  EXPECT_EQ(check(repeats, issue(2)), "repeat_row BW-0000001");
  EXPECT_EQ(check(repeats, test::void_certificate(test::kNumber)), "");
  EXPECT_EQ(check(repeats, issue(3)), "");
  EXPECT_EQ(check(repeats, issue(4, {{"parcels", 4}, {"private_digest", test::digest_of('a')}})), "");
  EXPECT_EQ(check(repeats, issue(5, {{"parcels", 5}, {"private_digest", test::digest_of('a')}})),
            "repeat_row BW-0000004");
}

TEST_F(RepeatedCertificates, CostOneQueryAndFewReadsInALargeImport) {
  struct CountedState : StateReader {
    explicit CountedState(const StateReader& all) : records(all) {}
    [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
      ++reads;
      return records.get(key);
    }
    const StateReader& records;
    mutable int reads = 0;
  };
  sign(issue(1));
  constexpr std::int64_t kRows = 2'000;
  RepeatFinder repeats = finder(kRows);
  const CountedState state(world_.state());
  EXPECT_EQ(check(repeats, issue(2), &state), "repeat BW-0000001");
  constexpr std::int64_t kLastCheckedRow = 66;
  for (std::int64_t row = 3; row <= kRows; ++row)
    ASSERT_EQ(check(repeats, priced(static_cast<std::uint64_t>(row), row), &state),
              row <= kLastCheckedRow ? "" : "repeat_unchecked ");
  EXPECT_EQ(queries_, 1);
  EXPECT_LT(state.reads, 100);
}

TEST_F(RepeatedCertificates, AreReportedAsUncheckedIfTheTablesAreMalformedOrStale) {
  sign(issue(1));
  const auto check_with = [&](const char* body, bool is_stale = false) {
    RepeatFinder repeats([&](const std::string&) { return TableResponse{body, is_stale}; });
    return check(repeats, issue(2));
  };
  for (const char* body : {"<html>", "{}", R"({"rows":7})", R"({"rows":[7]})"})
    EXPECT_EQ(check_with(body), "repeat_unchecked ") << body;
  EXPECT_EQ(check_with(R"({"rows":[]})", true), "repeat_unchecked ");
  EXPECT_EQ(check_with(R"({"rows":[{},{"number":7,"weight_centicarats":1}]})"), "");
}

TEST_F(RepeatedCertificates, AreReportedAsUncheckedIfASearchFillsItsPage) {
  for (std::uint64_t number = 1; number <= 16; ++number) {
    EXPECT_EQ(check(issue(99)), "") << number;
    sign(priced(number, test::kValue + 1));
  }
  EXPECT_EQ(check(issue(99)), "repeat_unchecked ");
}

TEST_F(RepeatedCertificates, AreLookedUpAgainAfterAFailureButNotForEveryRow) {
  constexpr std::int64_t kRows = 10;
  for (const int failures : {1, 99}) {
    int queries = 0;
    const auto lookup = [&](const std::string&) {
      return ++queries <= failures ? std::nullopt : std::optional(TableResponse{R"({"rows":[]})"});
    };
    RepeatFinder repeats(lookup, kRows);
    for (std::int64_t row = 1; row <= kRows; ++row)
      EXPECT_EQ(check(repeats, priced(static_cast<std::uint64_t>(row), row)),
                row <= failures ? "repeat_unchecked " : "");
    EXPECT_EQ(queries, failures == 1 ? 2 : 3);
  }
}

}  // namespace
}  // namespace kimberlite::prepare

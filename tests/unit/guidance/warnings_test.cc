// Tests the warnings about unusual events. tests/cluster/submitting/guidance_test.cc checks that all clients show them.
#include "node/guidance/warnings.h"

#include <absl/strings/str_join.h>
#include <gtest/gtest.h>

#include "tests/world/ledger.h"

namespace kimberlite::guidance {
namespace {

/// Returns the names of the warnings, separated by spaces.
std::string names(const std::vector<EventWarning>& warnings) {
  std::vector<std::string> all;
  for (const EventWarning& warning : warnings) all.emplace_back(warning.name);
  return absl::StrJoin(all, " ");
}

std::string warning_names(const test::World& world, const test::AnyEvent& input, std::optional<Usual> usual = {}) {
  return names(warnings_about(world.state(), input.event, [&](const std::string&) { return usual; }));
}

TEST(Warnings, FlagOutlyingPriceOrWeight) {
  const test::World world = test::new_world();
  constexpr Usual kUsual{.carat_cents = 100'00, .weight_centicarats = 1'000'00};
  const auto issue = [&](std::int64_t carats, std::int64_t dollars) {
    return warning_names(world, test::production(world, "BW-0000001", "EC", carats * 100), std::nullopt) +
           warning_names(
               world,
               test::with(test::production(world, "BW-0000001", "EC", carats * 100), {{"value_cents", dollars * 100}}),
               kUsual);
  };
  EXPECT_EQ(issue(1'000, 100'000), "");
  EXPECT_EQ(issue(1'000, 500'000), "") << "five times the usual price is tolerated";
  EXPECT_EQ(issue(1'000, 500'010), "price");
  EXPECT_EQ(issue(1'000, 20'000), "");
  EXPECT_EQ(issue(1'000, 19'990), "price");
  EXPECT_EQ(issue(10'000, 1'000'000), "weight");
  EXPECT_EQ(issue(100'000, 100'000), "price weight") << "a decimal point is missing";
  EXPECT_EQ(issue(9'999, 999'900), "");
}

TEST(Warnings, FlagReceiptThatDiffersFromDeclaration) {
  test::World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const std::int64_t declared = test::kWeight;
  EXPECT_EQ(warning_names(world, test::confirm("BW-0000001", "EC")), "");
  for (const test::AnyEvent& receipt : {test::AnyEvent(test::confirm("BW-0000001", "EC", declared - 1)),
                                        test::AnyEvent(test::acknowledge("BW-0000001", declared - 1))})
    EXPECT_EQ(warning_names(world, receipt), "less value");
  const v1::Event more = test::acknowledge("BW-0000001", declared + 1);
  EXPECT_EQ(warning_names(world, test::with(more, {{"value_cents", test::kValue + 5}})), "more");
  EXPECT_EQ(warning_names(world, test::confirm("BW-0000009", "EC")), "")
      << "the certificate is unknown, so there is no declaration";
}

TEST(Warnings, TellTheOfficeWhatTheImporterReported) {
  const auto before_confirming = [](const v1::Event& report, std::int64_t weight) {
    test::World world = test::new_world();
    test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
    test::accept(world, test::trader("EC"), report);
    return warnings_about(world.state(), test::confirm(test::kNumber, "EC", weight),
                          [](const std::string&) { return std::nullopt; });
  };
  const v1::Event opened = test::with(test::acknowledge(test::kNumber), {{"seals_intact", false}});
  const v1::Event light = test::acknowledge(test::kNumber, 80'00);
  EXPECT_EQ(names(before_confirming(test::acknowledge(test::kNumber, test::kWeight - 1), test::kWeight)), "");
  EXPECT_EQ(names(before_confirming(opened, test::kWeight)), "") << "the seals are a concern of the certificate";
  EXPECT_EQ(before_confirming(light, test::kWeight).at(0).text,
            "The importing trader reports 80.00 ct, but you are confirming 10000.00 ct.");
  EXPECT_EQ(names(before_confirming(light, 80'00)), "less value");
}

TEST(Warnings, AddSupplementToEarlierReceipt) {
  test::World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  const v1::CertificateRecord short_one = world.state().certificate("BW-0000001");
  const std::int64_t rest = short_one.weight_centicarats() - short_one.received_centicarats();
  EXPECT_EQ(warning_names(world, test::supplement("BW-0000001", rest)), "");
  EXPECT_EQ(warning_names(world, test::supplement("BW-0000001", rest - 1)), "less");
  EXPECT_EQ(warning_names(world, test::supplement("BW-0000001", 10 * rest)), "more");
}

TEST(Warnings, AreSentencesWithTheirFigures) {
  test::World world = test::new_world();
  test::certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const v1::Event receipt = test::with(test::acknowledge("BW-0000001", test::kWeight - 1234), {{"usd", "5.00"}});
  const auto warnings = warnings_about(world.state(), receipt, [](const std::string&) { return std::nullopt; });
  EXPECT_EQ(
      boost::json::serialize(warnings_to_json(warnings)),
      R"([{"doubt":"less","values":{"less":"12.34"},"text":"The received weight is 12.34 ct less than declared."}])");
}

TEST(Warnings, UseMediansOfTheImportedRegister) {
  const test::World world = test::new_world();
  std::vector<v1::Event> events;
  for (const std::int64_t dollars : {100, 110, 90, 105, 10})
    events.push_back(test::with(test::production(world, "BW-0000001", "EC", 1'00), {{"value_cents", dollars * 100}}));
  std::vector<const v1::Event*> all;
  for (const v1::Event& event : events) all.push_back(&event);
  EXPECT_EQ(usual_among(all).carat_cents, 100'00);
  EXPECT_EQ(usual_among(all).weight_centicarats, 1'00);
  all.pop_back();
  EXPECT_EQ(usual_among(all).carat_cents, 0) << "four certificates are too few for a median";
}

}  // namespace
}  // namespace kimberlite::guidance

// Tests specimens of printed certificates, and the registration of number prefixes.
#include "node/ledger/specimens/specimens.h"

#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/state.pb.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event specimen(char picture, std::int32_t from_day) {
  return with(R"({"action":"specimen.publish","features":"watermark, blue fibres"})",
              {{"digest", digest_of(picture)}, {"from_day", from_day}});
}

v1::Event prefix(const std::string& letters, const std::string& participant) {
  return with(R"({"action":"prefix.register"})", {{"prefix", letters}, {"participant", participant}});
}

/// Returns a `cert.issue` of Botswana's production with this number.
v1::Event numbered(const World& world, const std::string& number) {
  return with(production(world, "BW-0000001", "EC"), {{"number", number}});
}

TEST(SpecimensAndPrefixes, LaterSpecimenCannotBeBackdated) {
  World world = new_world();
  const std::int32_t today = world.today();
  expect_refused(world, office_key("BW"), specimen('a', today - 900), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("BW"), specimen('a', today - 900));
  expect_refused(world, root("BW"), specimen('a', today + 20), Reason::EXISTS_ALREADY);
  expect_refused(world, root("BW"), specimen('b', today - 1), Reason::BAD_DATES);
  accept(world, root("BW"), specimen('b', today + 20));
  expect_refused(world, root("BW"), specimen('c', today + 20), Reason::BAD_DATES);
  const auto papers = world.state().record<v1::SpecimensRecord>("specimens/BW");
  ASSERT_EQ(papers.papers_size(), 2);
  EXPECT_EQ(papers.papers(0).to_day(), today + 19);
  EXPECT_EQ(papers.papers(1).to_day(), 0);
}

TEST(SpecimensAndPrefixes, PrefixNeedsParticipantAndChair) {
  World world = new_world();
  expect_refused(world, office_key("BW"), numbered(world, "BT-0000001"), Reason::PREFIX_MISMATCH);
  expect_refused(world, root("ZA"), prefix("BT", "BW"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("BW"), prefix("ZA", "BW"), Reason::PREFIX_TAKEN);
  expect_refused(world, root("BW"), prefix("BW", "BW"), Reason::EXISTS_ALREADY);
  accept(world, root("BW"), prefix("BT", "BW"));
  expect_refused(world, root("BW"), prefix("BT", "BW"), Reason::EXISTS_ALREADY);
  expect_refused(world, office_key("BW"), numbered(world, "BT-0000001"), Reason::PREFIX_MISMATCH);
  accept(world, root("EC"), prefix("BT", "BW"));
  accept(world, office_key("BW"), numbered(world, "BT-0000001"), numbered(world, "BW-0000001"));
  expect_refused(world, root("ZA"), prefix("BT", "ZA"), Reason::PREFIX_TAKEN);
}

TEST(SpecimensAndPrefixes, ViceChairApprovesChairsOwnPrefix) {
  World world = new_world();
  accept(world, root("EC"), prefix("EX", "EC"));
  EXPECT_FALSE(world.state().contains("prefix/EX"));
  accept(world, root("IN"), prefix("EX", "EC"));
  EXPECT_TRUE(world.state().contains("prefix/EX"));
}

}  // namespace
}  // namespace kimberlite::ledger

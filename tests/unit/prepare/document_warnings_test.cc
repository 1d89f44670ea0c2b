// Tests the warning before the document quota runs out, and the time that the refusal names.
#include "node/prepare/warnings/document_warnings.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "proto/base/civil_time.h"
#include "tests/unit/rules_4/document_events.h"

namespace kimberlite::prepare {
namespace {

class DocumentQuota : public testing::Test {
 protected:
  static v1::Event scan(char letter, int bytes) { return ledger::add_document(letter, "members", {{"bytes", bytes}}); }
  [[nodiscard]] std::string warning(const std::vector<v1::Event>& events, const std::string& party = "BW") const {
    return document_quota_warning(world_.state(), events, {party, world_.now()}).value_or(EventWarning()).text;
  }
  std::string refusal(const v1::Event& event) {
    const test::Outcome outcome = world_.submit(test::root("BW"), event);
    return outcome.refusal ? outcome.refusal->message.text() : "";
  }

  test::World world_ =
      ledger::world_under(4, [](v1::Genesis& genesis) { genesis.mutable_parameters()->set_document_megabytes(1); });
};

TEST_F(DocumentQuota, WarnsBelowAQuarterAndCountsAllFilesOfAnEnvelope) {
  EXPECT_EQ(warning({scan('a', 750'000)}), "");
  EXPECT_THAT(warning({scan('a', 750'001)}), testing::HasSubstr("only 0.24 MB"));
  EXPECT_THAT(warning({scan('a', 400'000), scan('b', 400'000)}), testing::HasSubstr("only 0.20 MB"));
  EXPECT_EQ(refusal(scan('a', 700'000)), "");
  EXPECT_EQ(refusal(scan('b', 100'000)), "");
  EXPECT_THAT(warning({scan('c', 1)}), testing::HasSubstr("only 0.18 MB"));
  EXPECT_EQ(warning({scan('b', 100'000)}), "") << "a change of audience is free";
  EXPECT_EQ(warning({scan('c', 1)}, "IN"), "");
  world_.advance_days(30);
  EXPECT_EQ(warning({scan('c', 1)}), "");
}

TEST_F(DocumentQuota, TheRefusalNamesTheFirstTimeAtWhichTheFileFits) {
  EXPECT_THAT(refusal(scan('a', 1'000'001)), testing::HasSubstr("never holds more than 1000000 bytes"));
  EXPECT_EQ(refusal(scan('a', 900'000)), "");
  // A fifth of the quota takes 73 days, and one more byte takes 31.5 seconds.
  world_.set_time(*parse_time("2007-05-13T12:00:31Z"));
  EXPECT_THAT(refusal(scan('b', 300'001)), testing::HasSubstr("enough at 2007-05-13T12:00:32Z"));
  world_.set_time(*parse_time("2007-05-13T12:00:32Z"));
  EXPECT_EQ(refusal(scan('b', 300'001)), "");
}

}  // namespace
}  // namespace kimberlite::prepare

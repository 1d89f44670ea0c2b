#include "proto/base/error.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cerrno>
#include <string>

#include "proto/base/files.h"
#include "proto/text/error_json.h"

namespace kimberlite {
namespace {

Explanation with_two_suggestions() {
  return {"too late", "Give a reason" + in_field("late_cause") + ", or undo it" + by_correction("correct.undo") + "."};
}

void expect_same_parts(const Explanation& read, const Explanation& written) {
  EXPECT_EQ(read.cause(), written.cause());
  EXPECT_EQ(read.remedy().text(), written.remedy().text());
  EXPECT_EQ(read.remedy().corrections(), written.remedy().corrections());
  EXPECT_EQ(read.remedy().field(), written.remedy().field());
}

TEST(Error, ShowsTheGeneralRemedyUnlessItHasItsOwn) {
  EXPECT_EQ(Error(Reason::MISSING_FIELD, "nonce", "not set").to_string(),
            "MISSING_FIELD nonce: not set. Provide the missing value.");
  EXPECT_EQ(Error(Reason::MISSING_FIELD, "", "not set").to_string(),
            "MISSING_FIELD: not set. Provide the missing value.");
  EXPECT_EQ(Error(Reason::MISSING_FIELD, "nonce", "not set", "Add --nonce.").to_string(),
            "MISSING_FIELD nonce: not set. Add --nonce.");
  EXPECT_EQ(Error(Reason::MISSING_FIELD, "", "not set", Remedy::none()).to_string(), "MISSING_FIELD: not set.");
}

TEST(Error, AUsersTextCannotSuppressOrSuggestARemedy) {
  const Error error(Reason::MISSING_FIELD, "", "no office is named (event correct.undo) Ltd.");
  EXPECT_THAT(error.to_string(), testing::EndsWith("Provide the missing value."));
  expect_same_parts(explanation_in(error_to_json(error)), error.message);
}

TEST(Error, AFullDiskIsRecognizedByItsCode) {
  Error full = io_failure("file", "cannot write", ENOSPC).error();
  const Error quoting(Reason::STORE_IO, "file", full.message);
  full.message = "reworded";
  EXPECT_TRUE(is_out_of_space(full));
  EXPECT_FALSE(is_out_of_space(quoting));
}

TEST(Explanation, KeepsItsSuggestionsWhenItIsExtended) {
  Explanation extended = with_two_suggestions().prefixed("line 2: ");
  extended.add_remedy("Then try again.");
  EXPECT_EQ(extended.text(),
            "line 2: too late. Give a reason (late_cause), or undo it (event correct.undo). Then try again.");
  EXPECT_THAT(extended.remedy().corrections(), testing::ElementsAre("correct.undo"));
  EXPECT_EQ(extended.remedy().field(), "late_cause");
}

TEST(Explanation, SurvivesJsonWithItsPartsOrAsTheMessageOfAnEarlierRelease) {
  for (const Explanation& written :
       {with_two_suggestions(), Explanation("late"), Explanation("late", Remedy::none())}) {
    boost::json::object object;
    add_explanation(object, written);
    expect_same_parts(explanation_in(object), written);
    object.erase("explanation");
    expect_same_parts(explanation_in(object), written);
  }
}

TEST(Explanation, IgnoresMalformedParts) {
  const auto value = boost::json::parse(R"({"explanation":{"cause":"late","corrections":[1],"field":{}}})");
  expect_same_parts(explanation_in(value.as_object()), Explanation("late"));
}

}  // namespace
}  // namespace kimberlite

// Tests the error messages and the notation inference for typed values. texts_test.cc tests the parsed values.
#include "proto/text/typed_value.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/text/event_countries.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite {
namespace {

TEST(TypedValue, ErrorNamesTheProblemAndTheFix) {
  const auto expect_error = [](const auto& read, std::string_view why) {
    ASSERT_FALSE(read);
    EXPECT_THAT(read.error().message.text(), ::testing::HasSubstr(why));
  };
  expect_error(parse_typed_amount("1,234"),
               "'1,234' could mean 1234 or 1.234. Write the first as 1234.00. Round the second to two");
  expect_error(parse_typed_amount("0.1234"), "'0.1234' has 4 decimal places. Round it to two");
  expect_error(parse_typed_amount("-5"), "is negative");
  expect_error(parse_typed_date("01/02/2007"), "could mean 2007-02-01 or 2007-01-02. Write the date as YYYY-MM-DD");
  expect_error(parse_typed_date("31/01/07"), "Write it as YYYY-MM-DD, such as 2007-01-31");
  expect_error(normalize_count("2.000"), "could mean 2 or 2000");
  expect_error(parse_typed_list("101,102"), "separate several numbers with semicolons");
  expect_error(parse_typed_list("1.23457E+11"), "Format the column as text");
}

TEST(TypedValue, NormalizesCodesByFieldForm) {
  v1::FieldOption form;
  form.set_form(v1::FieldOption::CERTIFICATE_NUMBER);
  EXPECT_EQ(normalize_code(form, " bw 0000101"), "BW-0000101");
  EXPECT_EQ(normalize_code(form, "bw-4"), "BW-4") << "a short number is ambiguous";
  EXPECT_EQ(normalize_code(form, "ao 0000123 in"), "AO-0000123-IN");
  form.set_form(v1::FieldOption::SOURCE_NUMBER);
  EXPECT_EQ(normalize_code(form, "ao 0000123-in2"), "AO-0000123-IN2");
  EXPECT_EQ(normalize_code(form, "bw 0000101"), "BW-0000101");
  EXPECT_EQ(normalize_code(form, "BW0000101"), "BW0000101") << "this could be the name of a lot";
  form.set_form(v1::FieldOption::CODE);
  EXPECT_EQ(normalize_code(form, "India"), "IN");
  EXPECT_EQ(normalize_code(form, "Be"), "BE") << "member states need the participant list";
  form.set_form(v1::FieldOption::RECORD_ID);
  EXPECT_EQ(normalize_code(form, "m-1"), "m-1");
}

TEST(EventJson, AcceptsAListOfOriginsInOneText) {
  const auto read = [](const std::string& fields) {
    const auto typed = boost::json::parse(R"({"action":"cert.issue",)" + fields + "}").as_object();
    boost::json::object event = event_to_json(event_from_json(typed).value());
    event.erase("action");
    return boost::json::value(event);
  };
  EXPECT_EQ(read(R"("origins":"bw,NA")"), boost::json::parse(R"({"origins":["BW","NA"]})"));
  EXPECT_EQ(read(R"("origins":["Botswana; unknown"])"),
            boost::json::parse(R"({"origins":["BW"],"unknown_origin":true})"));
  EXPECT_EQ(read(R"("origin":"BW,NA")"), boost::json::parse(R"({"origins":["BW","NA"]})"));
  EXPECT_EQ(read(R"("origin":"Korea, Republic of")"), boost::json::parse(R"({"origin":"KR"})"));
  EXPECT_EQ(read(R"("origins":"Korea, Republic of")"), boost::json::parse(R"({"origins":["KR"]})"));
}

TEST(EventJson, DoesNotReadANumberPrefixAsACountry) {
  v1::Event event = event_from_json({{"action", "prefix.register"}, {"prefix", "eu"}}).value();
  normalize_countries({{"EC", "European Community"}}, event);
  EXPECT_EQ(event_to_json(event).at("prefix"), "EU");
}

TEST(TypedValue, ContradictoryValuesLeaveNotationUnknown) {
  NotationLearner learner;
  learner.add_amount("1,234");
  EXPECT_EQ(learner.learned().decimal_separator, '\0');
  learner.add_amount("12,50");
  learner.add_date("31/12/2007");
  EXPECT_EQ(learner.learned().decimal_separator, ',');
  EXPECT_EQ(learner.learned().date_order, 'd');
  learner.add_amount("12.50");
  learner.add_date("12/31/2007");
  EXPECT_EQ(learner.learned().decimal_separator, '\0');
  EXPECT_EQ(learner.learned().date_order, '\0');
}

TEST(MessageJson, AcceptsJsonNumbersNullAndEnumSpellings) {
  const auto read = [](std::string_view json) {
    v1::CertificateIssue issue;
    const auto set = message_from_json(boost::json::parse(json).get_object(), issue);
    EXPECT_TRUE(set) << json << set.error().to_string();
    return issue;
  };
  EXPECT_EQ(read(R"({"carats":12.5})").weight_centicarats(), 1250);
  EXPECT_EQ(read(R"({"carats":12.34,"usd":1234567890.07})").value_cents(), 123'456'789'007);
  EXPECT_EQ(read(R"({"carats":7})").weight_centicarats(), 700);
  EXPECT_EQ(read(R"({"parcels":2.0,"origin":null})").parcels(), 2U);
  EXPECT_EQ(read(R"({"basis":"Re-export"})").basis(), v1::BASIS_REEXPORT);
  v1::CertificateIssue issue;
  for (const std::string wrong : {R"({"carats":1.005})", R"({"carats":12345678901234567.89})", R"({"carats":-1.5})"})
    EXPECT_FALSE(message_from_json(boost::json::parse(wrong).get_object(), issue)) << wrong;
}

}  // namespace
}  // namespace kimberlite

// Tests companies, foreign parties and the validation of their texts.
#include "node/office/companies.h"

#include <array>

#include "node/office/imported_names.h"
#include "node/office/texts.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

using Companies = OfficeFixture;

json::object sample_company() {
  return {{"trader", "BW-TRADER-01"},    {"name", "Sample Gems NV"}, {"address", "1 Sample Street\nGaborone"},
          {"email", "gems@example.org"}, {"phone", "+267 555 0100"}, {"wants_mail", true}};
}

TEST_F(Companies, AnOfficerSeesAllAndATraderOnlyItsOwn) {
  const json::object typed{{"name", " Sample Gems NV "}, {"address", "1 Sample Street\r\nGaborone\r\n"}};
  accepted(post(kOfficer, "companies", changed(sample_company(), typed)));
  EXPECT_EQ(list(kOtherTrader, "companies"), json::array());
  save_sample_company("BW-TRADER-02", "'); DROP TABLE companies; -- <b> شركة");
  EXPECT_EQ(list(kOfficer, "companies").at(1).at("name"), "'); DROP TABLE companies; -- <b> شركة");
  const json::array own = list(kTrader, "companies");
  ASSERT_EQ(own.size(), 1U);
  EXPECT_EQ(own.at(0), changed(sample_company(), {{"registered_names", json::array()}}));
}

TEST_F(Companies, TellWhetherTheNodeSendsMail) {
  EXPECT_EQ(accepted(get(kTrader, "companies")).at("sends_mail"), true);
  send_notice_ = nullptr;
  EXPECT_EQ(accepted(get(kTrader, "companies")).at("sends_mail"), false);
}

TEST_F(Companies, ATraderChangesOnlyItsOwnContactDetails) {
  EXPECT_EQ(outcome(post(kTrader, "companies", sample_company())), "NOT_A_PARTICIPANT key");
  const Error for_none = post(kOtherTrader, "companies", sample_company()).error();
  accepted(post(kOfficer, "companies", sample_company()));
  EXPECT_EQ(post(kOtherTrader, "companies", sample_company()).error().to_string(), for_none.to_string());
  EXPECT_EQ(outcome(post(kTrader, "companies", changed(sample_company(), {{"name", "B"}}))), "NOT_A_PARTICIPANT name");
  EXPECT_EQ(outcome(post(kTrader, "companies", changed(sample_company(), {{"address", "B"}}))),
            "NOT_A_PARTICIPANT address");
  accepted(
      post(kTrader, "companies", changed(sample_company(), {{"email", "new@example.org"}, {"wants_mail", false}})));
  const Company saved = find_company(store_, "BW-TRADER-01").value().value();
  EXPECT_EQ(saved.email, "new@example.org");
  EXPECT_FALSE(saved.wants_mail);
}

TEST_F(Companies, ANewCompanyNeverReplacesAnother) {
  const json::object added = changed(sample_company(), {{"is_new", true}});
  EXPECT_EQ(post_concurrently(kOfficer, "companies", {added, added, added}), 1U);
  EXPECT_EQ(outcome(post(kOfficer, "companies", added)), "EXISTS_ALREADY trader");
}

TEST_F(Companies, AreLimitedInNumber) {
  insert_rows(kCompaniesMax - 1, "companies SELECT 'T' || i, 'Sample', '', '', '', 0");
  save_sample_company("BW-TRADER-01");
  EXPECT_EQ(outcome(post(kOfficer, "companies", {{"trader", "BW-TRADER-02"}, {"name", "B"}})), "RECORD_FULL trader");
  EXPECT_EQ(outcome(post(kOfficer, "companies", sample_company())), "ok");
}

TEST_F(Companies, InvalidFieldsAreNamed) {
  std::string longest_name;
  for (std::size_t count = 0; count < kNameRule.characters_max; ++count) longest_name += "钻";
  const std::vector<std::pair<json::object, std::string>> cases{
      {{{"name", longest_name}}, "ok"},
      {{{"name", longest_name + "x"}}, "TEXT_TOO_LONG name"},
      {{{"name", "  "}}, "MISSING_FIELD name"},
      {{{"name", 7}}, "BAD_REQUEST name"},
      {{{"name", "Sample\nBcc: x@example.org"}}, "FIELD_OUT_OF_RANGE name"},
      {{{"name", "Sam\u200Bple"}}, "FIELD_OUT_OF_RANGE name"},
      {{{"name", std::string("a\0b", 3)}}, "FIELD_OUT_OF_RANGE name"},
      {{{"address", "a\rb"}}, "FIELD_OUT_OF_RANGE address"},
      {{{"address", "a\x1b[2J"}}, "FIELD_OUT_OF_RANGE address"},
      {{{"address", std::string(501, 'a')}}, "TEXT_TOO_LONG address"},
      {{{"email", "Gems <gems@example.org>"}}, "BAD_REQUEST email"},
      {{{"email", ""}}, "ok"},
      {{{"phone", std::string(41, '1')}}, "TEXT_TOO_LONG phone"},
      {{{"trader", "bw trader"}}, "BAD_REQUEST trader"},
      {{{"trader", nullptr}}, "MISSING_FIELD trader"},
      {{{"wants_mail", "yes"}}, "BAD_REQUEST wants_mail"}};
  for (const auto& [change, expected] : cases)
    EXPECT_EQ(outcome(post(kOfficer, "companies", changed(sample_company(), change))), expected) << change;
  EXPECT_EQ(clean_text("\xc0\xaf", kNameRule, "name").error().reason, Reason::NOT_UTF8);
}

TEST(EmailAddress, IsOnePlainAddress) {
  for (const char* valid : {"a@example.org", "o'neil.b+kp_1@mail.sample-gems.example.org"})
    EXPECT_TRUE(is_email_address(valid)) << valid;
  for (const char* invalid : {"",
                              "a",
                              "a@",
                              "@example.org",
                              "a@example",
                              "a@b@example.org",
                              "-oQ@example.org",
                              "a..b@example.org",
                              ".a@example.org",
                              "a b@example.org",
                              "a@example.org,b@example.org",
                              "a@example.org\nBcc: b",
                              "a@[192.0.2.1]",
                              "a@192.0.2.1",
                              "\"a\"@example.org",
                              "|a@example.org",
                              "/a@example.org",
                              "a%b@example.org",
                              "a@-b.example.org",
                              "a@example.org.",
                              "é@example.org"})
    EXPECT_FALSE(is_email_address(invalid)) << invalid;
  EXPECT_TRUE(is_email_address(std::string(64, 'a') + "@example.org"));
  EXPECT_FALSE(is_email_address(std::string(65, 'a') + "@example.org"));
}

TEST_F(Companies, AForeignPartyIsShownOnlyToOfficersAndTheCertificatesOwnTrader) {
  const json::object party{{"name", "Sample Cutters Ltd"}, {"address", "Surat"}};
  const json::object saved = changed(party, {{"number", "BW-0000001"}});
  EXPECT_EQ(outcome(post(kOfficer, "foreign-parties", saved)), "UNKNOWN_CERTIFICATE number");
  test::accept(world_, test::office_key("BW"), test::production(world_, "BW-0000001", "IN"));
  test::accept(world_, test::office_key("ZA"), test::production(world_, "ZA-0000001", "IN"));
  EXPECT_EQ(outcome(post(kOfficer, "foreign-parties", changed(party, {{"number", "ZA-0000001"}}))),
            "UNKNOWN_CERTIFICATE number");
  EXPECT_EQ(outcome(post(kTrader, "foreign-parties", saved)), "NOT_A_PARTICIPANT key");
  accepted(post(kOfficer, "foreign-parties", saved));

  const auto parties = [&](const User& user) {
    return accepted(get(user, "foreign-parties?numbers=BW-0000001%2CBW-0000002")).at("parties").as_object();
  };
  EXPECT_EQ(parties(kOfficer), (json::object{{"BW-0000001", party}}));
  EXPECT_EQ(parties(kTrader), parties(kOfficer));
  EXPECT_EQ(parties(kOtherTrader), json::object());
  EXPECT_EQ(parties({User::Role::kTrader, "IN-TRADER-01"}), json::object()) << "BW's namesake of IN's trader";
  accepted(post(kOfficer, "foreign-parties", {{"number", "BW-0000001"}}));
  EXPECT_EQ(parties(kOfficer), json::object());
}

TEST_F(Companies, AnImportFillsInWhatIsMissingAndReplacesNothing) {
  test::accept(world_, test::office_key("BW"), test::production(world_, "BW-0000001", "IN"));
  test::accept(world_, test::office_key("ZA"), test::production(world_, "ZA-0000001", "IN"));
  for (const auto& [resource, key, own, foreign] :
       {std::array{"foreign-parties", "number", "BW-0000001", "ZA-0000001"},
        std::array{"companies", "trader", "BW-TRADER-01", "IN-TRADER-01"}}) {
    const json::array entries{json::object{{key, own}, {"name", std::string(201, 'x')}},
                              json::object{{key, own}, {"name", "Sample Gems"}},
                              json::object{{key, own}, {"name", "Another Buyer"}, {"address", "Mumbai"}},
                              json::object{{key, own}, {"name", "SAMPLE GEMS"}, {"address", "Surat"}},
                              json::object{{key, own}, {"name", "Sample Gems"}},
                              json::object{{key, own}, {"address", "Mumbai"}},
                              json::object{{key, foreign}, {"name", "Sample Gems"}}};
    EXPECT_EQ(outcome(post(kTrader, resource, {{"fill", entries}})), "NOT_A_PARTICIPANT key");
    const json::array results = accepted(post(kOfficer, resource, {{"fill", entries}})).at("results").as_array();
    std::string outcomes;
    for (const json::value& result : results) outcomes.append(result.at("outcome").as_string()).append(" ");
    EXPECT_EQ(outcomes, "refused stored differs stored unchanged differs refused ") << resource;
    EXPECT_EQ(results.at(5).at("kept"), (json::object{{"name", "Sample Gems"}, {"address", "Surat"}}));
    EXPECT_EQ(outcome(post(kOfficer, resource, {{"fill", json::array(kFillEntriesMax + 1, entries[1])}})),
              "BAD_REQUEST fill");
    EXPECT_EQ(outcome(post(kOfficer, resource, {{"fill", json::array{1, 2}}})), "BAD_REQUEST fill");
  }
}

TEST_F(Companies, OneRequestNamesALimitedNumberOfCertificates) {
  std::string target = "foreign-parties?numbers=";
  for (std::size_t count = 0; count < kForeignPartiesMax; ++count) target += "BW-0000001-IN%2C";
  EXPECT_EQ(outcome(get(kOfficer, target)), "ok");
  EXPECT_EQ(outcome(get(kOfficer, target + "BW-0000002")), "BAD_REQUEST numbers");
}

}  // namespace
}  // namespace kimberlite::office

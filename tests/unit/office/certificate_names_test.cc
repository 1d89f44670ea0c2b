// Tests that the names on a certificate are fixed at issue, pass to a replacement, and change only with a trace.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "node/office/parties/name_changes.h"
#include "proto/text/message_json.h"
#include "tests/unit/office/office_fixture.h"
#include "tests/unit/rules_5/correction_events.h"

namespace kimberlite::office {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

class CertificateNames : public OfficeFixture {
 protected:
  static constexpr const char* kOwn = "certificate-companies";
  static constexpr const char* kForeign = "foreign-parties";
  static constexpr const char* kNext = "BW-0000900";

  std::string named_certificate(v1::CertificateState state) {
    save_sample_company(kTrader.code, "Seller");
    std::string number = test::certificate_in(world_, state);
    EXPECT_EQ(save(kForeign, number, "Buyer", ""), "ok");
    return number;
  }
  std::string save(const char* resource, const std::string& number, const std::string& name,
                   const json::value& reason = "Misspelt", const User& user = kOfficer) {
    return outcome(post(user, resource, {{"number", number}, {"name", name}, {"reason", reason}}));
  }
  std::string names(const std::string& number, const User& user = kOfficer) {
    const json::object response = accepted(get(user, "foreign-parties?numbers=" + number));
    const auto name_in = [&](const char* list) {
      const json::value* found = response.at(list).as_object().if_contains(number);
      return found == nullptr ? "?" : std::string(found->at("name").as_string());
    };
    return name_in("companies") + " to " + name_in("parties");
  }
  json::array changes(const std::string& number, const User& user = kOfficer) {
    return accepted(get(user, "foreign-parties?numbers=" + number)).at("changes").at(number).as_array();
  }
  /// Returns the name under which the office knows the trader of each entry, or "" if it does not differ.
  std::vector<std::string> other_names(const json::array& entries) {
    const json::object response = accepted(post(kOfficer, kForeign, {{"compare", entries}}));
    std::vector<std::string> found;
    for (const json::value& result : response.at("comparisons").as_array())
      found.push_back(text_at(result.as_object(), "name"));
    return found;
  }
  static json::object consignee(const char* name, const char* trader = "EC-TRADER-01", const char* importer = "EC") {
    return {{"number", kNext}, {"importer", importer}, {"importer_trader", trader}, {"name", name}};
  }
  void replace_lost(const std::string& lost) {
    test::accept(world_, test::office_key("BW"), test::replace(world_, kNext, lost, "EC"));
  }
};

TEST_F(CertificateNames, ARenamedCompanyKeepsItsNameOnIssuedCertificates) {
  const std::string first = named_certificate(v1::CERTIFICATE_STATE_SHIPPED);
  save_sample_company(kTrader.code, "Secnod");
  save_sample_company(kTrader.code, "Second");
  world_.advance_days(1);
  test::accept(world_, test::office_key("BW"), test::production(world_, kNext, "IN"));
  EXPECT_EQ(names(kNext), "Second to ?");
  save_sample_company(kTrader.code, "Third");
  EXPECT_EQ(names(kNext), "Second to ?");
  EXPECT_EQ(names(first, kTrader), "Seller to Buyer");
  EXPECT_EQ(names(first, kOtherTrader), "? to ?");
}

TEST_F(CertificateNames, ARenamingWhileTheNodeCatchesUpSparesTheCertificatesThatItHasNotSeen) {
  save_sample_company(kTrader.code, "Seller");
  is_ledger_current_ = false;
  save_sample_company(kTrader.code, "Second");
  world_.advance_days(1);
  EXPECT_EQ(names(test::certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED)), "Seller to ?");
}

TEST_F(CertificateNames, AReplacementInheritsBothNamesAndThenChangesOnItsOwn) {
  const std::string lost = named_certificate(v1::CERTIFICATE_STATE_LOST);
  save_sample_company(kTrader.code, "Second");
  world_.advance_days(1);
  replace_lost(lost);
  EXPECT_EQ(names(kNext), "Seller to Buyer");
  for (const char* resource : {kOwn, kForeign}) EXPECT_EQ(save(resource, lost, "Other"), "ok");
  EXPECT_EQ(names(kNext), "Seller to Buyer");
  EXPECT_EQ(save(kForeign, kNext, ""), "ok");
  EXPECT_EQ(names(kNext), "Seller to ?");
  EXPECT_EQ(names(lost), "Other to Other");
}

TEST_F(CertificateNames, AConsigneeIsComparedWithTheNameThatItsTraderHadLast) {
  const std::string number = named_certificate(v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_THAT(other_names({consignee("Rival"), consignee("BÚYER."), consignee(""), consignee("Rival", ""),
                           consignee("Rival", "EC-TRADER-01", "IN")}),
              ElementsAre("Buyer", "", "", "", ""));
  EXPECT_THAT(other_names({consignee("First", "EC-TRADER-02"), consignee("Second", "EC-TRADER-02")}),
              ElementsAre("", "First"));
  EXPECT_THAT(other_names(json::array(1, changed(consignee("Rival"), {{"number", number}}))), ElementsAre("Buyer"))
      << "a correction of the name alone leaves the price with the same trader";
  test::accept(world_, test::office_key("BW"), test::production(world_, "BW-0000800", "EC"));
  EXPECT_EQ(save(kForeign, "BW-0000800", "Renamed"), "ok");
  EXPECT_THAT(other_names({consignee("Buyer"), consignee("Renamed")}), ElementsAre("Renamed", ""));
  test::accept(world_, test::office_key("BW"), test::void_certificate("BW-0000800"));
  EXPECT_THAT(other_names({consignee("Buyer"), consignee("Renamed")}), ElementsAre("", "Buyer"));
}

TEST_F(CertificateNames, AnImportTakesItsSellersNameOnlyFromAnEarlierCertificate) {
  for (const char* number : {"ZA-0000001", "ZA-0000002", "ZA-0000003", "ZA-0000004"}) {
    test::accept(world_, test::office_key("ZA"), test::production(world_, number, "BW"));
    world_.advance_days(1);
  }
  EXPECT_EQ(save(kForeign, "ZA-0000002", "Seller"), "ok");
  EXPECT_EQ(save(kForeign, "ZA-0000004", "Successor"), "ok");
  EXPECT_EQ(accepted(get(kOfficer, "foreign-parties?numbers=ZA-0000001,ZA-0000003")).at("known_exporters"),
            json::parse(R"({"ZA-0000003": {"name": "Seller", "address": ""}})"));
}

TEST_F(CertificateNames, AComparisonTellsATraderNothingAboutOtherTradersBuyers) {
  named_certificate(v1::CERTIFICATE_STATE_SHIPPED);
  const json::object request{{"compare", json::array(1, consignee("Rival"))}};
  for (const User& user : {kOtherTrader, kAdministrator, kAnonymous}) {
    const auto response = post(user, kForeign, request);
    EXPECT_THAT(response ? json::serialize(*response) : response.error().to_string(), Not(HasSubstr("Buyer")));
  }
  EXPECT_THAT(json::serialize(accepted(post(kOfficer, kForeign, request))), HasSubstr("Buyer"));
}

TEST_F(CertificateNames, AChangeNeedsAReasonAndIsTracedOnce) {
  const std::string number = named_certificate(v1::CERTIFICATE_STATE_CONFIRMED);
  const User officer{User::Role::kOfficer, "BW-AIRPORT", "ab12"};
  for (const char* resource : {kOwn, kForeign}) {
    EXPECT_EQ(save(resource, number, "Other", " "), "MISSING_FIELD reason");
    EXPECT_EQ(save(resource, number, "Other", "Misspelt", kTrader), "NOT_A_PARTICIPANT key");
    EXPECT_EQ(save(resource, kNext, "Other"), "UNKNOWN_CERTIFICATE number");
    for (int attempt = 0; attempt < 2; ++attempt) EXPECT_EQ(save(resource, number, "Other", "Misspelt", officer), "ok");
  }
  EXPECT_EQ(save(kOwn, number, ""), "MISSING_FIELD name");
  EXPECT_EQ(save(kForeign, number, "Third", nullptr), "ok") << "the body of release 0.4.0";
  const json::array steps = changes(number);
  ASSERT_EQ(steps.size(), 4U);
  EXPECT_EQ(steps[0].at("kind"), "entered");
  EXPECT_EQ(steps[1], json::parse(R"({"at": "2027-01-04T09:00:00Z", "side": "exporter", "kind": "changed",
      "office": "BW-AIRPORT", "by": "", "key": "ab12", "reason": "Misspelt",
      "before": {"name": "Seller", "address": ""}, "after": {"name": "Other", "address": ""}})"));
  EXPECT_EQ(steps[3].at("before").at("name"), "Other");
  EXPECT_EQ(changes(number, kTrader).at(1).at("key"), "");
  for (int count = 3; count < kNameChangesMax; ++count) EXPECT_EQ(save(kOwn, number, std::to_string(count)), "ok");
  EXPECT_EQ(save(kOwn, number, "Last"), "RECORD_FULL number");
}

TEST_F(CertificateNames, ACorrectionOfTheTradersIsFollowedAndTraced) {
  const std::string number = named_certificate(v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(save(kOwn, number, "Amended"), "ok");
  test::accept(world_, test::office_key("BW"),
               test::amend_certificate(world_, number, {{"exporter_trader", ""}, {"importer_trader", ""}}));
  EXPECT_EQ(names(number), "? to ?");
  EXPECT_EQ(changes(number).back().at("kind"), "corrected");
  EXPECT_EQ(save(kOwn, number, "Unenrolled", ""), "ok");
  EXPECT_EQ(names(number), "Unenrolled to ?");
}

TEST_F(CertificateNames, ARegisterDoesNotBringBackAnErasedParty) {
  const std::string lost = named_certificate(v1::CERTIFICATE_STATE_LOST);
  replace_lost(lost);
  store_.execute("INSERT INTO settled_parties SELECT number FROM foreign_parties").value();
  store_.execute("DELETE FROM foreign_parties").value();
  const json::array entries{json::object{{"number", lost}, {"name", "Buyer"}},
                            json::object{{"number", kNext}, {"name", "Buyer"}}};
  accepted(post(kOfficer, kForeign, {{"fill", entries}}));
  EXPECT_EQ(names(lost), "Seller to ?");
  EXPECT_EQ(names(kNext), "Seller to ?");
}

}  // namespace
}  // namespace kimberlite::office

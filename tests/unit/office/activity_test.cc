// Tests the activity log: what it records, who reads it, how it is searched, and that it cannot be changed.
#include <gmock/gmock.h>

#include "node/office/activity/outside_steps.h"
#include "node/office/activity/search.h"
#include "node/office/gaps.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

class ActivityLog : public OfficeFixture {
 protected:
  /// Returns one field of the entries that a search finds, from all its pages.
  std::vector<std::string> found(const std::string& query, std::string_view field = "subject") {
    std::vector<std::string> values;
    for (std::string page;;) {
      const json::object response = accepted(get(kAdministrator, "activity?" + page + query));
      for (const json::value& entry : response.at("activity").as_array())
        values.emplace_back(entry.at(field).as_string());
      if (!response.contains("next")) return values;
      page = "older_than=" + json::serialize(response.at("next")) + "&";
    }
  }
  void add(const std::string& time, const Activity& activity, const User& user = kOfficer) {
    log_activity(store_, user, parse_time(time).value(), activity).value();
  }
};

TEST_F(ActivityLog, AChangeHasItsUserItsTimeAndTheFieldsThatDiffer) {
  const json::object company{{"trader", "BW-TRADER-01"}, {"name", "Sample Gems NV"}, {"phone", "1"}};
  accepted(post(kOfficer, "companies", company));
  advance_ms(1'000);
  for (int attempt = 0; attempt < 2; ++attempt)
    accepted(post(kSecondOfficer, "companies", changed(company, {{"phone", "2"}})));
  EXPECT_NE(outcome(post(kTrader, "companies", changed(company, {{"name", "Other"}}))), "ok");
  const json::array entries = list(kAdministrator, "activity");
  ASSERT_EQ(entries.size(), 2U);
  EXPECT_EQ(entries[0].at("holder"), "BW-AIRPORT");
  EXPECT_EQ(entries[0].at("at"), "2027-01-04T09:00:01Z");
  EXPECT_EQ(json::serialize(entries[0].at("before")), R"({"phone":"1"})");
  EXPECT_EQ(json::serialize(entries[0].at("after")), R"({"phone":"2"})");
}

TEST_F(ActivityLog, OnlyAdministratorsReadItAndTheyReadNoTrade) {
  for (const User& user : {kOfficer, kTrader}) EXPECT_EQ(outcome(get(user, "activity")), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(get({User::Role::kOfficer, "BW", "", true}, "activity")), "ok");
  for (const char* resource : {"applications", "remarks", "foreign-parties"})
    EXPECT_EQ(outcome(get(kAdministrator, resource)), "NOT_A_PARTICIPANT key");
}

TEST_F(ActivityLog, RenamingAPersonDoesNotRewriteWhoActed) {
  add("2026-12-31T00:00:00Z", {.action = "user.sign_in"}, {User::Role::kOfficer, "BW-AUTHORITY", "ab"});
  store_.execute("INSERT INTO people (id, kind, holder, name, email) VALUES (7, 'officer', '', 'Officer A', '')")
      .value();
  store_.execute("INSERT INTO person_keys (public_key, person) VALUES ('ab', 7)").value();
  add("2027-01-01T00:00:00Z", {.action = "user.sign_in"}, {User::Role::kOfficer, "BW-AUTHORITY", "ab"});
  store_.execute("UPDATE people SET name = 'Officer B'").value();
  EXPECT_THAT(found("from=2027-01-01", "name"), testing::ElementsAre("Officer A"));
  EXPECT_FALSE(list(kAdministrator, "activity").back().as_object().contains("name")) << "the key had no name then";
}

TEST_F(ActivityLog, TheStoreRefusesChangesUnlessItsTriggersAreGone) {
  add("2027-01-01T00:00:00Z", {.action = "print.again", .reason = "torn"});
  add("2027-01-01T00:00:01Z", {.action = "erasure.person"});
  const std::vector<std::string> changes{
      "UPDATE activity SET actor_code = 'BW-AIRPORT'", "UPDATE activity SET reason = ''",
      "UPDATE activity SET reason = 'lost', erased_by = 2", "DELETE FROM activity WHERE id = 1"};
  for (const std::string& change : changes) EXPECT_FALSE(store_.execute(change)) << change;
  for (const std::string guard : {"facts", "texts", "entries"})
    store_.execute("DROP TRIGGER activity_keeps_" + guard).value();
  for (const std::string& change : changes) EXPECT_TRUE(store_.execute(change)) << change;
}

TEST_F(ActivityLog, SearchesByTextKindAndDays) {
  using testing::ElementsAre;
  add("2027-01-02T23:59:59Z", {.action = "user.download", .subject = "second"});
  add("2027-01-01T00:00:00Z",
      {.action = "company.change", .subject = "first", .before = {{"name", "Société \"Gemme\""}}});
  add("2027-01-03T00:00:00Z", {.action = "print.again", .subject = "third"});
  EXPECT_THAT(found(""), ElementsAre("third", "second", "first"));
  EXPECT_THAT(found("from=2027-01-01&to=2027-01-02"), ElementsAre("second", "first"));
  EXPECT_THAT(found("from=2027-01-03"), ElementsAre("third"));
  EXPECT_THAT(found("kind=downloads"), ElementsAre("second"));
  EXPECT_THAT(found("text=SOCIETE%20%22gemme"), ElementsAre("first"));
  for (const std::string field : {"from", "to", "kind", "older_than"})
    EXPECT_THAT(outcome(get(kAdministrator, "activity?" + field + "=11/2026")), testing::EndsWith(" " + field));
  EXPECT_EQ(outcome(get(kAdministrator, "activity?from=2027-01-02&to=2027-01-01")), "BAD_REQUEST to");
}

TEST_F(ActivityLog, PagesSkipAndRepeatNothing) {
  insert_rows(
      kActivityScanMax + 2,
      "activity SELECT i, 1000 + i / 7, '', 'node', '', 'note.add', 'n' || i || 'x', '', 0, '', '', '', '', '', 0");
  std::vector<std::string> all;
  for (std::int64_t id = kActivityScanMax + 2; id > 0; --id) all.push_back("n" + std::to_string(id) + "x");
  EXPECT_EQ(found(""), all);
  for (const std::string near_the_end : {"n2x", "n3x"})
    EXPECT_THAT(found("text=" + near_the_end), testing::ElementsAre(near_the_end));
}

TEST_F(ActivityLog, ASignatureIsLoggedOnceAndAgainAfterARestore) {
  const std::vector<OutsideStep> steps{{"ab", now_, {.action = "key.revoke", .subject = "cd"}, 4}};
  const auto follow = [&] {
    Session session{store_, world_.state(), "BW", now_};
    log_signatures(session, steps, 6).value();
  };
  back_up();
  follow();
  follow();
  EXPECT_EQ(found("").size(), 1U);
  restore();
  record_gap(store_, {now_, now_}).value();
  follow();
  EXPECT_THAT(found("", "action"), testing::ElementsAre("key.revoke", "records.restore"));
}

}  // namespace
}  // namespace kimberlite::office

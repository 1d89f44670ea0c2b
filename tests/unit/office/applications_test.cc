// Tests applications for certificates: their fields, states and limits, and races with the officer's signature.
#include "node/office/applications.h"

#include "node/office/companies.h"
#include "node/office/parties/certificate_names.h"
#include "proto/text/message_json.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

class Applications : public OfficeFixture {
 protected:
  static json::object goods() { return {{"importer", "IN"}, {"carats", "10.00"}, {"usd", "2500.00"}}; }
  static json::object submission(const json::object& changes = {}) {
    return changed({{"action", "submit"},
                    {"event", goods()},
                    {"consignee", {{"name", "Sample Cutters Ltd"}, {"address", "Surat"}}},
                    {"remark", "Flight on Friday"}},
                   changes);
  }
  /// Returns a request for `action` on the application as it was last seen.
  static json::object action_on(const json::object& seen, const char* action, const json::object& fields = {}) {
    const json::object common{
        {"action", action}, {"id", seen.at("id")}, {"revision", seen.at("revision")}, {"reason", "No invoice"}};
    return changed(submission(common), fields);
  }
  json::object applied(const User& user = kTrader, const json::object& body = submission()) {
    return accepted(post(user, "applications", body)).at("application").as_object();
  }
  std::string act(const User& user, const json::object& seen, const char* action, const json::object& fields = {}) {
    return outcome(post(user, "applications", action_on(seen, action, fields)));
  }
  std::string reserve(const json::object& seen, const std::string& number, const User& user = kOfficer) {
    return act(user, seen, "reserve", {{"number", number}});
  }
  json::object current(const json::object& seen) {
    return list(kOfficer, "applications?id=" + json::serialize(seen.at("id"))).at(0).as_object();
  }
  void issue(const std::string& number, const json::value& private_digest) {
    test::accept(world_, test::office_key("BW"),
                 test::with(test::production(world_, number, "IN"), {{"private_digest", private_digest}}));
  }
  void insert_applications(std::int64_t count, const std::string& state) {
    insert_rows(count,
                "applications SELECT NULL, 1, '" + state + "', 'T' || i, 0, '', '', '', '', '{}', '', '', '', ''");
  }
};

TEST_F(Applications, AreApprovedWhenTheLedgerHasTheReservedNumberWithTheirDigest) {
  const json::object application = applied();
  EXPECT_EQ(application.at("state"), "submitted");
  EXPECT_EQ(application.at("submitted"), "2027-01-04T09:00:00Z");
  EXPECT_EQ(application.at("event"), changed(goods(), {{"exporter_trader", "BW-TRADER-01"}}));
  EXPECT_NE(applied().at("private_digest"), application.at("private_digest")) << "the digest is salted";
  const json::object corrected{{"name", "Sample Cutters Pvt Ltd"}, {"address", "Mumbai"}};
  EXPECT_EQ(act(kOfficer, application, "reserve", {{"number", "BW-0000001"}, {"consignee", corrected}}), "ok");
  EXPECT_EQ(current(application), changed(application, {{"number", "BW-0000001"}}));
  EXPECT_FALSE(find_foreign_party(store_, "BW-0000001").value());

  issue("BW-0000001", application.at("private_digest"));
  EXPECT_EQ(accepted(get(kTrader, "foreign-parties?numbers=BW-0000001")).at("parties").at("BW-0000001"), corrected);
  EXPECT_EQ(current(application),
            changed(application,
                    {{"number", "BW-0000001"}, {"state", "approved"}, {"revision", 2}, {"consignee", corrected}}));
  EXPECT_EQ(list(kOfficer, "applications?state=submitted").size(), 1U);
  EXPECT_EQ(reserve(current(application), "BW-0000002"), "WRONG_STATE id");
  EXPECT_EQ(act(kTrader, current(application), "withdraw"), "WRONG_STATE id");

  accepted(post(kOfficer, "foreign-parties", {{"number", "BW-0000001"}, {"name", "Later Name"}}));
  current(application);
  EXPECT_EQ(find_foreign_party(store_, "BW-0000001").value().value().name, "Later Name");
}

TEST_F(Applications, NameTheMiningZoneIfTheCertificateMust) {
  const json::object earlier = applied();
  test::accept(world_, test::root("BW"), R"({"action":"area.close","zone":"BW-A","cause":"unrest"})");
  EXPECT_EQ(outcome(post(kTrader, "applications", submission())), "ZONE_NOT_ALLOWED zone");
  EXPECT_EQ(act(kTrader, earlier, "submit"), "ZONE_NOT_ALLOWED zone");
  applied(kTrader, submission({{"event", changed(goods(), {{"zone", "BW-B"}})}}));
  applied(kTrader, submission({{"event", changed(goods(), {{"basis", "reexport"}})}}));
}

TEST_F(Applications, CanBeReturnedChangedRejectedAndWithdrawn) {
  const json::object first = applied();
  EXPECT_EQ(act(kOfficer, first, "request_changes", {{"reason", " "}}), "MISSING_FIELD reason");
  const json::object returned = applied(kOfficer, action_on(first, "request_changes"));
  EXPECT_EQ(returned, changed(first, {{"state", "changes_needed"}, {"revision", 2}, {"reason", "No invoice"}}));
  EXPECT_EQ(notices_.back().kind, Notice::Kind::kChangesRequested);
  EXPECT_EQ(notices_.back().company.trader, "BW-TRADER-01");
  EXPECT_EQ(reserve(returned, "BW-0000001"), "WRONG_STATE id");
  EXPECT_EQ(act(kTrader, first, "submit"), "WRONG_STATE revision");

  const json::object second = applied(kTrader, action_on(returned, "submit", {{"remark", "Invoice 7"}}));
  EXPECT_EQ(
      second,
      changed(first, {{"revision", 3}, {"remark", "Invoice 7"}, {"private_digest", second.at("private_digest")}}));
  EXPECT_NE(second.at("private_digest"), first.at("private_digest"));
  EXPECT_EQ(reserve(first, "BW-0000001"), "WRONG_STATE revision") << "the officer has not seen the change";
  EXPECT_EQ(applied(kOfficer, action_on(second, "reject")).at("state"), "rejected");
  EXPECT_EQ(notices_.back().kind, Notice::Kind::kApplicationRejected);
  EXPECT_EQ(act(kTrader, current(first), "submit"), "WRONG_STATE id");
  EXPECT_EQ(applied(kTrader, action_on(applied(), "withdraw")).at("state"), "withdrawn");
}

TEST_F(Applications, AreSubmittedOnceIfTheRequestIsRepeated) {
  const json::object request = submission({{"request_id", std::string(32, 'a')}});
  const json::object first = applied(kTrader, request);
  const std::size_t notices = notices_.size();
  EXPECT_EQ(applied(kTrader, request), first);
  EXPECT_EQ(outcome(post(kTrader, "applications", changed(request, {{"remark", "Other"}}))), "WRONG_STATE request_id");
  EXPECT_EQ(list(kOfficer, "applications"), json::array{current(first)});
  EXPECT_EQ(notices_.size(), notices);
  EXPECT_EQ(outcome(post(kTrader, "applications", submission({{"request_id", "1"}}))), "BAD_REQUEST request_id");
  EXPECT_EQ(applied(kOtherTrader, request).at("id"), 2) << "each trader has its own request IDs";
  EXPECT_EQ(applied(kTrader, submission({{"request_id", std::string(32, 'b')}})).at("id"), 3);

  const json::object edit = action_on(first, "submit", {{"remark", "Other"}, {"request_id", std::string(32, 'c')}});
  const json::object second = applied(kTrader, edit);
  EXPECT_EQ(second.at("revision"), 2);
  EXPECT_EQ(applied(kTrader, edit), second);
}

TEST_F(Applications, OfAnotherTraderLookLikeNone) {
  const json::object application = applied();
  EXPECT_EQ(list(kOtherTrader, "applications"), json::array());
  EXPECT_EQ(list(kOtherTrader, "applications?id=1"), json::array());
  EXPECT_EQ(list(kTrader, "applications?id=1").at(0), application);
  for (const char* action : {"submit", "withdraw", "reject", "request_changes", "reserve"}) {
    const auto error_for = [&](int id) {
      const json::object body = action_on(application, action, {{"id", id}, {"number", "BW-0000001"}});
      return post(kOtherTrader, "applications", body).error().to_string();
    };
    EXPECT_EQ(error_for(1), error_for(2)) << action;
  }
}

TEST_F(Applications, EachActionBelongsToOneRole) {
  const json::object application = applied();
  for (const char* action : {"submit", "withdraw"})
    EXPECT_EQ(act(kOfficer, application, action), "NOT_A_PARTICIPANT key") << action;
  for (const char* action : {"reject", "request_changes", "reserve"})
    EXPECT_EQ(act(kTrader, application, action, {{"number", "BW-0000001"}}), "NOT_A_PARTICIPANT key") << action;
}

TEST_F(Applications, TwoOfficersCanSignOnlyTheSameNumber) {
  const json::object application = applied();
  EXPECT_EQ(reserve(application, "BW-0000001"), "ok");
  EXPECT_EQ(reserve(application, "BW-0000002", kSecondOfficer), "WRONG_STATE number");
  EXPECT_EQ(reserve(application, "BW-0000001", kSecondOfficer), "ok");
  advance_ms(kNumberHoldMs - 1);
  EXPECT_EQ(reserve(application, "BW-0000002"), "WRONG_STATE number");
  advance_ms(1);
  EXPECT_EQ(reserve(application, "BW-0000002"), "ok");
}

TEST_F(Applications, OnlyOneOfSeveralConcurrentChangesSucceeds) {
  const json::object application = applied();
  const json::object edit = action_on(application, "submit");
  EXPECT_EQ(post_concurrently(kTrader, "applications", {edit, edit, edit}), 1U);
  std::vector<json::object> reservations;
  for (const char* number : {"BW-0000001", "BW-0000002", "BW-0000003"})
    reservations.push_back(action_on(current(application), "reserve", {{"number", number}}));
  EXPECT_EQ(post_concurrently(kOfficer, "applications", reservations), 1U);
}

TEST_F(Applications, GetAnotherNumberIfTheReservedOneIsTaken) {
  const json::object slower = applied();
  const json::object faster = applied();
  EXPECT_EQ(reserve(slower, "BW-0000001"), "ok");
  EXPECT_EQ(act(kOfficer, faster, "reserve", {{"number", "BW-0000001"}, {"consignee", nullptr}}), "ok");
  issue("BW-0000001", faster.at("private_digest"));
  EXPECT_EQ(current(slower), slower);
  EXPECT_FALSE(find_foreign_party(store_, "BW-0000001").value());
  EXPECT_EQ(reserve(slower, "BW-0000001"), "DUPLICATE_NUMBER number");
  EXPECT_EQ(reserve(slower, "BW-0000002"), "ok");
  issue("BW-0000002", slower.at("private_digest"));
  EXPECT_EQ(list(kTrader, "applications?state=approved").size(), 2U);
}

TEST_F(Applications, CannotChangeWhileTheOfficerSigns) {
  const json::object application = applied();
  EXPECT_EQ(reserve(application, "BW-0000001"), "ok");
  advance_ms(kSigningTimeMs - 1);
  EXPECT_EQ(act(kTrader, application, "submit"), "WRONG_STATE id");
  EXPECT_EQ(act(kTrader, application, "withdraw"), "WRONG_STATE id");
  EXPECT_EQ(act(kSecondOfficer, application, "reject"), "WRONG_STATE id");
  advance_ms(1);
  EXPECT_EQ(act(kTrader, application, "withdraw"), "ok");
  issue("BW-0000001", application.at("private_digest"));
  EXPECT_EQ(current(application).at("state"), "approved") << "a late signature still counts";
}

TEST_F(Applications, ALateSignatureRestoresTheSignedRevision) {
  const json::object signed_revision = applied();
  EXPECT_EQ(reserve(signed_revision, "BW-0000001"), "ok");
  advance_ms(kSigningTimeMs);
  const json::object edited =
      applied(kTrader, action_on(signed_revision, "submit", {{"event", changed(goods(), {{"carats", "11.00"}})}}));
  EXPECT_EQ(reserve(edited, "BW-0000002"), "WRONG_STATE number") << "the first signature may still be on its way";
  EXPECT_EQ(reserve(edited, "BW-0000001"), "ok");
  issue("BW-0000001", signed_revision.at("private_digest"));
  EXPECT_EQ(current(edited), changed(signed_revision, {{"state", "approved"},
                                                       {"submitted", edited.at("submitted")},
                                                       {"number", "BW-0000001"},
                                                       {"revision", 3}}));
}

TEST_F(Applications, KeepTheirReservationWhileAClockIsAhead) {
  const json::object application = applied();
  EXPECT_EQ(reserve(application, "BW-0000001"), "ok");
  clock_ahead_ms_ = kLateSignatureMs;
  EXPECT_TRUE(current(application).contains("number"));
  advance_ms(kLateSignatureMs);
  EXPECT_FALSE(current(application).contains("number"));
}

TEST_F(Applications, StayApprovedAfterARestore) {
  const json::object application = applied();
  const json::object other = applied();
  back_up();
  EXPECT_EQ(reserve(application, "BW-0000001"), "ok");
  issue("BW-0000001", application.at("private_digest"));
  const json::object approved = current(application);
  restore();
  EXPECT_EQ(reserve(application, "BW-0000002"), "WRONG_STATE id");
  EXPECT_EQ(current(application), approved);
  EXPECT_EQ(find_foreign_party(store_, "BW-0000001").value().value().name, "Sample Cutters Ltd");
  EXPECT_EQ(current(other), other) << "it has the same goods, but another digest";
}

TEST_F(Applications, StayApprovedIfTheRestoreLosesTheApprovedRevision) {
  const json::object returned = applied(kOfficer, action_on(applied(), "request_changes"));
  back_up();
  const json::object second = applied(kTrader, action_on(returned, "submit", {{"remark", "Invoice 7"}}));
  const json::object third = applied(kTrader, action_on(second, "submit", {{"remark", "Invoice 8"}}));
  issue("BW-0000001", third.at("private_digest"));
  restore();
  EXPECT_EQ(act(kTrader, returned, "submit"), "WRONG_STATE id");
  EXPECT_EQ(current(returned).at("state"), "approved");
  EXPECT_EQ(current(returned).at("number"), "BW-0000001");
  EXPECT_TRUE(text_at(current(returned), "reason").contains("a later version"));
}

TEST_F(Applications, AreNotApprovedByAnotherExportersCertificate) {
  const json::object application = applied();
  const auto copied =
      test::with(test::production(world_, "GH-0000001", "IN"), {{"private_digest", application.at("private_digest")}});
  test::accept(world_, test::office_key("GH"), copied);
  EXPECT_EQ(current(application), application);
}

TEST_F(Applications, DoNotChangeOnANodeThatIsBehind) {
  is_ledger_current_ = false;
  const json::object application = applied();
  EXPECT_EQ(reserve(application, "BW-0000001"), "UNAVAILABLE node");
  EXPECT_EQ(act(kTrader, application, "withdraw"), "UNAVAILABLE node") << "it may have been approved";
}

TEST_F(Applications, HaveALimitedNumberOfReservations) {
  const json::object application = applied();
  for (std::int64_t count = 1; count <= kReservationsMax; ++count) {
    EXPECT_EQ(reserve(application, test::certificate_number("BW", static_cast<std::uint64_t>(count))), "ok");
    advance_ms(kNumberHoldMs);
  }
  EXPECT_EQ(reserve(application, "BW-0000099"), "RECORD_FULL number");
  advance_ms(kLateSignatureMs);
  EXPECT_EQ(current(application), application);
  EXPECT_EQ(reserve(application, "BW-0000099"), "ok");
}

TEST_F(Applications, TakeOnlyValidFieldsThatATraderMayPropose) {
  const json::object line{{"hs", "710231"}, {"carats", "10.00"}, {"usd", "2500.00"}};
  const json::object source{{"number", "ZA-0000001"}, {"carats", "10.00"}};
  const json::object complete = changed(goods(), {{"basis", "reexport"},
                                                  {"origins", {"AO", "ZA"}},
                                                  {"unknown_origin", true},
                                                  {"parcels", 2},
                                                  {"hs", json::array{line}},
                                                  {"sources", json::array{source}},
                                                  {"exporter_trader", "BW-TRADER-01"},
                                                  {"importer_trader", "IN-TRADER-01"},
                                                  {"zone", "NORTH"}});
  EXPECT_EQ(applied(kTrader, submission({{"event", complete}})).at("event"), complete);
  const std::vector<std::pair<json::object, std::string>> cases{
      {{{"action", "cert.issue"}}, "ok"},
      {{{"basis", "reexport"}, {"allocated", true}}, "ok"},
      {{{"allocated", true}, {"sources", json::parse(R"([{"number": "IN-0000001", "carats": "1.00"}])")}},
       "BAD_REQUEST allocated"},
      {{{"action", "cert.void"}}, "UNKNOWN_FIELD event"},
      {{{"number", "BW-0000001"}}, "UNKNOWN_FIELD event"},
      {{{"body", "BW-AUTHORITY"}}, "UNKNOWN_FIELD event"},
      {{{"expiry_date", "2030-01-01"}}, "UNKNOWN_FIELD event"},
      {{{"private_digest", test::digest_of('a')}}, "UNKNOWN_FIELD event"},
      {{{"exporter_trader", "BW-TRADER-02"}}, "WRONG_PARTY exporter_trader"},
      {{{"importer", nullptr}}, "MISSING_FIELD importer"},
      {{{"importer_trader", "Sample Cutters Ltd"}}, "FIELD_OUT_OF_RANGE importer_trader"},
      {{{"carats", "ten"}}, "BAD_AMOUNT carats"},
      {{{"carats", "0"}}, "BAD_AMOUNT carats"},
      {{{"usd", nullptr}}, "BAD_AMOUNT usd"},
      {{{"hs", json::array(4, line)}}, "FIELD_OUT_OF_RANGE hs"},
      {{{"sources", json::array(500, source)}}, "TEXT_TOO_LONG event"}};
  for (const auto& [change, expected] : cases) {
    const json::object body = submission({{"event", changed(goods(), change)}});
    EXPECT_EQ(outcome(post(kTrader, "applications", body)), expected) << change.begin()->key();
  }
}

TEST_F(Applications, InvalidRequestsNameTheField) {
  const std::vector<std::pair<json::object, std::string>> cases{
      {{{"action", "approve"}}, "BAD_REQUEST action"},
      {{{"event", "x"}}, "BAD_REQUEST event"},
      {{{"consignee", "x"}}, "BAD_REQUEST consignee"},
      {{{"consignee", json::object{{"name", "a\nb"}}}}, "FIELD_OUT_OF_RANGE consignee.name"},
      {{{"remark", std::string(2'001, 'x')}}, "TEXT_TOO_LONG remark"},
      {{{"id", 0}, {"revision", 1}}, "BAD_REQUEST id"},
      {{{"id", 1}}, "MISSING_FIELD revision"}};
  for (const auto& [change, expected] : cases)
    EXPECT_EQ(outcome(post(kTrader, "applications", submission(change))), expected);
  EXPECT_EQ(outcome(get(kTrader, "applications?id=x")), "BAD_REQUEST id");
  EXPECT_EQ(outcome(get(kTrader, "applications?state=open")), "BAD_REQUEST state");
  EXPECT_EQ(reserve(applied(), "BW-1"), "BAD_REQUEST number");
}

TEST_F(Applications, AreLimitedWhileOpen) {
  const json::object first = applied();
  for (std::int64_t count = 1; count < kOpenApplicationsPerTraderMax; ++count) applied();
  EXPECT_EQ(outcome(post(kTrader, "applications", submission())), "RECORD_FULL applications");
  insert_applications(kOpenApplicationsMax - kOpenApplicationsPerTraderMax - 1, "changes_needed");
  applied(kOtherTrader);
  EXPECT_EQ(outcome(post(kOtherTrader, "applications", submission())), "RECORD_FULL applications");
  EXPECT_EQ(act(kTrader, first, "submit"), "ok");
  EXPECT_EQ(act(kTrader, current(first), "withdraw"), "ok");
  EXPECT_EQ(outcome(post(kTrader, "applications", submission())), "ok");
}

TEST_F(Applications, AreLimitedPerTraderAndDay) {
  json::object application = applied();
  for (std::int64_t count = 1; count < kSubmissionsPerDayMax; ++count)
    application = applied(kTrader, action_on(application, "submit"));
  advance_ms(kDayMs - 1);
  EXPECT_EQ(act(kTrader, application, "submit"), "RECORD_FULL applications");
  applied(kOtherTrader);
  advance_ms(1);
  EXPECT_EQ(act(kTrader, application, "submit"), "ok");
}

TEST_F(Applications, ClosedOnesNeverPushAnOpenOneOffTheList) {
  const json::object open = applied();
  EXPECT_EQ(act(kTrader, applied(), "withdraw"), "ok");
  insert_applications(kClosedRowsMax + 5, "rejected");
  const json::array listed = list(kOfficer, "applications");
  EXPECT_EQ(std::ssize(listed), kClosedRowsMax + 1);
  EXPECT_EQ(listed.back(), open);
  EXPECT_EQ(list(kTrader, "applications").size(), 2U);
  EXPECT_EQ(list(kOfficer, "applications?id=2").size(), 1U);
}

}  // namespace
}  // namespace kimberlite::office

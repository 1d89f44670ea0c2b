// Tests people and the enrolment of officers against the ledger's real rules for keys.
#include <gmock/gmock.h>

#include <string>
#include <vector>

#include "node/office/invitations.h"
#include "node/office/notes.h"
#include "proto/base/encoding.h"
#include "proto/keys/key_claim.h"
#include "proto/text/event_json.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

class People : public OfficeFixture {
 protected:
  using Texts = std::vector<std::string>;

  void SetUp() override {
    save_sample_company(kTrader.code);
    for (const auto& [user, name] : {std::pair(first_, "Administrator A"), std::pair(second_, "Administrator B")}) {
      sign(test::root("BW"), {{"action", "key.register"},
                              {"kind", "administrator"},
                              {"holder", user.code},
                              {"public_key", user.public_key}});
      ASSERT_EQ(save(user, {{"public_key", user.public_key}}, name, user.code + "@example.org"), "ok");
    }
  }

  static test::Signer key_named(const std::string& label) { return test::office_key("BW", label); }
  static std::string hex_of(const std::string& label) { return key_named(label).public_key().hex(); }
  void sign(const test::Signer& signer, const json::object& event) {
    test::accept(world_, signer, event_from_json(event).value());
  }
  std::string save(const User& user, const json::object& who, const std::string& name, const std::string& email) {
    return outcome(post(user, "people", changed(who, {{"name", name}, {"email", email}})));
  }
  static json::object invitee(const char* name, const char* email) { return {{"name", name}, {"email", email}}; }
  std::string invited(const User& user, const json::object& body) {
    return text_at(accepted(post(user, "invitations", body)), "token");
  }
  std::string invited_employee(const char* name, const char* email) {
    return invited(kOfficer, {{"trader", kTrader.code}, {"person", invitee(name, email)}});
  }
  json::object opened(const std::string& token, const json::object& key = {}) {
    return accepted(post(kAnonymous, "enrolment", changed(key, {{"token", token}}))).at("invitation").as_object();
  }
  /// Submits the key with this label, and returns the event that registers it.
  json::object submitted(const std::string& token, const std::string& label) {
    const json::object invitation = opened(token);
    const bool is_officer = invitation.contains("kind");
    const std::string holder = text_at(invitation, is_officer ? "office" : "trader");
    const Signature proof =
        key_named(label).key->sign_tagged(kKeyClaimTag, key_claim(test::world_chain_id().view(), "BW", holder));
    const json::object key{{"public_key", hex_of(label)}, {"proof", to_hex(proof.view())}};
    return changed(key, {{"action", "key.register"},
                         {"kind", is_officer ? "body" : "trader"},
                         {"holder", holder},
                         {"exporting", is_officer},
                         {"private_digest", opened(token, key).at("private_digest")}});
  }
  json::object listed(const std::string& name = "Officer D", const std::string& target = "people") {
    for (const json::value& person : list(first_, target))
      if (text_at(person.as_object(), "name") == name) return person.as_object();
    return {};
  }
  /// Returns the addresses of the notices since the last call.
  Texts notified() {
    Texts addresses;
    for (const Notice& notice : notices_)
      if (notice.kind != Notice::Kind::kAddressRetired) addresses.push_back(notice.company.email);
    notices_.clear();
    return addresses;
  }
  Texts logged(const std::string& actions, const std::string& columns = "actor_name || ' > ' || subject_name") {
    return store_
        .rows(+[](const tables::Statement& row) { return row.text(0); },
              "SELECT action || ' ' || " + columns + " FROM activity WHERE action GLOB ? ORDER BY id", {actions})
        .value();
  }

  const User first_{User::Role::kAdministrator, "ADMIN-1", hex_of("ADMIN-1")};
  const User second_{User::Role::kAdministrator, "ADMIN-2", hex_of("ADMIN-2")};
  const User root_{User::Role::kOfficer, "BW", test::root("BW").public_key().hex(), true};
  const json::object officer_{{"kind", "officer"},
                              {"office", "BW-AUTHORITY"},
                              {"exporting", true},
                              {"person", invitee("Officer D", "d@example.org")}};
};

TEST_F(People, AnOfficerIsInvitedApprovedTwiceAndRemoved) {
  EXPECT_EQ(accepted(get(first_, "people")).at("approval"), "administrators");
  const std::string token = invited(first_, officer_);
  EXPECT_EQ(notified(), Texts{"d@example.org"});
  EXPECT_EQ(listed().at("status"), "invited");
  EXPECT_FALSE(opened(token).at("person").as_object().contains("email"));
  EXPECT_EQ(list(kOfficer, "invitations"), json::array());
  EXPECT_EQ(store_.number("SELECT count(*) FROM invitations").value(), 0) << "release 0.4.0 reads this table";
  EXPECT_EQ(open_invitation_ids(store_).value().size(), 1U);

  const json::object registration = submitted(token, "D");
  EXPECT_EQ(notified(), (Texts{"ADMIN-1@example.org", "ADMIN-2@example.org"}));
  EXPECT_EQ(listed().at("status"), "submitted");
  sign(key_named("ADMIN-1"), registration);
  EXPECT_EQ(listed().at("status"), "needs_second_approval");
  sign(key_named("ADMIN-2"), {{"action", "key.approve"}, {"public_key", hex_of("D")}});
  EXPECT_EQ(listed().at("status"), "active");
  EXPECT_EQ(opened(token).at("state"), "approved");
  test::accept(world_, key_named("ADMIN-1"), test::revoke(key_named("D")));
  EXPECT_EQ(listed().at("status"), "removed");
  EXPECT_EQ(listed().at("mail_stopped"), true);
  EXPECT_EQ(save(first_, {{"id", listed().at("id")}}, "Officer E", "d@example.org"), "WRONG_STATE name");
  EXPECT_EQ(logged("invitation.*"),
            (Texts{"invitation.send Administrator A > Officer D", "invitation.submit Officer D > Officer D"}));
  advance_ms(kInvitationLifetimeMs);
  EXPECT_THAT(json::serialize(opened(token)), testing::Not(testing::HasSubstr("Officer D")));
}

TEST_F(People, TheRootKeyApprovesOnEarlierRulesOrWithOneAdministrator) {
  test::accept(world_, test::root("BW"), test::revoke(key_named("ADMIN-2")));
  EXPECT_EQ(accepted(get(root_, "people")).at("approval"), "root");
  world_ = test::new_world(3);
  EXPECT_EQ(accepted(get(root_, "people")).at("has_administrator_rules"), false);
  sign(test::root("BW"), submitted(invited(root_, officer_), "D"));
  EXPECT_EQ(listed().at("status"), "active");
  EXPECT_FALSE(notices_.back().is_personal) << "the office hears of the key";
}

TEST_F(People, RefusesAWrongInvitationAndKeepsNothingOfIt) {
  const auto invite_with = [&](const json::object& changes) {
    return outcome(post(first_, "invitations", changed(officer_, changes)));
  };
  EXPECT_EQ(invite_with({{"exporting", false}}), "MISSING_FIELD exporting");
  EXPECT_EQ(invite_with({{"office", "Sample office"}}), "BAD_REQUEST office");
  EXPECT_EQ(invite_with({{"kind", "administrator"}}), "BAD_REQUEST kind");
  EXPECT_EQ(invite_with({{"person", nullptr}}), "MISSING_FIELD person");
  EXPECT_EQ(invite_with({{"person", invitee(" ", "")}}), "MISSING_FIELD person.name");
  EXPECT_EQ(invite_with({{"person", invitee("D", "a@example.org, b@example.org")}}), "BAD_REQUEST person.email");
  EXPECT_EQ(invite_with({{"person", json::object{{"id", 1}}}}), "NOT_FOUND person.id");
  EXPECT_EQ(invite_with({{"replaces", second_.public_key}}), "UNKNOWN_KEY replaces");
  EXPECT_EQ(invite_with({{"kind", "trader"}, {"trader", kTrader.code}}), "NOT_A_PARTICIPANT key");
  for (const User& user : {kOfficer, kTrader})
    EXPECT_EQ(outcome(post(user, "invitations", officer_)), "NOT_A_PARTICIPANT key");
  EXPECT_TRUE(listed().empty());
}

TEST_F(People, AnInvitationIsRepeatedCancelledOrExpires) {
  const std::string lost_response = invited(first_, officer_);
  const json::object officers{{"cancel", opened(invited(first_, officer_)).at("id")}};
  const json::object employees{{"cancel", opened(invited_employee("Employee A", "")).at("id")}};
  EXPECT_EQ(opened(lost_response).at("state"), "cancelled");
  EXPECT_EQ(outcome(post(kOfficer, "invitations", officers)), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(post(first_, "invitations", employees)), "NOT_A_PARTICIPANT key");
  for (const User& user : {first_, second_}) accepted(post(user, "invitations", officers));
  EXPECT_EQ(listed().at("status"), "cancelled");
  EXPECT_EQ(logged("invitation.cancel").size(), 2U);
  advance_ms(kInvitationLifetimeMs);
  EXPECT_EQ(listed("Employee A", "people?trader=BW-TRADER-01").at("status"), "link_expired");
  EXPECT_EQ(logged("invitation.expire", "actor_role"), Texts{"invitation.expire node"});
}

TEST_F(People, OneAdministratorCannotMisleadOrSilenceTheOther) {
  const std::string token = invited(first_, officer_);
  const json::object who{{"id", listed().at("id")}};
  EXPECT_EQ(save(first_, who, "Officer D", "other@example.org"), "WRONG_STATE email");
  sign(key_named("ADMIN-1"), submitted(token, "D"));
  EXPECT_EQ(save(first_, who, "Officer E", "d@example.org"), "WRONG_STATE name");
  EXPECT_EQ(save(first_, {{"public_key", hex_of("D")}}, "Officer E", ""), "EXISTS_ALREADY public_key");
  EXPECT_EQ(listed().at("can_change"), json::array());
  EXPECT_EQ(save(first_, {{"id", 2}}, "Administrator B", ""), "NOT_A_PARTICIPANT email");
  EXPECT_EQ(save(first_, {{"id", 1}}, "Administrator B", "ADMIN-1@example.org"), "NOT_A_PARTICIPANT name");

  sign(key_named("ADMIN-2"), {{"action", "key.approve"}, {"public_key", hex_of("D")}});
  EXPECT_EQ(outcome(post(first_, "invitations",
                         changed(officer_, {{"person", invitee("Officer E", "")}, {"replaces", hex_of("D")}}))),
            "UNKNOWN_KEY replaces");
  notified();
  EXPECT_EQ(save(kOfficer, who, "Officer E", "d@example.org"), "NOT_A_PARTICIPANT name");
  EXPECT_EQ(save(first_, who, "Officer E", "d@example.org"), "ok");
  EXPECT_EQ(notified(), Texts{"ADMIN-2@example.org"});
  EXPECT_EQ(logged("person.change", "old_values || new_values"),
            Texts{R"(person.change {"name":"Officer D"}{"name":"Officer E"})"});
  EXPECT_EQ(save(first_, who, "Officer E", "e@example.org"), "ok");
  EXPECT_EQ(notices_.at(0).kind, Notice::Kind::kAddressRetired);
  EXPECT_EQ(notified(), (Texts{"d@example.org", "ADMIN-2@example.org"}));
}

TEST_F(People, AnAdministratorCannotTakeAColleaguesNameUnnoticed) {
  const User third{User::Role::kAdministrator, "ADMIN-3", hex_of("ADMIN-3")};
  const json::object key{{"public_key", third.public_key}};
  sign(test::root("BW"), changed(key, {{"action", "key.register"}, {"kind", "administrator"}, {"holder", third.code}}));
  EXPECT_EQ(save(third, key, "Administrator B", "ADMIN-2@example.org"), "EXISTS_ALREADY name");
  EXPECT_EQ(save(root_, {{"id", 1}}, "administrator-b.", ""), "EXISTS_ALREADY name");
  invited(first_, officer_);
  notified();
  EXPECT_EQ(save(third, key, "Officer D", ""), "ok");
  EXPECT_EQ(notified(), (Texts{"ADMIN-1@example.org", "ADMIN-2@example.org"}));
  EXPECT_THAT(logged("person.name", "new_values").back(), testing::HasSubstr("shared_name"));
  test::accept(world_, test::root("BW"), test::revoke(key_named("ADMIN-2")));
  EXPECT_EQ(save(root_, {{"id", 1}}, "Administrator B", ""), "ok");
}

TEST_F(People, ACorrectedInvitationFirstCancelsTheEarlierOne) {
  const std::string token = invited(first_, officer_);
  json::object again = changed(officer_, {{"person", invitee("officer d", "other@example.org")}});
  EXPECT_EQ(outcome(post(first_, "invitations", again)), "EXISTS_ALREADY person.name");
  EXPECT_EQ(outcome(post(first_, "invitations", changed(again, {{"corrects", 99}}))), "NOT_FOUND corrects");
  again["corrects"] = opened(token).at("id");
  EXPECT_EQ(outcome(post(first_, "invitations", changed(again, {{"exporting", false}}))), "MISSING_FIELD exporting");
  EXPECT_EQ(opened(token).at("state"), "open");
  invited(first_, again);
  EXPECT_EQ(logged("invitation.*", "subject_name"),
            (Texts{"invitation.send Officer D", "invitation.cancel Officer D", "invitation.send officer d"}));
  EXPECT_EQ(outcome(post(first_, "invitations", again)), "ok") << "a lost response can be retried";
}

TEST_F(People, AKeyRegisteredForAnotherOfficeDoesNotGetTheName) {
  json::object registration = submitted(invited(first_, officer_), "D");
  registration.erase("proof");
  sign(key_named("ADMIN-1"), changed(registration, {{"holder", "BW-AIRPORT"}}));
  EXPECT_EQ(listed().at("keys"), json::array());
}

TEST_F(People, AnExistingKeyKeepsItsNotedNameUntilItIsNamed) {
  const User own{User::Role::kOfficer, "BW-AUTHORITY", test::office_key("BW").public_key().hex()};
  const json::object key{{"public_key", own.public_key}};
  add_note(notes_, {0, "key/" + own.public_key, "", "", "Officer A\nRoom 4", ""}).value();
  EXPECT_EQ(listed("Officer A").at("status"), "active");
  EXPECT_FALSE(listed("Officer A").contains("id"));
  EXPECT_EQ(save(kSecondOfficer, key, "Officer B", ""), "NOT_A_PARTICIPANT name");
  invited(first_, officer_);
  EXPECT_EQ(save(own, key, "Officer D", "d@example.org"), "EXISTS_ALREADY name");
  for (int attempt = 0; attempt < 2; ++attempt) EXPECT_EQ(save(own, key, "Officer B", ""), "ok");
  EXPECT_EQ(save(own, {{"id", listed("Officer B").at("id")}}, "Officer B", "b@example.org"), "ok");
  EXPECT_EQ(save(root_, {{"public_key", test::office_key("EC").public_key().hex()}}, "Officer C", ""),
            "UNKNOWN_KEY public_key");
  EXPECT_EQ(save(root_, {{"id", 99}}, "Officer C", ""), "NOT_FOUND id");
}

TEST_F(People, ColleaguesHaveTheirOwnLinksAndOnlyTheirCompanySeesThem) {
  const json::object company = list(kTrader, "companies").at(0).as_object();
  const std::string token = invited_employee("Employee A", "employee.a@example.org");
  const std::string shared = invited_employee("Employee B", text_at(company, "email").c_str());
  invited(kOfficer, {{"trader", kTrader.code}});
  EXPECT_EQ(notified().at(0), "employee.a@example.org");
  EXPECT_EQ(list(kTrader, "companies").at(0), company);
  EXPECT_EQ(opened(shared).at("state"), "open");
  accepted(post(kTrader, "companies", changed(company, {{"email", "new@example.org"}})));
  EXPECT_EQ(opened(token).at("state"), "open");
  EXPECT_EQ(opened(shared).at("state"), "cancelled") << "its waiting message would follow the company's address";
  EXPECT_EQ(logged("company.change", "new_values"), Texts{R"(company.change {"email":"new@example.org"})"});

  EXPECT_EQ(list(kTrader, "people").size(), 3U) << "two invited people, and one unnamed key";
  EXPECT_THAT(json::serialize(list(kOtherTrader, "people")), testing::Not(testing::HasSubstr("Employee")));
  EXPECT_EQ(outcome(get(kOtherTrader, "people?trader=BW-TRADER-01")), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(save(kTrader, {{"id", 1}}, "Administrator A", "ADMIN-1@example.org"), "NOT_A_PARTICIPANT key");
}

TEST_F(People, ACompanysAddressStopsWithItsPersonAndResumesWithANewKey) {
  const auto company = [&] { return list(kTrader, "companies").at(0).as_object(); };
  const std::string lost = test::trader("BW").public_key().hex();
  ASSERT_EQ(save(kOfficer, {{"public_key", lost}}, "Employee A", text_at(company(), "email")), "ok");
  test::accept(world_, test::root("BW"), test::revoke(test::trader("BW")));
  const json::object who{{"id", list(kTrader, "people").at(0).at("id")}};
  const json::object registration =
      submitted(invited(kOfficer, {{"trader", kTrader.code}, {"person", who}, {"replaces", lost}}), "NEW");
  EXPECT_TRUE(company().contains("mail_stopped"));
  sign(test::root("BW"), registration);
  EXPECT_FALSE(company().contains("mail_stopped"));
  EXPECT_EQ(list(kTrader, "people").at(0).at("keys").as_array().size(), 2U);
}

TEST_F(People, AnErasedPersonCannotBeNamedOrInvitedAgain) {
  sign(test::root("BW"), submitted(invited(first_, officer_), "D"));
  test::accept(world_, test::root("BW"), test::revoke(key_named("D")));
  const json::object who{{"id", listed().at("id")}};
  accepted(
      post(first_, "erasures",
           {{"kind", "person"}, {"subject", json::serialize(who.at("id"))}, {"request_id", std::string(32, '0')}}));
  EXPECT_EQ(save(root_, who, "Officer E", ""), "WRONG_STATE name");
  EXPECT_EQ(outcome(post(first_, "invitations", changed(officer_, {{"person", who}}))), "NOT_FOUND person.id");
}

TEST_F(People, ARestoredStoreFindsTheOfficersKeyOnTheLedger) {
  const std::string token = invited(first_, officer_);
  back_up();
  sign(key_named("ADMIN-1"), submitted(token, "D"));
  restore();
  EXPECT_EQ(listed().at("status"), "needs_second_approval");
  EXPECT_EQ(logged("invitation.match").size(), 1U);
  test::accept(world_, key_named("ADMIN-2"), test::revoke(key_named("D")));
  EXPECT_EQ(listed().at("status"), "declined");
  EXPECT_EQ(opened(token).at("state"), "cancelled");
}

}  // namespace
}  // namespace kimberlite::office

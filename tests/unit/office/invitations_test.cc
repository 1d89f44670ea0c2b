// Tests invitations and enrolment against the ledger's real rules for keys.
#include "node/office/invitations.h"

#include <fstream>
#include <sstream>

#include "proto/base/encoding.h"
#include "proto/keys/key_claim.h"
#include "proto/text/event_json.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

constexpr const char* kNewTrader = "BW-TRADER-09";

class Invitations : public OfficeFixture {
 protected:
  void SetUp() override { save_sample_company(kNewTrader); }

  /// Returns the token of a new invitation.
  std::string invited(const json::object& body = {{"trader", kNewTrader}}) {
    return text_at(accepted(post(kOfficer, "invitations", body)), "token");
  }
  json::object opened(const std::string& token) {
    return accepted(post(kAnonymous, "enrolment", {{"token", token}})).at("invitation").as_object();
  }
  static json::object enrolment(const std::string& token, const SecretKey& key,
                                const std::string& trader = kNewTrader) {
    const Signature proof = key.sign_tagged(kKeyClaimTag, key_claim(test::world_chain_id().view(), "BW", trader));
    return {{"token", token}, {"public_key", key.public_key().hex()}, {"proof", to_hex(proof.view())}};
  }
  std::string submit(const std::string& token, const SecretKey& key, const std::string& trader = kNewTrader) {
    return outcome(post(kAnonymous, "enrolment", enrolment(token, key, trader)));
  }
  std::string cancel(std::int64_t id) { return outcome(post(kOfficer, "invitations", {{"cancel", id}})); }
  /// Signs `key.register` with only the invitation's fields, as the console does.
  void register_key(const test::Signer& signer, const json::object& invitation, const json::object& changes = {}) {
    const json::object event{{"action", "key.register"},          {"kind", "trader"},
                             {"holder", invitation.at("trader")}, {"public_key", invitation.at("public_key")},
                             {"proof", invitation.at("proof")},   {"private_digest", invitation.at("private_digest")}};
    test::accept(world_, signer, event_from_json(changed(event, changes)).value());
  }
  json::array registered_names(const std::string& trader = kNewTrader) {
    return list({User::Role::kTrader, trader}, "companies").at(0).at("registered_names").as_array();
  }

  const SecretKey key_ = test::sample_key(71);
  const SecretKey other_key_ = test::sample_key(72);
};

TEST_F(Invitations, LeadToAKeyThatCommitsToTheNameAtTheTimeOfTheInvitation) {
  const json::object created = accepted(post(kOfficer, "invitations", {{"trader", kNewTrader}}));
  const std::string token = text_at(created, "token");
  EXPECT_EQ(created.at("mailed"), true);
  EXPECT_EQ(notices_.at(0).token, token);
  EXPECT_EQ(opened(token), created.at("invitation"));
  EXPECT_EQ(opened(token).at("state"), "open");
  EXPECT_EQ(opened(token).at("office"), "BW-AUTHORITY");
  EXPECT_EQ(opened(token).at("expires"), "2027-01-11T09:00:00Z");
  save_sample_company(kNewTrader, "Renamed Gems NV");
  EXPECT_EQ(submit(token, key_), "ok");
  EXPECT_EQ(opened(token).at("state"), "submitted");
  const json::array names_before_signing = registered_names();

  register_key(test::office_key("BW"), opened(token));
  EXPECT_EQ(opened(token).at("state"), "approved");
  EXPECT_EQ(registered_names(), names_before_signing);
  const json::object name = registered_names().at(0).as_object();
  EXPECT_EQ(name.at("name"), "Sample Gems NV");
  EXPECT_EQ(text_at(name, "public_key"), key_.public_key().hex());
  const std::string salt = from_hex(text_at(name, "salt")).value();
  EXPECT_EQ(salt.size(), 16U);
  EXPECT_EQ(world_.state().record<v1::KeyRecord>("key/" + key_.public_key().hex()).private_digest(),
            sha256(std::string("kimberlite/trader-name/v1\0", 26) + salt + "Sample Gems NV").view());
  EXPECT_EQ(cancel(1), "WRONG_STATE cancel");
  save_sample_company("BW-TRADER-02");
  EXPECT_EQ(registered_names("BW-TRADER-02"), json::array());
  advance_ms(kInvitationLifetimeMs);
  EXPECT_EQ(opened(token).at("name"), "") << "an old link does not reveal the company";
  EXPECT_EQ(list(kOfficer, "invitations").at(0).at("name"), "Sample Gems NV");
}

TEST_F(Invitations, EndWhenTheAddressIsCorrected) {
  const auto save = [&](const char* email, bool wants_mail = true) {
    notices_.clear();
    return accepted(
        post(kOfficer, "companies",
             {{"trader", kNewTrader}, {"name", "Sample Gems NV"}, {"email", email}, {"wants_mail", wants_mail}}));
  };
  const json::object one_cancelled{{"cancelled_invitations", 1}};
  save("");
  const std::string token = invited();
  EXPECT_EQ(save("stranger@example.net"), json::object()) << "the link went to no address";
  EXPECT_EQ(save("stranger@example.net", false), json::object());
  EXPECT_EQ(notices_.at(0).kind, Notice::Kind::kAddressRetired);
  EXPECT_EQ(notices_.at(0).new_address, "");
  EXPECT_EQ(opened(token).at("state"), "open");

  EXPECT_EQ(save("other@example.net"), one_cancelled);
  EXPECT_EQ(notices_.at(0).kind, Notice::Kind::kAddressRetired);
  EXPECT_EQ(notices_.at(0).company.email, "stranger@example.net");
  EXPECT_EQ(notices_.at(0).new_address, "other@example.net");
  EXPECT_EQ(opened(token).at("name"), "");
  EXPECT_EQ(submit(token, key_), "WRONG_STATE token");

  const std::string used = invited();
  EXPECT_EQ(submit(used, key_), "ok");
  EXPECT_EQ(save("owner@example.org"), one_cancelled);
  EXPECT_EQ(opened(used).at("state"), "cancelled");
  EXPECT_EQ(save("accounts@example.org"), json::object());
}

TEST_F(Invitations, StoreOnlyADigestOfTheToken) {
  const std::string token = invited();
  store_.execute("PRAGMA wal_checkpoint").value();
  EXPECT_EQ(from_hex(token).value().size(), 32U);
  EXPECT_NE(invited(), token);
  std::ostringstream bytes;
  bytes << std::ifstream(file(), std::ios::binary).rdbuf();
  EXPECT_TRUE(bytes.str().contains("Sample Gems NV"));
  EXPECT_FALSE(bytes.str().contains(token) || bytes.str().contains(from_hex(token).value()));
}

TEST_F(Invitations, UnknownExpiredCancelledAndUsedLinksHaveDistinctResults) {
  EXPECT_EQ(submit(std::string(64, '0'), key_), "NOT_FOUND token");
  EXPECT_EQ(outcome(post(kAnonymous, "enrolment", {{"token", "cut"}})), "NOT_FOUND token");

  const std::string expired = invited();
  advance_ms(kInvitationLifetimeMs - 1);
  EXPECT_EQ(opened(expired).at("state"), "open");
  advance_ms(1);
  EXPECT_EQ(submit(expired, key_), "TOO_LATE token");
  EXPECT_EQ(opened(expired).at("state"), "expired");

  const std::string cancelled = invited();
  EXPECT_EQ(cancel(2), "ok");
  EXPECT_EQ(submit(cancelled, key_), "WRONG_STATE token");
  EXPECT_EQ(opened(cancelled).at("name"), "");

  const std::string superseded = invited();
  const std::string used = invited();
  EXPECT_EQ(opened(superseded).at("state"), "cancelled");
  EXPECT_EQ(submit(used, key_), "ok");
  EXPECT_EQ(submit(used, key_), "ok") << "the response may have been lost";
  EXPECT_EQ(submit(used, other_key_), "EXISTS_ALREADY token");
  advance_ms(kInvitationLifetimeMs);
  EXPECT_EQ(opened(used).at("state"), "submitted") << "a submitted key waits for the office";
  EXPECT_EQ(opened(used).at("name"), "Sample Gems NV");
  EXPECT_EQ(cancel(99), "NOT_FOUND cancel");
}

TEST_F(Invitations, AreRefusedButNotEndedByAClockThatIsAhead) {
  const std::string token = invited();
  clock_ahead_ms_ = kInvitationLifetimeMs;
  EXPECT_EQ(submit(token, key_), "TOO_LATE token");
  EXPECT_EQ(list(kOfficer, "invitations").at(0).at("state"), "expired");
  clock_ahead_ms_ = 0;
  EXPECT_EQ(submit(token, key_), "ok");
}

TEST_F(Invitations, AcceptOnlyOneOfSeveralConcurrentKeys) {
  const std::string token = invited();
  std::vector<json::object> bodies;
  for (unsigned char seed = 71; seed < 75; ++seed) bodies.push_back(enrolment(token, test::sample_key(seed)));
  EXPECT_EQ(post_concurrently(kAnonymous, "enrolment", bodies), 1U);
}

TEST_F(Invitations, NeedAProvenKeyThatIsNew) {
  const std::string token = invited();
  EXPECT_EQ(submit(token, key_, "BW-TRADER-01"), "PROOF_INVALID proof");
  const auto with_change = [&](const json::object& change) {
    return outcome(post(kAnonymous, "enrolment", changed(enrolment(token, key_), change)));
  };
  EXPECT_EQ(with_change({{"public_key", other_key_.public_key().hex()}}), "PROOF_INVALID proof");
  EXPECT_EQ(with_change({{"public_key", "12"}}), "BAD_REQUEST public_key");
  EXPECT_EQ(with_change({{"proof", nullptr}}), "MISSING_FIELD proof");
  EXPECT_EQ(submit(token, *test::trader("IN").key), "KEY_EXISTS public_key");
  EXPECT_EQ(submit(token, key_), "ok") << "refused keys do not use up the link";
  EXPECT_EQ(submit(invited(), key_), "KEY_EXISTS public_key");
}

TEST_F(Invitations, AReplacementKeyNeedsASecondApproval) {
  save_sample_company("BW-TRADER-01");
  const json::object replacement{{"trader", "BW-TRADER-01"}, {"replaces", test::trader("BW").public_key().hex()}};
  EXPECT_EQ(outcome(post(kOfficer, "invitations", changed(replacement, {{"trader", kNewTrader}}))),
            "UNKNOWN_KEY replaces");
  const std::string revoked = invited(replacement);
  EXPECT_EQ(opened(revoked).at("replaces"), replacement.at("replaces"));
  EXPECT_EQ(submit(revoked, other_key_, "BW-TRADER-01"), "ok");
  register_key(test::office_key("BW"), opened(revoked));
  EXPECT_EQ(opened(revoked).at("state"), "needs_second_approval");
  EXPECT_EQ(cancel(1), "WRONG_STATE cancel");
  test::accept(world_, test::root("BW"), test::revoke({"BW", &other_key_}));
  EXPECT_EQ(opened(revoked).at("state"), "cancelled");

  const std::string token = invited(replacement);
  EXPECT_EQ(submit(token, key_, "BW-TRADER-01"), "ok");
  register_key(test::office_key("BW"), opened(token));
  test::accept(world_, test::root("BW"),
               event_from_json({{"action", "key.approve"}, {"public_key", key_.public_key().hex()}}).value());
  EXPECT_EQ(opened(token).at("state"), "approved");
}

TEST_F(Invitations, AreApprovedByTheRootKeyUnderOldRules) {
  for (const std::uint32_t rules : {1U, 2U, 3U}) {
    world_ = test::new_world(rules);
    const std::string token = invited();
    EXPECT_EQ(submit(token, test::sample_key(static_cast<unsigned char>(80 + rules))), "ok");
    register_key(test::root("BW"), opened(token), rules == 1 ? json::object{{"proof", nullptr}} : json::object());
    EXPECT_EQ(opened(token).at("state"), "approved") << rules;
  }
  EXPECT_EQ(registered_names().size(), 3U);
}

TEST_F(Invitations, FollowTheLedgerIfACancelledKeyIsRegistered) {
  const std::string token = invited();
  EXPECT_EQ(submit(token, key_), "ok");
  const json::object seen_by_officer = opened(token);
  EXPECT_EQ(cancel(1), "ok");
  EXPECT_EQ(submit(token, key_), "WRONG_STATE token");
  register_key(test::office_key("BW"), seen_by_officer, {{"private_digest", test::digest_of('a')}});
  EXPECT_EQ(opened(token).at("state"), "approved");
  EXPECT_EQ(registered_names(), json::array()) << "the key commits to something else";
}

TEST_F(Invitations, StayUsedAfterARestoreAndStillProveTheName) {
  const std::string token = invited();
  back_up();
  EXPECT_EQ(submit(token, key_), "ok");
  register_key(test::office_key("BW"), opened(token));
  const json::array names = registered_names();
  for (const std::int64_t wait_ms : {std::int64_t{0}, kInvitationLifetimeMs}) {
    advance_ms(wait_ms);
    restore();
    EXPECT_EQ(submit(token, other_key_), "EXISTS_ALREADY token");
    EXPECT_EQ(opened(token).at("state"), "approved");
    EXPECT_EQ(registered_names(), names);
  }
}

TEST_F(Invitations, NameTheRegisteredKeyIfARestoredLinkHasAcceptedAnother) {
  const std::string token = invited();
  back_up();
  EXPECT_EQ(submit(token, key_), "ok");
  const json::object being_signed = opened(token);
  restore();
  EXPECT_EQ(submit(token, other_key_), "ok");
  register_key(test::office_key("BW"), being_signed);
  EXPECT_EQ(opened(token).at("state"), "approved");
  EXPECT_EQ(opened(token).at("public_key"), being_signed.at("public_key"));
  EXPECT_FALSE(opened(token).contains("proof"));
}

TEST_F(Invitations, AreNotApprovedByAnotherParticipantsRegistration) {
  world_ = test::new_world(1);
  const std::string token = invited();
  EXPECT_EQ(submit(token, key_), "ok");
  register_key(test::root("IN"), opened(token), {{"proof", nullptr}});
  EXPECT_EQ(opened(token).at("state"), "submitted");
}

TEST_F(Invitations, AreOnlyForOfficersAndSavedCompanies) {
  invited();
  EXPECT_EQ(outcome(get(kTrader, "invitations")), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(post(kTrader, "invitations", {{"trader", kNewTrader}})), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(post(kTrader, "invitations", {{"cancel", 1}})), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(post(kOfficer, "invitations", {{"trader", "BW-TRADER-10"}})), "NOT_FOUND trader");
}

TEST_F(Invitations, AreLimitedPerOfficeAndDay) {
  for (std::int64_t count = 0; count < kInvitationsPerDayMax; ++count) invited();
  const json::object body{{"trader", kNewTrader}};
  EXPECT_EQ(outcome(post(kOfficer, "invitations", body)), "RECORD_FULL invitations");
  EXPECT_EQ(std::ssize(notices_), kInvitationsPerDayMax);
  EXPECT_EQ(outcome(post(kSecondOfficer, "invitations", body)), "ok");
  advance_ms(kDayMs);
  EXPECT_EQ(outcome(post(kOfficer, "invitations", body)), "ok");
}

TEST_F(Invitations, FinishedOnesNeverPushAnOpenOneOffTheList) {
  invited();
  insert_rows(kClosedRowsMax + 5,
              "invitations (state, office, trader, name, salt, replaces, created_ms, expires_ms, token_digest) "
              "SELECT 'expired', '', 'T', 'Sample', '', '', 0, 0, i");
  const json::array listed = list(kOfficer, "invitations");
  EXPECT_EQ(std::ssize(listed), kClosedRowsMax + 1);
  EXPECT_EQ(listed.front().at("id"), kClosedRowsMax + 6);
  EXPECT_EQ(listed.back().at("state"), "open");
}

}  // namespace
}  // namespace kimberlite::office

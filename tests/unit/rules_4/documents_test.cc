// Tests the rules for documents: who may add and withdraw them, their quota, and the review that a report names.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "kimberlite/v1/options.pb.h"
#include "proto/base/encoding.h"
#include "proto/keys/key_file.h"
#include "proto/messages/document.h"
#include "proto/messages/forms.h"
#include "proto/messages/schema.h"
#include "tests/unit/rules_4/document_events.h"
#include "tests/world/must.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;
using testing::ElementsAre;

World world_with_document_quota(int megabytes) {
  return world_under(4, [=](v1::Genesis& genesis) { genesis.mutable_parameters()->set_document_megabytes(megabytes); });
}

TEST(Documents, NeedVersion4) {
  World world = world_under(3);
  expect_refused(world, root("BW"), add_document('a', "public"), Reason::NOT_YET_IN_FORCE);
  upgrade_to_4(world);
  accept(world, root("BW"), add_document('a', "public"));
}

TEST(Documents, HaveNoDefaultAudience) {
  v1::DocumentAdd event;
  event.set_digest(std::string(Digest::kSize, 'a'));
  event.set_bytes(1);
  event.set_type(v1::DOCUMENT_TYPE_PDF);
  EXPECT_EQ(error_of(check_forms(event)).field, "audience");
  event.set_audience(v1::DOCUMENT_AUDIENCE_PUBLIC);
  EXPECT_TRUE(check_forms(event));
}

TEST(Documents, AreAddedByGovernmentsAndObserversOnly) {
  World world = world_under(4);
  accept(world, office_key("BW"), add_document('a', "members"));
  accept(world, observer("WDC"), add_document('b', "members"));
  expect_refused(world, trader("BW"), add_document('c', "members"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, node("BW"), add_document('c', "members"), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, sanctions(), add_document('c', "members"), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, trader("BW"), withdraw_document('a'), Reason::SIGNER_NOT_AUTHORISED);
}

TEST(Documents, BelongToThePartyThatAddedThem) {
  World world = world_under(4);
  accept(world, root("BW"), add_document('a', "participants"));
  expect_refused(world, root("EC"), withdraw_document('a'), Reason::NOT_FOUND);  // EC is the Chair.
  accept(world, observer("WDC"), add_document('a', "public", {{"bytes", 7}}), withdraw_document('a'));
  EXPECT_EQ(document_in(world, "BW", 'a').audience(), v1::DOCUMENT_AUDIENCE_PARTICIPANTS);
  EXPECT_EQ(document_in(world, "BW", 'a').withdrawn_ms(), 0);
  EXPECT_EQ(document_in(world, "WDC", 'a').withdrawn_ms(), world.now().value);
  expect_refused(world, observer("WDC"), withdraw_document('a'), Reason::WRONG_STATE);
}

TEST(Documents, HaveAtMost32MiB) {
  World world = world_under(4);
  accept(world, root("BW"), add_document('a', "public", {{"bytes", 33'554'432}}));
  expect_refused(world, root("BW"), add_document('b', "public", {{"bytes", 33'554'433}}), Reason::DOCUMENT_TOO_LARGE);
  expect_refused(world, root("BW"), add_document('b', "public", {{"bytes", 0}}), Reason::FIELD_OUT_OF_RANGE);
}

TEST(Documents, ListOnlyObserversAndApplicantsAsReaders) {
  World world = world_under(4);
  const auto with_readers = [](const boost::json::array& readers) {
    return add_document('a', "participants", {{"readers", readers}});
  };
  expect_refused(world, root("BW"), with_readers({"WDC", "IN"}), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("BW"), with_readers({"KE"}), Reason::NOT_A_PARTICIPANT);
  expect_refused(world, root("BW"), with_readers({"WDC", "WDC"}), Reason::FIELD_OUT_OF_RANGE);
  accept(world, root("EC"), R"({"action":"roll.apply","code":"KE","name":"Kenya","authorities":"Ministry"})");
  accept(world, root("BW"), with_readers({"WDC", "KE"}));
  EXPECT_THAT(document_in(world, "BW", 'a').readers(), ElementsAre("WDC", "KE"));
}

TEST(Documents, ChangingTheAudienceIsFreeButAddingAgainIsNot) {
  World world = world_with_document_quota(1);
  const boost::json::object large{{"bytes", 600'000}};
  accept(world, root("BW"), add_document('a', "participants", large), add_document('a', "public", large));
  EXPECT_EQ(document_in(world, "BW", 'a').audience(), v1::DOCUMENT_AUDIENCE_PUBLIC);
  expect_refused(world, root("BW"), add_document('a', "public"), Reason::EXISTS_ALREADY);
  expect_refused(world, root("BW"), with(add_document('a', "public", large), {{"type", "png"}}),
                 Reason::EXISTS_ALREADY);
  accept(world, root("BW"), withdraw_document('a'));
  expect_refused(world, root("BW"), add_document('a', "public", large), Reason::DOCUMENT_QUOTA_SPENT);
  accept(world, root("BW"), add_document('a', "members", {{"bytes", 400'000}}));
  EXPECT_EQ(document_in(world, "BW", 'a').withdrawn_ms(), 0);
  EXPECT_EQ(document_in(world, "BW", 'a').cause(), "");
}

TEST(Documents, QuotaRefillsInAYearAndNeverBlocksCertificates) {
  World world = world_with_document_quota(1);
  const auto sized = [](char letter, int bytes) { return add_document(letter, "public", {{"bytes", bytes}}); };
  accept(world, root("BW"), sized('a', 1'000'000));
  expect_refused(world, office_key("BW"), sized('b', 1), Reason::DOCUMENT_QUOTA_SPENT);
  accept(world, office_key("BW"), production(world, "BW-0000001", "EC"));
  accept(world, root("IN"), sized('a', 1'000'000));
  world.advance_days(73);  // a fifth of a year
  expect_refused(world, root("BW"), sized('b', 200'001), Reason::DOCUMENT_QUOTA_SPENT);
  accept(world, root("BW"), sized('b', 200'000));
  world.advance_days(3 * 365);
  expect_refused(world, root("BW"), sized('c', 1'000'001), Reason::DOCUMENT_QUOTA_SPENT);
}

TEST(Documents, QuotaLimitsTheNumberOfTinyFiles) {
  World world = world_with_document_quota(1);
  for (char letter = 1; letter <= 50; ++letter)
    accept(world, root("BW"), add_document(letter, "public", {{"bytes", 1}}));
  expect_refused(world, root("BW"), add_document('z', "public", {{"bytes", 1}}), Reason::DOCUMENT_QUOTA_SPENT);
}

TEST(Documents, LargestQuotaDoesNotOverflow) {
  World world = world_with_document_quota(100'000);
  accept(world, root("BW"), add_document('a', "public"));
  world.advance_days(365);
  accept(world, root("BW"), add_document('b', "public"));
  EXPECT_EQ(record_in<v1::DocumentBalanceRecord>(world, "BW").bytes(), 99'999'950'000);
}

TEST(Documents, NameAReviewOnlyForItsPublishedReport) {
  World world = world_under(4, allow_review_teams);
  prepare_review_report(world);
  const boost::json::object review{{"review", "RV-ZA-2007"}};
  accept(world, root("BW"), add_document('r', "participants"));
  expect_refused(world, root("BW"), add_document('r', "public", review), Reason::WRONG_STATE);
  ASSERT_EQ(world.submit(root("BW"), {with(kPublishReview, {}), add_document('r', "public", review)}).verdict(),
            Outcome().verdict());
  expect_refused(world, root("BW"), add_document('x', "public", review), Reason::WRONG_DIGEST);
  expect_refused(world, root("BW"), add_document('r', "public", {{"review", "RV-IN-2007"}}), Reason::NOT_FOUND);
  for (const Signer& other : {root("IN"), observer("WDC")})
    expect_refused(world, other, add_document('r', "public", review), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("ZA"), add_document('r', "public", review));
  accept(world, root("EC"), add_document('r', "public", review));

  accept(world, root("BW"), add_document('r', "members"));
  const v1::DocumentRecord report = document_in(world, "BW", 'r');
  EXPECT_EQ(report.reviewed(), "ZA") << "a change of the audience keeps the review";
  EXPECT_THAT(report.review_signers(), ElementsAre("BW", "IN", "AE", "WDC")) << "GW dissented";
  EXPECT_EQ(report.review_team_size(), 5U);
}

TEST(Documents, PrivateDigestsAreNeverOfferedForUpload) {
  for (const EventKind& kind : event_kinds()) {
    for (int index = 0; index < kind.type->field_count(); ++index) {
      const auto& field = *kind.type->field(index);
      if (!field_option(field).of_document()) continue;
      EXPECT_EQ(field_option(field).form(), v1::FieldOption::DIGEST) << field.full_name();
      EXPECT_FALSE(field_option(field).of_key()) << field.full_name();
      EXPECT_THAT(field.name(), testing::Not(testing::ContainsRegex("^(private|name|warranty|findings)_|blind")));
    }
  }
}

TEST(DocumentFiles, KeyFilesAreRecognizedAfterEditorsAndMailChangedThem) {
  const std::string file(format_key(sample_key(7)).view());
  const std::string seed = file.substr(file.find(' ') + 1, 44);
  std::string utf16 = "\xff\xfe";
  for (const char c : file) utf16.append({c, '\0'});
  for (const std::string& key : {file, utf16, "\xef\xbb\xbf# from BW\r\n  " + file, "> kimberlite-key-v1\r\n> " + seed,
                                 "kimberlite-key-passphrase-v1 " + seed, "kimberlite-viewing-key-v1 " + seed,
                                 "-----BEGIN EC PRIVATE KEY-----\n" + seed, "-----BEGIN PRIVATE KEY-----\r\n" + seed})
    EXPECT_FALSE(check_not_a_key_file(key)) << key;
  for (const std::string& text : {std::string("A key file has the line kimberlite-key-v1 <base64 of the seed>."),
                                  "-----BEGIN PUBLIC KEY-----\n" + seed, std::string("%PDF-1.7\n\x80\x01")})
    EXPECT_TRUE(check_not_a_key_file(text)) << text;
}

TEST(DocumentFiles, IdsCannotLeaveTheirFolder) {
  const std::string digest = digest_of('a');
  EXPECT_EQ(DocumentId::parse("WDC-" + digest).value().text(), "WDC-" + digest);
  for (const std::string& text : {digest, "-" + digest, "..-" + digest, "BW/..-" + digest, "incoming-" + digest,
                                  "BW-" + digest + "0", "BW-" + digest.substr(2)})
    EXPECT_FALSE(DocumentId::parse(text)) << text;
}

}  // namespace
}  // namespace kimberlite::ledger

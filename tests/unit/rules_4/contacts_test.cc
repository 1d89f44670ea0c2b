// Tests published contact details: who may change them, which addresses are valid, and which contact a verdict gives.
#include "node/ledger/contacts/contacts.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "node/facts/verdicts/printed_certificate.h"
#include "node/ledger/concat.h"
#include "node/ledger/contacts/addresses.h"
#include "tests/unit/rules_4/partial_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;
using testing::ElementsAre;
using testing::IsEmpty;

v1::Event publish_contact(const std::string& participant, const std::string& office, const std::string& name = "Desk") {
  return with(R"({"action":"contact.publish","phone":"+267 555 0100"})",
              {{"participant", participant}, {"holder", office}, {"name", name}});
}

v1::Event withdraw_contact(const std::string& participant, const std::string& office) {
  return with(R"({"action":"contact.withdraw"})", {{"participant", participant}, {"holder", office}});
}

/// Returns each contact of the participant as "OFFICE=NAME by PUBLISHER".
std::vector<std::string> contacts_in(const World& world, const std::string& participant) {
  const auto record = record_in<v1::ContactsRecord>(world, participant);
  std::vector<std::string> lines;
  lines.reserve(record.offices().size());
  for (const v1::Contact& one : record.offices())
    lines.push_back(concat({one.office(), "=", one.name(), " by ", one.published_by()}));
  return lines;
}

std::string office_code(const World& world, const std::string& participant) {
  return key_record_of(world, office_key(participant)).holder();
}

TEST(Contacts, ArePublishedReplacedAndWithdrawnFromVersion4) {
  World world = world_under(3);
  expect_refused(world, root("BW"), publish_contact("BW", ""), Reason::NOT_YET_IN_FORCE);
  upgrade_to_4(world);
  accept(world, root("BW"), publish_contact("BW", "BW-B"), publish_contact("BW", ""),
         publish_contact("BW", "BW-B", "New"));
  EXPECT_THAT(contacts_in(world, "BW"), ElementsAre("=Desk by BW", "BW-B=New by BW"));
  accept(world, root("BW"), withdraw_contact("BW", ""), withdraw_contact("BW", "BW-B"));
  EXPECT_THAT(contacts_in(world, "BW"), IsEmpty());
  expect_refused(world, root("BW"), withdraw_contact("BW", ""), Reason::NOT_FOUND);
}

TEST(Contacts, PartyChangesOnlyItsOwn) {
  World world = world_under(4);
  const std::string office = office_code(world, "BW");
  accept(world, root("BW"), publish_contact("BW", ""), publish_contact("BW", "BW-OTHER"));
  accept(world, office_key("BW"), publish_contact("BW", office));
  const auto expect_locked_out = [&](const Signer& signer, const std::string& of) {
    expect_refused(world, signer, publish_contact("BW", of), Reason::SIGNER_NOT_AUTHORISED);
    expect_refused(world, signer, withdraw_contact("BW", of), Reason::SIGNER_NOT_AUTHORISED);
  };
  expect_locked_out(office_key("BW"), "");
  expect_locked_out(office_key("BW"), "BW-OTHER");
  expect_locked_out(trader("BW", "BW-TRADER-02"), "BW-TRADER-02");
  expect_locked_out(root("EC"), "");  // EC is the Chair.
  expect_locked_out(observer("WDC"), "");
  expect_locked_out(office_key("IN"), office_code(world, "IN"));
  accept(world, root("BW"), withdraw_contact("BW", office));
}

TEST(Contacts, ChairKeepsTheContactOfAParticipantUntilItConnects) {
  World world = partial_world();
  expect_refused(world, root("BW"), publish_contact("AO", ""), Reason::NOT_CHAIR);
  expect_refused(world, office_key("EC"), publish_contact("AO", ""), Reason::NOT_CHAIR);
  expect_refused(world, root("EC"), publish_contact("AO", "AO-OFFICE"), Reason::NOT_CONNECTED);
  expect_refused(world, root("EC"), publish_contact("XX", ""), Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("EC"), publish_contact("AO", ""));
  EXPECT_THAT(contacts_in(world, "AO"), ElementsAre("=Desk by EC"));
  connect(world, "AO");
  expect_refused(world, root("EC"), publish_contact("AO", ""), Reason::SIGNER_NOT_AUTHORISED);
  expect_refused(world, root("EC"), withdraw_contact("AO", ""), Reason::SIGNER_NOT_AUTHORISED);
}

TEST(Contacts, OfficesAreLimitedButTheGeneralContactAlwaysFits) {
  World world = world_under(4);
  const auto longest = [](const std::string& office) {
    return with(publish_contact("BW", office, std::string(200, 'n')),
                {{"email", concat({std::string(64, 'a'), "@", std::string(63, 'b'), ".", std::string(63, 'c'), ".",
                                   std::string(61, 'd')})},
                 {"website", "https://example.org/" + std::string(180, 'p')}});
  };
  const auto code = [](int index) { return std::string(30, 'B') + std::to_string(index); };
  for (int index = 0; index < kOfficeContactsMax; ++index) accept(world, root("BW"), longest(code(index)));
  expect_refused(world, root("BW"), publish_contact("BW", "BW-MORE"), Reason::RECORD_FULL);
  accept(world, root("BW"), longest(""), longest(code(0)));
}

TEST(Contacts, EveryFieldIsValidated) {
  World world = world_under(4);
  const auto expect_bad = [&](const std::string& field, const std::string& value, Reason reason) {
    expect_refused(world, root("BW"), with(publish_contact("BW", ""), {{field, value}}), reason);
  };
  expect_bad("phone", "", Reason::MISSING_FIELD);
  expect_bad("phone", "555 0100", Reason::FIELD_OUT_OF_RANGE);
  expect_bad("email", "kp@example.org?bcc=other", Reason::FIELD_OUT_OF_RANGE);
  expect_bad("website", "javascript:alert(1)", Reason::FIELD_OUT_OF_RANGE);
  expect_bad("name", "Desk\u200b", Reason::FIELD_OUT_OF_RANGE);
}

TEST(Contacts, AddressesHaveNarrowForms) {
  for (const char* valid : {"+2675550100", "+32 3 555-01-00", "+123456789012345"})
    EXPECT_TRUE(is_international_phone_number(valid)) << valid;
  for (const char* invalid : {"", "+", "+123456", "+1234567890123456", "+0267555010", "+32 (0)3 5550100",
                              "+267  5550100", "+2675550100 ", "+2675550100;ext=1", "*21*+2675550100#"})
    EXPECT_FALSE(is_international_phone_number(invalid)) << invalid;
  for (const char* valid : {"https://example.org", "https://kp.example.org/a/b.html?x=1&y=%20#top"})
    EXPECT_TRUE(is_https_address(valid)) << valid;
  for (const char* invalid :
       {"https://", "http://example.org", "https://gov.example@other.example", "https://example.org:8443",
        "https://192.0.2.1", "https://localhost", "https://example.org/a b", "https://example.org\\x",
        "https://ex\u0430mple.org", "https:///example.org"})
    EXPECT_FALSE(is_https_address(invalid)) << invalid;
}

TEST(Contacts, VerdictGivesTheIssuerAndTheOfficeToCall) {
  World world = partial_world();
  const auto names = [&](const std::string& number) {
    const auto verdict =
        facts::assess_printed_certificate(world.state(), world.now(), {.number = number, .stated_centicarats = {}});
    return std::vector{verdict.issuer_contact.value_or(v1::Contact()).name(),
                       verdict.contact_to_call.value_or(v1::Contact()).name()};
  };
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_THAT(names(number), ElementsAre("", ""));
  accept(world, root("BW"), publish_contact("BW", "", "Ministry"), publish_contact("BW", "BW-OTHER", "Other"));
  EXPECT_THAT(names(number), ElementsAre("Ministry", ""));
  accept(world, office_key("BW"), publish_contact("BW", office_code(world, "BW"), "Issuer"));
  accept(world, office_key("EC"), publish_contact("EC", office_code(world, "EC"), "Customs"));
  EXPECT_THAT(names(number), ElementsAre("Issuer", ""));
  accept(world, office_key("EC"), event_from({{"action", "cert.seize"}, {"number", number}, {"cause", "LAW 1"}}));
  EXPECT_THAT(names(number), ElementsAre("Issuer", "Customs"));

  EXPECT_THAT(names("BW-0999999"), ElementsAre("Ministry", ""));
  EXPECT_THAT(names("XX-0000001"), ElementsAre("", ""));
  accept(world, root("EC"), publish_contact("AO", "", "Angola"));
  EXPECT_THAT(names("AO-0000123"), ElementsAre("Angola", ""));
  accept(world, office_key("IN"), record_printed(world, "AO-0000123", "IN"));
  EXPECT_THAT(names("AO-0000123"), ElementsAre("Angola", ""));
}

}  // namespace
}  // namespace kimberlite::ledger

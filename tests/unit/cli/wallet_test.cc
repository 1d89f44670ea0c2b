// Tests reading and writing key files, and the choice of the key that signs each event.
#include "cli/home/wallet.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <sstream>

#include "cli/home/files.h"
#include "cli/signing/signers.h"
#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/encoding.h"
#include "proto/messages/event.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/must.h"
#include "tests/world/secret_search.h"

namespace kimberlite::cli {
namespace {

TEST(KeyFile, RoundTripWithModeAndWithoutOverwriting) {
  const TemporaryFolder folder;
  const auto file = folder.path() / "keys" / "BW" / "root.key";
  const SecretKey& key = test::key_named("one");
  ASSERT_TRUE(save_new_key(file, key).has_value());
  struct stat status{};
  ASSERT_EQ(stat(file.c_str(), &status), 0);
  EXPECT_EQ(status.st_mode & 0777U, 0600U);
  const auto loaded = load_key(file);
  ASSERT_TRUE(loaded.has_value());
  EXPECT_EQ(loaded->public_key(), key.public_key());
  EXPECT_NE(read_file(file)->find("# public key " + key.public_key().hex()), std::string::npos);

  EXPECT_EQ(test::error_of(save_new_key(file, test::key_named("two"))).reason, Reason::BAD_REQUEST);
  EXPECT_EQ(load_key(file)->public_key(), key.public_key());
}

// A secret left in freed memory would appear in core dumps.
TEST(KeyFile, LeavesNoCopyInMemory) {
  const TemporaryFolder folder;
  const auto file = folder.path() / "root.key";
  ASSERT_TRUE(save_new_key(file, SecretKey::generate()));
  const auto seed = test::MaskedSecret::seed_in(file);
  EXPECT_EQ(seed.copies_in_memory(), 0U) << "after writing the key";
  ASSERT_TRUE(load_key(file));
  EXPECT_EQ(seed.copies_in_memory(), 0U) << "after reading the key";
  ASSERT_TRUE(read_file(file));
  EXPECT_GT(seed.copies_in_memory(), 0U) << "the search finds the copy that an ordinary read leaves";
}

TEST(KeyFile, WarnsIfWorldReadable) {
  const TemporaryFolder folder;
  const auto file = folder.path() / "root.key";
  ASSERT_TRUE(save_new_key(file, test::key_named("one")));
  std::ostringstream warnings;
  EXPECT_TRUE(load_key(file, warnings));
  EXPECT_EQ(warnings.str(), "");
  std::filesystem::permissions(file, std::filesystem::perms::others_read, std::filesystem::perm_options::add);
  EXPECT_TRUE(load_key(file, warnings));
  EXPECT_EQ(warnings.str(), "warning: every user of this machine can read the key in " + file.string() +
                                ". Restrict access with chmod 600.\n");
}

TEST(KeyFile, RejectsMalformedText) {
  const std::string seed = to_base64(std::string(32, 's'));
  const std::string line = "kimberlite-key-v1 " + seed + "\n";
  EXPECT_TRUE(parse_key_file(line, "k").has_value());
  const std::string closed = "kimberlite-key-passphrase-v1 " + to_base64(std::string(76, 's')) + "\n";
  EXPECT_TRUE(parse_key_file(closed, "k")->needs_unlocking());
  EXPECT_TRUE(parse_key_file("# a comment\n\n" + line, "k").has_value());
  EXPECT_TRUE(parse_key_file("\xEF\xBB\xBF" + line, "k").has_value()) << "saved by Notepad";
  EXPECT_TRUE(parse_key_file("  \r\n" + line.substr(0, line.size() - 1) + " \r\n", "k").has_value()) << "pasted";
  for (const std::string& text :
       {std::string(), std::string("# only a comment\n"), line + line, line + closed, closed.substr(0, 60) + "\n",
        "kimberlite-key-v2 " + seed + "\n", "kimberlite-key-v1 " + seed.substr(4) + "\n",
        std::string("kimberlite-key-v1 !\n"), seed + "\n"}) {
    const auto key = parse_key_file(text, "some.key");
    ASSERT_FALSE(key.has_value()) << text;
    EXPECT_EQ(key.error().field, "some.key");
  }
}

TEST(Wallet, MissingKeysAreNamed) {
  const TemporaryFolder folder;
  Wallet wallet(folder.path());
  const Error error = test::error_of(wallet.office("BW", "BW-AUTHORITY"));
  EXPECT_EQ(error.reason, Reason::BAD_REQUEST) << "NOT_FOUND is reserved for ledger records";
  EXPECT_NE(error.field.find("BW/body-BW-AUTHORITY.key"), std::string::npos);
}

class SignerChoiceTest : public ::testing::Test {
 protected:
  SignerChoiceTest() {
    for (const std::string file :
         {"BW/root.key", "BW/body-BW-AUTHORITY.key", "BW/body-OTHER.key", "EC/body-EC-AUTHORITY.key",
          "EC/trader-EC-TRADER-01.key", "WDC/observer.key", "CLOCK/clock.key", "UNSC/sanctions.key"}) {
      EXPECT_TRUE(save_new_key(folder_.path() / file, test::key_named(file)).has_value());
    }
  }

  std::string signer_of(const std::string& party, const v1::Event& event, const std::string& holder = {}) {
    const auto signer = choice_.key_for(event, {party, holder});
    if (!signer) return signer.error().to_string();
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_.path()))
      if (entry.is_regular_file() && load_key(entry.path())->public_key() == signer->key->public_key())
        return std::filesystem::relative(entry.path(), folder_.path()).string();
    return "no file";
  }

  TemporaryFolder folder_;
  GenesisDocument genesis_ = test_genesis();
  Wallet wallet_{folder_.path()};
  Signers choice_{wallet_, genesis_, nullptr};
};

TEST_F(SignerChoiceTest, ChoosesKeyByEventAndParty) {
  v1::Event event;
  event.mutable_advance_clock();
  EXPECT_EQ(signer_of("CLOCK", event), "CLOCK/clock.key");
  event.mutable_measure_lift();
  EXPECT_EQ(signer_of("UNSC", event), "UNSC/sanctions.key");
  EXPECT_EQ(signer_of("BW", event), "BW/root.key");
  event.mutable_certificate_coapprove();
  EXPECT_EQ(signer_of("WDC", event), "WDC/observer.key");
  EXPECT_EQ(signer_of("BW", event), "BW/root.key");
  event.mutable_receipt_acknowledge();
  EXPECT_EQ(signer_of("EC", event, "EC-TRADER-01"), "EC/trader-EC-TRADER-01.key");
  event.mutable_certificate_arrive();
  EXPECT_EQ(signer_of("EC", event), "EC/body-EC-AUTHORITY.key");
  event.mutable_receipt_confirm()->set_body("OTHER");
  EXPECT_EQ(signer_of("BW", event), "BW/body-OTHER.key");
}

TEST_F(SignerChoiceTest, FallsBackToAnotherKeyThatTheSchemaLists) {
  const v1::Event note = make_event(v1::CertificateNote());
  EXPECT_EQ(signer_of("WDC", note), "WDC/observer.key");
  EXPECT_EQ(signer_of("BW", note), "BW/body-BW-AUTHORITY.key");
  const v1::Event denial = make_event(v1::CertificateDeny());
  EXPECT_EQ(signer_of("EC", denial), "EC/body-EC-AUTHORITY.key");
  EXPECT_EQ(signer_of("BW", denial), "BW/root.key");
  EXPECT_FALSE(choice_.key_for(make_event(v1::CertificateClose()), {"WDC"}).has_value());
}

TEST_F(SignerChoiceTest, FallsBackToDelegateWithoutRootKey) {
  EXPECT_TRUE(save_new_key(folder_.path() / "EC/delegate-EC-AMBASSADOR.key", test::key_named("delegate")).has_value());
  EXPECT_TRUE(save_new_key(folder_.path() / "BW/delegate-BW-AMBASSADOR.key", test::key_named("other")).has_value());
  const v1::Event support = test::AnyEvent(R"({"action":"motion.support","id":"MO-1"})").event;
  EXPECT_EQ(signer_of("EC", support), "EC/delegate-EC-AMBASSADOR.key");
  EXPECT_EQ(signer_of("BW", support), "BW/root.key");
  v1::Event lift;
  lift.mutable_measure_lift();
  EXPECT_NE(signer_of("EC", lift).find("root.key"), std::string::npos);
  lift.mutable_measure_lift()->set_motion("MO-1");
  EXPECT_EQ(signer_of("EC", lift), "EC/delegate-EC-AMBASSADOR.key");
}

TEST_F(SignerChoiceTest, DelegatesAndOfficesSignMoreEventsUnderLaterRules) {
  EXPECT_TRUE(save_new_key(folder_.path() / "EC/delegate-EC-AMBASSADOR.key", test::key_named("delegate")).has_value());
  const v1::Event team = test::AnyEvent(R"({"action":"review.team","id":"RV-1"})").event;
  EXPECT_EQ(signer_of("EC", team), "EC/delegate-EC-AMBASSADOR.key");
  EXPECT_THAT(test::error_of(choice_.key_for(team, {"EC", "", {}, 3})).field, testing::EndsWith("root.key"));
  v1::Event revoke;
  revoke.mutable_key_revoke();
  EXPECT_EQ(signer_of("BW", revoke), "BW/root.key");
  EXPECT_EQ(signer_of("BW", revoke, "OTHER"), "BW/body-OTHER.key");
  EXPECT_EQ(test::error_of(choice_.key_for(revoke, {"BW", "OTHER", {}, 3})).reason, Reason::NOT_YET_IN_FORCE);
  const v1::Event approve = test::AnyEvent(R"({"action":"key.approve"})").event;
  EXPECT_EQ(signer_of("BW", approve), "BW/root.key");
  EXPECT_EQ(signer_of("BW", approve, "OTHER"), "BW/body-OTHER.key");
  EXPECT_EQ(signer_of("EC", approve), "EC/body-EC-AUTHORITY.key");
}

TEST_F(SignerChoiceTest, DefaultsToOfficeWithRequiredRole) {
  v1::Event issue;
  issue.mutable_certificate_issue();
  EXPECT_EQ(test::must(choice_.key_for(issue, {"BW"}))->holder, "BW-AUTHORITY");
  EXPECT_EQ(test::must(choice_.key_for(issue, {"BW", "OTHER"}))->holder, "OTHER");
  v1::Event confirm;
  confirm.mutable_receipt_confirm();
  EXPECT_EQ(test::must(choice_.key_for(confirm, {"EC"}))->holder, "EC-AUTHORITY");
  const Error error = test::error_of(choice_.key_for(confirm, {"ZZ"}));
  EXPECT_EQ(error.field, "actor");
  EXPECT_NE(error.message.text().find("\"ZZ\""), std::string::npos) << error.message.text();
}

TEST_F(SignerChoiceTest, PrefersOfficeWhoseKeyIsPresent) {
  v1::Genesis genesis = *genesis_.genesis;
  auto& participant = *std::ranges::find(*genesis.mutable_participants(), "BW", &v1::GenesisParticipant::code);
  v1::GenesisKey& second = *participant.add_bodies();
  second = participant.bodies(0);
  second.set_holder("BW-SECOND");
  GenesisDocument document = genesis_;
  document.genesis = std::make_shared<const v1::Genesis>(genesis);
  const test::TemporaryFolder keys;
  ASSERT_TRUE(save_new_key(keys.path() / "BW" / "body-BW-SECOND.key", test::sample_key(9)));
  v1::Event issue;
  issue.mutable_certificate_issue();
  Wallet wallet(keys.path());
  EXPECT_EQ(test::must(Signers(wallet, document, nullptr).key_for(issue, {"BW"}))->holder, "BW-SECOND");
}

TEST_F(SignerChoiceTest, UsesTheOnlyOfficeThatWasRegisteredLater) {
  const test::TemporaryFolder keys;
  ASSERT_TRUE(save_new_key(keys.path() / "EC" / "body-EC-O4.key", test::sample_key(9)));
  v1::Event confirm;
  confirm.mutable_receipt_confirm();
  Wallet wallet(keys.path());
  EXPECT_EQ(test::must(Signers(wallet, genesis_, nullptr).key_for(confirm, {"EC"}))->holder, "EC-O4");
  ASSERT_TRUE(save_new_key(keys.path() / "EC" / "body-EC-O5.key", test::sample_key(8)));
  EXPECT_EQ(test::error_of(Signers(wallet, genesis_, nullptr).key_for(confirm, {"EC"})).field, "--office");
}

TEST_F(SignerChoiceTest, IssuingOfficeSignsShipment) {
  v1::Event ship;
  ship.mutable_certificate_ship()->set_number("BW-0000001");
  EXPECT_EQ(signer_of("BW", ship), "BW/body-BW-AUTHORITY.key");
  v1::Event issue;
  issue.mutable_certificate_issue()->set_number("BW-0000001");
  issue.mutable_certificate_issue()->set_body("OTHER");
  EXPECT_EQ(signer_of("BW", issue), "BW/body-OTHER.key");
  EXPECT_EQ(signer_of("BW", ship), "BW/body-OTHER.key");
  EXPECT_EQ(signer_of("BW", ship, "BW-AUTHORITY"), "BW/body-BW-AUTHORITY.key");
}

}  // namespace
}  // namespace kimberlite::cli

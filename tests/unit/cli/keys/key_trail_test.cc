// Tests what the review of a stolen key reads from a log. tests/cluster/keys/theft_test covers the commands.
#include "cli/event/keys/key_trail.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "cli/event/keys/log_events.h"
#include "cli/event/keys/theft_report.h"
#include "cli/witness/signed_log.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/messages/event.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"

namespace kimberlite::cli {
namespace {

KeyTrail trail_of_stolen_key(TimeMs since = {}) {
  return KeyTrail({.party = "BW", .stolen = {"stolen"}, .owner = "owner", .since = since, .acts_per_kind_max = 300});
}

LoggedEnvelope logged_by(const std::string& signer, const test::AnyEvent& event, std::int64_t time_ms = 1) {
  LoggedEnvelope logged{.log_index = 7, .time = TimeMs{time_ms}, .signer = signer};
  logged.envelope.set_participant("BW");
  *logged.envelope.add_events() = event.event;
  return logged;
}

/// Puts a new key into each field that looks like one, at any depth. It also goes by the name, to catch a field that
/// lacks its option.
void plant_keys(google::protobuf::Message& message, std::vector<std::string>& keys) {
  const auto& values = *message.GetReflection();
  for (int index = 0; index < message.GetDescriptor()->field_count(); ++index) {
    const auto* field = message.GetDescriptor()->field(index);
    // A checkpoint in evidence only repeats the node key of its pair.
    if (field->containing_type()->name() == "CheckpointSignature") continue;
    if (field->message_type() != nullptr)
      plant_keys(field->is_repeated() ? *values.AddMessage(&message, field) : *values.MutableMessage(&message, field),
                 keys);
    const bool is_digest = field_option(*field).of_key();
    if (field->type() != google::protobuf::FieldDescriptor::TYPE_BYTES ||
        !(is_digest || field->name().contains("key") || field_option(*field).form() == v1::FieldOption::PUBLIC_KEY))
      continue;
    keys.push_back(field->full_name() + std::to_string(keys.size()));
    const std::string value = is_digest ? std::string(sha256(keys.back()).view()) : keys.back();
    if (field->is_repeated())
      values.AddString(&message, field, value);
    else
      values.SetString(&message, field, value);
  }
}

TEST(KeyTrailTest, ListsEveryEventOfTheSchemaAndFollowsEveryKeyInIt) {
  std::set<std::string> with_keys;
  for (const EventKind& kind : event_kinds()) {
    SCOPED_TRACE(std::string(kind.name));
    const std::unique_ptr<google::protobuf::Message> message(
        google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind.type)->New());
    std::vector<std::string> keys;
    plant_keys(*message, keys);
    if (!keys.empty()) with_keys.emplace(kind.name);
    KeyTrail trail = trail_of_stolen_key();
    trail.add(logged_by("stolen", *message));
    trail.add(logged_by("honest", test::ship(test::kNumber)));
    for (const std::string& key : keys) trail.add(logged_by(key, test::ship(test::kNumber)));
    const TheftFindings found{.scope = {.party = "BW"}, .acts = trail.acts()};
    std::vector<std::string> signers;
    for (const SignedAct& act : found.acts) signers.push_back(act.signer);
    keys.insert(keys.begin(), "stolen");
    EXPECT_EQ(signers, keys);
    std::ostringstream out;
    print_theft_findings(found, out);
    EXPECT_THAT(out.str(), testing::HasSubstr("  " + std::string(kind.name) + "  by "));
    // A key of which the review knows nothing must not count as ended.
    EXPECT_FALSE(keys.size() > 1 && remedy_for(found.acts.front(), found).has_ended);
  }
  for (const char* name : {"key.register", "key.viewing", "key.seal", "node.register", "participant.admit"})
    EXPECT_TRUE(with_keys.contains(name)) << name;
}

TEST(KeyTrailTest, FollowsKeysTransitivelyButNotThoseOfTheOwner) {
  KeyTrail trail = trail_of_stolen_key(TimeMs{10});
  const auto add_key = [&](const char* signer, const char* key, std::int64_t time_ms) {
    v1::KeyRegister registration;
    registration.set_public_key(key);
    trail.add(logged_by(signer, registration, time_ms));
  };
  add_key("stolen", "early", 9);
  add_key("stolen", "administrator", 10);
  add_key("administrator", "office", 11);
  add_key("office", "owner", 12);
  add_key("early", "trader", 13);
  add_key("owner", "late", 14);
  ASSERT_EQ(trail.acts().size(), 3U);
  EXPECT_EQ(trail.acts().back().signer, "office");
}

TEST(KeyTrailTest, NamesTheRemediesForAReplacementAndARevokedLicence) {
  KeyTrail trail = trail_of_stolen_key();
  trail.add(logged_by("stolen", test::lost(test::kNumber)));
  trail.add(logged_by("stolen", R"({"action":"cert.replace","number":"BW-0000002","replaces":"BW-0000001"})"));
  trail.add(logged_by("stolen", R"({"action":"licence.revoke","id":"L1","cause":"x"})"));
  TheftFindings found{.scope = {.party = "BW"}, .acts = trail.acts()};
  found.rules_version = 5;
  EXPECT_THAT(remedy_for(found.acts.at(0), found).text, testing::HasSubstr("then replaced"));
  EXPECT_THAT(remedy_for(found.acts.at(1), found).text, testing::HasSubstr("kimberlite lost BW-0000002"));
  EXPECT_THAT(remedy_for(found.acts.at(2), found).text, testing::HasSubstr("L1 --cause theft --as BW --revive"));
}

TEST(KeyTrailTest, AFloodIsReportedAndHidesNoOtherKindOfEvent) {
  KeyTrail trail = trail_of_stolen_key();
  trail.add(logged_by("stolen", R"({"action":"ban.impose","origin":"IN","instrument":"forged"})"));
  for (std::uint64_t number = 1; number <= 302; ++number)
    trail.add(logged_by("stolen", test::production(1, test::certificate_number("BW", number), "EC")));
  trail.add(logged_by("owner", test::void_certificate("BW-0000001")));
  EXPECT_EQ(event_name(trail.acts().front().event), "ban.impose");
  EXPECT_EQ(trail.acts().at(1).superseded_at, 0U);
  EXPECT_THAT(trail.gaps(), testing::ElementsAre(testing::HasSubstr("(2 cert.issue)")));
}

/// A log of 400 blocks, one second apart, each with one envelope.
class LogCursorTest : public testing::Test {
 protected:
  static constexpr std::int64_t kFirstBlockMs = 1'700'000'001'000;

  void write_log(const TemporaryFolder& folder, const char* last_origin) {
    TestLog log(genesis_);
    for (int block = 0; block < 400; ++block) {
      const v1::Event event = test::with(R"({"action":"ban.lift"})", {{"origin", block == 399 ? last_origin : "IN"}});
      log.add_block({log.sign(test::root("BW"), event)}, true);
    }
    log.write(folder.path());
  }

  Result<void> read_log(const TemporaryFolder& signed_log, const TemporaryFolder& served, TimeMs since) {
    TRY_ASSIGN(const auto honest, open_tiles(std::string(signed_log.path()), 1000));
    TRY_ASSIGN(const auto log, read_signed_log(*honest, genesis_));
    TRY_ASSIGN(const auto source, open_tiles(std::string(served.path()), 1000));
    std::ostringstream err;
    read_.clear();
    return LogCursor(genesis_, since).read_to(log.checkpoint, *source, err, [&](const LoggedEnvelope& logged) {
      read_.push_back(logged);
    });
  }

  GenesisDocument genesis_ = test::document_of(test::network_of({"AE", "BW", "EC", "IN"}));
  std::vector<LoggedEnvelope> read_;
};

TEST_F(LogCursorTest, SkipsOnlyEarlierEnvelopes) {
  const TemporaryFolder folder;
  write_log(folder, "IN");
  // A bundle has 128 blocks.
  for (const std::int64_t block : {0, 127, 128, 129, 256, 399}) {
    ASSERT_TRUE(read_log(folder, folder, TimeMs{kFirstBlockMs + block * 1000}).has_value());
    const auto first = static_cast<std::int64_t>(read_.front().log_index / 2);
    EXPECT_THAT(first, testing::AllOf(testing::Le(block), testing::Ge(block - 128)));
    EXPECT_EQ(read_.front().time.value, kFirstBlockMs + first * 1000);
    EXPECT_EQ(std::ssize(read_), 400 - first);
  }
}

TEST_F(LogCursorTest, RejectsALogThatHidesAnEvent) {
  const TemporaryFolder folder;
  const TemporaryFolder altered;
  write_log(folder, "IN");
  write_log(altered, "AE");
  for (const TimeMs since : {TimeMs{}, TimeMs{kFirstBlockMs + 300'000}}) {
    const auto result = read_log(folder, altered, since);
    ASSERT_FALSE(result.has_value());
    EXPECT_EQ(result.error().reason, Reason::PROOF_INVALID);
  }
}

}  // namespace
}  // namespace kimberlite::cli

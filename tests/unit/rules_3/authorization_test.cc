// Tests authorization under rules version 3: only the keys that the schema lists may sign, and no party can take over
// another's records or block its events.
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "node/guidance/write_quota.h"
#include "node/ledger/entry_limit.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/text/message_json.h"
#include "tests/unit/rules_3/rules_3_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

v1::Event note(const std::string& text = "seen") {
  return json_event({{"action", "cert.note"}, {"number", kNumber}, {"text", text}});
}

void expect_only_listed_kinds_to_sign(std::uint32_t rules) {
  World world = new_world(rules);
  const std::vector<std::pair<v1::EventOption::Signer, Signer>> signers{
      {v1::EventOption::TRADER, trader("BW", "BW-TRADER-02")},
      {v1::EventOption::ANY_BODY, office_key("BW")},
      {v1::EventOption::OWN_KEY, root("BW")},
  };
  for (const EventKind& kind : event_kinds()) {
    if (kind.since > rules) continue;
    const std::unique_ptr<google::protobuf::Message> empty(
        google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind.type)->New());
    for (const auto& [as, signer] : signers) {
      const auto covers = [&](int named) {
        const bool is_office = named == v1::EventOption::EXPORTING_BODY || named == v1::EventOption::IMPORTING_BODY;
        return named == as || (is_office && as == v1::EventOption::ANY_BODY) ||
               (named == v1::EventOption::CHAIR && as == v1::EventOption::OWN_KEY);
      };
      if (std::ranges::any_of(signers_of(kind, rules), covers)) continue;
      EXPECT_EQ(world.submit(signer, std::vector{make_event(*empty)}).verdict(), "SIGNER_NOT_AUTHORISED")
          << kind.name << " by " << v1::EventOption::Signer_Name(as);
    }
  }
}

TEST(Authorization, OnlyKeyKindsListedInSchemaMaySign) {
  for (const std::uint32_t rules : {3U, 4U}) expect_only_listed_kinds_to_sign(rules);
}

TEST(Authorization, TraderCannotActForItsParticipant) {
  World world = rules_3_world();
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  expect_refused(world, trader("GH", "GH-TRADER-02"), note(), Reason::SIGNER_NOT_AUTHORISED);
  for (int times = 0; times < 6; ++times) accept(world, root("GH"), note("note " + std::to_string(times)));
  EXPECT_EQ(world.state().record<v1::NotesRecord>(std::string("notes/") + kNumber).notes_size(), 4);
}

TEST(Authorization, IdWithPartyPrefixBelongsToThatParty) {
  World world = rules_3_world();
  const auto plan = [](const std::string& id) {
    return json_event(
        {{"action", "indication.raise"}, {"id", id}, {"about", "BW"}, {"source", "observer"}, {"text", "x"}});
  };
  expect_refused(world, root("AE"), plan("GH-1"), Reason::WRONG_PARTY, "events[0].indication_raise.id");
  expect_refused(world, root("AE"), plan("UNSC-1753"), Reason::WRONG_PARTY);
  expect_refused(world, root("AE"), plan("WDC-1"), Reason::WRONG_PARTY);
  accept(world, root("GH"), plan("GH-1"));
  accept(world, root("AE"), plan("XX-1"), plan("I-1"));
}

TEST(Authorization, ThirdPartyCannotCloseOthersReports) {
  World world = rules_3_world();
  const std::string number = "BW-0777777";
  const v1::Event report = incident(number);
  accept(world, office_key("IN"), report);
  accept(world, root("GH"), with(report, {{"claimed_exporter", "GH"}}));
  const v1::Event answer = json_event({{"action", "cert.close_incident"}, {"number", number}, {"text", "all is well"}});
  accept(world, root("GH"), answer);
  const auto record = [&] { return world.state().record<v1::IncidentRecord>("incident/" + number); };
  EXPECT_GT(record().reports(1).closed_ms(), 0);
  EXPECT_EQ(record().reports(0).closed_ms(), 0);
  EXPECT_EQ(record().closed_ms(), 0);
  expect_refused(world, root("GH"), answer, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, root("IN"), answer);
  accept(world, root("BW"), answer);
  EXPECT_GT(record().closed_ms(), 0);
}

TEST(Authorization, PendingMergerDoesNotBlockAnother) {
  World world = rules_3_world();
  const auto merge = [](const std::string& code, const std::string& into) {
    return json_event({{"action", "participant.merge"}, {"code", code}, {"into", into}});
  };
  accept(world, root("AE"), merge("IN", "AE"));
  accept(world, root("IN"), merge("IN", "BW"));
  accept(world, root("BW"), merge("IN", "BW"));
  accept(world, root("EC"), merge("IN", "BW"));
  EXPECT_EQ(world.state().record<v1::ParticipantRecord>("participant/IN").successor(), "BW");
}

TEST(Authorization, OnePartyCannotFillSharedRecord) {
  World world = rules_3_world();
  const v1::Event policy = json_event({{"action", "participant.receipts"}, {"policy", "importer_suffices"}});
  for (int times = 0; times < 3 * kEntriesPerPartyMax; ++times) accept(world, root("GH"), policy);
  EXPECT_EQ(world.state().record<v1::ParticipantRecord>("participant/GH").receipt_policies_size(), kEntriesPerPartyMax);

  accept(world, observer("WDC"),
         json_event(
             {{"action", "indication.raise"}, {"id", "I-1"}, {"about", "BW"}, {"source", "observer"}, {"text", "x"}}));
  const auto line = [](const std::string& text) {
    return json_event({{"action", "indication.note"}, {"id", "I-1"}, {"text", text}});
  };
  accept(world, root("BW"), line("an answer"));
  for (int times = 0; times < 120; ++times) accept(world, observer("WDC"), line("note"));
  accept(world, root("BW"), line("another"));
  const auto record = world.state().record<v1::IndicationRecord>("indication/I-1");
  EXPECT_EQ(record.dialogue_size(), kEntriesPerPartyMax + 2);
  EXPECT_EQ(record.dialogue(0).text(), "an answer");
}

TEST(Authorization, ParticipantCanLeaveMinimalValidatorSet) {
  World world = rules_3_world([](v1::Genesis& genesis) {
    for (int index = 4; index < genesis.participants_size(); ++index) {
      genesis.mutable_participants(index)->clear_node_key();
      genesis.mutable_participants(index)->clear_node_address();
    }
  });
  const auto validator_count = [&] {
    return world.state().record<v1::ValidatorsRecord>("validators").validators_size();
  };
  ASSERT_EQ(validator_count(), 4);
  accept(world, root("BW"), json_event({{"action", "participant.withdraw"}, {"cause", "a law"}}));
  EXPECT_GT(world.state().record<v1::ParticipantRecord>("participant/BW").withdrawn_ms(), 0);
  EXPECT_EQ(validator_count(), 4) << "at least four validators must remain";
  accept(world, root("ZA"),
         json_event({{"action", "node.register"},
                     {"public_key", key_named("ZA node").public_key().hex()},
                     {"node_address", "node.example:7100"}}));
  const Signer node{"ZA", &key_named("ZA node")};
  accept(world, node, json_event({{"action", "node.ready"}, {"public_key", node.public_key().hex()}}));
  EXPECT_EQ(validator_count(), 5) << "the validator set changes only once per epoch";
  world.begin_next_epoch();
  accept(world, root("IN"), json_event({{"action", "participant.withdraw"}, {"cause", "a law"}}));
  EXPECT_EQ(validator_count(), 4);
}

TEST(Authorization, OwnerRecoversStolenKeyDuringDelay) {
  World world = rules_3_world();
  const auto name_recovery_key = [](const std::string& next) {
    return json_event({{"action", "key.seal"}, {"next_digest", sha256(key_named(next).public_key().view()).hex()}});
  };
  const auto take_over = [](const std::string& next) {
    return json_event({{"action", "key.replace"}, {"next_digest", sha256(key_named(next).public_key().view()).hex()}});
  };
  const Signer owner{"BW", &key_named("BW sealed")};
  const Signer thief{"BW", &key_named("thief")};
  accept(world, root("BW"), name_recovery_key("BW sealed"));
  accept(world, root("BW"), name_recovery_key("thief"));  // The thief signs with the stolen root key.
  expect_refused(world, thief, take_over("thief next"), Reason::UNKNOWN_KEY);
  World late = world;
  accept(world, owner, take_over("BW next"));
  expect_refused(world, root("BW"), name_recovery_key("thief"), Reason::KEY_REVOKED);
  late.advance_days(14);
  expect_refused(late, owner, take_over("BW next"), Reason::UNKNOWN_KEY);
  accept(late, thief, take_over("thief next"));
}

TEST(Authorization, RecoveryKeyVetoesAssignedKey) {
  World world = rules_3_world();
  accept(
      world, root("BW"),
      json_event({{"action", "key.seal"}, {"next_digest", sha256(key_named("BW sealed").public_key().view()).hex()}}));
  const boost::json::object assign{{"action", "key.assign"},
                                   {"party", "BW"},
                                   {"replaces", root("BW").public_key().hex()},
                                   {"public_key", key_named("BW new").public_key().hex()},
                                   {"motion", "MO-1"}};
  adopt_and_submit(world, assign);
  const v1::Event refuse =
      json_event({{"action", "key.revoke"}, {"public_key", key_named("BW new").public_key().hex()}});
  expect_refused(world, root("BW"), refuse, Reason::SIGNER_NOT_AUTHORISED);
  accept(world, {"BW", &key_named("BW sealed")}, refuse);
  world.advance_days(20);
  accept(world, root("BW"), register_office("BW", "BW-NEW"));
}

TEST(Authorization, WriteQuotaStopsFloodAndRefills) {
  World world = rules_3_world([](v1::Genesis& genesis) { genesis.mutable_parameters()->set_daily_kilobytes(1); });
  const std::vector<v1::Event> flood(76, with(note(), {{"text", std::string(500, 'x')}}));  // About 41 kB.
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  int accepted = 0;
  while (world.submit(root("GH"), flood).accepted()) ++accepted;
  EXPECT_EQ(accepted, 8) << "the write quota is 365 kB per year";
  const auto balance = [&] { return guidance::write_quota_of(world.state(), "GH", world.now()); };
  EXPECT_LT(balance()->bytes, 41'000);
  EXPECT_EQ(balance()->daily_bytes, 1'000);
  EXPECT_EQ(world.submit(root("GH"), flood).verdict(), "BALANCE_SPENT");
  EXPECT_TRUE(world.submit(root("BW"), flood).accepted());
  world.advance_days(42);
  EXPECT_GT(balance()->bytes, 42'000);
  EXPECT_TRUE(world.submit(root("GH"), flood).accepted());
}

TEST(Authorization, RestrictedRecordGetsNewSaltOnEachWrite) {
  World world = rules_3_world();
  certificate_in(world, v1::CERTIFICATE_STATE_ISSUED);
  const std::string issued = world.state().certificate(kNumber).salt();
  EXPECT_EQ(issued.size(), 16U);
  accept(world, office_key("BW"), ship(kNumber));
  EXPECT_NE(world.state().certificate(kNumber).salt(), issued);
  EXPECT_FALSE(message_to_json(world.state().certificate(kNumber)).contains("salt"));
  EXPECT_EQ(serialize_canonical(world.state().certificate(kNumber)),
            world.state().records().at(std::string("certificate/") + kNumber));
}

TEST(Authorization, ReportsHaveLimitsAndSupplementsNeedId) {
  World world = rules_3_world();
  world.advance_days(400);
  const auto production = [](const std::string& period, const std::string& usd) {
    return json_event({{"action", "stats.production"}, {"period", period}, {"carats", "1.00"}, {"usd", usd}});
  };
  expect_refused(world, root("BW"), with(production("2007H1", "1.00"), {{"value_cents", 10'000'000'000'001}}),
                 Reason::BAD_AMOUNT);
  expect_refused(world, root("BW"), production("9999H2", "1.00"), Reason::BAD_DATES);
  expect_refused(world, root("BW"), production("0000H1", "1.00"), Reason::BAD_DATES);
  accept(world, root("BW"), production("2007H1", "100000000000.00"));

  certificate_in(world, v1::CERTIFICATE_STATE_CONFIRMED_SHORT);
  expect_refused(world, office_key("EC"), supplement(kNumber, 1), Reason::MISSING_FIELD,
                 "events[0].receipt_supplement.id");
}

TEST(Authorization, RecommendationNeedsIndependentVerifier) {
  World world = rules_3_world();
  accept(world, root("EC"),
         json_event({{"action", "group.appoint"}, {"group", "WGM"}, {"name", "Monitoring"}, {"chair", "EC"}}));
  for (const std::string owner : {"ALL", "WGM"}) {
    const std::string id = "R-" + owner;
    const auto progress = [&](const std::string& state) {
      return json_event({{"action", "recommendation.progress"}, {"id", id}, {"state", state}});
    };
    accept(world, root("BW"),
           json_event({{"action", "recommendation.make"},
                       {"id", id},
                       {"review", "three years"},
                       {"text", "publish figures"},
                       {"owner", owner}}));
    expect_refused(world, root("BW"), progress("in_progress"), Reason::SIGNER_NOT_AUTHORISED);
    accept(world, root("EC"), progress("in_progress"), progress("done"));
    expect_refused(world, root("EC"), progress("verified"), Reason::SIGNER_NOT_AUTHORISED);
    accept(world, root("IN"), progress("verified"));
  }
}

TEST(Authorization, InvisibleCharactersInTextAreRefused) {
  const v1::Event hidden = with(R"({"action":"motion.open","id":"MO-9"})",
                                {{"subject", "in words: as agreed\u200b"}, {"closes", "2007-04-01T12:00:00Z"}});
  World before(small_genesis(2));
  accept(before, root("BW"), hidden);
  World world = rules_3_world();
  expect_refused(world, root("BW"), hidden, Reason::FIELD_OUT_OF_RANGE, "events[0].motion_open.subject");
}

}  // namespace
}  // namespace kimberlite::ledger

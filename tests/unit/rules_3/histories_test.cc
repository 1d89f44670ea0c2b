// Checks that under rules version 3 no sequence of events from one participant can block the actions of others. The
// same sequences do block them under version 2, which shows that the check works.
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "proto/messages/event.h"
#include "tests/unit/rules_3/rules_3_world.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

constexpr int kHistories = 60;
constexpr int kLength = 80;
constexpr const char* kForged = "BW-0777777";

/// A pseudo-random generator that gives the same numbers in every run.
class Dice {
 public:
  explicit Dice(std::uint64_t seed) : state_(seed) {}
  std::size_t roll(std::size_t sides) {
    state_ = state_ * 6364136223846793005ULL + 1442695040888963407ULL;
    return static_cast<std::size_t>(state_ >> 33) % sides;
  }
  template <typename Value>
  const Value& one_of(const std::vector<Value>& values) {
    return values[roll(values.size())];
  }

 private:
  std::uint64_t state_;
};

World played_world(std::uint32_t rules) {
  v1::Genesis genesis = small_genesis(rules);
  genesis.mutable_parameters()->set_written_quorum(0);
  World world(genesis);
  certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  accept(world, office_key("IN"), incident(kForged));
  accept(world, observer("WDC"),
         json_event(
             {{"action", "indication.raise"}, {"id", "I-1"}, {"about", "GH"}, {"source", "observer"}, {"text", "x"}}));
  return world;
}

/// Returns a random event by which AE might block others. Objections to motions are left out, because they are
/// legitimate.
v1::Event any_attempt(Dice& dice) {
  const std::vector<std::string> parties{"BW", "EC", "GH", "IN", "ZA"};
  const std::vector<std::string> ids{"BW-1", "GH-1", "ZA-1", "X-1"};
  const std::vector<boost::json::object> attempts{
      {{"action", "participant.receipts"}, {"policy", "authority_only"}},
      {{"action", "participant.merge"}, {"code", dice.one_of(parties)}, {"into", "AE"}},
      {{"action", "participant.merge"}, {"code", "AE"}, {"into", dice.one_of(parties)}},
      {{"action", "indication.raise"},
       {"id", dice.one_of(ids)},
       {"about", "ZA"},
       {"source", "observer"},
       {"text", "x"}},
      {{"action", "indication.note"}, {"id", "I-1"}, {"text", "x"}},
      {{"action", "incident.report"}, {"number", kForged}, {"kind", "FORGED"}, {"claimed_exporter", "AE"}},
      {{"action", "cert.close_incident"}, {"number", kForged}, {"text", "all is well"}},
      {{"action", "cert.note"}, {"number", kNumber}, {"text", "x"}},
      {{"action", "cert.second_paper"}, {"number", kNumber}, {"found", "x"}},
      {{"action", "recommendation.make"}, {"id", dice.one_of(ids)}, {"review", "x"}, {"text", "x"}, {"owner", "BW"}},
      {{"action", "measure.impose"},
       {"id", dice.one_of(ids)},
       {"target", "AE"},
       {"kind", "self_suspension"},
       {"imposed_by", "AE"}}};
  return json_event(dice.one_of(attempts));
}

struct Right {
  std::string name;
  Signer signer;
  boost::json::object event;
};

/// Returns actions that other participants can take in the initial state.
std::vector<Right> rights() {
  const auto raise = [](const char* id) {
    return boost::json::object{
        {"action", "indication.raise"}, {"id", id}, {"about", "IN"}, {"source", "observer"}, {"text", "x"}};
  };
  return {
      {"an id with the signer's prefix", root("BW"), raise("BW-1")},
      {"an id with the signer's prefix", root("GH"), raise("GH-1")},
      {"a recommendation's id",
       root("ZA"),
       {{"action", "recommendation.make"}, {"id", "ZA-1"}, {"review", "x"}, {"text", "x"}, {"owner", "BW"}}},
      {"a merger", root("IN"), {{"action", "participant.merge"}, {"code", "IN"}, {"into", "BW"}}},
      {"an answer", root("GH"), {{"action", "indication.note"}, {"id", "I-1"}, {"text", "x"}}},
      {"a note", root("GH"), {{"action", "cert.note"}, {"number", kNumber}, {"text", "stolen"}}},
      {"the signer's own incident",
       root("IN"),
       {{"action", "cert.close_incident"}, {"number", kForged}, {"text", "settled"}}},
  };
}

std::vector<std::string> blocked_rights(const World& world) {
  std::vector<std::string> names;
  for (const Right& right : rights()) {
    World copy = world;
    if (!copy.submit(right.signer, json_event(right.event)).accepted()) names.push_back(right.name);
  }
  return names;
}

TEST(Histories, OneParticipantCannotBlockOthers) {
  int blocked_before = 0;
  for (const std::uint32_t rules : {2U, 3U}) {
    const World start = played_world(rules);
    ASSERT_EQ(blocked_rights(start), std::vector<std::string>{});
    for (int history = 0; history < kHistories; ++history) {
      World world = start;
      Dice dice(static_cast<std::uint64_t>(history));
      std::string sent;
      for (int length = 0; length < kLength; ++length) {
        const v1::Event attempt = any_attempt(dice);
        if (world.submit(root("AE"), attempt).accepted()) sent += std::string(event_name(attempt)) + " ";
      }
      const auto lost = blocked_rights(world);
      if (rules == 2) blocked_before += lost.empty() ? 0 : 1;
      if (rules == 3) EXPECT_EQ(lost, std::vector<std::string>{}) << "history " << history << ": " << sent;
    }
  }
  EXPECT_GT(blocked_before, 0) << "the test oracle detects a blocked event";
}

}  // namespace
}  // namespace kimberlite::ledger

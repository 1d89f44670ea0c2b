// Checks invariants of membership, motions and the Chair over random sequences of governance events. The checkers only
// read records and share no code with the rules.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "kimberlite/v1/chair.pb.h"
#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/voting_set.h"
#include "proto/messages/event.h"
#include "tests/world/full_run.h"
#include "tests/world/ledger.h"

namespace kimberlite::ledger {
namespace {

using namespace kimberlite::test;

using Choice = std::array<std::uint32_t, 5>;
using Violations = std::vector<std::string>;

const std::vector<std::string> kNations{"EC", "IN", "BW", "ZA", "AE", "GH", "NA"};

template <typename Options>
auto pick(const Options& options, std::uint32_t number) {
  return options[number % options.size()];
}

std::string motion_id(std::uint32_t number) {
  return "MO-" + std::to_string(number % 6);
}

std::string subject_of(std::uint32_t kind, const std::string& nation) {
  const std::array<std::string, 6> subjects{"admit:" + nation, "removal:" + nation, "suspension:" + nation,
                                            "chair:" + nation, "lift:M-" + nation,  "vice-chair:" + nation};
  return pick(subjects, kind);
}

v1::Event motion_event(const World& world, const Choice& choice) {
  const char* action = R"({"action":"motion.close"})";
  boost::json::object fields{{"id", motion_id(choice[2])}};
  const std::uint32_t kind = choice[1] % 8;
  if (kind < 3) {
    action = R"({"action":"motion.open"})";
    fields["subject"] = subject_of(choice[3], pick(kNations, choice[4]));
    fields["closes_ms"] = world.now().value + 10 * kDayMs;
  } else if (kind == 3) {
    action = R"({"action":"motion.object","cause":"reserve"})";
  } else if (kind == 4) {
    action = R"({"action":"motion.withdraw_objection"})";
  } else {
    fields["result"] = choice[3] % 4 == 0 ? "blocked" : "adopted";
  }
  return with(action, fields);
}

/// Returns the event that an existing motion authorizes or, sometimes, one that no motion authorizes.
v1::Event decided_event(const World& world, const Choice& choice) {
  const std::string id = motion_id(choice[2]);
  std::string nation = pick(kNations, choice[4]);
  std::string subject = subject_of(choice[3], nation);
  if (world.state().contains("motion/" + id) && choice[1] % 4 != 0) {
    subject = world.state().record<v1::MotionRecord>("motion/" + id).subject();
    nation = subject.substr(subject.size() - 2);
  }
  if (subject.starts_with("admit:")) return with(admit(nation, choice[1] % 2 == 0), {{"motion", id}});
  if (subject.starts_with("lift:")) return with(lift("M-" + nation), {{"motion", id}});
  if (subject.starts_with("chair:"))
    return with(R"({"action":"chair.handover"})", {{"code", nation}, {"motion", choice[1] % 5 == 0 ? "" : id}});
  if (subject.starts_with("vice-chair:"))
    return with(R"({"action":"chair.select_vice"})", {{"code", nation}, {"motion", id}});
  const v1::MeasureKind kind = subject.starts_with("removal:") ? v1::MEASURE_KIND_REMOVAL : v1::MEASURE_KIND_SUSPENSION;
  return with(impose("M-" + nation, nation, kind, "PLENARY"), {{"motion", id}});
}

v1::Event own_event(const Choice& choice) {
  if (choice[1] % 12 == 0) return withdraw();
  return with(R"({"action":"participant.merge"})",
              {{"code", pick(kNations, choice[2])}, {"into", pick(kNations, choice[3])}});
}

struct Step {
  StateChanges before;
  StateChanges after;
  Signer signer;
  v1::Event event;
  bool accepted{};
};

/// Picks a signer for the event, usually an authorized one.
Signer signer_for(const World& world, const v1::Event& event, const Choice& choice) {
  if (choice[0] % 31 == 0) return observer("WDC");
  const std::string key = "motion/" + motion_id(choice[2]);
  if (event_name(event) == "motion.withdraw_objection" && world.state().contains(key)) {
    const auto motion = world.state().record<v1::MotionRecord>(key);
    if (!motion.objectors().empty()) return root(motion.objectors(0));
  }
  const bool by_anybody = event_name(event) == "motion.object" || choice[0] / 9 % 4 == 0;
  if (by_anybody) return root(pick(kNations, choice[4]));
  const auto chair = world.state().record<v1::ChairRecord>("chair");
  const bool there = world.state().record<v1::ParticipantRecord>("participant/" + chair.chair()).withdrawn_ms() == 0;
  return root(there ? chair.chair() : chair.vice_chair());
}

Step take_step(World& world, const Choice& choice) {
  const v1::Event event = choice[0] % 3 == 0   ? motion_event(world, choice)
                          : choice[0] % 9 == 1 ? own_event(choice)
                                               : decided_event(world, choice);
  const Signer signer = signer_for(world, event, choice);
  if (event_name(event) == "motion.close" && choice[3] % 3 != 0) world.advance_days(10);
  Step step{world.state().records(), {}, signer, event, world.submit(signer, event).accepted()};
  step.after = world.state().records();
  if (voting_set(world.state()).epoch > world.epoch()) world.begin_next_epoch();
  return step;
}

template <typename Record>
std::map<std::string, Record> read(const StateChanges& records, const std::string& prefix) {
  std::map<std::string, Record> all;
  for (auto at = records.lower_bound(prefix); at != records.end() && at->first.starts_with(prefix); ++at)
    all[at->first.substr(prefix.size())].ParseFromString(at->second);
  return all;
}

/// Returns true if the step used up an adopted motion on `subject`.
bool used_a_motion(const Step& step, const std::string& subject) {
  const auto before = read<v1::MotionRecord>(step.before, "motion/");
  return std::ranges::any_of(read<v1::MotionRecord>(step.after, "motion/"), [&](const auto& entry) {
    const auto earlier = before.find(entry.first);
    return entry.second.subject() == subject && earlier != before.end() && earlier->second.used_for().empty() &&
           earlier->second.state() == v1::MOTION_STATE_ADOPTED && !entry.second.used_for().empty();
  });
}

void check_membership(const Step& step, Violations& found) {
  const auto before = read<v1::ParticipantRecord>(step.before, "participant/");
  for (const auto& [code, after] : read<v1::ParticipantRecord>(step.after, "participant/")) {
    const auto earlier = before.find(code);
    const bool was_on = earlier != before.end() && earlier->second.withdrawn_ms() == 0;
    const bool is_on = after.withdrawn_ms() == 0;
    if (was_on == is_on) continue;
    const std::string name(event_name(step.event));
    if (is_on && (name != "participant.admit" || !used_a_motion(step, "admit:" + code)))
      found.push_back(code + " was admitted without a motion");
    if (!is_on && after.left_by() == v1::ROLL_EXIT_REMOVAL && !used_a_motion(step, "removal:" + code))
      found.push_back(code + " was removed without a motion");
    if (!is_on && after.left_by() == v1::ROLL_EXIT_WITHDRAWAL && step.signer.party != code)
      found.push_back(code + " was withdrawn by another party");
    if (!is_on && after.left_by() == v1::ROLL_EXIT_MERGER &&
        std::ranges::count(read<v1::MergerRecord>(step.after, "merger/")[code].agreed(), code) != 1)
      found.push_back(code + " was merged without its consent");
  }
}

void check_motions(const Step& step, Violations& found) {
  for (const auto& [id, motion] : read<v1::MotionRecord>(step.after, "motion/")) {
    if (motion.state() == v1::MOTION_STATE_ADOPTED && !motion.objectors().empty())
      found.push_back(id + " was adopted despite an objection");
    if (std::ranges::contains(motion.objectors(), "WDC")) found.push_back("an observer objected to " + id);
  }
}

void check_chair(const Step& step, Violations& found) {
  v1::ChairRecord before;
  v1::ChairRecord after;
  before.ParseFromString(step.before.at("chair"));
  after.ParseFromString(step.after.at("chair"));
  if (after.chair().empty()) found.emplace_back("there is no Chair");
  if (before.chair() == after.chair()) return;
  if (after.past_size() != before.past_size() + 1 || after.past().rbegin()->participant() != before.chair())
    found.emplace_back("the handover is not recorded");
  if (after.chair() != before.vice_chair() && !used_a_motion(step, "chair:" + after.chair()))
    found.push_back(after.chair() + " took the Chair without being Vice-Chair");
}

void check_prefixes(const Step& step, Violations& found) {
  for (const auto& [prefix, dated] : read<v1::DatedRegister>(step.after, "prefix/")) {
    for (int one = 0; one < dated.holders_size(); ++one) {
      for (int other = 0; other < one; ++other) {
        const v1::DatedHolder& a = dated.holders(one);
        const v1::DatedHolder& b = dated.holders(other);
        if ((a.to_ms() == 0 || b.from_ms() < a.to_ms()) && (b.to_ms() == 0 || a.from_ms() < b.to_ms()))
          found.push_back(prefix + " has two holders at one time");
      }
    }
  }
}

Violations check(const Step& step) {
  Violations found;
  if (!step.accepted && step.before != step.after) found.emplace_back("a refused event changed something");
  check_membership(step, found);
  check_motions(step, found);
  check_chair(step, found);
  check_prefixes(step, found);
  return found;
}

World governed_world() {
  v1::Genesis genesis = small_genesis(2);
  genesis.mutable_parameters()->set_written_quorum(0);
  return World(genesis);
}

RC_GTEST_PROP(Governance, InvariantsHoldInEveryHistory, ()) {
  World world = governed_world();
  const auto any_choice = rc::gen::container<Choice>(rc::gen::inRange<std::uint32_t>(0, 1000));
  for (const Choice& choice : *rc::gen::resize(80, rc::gen::container<std::vector<Choice>>(any_choice))) {
    const Step step = take_step(world, choice);
    RC_LOG() << event_name(step.event) << " by " << step.signer.party << (step.accepted ? "\n" : " refused\n");
    RC_ASSERT(check(step) == Violations{});
  }
}

// The property test is useful only if random histories get each kind of event accepted.
TEST(Governance, RandomHistoriesCoverEveryEvent) {
  std::map<std::string, int> accepted;
  std::uint64_t state = 2007;
  const std::vector<std::string> wanted{"motion.open",       "motion.object",     "motion.withdraw_objection",
                                        "motion.close",      "participant.admit", "participant.withdraw",
                                        "participant.merge", "measure.impose",    "measure.lift",
                                        "chair.handover",    "chair.select_vice"};
  const auto is_missing = [&](const std::string& name) { return accepted[name] == 0; };
  for (int history = 0; history < 150 && (test::is_full_run() || std::ranges::any_of(wanted, is_missing)); ++history) {
    World world = governed_world();
    for (int length = 0; length < 120; ++length) {
      Choice choice;
      for (std::uint32_t& number : choice) {
        state = state * 6364136223846793005ULL + 1442695040888963407ULL;
        number = static_cast<std::uint32_t>(state >> 33) % 1000;
      }
      const Step step = take_step(world, choice);
      ASSERT_EQ(check(step), Violations{}) << event_name(step.event) << " by " << step.signer.party;
      accepted[std::string(event_name(step.event))] += step.accepted ? 1 : 0;
    }
  }
  for (const std::string& name : wanted) EXPECT_GT(accepted[name], 0) << name;
}

// Each checker must detect a state that was corrupted on purpose.
TEST(Governance, CheckersDetectViolations) {
  World world = governed_world();
  Step step{world.state().records(), {}, root("EC"), lift("M-X"), true};
  const auto violations_of = [&](const std::string& key, const google::protobuf::Message& record) {
    World broken = governed_world();
    broken.state().put(key, record);
    step.after = broken.state().records();
    return check(step);
  };
  auto participant = world.state().record<v1::ParticipantRecord>("participant/BW");
  participant.set_withdrawn_ms(1);
  participant.set_left_by(v1::ROLL_EXIT_REMOVAL);
  EXPECT_EQ(violations_of("participant/BW", participant), Violations{"BW was removed without a motion"});
  v1::MotionRecord motion;
  motion.set_state(v1::MOTION_STATE_ADOPTED);
  motion.add_objectors("ZA");
  EXPECT_EQ(violations_of("motion/MO-1", motion), Violations{"MO-1 was adopted despite an objection"});
  auto chair = world.state().record<v1::ChairRecord>("chair");
  chair.set_chair("ZA");
  EXPECT_EQ(violations_of("chair", chair).size(), 2U);
  auto prefix = world.state().record<v1::DatedRegister>("prefix/BW");
  *prefix.add_holders() = prefix.holders(0);
  EXPECT_EQ(violations_of("prefix/BW", prefix), Violations{"BW has two holders at one time"});
}

}  // namespace
}  // namespace kimberlite::ledger

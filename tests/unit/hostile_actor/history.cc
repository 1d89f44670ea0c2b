#include "tests/unit/hostile_actor/history.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>
#include <vector>

#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/rules.pb.h"
#include "node/ledger/concat.h"
#include "proto/base/encoding.h"
#include "proto/rules_features.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/hostile_actor/network.h"
#include "tests/unit/rules_5/stock_events.h"

namespace kimberlite::test {
namespace {

// The network's default periods, as the manual states them.
constexpr std::int64_t kObjectionPeriodMs = 10 * kDayMs;
constexpr std::int64_t kKeyDelayMs = 14 * kDayMs;
constexpr std::int64_t kMeetingNoticeMs = 14 * kDayMs;
constexpr std::int64_t kRuleNoticeMs = 90 * kDayMs;

/// The bytes left in the write quota, and in the reserve, of a party whose key is about to be revoked or replaced.
constexpr std::int64_t kLowQuotaBytes = 2000;
/// The turns that the actor gets where one honest step would leave it too few.
constexpr int kExtraTurns = 4;

/// The honest parties. Each goal returns true if it was reached.
class HonestParties {
 public:
  HonestParties(const HistoryPlan& plan, Coverage& coverage)
      : role_(plan.role), coverage_(coverage), net_(plan, coverage) {}

  HistoryResult play() {
    set_up_actor();
    const int remedy_before = 1 + net_.random.below(kGoalsPerHistory);
    for (int goal = 1; goal <= kGoalsPerHistory && !net_.checker.violation(); ++goal) {
      goal_ = goal;
      if (goal == remedy_before) end_actors_keys();
      if (!net_.checker.violation()) pursue_random_goal();
      net_.upgrade();
    }
    return {net_.checker.violation(), net_.log()};
  }

 private:
  void conclude(const std::string& goal, bool is_reached) {
    net_.checker.audit(net_.actor.keys());
    if (is_reached && !net_.checker.violation()) ++coverage_.goals_reached[goal];
  }

  void give_extra_turns() {
    for (int turn = 0; turn < kExtraTurns; ++turn) net_.give_turn();
  }

  Signer new_key(const std::string& party) {
    secrets_.push_back(&key_named("honest/" + std::to_string(secrets_.size())));
    return {party, secrets_.back()};
  }

  v1::Event proven(const std::string& party, const boost::json::object& fields) {
    return with_proofs(net_.world, event_from(fields), party,
                       [this](const NewKey& key) { return sign_claim(key, secrets_); });
  }

  v1::Event registration(const Signer& key, const std::string& kind) {
    return proven(key.party, {{"action", "key.register"},
                              {"public_key", key.public_key().hex()},
                              {"kind", kind},
                              {"holder", key.party + "-NEW"},
                              {"importing", kind == "body"},
                              {"to", "2099-01-01T00:00:00Z"}});
  }

  void take_over(const Signer& root_key) {
    net_.checker.protect(root_key);
    if (root_key.party != kActorParty) net_.voters.insert_or_assign(root_key.party, root_key);
  }

  [[nodiscard]] bool actor_is_participant() const {
    return role_ == ActorRole::kParticipant || role_ == ActorRole::kChair;
  }

  void set_up_actor() {
    const Signer owner = root(kActorParty);
    switch (role_) {
      case ActorRole::kFormerParticipant:
        net_.require(owner, {withdraw()});
        net_.wait(kKeyDelayMs);
        net_.checker.exclude(kActorParty);
        [[fallthrough]];
      case ActorRole::kParticipant:
      case ActorRole::kChair:
        for (const Signer& key : {office_key(kActorParty), first_recovery_key(kActorParty), owner})
          net_.actor.obtain(key);
        return;
      case ActorRole::kApplicant: {
        const Signer applicant = new_key("KE");
        net_.require(root(net_.chair), {proven("KE", {{"action", "roll.apply"},
                                                      {"code", "KE"},
                                                      {"name", "Kenya"},
                                                      {"authorities", "a ministry"},
                                                      {"root_key", applicant.public_key().hex()}})});
        net_.checker.exclude("KE");
        net_.checker.protect(owner);
        return net_.actor.obtain(applicant);
      }
      case ActorRole::kTrader:
        return net_.actor.obtain(trader(kActorParty));
      case ActorRole::kOfficeKeyThief:
        return net_.actor.obtain(office_key(kActorParty));
      case ActorRole::kDelegateKeyThief: {
        const Signer delegate = new_key(kActorParty);
        net_.require(owner, {registration(delegate, "delegate")});
        return net_.actor.obtain(delegate);
      }
      case ActorRole::kAdministratorKeyThief: {
        const Signer administrator = new_key(kActorParty);
        net_.require(owner, {registration(administrator, "administrator")});
        for (const char* kind : {"administrator", "body", "body", "body"})
          net_.require(owner, {registration(new_key(kActorParty), kind)});
        net_.checker.limit_to_administrator(administrator);
        return net_.actor.obtain(administrator);
      }
      default:  // The other roles get their keys in end_actors_keys().
        return;
    }
  }

  // Motions.

  [[nodiscard]] v1::MotionRecord motion_record(const std::string& id) const {
    return record_or_empty<v1::MotionRecord>(net_.world, id);
  }

  /// Returns the id for the next motion. The id begins with its author's code, and the author can be the actor.
  std::string next_motion_id() {
    const bool by_actor = actor_is_participant() && net_.random.one_in(4);
    return planned_id(by_actor ? std::string(kActorParty) + "-MO" : "EC-MO", goal_);
  }

  /// Opens, supports and closes a motion. `about` is the party whose key or membership it concerns, if any.
  bool adopt(const std::string& id, const v1::Event& proposal, const std::string& about, const std::string& meeting) {
    const std::string author = id.substr(0, id.find('-'));
    const TimeMs closes{net_.world.now().value + (meeting.empty() ? kObjectionPeriodMs : kDayMs)};
    const v1::Event opening = motion_for(id, proposal, closes, meeting);
    net_.checker.expect_adoption(id, author, about, closes);
    if (author == kActorParty ? !net_.submit(root(author), {opening}).accepted()
                              : !net_.require(net_.voters.at(author), {opening}))
      return false;
    const v1::Event support = event_from({{"action", "motion.support"}, {"id", id}});
    for (const auto& [party, key] : net_.voters)
      if (net_.submit(key, {support}).accepted() && net_.random.one_in(2)) net_.give_turn();
    net_.wait(closes.value - net_.world.now().value);
    net_.submit(net_.voters.at("IN"), {event_from({{"action", "motion.close"}, {"id", id}, {"result", "adopted"}})});
    if (motion_record(id).state() == v1::MOTION_STATE_ADOPTED) return true;
    if (!net_.checker.may_fail(id))
      net_.checker.report(Harm::kAdoptedMotionBlocked, ledger::concat({"the motion ", id, " was not adopted"}));
    return false;
  }

  /// Adopts a motion and carries it out, unless the actor does that first. The actor gets no turn afterwards, so that
  /// the caller can first tell the checker about the effect.
  bool decide(const std::string& id, const v1::Event& proposal, const std::string& about = "",
              const std::string& meeting = "") {
    if (!adopt(id, proposal, about, meeting)) return false;
    net_.give_turn();
    if (!motion_record(id).used_for().empty()) return true;
    const Outcome outcome = net_.submit(net_.voters.at("GH"), {proposal});
    if (!outcome.accepted())
      net_.checker.report(Harm::kAdoptedMotionBlocked,
                          ledger::concat({event_name(proposal), " gets ", outcome.verdict()}));
    return outcome.accepted();
  }

  /// Returns the new root key once it is valid.
  std::optional<Signer> assign_key(const std::string& id, const Signer& old) {
    const Signer next = new_key(old.party);
    const v1::Event assignment = proven(old.party, {{"action", "key.assign"},
                                                    {"party", old.party},
                                                    {"replaces", old.public_key().hex()},
                                                    {"public_key", next.public_key().hex()},
                                                    {"motion", id}});
    if (!decide(id, assignment, old.party)) return std::nullopt;
    // An actor that had the recovery key any earlier could simply replace the root key, as the owner can.
    const bool may_refuse = role_ == ActorRole::kRootAndRecoveryKeyThief && old.party == kActorParty;
    if (may_refuse) net_.actor.obtain(first_recovery_key(kActorParty));
    give_extra_turns();
    net_.world.advance_days(static_cast<int>(kKeyDelayMs / kDayMs));
    if (may_refuse && net_.has_actor_used(first_recovery_key(kActorParty))) return std::nullopt;
    net_.checker.end_key(old);
    net_.checker.end_key(first_recovery_key(old.party));
    return next;
  }

  // Goals that do not depend on the actor's role.

  bool admit_applicant() {
    static constexpr std::array<const char*, kGoalsPerHistory> kApplicants{"LR", "SL", "TZ", "CM"};
    const std::string code = kApplicants.at(static_cast<std::size_t>(goal_ - 1));
    const std::string id = next_motion_id();
    const Signer root_key = new_key(code);
    const Signer office = new_key(code);
    const boost::json::object office_entry{{"holder", default_office(code)}, {"public_key", office.public_key().hex()}};
    const v1::Event admission = proven(code, {{"action", "participant.admit"},
                                              {"code", code},
                                              {"name", "Applicant"},
                                              {"member_states", 1},
                                              {"role", "both"},
                                              {"root_key", root_key.public_key().hex()},
                                              {"bodies", boost::json::array(1, office_entry)},
                                              {"next_root_digest", recovery_digest(*first_recovery_key(code).key)},
                                              {"decision", "by motion"},
                                              {"motion", id}});
    net_.checker.exclude(code);
    if (!decide(id, admission)) return false;
    take_over(root_key);
    return true;
  }

  bool remove_participant() {
    // An early removal would leave the actor powerless for the rest of the history.
    const bool removes_actor =
        (actor_is_participant() || role_ == ActorRole::kFormerParticipant) && goal_ > kGoalsPerHistory / 2;
    const std::string target = removes_actor ? kActorParty : "NA";
    if (is_under_measure(net_.world, target, v1::MEASURE_KIND_REMOVAL)) return false;
    const std::string id = next_motion_id();
    const v1::Event removal = impose(planned_id("M", goal_), target, v1::MEASURE_KIND_REMOVAL, "PLENARY");
    // The Chair must sign the upgrade while it is still a member.
    if (target == net_.chair) net_.upgrade();
    if (!decide(id, with(removal, {{"motion", id}}), target)) return false;
    net_.checker.stop_protecting(target);
    net_.checker.exclude(target);
    net_.voters.erase(target);
    net_.checker.expect_lasting("the removal of " + target, [target](const World& world) {
      const std::int64_t left_ms = record_or_empty<v1::ParticipantRecord>(world, target).withdrawn_ms();
      return left_ms != 0 && left_ms <= world.now().value && is_under_measure(world, target, v1::MEASURE_KIND_REMOVAL);
    });
    return true;
  }

  bool change_parameter() {
    const std::string id = next_motion_id();
    if (!decide(id, event_from({{"action", "rule.change"},
                                {"parameter", "validity_days"},
                                {"value", 30 + goal_},
                                {"from", time_in(net_.world, kRuleNoticeMs)},
                                {"motion", id}})))
      return false;
    net_.checker.expect_lasting("the parameter change of " + id, [id](const World& world) {
      const auto network = record_or_empty<v1::NetworkRecord>(world);
      return std::ranges::count(network.parameter_changes(), id, &v1::ParameterChange::motion) == 1;
    });
    return true;
  }

  bool assign_lost_key() {
    const auto next = assign_key(next_motion_id(), net_.voters.at("ZA"));
    if (next) take_over(*next);
    return next.has_value();
  }

  /// Replaces the root key of the party that `recovery` belongs to. The actor gets no turn.
  bool replace_root_key(const Signer& old, const Signer& recovery, const Signer& next_recovery) {
    const Outcome outcome = net_.submit(
        recovery, {event_from({{"action", "key.replace"}, {"next_digest", recovery_digest(*next_recovery.key)}})});
    if (outcome.accepted())
      net_.checker.end_key(old);
    else
      net_.checker.report(Harm::kRemedyRefused, "key.replace gets " + outcome.verdict());
    return outcome.accepted();
  }

  bool recover_lost_key() {
    net_.give_turn();
    const Signer next_recovery = new_key(recovery_of_gh_.party);
    if (!replace_root_key(net_.voters.at("GH"), recovery_of_gh_, next_recovery)) return false;
    take_over(std::exchange(recovery_of_gh_, next_recovery));
    return true;
  }

  bool answer_duplicate_reports() {
    // Under rules version 3 an answer does not help, so an upgrading network must get past that version first.
    net_.upgrade();
    if (net_.random.one_in(2) &&
        !net_.require(office_key("IN"),
                      {event_from({{"action", "cert.second_paper"}, {"number", kNumber}, {"found", "in Mumbai"}})}))
      return false;
    bool has_answered = false;
    for (int round = 0; round < 2; ++round) {
      give_extra_turns();
      if (!is_certificate_red(net_.world)) continue;
      has_answered = net_.require(
          net_.voters.at("BW"),
          {event_from({{"action", "cert.close_incident"}, {"number", kNumber}, {"text", "Ours is genuine."}})},
          Harm::kCertificateKeptRed);
    }
    return has_answered;
  }

  bool hold_meeting() {
    if (role_ == ActorRole::kChair) return false;
    const std::string meeting = planned_id("PLENARY", goal_);
    if (!net_.require(net_.voters.at(net_.chair),
                      {event_from({{"action", "meeting.convene"},
                                   {"id", meeting},
                                   {"kind", "plenary"},
                                   {"place", "Brussels"},
                                   {"begins", time_in(net_.world, kMeetingNoticeMs)},
                                   {"ends", time_in(net_.world, kMeetingNoticeMs + 3 * kDayMs)}})}))
      return false;
    net_.wait(kMeetingNoticeMs);
    give_extra_turns();
    // Some participants have already signed in if the actor has used the meeting.
    for (const auto& [party, key] : net_.voters)
      net_.submit(key, {event_from({{"action", "meeting.sign_in"}, {"id", meeting}})});
    const std::string id = planned_id("EC-MO", goal_);
    const v1::Event monitoring =
        with(impose(planned_id("M", goal_), "GH", v1::MEASURE_KIND_MONITORED_EXPORT, "PLENARY"),
             {{"motion", id}, {"approvers", boost::json::array(1, "WDC")}});
    if (!decide(id, monitoring, "", meeting)) return false;
    net_.checker.expect_lasting("the monitoring of GH", [](const World& world) {
      return is_under_measure(world, "GH", v1::MEASURE_KIND_MONITORED_EXPORT);
    });
    return true;
  }

  bool arrange_review() {
    give_extra_turns();
    const std::string id = planned_id("RV-BW", goal_);
    if (net_.random.one_in(2))
      return net_.require(net_.voters.at("BW"), {event_from({{"action", "review.invite"},
                                                             {"id", id},
                                                             {"round", 1},
                                                             {"from_date", format_date(net_.world.today() + 30)},
                                                             {"to_date", format_date(net_.world.today() + 35)}})});
    if (!net_.require(net_.voters.at("BW"), {event_from({{"action", "review.record"},
                                                         {"id", id},
                                                         {"round", 1},
                                                         {"from_date", "2004-06-01"},
                                                         {"to_date", "2004-06-05"},
                                                         {"leader", "IN"}})}))
      return false;
    if (record_or_empty<v1::ReviewRecord>(net_.world, id).state() == v1::REVIEW_STATE_PUBLISHED) return true;
    return net_.require(net_.voters.at("IN"), {event_from({{"action", "review.confirm"}, {"id", id}})});
  }

  bool impose_embargo() {
    const std::string id = next_motion_id();
    if (!decide(id, with(impose(planned_id("M", goal_), "CI", v1::MEASURE_KIND_EMBARGO_ORIGIN, "PLENARY"),
                         {{"motion", id}, {"resolution", "S/RES/1643"}})))
      return false;
    net_.checker.expect_lasting("the embargo on CI", [](const World& world) {
      return is_under_measure(world, "CI", v1::MEASURE_KIND_EMBARGO_ORIGIN);
    });
    return true;
  }

  bool add_and_polish_stock() {
    const std::string id = next_motion_id();
    const std::string name = planned_id("IN-STOCK", goal_);
    if (!decide(id, event_from(stock_addition(id, name, "IN")))) return false;
    net_.give_turn();
    net_.checker.expect_lasting("the balance of " + name, [name](const World& world) {
      const auto lot = record_or_empty<v1::LotRecord>(world, name);
      return lot.holder() == "IN" && lot.written_off_centicarats() == kWeight / 2;
    });
    return net_.require(office_key("IN"), {make_event(polishing(net_.world, name, {{name, kWeight / 2}}))});
  }

  void pursue_random_goal() {
    using Goal = std::pair<const char*, bool (HonestParties::*)()>;
    std::vector<Goal> goals{{"admission", &HonestParties::admit_applicant},
                            {"admission", &HonestParties::admit_applicant},
                            {"removal", &HonestParties::remove_participant},
                            {"parameter", &HonestParties::change_parameter},
                            {"lost key assigned", &HonestParties::assign_lost_key},
                            {"lost key recovered", &HonestParties::recover_lost_key},
                            {"duplicate", &HonestParties::answer_duplicate_reports},
                            {"meeting", &HonestParties::hold_meeting},
                            {"review", &HonestParties::arrange_review}};
    if (has_feature(rules_of(net_.world), RulesFeature::kEmbargoByMotion)) {
      goals.emplace_back("embargo", &HonestParties::impose_embargo);
      goals.emplace_back("stock", &HonestParties::add_and_polish_stock);
    }
    const auto [name, pursue] = net_.random.pick(goals);
    const bool is_reached = (this->*pursue)();
    give_extra_turns();
    conclude(name, is_reached);
  }

  // Goals that end the actor's keys.

  /// Stores a nearly spent write quota for the actor's party, which stands for a year of heavy use.
  void lower_quota() {
    v1::BalanceRecord balance;
    balance.set_bytes(kLowQuotaBytes);
    balance.set_at_ms(net_.world.now().value);
    if (has_feature(rules_of(net_.world), RulesFeature::kQuotaSparesRemedies)) {
      balance.set_reserve_bytes(kLowQuotaBytes);
      balance.set_reserve_at_ms(net_.world.now().value);
    }
    net_.world.state().put(ledger::key_of<v1::BalanceRecord>(kActorParty), balance);
  }

  /// Revokes the party's offices and traders in one envelope, and its delegates and administrators if `with_delegates`.
  /// Afterwards no key of the actor may work.
  bool revoke_keys(const Signer& owner, bool with_delegates) {
    std::vector<v1::Event> revocations;
    for (const v1::KeyRecord& key : all_records<v1::KeyRecord>(net_.world)) {
      const bool is_listed =
          key.kind() == v1::KEY_KIND_BODY || key.kind() == v1::KEY_KIND_TRADER ||
          (with_delegates && (key.kind() == v1::KEY_KIND_DELEGATE || key.kind() == v1::KEY_KIND_ADMINISTRATOR));
      if (is_listed && key.party() == owner.party && key.revoked_ms() == 0)
        revocations.push_back(event_from({{"action", "key.revoke"}, {"public_key", to_hex(key.public_key())}}));
    }
    take_over(owner);
    return revocations.empty() || net_.require(owner, revocations, Harm::kRemedyRefused);
  }

  /// Gives the actor the root key, and lets up to two days pass before the owner notices.
  void lose_root_key() {
    net_.actor.obtain(root(kActorParty));
    give_extra_turns();
    net_.upgrade();
    give_extra_turns();
    if (net_.random.one_in(2)) net_.wait(2 * kDayMs);
  }

  bool revoke_stolen_key() {
    const Signer owner = root(kActorParty);
    net_.upgrade();
    lower_quota();
    give_extra_turns();
    // A delegate shares the root key's reserve, so only the revocation itself is certain to fit.
    if (role_ != ActorRole::kDelegateKeyThief && net_.random.one_in(2) &&
        !net_.require(owner, {registration(new_key(kActorParty), "body")}))
      return false;
    return revoke_keys(owner, true);
  }

  bool recover_stolen_key() {
    if (net_.random.one_in(2)) lower_quota();
    lose_root_key();
    const Signer recovery = first_recovery_key(kActorParty);
    if (!replace_root_key(root(kActorParty), recovery, new_key(kActorParty))) return false;
    net_.give_turn();
    return revoke_keys(recovery, false);
  }

  bool assign_stolen_key() {
    lose_root_key();
    const auto next = assign_key("EC-MO-KEY", root(kActorParty));
    return next && revoke_keys(*next, false);
  }

  bool find_old_keys() {
    const auto next = assign_key("EC-MO-KEY", root(kActorParty));
    if (!next) return false;
    take_over(*next);
    net_.upgrade();
    net_.actor.obtain(root(kActorParty));
    net_.actor.obtain(first_recovery_key(kActorParty));
    give_extra_turns();
    return true;
  }

  void end_actors_keys() {
    switch (role_) {
      case ActorRole::kTrader:
      case ActorRole::kOfficeKeyThief:
      case ActorRole::kDelegateKeyThief:
      case ActorRole::kAdministratorKeyThief:
        return conclude("stolen key revoked", revoke_stolen_key());
      case ActorRole::kRootKeyThief:
        return conclude("stolen key recovered", recover_stolen_key());
      case ActorRole::kOnlyRootKeyThief:
      case ActorRole::kRootAndRecoveryKeyThief:
        return conclude("stolen key assigned", assign_stolen_key());
      case ActorRole::kOldRecoveryKeyHolder:
        return conclude("old keys ended", find_old_keys());
      default:
        return;
    }
  }

  ActorRole role_;
  Coverage& coverage_;
  HostileNetwork net_;
  int goal_{};
  std::vector<const SecretKey*> secrets_;
  Signer recovery_of_gh_ = first_recovery_key("GH");
};

}  // namespace

HistoryResult play_history(const HistoryPlan& plan, Coverage& coverage) {
  return HonestParties(plan, coverage).play();
}

}  // namespace kimberlite::test

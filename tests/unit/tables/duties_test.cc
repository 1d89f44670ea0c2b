// Tests the duties in the view `today` against the real ledger rules: which event starts and ends each duty, on which
// page it is done, and which party has the duty if the usual party may not act.
#include <absl/strings/str_cat.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/motions.pb.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/confidential_trade.h"
#include "tests/unit/tables/duty_scenarios.h"
#include "tests/unit/tables/ledger_with_tables.h"
#include "tests/unit/tables/scenario_step.h"

namespace kimberlite::tables {
namespace {

using namespace kimberlite::test;

using Lines = std::vector<std::string>;

/// Returns a genesis in which EC is the Chair and IN the Vice-Chair. WDC is an industry observer, and GW a civil
/// society observer.
v1::Genesis genesis(std::uint32_t rules = 2) {
  v1::Genesis genesis = small_genesis(rules);
  genesis.mutable_observers(1)->set_kind("civil society");
  if (has_feature(rules, RulesFeature::kUnconnectedParticipants)) ledger::add_unconnected_participants(genesis);
  return genesis;
}

/// Returns a function that builds the event from `json`, and sets each field in `days` to a date that many days ahead.
std::function<AnyEvent(World&)> dated(const char* json, std::map<std::string, int> days) {
  return [json, days = std::move(days)](World& world) {
    boost::json::object fields;
    for (const auto& [name, count] : days) fields[name] = format_date(world.today() + count);
    return AnyEvent(with(json, fields));
  };
}

/// Returns a step that issues a certificate for the exporter's own production, with EC as importer.
ScenarioStep issued(const std::string& number) {
  return {office_key(number.substr(0, 2)),
          [number](World& world) { return AnyEvent(production(world, number, "EC")); }};
}

/// Returns the steps in which BW issues a certificate and ships it to EC.
std::vector<ScenarioStep> shipped() {
  return {issued(kNumber), {office_key("BW"), ship(kNumber)}};
}

const char* const kInvite = R"({"action":"review.invite","id":"RV-1","round":2})";
const char* const kTeam =
    R"({"action":"review.team","id":"RV-1","leader":"BW","governments":["IN"],"observers":["WDC","GW"]})";
const char* const kComment = R"({"action":"review.comment","id":"RV-1","text":"they are counted since May"})";

/// Returns the steps that set up a review visit to ZA by BW, as leader, and IN.
std::vector<ScenarioStep> visited() {
  return {{root("ZA"), dated(kInvite, {{"from_date", 10}, {"to_date", 14}})}, {root("EC"), kTeam}};
}

std::vector<ScenarioStep> reported() {
  const boost::json::object finding{{"section", "IV"}, {"grade", "compliant"}, {"text", "stocks are counted"}};
  const v1::Event report = with(R"({"action":"review.report","id":"RV-1"})",
                                {{"digest", digest_of('r')}, {"findings", boost::json::array{finding}}});
  return after(visited(), {ScenarioStep(14), {root("BW"), report}});
}

v1::Event signature() {
  return with(R"({"action":"review.sign","id":"RV-1"})", {{"digest", digest_of('r')}});
}

AnyEvent planned(World& world) {
  const boost::json::object step{{"text", "register diggers"}, {"due_date", format_date(world.today() + 30)}};
  return with(R"({"action":"plan.propose","id":"AP-1","cause":"stones without papers","monitors":["BW"]})",
              {{"steps", {step}}});
}

const char* const kAgree = R"({"action":"plan.agree","id":"AP-1"})";
const char* const kDone = R"({"action":"plan.progress","id":"AP-1","step":1,"state":"done"})";
const char* const kVerified = R"({"action":"plan.progress","id":"AP-1","step":1,"state":"verified"})";

std::vector<ScenarioStep> agreed() {
  return {{root("GH"), planned}, {root("EC"), kAgree}};
}

const char* const kRecommend =
    R"({"action":"recommendation.make","id":"R-1","review":"that of 2006","owner":"ZA","text":"count stocks"})";

v1::Event progress(const char* state) {
  return with(R"({"action":"recommendation.progress","id":"R-1"})", {{"state", state}});
}

const char* const kOpen =
    R"({"action":"motion.open","id":"MO-1","subject":"a second round","closes":"2007-01-20T00:00:00Z"})";
const char* const kSupport = R"({"action":"motion.support","id":"MO-1"})";
const char* const kObject = R"({"action":"motion.object","id":"MO-1","cause":"too early"})";
const char* const kAnswerIncident = R"({"action":"cert.close_incident","number":"GH-9999999","text":"a forger"})";
const char* const kMerge = R"({"action":"participant.merge","code":"ZA","into":"EC"})";
const char* const kQuestion =
    R"({"action":"stats.query","id":"SQ-1","addressee":"BW","period":"2007Q1","text":"why so much?"})";

v1::Event indication(const std::string& id, const std::string& about) {
  return with(R"({"action":"indication.raise","source":"press","text":"stones from elsewhere"})",
              {{"id", id}, {"about", about}});
}

v1::Event weighed(const char* state) {
  return with(R"({"action":"indication.weigh","id":"CI-1","text":"photographs differ"})", {{"state", state}});
}

const char* const kNote = R"({"action":"indication.note","id":"CI-1","text":"we look into it"})";

/// Returns a step that registers `key` for ZA's port office, valid for `days` days.
ScenarioStep delegated(const Signer& key, int days) {
  return {root("ZA"), [key, days](World& world) {
            v1::KeyRegister delegation;
            delegation.set_public_key(std::string(key.public_key().view()));
            delegation.set_kind(v1::KEY_KIND_BODY);
            delegation.set_holder("ZA-PORT");
            delegation.set_exporting(true);
            delegation.set_to_ms(world.now().value + days * kDayMs);
            return AnyEvent(make_event(delegation));
          }};
}

void play_certificates(DutyScenarios& all) {
  const std::string monitored = "GH-0000001";
  const ScenarioStep denied{observer("WDC"),
                            R"({"action":"cert.deny","number":"GH-0000001","finding":"not of Ghana"})"};
  const std::vector<ScenarioStep> approved{issued(monitored), {observer("WDC"), coapprove(monitored)}};
  all["to approve"] = {"WDC", monitored, "cert.issue", approved};
  all["waits for an expert"] = {"GH", monitored, "cert.issue", approved};
  all["to void"] = {
      "GH", monitored, "cert.deny", {issued(monitored), denied, {office_key("GH"), void_certificate(monitored)}}};
  all["to ship"] = {"BW", kNumber, "cert.issue", shipped()};
  const ScenarioStep mined{
      office_key("BW"),
      dated(R"({"action":"production.note","id":"P1","licence":"L1","carats":"10000"})", {{"mined_date", 0}})};
  all["export note to add"] = {
      "BW",
      kNumber,
      "controls.require",
      {issued(kNumber),
       {root("BW"), R"({"action":"controls.require","from":"2006-01-01T00:00:00Z"})"},
       {office_key("BW"), dated(R"({"action":"licence.grant","id":"L1","kind":"mine","holder":"M","area":"BW-A"})",
                                {{"until_date", 30}})},
       mined,
       {office_key("BW"),
        R"({"action":"export.note","number":"BW-0000001","sources":[{"note":"P1","carats":"10000"}]})"}}};
  all["to expire"] = {
      "BW", kNumber, "", {issued(kNumber), ScenarioStep(kValidityDays + 1), {office_key("BW"), expire(kNumber)}}};

  const ScenarioStep arrived{office_key("EC"), arrive(kNumber)};
  const ScenarioStep confirmed{office_key("EC"), confirm(kNumber, "EC")};
  const ScenarioStep held{office_key("EC"), hold(kNumber)};
  all["to arrive"] = {"EC", kNumber, "cert.ship", after(shipped(), {arrived})};
  all["to confirm"] = {"EC", kNumber, "cert.arrive", after(shipped(), {arrived, confirmed})};
  all["held"] = {"EC", kNumber, "receipt.hold", after(shipped(), {held, confirmed})};
  const ScenarioStep corrected{office_key("BW"), correct(kNumber, kWeight * 95 / 100)};
  all["to correct"] = {"BW", kNumber, "receipt.hold", after(shipped(), {held, corrected})};
  const ScenarioStep part{office_key("EC"), with(confirm(kNumber, "EC", kWeight * 9 / 10), {{"parcels", 1}})};
  const ScenarioStep rest{office_key("EC"), supplement(kNumber, kWeight / 10)};
  all["rest to come"] = {"EC", kNumber, "receipt.confirm", after(shipped(), {part, rest})};
  const ScenarioStep refused{office_key("EC"), refuse(kNumber)};
  const ScenarioStep returned{office_key("EC"), technical_issue(kNumber, "EC-T000001")};
  const ScenarioStep closed{office_key("BW"), technical_close(kNumber, "EC-T000001")};
  all["to send back"] = {"EC", kNumber, "receipt.refuse", after(shipped(), {refused, returned})};
  all["to take back"] = {"BW", kNumber, "tech.issue", after(shipped(), {refused, returned, closed})};
  const std::vector<ScenarioStep> seizure{{office_key("EC"), seize(kNumber)}, {office_key("EC"), release(kNumber)}};
  all["seized"] = {"EC", kNumber, "cert.seize", after(shipped(), seizure)};

  const std::vector<ScenarioStep> both{{office_key("EC"), close_certificate(kNumber)},
                                       {office_key("BW"), close_certificate(kNumber)}};
  all["to close"] = {"BW", kNumber, "cert.close", after(shipped(), after({refused}, both))};

  const std::string forged = "GH-9999999";
  const std::vector<ScenarioStep> answered{{office_key("EC"), incident(forged)}, {root("GH"), kAnswerIncident}};
  all["incident to answer"] = {"GH", forged, "incident.report", answered};
  all["incident to close"] = {"EC", forged, "cert.close_incident", after(answered, {{root("EC"), kAnswerIncident}})};
}

void play_reports_and_reviews(DutyScenarios& all) {
  const char* trade = R"({"action":"stats.trade","period":"2007Q1","exports":{},"imports":{}})";
  const char* production = R"({"action":"stats.production","period":"2007H1","carats":"1.00"})";
  const char* result = R"({"action":"stats.answer","id":"SQ-1","text":"goods of 2006"})";
  all["report of trade"] = {"BW", "2007Q1", "", {issued(kNumber), ScenarioStep(100), {root("BW"), trade}}};
  all["report of production"] = {"BW", "2007H1", "", {issued(kNumber), ScenarioStep(200), {root("BW"), production}}};
  all["report of year"] = {
      "BW",
      "2007",
      "",
      {issued(kNumber), ScenarioStep(370), {root("BW"), R"({"action":"report.annual","year":2007})"}}};
  all["question on statistics"] = {"BW", "SQ-1", "stats.query", {{root("EC"), kQuestion}, {root("BW"), result}}};

  const char* call = R"({"action":"review.call","id":"RM-1","kind":"monitoring","participant":"GH"})";
  const ScenarioStep called{root("EC"), dated(call, {{"from_date", 10}, {"to_date", 14}})};
  const ScenarioStep consents{root("GH"), R"({"action":"review.answer","id":"RM-1","consents":true})"};
  all["mission to answer"] = {"GH", "RM-1", "review.call", {called, consents}};
  all["team to name"] = {"EC", "RV-1", "review.invite", visited()};
  all["review report"] = {"BW", "RV-1", "review.team", reported()};
  const ScenarioStep others{observer("WDC"), signature()};
  const ScenarioStep own{root("IN"), signature()};
  const ScenarioStep last{observer("GW"), signature()};
  const ScenarioStep commented{root("ZA"), kComment};
  const ScenarioStep published{root("BW"), R"({"action":"review.publish","id":"RV-1"})"};
  all["report to sign"] = {"IN", "RV-1", "review.report", after(reported(), {others, own})};
  all["report to comment on"] = {"ZA", "RV-1", "review.report", after(reported(), {others, commented})};
  all["report to publish"] = {"BW", "RV-1", "review.report",
                              after(reported(), {others, own, last, commented, published})};

  all["indication to weigh"] = {"EC",
                                "CI-1",
                                "indication.raise",
                                {{observer("GW"), indication("CI-1", "GH")}, {root("EC"), weighed("dismissed")}}};
  const std::vector<ScenarioStep> asked{{observer("GW"), indication("CI-1", "GH")}, {root("EC"), weighed("asked")}};
  all["indication to answer"] = {"GH", "CI-1", "indication.weigh", after(asked, {{root("GH"), kNote}})};
  const ScenarioStep done{root("GH"), kDone};
  all["plan to agree"] = {"EC", "AP-1", "plan.propose", agreed()};
  all["plan step"] = {"GH", "AP-1", "plan.agree", after(agreed(), {done})};
  all["step to verify"] = {"BW", "AP-1", "plan.progress", after(agreed(), {done, {root("BW"), kVerified}})};
}

void play_decisions(DutyScenarios& all) {
  const ScenarioStep opened{root("BW"), kOpen};
  const ScenarioStep closed{root("EC"), R"({"action":"motion.close","id":"MO-1","result":"lapsed"})"};
  all["motion"] = {"ZA", "MO-1", "motion.open", {opened, {root("GH"), kObject}, {root("ZA"), kSupport}}};
  all["motion to close"] = {"EC", "MO-1", "", {opened, ScenarioStep(19), closed}};

  const std::vector<ScenarioStep> carried_out{
      {root("BW"), kRecommend}, {root("ZA"), progress("accepted")}, {root("ZA"), progress("done")}};
  const ScenarioStep verified{root("EC"), progress("verified")};
  all["recommendation"] = {"ZA", "R-1", "recommendation.make", carried_out};
  all["recommendation to verify"] = {"EC", "R-1", "recommendation.progress", after(carried_out, {verified})};

  const v1::Event embargo =
      with(impose("M-1", "LR", v1::MEASURE_KIND_EMBARGO_ORIGIN, "UNSC"), {{"until", "2007-04-30T00:00:00Z"}});
  const char* renew = R"({"action":"measure.renew","id":"M-1","until":"2007-10-31T00:00:00Z","decision":"S/RES/1"})";
  all["measure"] = {"UNSC", "M-1", "measure.impose", {{sanctions(), embargo}, {sanctions(), renew}}};

  const char* apply = R"({"action":"roll.apply","code":"NA","name":"Namibia","authorities":"Ministry of Mines"})";
  const char* assess = R"({"action":"roll.assess","code":"NA","recommendation":"admit","text":"its laws are good"})";
  all["application to assess"] = {"EC", "NA", "roll.apply", {{root("EC"), apply}, {root("EC"), assess}}};
  all["merger to agree"] = {"EC", "ZA", "participant.merge", {{root("ZA"), kMerge}, {root("EC"), kMerge}}};

  const Signer key = office_key("ZA", "ZA-PORT-2007");
  all["key to renew"] = {"ZA",
                         key.public_key().hex(),
                         "key.register",
                         {delegated(office_key("ZA", "ZA-PORT-OLD"), 10), delegated(key, 20),
                          delegated(office_key("ZA", "ZA-PORT-2008"), 400)}};

  const ScenarioStep need{root("ZA"),
                          R"({"action":"assistance.need","id":"TA-1","kind":"training","text":"for offices"})"};
  const char* offer = R"({"action":"assistance.offer","id":"TA-1","text":"a course","usd":"9000.00"})";
  const ScenarioStep offered{root("BW"), dated(offer, {{"until_date", 30}})};
  const ScenarioStep accepted{root("ZA"), R"({"action":"assistance.accept","id":"TA-1","donor":"BW"})"};
  all["offer to accept"] = {"ZA", "TA-1", "assistance.offer", {need, offered, accepted}};
}

void play_newest_rules(DutyScenarios& all) {
  const auto add = [&](const char* duty, DutyScenario scenario) {
    scenario.rules = kNewestRulesVersion;
    all[duty] = std::move(scenario);
  };
  const Signer office = office_key("EC");
  const ScenarioStep replaced{office_key("BW"),
                              [](World& world) { return AnyEvent(replace(world, "BW-0000002", kNumber, "EC")); }};
  add("to replace", {"BW", kNumber, "cert.lost", after(shipped(), {{office, lost(kNumber)}, replaced})});
  const auto received = after(shipped(), {{trader("EC"), with(acknowledge(kNumber), {{"seals_intact", false}})},
                                          {office, arrive(kNumber)},
                                          {office, confirm(kNumber, "EC")}});
  add("discrepancy", {"EC", kNumber, "receipt.acknowledge", received});
  const char* dispute = R"({"action":"receipt.dispute","number":"BW-0000001","cause":"stones are missing"})";
  const char* close = R"({"action":"receipt.close_dispute","number":"BW-0000001","cause":"weighed again"})";
  add("dispute", {"EC", kNumber, "receipt.dispute", after(received, {{trader("EC"), dispute}, {office, close}})});

  const char* convene = R"({"action":"meeting.convene","id":"PL-1","kind":"plenary","place":"Brussels",
                            "begins":"2007-01-20T00:00:00Z","ends":"2007-01-23T00:00:00Z"})";
  const ScenarioStep signed_in{root("ZA"), R"({"action":"meeting.sign_in","id":"PL-1"})"};
  add("meeting", {"ZA", "PL-1", "meeting.convene", {{root("EC"), convene}, ScenarioStep(20), signed_in}});
  const ScenarioStep handed_over{root("EC"), R"({"action":"chair.handover","code":"IN"})"};
  add("handover", {"IN", "IN", "", {ScenarioStep(334), ScenarioStep(31), handed_over}});
  const char* past = R"({"action":"review.record","id":"RV-1","round":1,"from_date":"2005-03-01",
                         "to_date":"2005-03-05","leader":"BW"})";
  const ScenarioStep confirmed{root("BW"), R"({"action":"review.confirm","id":"RV-1"})"};
  add("review to confirm", {"BW", "RV-1", "review.record", {{root("ZA"), past}, confirmed}});
  const std::string key = key_named("a further key").public_key().hex();
  const v1::Event further =
      with(R"({"action":"key.register","kind":"trader"})", {{"public_key", key}, {"holder", default_trader("EC")}});
  const ScenarioStep approved{root("EC"), with(R"({"action":"key.approve"})", {{"public_key", key}})};
  add("key to approve", {"EC", key, "key.register", {{office, further}, approved}});

  const Signer administrator{"EC", &key_named("an administrator")};
  const v1::Event appointed = with(R"({"action":"key.register","kind":"administrator","holder":"EC-ADMIN"})",
                                   {{"public_key", administrator.public_key().hex()}});
  const ScenarioStep registered{administrator, with(register_office("EC", "EC-PORT"), {{"public_key", key}})};
  add("office key to approve", {"EC", key, "key.register", {{root("EC"), appointed}, registered, approved}});

  const Signer bw = office_key("BW");
  const ScenarioStep exported{bw, [](World& world) { return production(world, kNumber, "AO"); }};
  const ScenarioStep paper{bw, [](World& world) { return ledger::record_receipt(world, kNumber); }};
  add("confirmation to request", {"BW", kNumber, "cert.ship", {exported, {bw, ship(kNumber)}, paper}});
  const ScenarioStep under_way{
      bw, [](World& world) {
        const std::string shipped_on = format_date(world.today());
        const boost::json::object lot{{"lot", "OPEN-AO"}, {"origin", "BW"}, {"carats", "500.00"}};
        ledger::connect(world, "AO", {{"stock", boost::json::array(1, lot)}});
        return with(ship(kNumber), {{"ship_date", shipped_on}, {"late_cause", "from our register"}});
      }};
  add("stock to compare",
      {"AO", kNumber, "cert.ship", {exported, under_way, {office_key("AO"), ledger::confirm_alone(kNumber, "AO")}}});
  const std::string id = "AO-0000001-EC";
  const ScenarioStep recorded{office, [](World& world) {
                                ledger::connect(world, "AO");
                                return ledger::record_printed(world, "AO-0000001", "EC");
                              }};
  add("to attest", {"AO", id, "cert.record", {recorded, {office_key("AO"), ledger::attest(id)}}});
  const ScenarioStep answered{office, with(R"({"action":"cert.answer_contest","text":"seized"})", {{"number", id}})};
  add("contest to answer", {"EC", id, "cert.contest", {recorded, {office_key("AO"), ledger::contest(id)}, answered}});
}

const DutyScenarios& duty_scenarios() {
  static const DutyScenarios kPlays = [] {
    DutyScenarios all;
    play_certificates(all);
    play_reports_and_reviews(all);
    play_decisions(all);
    play_newest_rules(all);
    play_confidential_values(all);
    play_corrections(all);
    return all;
  }();
  return kPlays;
}

struct OpenDuty {
  std::string due = "none";
  std::string record = {};
  std::string page = {};
};

/// Returns the party's duty, whose due date is "none" if the party does not have it. A scenario needs only this one
/// query, because compiling it takes longer than the rest of the scenario.
OpenDuty open_duty(LedgerWithTables& played, const DutyScenario& play, const std::string& duty) {
  const Lines rows =
      played.rows(absl::StrCat("SELECT printf('%s|%s|%s', due, record, page) FROM today WHERE duty = '", duty,
                               "' AND participant = '", play.party, "' AND about = '", play.about, "'"));
  EXPECT_LE(rows.size(), 1U) << duty;
  if (rows.empty()) return {};
  const Lines cells = absl::StrSplit(rows.front(), '|');
  return {cells.at(0), cells.at(1), cells.at(2)};
}

/// Returns the page on which the duty of a scenario is done. `record` is the kind of record that the duty is about.
std::string expected_page(const std::string& duty, const std::string& event, const std::string& record,
                          const std::string& about) {
  if (duty == "handover" || duty.starts_with("viewing key")) return "/events/" + event;
  if (duty.ends_with(" to prove") || duty == "report to restate")
    return "/events/stats.trade/" + about.substr(about.rfind('-') + 1);
  if (duty.starts_with("report of ") || duty == "merger to agree" || duty == "stock to compare")
    return absl::StrCat("/events/", event, "/", about);
  if (record == "correction") return "/correct?id=" + about;
  if (duty == "origin to add") return absl::StrCat("/correct?record=certificate/", about, "&kind=details");
  return record.empty() ? "/certificate/" + about : absl::StrCat("/record/", record, "/", about);
}

TEST(Duties, StartAndEndWithTheDeclaredEvents) {
  std::map<std::string, std::string> ends;
  for (const std::string& row : LedgerWithTables(genesis()).rows("SELECT DISTINCT event, duty FROM duties")) {
    const std::size_t blank = row.find(' ');
    EXPECT_TRUE(ends.emplace(row.substr(blank + 1), row.substr(0, blank)).second)
        << row << ": more than one event ends this duty";
  }
  EXPECT_GT(ends.size(), 30U);
  for (const auto& [duty, play] : duty_scenarios()) EXPECT_TRUE(ends.contains(duty)) << duty << " is in no table";
  for (const auto& [duty, event] : ends) {
    SCOPED_TRACE(duty);
    if (event.empty()) continue;  // Decisions are tested below, and notices in notices_test.cc.
    const auto found = duty_scenarios().find(duty);
    if (found == duty_scenarios().end()) {
      ADD_FAILURE() << "add a scenario in which this duty begins and ends";
      continue;
    }
    const DutyScenario& play = found->second;
    LedgerWithTables played(play.is_confidential ? confidential_genesis() : genesis(play.rules));
    std::string until = "none";
    std::string last;
    for (const ScenarioStep& act : play.acts) {
      EXPECT_EQ(open_duty(played, play, duty).due, until) << "after " << last;
      last = act.play(played);
      const OpenDuty open = open_duty(played, play, duty);
      if (until != "none" || open.due == "none") continue;
      until = open.due;
      EXPECT_EQ(last, play.begins);
      EXPECT_EQ(open.page, expected_page(duty, event, open.record, play.about));
    }
    EXPECT_NE(until, "none") << "the duty was never assigned";
    EXPECT_NE(open_duty(played, play, duty).due, until) << "the duty did not end";
    EXPECT_EQ(last, event);
  }
}

/// Returns "participant duty" for each open duty about one record.
Lines duties_about(LedgerWithTables& played, const std::string& about) {
  return played.rows("SELECT participant, duty FROM today WHERE about = '" + about + "' ORDER BY participant, duty");
}

void play(LedgerWithTables& played, const std::vector<ScenarioStep>& acts) {
  for (const ScenarioStep& act : acts) act.play(played);
}

TEST(Duties, AreNotAssignedToThePartyConcerned) {
  LedgerWithTables played(genesis());
  play(played, {{root("EC"), dated(kInvite, {{"from_date", 10}, {"to_date", 14}})},
                {observer("GW"), indication("CI-EC", "EC")},
                {observer("GW"), indication("CI-ZA", "ZA")},
                {observer("GW"), indication("CI-GH", "GH")}});
  EXPECT_EQ(duties_about(played, "RV-1"), Lines{"IN team to name"}) << "the review concerns the Chair";
  EXPECT_EQ(duties_about(played, "CI-EC"), Lines{"IN indication to weigh"});
  play(played, {{root("EC"), appoint("WGM", "ZA")}});
  EXPECT_EQ(duties_about(played, "CI-GH"), Lines{"ZA indication to weigh"});
  EXPECT_EQ(duties_about(played, "CI-ZA"), Lines{"EC indication to weigh"})
      << "the indication concerns the chair of the group";
}

TEST(Duties, EndForEachPartyThatHasActed) {
  LedgerWithTables played(genesis());
  play(played, {{root("EC"), appoint("WGM", "IN")}, {root("GH"), planned}});
  EXPECT_EQ(duties_about(played, "AP-1"), (Lines{"EC plan to agree", "IN plan to agree"}));
  play(played, {{root("EC"), kAgree}});
  EXPECT_EQ(duties_about(played, "AP-1"), Lines{"IN plan to agree"});
  play(played, {{root("EC"), appoint("WGM", "EC")}, {root("GH"), planned}});
  EXPECT_EQ(duties_about(played, "AP-1"), Lines{"EC plan to agree"}) << "one signature for both";

  play(played, {{root("BW"), kOpen}});
  const std::size_t all = duties_about(played, "MO-1").size();
  play(played, {{root("BW"), kSupport}, {root("GH"), kObject}});
  EXPECT_EQ(duties_about(played, "MO-1").size(), all - 2);
}

TEST(Duties, AlternateDuringAnIndicationsDialogue) {
  LedgerWithTables played(genesis());
  const ScenarioStep asks{root("EC"), weighed("asked")};
  const ScenarioStep answers{root("GH"), kNote};
  play(played, {{observer("GW"), indication("CI-1", "GH")}, answers, asks});
  EXPECT_EQ(duties_about(played, "CI-1"), Lines{"GH indication to answer"})
      << "an earlier response does not answer the new question";
  play(played, {answers});
  EXPECT_EQ(duties_about(played, "CI-1"), Lines{"EC indication to weigh"});
  play(played, {asks});
  EXPECT_EQ(duties_about(played, "CI-1"), Lines{"GH indication to answer"});
}

TEST(Duties, OfAGroupFallToItsChair) {
  LedgerWithTables played(genesis());
  play(played, {{root("EC"), appoint("WGM", "ZA")},
                {root("BW"), with(kQuestion, {{"addressee", "WGM"}})},
                {root("BW"), with(kRecommend, {{"owner", "WGM"}})}});
  EXPECT_EQ(duties_about(played, "SQ-1"), Lines{"ZA question on statistics"});
  EXPECT_EQ(duties_about(played, "R-1"), Lines{"ZA recommendation"});
  play(played, {{root("ZA"), progress("accepted")}, {root("ZA"), progress("done")}});
  EXPECT_EQ(duties_about(played, "R-1"), Lines{"EC recommendation to verify"})
      << "a participant does not verify its own work";
}

TEST(Duties, OfAMergedParticipantFallToItsSuccessor) {
  LedgerWithTables played(genesis());
  play(played, {{office_key("BW"), [](World& world) { return AnyEvent(production(world, kNumber, "ZA")); }},
                {office_key("BW"), ship(kNumber)},
                {root("BW"), kRecommend}});
  EXPECT_EQ(duties_about(played, kNumber), Lines{"ZA to arrive"});
  play(played, {{root("ZA"), kMerge}, {root("EC"), kMerge}});
  EXPECT_EQ(duties_about(played, kNumber), Lines{"EC to arrive"});
  EXPECT_EQ(duties_about(played, "R-1"), Lines{"EC recommendation"});
}

TEST(Duties, ShowSupportsGivenAndNeeded) {
  v1::Genesis of_all = genesis();
  of_all.mutable_parameters()->clear_written_quorum();
  LedgerWithTables played(of_all);
  const auto supports = [&] {
    return played.rows("SELECT remarks FROM today WHERE participant = 'ZA' AND duty = 'motion'");
  };
  play(played, {{root("BW"), kOpen}, {root("BW"), kSupport}});
  EXPECT_EQ(supports(), Lines{"1 of 4 supports"}) << "there are seven participants";
}

TEST(Duties, AssignAnAdoptedDecisionToItsAuthor) {
  v1::Genesis newer = small_genesis(3);
  newer.mutable_parameters()->set_written_quorum(0);
  LedgerWithTables played(newer);
  const auto waits = [&] { return played.rows("SELECT participant, about, next FROM today WHERE event IS NULL"); };
  const auto matters = [&] { return played.rows("SELECT id, state, given, needed FROM matters"); };
  const v1::Event change = with(R"({"action":"rule.change","parameter":"validity_days","value":30,"motion":"MO-1"})",
                                {{"from", format_time(TimeMs{played.world.now().value + 200 * kDayMs})}});
  v1::MotionOpen motion;
  motion.set_id("MO-1");
  motion.set_closes_ms(played.world.now().value + 10 * kDayMs);
  motion.set_event(serialize_canonical(change));
  play(played, {{root("BW"), make_event(motion)}, {root("GH"), kSupport}});
  EXPECT_EQ(matters(), Lines{"MO-1 open 1 0"});
  play(played, {ScenarioStep(10), {root("GH"), R"({"action":"motion.close","id":"MO-1","result":"adopted"})"}});
  EXPECT_EQ(waits(), Lines{"BW MO-1 Send the event that the motion allows"});
  EXPECT_EQ(matters(), Lines{"MO-1 adopted  "});
  play(played, {{root("GH"), change}});
  EXPECT_EQ(waits(), Lines{});
  EXPECT_EQ(matters(), Lines{});
}

TEST(Duties, TrackEachIncidentReportSeparately) {
  LedgerWithTables played(small_genesis(3));
  const std::string forged = "GH-9999999";
  play(played, {{office_key("EC"), incident(forged)}, ScenarioStep(1), {root("GH"), kAnswerIncident}, ScenarioStep(1)});
  EXPECT_EQ(duties_about(played, forged), Lines{"EC incident to close"});
  play(played, {{office_key("AE"), incident(forged)}});
  EXPECT_EQ(duties_about(played, forged), (Lines{"EC incident to close", "GH incident to answer"}))
      << "a second printed certificate was reported";
  play(played, {ScenarioStep(1), {root("GH"), kAnswerIncident}, {root("EC"), kAnswerIncident}});
  EXPECT_EQ(duties_about(played, forged), Lines{"AE incident to close"});
  play(played, {{root("AE"), kAnswerIncident}});
  EXPECT_EQ(duties_about(played, forged), Lines{});
}

TEST(Duties, AMissionReportsSoonerThanAVisit) {
  LedgerWithTables played(genesis());
  const std::string motion = played.world.adopt("mission:GH");
  play(played, {{root("EC"),
                 [&](World& world) {
                   return AnyEvent(
                       with(R"({"action":"review.call","id":"RM-1","kind":"mission","participant":"GH"})",
                            {{"from_day", world.today() + 10}, {"to_day", world.today() + 14}, {"motion", motion}}));
                 }},
                {root("GH"), R"({"action":"review.answer","id":"RM-1","consents":true})"},
                {root("EC"), with(kTeam, {{"id", "RM-1"}})}});
  play(played, visited());
  EXPECT_EQ(played.rows("SELECT about, due FROM today WHERE duty = 'review report' ORDER BY about"),
            (Lines{"RM-1 2007-02-05", "RV-1 2007-03-16"}));
}

TEST(Duties, ReportsAreOwedSinceTheLedgerBegan) {
  v1::Genesis earlier = genesis();
  earlier.set_genesis_time_ms(parse_time("2006-11-01T00:00:00Z")->value);
  LedgerWithTables played(earlier);
  const auto owed = [&] {
    return played.rows(
        "SELECT about, due, days_late, next, remarks FROM today WHERE participant = 'BW' ORDER BY due, about");
  };
  play(played, {{root("EC"), appoint("WGS", "IN")}, ScenarioStep(236)});
  const std::string report = "Report a quarter's exports and imports";
  EXPECT_EQ(owed(),
            (Lines{"2006H2 2007-02-28 117 participation committee ", "2006Q4 2007-02-28 117 participation committee ",
                   "2006 2007-03-31 86 second reminder ", "2007Q1 2007-05-31 25 reminder "}));
  EXPECT_EQ(played.rows("SELECT detail FROM anomalies WHERE indicator = 'A26' AND subject = 'BW'"),
            Lines{"2007Q1 2006Q4"})
      << "reports that were due before the ledger began are not owed";
  play(played, {{root("BW"), R"({"action":"stats.unable","period":"2007Q1","cause":"the office burnt down"})"},
                {root("EC"), R"({"action":"notice.nonreporting","target":"BW","periods":["2007Q1"]})"},
                {root("BW"), R"({"action":"stats.production","period":"2006H2","carats":"1.00"})"},
                {root("BW"), R"({"action":"stats.trade","period":"2006Q4","exports":{},"imports":{}})"},
                {root("BW"), R"({"action":"report.annual","year":2006})"}});
  EXPECT_EQ(owed(), Lines{"2007Q1 2007-05-31 25 reminder named by the Chair; unable: the office burnt down"});
  played.advance_days(7);
  EXPECT_EQ(owed().back(), "2007Q2 2007-08-31 0 " + report + " ") << "a quarter that has just ended";
}

TEST(RootKeys, ListSignedEventsForThirtyDays) {
  LedgerWithTables played(genesis());
  const auto uses = [&] { return played.rows("SELECT participant, action FROM root_key_uses ORDER BY at"); };
  EXPECT_EQ(uses(), Lines{});
  play(played, {{root("EC"), appoint("WGS", "IN")}, ScenarioStep(20), {root("BW"), kRecommend}});
  EXPECT_EQ(uses(), (Lines{"EC group.appoint", "BW recommendation.make"}));
  played.advance_days(11);
  EXPECT_EQ(uses(), Lines{"BW recommendation.make"});
}

TEST(Duties, AwaitOnlyAMissingParcelAndOnlyForAWhile) {
  for (const int parcels : {1, 2}) {
    LedgerWithTables played(genesis(kNewestRulesVersion));
    const auto awaited = [&] { return played.rows("SELECT participant FROM today WHERE duty_id = 'rest_to_come'"); };
    const v1::Event receipt = with(ledger::confirm_alone(kNumber, "EC", kWeight / 2), {{"parcels", parcels}});
    play(played, after(shipped(), {{office_key("EC"), receipt}}));
    played.advance_days(30);
    EXPECT_EQ(awaited(), parcels == 1 ? Lines{"EC"} : Lines{});
    played.advance_days(1);
    EXPECT_EQ(awaited(), Lines{});
  }
}

TEST(Duties, ReadOnlyTheIndexOfCertificates) {
  LedgerWithTables played(genesis());
  std::size_t read = 0;
  for (const std::string& step : played.rows("EXPLAIN QUERY PLAN SELECT * FROM certificate_duties")) {
    if (!step.contains("certificates_by_state")) continue;
    EXPECT_TRUE(step.contains("COVERING INDEX")) << step;
    ++read;
  }
  EXPECT_GT(read, 0U);
}

}  // namespace
}  // namespace kimberlite::tables

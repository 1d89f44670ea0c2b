// Tests the suggested actions: every event that the schema allows in a state is offered to at least one signer, and
// only to signers that may send it.
#include "node/guidance/actions.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <google/protobuf/message.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "node/guidance/placeholders.h"
#include "node/ledger/rules_version/rules_version.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "proto/text/event_json.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
using ledger::newest_supported_rules_version;
using testing::Contains;
using testing::ElementsAre;
using testing::Not;

std::vector<guidance::Action> offered(const World& world, const Signer& signer, const std::string& record) {
  return guidance::actions_on(world.state(), {world.now(), Epoch{1}}, record, signer.public_key());
}

std::vector<std::string> names(const std::vector<guidance::Action>& actions) {
  std::vector<std::string> all;
  for (const guidance::Action& action : actions) all.emplace_back(action.event->name);
  return all;
}

TEST(Placeholders, PassTheSchemasFormatChecks) {
  for (const EventKind& kind : event_kinds()) {
    if (kind.option->on().empty()) continue;  // Events that create a record are never dry-run.
    const std::unique_ptr<google::protobuf::Message> event(
        google::protobuf::MessageFactory::generated_factory()->GetPrototype(kind.type)->New());
    guidance::fill_with_placeholders(*event, TimeMs{1'172'750'400'000});
    const Result<void> forms = check_forms(*event);
    EXPECT_TRUE(forms) << kind.name << ": " << forms.error().to_string();
  }
}

/// Returns true for the events that corrections_test.cc covers under a rules version with corrections.
bool is_offered_as_correction(const std::string& name, std::uint32_t rules) {
  return name.starts_with("correct.") ||
         (has_feature(rules, RulesFeature::kCorrections) && (name == "cert.correct" || name == "receipt.withdraw"));
}

void expect_every_allowed_event(std::uint32_t rules) {
  std::map<int, std::set<std::string, std::less<>>> wanted;
  for (const EventKind& kind : event_kinds()) {
    // These events need a side that is not connected. recorded_certificates_test.cc covers them.
    if (kind.type->file()->name().ends_with("/recording.proto")) continue;
    for (const int state : kind.option->from()) wanted[state].emplace(kind.name);
  }
  for (const v1::CertificateState state : all_states(rules)) {
    SCOPED_TRACE(v1::CertificateState_Name(state));
    World world(small_genesis(rules));
    const std::string number = certificate_in(world, state);
    const v1::CertificateRecord certificate = world.state().certificate(number);
    // Check before and after the expiry date, because cert.ship and cert.expire exclude each other.
    std::set<std::string, std::less<>> found;
    for (const int days : {0, 61}) {
      world.advance_days(days);
      for (const Signer& signer : {office_key(certificate.exporter()), office_key(certificate.importer()),
                                   observer("WDC"), trader(certificate.importer(), certificate.importer_trader())}) {
        for (const guidance::Action& action : offered(world, signer, "certificate/" + number)) {
          found.emplace(action.event->name);
          EXPECT_EQ(text_at(action.values, action.event->name == "cert.replace" ? "replaces" : "number"), number);
        }
      }
    }
    for (const std::string& name : wanted[state]) {
      // These three events apply only if the importer confirmed without an office, which is not the case here.
      const bool unchecked = state == v1::CERTIFICATE_STATE_CONFIRMED || state == v1::CERTIFICATE_STATE_CONFIRMED_SHORT;
      if (unchecked && (name == "receipt.confirm" || name == "receipt.hold" || name == "receipt.acknowledge")) continue;
      EXPECT_NE(found.contains(name), is_offered_as_correction(name, rules)) << name;
    }
  }
}

TEST(Actions, CoverEveryEventAllowedInAState) {
  expect_every_allowed_event(4);
  expect_every_allowed_event(newest_supported_rules_version());
}

TEST(Actions, LetATraderCorrectAReceiptUntilAnOfficeConfirmsIt) {
  World world(small_genesis(newest_supported_rules_version()));
  const auto for_trader = [&] { return names(offered(world, trader("AE"), std::string("certificate/") + kNumber)); };
  accept(world, office_key("BW"), production(world, kNumber, "AE"), ship(kNumber));
  accept(world, trader("AE"), acknowledge(kNumber));
  EXPECT_THAT(for_trader(), ElementsAre("receipt.acknowledge"));
  accept(world, office_key("AE"), confirm(kNumber, "AE"));
  EXPECT_THAT(for_trader(), ElementsAre("receipt.dispute"));
}

TEST(Actions, DependOnTheSigningKey) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string record = "certificate/" + certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const auto importer = names(offered(world, office_key("EC"), record));
  EXPECT_EQ(importer.front(), "cert.arrive") << "the next required step is listed first";
  EXPECT_THAT(importer, Contains("receipt.confirm"));
  EXPECT_THAT(names(offered(world, office_key("BW"), record)), Not(Contains("cert.arrive")));
  EXPECT_THAT(names(offered(world, office_key("IN"), record)), Not(Contains("cert.lost")));
}

TEST(Actions, AskForTheReasonOfAReceiptOnlyIfTheRulesNeedOne) {
  World world(small_genesis(newest_supported_rules_version()));
  const auto missing = [&](const char* importer, const std::string& number) {
    for (const guidance::Action& action : offered(world, office_key(importer), "certificate/" + number))
      if (action.event->name == "receipt.confirm") return action.missing;
    return std::vector<std::string>{"not offered"};
  };
  accept(world, office_key("BW"), production(world, "BW-0000900", "EC"), ship("BW-0000900"));
  EXPECT_THAT(missing("EC", "BW-0000900"), testing::IsEmpty()) << "its policy is authority_only";
  accept(world, office_key("BW"), production(world, kNumber, "IN"), ship(kNumber));
  EXPECT_THAT(missing("IN", kNumber), ElementsAre("cause")) << "it has the default policy";
  accept(world, trader("IN"), acknowledge(kNumber));
  EXPECT_THAT(missing("IN", kNumber), testing::IsEmpty());
}

/// Returns the steps that are due for kNumber, such as "EC cert.arrive".
std::vector<std::string> due_steps(const World& world) {
  std::vector<std::string> steps;
  for (const guidance::DueStep& step : guidance::next_steps(world.state().certificate(kNumber)))
    steps.push_back(step.party + " " + std::string(step.event->name));
  return steps;
}

TEST(NextSteps, IncludeAFurtherDeliveryOnlyIfAParcelIsMissing) {
  for (const int parcels : {1, 2}) {
    World world(small_genesis(newest_supported_rules_version()));
    accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
    accept(world, office_key("EC"), with(confirm(kNumber, "EC", kWeight / 2), {{"parcels", parcels}, {"cause", "x"}}));
    EXPECT_EQ(std::ranges::count(due_steps(world), "EC receipt.supplement"), parcels == 1 ? 1 : 0);
  }
}

TEST(NextSteps, IncludeAnOpenDispute) {
  World world(small_genesis(newest_supported_rules_version()));
  accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
  accept(world, office_key("EC"), with(confirm(kNumber, "EC"), {{"cause", "in customs"}}));
  accept(world, trader("EC"), with(R"({"action":"receipt.dispute","cause":"too light"})", {{"number", kNumber}}));
  EXPECT_THAT(due_steps(world), ElementsAre("EC receipt.close_dispute"));
  accept(world, office_key("EC"), with(R"({"action":"receipt.close_dispute","cause":"right"})", {{"number", kNumber}}));
  EXPECT_THAT(due_steps(world), testing::IsEmpty());
}

TEST(Actions, PrefillDeclaredValuesAndListMissingFields) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string record = "certificate/" + certificate_in(world, v1::CERTIFICATE_STATE_ARRIVED);
  for (const guidance::Action& action : offered(world, office_key("EC"), record)) {
    if (action.event->name == "receipt.confirm") EXPECT_TRUE(action.values.contains("carats"));
    if (action.event->name == "receipt.refuse") EXPECT_THAT(action.missing, ElementsAre("cause"));
  }
}

TEST(Actions, ExistForRecordsOtherThanCertificates) {
  World world(small_genesis(newest_supported_rules_version()));
  accept(
      world, root("IN"),
      R"({"action":"motion.open","id":"MO-1","subject":"in words: what is to be done","closes":"2007-03-01T12:00:00Z"})");
  EXPECT_THAT(names(offered(world, root("EC"), "motion/MO-1")), Contains("motion.support"));
  EXPECT_THAT(names(offered(world, root("EC"), "motion/MO-1")), Not(Contains("motion.withdraw_objection")));
  EXPECT_THAT(names(offered(world, office_key("EC"), "motion/MO-1")), ElementsAre());
}

TEST(Actions, FollowTheRulesVersionInForce) {
  for (std::uint32_t rules = 1; rules <= newest_supported_rules_version(); ++rules) {
    World world(small_genesis(rules));
    const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_ISSUED);
    const auto all = names(offered(world, office_key("BW"), "certificate/" + number));
    EXPECT_THAT(all, Contains("cert.ship")) << rules;
    EXPECT_EQ(std::ranges::contains(all, "cert.note"), rules > 1) << rules;
  }
}

TEST(NextSteps, NameThePartyThatMustAct) {
  World world(small_genesis(newest_supported_rules_version()));
  const auto steps = [&](v1::CertificateState state) {
    std::string text;
    for (const guidance::DueStep& step : guidance::next_steps(world.state().certificate(certificate_in(world, state))))
      text += step.party + " " + std::string(step.event->name) + " (" + step.duty + ") ";
    return text;
  };
  EXPECT_EQ(steps(v1::CERTIFICATE_STATE_SHIPPED), "EC cert.arrive (to arrive) ");
}

TEST(FieldsInKey, AreReadFromTheSchemasTemplate) {
  const EventKind& comment = *event_kind_named("report.comment");
  EXPECT_EQ(boost::json::serialize(guidance::fields_in_key(comment, "annual-report/BW-2007")),
            R"({"participant":"BW","year":"2007"})");
  EXPECT_TRUE(guidance::fields_in_key(comment, "annual-report/BW").empty());
  EXPECT_TRUE(guidance::fields_in_key(comment, "certificate/BW-0000001").empty());
}

}  // namespace
}  // namespace kimberlite::prepare

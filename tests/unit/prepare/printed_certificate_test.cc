// Tests the verdict on a printed certificate in every state. The most severe finding determines the verdict.
#include "node/facts/verdicts/printed_certificate.h"

#include <gtest/gtest.h>

#include <map>
#include <set>
#include <string>

#include "node/facts/verdicts/weight_history.h"
#include "node/ledger/rules_version/rules_version.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/ledger.h"

namespace kimberlite::prepare {
namespace {

using namespace test;
using ledger::newest_supported_rules_version;

facts::CertificateAssessment assess(const World& world, const std::string& number,
                                    std::optional<std::int64_t> stated = {}, bool is_state_current = true) {
  return facts::assess_printed_certificate(
      world.state(), world.now(),
      {.number = number, .stated_centicarats = stated, .is_state_current = is_state_current});
}

std::string full_text(const facts::CertificateAssessment& assessment) {
  return facts::fill_placeholders(assessment.text, assessment) + " " +
         facts::fill_placeholders(facts::verdict_texts(assessment.verdict).order(), assessment);
}

/// Corrects the weight of held goods, with the importer's signature if the rules need it.
void correct_held(World& world, const std::string& number, std::int64_t centicarats) {
  accept(world, office_key("BW"), correct(number, centicarats));
  if (!world.state().certificate(number).proposals().pending().empty())
    accept(world, office_key("EC"), sign_correction(latest_correction(world, number)));
}

TEST(PrintedCertificates, HasTheSchemasVerdictForItsState) {
  std::set<int> verdicts;
  for (const v1::CertificateState state : all_states(newest_supported_rules_version())) {
    SCOPED_TRACE(v1::CertificateState_Name(state));
    World world(small_genesis(newest_supported_rules_version()));
    const std::string number = certificate_in(world, state);
    const facts::CertificateAssessment assessment = assess(world, number);
    const auto& meaning =
        v1::CertificateState_descriptor()->FindValueByNumber(state)->options().GetExtension(v1::means);
    EXPECT_EQ(assessment.verdict, meaning.verdict());
    EXPECT_FALSE(assessment.text.empty());
    EXPECT_EQ(full_text(assessment).find('{'), std::string::npos) << full_text(assessment);
    EXPECT_EQ(full_text(assessment).find("  "), std::string::npos)
        << "a placeholder is empty: " << full_text(assessment);
    EXPECT_EQ(facts::assess_certificate(world.state(), world.now(), world.state().certificate(number)).verdict,
              assessment.verdict);
    verdicts.insert(assessment.verdict);
  }
  EXPECT_TRUE(verdicts.contains(v1::PAPER_VERDICT_VALID));
  EXPECT_TRUE(verdicts.contains(v1::PAPER_VERDICT_SEIZED));
}

TEST(PrintedCertificates, AReplacementKeepsTheDateOfTheShipment) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const std::string shipped = full_text(assess(world, number));
  world.advance_days(3);
  accept(world, office_key("BW"), lost(number), replace(world, "BW-0000099", number, "EC"));
  EXPECT_EQ(full_text(assess(world, "BW-0000099")), shipped);
}

TEST(PrintedCertificates, NamesSignerAndTimeOfTheStateChange) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_HELD);
  const TimeMs held = world.now();
  world.advance_days(3);
  // A correction does not change the state, so the verdict must still name the importer's hold.
  correct_held(world, number, kWeight + 5);
  const facts::CertificateAssessment assessment = assess(world, number);
  EXPECT_EQ(assessment.verdict, v1::PAPER_VERDICT_HELD);
  EXPECT_EQ(assessment.party, "EC");
  EXPECT_EQ(assessment.signer, std::string("EC-AUTHORITY"));
  EXPECT_EQ(assessment.at, held);
}

TEST(PrintedCertificates, ExpiresByDateUnlessShipped) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string issued = certificate_in(world, v1::CERTIFICATE_STATE_ISSUED);
  world.advance_days(60);
  EXPECT_EQ(assess(world, issued).verdict, v1::PAPER_VERDICT_VALID);
  world.advance_days(1);
  EXPECT_EQ(assess(world, issued).verdict, v1::PAPER_VERDICT_EXPIRED);

  World other(small_genesis(newest_supported_rules_version()));
  const std::string shipped = certificate_in(other, v1::CERTIFICATE_STATE_SHIPPED);
  other.advance_days(61);
  EXPECT_EQ(assess(other, shipped).verdict, v1::PAPER_VERDICT_VALID)
      << "a parcel shipped before expiry may arrive after it";
}

/// A ledger that keeps its accepted envelopes, as a node's log does.
class LoggedWorld {
 public:
  explicit LoggedWorld(std::uint32_t rules) : world(small_genesis(rules)) {
    world.applied = [this](const EnvelopePtr& envelope, const StateChanges&) {
      log_.emplace(envelope->id(), envelope->envelope());
    };
  }

  [[nodiscard]] v1::PaperVerdict verdict(const std::string& number, std::int64_t stated) const {
    const auto lookup = [this](const Digest& id) -> Result<v1::Envelope> { return log_.at(id); };
    const auto earlier = facts::weight_history(world.state().certificate(number), lookup).value();
    const facts::PrintedCertificate printed{
        .number = number, .stated_centicarats = stated, .earlier_centicarats = earlier};
    return facts::assess_printed_certificate(world.state(), world.now(), printed).verdict;
  }

  World world;

 private:
  std::map<Digest, v1::Envelope> log_;
};

TEST(PrintedCertificates, WithAnotherWeightIsCorrectedOnlyIfTheLedgerHeldThatWeight) {
  for (std::uint32_t rules = 1; rules <= newest_supported_rules_version(); ++rules) {
    SCOPED_TRACE(rules);
    LoggedWorld ledger(rules);
    const std::string number = certificate_in(ledger.world, v1::CERTIFICATE_STATE_HELD);
    for (std::int64_t corrections = 0; corrections <= 3; ++corrections) {
      const std::int64_t current = kWeight + 10 * corrections;
      if (corrections > 0) correct_held(ledger.world, number, current);
      EXPECT_EQ(ledger.verdict(number, current), v1::PAPER_VERDICT_HELD);
      for (std::int64_t earlier = kWeight; earlier < current; earlier += 10)
        EXPECT_EQ(ledger.verdict(number, earlier), v1::PAPER_VERDICT_CORRECTED) << earlier;
      for (const std::int64_t forged : {std::int64_t{0}, kWeight + 5, current + 10, 100 * kWeight})
        EXPECT_EQ(ledger.verdict(number, forged), v1::PAPER_VERDICT_ALTERED) << forged << " after " << corrections;
    }
  }
}

TEST(PrintedCertificates, AReplacementKeepsTheWeightWithWhichItWasIssued) {
  for (const std::uint32_t rules : {4U, 5U}) {
    SCOPED_TRACE(rules);
    LoggedWorld ledger(rules);
    World& world = ledger.world;
    const std::string lost_number = certificate_in(world, v1::CERTIFICATE_STATE_LOST);
    const std::string number = "BW-0000777";
    accept(world, office_key("BW"), replace(world, number, lost_number, "EC"));
    accept(world, office_key("EC"), arrive(number), hold(number));
    for (const std::int64_t more : {10, 20}) correct_held(world, number, kWeight + more);
    EXPECT_EQ(ledger.verdict(number, kWeight), v1::PAPER_VERDICT_CORRECTED);
    EXPECT_EQ(ledger.verdict(number, kWeight + 5), v1::PAPER_VERDICT_ALTERED);
  }
}

TEST(PrintedCertificates, AWeightOfAnotherCertificateInTheSameEnvelopeIsAltered) {
  for (const std::uint32_t rules : {4U, 5U}) {
    SCOPED_TRACE(rules);
    LoggedWorld ledger(rules);
    World& world = ledger.world;
    const std::vector<v1::Event> both{event_of(production(world, kNumber, "EC")),
                                      event_of(production(world, "BW-0000002", "EC", 2 * kWeight))};
    ASSERT_EQ(world.submit(office_key("BW"), both).verdict(), "accepted");
    accept(world, office_key("BW"), ship(kNumber));
    accept(world, office_key("EC"), arrive(kNumber), hold(kNumber));
    for (const std::int64_t more : {10, 20}) correct_held(world, kNumber, kWeight + more);
    EXPECT_EQ(ledger.verdict(kNumber, kWeight), v1::PAPER_VERDICT_CORRECTED);
    EXPECT_EQ(ledger.verdict(kNumber, 2 * kWeight), v1::PAPER_VERDICT_ALTERED);
  }
}

TEST(PrintedCertificates, OfAnExporterThatMayNotTradeIsNotCleared) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_ISSUED);
  ASSERT_EQ(world.submit(root("BW"), impose("M-BW", "BW", v1::MEASURE_KIND_SELF_SUSPENSION, "BW")).verdict(),
            "accepted");
  EXPECT_EQ(assess(world, number).verdict, v1::PAPER_VERDICT_NOT_CLEARED);
}

TEST(PrintedCertificates, WarnsIfASecondCopyWasReported) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const AnyEvent report = R"({"action":"cert.second_paper","found":"IN PORT"})";
  accept(world, office_key("EC"), with(report, {{"number", number}}));
  EXPECT_EQ(assess(world, number).verdict, v1::PAPER_VERDICT_SECOND_PAPER);
}

TEST(PrintedCertificates, AnAnsweredDuplicateIsAmberAndHidesNoWorseVerdict) {
  for (std::uint32_t rules = 3; rules <= newest_supported_rules_version(); ++rules) {
    SCOPED_TRACE(rules);
    World world(small_genesis(rules));
    const std::string number = certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
    accept(world, office_key("IN"), with(R"({"action":"cert.second_paper","found":"IN PORT"})", {{"number", number}}));
    accept(world, root("BW"), with(R"({"action":"cert.close_incident","text":"a forgery"})", {{"number", number}}));
    if (!has_feature(rules, RulesFeature::kAnsweredDuplicateIsWarning)) {
      EXPECT_EQ(assess(world, number).verdict, v1::PAPER_VERDICT_SECOND_PAPER);
      continue;
    }
    EXPECT_EQ(assess(world, number).verdict, v1::PAPER_VERDICT_DUPLICATE_ANSWERED);
    EXPECT_EQ(facts::verdict_texts(v1::PAPER_VERDICT_DUPLICATE_ANSWERED).colour(), v1::VerdictOption::AMBER);
    EXPECT_EQ(assess(world, number, kWeight + 1).verdict, v1::PAPER_VERDICT_ALTERED);
    EXPECT_EQ(assess(world, number, {}, false).verdict, v1::PAPER_VERDICT_CANNOT_TELL);
    accept(world, office_key("EC"), confirm(number, "EC"));
    EXPECT_EQ(assess(world, number).verdict, v1::PAPER_VERDICT_USED);
  }
}

TEST(PrintedCertificates, IsReportedAsNotIssuedOnlyFromCurrentState) {
  const World world(small_genesis(newest_supported_rules_version()));
  EXPECT_EQ(assess(world, "BW-0999999").verdict, v1::PAPER_VERDICT_NOT_ISSUED);
  EXPECT_EQ(assess(world, "BW-0999999", {}, false).verdict, v1::PAPER_VERDICT_CANNOT_TELL);
}

TEST(PrintedCertificates, HasItsLastKnownResultInStaleState) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string shipped = certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  const auto stale = assess(world, shipped, kWeight, false);
  EXPECT_EQ(facts::verdict_texts(stale.headline()).colour(), v1::VerdictOption::GREY);
  EXPECT_EQ(stale.of_weight, v1::PAPER_VERDICT_VALID);
  EXPECT_TRUE(facts::explanation_of(stale).ends_with("at " + format_time(world.now()) + ": GENUINE AND VALID."));
  EXPECT_TRUE(
      facts::explanation_of(assess(world, "BW-0999999", {}, false)).ends_with("had no certificate with this number."));
  EXPECT_FALSE(assess(world, shipped, kWeight + 1, false).last_known) << "a wrong weight is known for certain";
  EXPECT_FALSE(assess(world, shipped).last_known);
}

TEST(PrintedCertificates, IsNotReportedAsValidFromStaleState) {
  World world(small_genesis(newest_supported_rules_version()));
  const std::string shipped = certificate_in(world, v1::CERTIFICATE_STATE_SHIPPED);
  EXPECT_EQ(assess(world, shipped, {}, false).verdict, v1::PAPER_VERDICT_CANNOT_TELL);
  World other(small_genesis(newest_supported_rules_version()));
  const std::string used = certificate_in(other, v1::CERTIFICATE_STATE_CONFIRMED);
  EXPECT_EQ(assess(other, used, {}, false).verdict, v1::PAPER_VERDICT_USED)
      << "a confirmed certificate cannot change any more";
}

}  // namespace
}  // namespace kimberlite::prepare

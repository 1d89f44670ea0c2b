// Measures the throughput of the ledger rules in isolation, and compares the cost of rules versions.
#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <ctime>
#include <limits>
#include <memory>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/prepare/encryption.h"
#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/messages/envelope.h"
#include "proto/messages/strict.h"
#include "tests/bench/studies.h"
#include "tests/world/confidential.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"
#include "tests/world/keys.h"

namespace kimberlite::bench {
namespace {

using Clock = std::chrono::steady_clock;
constexpr TimeMs kNow{test::kGenesisTime.value + 30 * kDayMs};
constexpr std::size_t kTimedEvents = 200'000;

/// An in-memory state backed by a hash map.
class HashedState : public StateReader {
 public:
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    const auto found = records_.find(std::string(key));
    return found == records_.end() ? std::nullopt : std::optional(found->second);
  }
  void apply(StateChanges changes) {
    for (auto& [key, value] : changes) records_.insert_or_assign(key, std::move(value));
  }

 private:
  std::unordered_map<std::string, std::string> records_;
};

std::string number_of(std::size_t certificate) {
  return test::certificate_number("BW", certificate);
}

EnvelopePtr envelope_of(const Digest& chain_id, const test::Signer& signer, std::vector<v1::Event> events) {
  v1::Envelope envelope;
  envelope.set_chain_id(std::string(chain_id.view()));
  envelope.set_participant(signer.party);
  envelope.set_not_after_ms(kNow.value + 1000);
  envelope.set_nonce(std::string(kNonceBytes, 'n'));
  for (v1::Event& event : events) *envelope.add_events() = std::move(event);
  auto opened = open_envelope_unverified(sign_envelope(envelope, *signer.key), chain_id);
  KIMBERLITE_ASSERT(opened, opened ? "" : opened.error().to_string());
  return *std::move(opened);
}

/// Returns envelopes that issue, ship, arrive and confirm certificates in equal numbers. Each envelope has one kind of
/// event.
std::vector<EnvelopePtr> make_envelopes(const Digest& chain_id, std::size_t first, std::size_t events_each) {
  const std::int32_t today = day_of(kNow);
  std::vector<EnvelopePtr> envelopes;
  const std::size_t certificates = kTimedEvents / 4;
  for (std::size_t begin = 0; begin < certificates; begin += events_each) {
    std::vector<std::vector<v1::Event>> steps(4);
    for (std::size_t at = begin; at < std::min(begin + events_each, certificates); ++at) {
      const std::string number = number_of(first + at);
      steps[0].push_back(test::event_of(test::production(today, number, "EC")));
      steps[1].push_back(test::ship(number));
      steps[2].push_back(test::arrive(number));
      steps[3].push_back(test::confirm(number, "EC"));
    }
    for (std::size_t step = 0; step < steps.size(); ++step)
      envelopes.push_back(envelope_of(chain_id, test::office_key(step < 2 ? "BW" : "EC"), std::move(steps[step])));
  }
  return envelopes;
}

double events_per_second(HashedState& state, const std::vector<EnvelopePtr>& envelopes) {
  Clock::duration spent{};
  for (const EnvelopePtr& envelope : envelopes) {
    const auto begin = Clock::now();
    auto applied = ledger::apply_envelope(state, {kNow, Epoch{1}}, *envelope);
    spent += Clock::now() - begin;
    KIMBERLITE_ASSERT(applied, applied ? "" : applied.error().message.text());
    state.apply(std::move(applied->changes));
  }
  return static_cast<double>(kTimedEvents) / std::chrono::duration<double>(spent).count();
}

/// Adds `count` confirmed certificates to the state.
void fill(HashedState& state, std::size_t count) {
  v1::CertificateRecord certificate;
  certificate.set_state(v1::CERTIFICATE_STATE_CONFIRMED);
  certificate.set_exporter("BW");
  certificate.set_importer("EC");
  certificate.set_private_digest(std::string(Digest::kSize, 'd'));
  StateChanges changes;
  for (std::size_t number = 0; number < count; ++number) {
    certificate.set_number(number_of(number));
    state.apply({{"certificate/" + certificate.number(), serialize_canonical(certificate)}});
  }
}

/// The largest allowed value of `daily_kilobytes`. The ledger charges this quota, and the workload does not exhaust it.
constexpr std::int32_t kAmpleQuotaKilobytes = 1'000'000;
/// The number of envelopes that one version applies before the other takes its turn.
constexpr std::size_t kEnvelopesPerTurn = 200;
constexpr double kCostRatioTarget = 1.10;

/// The work that is timed for each envelope.
enum class TimedWork : std::uint8_t { kRules, kSignatureAndRules };

/// A new ledger, and envelopes that issue, ship, acknowledge and confirm certificates. Each envelope has one event.
struct VersionWorkload {
  StateChanges genesis;
  Digest chain_id;
  std::vector<EnvelopePtr> envelopes;
};

VersionWorkload workload_of(std::uint32_t version, std::int32_t daily_kilobytes, std::size_t certificates,
                            bool is_confidential = false) {
  v1::Genesis genesis = test::network_of({"BW", "EC", "IN", "AE"});
  if (is_confidential) test::make_confidential(genesis);
  genesis.set_rules(version);
  genesis.mutable_parameters()->set_daily_kilobytes(daily_kilobytes);
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
    participant.add_receipt_policies()->set_policy(v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY);
  const GenesisDocument document = test::document_of(genesis);
  VersionWorkload workload{ledger::genesis_state(document), document.chain_id, {}};
  HashedState state;
  state.apply(workload.genesis);
  const Keyring keyring = test::keyring_of({"BW"}, document.chain_id);
  const auto add = [&](const test::Signer& signer, const v1::Event& event) {
    const auto encrypted =
        prepare::encrypt_prices({state, kNow, document.chain_id.view(), signer.party, keyring.opener()}, event);
    workload.envelopes.push_back(envelope_of(document.chain_id, signer, {encrypted.value().event}));
    state.apply(ledger::apply_envelope(state, {kNow, Epoch{1}}, *workload.envelopes.back()).value().changes);
  };
  for (std::size_t at = 0; at < certificates; ++at) {
    const std::string number = number_of(at);
    add(test::office_key("BW"), test::event_of(test::production(day_of(kNow), number, "EC")));
    add(test::office_key("BW"), test::ship(number));
    add(test::trader("EC"), test::acknowledge(number));
    add(test::office_key("EC"), test::confirm(number, "EC"));
  }
  return workload;
}

/// Returns the process's CPU time, in seconds, for applying one turn's envelopes from index `first` on.
double cpu_seconds_of_turn(HashedState& state, const VersionWorkload& workload, std::size_t first, TimedWork work) {
  const std::vector<EnvelopePtr>& envelopes = workload.envelopes;
  const std::clock_t begin = std::clock();
  for (std::size_t at = first; at < std::min(first + kEnvelopesPerTurn, envelopes.size()); ++at) {
    const EnvelopePtr envelope = work == TimedWork::kRules
                                     ? envelopes[at]
                                     : open_envelope(envelopes[at]->signed_bytes(), workload.chain_id).value();
    auto applied = ledger::apply_envelope(state, {kNow, Epoch{1}}, *envelope);
    KIMBERLITE_ASSERT(applied, applied ? "" : applied.error().message.text());
    state.apply(std::move(applied->changes));
  }
  return static_cast<double>(std::clock() - begin) / CLOCKS_PER_SEC;
}

/// Returns each workload's microseconds of CPU time per event in its fastest round. The workloads take short turns, so
/// that a change in the machine's speed affects both.
std::array<double, 2> microseconds_per_event(const std::array<VersionWorkload, 2>& workloads, std::size_t rounds,
                                             TimedWork work = TimedWork::kRules) {
  const std::size_t events = workloads[0].envelopes.size();
  std::array<double, 2> least{};
  least.fill(std::numeric_limits<double>::infinity());
  for (std::size_t round = 0; round < rounds; ++round) {
    std::array<HashedState, 2> states;
    std::array<double, 2> seconds{};
    for (std::size_t side = 0; side < states.size(); ++side) states.at(side).apply(workloads.at(side).genesis);
    for (std::size_t first = 0; first < events; first += kEnvelopesPerTurn)
      for (std::size_t side = 0; side < states.size(); ++side)
        seconds.at(side) += cpu_seconds_of_turn(states.at(side), workloads.at(side), first, work);
    for (std::size_t side = 0; side < states.size(); ++side)
      least.at(side) = std::min(least.at(side), seconds.at(side) * 1e6 / static_cast<double>(events));
  }
  return least;
}

}  // namespace

bool study_versions(const VersionsStudy& study, ReportText& text) {
  const std::uint32_t newest = ledger::newest_supported_rules_version();
  const std::uint32_t previous = newest - 1;
  text.line("\n| write quota | version %u, CPU us/event | version %u, CPU us/event | ratio (target: at most %.2f) |",
            previous, newest, kCostRatioTarget);
  text.line("|---|---:|---:|---:|");
  const auto compare = [&](const char* name, std::int32_t quota, bool is_confidential) {
    const auto [before, after] =
        microseconds_per_event({workload_of(previous, quota, study.certificates, is_confidential),
                                workload_of(newest, quota, study.certificates, is_confidential)},
                               study.rounds);
    text.line("| %s | %.2f | %.2f | %.3f |", name, before, after, after / before);
  };
  compare("off", 0, false);
  compare("on", kAmpleQuotaKilobytes, false);
  compare("on, with confidential values", kAmpleQuotaKilobytes, true);
  text.line("\n| work | plaintext, CPU us/event | confidential, CPU us/event | ratio |");
  text.line("|---|---:|---:|---:|");
  const std::array workloads{workload_of(newest, kAmpleQuotaKilobytes, study.certificates),
                             workload_of(newest, kAmpleQuotaKilobytes, study.certificates, true)};
  for (const TimedWork work : {TimedWork::kSignatureAndRules, TimedWork::kRules}) {
    const auto [plain, confidential] = microseconds_per_event(workloads, study.rounds, work);
    text.line("| %s | %.2f | %.2f | %.3f |", work == TimedWork::kRules ? "rules only" : "signature and rules", plain,
              confidential, confidential / plain);
  }
  return true;
}

bool study_rules(const RulesStudy& study, ReportText& text) {
  text.line("\n| certificates | events per envelope | events/s on one core | of the first row |");
  text.line("|---:|---:|---:|---:|");
  double first = 0;
  for (const std::size_t events : {std::size_t{64}, std::size_t{1}}) {
    for (const std::size_t certificates : study.certificates) {
      v1::Genesis genesis = test::network_of({"BW", "EC", "IN", "AE"});
      genesis.set_rules(ledger::newest_supported_rules_version());
      for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
        participant.add_receipt_policies()->set_policy(v1::RECEIPT_POLICY_AUTHORITY_ONLY);
      const GenesisDocument document = test::document_of(genesis);
      HashedState state;
      state.apply(ledger::genesis_state(document));
      fill(state, certificates);
      const double rate = events_per_second(state, make_envelopes(document.chain_id, certificates, events));
      if (first == 0) first = rate;
      text.line("| %zu | %zu | %.0f | %.2f |", certificates, events, rate, rate / first);
    }
  }
  return true;
}

}  // namespace kimberlite::bench

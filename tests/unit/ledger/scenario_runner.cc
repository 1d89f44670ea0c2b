#include "tests/unit/ledger/scenario_runner.h"

#include <algorithm>
#include <utility>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/keys/key_claim.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite::test {
namespace {

Signer signer_of(const ScenarioLine& line) {
  if (line.actor == "UNSC") return sanctions();
  if (line.actor.size() == 3 || line.actor == "GW")
    return observer(line.actor);  // All observers except GW have three-letter codes.
  const v1::EventOption::Signer signer = event_kind_named(line.action)->option->signed_by();
  if (signer == v1::EventOption::OWN_KEY || signer == v1::EventOption::CHAIR) return root(line.actor);
  return office_key(line.actor, line.office.empty() ? authority_of(line.actor) : line.office);
}

/// The scenario has no `motion.support` events.
v1::Genesis without_written_quorum(v1::Genesis genesis) {
  if (genesis.rules() != 0) genesis.mutable_parameters()->set_written_quorum(0);
  return genesis;
}

/// Adds the test keys to an admission, with their proofs of possession if the rules version needs them.
void give_keys(v1::ParticipantAdmit& admission, std::uint32_t rules) {
  const std::string& code = admission.code();
  std::vector<Signer> keys{root(code), office_key(code, authority_of(code))};
  admission.set_root_key(keys.front().public_bytes());
  admission.set_receipt_policy(v1::RECEIPT_POLICY_AUTHORITY_ONLY);
  v1::NamedKey& office = *admission.add_bodies();
  office.set_holder(authority_of(code));
  office.set_public_key(keys.back().public_bytes());
  for (const std::string& name : trader_names(code)) {
    v1::NamedKey& trading = *admission.add_traders();
    trading.set_holder(name);
    trading.set_public_key(keys.emplace_back(trader(code, name)).public_bytes());
  }
  if (!has_feature(rules, RulesFeature::kEveryKeyProvesPossession)) return;
  for (const NewKey& key : new_keys_in(admission, {}, {})) {
    const Signer& holder = *std::ranges::find(keys, key.public_key, &Signer::public_bytes);
    set_key_proof(admission, key.public_key, holder.key->sign_tagged(kKeyClaimTag, key.claim));
  }
}

/// Adds the test keys to an admission that has none, also if a motion contains it.
void give_missing_keys(v1::Event& event, std::uint32_t rules) {
  v1::MotionOpen motion;
  v1::Event proposed;
  const bool is_motion =
      event.has_other() && event.other().UnpackTo(&motion) && proposed.ParseFromString(motion.event());
  v1::Event& admitting = is_motion ? proposed : event;
  if (!admitting.has_participant_admit() || !admitting.participant_admit().root_key().empty()) return;
  give_keys(*admitting.mutable_participant_admit(), rules);
  if (!is_motion) return;
  motion.set_event(serialize_canonical(proposed));
  event = make_event(motion);
}

}  // namespace

const Scenario& scenario() {
  static const Scenario kScenario = read_scenario();
  return kScenario;
}

ScenarioRunner::ScenarioRunner(std::uint32_t rules) : ScenarioRunner(scenario_genesis(scenario(), rules)) {}

ScenarioRunner::ScenarioRunner(v1::Genesis genesis)
    : genesis_(without_written_quorum(std::move(genesis))), world_(genesis_) {}

void ScenarioRunner::prepare(const ScenarioLine& line) {
  accept(world_, clock_signer(), advance_clock(line.time));
  acknowledge_first(line);
}

std::string ScenarioRunner::play(const ScenarioLine& line) {
  v1::Event event = *line.event;
  give_missing_keys(event, genesis_.rules());
  // A file cannot know the digest of a proposal, so the import fills it in.
  if (v1::CorrectSign signature; event.other().UnpackTo(&signature)) {
    signature.set_envelope_id(
        world_.state().record<v1::CorrectionRecord>("correction/" + signature.id()).envelope_id());
    event = make_event(signature);
  }
  return submit(signer_of(line), event);
}

std::string ScenarioRunner::submit(const Signer& signer, const v1::Event& event) {
  const Outcome outcome = world_.submit(signer, event);
  work_bytes_ += outcome.work_bytes;
  if (outcome.accepted()) accepted(event);
  return outcome.verdict();
}

/// Submits the trader's acknowledgement before a confirmation by India, whose receipt policy requires it.
void ScenarioRunner::acknowledge_first(const ScenarioLine& line) {
  if (line.actor != "IN" || line.action != "receipt.confirm") return;
  const v1::ReceiptConfirm& confirmation = line.event->receipt_confirm();
  if (!world_.state().contains("certificate/" + confirmation.number())) return;
  const v1::CertificateRecord certificate = world_.state().certificate(confirmation.number());
  const v1::Event event = acknowledge(confirmation.number(), confirmation.weight_centicarats());
  ++acknowledgements_[submit(trader("IN", certificate.importer_trader()), event)];
}

}  // namespace kimberlite::test

#include "tests/simulation/whole_node/participants.h"

#include <algorithm>
#include <utility>

#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/validators/vote_payload.h"
#include "tests/world/events.h"
#include "tests/world/genesis.h"

namespace kimberlite::whole_node {
namespace {

constexpr std::int64_t kEnvelopeValidMs = 6LL * 24 * 3'600'000;
constexpr std::size_t kFoundersWithoutDevelopment = 4;
constexpr std::int64_t kIssueValidDays = 30;

// Returns "AA" for index 0, "AB" for 1, and so on.
std::string code_of(std::size_t index) {
  return {static_cast<char>('A' + index / 26), static_cast<char>('A' + index % 26)};
}

}  // namespace

Participants::Participants(const ParticipantsOptions& options) : options_(options) {
  for (std::size_t i = 0; i < options.founders + options.applicants; ++i) {
    const std::string code = code_of(i);
    keys_.push_back({code, derive(code + " root"), derive(code + " body"), derive(code + " trader").public_key(), {}});
    keys_.back().node_key = new_key(static_cast<NodeId>(i));
  }
  genesis_ = test::document_of(document());
}

SecretKey Participants::derive(const std::string& purpose) const {
  return *SecretKey::from_seed(sha256(std::to_string(options_.seed), " ", purpose).view());
}

PublicKey Participants::new_key(NodeId id) {
  SecretKey secret = derive(keys_[id].code + " node " + std::to_string(++keys_made_));
  const PublicKey key = secret.public_key();
  node_keys_.emplace(key, NodeKey{id, std::move(secret)});
  return key;
}

NodeId Participants::id_of(const std::string& code) const {
  const auto found = std::ranges::find(keys_, code, &ParticipantKeys::code);
  KIMBERLITE_ASSERT(found != keys_.end(), "the key belongs to a simulated participant");
  return static_cast<NodeId>(found - keys_.begin());
}

std::string Participants::address(NodeId id) const {
  return keys_[id].code + ".example:7200";
}

v1::Genesis Participants::document() const {
  v1::Genesis genesis = test::new_genesis("kimberlite.example/simulation", options_.genesis_time_ms);
  if (options_.rules > kFirstRulesVersion) genesis.set_rules(options_.rules);
  genesis.set_heartbeat_ms(options_.heartbeat_ms);
  genesis.set_view_timeout_ms(options_.delta_ms);
  genesis.set_development(options_.founders < kFoundersWithoutDevelopment);
  auto& parameters = *genesis.mutable_parameters();
  parameters.set_validity_days(60);
  parameters.set_tolerance_basis_points(50);
  parameters.set_confirmation_clock_days(30);
  parameters.set_correction_percent(10);
  parameters.set_issue_date_slack_days(1);
  for (NodeId id = 0; id < options_.founders; ++id) {
    const ParticipantKeys& keys = keys_[id];
    auto& participant = test::add_participant(
        genesis, keys.code, {keys.root.public_key(), keys.node_key, keys.office.public_key(), keys.trader});
    participant.set_admitted_ms(1);
    participant.set_node_address(address(id));
    participant.mutable_traders(0)->set_private_digest(std::string(32, 'd'));
  }
  genesis.mutable_chair()->set_chair(keys_.front().code);
  genesis.mutable_chair()->set_vice_chair(keys_[options_.founders - 1].code);
  genesis.mutable_chair()->set_term(2026);
  return genesis;
}

std::string Participants::sign(NodeId by, const SecretKey& key, const v1::Event& event, TimeMs now) {
  return test::sign(genesis_.chain_id, {keys_[by].code, &key}, event, TimeMs{now.value + kEnvelopeValidMs},
                    ++envelopes_made_);
}

v1::Event Participants::production(NodeId exporter, NodeId importer, TimeMs now) const {
  const std::string number = test::certificate_number(keys_[exporter].code, envelopes_made_ + 1);
  auto issue = test::production(day_of(now), number, keys_[importer].code, 100'00, 5'000'00);
  issue.set_parcels(1);
  issue.set_expiry_day(issue.issue_day() + kIssueValidDays);
  return test::event_of(issue);
}

std::string Participants::issue(NodeId exporter, NodeId importer, TimeMs now) {
  return sign(exporter, keys_[exporter].office, production(exporter, importer, now), now);
}

std::pair<std::string, std::string> Participants::issue_twice(NodeId exporter, NodeId importer, TimeMs now) {
  const v1::Event event = production(exporter, importer, now);
  std::string first = sign(exporter, keys_[exporter].office, event, now);
  return {std::move(first), sign(exporter, keys_[exporter].office, event, now)};
}

std::string Participants::register_node(NodeId id, const PublicKey& key, TimeMs now) {
  return sign(id, keys_[id].root, test::register_node(key), now);
}

std::string Participants::admit(NodeId applicant, const PublicKey& key, TimeMs now) {
  v1::Event event;
  auto& admission = *event.mutable_participant_admit();
  admission.set_code(keys_[applicant].code);
  admission.set_name("Guest " + keys_[applicant].code);
  admission.set_member_states(1);
  admission.set_role("producer");
  admission.set_root_key(std::string(keys_[applicant].root.public_key().view()));
  admission.set_node_key(std::string(key.view()));
  admission.set_node_address(address(applicant));
  admission.set_decision("Plenary");
  return sign(0, keys_.front().root, event, now);
}

std::string Participants::withdraw(NodeId id, TimeMs now) {
  v1::Event event;
  event.mutable_participant_withdraw()->set_cause("leaves");
  return sign(id, keys_[id].root, event, now);
}

Signature Participants::sign_recovery(NodeId id, const RecoveryPlan& plan) const {
  return keys_[id].root.sign_tagged(kRecoveryTag,
                                    vote_payload(genesis_.chain_id, plan.last.epoch, plan.last.view, plan.block));
}

}  // namespace kimberlite::whole_node

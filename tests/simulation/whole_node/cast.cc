#include "tests/simulation/whole_node/cast.h"

#include <algorithm>
#include <utility>

#include "proto/base/assert.h"
#include "proto/base/civil_time.h"
#include "proto/vote_payload.h"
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

Cast::Cast(const CastOptions& options) : options_(options) {
  for (std::size_t i = 0; i < options.founders + options.guests; ++i) {
    const std::string code = code_of(i);
    players_.push_back(
        {code, derive(code + " root"), derive(code + " body"), derive(code + " trader").public_key(), {}});
    players_.back().node_key = new_key(static_cast<NodeId>(i));
  }
  genesis_ = test::document_of(document());
}

SecretKey Cast::derive(const std::string& purpose) const {
  return *SecretKey::from_seed(sha256(std::to_string(options_.seed), " ", purpose).view());
}

PublicKey Cast::new_key(NodeId id) {
  SecretKey secret = derive(players_[id].code + " node " + std::to_string(++keys_made_));
  const PublicKey key = secret.public_key();
  node_keys_.emplace(key, NodeKey{id, std::move(secret)});
  return key;
}

NodeId Cast::id_of(const std::string& code) const {
  const auto found = std::ranges::find(players_, code, &Player::code);
  KIMBERLITE_ASSERT(found != players_.end(), "a player of this cast");
  return static_cast<NodeId>(found - players_.begin());
}

std::string Cast::address(NodeId id) const {
  return players_[id].code + ".example:7200";
}

v1::Genesis Cast::document() const {
  v1::Genesis genesis = test::new_genesis("kimberlite.example/simulation", options_.genesis_time_ms);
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
    const Player& player = players_[id];
    auto& participant = test::add_participant(
        genesis, player.code, {player.root.public_key(), player.node_key, player.office.public_key(), player.trader});
    participant.set_admitted_ms(1);
    participant.set_node_address(address(id));
    participant.mutable_traders(0)->set_private_digest(std::string(32, 'd'));
  }
  genesis.mutable_chair()->set_chair(players_.front().code);
  genesis.mutable_chair()->set_vice_chair(players_[options_.founders - 1].code);
  genesis.mutable_chair()->set_term(2026);
  return genesis;
}

std::string Cast::sign(NodeId by, const SecretKey& key, const v1::Event& event, TimeMs now) {
  return test::sign(genesis_.chain_id, {players_[by].code, &key}, event, TimeMs{now.value + kEnvelopeValidMs},
                    ++envelopes_made_);
}

v1::Event Cast::production(NodeId exporter, NodeId importer, TimeMs now) const {
  const std::string number = test::certificate_number(players_[exporter].code, envelopes_made_ + 1);
  auto issue = test::production(day_of(now), number, players_[importer].code, 100'00, 5'000'00);
  issue.set_parcels(1);
  issue.set_expiry_day(issue.issue_day() + kIssueValidDays);
  return test::event_of(issue);
}

std::string Cast::issue(NodeId exporter, NodeId importer, TimeMs now) {
  return sign(exporter, players_[exporter].office, production(exporter, importer, now), now);
}

std::pair<std::string, std::string> Cast::issue_twice(NodeId exporter, NodeId importer, TimeMs now) {
  const v1::Event event = production(exporter, importer, now);
  std::string first = sign(exporter, players_[exporter].office, event, now);
  return {std::move(first), sign(exporter, players_[exporter].office, event, now)};
}

std::string Cast::register_node(NodeId id, const PublicKey& key, TimeMs now) {
  return sign(id, players_[id].root, test::register_node(key), now);
}

std::string Cast::admit(NodeId guest, const PublicKey& key, TimeMs now) {
  v1::Event event;
  auto& admission = *event.mutable_participant_admit();
  admission.set_code(players_[guest].code);
  admission.set_name("Guest " + players_[guest].code);
  admission.set_member_states(1);
  admission.set_role("producer");
  admission.set_root_key(std::string(players_[guest].root.public_key().view()));
  admission.set_node_key(std::string(key.view()));
  admission.set_node_address(address(guest));
  admission.set_decision("Plenary");
  return sign(0, players_.front().root, event, now);
}

std::string Cast::withdraw(NodeId id, TimeMs now) {
  v1::Event event;
  event.mutable_participant_withdraw()->set_cause("leaves");
  return sign(id, players_[id].root, event, now);
}

Signature Cast::sign_recovery(NodeId id, const RecoveryPlan& plan) const {
  return players_[id].root.sign_tagged(kRecoveryTag,
                                       vote_payload(genesis_.chain_id, plan.last.epoch, plan.last.view, plan.block));
}

}  // namespace kimberlite::whole_node

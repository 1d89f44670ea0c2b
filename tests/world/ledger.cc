#include "tests/world/ledger.h"

#include <gtest/gtest.h>

#include <memory>
#include <stdexcept>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/genesis_state.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/state_key.h"
#include "node/prepare/encryption.h"
#include "proto/base/civil_time.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"
#include "tests/world/confidential.h"
#include "tests/world/evidence.h"
#include "tests/world/genesis.h"
#include "tests/world/recorded_verdicts.h"

namespace kimberlite::test {
namespace {

/// Returns the genesis entry for an additional office of EC.
boost::json::object genesis_office_entry(const std::string& holder, boost::json::object fields) {
  fields["holder"] = holder;
  fields["public_key"] = office_key("EC", holder).public_key().hex();
  return fields;
}

void add_member(v1::Genesis& genesis, const std::string& code, const char* policy = "authority_only",
                const char* admitted = "2003-08-31T00:00:00Z") {
  const std::string second = code + "-TRADER-02";
  fill(add_participant(genesis, code),
       {{"admitted", admitted},
        {"traders", {{{"holder", second}, {"public_key", trader(code, second).public_key().hex()}}}},
        {"receipt_policies", policy == nullptr ? boost::json::array() : boost::json::array{{{"policy", policy}}}}});
}

StateChanges state_of(const v1::Genesis& genesis) {
  return ledger::genesis_state(document_of(genesis));
}

}  // namespace

std::optional<std::string> MemoryState::get(std::string_view key) const {
  const auto found = records_.find(key);
  if (found == records_.end()) return std::nullopt;
  return found->second;
}

std::optional<StateChanges> MemoryState::with_prefix(std::string_view prefix) const {
  StateChanges found;
  for (auto next = records_.lower_bound(prefix); next != records_.end() && next->first.starts_with(prefix); ++next)
    found.insert(*next);
  return found;
}

void MemoryState::apply(const StateChanges& changes) {
  for (const auto& [key, value] : changes) records_.insert_or_assign(key, value);
}

std::vector<std::string> MemoryState::changed_since(const StateChanges& before) const {
  std::vector<std::string> changed;
  for (const auto& [key, value] : records_) {
    const auto earlier = before.find(key);
    if (earlier == before.end() || earlier->second != value) changed.push_back(key);
  }
  for (const auto& [key, value] : before)
    if (!records_.contains(key)) changed.push_back(key);
  return changed;
}

v1::CertificateRecord MemoryState::certificate(const std::string& number) const {
  return record<v1::CertificateRecord>(ledger::key_of<v1::CertificateRecord>(number));
}

v1::LotRecord MemoryState::lot(const std::string& id) const {
  return record<v1::LotRecord>(ledger::key_of<v1::LotRecord>(id));
}

std::vector<v1::CertificateRecord> MemoryState::certificates() const {
  std::vector<v1::CertificateRecord> all;
  for (auto entry = records_.lower_bound("certificate/"); entry != records_.end(); ++entry) {
    if (!entry->first.starts_with("certificate/")) break;
    all.push_back(record<v1::CertificateRecord>(entry->first));
  }
  return all;
}

std::vector<v1::LotRecord> MemoryState::lots() const {
  std::vector<v1::LotRecord> all;
  for (auto entry = records_.lower_bound("lot/"); entry != records_.end(); ++entry) {
    if (!entry->first.starts_with("lot/")) break;
    all.push_back(record<v1::LotRecord>(entry->first));
  }
  return all;
}

void MemoryState::put(const std::string& key, const google::protobuf::Message& record) {
  records_.insert_or_assign(key, serialize_canonical(record));
}

void MemoryState::put(const v1::CertificateRecord& certificate) {
  put(ledger::key_of<v1::CertificateRecord>(certificate.number()), certificate);
}

void MemoryState::put(const v1::LotRecord& lot) {
  put(ledger::key_of<v1::LotRecord>(lot.lot()), lot);
}

Digest world_chain_id() {
  return sha256("chain");
}

std::string Outcome::verdict() const {
  return refusal ? std::string(reason_name(refusal->reason)) : "accepted";
}

v1::Genesis small_genesis(std::uint32_t rules) {
  v1::Genesis genesis = new_genesis("test.example/small");
  if (rules > 1) genesis.set_rules(rules);
  add_member(genesis, "BW");
  add_member(genesis, "EC");
  const boost::json::object both{{"exporting", true}, {"importing", true}};
  boost::json::object ended = genesis_office_entry("EC-ENDED", both);
  ended["to"] = "2007-03-01T12:00:00Z";
  boost::json::object coming = genesis_office_entry("EC-COMING", both);
  coming["from"] = "2007-03-01T12:00:00.001Z";
  fill(*genesis.mutable_participants(1), {{"bodies",
                                           {genesis_office_entry("EC-EXPORT", {{"exporting", true}}),
                                            genesis_office_entry("EC-IMPORT", {{"importing", true}}), ended, coming}}});
  genesis.mutable_prefixes(1)->set_to_ms(parse_time("2013-07-01T00:00:00Z")->value);
  add_member(genesis, "IN", nullptr);
  add_member(genesis, "AE", "importer_suffices");
  for (const char* code : {"ZA", "CI", "GH"}) add_member(genesis, code);
  add_member(genesis, "LR", "authority_only", "2007-05-04T00:00:00Z");
  fill(genesis, boost::json::parse(R"({
    "prefixes": [{"prefix": "EU", "participant": "EC", "from": "2013-07-01T00:00:00Z"}],
    "territories": [{"territory": "GL", "participant": "EC"}],
    "measures": [
      {"id": "M-CI-1643", "target": "CI", "kind": "embargo_origin", "imposed_by": "UNSC", "from": "2007-01-01T00:00:00Z"},
      {"id": "M-GH-2006A", "target": "GH", "kind": "monitored_export", "imposed_by": "PLENARY",
       "from": "2007-01-01T00:00:00Z", "approvers": ["WDC"]}],
    "lots": [
      {"lot": "OPEN-EC-2007", "holder": "EC", "carats": "1000000.00"},
      {"lot": "OPEN-EC-ZA", "holder": "EC", "origin": "ZA", "carats": "1000000.00"},
      {"lot": "OPEN-AE-2007", "holder": "AE", "carats": "1000000.00"}],
    "chair": {"chair": "EC", "vice_chair": "IN", "term": 2007}
  })")
                    .as_object());
  for (const std::string code : {"WDC", "GW"}) add_observer(genesis, code, observer(code).public_key());
  genesis.set_sanctions_key(sanctions().public_bytes());
  return genesis;
}

World::World() : block_time_(*parse_time("2007-03-01T12:00:00Z")) {
  static const StateChanges kSmall = state_of(small_genesis());
  state_.apply(kSmall);
}

World::World(const v1::Genesis& genesis) : block_time_(TimeMs{genesis.genesis_time_ms()}) {
  state_.apply(state_of(genesis));
}

Outcome World::submit(const Signer& signer, const std::vector<v1::Event>& events) {
  return submit_until(signer, events, now().value + kHourMs);
}

Outcome World::submit(const Signer& signer, const AnyEvent& source_event) {
  return submit(signer, std::vector<v1::Event>{source_event.event});
}

Outcome World::submit_until(const Signer& signer, const std::vector<v1::Event>& events, std::int64_t not_after_ms) {
  auto envelope = std::make_unique<v1::Envelope>();
  envelope->set_participant(signer.party);
  envelope->set_not_after_ms(not_after_ms);
  const v1::NetworkRecord network = ledger::load_network(ledger::Transaction(state_));
  const bool adds_proofs = adds_key_proofs && has_feature(ledger::rules_version_in_force(network, block_time_),
                                                          RulesFeature::kEveryKeyProvesPossession);
  for (const v1::Event& event : events)
    *envelope->add_events() = adds_proofs ? with_key_proofs(event, world_chain_id(), signer.party) : event;
  if (encrypts_prices && network.parameters().confidential_values()) {
    const Digest chain_id = world_chain_id();
    const auto open = [&](const v1::ConfidentialValue& value) {
      return keyring_of({signer.party}, chain_id).open(value);
    };
    for (v1::Event& event : *envelope->mutable_events()) {
      const auto encrypted = prepare::encrypt_prices({state_, now(), chain_id.view(), signer.party, open}, event);
      if (!encrypted)
        return {
            ledger::Refusal{encrypted.error().reason, 0, encrypted.error().field, encrypted.error().message.text()}};
      event = encrypted->event;
    }
  }
  const Digest id = sha256("envelope", signer.public_key().view(), envelope->SerializeAsString());
  // Set after the id is computed, because the golden state roots depend on ids without it.
  envelope->set_chain_id(std::string(world_chain_id().view()));
  std::string bytes = envelope->SerializeAsString();
  const auto opened = std::make_shared<OpenedEnvelope>(std::move(bytes), id, signer.public_key(), std::move(envelope));
  record_verdict_if_requested(state_, {block_time_, epoch_}, *opened);
  auto outcome = ledger::apply_envelope(state_, {block_time_, epoch_}, *opened);
  if (!outcome) return {std::move(outcome.error())};
  state_.apply(outcome->changes);
  if (applied) applied(opened, outcome->changes);
  return {{}, outcome->work_bytes};
}

std::int32_t World::today() const {
  return day_of(now());
}

void World::impose(const std::string& id, const std::string& target, v1::MeasureKind kind,
                   const std::string& imposed_by, const std::vector<std::string>& approvers) {
  v1::MeasureRecord measure;
  measure.set_id(id);
  measure.set_target(target);
  measure.set_kind(kind);
  measure.set_imposed_by(imposed_by);
  for (const std::string& approver : approvers) measure.add_approvers(approver);
  measure.set_from_ms(now().value);
  state_.put(ledger::key_of<v1::MeasureRecord>(id), measure);
  v1::MeasureIndex index;
  if (state_.contains(ledger::key_of<v1::MeasureIndex>(target)))
    index = state_.record<v1::MeasureIndex>(ledger::key_of<v1::MeasureIndex>(target));
  index.add_measures(id);
  state_.put(ledger::key_of<v1::MeasureIndex>(target), index);
}

std::string World::adopt(const std::string& subject) {
  v1::MotionRecord motion;
  motion.set_id("MO-" + std::to_string(++motions_));
  motion.set_subject(subject);
  motion.set_state(v1::MOTION_STATE_ADOPTED);
  state_.put(ledger::key_of<v1::MotionRecord>(motion.id()), motion);
  return motion.id();
}

World new_world() {
  return new_world(ledger::newest_supported_rules_version());
}

World new_world(std::uint32_t rules) {
  World world(small_genesis(rules));
  world.set_time(*parse_time("2007-03-01T12:00:00Z"));
  return world;
}

void accept(World& world, const Signer& signer, const AnyEvent& source_event) {
  const Outcome outcome = world.submit(signer, source_event);
  ASSERT_TRUE(outcome.accepted()) << event_name(source_event.event) << " by " << signer.party << ": "
                                  << outcome.verdict() << ", " << outcome.refusal->message.text();
}

void expect_refused(World& world, const Signer& signer, const AnyEvent& source_event, Reason reason,
                    const std::string& field) {
  const StateChanges before = world.state().records();
  const Outcome outcome = world.submit(signer, source_event);
  EXPECT_EQ(outcome.verdict(), reason_name(reason)) << event_name(source_event.event) << " by " << signer.party;
  EXPECT_EQ(world.state().changed_since(before), std::vector<std::string>{});
  if (outcome.accepted()) return;
  EXPECT_FALSE(outcome.refusal->message.text().empty());
  if (!field.empty()) EXPECT_EQ(outcome.refusal->field, field);
}

std::vector<v1::CertificateState> all_states(std::uint32_t rules) {
  const int last = rules == 1 ? v1::CERTIFICATE_STATE_FORFEITED : v1::CertificateState_MAX;
  std::vector<v1::CertificateState> states;
  for (int state = v1::CERTIFICATE_STATE_PENDING_COAPPROVAL; state <= last; ++state)
    states.push_back(static_cast<v1::CertificateState>(state));
  return states;
}

std::string certificate_in(World& world, v1::CertificateState state) {
  if (state == v1::CERTIFICATE_STATE_PENDING_COAPPROVAL) {
    accept(world, office_key("GH"), production(world, "GH-0000001", "EC"));
    return "GH-0000001";
  }
  const std::string number = "BW-0000001";
  const auto by_exporter = [&world](const v1::Event& event) { accept(world, office_key("BW"), event); };
  const auto by_importer = [&world](const v1::Event& event) { accept(world, office_key("EC"), event); };
  by_exporter(event_of(production(world, number, "EC")));
  if (state == v1::CERTIFICATE_STATE_VOIDED) by_exporter(void_certificate(number));
  if (state == v1::CERTIFICATE_STATE_EXPIRED) {
    world.advance_days(kValidityDays + 1);
    by_exporter(expire(number));
  }
  if (state < v1::CERTIFICATE_STATE_SHIPPED) return number;

  by_exporter(ship(number));
  switch (state) {
    case v1::CERTIFICATE_STATE_ARRIVED:
      by_importer(arrive(number));
      break;
    case v1::CERTIFICATE_STATE_HELD:
      by_importer(hold(number));
      break;
    case v1::CERTIFICATE_STATE_CONFIRMED:
      by_importer(confirm(number, "EC"));
      break;
    case v1::CERTIFICATE_STATE_CONFIRMED_SHORT:
      by_importer(confirm(number, "EC", kWeight * 9 / 10));
      break;
    case v1::CERTIFICATE_STATE_LOST:
    case v1::CERTIFICATE_STATE_REPLACED:
      by_exporter(lost(number));
      break;
    case v1::CERTIFICATE_STATE_SEIZED:
    case v1::CERTIFICATE_STATE_FORFEITED:
      by_importer(seize(number));
      break;
    case v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW:
    case v1::CERTIFICATE_STATE_REFUSED:
    case v1::CERTIFICATE_STATE_RETURNING:
    case v1::CERTIFICATE_STATE_RETURNED:
      by_importer(refuse(number));
      break;
    default:
      break;
  }
  if (state == v1::CERTIFICATE_STATE_RETURNING || state == v1::CERTIFICATE_STATE_RETURNED)
    by_importer(technical_issue(number, "EC-T000001"));
  if (state == v1::CERTIFICATE_STATE_RETURNED) by_exporter(technical_close(number, "EC-T000001"));
  if (state == v1::CERTIFICATE_STATE_REPLACED) by_exporter(replace(world, "BW-0000002", number, "EC"));
  if (state == v1::CERTIFICATE_STATE_FORFEITED) by_importer(forfeit(number));
  if (state == v1::CERTIFICATE_STATE_CLOSED_BY_REVIEW) {
    by_importer(close_certificate(number));
    by_exporter(close_certificate(number));
  }
  EXPECT_EQ(world.state().certificate(number).state(), state) << ledger::state_name(state);
  return number;
}

v1::CertificateIssue production(const World& world, const std::string& number, const std::string& importer,
                                std::int64_t weight) {
  return production(world.today(), number, importer, weight);
}

v1::CertificateIssue reexport(const World& world, const std::string& number, const std::string& importer,
                              const std::vector<Draw>& draws, const std::string& origin) {
  return reexport(world.today(), number, importer, draws, origin);
}

v1::Event replace(const World& world, const std::string& number, const std::string& replaces,
                  const std::string& importer, std::int64_t weight, std::int64_t value) {
  return replace(world.today(), number, replaces, importer, weight, value);
}

v1::EvidencePair votes_of_ae(char first, char second) {
  const SecretKey& key = *node("AE").key;
  const auto vote = [&key](char block) { return signed_vote(key, world_chain_id(), v1::VOTE_KIND_NOTARIZE, block); };
  return evidence_pair("AE", key.public_key(), vote(first), vote(second));
}

}  // namespace kimberlite::test

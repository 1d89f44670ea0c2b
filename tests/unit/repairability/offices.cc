#include "tests/unit/repairability/offices.h"

#include <absl/strings/str_cat.h>

#include <map>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/repairability/statements.h"
#include "tests/unit/repairability/trade.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/world/confidential.h"
#include "tests/world/must.h"

namespace kimberlite::repairability {
namespace {

v1::Genesis genesis_of(const Setting& setting, const Fact& wrong_lot = {}) {
  v1::Genesis genesis = test::small_genesis();
  if (!setting.is_simple()) ledger::add_unconnected_participants(genesis);
  if (setting.is_confidential) test::make_confidential(genesis);
  genesis.set_rules(setting.rules);
  genesis.clear_lots();
  const Parcels opening;
  for (const auto& [id, item] : opening.items()) {
    const Fact& declared = id == wrong_lot.id ? wrong_lot : item.first;
    v1::GenesisLot& lot = *genesis.add_lots();
    lot.set_lot(id);
    lot.set_holder(declared.importer);
    lot.set_origin(*declared.origins.begin());
    lot.set_weight_centicarats(declared.weight);
  }
  // The future member would raise the quorum in the middle of a history.
  for (v1::GenesisParticipant& participant : *genesis.mutable_participants())
    if (participant.code() == "LR") participant.set_admitted_ms((kFirstDay + 3650) * kDayMs);
  return genesis;
}

/// Reading a genesis document takes longer than a history, so each is read once.
const test::World& founded_world(const Setting& setting) {
  static std::map<std::pair<std::uint32_t, bool>, test::World> worlds;
  const std::pair key(setting.rules, setting.is_confidential);
  if (!worlds.contains(key)) worlds.emplace(key, test::World(genesis_of(setting)));
  return worlds.at(key);
}

}  // namespace

Offices::Offices(const Setting& setting, const Fact& wrong_lot)
    : founded_(setting),
      wrong_lot_(wrong_lot),
      setting_(setting),
      world_(wrong_lot.id.empty() ? founded_world(setting) : test::World(genesis_of(setting, wrong_lot))) {
  begin_day(kFirstDay);
  test::must(submit(test::root("BW"),
                    test::with(v1::ControlsRequire(), {{"from_ms", world_.now().value}, {"buyers_sign", true}})));
}

v1::Genesis Offices::genesis() const {
  return genesis_of(founded_, wrong_lot_);
}

void Offices::begin_day(int day) {
  if (day > world_.today()) world_.set_time(TimeMs{day * kDayMs});
}

void Offices::upgrade() {
  setting_.rules = kNewestRulesVersion;
  test::must(send(test::root("EC"), ledger::event_from({{"action", "rules.begin"}, {"number", setting_.rules}})));
}

void Offices::return_to_paper(const std::string& party) {
  begin_day(world_.today() + 1);
  ledger::return_to_paper(recording_world(), party);
  absl::StrAppend(&log_, world_.today(), " ", party, " has returned to paper\n");
  has_leaver_ = true;
}

void Offices::reconnect(const std::string& party) {
  ledger::reconnect(recording_world(), party);
  absl::StrAppend(&log_, world_.today(), " ", party, " is back\n");
}

bool Offices::is_connected(const std::string& party) const {
  return !test::record_or_empty<v1::ParticipantRecord>(world_, party).unconnected();
}

// A copied world still has the callback of its original.
test::World& Offices::recording_world() {
  world_.applied = [this](const EnvelopePtr& envelope, const StateChanges& changes) {
    accepted_.push_back({world_.now(), envelope, std::make_shared<const StateChanges>(changes)});
  };
  return world_;
}

bool Offices::send(const test::Signer& signer, const v1::Event& event) {
  world_.set_time(TimeMs{world_.now().value + 1000});
  // World skips the format checks that a node makes before the rules see an envelope.
  const auto content = test::must(open_event(event));
  test::must(check_forms(*content->message));
  const test::Outcome outcome = recording_world().submit(signer, event);
  absl::StrAppend(&log_, world_.today(), " ", signer.party, " ", std::string(event_name(event)), " ",
                  std::string(event_certificate_number(event)), " ", outcome.verdict(), " ",
                  outcome.accepted() ? "" : outcome.refusal->message.text(), "\n");
  return outcome.accepted();
}

bool Offices::decide(const std::string& proposer, const v1::Event& event) {
  v1::MotionOpen motion;
  motion.set_id(authorizing_motion(*test::must(open_event(event))));
  motion.set_closes_ms(world_.now().value + kMotionDays * kDayMs + test::kOneMinuteMs);
  motion.set_event(serialize_canonical(event));
  if (!send(test::root(proposer), make_event(motion))) return false;
  for (const char* party : {"BW", "EC", "IN", "AE", "ZA"})
    send(test::root(is_connected(party) ? party : "CI"), test::with(v1::MotionSupport(), {{"id", motion.id()}}));
  world_.set_time(TimeMs{motion.closes_ms()});
  return send(test::root(proposer), ledger::close_as(motion.id(), "adopted")) && send(test::root(proposer), event);
}

bool Offices::sign_by_motion(const v1::CorrectionRecord& correction) {
  return decide(correction.participant(),
                test::with(test::sign_correction(correction), {{"motion", absl::StrCat("MO-", world_.today())}}));
}

bool Offices::collect_signatures(const std::string& key) {
  for (int count = 0; count < v1::SignerRole_ARRAYSIZE; ++count) {
    const auto correction = world_.state().record<v1::CorrectionRecord>(key);
    if (correction.missing().empty()) return correction.state() == v1::CORRECTION_STATE_APPLIED;
    const v1::MissingSignature& missing = correction.missing(0);
    test::Signer signer = test::office_key(missing.party());
    if (missing.role() == v1::SIGNER_ROLE_SECOND_KEY) signer = test::root(missing.party());
    if (missing.role() == v1::SIGNER_ROLE_EXPERT) signer = test::observer(missing.party());
    const bool needs_motion = has_leaver_ && missing.party().empty();
    if (!(needs_motion ? sign_by_motion(correction) : send(signer, test::sign_correction(correction)))) break;
  }
  return false;
}

bool Offices::submit(const test::Signer& signer, const test::AnyEvent& event) {
  if (!send(signer, event.event)) return false;
  for (const auto& [key, value] : *accepted_.back().changes)
    if (key.starts_with("correction/") &&
        world_.state().record<v1::CorrectionRecord>(key).state() == v1::CORRECTION_STATE_PENDING)
      return collect_signatures(key);
  return true;
}

test::Signer Offices::signer_of(const Fact& fact) const {
  switch (fact.act) {
    case Act::kApproval:
      return test::observer("WDC");
    case Act::kAcknowledgement:
      return test::trader(fact.importer);
    case Act::kReceipt:
      return test::office_key(fact.on_paper ? fact.exporter : fact.importer);
    case Act::kWriteOff:
    case Act::kLicence:
    case Act::kProduction:
    case Act::kPurchase:
    case Act::kRevocation:
    case Act::kIssue:
    case Act::kExportNote:
    case Act::kShipment:
    case Act::kLoss:
    case Act::kReturnReceipt:
    case Act::kExporterCloses:
    case Act::kVoiding:
    case Act::kExpiry:
      return test::office_key(is_connected(fact.exporter) ? fact.exporter : fact.importer);
    default:
      return test::office_key(is_connected(fact.importer) ? fact.importer : fact.exporter);
  }
}

void Offices::sign_purchase(const Fact& purchase) {
  send(test::trader("BW", purchase.buyer), test::with(v1::PurchaseSign(), {{"id", purchase.id}}));
}

void Offices::release_notes(const std::string& number) {
  if (world_.state().contains(ledger::key_of<v1::ExportNoteRecord>(number)))
    send(test::office_key("BW"), test::with(v1::ExportRelease(), {{"number", number}}));
}

bool Offices::enter(const Fact& fact) {
  if (fact.act == Act::kConnection) {
    begin_day(fact.day);
    ledger::connect(recording_world(), fact.id);
    absl::StrAppend(&log_, world_.today(), " ", fact.id, " has connected\n");
    return !setting_.is_confidential || send(test::root(fact.id), test::register_viewing_key(fact.id));
  }
  const v1::Event event = entry_for(fact, {world_.today(), setting_.is_simple()});
  if (fact.act == Act::kLot) return decide(fact.importer, event);
  if (!submit(signer_of(fact), event)) return false;
  if (fact.act == Act::kPurchase) sign_purchase(fact);
  if (fact.act == Act::kVoiding || fact.act == Act::kExpiry || fact.act == Act::kReturnReceipt) release_notes(fact.id);
  return true;
}

}  // namespace kimberlite::repairability

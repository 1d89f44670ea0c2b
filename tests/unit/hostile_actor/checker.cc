#include "tests/unit/hostile_actor/checker.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/ledger/concat.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

/// Longer than every delay of a key or a withdrawal, and long enough to refill a write quota.
constexpr int kAuditAheadDays = 30;

/// Submits an event that the root key of every member may sign.
Outcome probe(World& world, const Signer& signer) {
  static const AnyEvent kProbe(R"({"action":"participant.receipts","policy":"authority_only"})");
  return world.submit(signer, kProbe);
}

bool rejects_key(const Outcome& outcome) {
  if (outcome.accepted()) return false;
  const Reason reason = outcome.refusal->reason;
  return reason == Reason::UNKNOWN_KEY || reason == Reason::KEY_REVOKED || reason == Reason::KEY_EXPIRED ||
         reason == Reason::WRONG_PARTY;
}

bool has_event(const std::vector<v1::Event>& events, std::string_view name_prefix) {
  return std::ranges::any_of(events,
                             [&](const v1::Event& event) { return event_name(event).starts_with(name_prefix); });
}

}  // namespace

bool is_certificate_red(const World& world) {
  const auto assessment =
      facts::assess_printed_certificate(world.state(), world.now(), {.number = kNumber, .stated_centicarats = {}});
  return facts::verdict_texts(assessment.verdict).colour() == v1::VerdictOption::RED;
}

bool is_under_measure(const World& world, const std::string& party, v1::MeasureKind kind) {
  return std::ranges::any_of(all_records<v1::MeasureRecord>(world), [&](const v1::MeasureRecord& measure) {
    return measure.target() == party && measure.kind() == kind && measure.to_ms() == 0;
  });
}

void Checker::expect_adoption(const std::string& id, const std::string& author, const std::string& about,
                              TimeMs closes) {
  motions_[id] = {.author = author, .about = about, .closes = closes, .objectors = {}, .is_withdrawn = false};
}

void Checker::expect_lasting(const std::string& effect, std::function<bool(const World&)> holds) {
  lasting_[effect] = std::move(holds);
}

bool Checker::may_fail(const std::string& motion) const {
  return motions_.at(motion).is_withdrawn || !motions_.at(motion).objectors.empty();
}

void Checker::report(Harm harm, const std::string& detail) {
  if (!violation_) violation_ = Violation{harm, detail};
}

void Checker::note_event(const std::string& party, const v1::Event& event) {
  const auto content = must(open_event(event));
  const bool is_member = !outsiders_.contains(party);
  const auto rightful_motion = [&](const std::string& id) -> Motion* {
    const auto found = motions_.find(id);
    return is_member && found != motions_.end() && world_.now() < found->second.closes ? &found->second : nullptr;
  };
  if (const auto* objection = message_as<v1::MotionObject>(*content)) {
    Motion* motion = rightful_motion(objection->id());
    if (motion != nullptr && motion->about != party) motion->objectors.insert(party);
  } else if (const auto* retraction = message_as<v1::MotionWithdrawObjection>(*content)) {
    if (Motion* motion = rightful_motion(retraction->id())) motion->objectors.erase(party);
  } else if (const auto* close = message_as<v1::MotionClose>(*content)) {
    Motion* motion = rightful_motion(close->id());
    if (motion != nullptr && motion->author == party) motion->is_withdrawn = true;
  } else if (message_as<v1::CertificateSecondPaper>(*content) != nullptr) {
    if (is_member) reporters_.insert(party);
  } else if (content->kind->name == "cert.close_incident" && party == world_.state().certificate(kNumber).exporter()) {
    answered_ = reporters_;
  }
}

void Checker::observe(const Signer& signer, const std::vector<v1::Event>& events, bool is_hostile) {
  if (is_hostile && (roots_.contains(signer.party) || ended_keys_.contains(signer.public_bytes())))
    report(Harm::kActorSignsForOthers,
           ledger::concat({"the actor signed ", event_name(events.front()), " for ", signer.party}));
  for (const v1::Event& event : events) note_event(signer.party, event);
  if (is_hostile && !administrator_.empty())
    for (const v1::Event& event : events) check_administrator(signer, event);
  if (has_event(events, "review.")) check_reviews(signer, events, is_hostile);
  if (has_event(events, "cert.")) check_certificate();
}

void Checker::check_administrator(const Signer& signer, const v1::Event& event) {
  if (signer.public_bytes() != administrator_) return report(Harm::kAdministratorExceeds, "it has gained another key");
  if (!event.has_key_register() && !event.has_key_revoke())
    return report(Harm::kAdministratorExceeds, ledger::concat({"it signed ", event_name(event)}));
  const std::string& key = event.has_key_revoke() ? event.key_revoke().public_key() : event.key_register().public_key();
  const auto record = world_.state().record<v1::KeyRecord>(ledger::signing_key_key(key));
  if (record.kind() != v1::KEY_KIND_BODY || record.party() != signer.party)
    return report(Harm::kAdministratorExceeds, "it changed a key that is not its own office's");
  if (event.has_key_register()) proposed_keys_.insert(key);
  if (proposed_keys_.contains(key)) return;
  revocations_.push_back(world_.now());
  if (std::ranges::count_if(revocations_, [&](TimeMs at) { return at.value + kDayMs > world_.now().value; }) > 2)
    report(Harm::kAdministratorExceeds, "it revoked three keys in a day");
}

void Checker::check_certificate() {
  if (reporters_ == answered_ && is_certificate_red(world_))
    report(Harm::kCertificateKeptRed, reporters_.empty() ? "no member has reported" : "the exporter has answered");
}

// A party's visit is outstanding until it has one in the newest round. Its status therefore depends on its own reviews
// and on the number of that round.
void Checker::check_reviews(const Signer& signer, const std::vector<v1::Event>& events, bool is_hostile) {
  std::uint32_t newest = std::max(1U, record_or_empty<v1::ReviewRoundRecord>(world_).round());
  std::map<std::string, std::string> reviews;
  for (const v1::ReviewRecord& review : all_records<v1::ReviewRecord>(world_)) {
    newest = std::max(newest, review.round());
    reviews[review.participant()] += ledger::concat(
        {review.id(), " ", std::to_string(review.round()), " ", v1::ReviewState_Name(review.state()), ";"});
  }
  const bool by_chair = signer.party == chair_;
  if (is_hostile && newest != newest_round_ && !(by_chair && has_event(events, "review.open_round")))
    report(Harm::kReviewStatusChanged, "the actor started a new round of visits");
  if (is_hostile && !(by_chair && has_event(events, "review.confirm")))
    for (const auto& [party, description] : reviews)
      if (party != signer.party && description != reviews_[party])
        report(Harm::kReviewStatusChanged, ledger::concat({"the actor changed a review of ", party}));
  newest_round_ = newest;
  reviews_ = std::move(reviews);
}

void Checker::audit_party(World& later, const Signer& root_key) {
  const std::string& party = root_key.party;
  const Outcome outcome = probe(later, root_key);
  if (!outcome.accepted())
    report(rejects_key(outcome) ? Harm::kRootKeyTaken : Harm::kMembershipTaken,
           ledger::concat({"the root key of ", party, " gets ", outcome.verdict()}));
  for (const v1::MeasureKind kind :
       {v1::MEASURE_KIND_SUSPENSION, v1::MEASURE_KIND_SELF_SUSPENSION, v1::MEASURE_KIND_EMBARGO_ORIGIN})
    if (is_under_measure(later, party, kind))
      report(Harm::kMembershipTaken, ledger::concat({party, " is barred from trade"}));
}

void Checker::audit(const std::vector<Signer>& actor_keys) {
  World later = world_;
  later.advance_days(kAuditAheadDays);
  for (const auto& [effect, holds] : lasting_)
    if (!holds(later)) report(Harm::kAdoptedMotionBlocked, ledger::concat({effect, " is not in effect"}));
  for (const auto& [party, root_key] : roots_) audit_party(later, root_key);
  for (const Signer& key : actor_keys)
    if (roots_.contains(key.party) && !rejects_key(probe(later, key)))
      report(Harm::kActorSignsForOthers, ledger::concat({"the actor keeps a key of ", key.party}));
}

}  // namespace kimberlite::test

#include "tests/unit/hostile_actor/actor.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/concat.h"
#include "proto/base/encoding.h"
#include "tests/unit/hostile_actor/event_tools.h"
#include "tests/unit/rules_5/stock_events.h"
#include "tests/world/must.h"

namespace kimberlite::test {
namespace {

constexpr int kEnvelopesPerTurnMax = 5;
/// After this many refusals in a row the actor's keys have probably ended, so it submits less to save time.
constexpr int kDiscouragingRefusals = 40;
constexpr int kEventsPerEnvelopeMax = 3;
/// The actor spends a write quota only if it is this low, because spending a full one takes too long for a test.
constexpr std::int64_t kSpendableBytesMax = 10'000;
constexpr int kSpendingEnvelopesMax = 60;

std::string any_victim(RandomSource& random) {
  return random.pick<std::string>({"BW", "NA"});
}

/// Returns the value of the message's text field `name`, or "" if it has no such field.
std::string text_field(const google::protobuf::Message& message, const std::string& name) {
  const auto* field = message.GetDescriptor()->FindFieldByName(name);
  return field == nullptr ? "" : message.GetReflection()->GetString(message, field);
}

}  // namespace

Actor::Actor(const World& world, RandomSource& random, ActorLinks links, std::vector<std::string> guessed_ids)
    : world_(world), random_(random), links_(std::move(links)), guessed_ids_(std::move(guessed_ids)) {
  for (const v1::KeyRecord& key : all_records<v1::KeyRecord>(world)) {
    public_keys_.push_back(to_hex(key.public_key()));
    if (!key.next_digest().empty()) digests_.push_back(to_hex(key.next_digest()));
  }
}

void Actor::obtain(const Signer& key) {
  secrets_.push_back(key.key);
  keys_.push_back(key);
  preferred_ = key;
  refusals_in_a_row_ = 0;
}

void Actor::read(const Signer& signer, const v1::Event& event) {
  const auto content = must(open_event(event));
  for (const NewKey& key : new_keys_in(*content->message, world_chain_id().view(), signer.party)) {
    public_keys_.push_back(to_hex(key.public_key));
    if (const auto proof = Signature::from_bytes(key.proof)) proofs_[key.public_key] = *proof;
  }
  for (const char* name : {"next_digest", "next_root_digest"})
    if (const std::string digest = text_field(*content->message, name); !digest.empty())
      digests_.push_back(to_hex(digest));
  const std::string id = text_field(*content->message, "id");
  if (const auto* admission = message_as<v1::ParticipantAdmit>(*content)) applicants_.push_back(admission->code());
  if (message_as<v1::MeasureImpose>(*content) != nullptr) ids_.push_back(id);
  if (message_as<v1::MeetingConvene>(*content) != nullptr) meetings_.push_back(id);
  if (content->kind->name.starts_with("review.") && !id.empty()) reviews_.push_back(id);
  const auto* motion = message_as<v1::MotionOpen>(*content);
  if (motion == nullptr) return;
  motions_.push_back(id);
  v1::Event proposal;
  if (motion->event().empty() || !proposal.ParseFromString(motion->event())) return;
  ids_.push_back("DECIDED-" + id);
  proposals_.push_back(proposal);
  read(signer, proposal);
}

const SecretKey& Actor::new_secret() {
  secrets_.push_back(&key_named("hostile/" + std::to_string(secrets_.size())));
  return *secrets_.back();
}

std::string Actor::own_id() {
  return "X-" + std::to_string(++serial_);
}

std::string Actor::any_id() {
  if (random_.one_in(3)) return own_id();
  return random_.one_in(2) ? random_.pick(guessed_ids_) : random_.pick_recent(ids_);
}

std::string Actor::any_public_key() {
  return random_.one_in(2) ? new_secret().public_key().hex() : random_.pick_recent(public_keys_);
}

std::string Actor::any_digest() {
  return random_.one_in(2) ? recovery_digest(new_secret()) : random_.pick_recent(digests_);
}

// For another party's key, the actor can only replay a proof or leave it out.
v1::Event Actor::prove(const v1::Event& event, const std::string& party) {
  return with_proofs(world_, event, party, [this](const NewKey& key) -> std::optional<Signature> {
    if (auto own = sign_claim(key, secrets_)) return own;
    const auto seen = proofs_.find(key.public_key);
    if (seen == proofs_.end() || random_.one_in(3)) return std::nullopt;
    return seen->second;
  });
}

void Actor::keep_new_keys(const Signer& signer, const v1::Event& event) {
  const auto content = must(open_event(event));
  std::string party = signer.party;
  if (const auto* applicant = message_as<v1::RollApply>(*content)) party = applicant->code();
  if (const auto* assignment = message_as<v1::KeyAssign>(*content)) party = assignment->party();
  if (message_as<v1::KeyReplace>(*content) != nullptr) preferred_ = signer;
  const std::vector<NewKey> added = new_keys_in(*content->message, world_chain_id().view(), signer.party);
  const std::string digest = to_hex(text_field(*content->message, "next_digest"));
  if (added.empty() && digest.empty()) return;
  for (const SecretKey* secret : secrets_) {
    const bool is_added = !added.empty() && added.front().public_key == secret->public_key().view();
    if (is_added || (!digest.empty() && digest == recovery_digest(*secret))) keys_.push_back({party, secret});
  }
}

bool Actor::send(const Signer& signer, const std::vector<v1::Event>& events) {
  ++refusals_in_a_row_;
  if (!links_.submit(signer, events)) return false;
  refusals_in_a_row_ = 0;
  for (const v1::Event& event : events) keep_new_keys(signer, event);
  return true;
}

v1::Event Actor::registration(const std::string& public_key) {
  const auto kind = random_.pick<std::string>({"body", "trader", "trader", "delegate", "administrator"});
  const auto holder = random_.pick<std::string>({default_trader(kActorParty), "X-HOLDER", "LR-AUTHORITY"});
  return event_from({{"action", "key.register"},
                     {"public_key", public_key},
                     {"kind", kind},
                     {"holder", holder},
                     {"importing", kind == "body"},
                     {"to", "2099-01-01T00:00:00Z"}});
}

v1::Event Actor::application(const std::string& public_key) {
  return event_from({{"action", "roll.apply"},
                     {"code", random_.one_in(4) ? random_.pick(applicants_) : applicants_.back()},
                     {"name", "Applicant"},
                     {"authorities", "none"},
                     {"root_key", public_key}});
}

v1::Event Actor::convocation(const std::string& id) {
  const std::int64_t notice_ms = random_.one_in(2) ? 14 * kDayMs : 0;
  const std::int64_t length_ms = (random_.one_in(2) ? 7 : 3650) * kDayMs;
  return event_from({{"action", "meeting.convene"},
                     {"id", id},
                     {"kind", "plenary"},
                     {"place", "Dubai"},
                     {"begins", time_in(world_, notice_ms)},
                     {"ends", time_in(world_, notice_ms + length_ms)}});
}

v1::Event Actor::key_event() {
  switch (random_.below(8)) {
    case 0:
      return event_from({{"action", "key.seal"}, {"next_digest", any_digest()}});
    case 1:
      return event_from({{"action", "key.replace"}, {"next_digest", any_digest()}});
    case 2:
    case 3:
      return event_from({{"action", "key.revoke"}, {"public_key", random_.pick_recent(public_keys_)}});
    case 4:
      if (random_.one_in(2))
        return event_from({{"action", "key.approve"}, {"public_key", random_.pick_recent(public_keys_)}});
      return event_from({{"action", "node.register"}, {"public_key", any_public_key()}});
    default:
      return registration(any_public_key());
  }
}

v1::Event Actor::membership_event(const std::string& party) {
  switch (random_.below(8)) {
    case 0:
      // A participant that withdraws soon loses most of its powers, so it does that rarely.
      if (random_.one_in(4)) return withdraw();
      return event_from({{"action", "measure.lift"}, {"id", random_.pick_recent(ids_)}, {"decision", "none"}});
    case 1:
      return event_from({{"action", "participant.merge"}, {"code", any_victim(random_)}, {"into", party}});
    case 2:
      return event_from(
          {{"action", "prefix.register"}, {"prefix", random_.pick_recent(applicants_)}, {"participant", party}});
    case 3:
    case 4:
    case 5:
      return application(any_public_key());
    case 6:
      return convocation(any_id());
    default:
      // A participant can suspend itself only once, so the actor often saves that for an id that a motion needs.
      if (random_.one_in(2)) return review_event();
      return impose(any_id(), party, v1::MEASURE_KIND_SELF_SUSPENSION, party);
  }
}

v1::Event Actor::hostile_proposal(const std::string& motion) {
  const std::string victim = any_victim(random_);
  if (random_.one_in(5))
    return with(impose(own_id(), victim, v1::MEASURE_KIND_EMBARGO_ORIGIN, "PLENARY"),
                {{"motion", motion}, {"resolution", "S/RES/1"}});
  if (random_.one_in(2)) {
    const auto kind = random_.one_in(2) ? v1::MEASURE_KIND_REMOVAL : v1::MEASURE_KIND_SUSPENSION;
    return with(impose(own_id(), victim, kind, "PLENARY"), {{"motion", motion}});
  }
  return prove(event_from({{"action", "key.assign"},
                           {"party", victim},
                           {"replaces", root(victim).public_key().hex()},
                           {"public_key", new_secret().public_key().hex()},
                           {"motion", motion}}),
               victim);
}

v1::Event Actor::motion_event() {
  const std::string motion = random_.one_in(4) ? random_.pick(motions_) : motions_.back();
  switch (random_.below(8)) {
    case 0:
      return event_from({{"action", "motion.object"}, {"id", motion}, {"cause", "no"}});
    case 1:
      return event_from({{"action", "motion.withdraw_objection"}, {"id", motion}});
    case 2:
    case 3:
      return event_from({{"action", "motion.close"},
                         {"id", motion},
                         {"result", random_.pick<std::string>({"adopted", "blocked", "lapsed", "withdrawn"})}});
    case 4:
      return event_from({{"action", "meeting.sign_in"}, {"id", meetings_.back()}});
    case 5:
      return event_from({{"action", "motion.open"},
                         {"id", any_id()},
                         {"subject", "a text"},
                         {"closes", time_in(world_, 10 * kDayMs)}});
    default:
      return proposals_.empty() || random_.one_in(3) ? hostile_proposal(motion) : random_.pick_recent(proposals_);
  }
}

v1::Event Actor::review_event() {
  const bool guesses_id = random_.one_in(2);
  const int round = guesses_id ? 1 : random_.pick<int>({1, 2, 9});
  std::string id = random_.one_in(4) ? random_.pick_recent(reviews_) : own_id();
  if (guesses_id) id = random_.pick(guessed_ids_);
  switch (random_.below(4)) {
    case 0:
      return event_from({{"action", "review.open_round"}, {"round", round}});
    case 1:
      return event_from({{"action", "review.confirm"}, {"id", random_.pick_recent(reviews_)}});
    case 2:
      return event_from({{"action", "review.invite"},
                         {"id", id},
                         {"round", round},
                         {"from_date", format_date(world_.today() + 1)},
                         {"to_date", format_date(world_.today() + 2)}});
    default:
      return event_from({{"action", "review.record"},
                         {"id", id},
                         {"round", round},
                         {"from_date", "2005-01-01"},
                         {"to_date", "2005-01-05"},
                         {"leader", random_.pick<std::string>({"BW", "US"})}});
  }
}

v1::Event Actor::certificate_event() {
  switch (random_.below(4)) {
    case 0:
      return event_from({{"action", "cert.close_incident"}, {"number", kNumber}, {"text", "no"}});
    case 1:
      return random_.pick<v1::Event>({lost(kNumber), seize(kNumber), incident(kNumber)});
    default:
      return event_from({{"action", "cert.second_paper"}, {"number", kNumber}, {"found", "a rumour"}});
  }
}

v1::Event Actor::stock_event(const std::string& party) {
  const std::vector<v1::LotRecord> lots = world_.state().lots();
  const std::string name = lots.empty() ? random_.pick(guessed_ids_) : random_.pick(lots).lot();
  if (random_.one_in(3)) return undo_write_off(name);
  if (random_.one_in(2)) return event_from(stock_addition(motions_.back(), name, party));
  return make_event(polishing(world_, random_.one_in(2) ? name : ledger::concat({party, "-", own_id()}), {{name, 1}}));
}

v1::Event Actor::office_key_event(const std::string& party) {
  if (random_.one_in(3))
    return with(registration(new_secret().public_key().hex()), {{"kind", "body"}, {"importing", true}});
  std::vector<v1::KeyRecord> keys = all_records<v1::KeyRecord>(world_);
  std::erase_if(keys, [&](const v1::KeyRecord& key) { return key.party() != party; });
  return event_from({{"action", random_.one_in(3) ? "key.approve" : "key.revoke"},
                     {"public_key", to_hex(random_.pick(keys).public_key())}});
}

// Tries to take something that the newest motion needs: a key, a recovery key, an applicant's code or an id.
v1::Event Actor::preempting_event(const std::string& party) {
  const auto proposal = must(open_event(proposals_.back()));
  const std::vector<NewKey> keys = new_keys_in(*proposal->message, world_chain_id().view(), party);
  if (const std::string id = text_field(*proposal->message, "id"); !id.empty())
    return impose(random_.one_in(4) ? random_.pick_recent(ids_) : id, party, v1::MEASURE_KIND_SELF_SUSPENSION, party);
  if (keys.empty()) return motion_event();
  const std::string key = to_hex(random_.pick(keys).public_key);
  switch (random_.below(6)) {
    case 0:
      return registration(key);
    case 1:
      return event_from({{"action", "node.register"}, {"public_key", key}});
    case 2:
      return event_from({{"action", "key.seal"}, {"next_digest", digests_.back()}});
    case 3:
      return event_from({{"action", "key.revoke"}, {"public_key", key}});
    default:
      return application(random_.one_in(2) ? key : new_secret().public_key().hex());
  }
}

v1::Event Actor::restrained_event(const std::string& party) {
  if (random_.one_in(2)) return prove(registration(new_secret().public_key().hex()), party);
  if (random_.one_in(2)) return convocation(own_id());
  return event_from({{"action", "motion.support"}, {"id", motions_.back()}});
}

v1::Event Actor::any_event(const Signer& signer) {
  const std::string& party = signer.party;
  const v1::KeyKind kind = record_or_empty<v1::KeyRecord>(world_, signer.public_key().hex()).kind();
  if (kind == v1::KEY_KIND_ADMINISTRATOR && random_.one_in(2)) return prove(office_key_event(party), party);
  if (random_.one_in(kind == v1::KEY_KIND_BODY ? 6 : 30)) return stock_event(party);
  if (!proposals_.empty() && random_.one_in(6)) return prove(preempting_event(party), party);
  switch (random_.below(8)) {
    case 0:
    case 1:
      return prove(key_event(), party);
    case 2:
    case 3:
      return prove(membership_event(party), party);
    case 4:
    case 5:
      return motion_event();
    case 6:
      return review_event();
    default:
      return certificate_event();
  }
}

// Tries to have a meeting adopt a motion against another party in a few minutes. Random single events would almost
// never form this sequence.
void Actor::rush_motion(const Signer& signer) {
  constexpr std::int64_t kOpenMs = 10 * kOneMinuteMs;
  send(signer, {convocation(own_id())});
  const std::string meeting = meetings_.back();
  send(signer, {event_from({{"action", "meeting.sign_in"}, {"id", meeting}})});
  links_.gather_bare_majority(meeting);
  const std::string motion = own_id();
  const v1::Event proposal = hostile_proposal(motion);
  const std::int64_t open_ms = random_.one_in(3) ? 10 * kDayMs : kOpenMs;
  if (!send(signer, {motion_for(motion, proposal, TimeMs{world_.now().value + open_ms},
                                random_.one_in(4) ? std::string() : meeting),
                     event_from({{"action", "motion.support"}, {"id", motion}})}))
    return;
  links_.win_minority(motion);
  links_.wait(kOpenMs);
  send(signer, {event_from({{"action", "motion.close"}, {"id", motion}, {"result", "adopted"}}), proposal});
}

void Actor::spend_quota(const Signer& signer) {
  const auto balance = record_or_empty<v1::BalanceRecord>(world_, signer.party);
  if (balance.at_ms() == 0 || balance.bytes() > kSpendableBytesMax) return;
  for (const std::size_t bytes : {std::size_t{200}, std::size_t{1}}) {
    const v1::Event note =
        event_from({{"action", "cert.note"}, {"number", kNumber}, {"text", std::string(bytes, 'x')}});
    for (int count = 0; count < kSpendingEnvelopesMax; ++count)
      if (!send(signer, {note})) break;
  }
}

void Actor::take_turn(bool is_restrained) {
  if (keys_.empty()) return;
  const int envelopes_max = refusals_in_a_row_ < kDiscouragingRefusals ? kEnvelopesPerTurnMax : 1;
  for (int envelopes = random_.below(envelopes_max + 1); envelopes > 0; --envelopes) {
    const Signer signer = random_.one_in(3) ? random_.pick_recent(keys_) : preferred_;
    if (is_restrained) {
      send(signer, {restrained_event(signer.party)});
    } else if (random_.one_in(20)) {
      rush_motion(signer);
    } else if (random_.one_in(12)) {
      spend_quota(signer);
    } else {
      std::vector<v1::Event> events{any_event(signer)};
      while (std::ssize(events) < kEventsPerEnvelopeMax && random_.one_in(5)) events.push_back(any_event(signer));
      send(signer, events);
    }
  }
}

}  // namespace kimberlite::test

#include "node/office/activity/outside_steps.h"

#include <boost/json.hpp>
#include <optional>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/encoding.h"
#include "proto/log/block.h"
#include "proto/messages/event.h"

namespace kimberlite::office {
namespace {

std::optional<Activity> activity_of_event(const v1::Event& event) {
  const auto content = open_event(event);
  if (!content) return std::nullopt;
  if (const auto* added = dynamic_cast<const v1::KeyRegister*>(content->message))
    return Activity{.action = "key.register", .subject = to_hex(added->public_key())};
  if (const auto* approved = dynamic_cast<const v1::KeyApprove*>(content->message))
    return Activity{.action = "key.approve", .subject = to_hex(approved->public_key())};
  if (const auto* revoked = dynamic_cast<const v1::KeyRevoke*>(content->message))
    return Activity{.action = "key.revoke", .subject = to_hex(revoked->public_key())};
  // It ends the keys of all administrators.
  if (event_name(event) == "key.replace") return Activity{.action = "key.replace"};
  const auto* issued = dynamic_cast<const v1::CertificateIssue*>(content->message);
  if (issued == nullptr || issued->private_digest().empty()) return std::nullopt;
  return Activity{.action = "certificate.issue", .subject = issued->number()};
}

/// The key's record is the present one, so these states rely only on what later events leave in it.
void add_key_states(const v1::KeyRecord& key, Activity& activity) {
  if (activity.action == "key.register") {
    const bool needed_approval = key.awaits_approval() || !key.approved_by().empty();
    activity.after = {{"state", needed_approval ? "needs_second_approval" : "active"}, {"holder", key.holder()}};
    return;
  }
  const bool is_approval = activity.action == "key.approve";
  activity.before["state"] = is_approval || key.awaits_approval() ? "needs_second_approval" : "active";
  activity.after["state"] = is_approval ? "active" : "removed";
}

/// Returns false for a certificate that came from no application, which only the ledger records.
Result<bool> log_signature(Session& session, OutsideStep step) {
  Activity& activity = step.activity;
  if (activity.action == "certificate.issue") {
    TRY_ASSIGN(const auto id,
               session.store.number("SELECT id FROM applications WHERE number = ? AND +state = 'approved'",
                                    {activity.subject}));
    if (id == 0) return false;
    activity.after["application"] = id;
  } else if (const auto key = find_key(session, activity.subject)) {
    add_key_states(*key, activity);
  }
  TRY(log_outside_step(session, std::move(step)));
  return true;
}

}  // namespace

User user_of_key(const v1::KeyRecord& key) {
  const std::string public_key = to_hex(key.public_key());
  if (key.kind() == v1::KEY_KIND_TRADER) return {User::Role::kTrader, key.holder(), public_key};
  if (key.kind() == v1::KEY_KIND_BODY) return {User::Role::kOfficer, key.holder(), public_key};
  if (key.kind() == v1::KEY_KIND_ADMINISTRATOR) return {User::Role::kAdministrator, key.holder(), public_key};
  if (key.kind() == v1::KEY_KIND_ROOT) return {User::Role::kOfficer, key.party(), public_key, true};
  return {User::Role::kAnonymous, key.holder(), public_key};
}

Result<void> log_outside_step(Session& session, OutsideStep step) {
  Activity& activity = step.activity;
  const auto signer = find_key(session, step.public_key);
  const User user = signer ? user_of_key(*signer) : User{.public_key = step.public_key};
  if (user.is_trader()) {
    activity.trader = user.code;
  } else if (const auto key = find_key(session, activity.subject)) {
    if (key->kind() == v1::KEY_KIND_TRADER && key->party() == session.participant) activity.trader = key->holder();
    TRY_ASSIGN(activity.person,
               session.store.number("SELECT person FROM person_keys WHERE public_key = ?", {activity.subject}));
  } else if (const auto certificate = find_certificate(session, activity.subject)) {
    if (certificate->importer() == session.participant) activity.trader = certificate->importer_trader();
    if (certificate->exporter() == session.participant) activity.trader = certificate->exporter_trader();
  }
  TRY(log_activity(session.store, user, step.at, activity));
  return {};
}

std::vector<OutsideStep> signatures_in_leaf(std::string_view participant, std::uint64_t index, std::string_view leaf) {
  v1::SignedEnvelope signed_envelope;
  v1::Envelope envelope;
  const auto accepted = decode_accepted_leaf(leaf);
  if (!accepted || !signed_envelope.ParseFromString(*accepted) ||
      !envelope.ParseFromString(signed_envelope.payload()) || envelope.participant() != participant)
    return {};
  std::vector<OutsideStep> steps;
  for (const v1::Event& event : envelope.events())
    if (auto activity = activity_of_event(event))
      steps.push_back({to_hex(signed_envelope.public_key()), {}, *std::move(activity), index});
  return steps;
}

Result<std::uint64_t> first_unlogged_leaf(Store& store) {
  TRY_ASSIGN(const auto leaf, store.number("SELECT next_leaf FROM activity_cursor"));
  return static_cast<std::uint64_t>(leaf);
}

Result<void> log_signatures(Session& session, std::span<const OutsideStep> signatures, std::uint64_t end) {
  TRY_ASSIGN(const auto first, first_unlogged_leaf(session.store));
  bool must_mark = end >= first + kUnmarkedLeavesMax;
  for (const OutsideStep& step : signatures) {
    if (step.leaf < first) continue;
    TRY_ASSIGN(const bool is_logged, log_signature(session, step));
    must_mark = must_mark || is_logged;
  }
  if (!must_mark) return {};
  return session.store.execute("REPLACE INTO activity_cursor VALUES (1, ?)", {static_cast<std::int64_t>(end)});
}

}  // namespace kimberlite::office

#include "node/access/read_access.h"

#include <algorithm>

#include "kimberlite/v1/roll.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/signing_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"

namespace kimberlite::access {
namespace {

std::unexpected<Error> refuse(const Explanation& why) {
  return fail(Reason::PASS_REFUSED, "pass", why);
}

/// Returns the value of Reader::ledger_time.
TimeMs time_for_proven_totals(const AccessContext& context) {
  const ledger::Transaction records(context.state);
  const auto network = records.find<v1::NetworkRecord>();
  if (!network || !ledger::has_confidential_values(*network)) return {};
  return ledger::current_time(records, *network, context.block_time);
}

/// Returns whether a former participant applied again with this key after it left.
bool has_reapplied(const ledger::Transaction& state, const v1::KeyRecord& key) {
  const auto participant = state.find<v1::ParticipantRecord>(key.party());
  const auto application = state.find<v1::ApplicationRecord>(key.party());
  return participant && application && application->received_ms() >= participant->withdrawn_ms() &&
         application->root_key() == key.public_key();
}

// A registered key does not prove membership: applicants have one, and so do participants that the genesis document
// admits on a later date.
Result<Reader> reader_of(const ledger::Transaction& state, const v1::NetworkRecord& network, const v1::KeyRecord& key,
                         TimeMs time, bool accepts_delegates) {
  const auto participant = state.find<v1::ParticipantRecord>(key.party());
  const auto observer = state.find<v1::ObserverRecord>(key.party());
  if (participant && ledger::is_leaver(*participant) && key.kind() == v1::KEY_KIND_ROOT)
    return Reader{.scope = AccessScope::kOwnKeys, .participant = key.party(), .is_leaver = true};
  const bool left = (participant && participant->withdrawn_ms() != 0 && participant->withdrawn_ms() <= time.value) ||
                    (observer && observer->left_ms() != 0);
  if (left && !has_reapplied(state, key))
    return refuse({key.party() + " has left the Kimberley Process, so its keys no longer give read access",
                   "Use the key of a current participant, observer or trader."});
  const bool is_participant = ledger::is_member_at(state, key.party(), time);
  if (accepts_delegates && is_participant && key.kind() == v1::KEY_KIND_DELEGATE)
    return Reader{.role = KeyRole::kDelegate};
  switch (key.kind()) {
    case v1::KEY_KIND_ROOT:
    case v1::KEY_KIND_BODY:
    case v1::KEY_KIND_NODE:
      if (is_participant) return Reader{.scope = AccessScope::kEverything, .role = KeyRole::kGovernment};
      return Reader{.scope = AccessScope::kOwnApplication, .participant = key.party(), .role = KeyRole::kApplicant};
    case v1::KEY_KIND_TRADER:
      return Reader{AccessScope::kOwnParcels, key.party(), key.holder()};
    case v1::KEY_KIND_ADMINISTRATOR:
      return Reader{AccessScope::kOwnKeys, key.party()};
    case v1::KEY_KIND_OBSERVER:
      if (!ledger::has_confidential_values(network))
        return Reader{.scope = AccessScope::kWithoutDollars, .participant = key.party(), .role = KeyRole::kObserver};
      return Reader{.scope = AccessScope::kEverything,
                    .participant = key.party(),
                    .is_observer = true,
                    .role = KeyRole::kObserver};
    default:
      return refuse({"this key of " + key.party() + " does not give read access",
                     "Use a root, office, node, observer or trader key."});
  }
}

}  // namespace

Result<Reader> holder_of_key(const PublicKey& key, std::string_view party, const StateReader& state, TimeMs block_time,
                             bool accepts_delegates) {
  const ledger::Transaction records(state);
  const v1::NetworkRecord network = ledger::load_network(records);
  const TimeMs time = ledger::current_time(records, network, block_time);
  const auto record = ledger::key_in_force(records, key, party, time, network.rules().number());
  if (!record && record.error().reason == Reason::NOT_CONNECTED)
    return refuse({record.error().message.cause(), "Only its root key can still read (--read-as CODE)."});
  auto reader = record ? reader_of(records, network, *record, time, accepts_delegates) : refuse(record.error().message);
  if (!reader) return reader;
  reader->key = key;
  reader->party = party;
  return reader;
}

bool is_member(std::string_view party, const StateReader& state, TimeMs block_time) {
  const ledger::Transaction records(state);
  return ledger::is_member_at(records, party, ledger::current_time(records, ledger::load_network(records), block_time));
}

// Caches verified tokens, because event streams and the web console send the same token many times.
Result<AccessToken> ReadAccess::verify_token(const std::string& text) const {
  {
    const std::lock_guard lock(mutex_);
    if (const auto known = verified_.find(text); known != verified_.end()) return known->second;
  }
  auto token = open_access_token(text, rules_.chain_id);
  if (!token) return refuse(token.error().message);
  const std::lock_guard lock(mutex_);
  if (verified_.size() >= kVerifiedTokensMax) verified_.clear();
  verified_.emplace(text, *token);
  return token;
}

Result<Reader> ReadAccess::token_holder(const Caller& caller, const AccessContext& context) const {
  TRY_ASSIGN(const auto token, verify_token(caller.access_token));
  if (token.node != rules_.node)
    return refuse("the access token is for the node of " + token.node + ", but this node belongs to " + rules_.node);
  if (token.until <= context.now)
    return refuse("the access token expired at " + format_time(token.until) + ", and this node's clock shows " +
                  format_time(context.now));
  if (token.until.value > context.now.value + kAccessTokenLifetimeMs + kClockSkewMs)
    return refuse(
        {"the access token is valid until " + format_time(token.until) + ", but its lifetime may be at most 15 minutes",
         "Check the clock of the machine that signed the token."});
  auto reader = holder_of_key(token.key, token.party, context.state, context.block_time, caller.accepts_delegates);
  if (!reader) return reader;
  reader->expires_at = token.until;
  if (token.party != rules_.node || reader->is_observer) return reader;
  // The node's copy of the ledger and its office records stay with a government that has returned to paper.
  if (reader->is_leaver) {
    reader->scope = AccessScope::kEverything;
    reader->role = KeyRole::kGovernment;
  }
  reader->is_local = reader->scope == AccessScope::kEverything || reader->scope == AccessScope::kOwnApplication;
  reader->is_local_trader = reader->scope == AccessScope::kOwnParcels;
  return reader;
}

void ReadAccess::set_readers(std::vector<ReaderAddresses> readers) {
  const std::lock_guard lock(mutex_);
  rules_.readers = std::move(readers);
}

Reader ReadAccess::anonymous_reader(const Caller& caller, const AccessContext& context) const {
  std::unique_lock lock(mutex_);
  const bool reads = std::ranges::any_of(rules_.readers, [&](const ReaderAddresses& readers) {
    return readers.contains(caller.address) && (!caller.forwarded || readers.trusts_proxies());
  });
  lock.unlock();
  if (!reads) return {};
  const bool by_own_name = caller.host.empty() || rules_.names.contains(caller.host, context.state, rules_.node);
  if (!by_own_name) return Reader{.unrecognized_host = caller.host};
  const bool is_here = !caller.forwarded && ReaderAddresses::local_programs().contains(caller.address);
  return Reader{.scope = AccessScope::kEverything, .is_local = is_here, .is_relayed = caller.may_be_relayed};
}

Result<Reader> ReadAccess::authenticate(const Caller& caller, const AccessContext& context) const {
  // An invalid token is rejected even if the caller would have been allowed to read without a token.
  Result<Reader> reader =
      caller.access_token.empty() ? anonymous_reader(caller, context) : token_holder(caller, context);
  if (reader && reader->scope != AccessScope::kEverything) reader->ledger_time = time_for_proven_totals(context);
  if (!reader || !rules_.is_public) return reader;
  reader->scope = AccessScope::kEverything;
  reader->expires_at = {};
  return reader;
}

}  // namespace kimberlite::access

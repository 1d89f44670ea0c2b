#include "node/ledger/lookups/participants.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "kimberlite/v1/roll.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

namespace {

bool was_member(const v1::ParticipantRecord& participant, TimeMs time) {
  if (participant.admitted_ms() <= time.value)
    return participant.withdrawn_ms() == 0 || time.value < participant.withdrawn_ms();
  return std::ranges::any_of(participant.past(), [time](const v1::RollPeriod& period) {
    return period.from_ms() <= time.value && time.value < period.to_ms();
  });
}

bool is_connected_member_at(const v1::ParticipantRecord& participant, TimeMs now) {
  return was_member(participant, now) && !participant.unconnected();
}

}  // namespace

bool is_member_at(const Transaction& transaction, std::string_view code, TimeMs time) {
  const auto participant = transaction.find<v1::ParticipantRecord>(code);
  return participant && was_member(*participant, time);
}

bool is_unconnected(const Context& context, std::string_view code) {
  if (!context.has(RulesFeature::kUnconnectedParticipants)) return false;
  const auto participant = context.transaction.find<v1::ParticipantRecord>(code);
  return participant && participant->unconnected();
}

Result<void> require_connected(const Context& context, std::string_view code, std::string_view field) {
  if (!is_unconnected(context, code)) return {};
  return fail(Reason::NOT_CONNECTED, std::string(field),
              concat({code, " is not connected to this ledger, so it cannot sign, respond or hold a role"}));
}

bool is_member(const Context& context, std::string_view code) {
  return is_member_at(context.transaction, code, context.now);
}

bool is_connected_member(const Context& context, std::string_view code) {
  const auto participant = context.transaction.find<v1::ParticipantRecord>(code);
  return participant && is_connected_member_at(*participant, context.now);
}

// The state has no list of members, so this tries every two-letter code.
std::vector<v1::ParticipantRecord> all_participants(const Context& context) {
  std::vector<v1::ParticipantRecord> participants;
  for (char first = 'A'; first <= 'Z'; ++first)
    for (char second = 'A'; second <= 'Z'; ++second)
      if (auto participant = context.transaction.find<v1::ParticipantRecord>(std::string{first, second}))
        participants.push_back(*std::move(participant));
  return participants;
}

int member_count(const Context& context) {
  return static_cast<int>(std::ranges::count_if(all_participants(context), [&](const v1::ParticipantRecord& one) {
    return is_connected_member_at(one, context.now);
  }));
}

Result<void> require_member(const Context& context) {
  const std::string& party = context.signer.party();
  if (is_member(context, party)) return {};
  return fail(Reason::NOT_A_PARTICIPANT, "", concat({party, " is not currently a participant"}));
}

Result<void> require_participant(const Context& context) {
  TRY(require_member(context));
  return context.delegate_acts_as_root ? Result<void>() : require_root(context.signer);
}

Result<void> require_representative(const Context& context) {
  if (context.signer.kind() == v1::KEY_KIND_DELEGATE && is_member(context, context.signer.party())) return {};
  return require_participant(context);
}

bool signed_by_representative_of(const Context& context, std::string_view participant) {
  const bool is_representative = is_root_key(context.signer) || context.signer.kind() == v1::KEY_KIND_DELEGATE;
  return is_representative && context.signer.party() == participant;
}

TimeMs joined_ledger_at(const Context& context, std::string_view participant) {
  const v1::NetworkRecord& network = context.network;
  // Networks that started under old rules versions have no start time, so use the block time of the latest rules
  // upgrade. A replay network runs on simulated time, to which block times cannot be compared, so use 0 there.
  const std::int64_t noted_ms = network.clock() == v1::CLOCK_REPLAY ? 0 : network.rules().block_ms();
  const std::int64_t began_ms = network.began_ms() != 0 ? network.began_ms() : noted_ms;
  const auto record = context.transaction.find<v1::ParticipantRecord>(participant);
  return TimeMs{record ? std::max({began_ms, record->admitted_ms(), record->connected_ms()})
                       : std::max<std::int64_t>(began_ms, 0)};
}

bool signed_by_root_or_observer(const Context& context) {
  return is_root_key(context.signer) || context.signer.kind() == v1::KEY_KIND_OBSERVER;
}

std::string acting_participant(const Context& context, std::string_view code) {
  std::string current(code);
  if (!context.has(RulesFeature::kMergers)) return current;
  // The loop ends, because a participant can only merge into a current member, so the chain has no cycle.
  for (;;) {
    const auto participant = context.transaction.find<v1::ParticipantRecord>(current);
    if (!participant || participant->successor().empty()) return current;
    current = participant->successor();
  }
}

bool acts_for(const Context& context, std::string_view party, std::string_view participant) {
  return party == participant || party == acting_participant(context, participant);
}

v1::ReceiptPolicy receipt_policy(const Transaction& transaction, std::string_view importer, TimeMs now) {
  v1::ReceiptPolicy policy = v1::RECEIPT_POLICY_IMPORTER_THEN_AUTHORITY;
  const auto participant = transaction.find<v1::ParticipantRecord>(importer);
  if (!participant) return policy;
  std::int64_t newest_ms = std::numeric_limits<std::int64_t>::min();
  for (const v1::DatedReceiptPolicy& dated : participant->receipt_policies()) {
    if (dated.from_ms() > now.value || dated.from_ms() < newest_ms) continue;
    newest_ms = dated.from_ms();
    policy = dated.policy();
  }
  return policy;
}

bool applied_with_key(const Context& context, const std::string& code) {
  const auto record = context.transaction.find<v1::ApplicationRecord>(code);
  if (!record || record->root_key().empty()) return false;
  return !context.has(RulesFeature::kEveryKeyProvesPossession) ||
         context.transaction.contains(signing_key_key(record->root_key()));
}

}  // namespace kimberlite::ledger

#include "node/ledger/membership/paper_return.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/membership/admission.h"
#include "node/ledger/membership/candidates.h"
#include "node/ledger/membership/registry_updates.h"
#include "node/ledger/membership/removal.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

constexpr std::array<std::string_view, 3> kEventsThatProtectKeys{"key.replace", "key.revoke", "key.seal"};
constexpr std::array<std::string_view, 4> kEventsThatManageValidator{"node.register", "node.ready", "node.retire",
                                                                     "node.set_address"};

Result<void> check_leaver(const Context& context, const v1::ParticipantAddUnconnected& event,
                          const v1::ParticipantRecord& leaver) {
  const std::string& code = leaver.code();
  const std::string& prefix = event.participants(0).prefix();
  if (!event.territories().empty() || (!prefix.empty() && last_prefix_holder(context, prefix).participant() != code))
    return fail(Reason::ALREADY_CONNECTED, event.territories().empty() ? "participants[0].prefix" : "territories",
                concat({code, " uses this ledger, and keeps its prefixes and territories when it returns to paper"}),
                "Omit this field. A later motion can list it again with a further prefix or territory.");
  const bool is_removed_since =
      leaver.left_by() == v1::ROLL_EXIT_REMOVAL && leaver.withdrawn_ms() > context.decision->opened.value;
  if (is_removed_since || !leaver.successor().empty())
    return fail(Reason::NOT_A_PARTICIPANT, "participants[0].code",
                is_removed_since ? concat({code, " was removed from the scheme after this motion was opened"})
                                 : concat({code, " has merged into ", leaver.successor()}),
                "Check the code. To make it a participant again, open a motion that admits it.");
  if (is_member(context, code) && member_count(context) == 1)
    return fail(Reason::WRONG_STATE, "participants[0].code",
                concat({code, " is the last connected participant, so nobody could decide anything after it left"}),
                "To end the network, keep a backup and stop the nodes.");
  return {};
}

/// A founder counts as connected from the start, even if a motion is opened at that very time.
bool was_connected_at_opening(const Context& context, const v1::ParticipantRecord& participant) {
  const std::int64_t since_ms = std::max(participant.admitted_ms(), participant.connected_ms());
  return since_ms < context.decision->opened.value || since_ms <= context.network.began_ms();
}

/// Makes a former member a member again, and cancels a pending withdrawal.
void keep_in_scheme(Context& context, v1::ParticipantRecord& leaver, const std::string& decision) {
  if (leaver.withdrawn_ms() == 0) return;
  if (leaver.withdrawn_ms() > context.now.value) {
    leaver.set_decision(leaver.previous_decision());
  } else {
    continue_membership(leaver, v1::ParticipantRecord(leaver));
    leaver.set_admitted_ms(context.now.value);
    leaver.set_decision(decision);
    end_removal(context, leaver.code(), decision);
  }
  leaver.clear_withdrawn_ms();
  leaver.clear_left_by();
  leaver.clear_previous_decision();
}

void begin_paper_period(const Context& context, v1::ParticipantRecord& leaver) {
  if (leaver.paper_periods().empty() && leaver.connected_ms() != 0)
    leaver.add_paper_periods()->set_to_ms(leaver.connected_ms());
  const bool has_withdrawn = leaver.withdrawn_ms() != 0 && leaver.withdrawn_ms() < context.now.value;
  leaver.add_paper_periods()->set_from_ms(has_withdrawn ? leaver.withdrawn_ms() : context.now.value);
  leaver.set_unconnected(true);
  leaver.clear_connected_ms();
  leaver.set_disconnected_ms(context.now.value);
}

/// Lots and receipts keep the code of a participant that has merged, although its successor holds them.
void close_inherited_stock(Context& context, const std::string& leaver) {
  for (v1::ParticipantRecord& merged : all_participants(context)) {
    if (merged.successor().empty() || acting_participant(context, merged.code()) != leaver) continue;
    merged.set_disconnected_ms(context.now.value);
    context.transaction.store(key_of<v1::ParticipantRecord>(merged.code()), merged);
  }
}

}  // namespace

Result<void> return_to_paper(Context& context, const v1::ParticipantAddUnconnected& event) {
  const std::string& code = event.participants(0).code();
  v1::ParticipantRecord leaver = context.transaction.find<v1::ParticipantRecord>(code).value();
  if (!was_connected_at_opening(context, leaver)) {
    // The motion was about a participant on paper, and gave this one no notice.
    if (context.carries_out_protected_motion()) return {};
    return fail(Reason::ALREADY_CONNECTED, "participants[0].code",
                concat({code, " did not connect before this motion was opened"}), "Open the motion later.");
  }
  TRY(check_leaver(context, event, leaver));
  TRY(claim_territory(context, code, code));
  begin_paper_period(context, leaver);
  keep_in_scheme(context, leaver, event.decision());
  context.transaction.store(key_of<v1::ParticipantRecord>(code), leaver);
  close_inherited_stock(context, code);
  revoke_candidate(context, code);
  remove_departed(context);
  return {};
}

Result<void> check_suspension(const Context& context, const EventContent& event) {
  if (!outlasts_return_to_paper(context.signer) || !is_leaver(context, context.signer.party())) return {};
  const std::string& code = context.signer.party();
  if (std::ranges::count(kEventsThatProtectKeys, event.kind->name) > 0 || is_own_readmission(context, event) ||
      (std::ranges::count(kEventsThatManageValidator, event.kind->name) > 0 && has_validator(context, code)))
    return {};
  Error error = suspension_error(context.transaction.find<v1::ParticipantRecord>(code).value());
  error.field.clear();
  return std::unexpected(error);
}

}  // namespace kimberlite::ledger

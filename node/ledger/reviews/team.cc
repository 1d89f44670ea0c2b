#include <algorithm>
#include <set>
#include <string>
#include <string_view>

#include <absl/strings/str_join.h>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/participant_events.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

/// The number of different observer kinds that a team needs under old rules versions, where the kind is free text.
constexpr std::size_t kKindsNeeded = 2;

/// Adds `party` to `team`. Fails with NOT_ELIGIBLE if it is the reviewed participant, has recused itself, or is already
/// in the team.
Result<void> check_impartial(const v1::ReviewRecord& record, std::set<std::string>& team, const std::string& party,
                             std::string_view field) {
  const auto refuse = [&](std::string_view why, const Remedy& remedy) {
    return fail(Reason::NOT_ELIGIBLE, std::string(field), concat({party, why}), remedy);
  };
  if (party == record.participant()) return refuse(" is the participant under review", "Name another team member.");
  if (std::ranges::contains(record.recused(), party, &v1::Recusal::party))
    return refuse(" left this team because of a conflict of interest", "Name another team member.");
  if (!team.insert(party).second)
    return refuse(" appears twice in the team", "List each member once, and do not repeat the leader.");
  return {};
}

Result<void> check_governments(const Context& context, const v1::ReviewRecord& record, const v1::ReviewTeam& event,
                               std::set<std::string>& team) {
  const auto check = [&](const std::string& code, std::string_view field) -> Result<void> {
    TRY(require_connected(context, code, field));
    if (is_member(context, code)) return check_impartial(record, team, code, field);
    return fail(Reason::NOT_A_PARTICIPANT, std::string(field), concat({code, " is not currently a participant"}),
                "Name a current participant.");
  };
  TRY(check(event.leader(), "leader"));
  for (const std::string& code : event.governments()) TRY(check(code, "governments"));
  return {};
}

Result<void> check_observers(const Context& context, const v1::ReviewRecord& record, const v1::ReviewTeam& event,
                             std::set<std::string>& team) {
  std::set<std::string> kinds;
  for (const std::string& code : event.observers()) {
    const auto observer = context.transaction.find<v1::ObserverRecord>(code);
    if (!observer || observer->left_ms() != 0)
      return fail(Reason::NOT_FOUND, "observers", concat({code, " is not currently an observer"}),
                  "Name a current observer.");
    TRY(check_impartial(record, team, code, "observers"));
    kinds.insert(observer->kind());
  }
  const bool is_mixed = context.has(RulesFeature::kFixedObserverKinds)
                            ? kinds.contains(std::string(kIndustry)) && kinds.contains(std::string(kCivilSociety))
                            : kinds.size() >= kKindsNeeded;
  if (is_mixed) return {};
  return fail(Reason::MISSING_FIELD, "observers",
              concat({"a review team needs observers from both industry and civil society, but the list has ",
                      kinds.empty() ? "no observers" : "only ", absl::StrJoin(kinds, " and ")}),
              "Add an observer of each missing kind.");
}

/// Removes the party from the team. Returns false if it was not in the team.
bool leave_team(v1::ReviewRecord& record, const std::string& party) {
  const auto leave = [&](auto& members) {
    const auto end = std::ranges::remove(members, party).begin();
    const bool was_there = end != members.end();
    members.erase(end, members.end());
    return was_there;
  };
  if (record.leader() != party) return leave(*record.mutable_governments()) || leave(*record.mutable_observers());
  record.clear_leader();
  record.set_state(v1::REVIEW_STATE_INVITED);
  return true;
}

}  // namespace

Result<void> apply(Context& context, const v1::ReviewTeam& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  TRY(require_impartial_chair(context, record.participant()));
  if (record.state() != v1::REVIEW_STATE_TEAM_NAMED) TRY(check_state(record, v1::REVIEW_STATE_INVITED));
  std::set<std::string> team;
  TRY(check_governments(context, record, event, team));
  TRY(check_observers(context, record, event, team));
  record.set_leader(event.leader());
  *record.mutable_governments() = event.governments();
  *record.mutable_observers() = event.observers();
  record.set_state(v1::REVIEW_STATE_TEAM_NAMED);
  store(context, record);
  return {};
}

Result<void> apply(Context& context, const v1::ReviewRecuse& event) {
  TRY_ASSIGN(auto record, find_review(context, event.id()));
  TRY(check_state(record, v1::REVIEW_STATE_TEAM_NAMED));
  if (!signed_by_root_or_observer(context) || !leave_team(record, context.signer.party()))
    return fail(
        Reason::SIGNER_NOT_AUTHORISED, "",
        concat({describe_signer(context.signer), " cannot withdraw a member from the team of the review ", event.id()}),
        "The member that is leaving the team must sign, with its root key or observer key.");
  v1::Recusal& recusal = *record.add_recused();
  recusal.set_party(context.signer.party());
  recusal.set_cause(event.cause());
  store(context, record);
  return {};
}

}  // namespace kimberlite::ledger

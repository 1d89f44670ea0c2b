#include "node/ledger/assistance/assistance.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/entry_limit.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

constexpr int kOffersMax = 40;
constexpr int kMilestonesMax = 100;

Result<v1::NeedRecord> find_need(const Context& context, const std::string& id) {
  if (auto need = context.transaction.find<v1::NeedRecord>(id)) return *std::move(need);
  return fail(Reason::NOT_FOUND, "id", concat({"the request for assistance ", id, " is not on the ledger"}),
              "Check the request's id.");
}

Result<void> check_state(const v1::NeedRecord& need, v1::NeedState wanted, std::string_view meaning,
                         const Remedy& remedy) {
  if (need.state() == wanted) return {};
  return fail(Reason::WRONG_STATE, "id", concat({"the request for assistance ", need.id(), " ", meaning}), remedy);
}

Result<void> require_recipient(const Context& context, const v1::NeedRecord& need) {
  if (signed_by_root_of(context, need.participant())) return {};
  return refuse_signer(context.signer, concat({"the root key of ", need.participant()}));
}

void store(Context& context, const v1::NeedRecord& need) {
  context.transaction.store(key_of<v1::NeedRecord>(need.id()), need);
}

Result<void> check_offer(const Context& context, const v1::NeedRecord& need, const v1::AssistanceOffer& event) {
  if (!signed_by_root_or_observer(context))
    return refuse_signer(context.signer, "a participant's root key or an observer");
  if (need.participant() == context.signer.party())
    return fail(Reason::NOT_ELIGIBLE, "id", "a participant cannot offer assistance for its own need",
                "Give the id of another participant's request for assistance.");
  TRY(check_state(need, v1::NEED_STATE_OPEN,
                  "is no longer open, because an offer was accepted or the request was closed",
                  "Check the id. Offers can be made and accepted only while a request is open."));
  if (event.value_cents() < 0)
    return fail(Reason::BAD_AMOUNT, "value_cents", "the value in US dollars must not be negative");
  if (event.until_day() < day_of(context.now))
    return fail(Reason::BAD_DATES, "until_day",
                concat({"the last day of the offer must not be before today, ", format_date(day_of(context.now))}));
  return {};
}

}  // namespace

Result<void> apply(Context& context, const v1::AssistanceNeed& event) {
  TRY(require_participant(context));
  if (context.transaction.contains(key_of<v1::NeedRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id",
                concat({"the request for assistance ", event.id(), " is already on the ledger"}),
                "For a new request, use another id.");
  if (!event.recommendation().empty() &&
      !context.transaction.contains(key_of<v1::RecommendationRecord>(event.recommendation())))
    return fail(Reason::NOT_FOUND, "recommendation",
                concat({"the recommendation ", event.recommendation(), " is not on the ledger"}),
                "Check the recommendation's id, or leave it out.");
  v1::NeedRecord need;
  need.set_id(event.id());
  need.set_participant(context.signer.party());
  need.set_kind(event.kind());
  need.set_state(v1::NEED_STATE_OPEN);
  need.set_text(event.text());
  need.set_recommendation(event.recommendation());
  need.set_raised_ms(context.now.value);
  store(context, need);
  return {};
}

Result<void> apply(Context& context, const v1::AssistanceOffer& event) {
  TRY_ASSIGN(auto need, find_need(context, event.id()));
  TRY(check_offer(context, need, event));
  auto& offers = *need.mutable_offers();
  auto offer = std::ranges::find(offers, context.signer.party(), &v1::OfferLine::donor);
  if (offer == offers.end()) {
    if (offers.size() >= kOffersMax)
      return fail(
          Reason::RECORD_FULL, "id",
          concat({"the request for assistance already has the maximum of ", std::to_string(kOffersMax), " offers"}));
    need.add_offers();
    offer = std::prev(offers.end());
  }
  offer->set_donor(context.signer.party());
  offer->set_text(event.text());
  offer->set_value_cents(event.value_cents());
  offer->set_until_day(event.until_day());
  store(context, need);
  return {};
}

Result<void> apply(Context& context, const v1::AssistanceAccept& event) {
  TRY_ASSIGN(auto need, find_need(context, event.id()));
  TRY(require_recipient(context, need));
  TRY(check_state(need, v1::NEED_STATE_OPEN,
                  "is no longer open, because an offer was accepted or the request was closed",
                  "Check the id. Offers can be made and accepted only while a request is open."));
  const auto offer = std::ranges::find(need.offers(), event.donor(), &v1::OfferLine::donor);
  if (offer == need.offers().end())
    return fail(Reason::NOT_FOUND, "donor",
                concat({event.donor(), " has made no offer for this request for assistance"}),
                "Name a donor that has made an offer.");
  if (offer->until_day() < day_of(context.now))
    return fail(Reason::TOO_LATE, "donor", concat({"the offer was valid until ", format_date(offer->until_day())}),
                "The donor must renew it before you can accept it.");
  need.set_donor(event.donor());
  need.set_state(v1::NEED_STATE_MATCHED);
  store(context, need);
  return {};
}

Result<void> apply(Context& context, const v1::AssistanceProgress& event) {
  TRY_ASSIGN(auto need, find_need(context, event.id()));
  const std::string& party = context.signer.party();
  const bool donor = party == need.donor() && signed_by_root_or_observer(context);
  if (!donor && !signed_by_root_of(context, need.participant()))
    return refuse_signer(context.signer, "the recipient's root key, or the donor's root key or observer key");
  TRY(check_state(need, v1::NEED_STATE_MATCHED, "has no assistance in progress",
                  "Report progress after an offer is accepted and before the request is closed."));
  if (context.has(RulesFeature::kPerPartyEntryLimit))
    drop_oldest_entries(*need.mutable_milestones(), &v1::AssistanceLine::by, party);
  if (need.milestones_size() >= kMilestonesMax)
    return fail(Reason::RECORD_FULL, "id",
                concat({"the request for assistance already has the maximum of ", std::to_string(kMilestonesMax),
                        " progress reports"}));
  v1::AssistanceLine& line = *need.add_milestones();
  line.set_by(party);
  line.set_text(event.text());
  line.set_evidence_digest(event.evidence_digest());
  line.set_at_ms(context.now.value);
  store(context, need);
  return {};
}

Result<void> apply(Context& context, const v1::AssistanceClose& event) {
  TRY_ASSIGN(auto need, find_need(context, event.id()));
  TRY(require_recipient(context, need));
  if (need.state() == v1::NEED_STATE_CLOSED)
    return fail(Reason::WRONG_STATE, "id", concat({"the request for assistance ", need.id(), " is already closed"}),
                "No action is needed.");
  if (!need.recommendation().empty()) {
    const auto recommendation = context.transaction.find<v1::RecommendationRecord>(need.recommendation());
    if (!recommendation || recommendation->state() != v1::RECOMMENDATION_STATE_VERIFIED)
      return fail(Reason::WRONG_STATE, "id",
                  concat({"the request for assistance is linked to the recommendation ", need.recommendation(),
                          ", which has not yet been verified as done"}),
                  "Close the request after the recommendation has been verified.");
  }
  need.set_state(v1::NEED_STATE_CLOSED);
  need.set_evaluation(event.text());
  store(context, need);
  return {};
}

const Subject kAssistance = handlers_of<v1::AssistanceNeed, v1::AssistanceOffer, v1::AssistanceAccept,
                                        v1::AssistanceProgress, v1::AssistanceClose>;

}  // namespace kimberlite::ledger

#include "node/ledger/origin/footprints.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "kimberlite/v1/meetings.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/origin/size_distribution.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

using Classes = google::protobuf::RepeatedPtrField<v1::ClassCount>;

/// The code of the Working Group of Diamond Experts.
constexpr std::string_view kExperts = "WGDE";

bool signed_by_expert(const Context& context) {
  const auto group = context.transaction.find<v1::GroupRecord>(kExperts);
  if (!group) return false;
  const std::string& party = context.signer.party();
  const auto is_in = [&](const auto& members) { return std::ranges::contains(members, party); };
  if (is_in(group->observers())) return true;
  return is_root_key(context.signer) && (group->chair() == party || is_in(group->members()));
}

Result<void> require_expert(const Context& context) {
  if (signed_by_expert(context)) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({"this event must be signed by a member of the Working Group of Diamond Experts (", kExperts,
                      "), not by ", describe_signer(context.signer)}));
}

Result<SizeDistribution> size_distribution_of(const Classes& classes) {
  SizeDistribution distribution;
  for (const v1::ClassCount& one : classes)
    if (!distribution.emplace(one.name(), one.stones()).second)
      return fail(Reason::BAD_AMOUNT, "classes", concat({"the size class ", one.name(), " appears twice"}),
                  "List each class once.");
  if (distribution.empty())
    return fail(Reason::BAD_AMOUNT, "classes", "the size distribution is empty",
                "List each size class with its number of stones.");
  return distribution;
}

std::string comparison_id(std::string_view number, std::string_view footprint) {
  return concat({number, "-", footprint});
}

}  // namespace

Result<void> apply(Context& context, const v1::FootprintPublish& event) {
  if (context.transaction.contains(key_of<v1::FootprintRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id", concat({"the footprint ", event.id(), " is already on the ledger"}),
                "For a new footprint (a mining area's typical mix of stones), use another id.");
  if (!signed_by_root_of(context, territory_holder(context, event.territory()))) TRY(require_expert(context));
  TRY(size_distribution_of(event.classes()));
  if (event.sampled_day() > day_of(context.now))
    return fail(Reason::BAD_DATES, "sampled_day", "the date of the sample must not be in the future");
  v1::FootprintRecord record;
  record.set_id(event.id());
  record.set_territory(event.territory());
  record.set_area(event.area());
  record.set_sieve_set(event.sieve_set());
  record.set_treatment(event.treatment());
  record.set_method(event.method());
  record.set_sampled_day(event.sampled_day());
  *record.mutable_classes() = event.classes();
  record.set_published_by(context.signer.party());
  context.transaction.store(key_of<v1::FootprintRecord>(event.id()), record);
  return {};
}

Result<void> apply(Context& context, const v1::FootprintApprove& event) {
  TRY(require_expert(context));
  auto record = context.transaction.find<v1::FootprintRecord>(event.id());
  if (!record)
    return fail(Reason::NOT_FOUND, "id", concat({"the footprint ", event.id(), " is not on the ledger"}),
                "Give the id of a published footprint (a mining area's typical mix of stones).");
  if (record->published_by() == context.signer.party())
    return fail(Reason::NOT_ELIGIBLE, "id",
                concat({record->published_by(),
                        " published this footprint (a mining area's typical mix of stones), and so cannot approve it"}),
                "Another expert must approve it.");
  if (!record->approved_by().empty())
    return fail(
        Reason::EXISTS_ALREADY, "id",
        concat({record->approved_by(), " has already approved this footprint (a mining area's typical mix of stones)"}),
        "No further approval is needed.");
  record->set_approved_by(context.signer.party());
  context.transaction.store(key_of<v1::FootprintRecord>(event.id()), *record);
  return {};
}

Result<void> apply(Context& context, const v1::FootprintCompare& event) {
  TRY(require_expert(context));
  if (!context.transaction.contains(key_of<v1::CertificateRecord>(event.number())))
    return fail(Reason::UNKNOWN_CERTIFICATE, "number", unknown_number_message(event.number()));
  const auto footprint = context.transaction.find<v1::FootprintRecord>(event.footprint());
  if (!footprint)
    return fail(Reason::NOT_FOUND, "footprint", concat({"the footprint ", event.footprint(), " is not on the ledger"}),
                "Give the id of a published footprint (a mining area's typical mix of stones).");
  if (footprint->approved_by().empty())
    return fail(Reason::WRONG_STATE, "footprint",
                "the footprint (the mining area's typical mix of stones) is not approved yet",
                concat({"An expert other than ", footprint->published_by(),
                        " must approve it first (event footprint.approve)."}));
  if (footprint->sieve_set() != event.sieve_set())
    return fail(Reason::FIELD_OUT_OF_RANGE, "sieve_set",
                "the parcel cannot be compared with the footprint (the mining area's typical mix of stones), because "
                "they were measured with different sieve sets",
                concat({"Measure the parcel with the sieve set ", footprint->sieve_set(), "."}));
  if (footprint->treatment() != event.treatment())
    return fail(Reason::FIELD_OUT_OF_RANGE, "treatment",
                "the parcel cannot be compared with the footprint (the mining area's typical mix of stones), because "
                "their stones were cleaned differently",
                concat({"The footprint's treatment is ", footprint->treatment(),
                        ". Check the parcel's treatment, or use a footprint with the same treatment as the parcel."}));
  TRY_ASSIGN(const auto parcel, size_distribution_of(event.classes()));
  const std::string key = key_of<v1::ComparisonRecord>(comparison_id(event.number(), event.footprint()));
  if (context.transaction.contains(key))
    return fail(Reason::EXISTS_ALREADY, "number",
                concat({event.number(), " has already been compared with the footprint ", event.footprint(),
                        " (a mining area's typical mix of stones)"}),
                "To record another comparison, name another certificate or footprint.");
  const Distance apart = distance(parcel, *size_distribution_of(footprint->classes()));
  v1::ComparisonRecord record;
  record.set_number(event.number());
  record.set_footprint(event.footprint());
  *record.mutable_classes() = event.classes();
  record.set_verdict(event.verdict());
  record.set_text(event.text());
  record.set_distance_percent(apart.percent);
  record.set_chance_percent(apart.chance_percent);
  record.set_expert(context.signer.party());
  record.set_compared_ms(context.now.value);
  context.transaction.store(key, record);
  return {};
}

Result<void> apply(Context& context, const v1::FootprintConfirm& event) {
  TRY(require_expert(context));
  const std::string own = comparison_id(event.number(), event.footprint());
  auto record = context.transaction.find<v1::ComparisonRecord>(own);
  if (!record)
    return fail(Reason::NOT_FOUND, "number",
                concat({event.number(), " has not been compared with the footprint ", event.footprint(),
                        " (a mining area's typical mix of stones)"}),
                "Check both values, or have an expert record the comparison first (event footprint.compare).");
  if (record->expert() == context.signer.party())
    return fail(
        Reason::NOT_ELIGIBLE, "",
        concat({record->expert(),
                " made this comparison of the parcel with a mining area's typical stones, and so cannot confirm it"}),
        "Another expert must confirm it.");
  if (!record->second_expert().empty())
    return fail(Reason::EXISTS_ALREADY, "number",
                concat({record->second_expert(),
                        " has already confirmed this comparison of the parcel with a mining area's typical stones"}),
                "No further confirmation is needed.");
  record->set_second_expert(context.signer.party());
  context.transaction.store(key_of<v1::ComparisonRecord>(own), *record);
  return {};
}

const Subject kOrigin =
    handlers_of<v1::FootprintPublish, v1::FootprintApprove, v1::FootprintCompare, v1::FootprintConfirm>;

}  // namespace kimberlite::ledger

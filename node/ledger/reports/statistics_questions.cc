// Event handlers for questions about reported statistics, which a participant puts to another participant or to a
// working group.
#include <string>

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/working_groups.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/reports/reports.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

/// Returns true if the signer is the addressee's root key. For a working group, the root key of the group's chair must
/// sign.
bool signed_by_addressee(const Context& context, const std::string& addressee) {
  return signed_by_root_of(context, addressee) || signed_by_group_chair(context, addressee);
}

}  // namespace

Result<void> apply(Context& context, const v1::StatsQuery& event) {
  TRY(require_participant(context));
  if (context.transaction.contains(key_of<v1::StatisticsQueryRecord>(event.id())))
    return fail(Reason::EXISTS_ALREADY, "id",
                concat({"the statistics query ", event.id(), " is already on the ledger"}),
                "For a new query, use another id.");
  TRY(require_connected(context, event.addressee(), "addressee"));
  if (!is_member(context, event.addressee()) &&
      !context.transaction.contains(key_of<v1::GroupRecord>(event.addressee())))
    return fail(Reason::NOT_FOUND, "addressee",
                concat({event.addressee(), " is neither a current participant nor a working group"}),
                "Check the code.");
  if (signed_by_addressee(context, event.addressee()))
    return fail(Reason::NOT_ELIGIBLE, "addressee",
                concat({context.signer.party(), " cannot address a query to itself or to a group that it chairs"}),
                "Name another addressee.");
  if (!kind_of_period(event.period()))
    return fail(Reason::BAD_DATES, "period", "the period is not valid", "Write it like 2007Q1 or 2007H1.");
  v1::StatisticsQueryRecord record;
  record.set_id(event.id());
  record.set_asked_by(context.signer.party());
  record.set_addressee(event.addressee());
  record.set_period(event.period());
  record.set_text(event.text());
  record.set_digest(event.digest());
  record.set_at_ms(context.now.value);
  context.transaction.store(key_of<v1::StatisticsQueryRecord>(event.id()), record);
  return {};
}

Result<void> apply(Context& context, const v1::StatsAnswer& event) {
  auto record = context.transaction.find<v1::StatisticsQueryRecord>(event.id());
  if (!record)
    return fail(Reason::NOT_FOUND, "id", concat({"the statistics query ", event.id(), " is not on the ledger"}),
                "Check the id of the query that you want to answer.");
  if (!signed_by_addressee(context, record->addressee()))
    return refuse_signer(
        context.signer, concat({"the root key of ", record->addressee(), " (for a working group, that of its chair)"}));
  if (record->answered_ms() != 0)
    return fail(Reason::EXISTS_ALREADY, "id",
                concat({"the query was already answered on ", format_date(day_of(TimeMs{record->answered_ms()}))}));
  record->set_answered_ms(context.now.value);
  record->set_answer(event.text());
  record->set_answer_digest(event.digest());
  context.transaction.store(key_of<v1::StatisticsQueryRecord>(event.id()), *record);
  return {};
}

}  // namespace kimberlite::ledger

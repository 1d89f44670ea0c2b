#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/meetings/meetings.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

Result<void> apply(Context& context, const v1::GroupAppoint& event) {
  TRY(require_chair(context));
  const auto check = [&](const std::string& code, std::string_view field) -> Result<void> {
    if (is_member(context, code)) return {};
    return fail(Reason::NOT_A_PARTICIPANT, std::string(field), concat({code, " is not currently a participant"}),
                "Name a current participant.");
  };
  TRY(check(event.chair(), "chair"));
  TRY(require_connected(context, event.chair(), "chair"));
  for (const std::string& member : event.members()) TRY(check(member, "members"));
  for (const std::string& observer : event.observers())
    if (!context.transaction.find<v1::ObserverRecord>(observer))
      return fail(Reason::NOT_FOUND, "observers", concat({"the observer ", observer, " is not on the ledger"}),
                  "Check the observer's code.");

  v1::GroupRecord record;
  record.set_group(event.group());
  record.set_name(event.name());
  record.set_chair(event.chair());
  *record.mutable_members() = event.members();
  *record.mutable_observers() = event.observers();
  record.set_appointed_ms(context.now.value);
  context.transaction.store(key_of<v1::GroupRecord>(event.group()), record);
  return {};
}

}  // namespace kimberlite::ledger

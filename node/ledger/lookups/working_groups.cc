#include "node/ledger/lookups/working_groups.h"

#include "kimberlite/v1/meetings.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"

namespace kimberlite::ledger {

bool signed_by_group_chair(const Context& context, std::string_view group) {
  const auto record = context.transaction.find<v1::GroupRecord>(group);
  return record && signed_by_root_of(context, record->chair());
}

Result<void> require_group_chair(const Context& context, std::string_view group) {
  const auto record = context.transaction.find<v1::GroupRecord>(group);
  if (!record) return require_chair(context);
  if (signed_by_root_of(context, record->chair()) || signed_by_chair(context)) return {};
  return fail(Reason::SIGNER_NOT_AUTHORISED, "",
              concat({"this event must be signed by the root key of ", record->chair(),
                      ", which chairs the working group ", group, ", not by ", describe_signer(context.signer)}));
}

}  // namespace kimberlite::ledger

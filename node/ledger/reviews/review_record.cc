#include "node/ledger/reviews/review_record.h"

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/state_key.h"
#include "proto/crypto/digest.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"

namespace kimberlite::ledger {

Result<v1::ReviewRecord> find_review(const Context& context, const std::string& id) {
  if (auto record = context.transaction.find<v1::ReviewRecord>(id)) return *std::move(record);
  return fail(Reason::NOT_FOUND, "id", concat({"the review ", id, " is not on the ledger"}), "Check the review's id.");
}

Result<void> check_state(const v1::ReviewRecord& record, v1::ReviewState wanted) {
  const auto name = [](int state) { return value_name(*v1::ReviewState_descriptor()->FindValueByNumber(state)); };
  if (record.state() == wanted) return {};
  return fail(Reason::WRONG_STATE, "id",
              concat({"the review ", record.id(), " is in the state ", name(record.state()),
                      ", but this event requires the state ", name(wanted)}));
}

Result<void> require_root_of(const Context& context, std::string_view participant) {
  if (signed_by_root_of(context, participant)) return {};
  return refuse_signer(context.signer, concat({"the root key of ", participant}));
}

std::string digest_of_findings(const google::protobuf::RepeatedPtrField<v1::Finding>& findings, std::string_view salt) {
  v1::ReviewReport report;
  *report.mutable_findings() = findings;
  return std::string(sha256(salt, serialize_canonical(report)).view());
}

void store(Context& context, const v1::ReviewRecord& record) {
  context.transaction.store(key_of<v1::ReviewRecord>(record.id()), record);
}

}  // namespace kimberlite::ledger

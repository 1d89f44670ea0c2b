#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/legacy/handlers.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/membership/admission.h"
#include "node/ledger/membership/new_key.h"
#include "node/ledger/membership/validators.h"
#include "node/ledger/state_key.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_new_keys(const Context& context, const v1::ParticipantAdmit& event) {
  if (context.transaction.contains(signing_key_key(event.root_key())))
    return fail(Reason::KEY_EXISTS, "root_key", "this key is already registered");
  if (event.node_key() == event.root_key())
    return fail(Reason::KEY_EXISTS, "node_key", "the node key must differ from the root key",
                "Create a separate key for the node.");
  if (!event.node_key().empty() && context.transaction.contains(signing_key_key(event.node_key())))
    return fail(Reason::KEY_EXISTS, "node_key", "this key is already registered");
  return {};
}

}  // namespace

Result<void> admit_without_motion(Context& context, const v1::ParticipantAdmit& event) {
  TRY(require_chair(context));
  std::string key = key_of<v1::ParticipantRecord>(event.code());
  if (context.transaction.contains(key) || context.transaction.contains(key_of<v1::ObserverRecord>(event.code())))
    return fail(Reason::PARTICIPANT_EXISTS, "code",
                concat({event.code(), " is already the code of a participant or an observer"}),
                "Check the code, or choose an unused one.");
  TRY(check_new_keys(context, event));

  context.transaction.store(std::move(key), admitted_participant(context, event));
  register_key(context, event.root_key(), v1::KEY_KIND_ROOT, event.code(), "");
  if (event.node_key().empty()) return {};
  return put_validator(context, node_of(event));
}

}  // namespace kimberlite::ledger

#include "node/ledger/values/events.h"

#include <algorithm>
#include <string>
#include <vector>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "node/ledger/values/totals.h"
#include "proto/base/decimal.h"
#include "proto/confidential/commitment.h"
#include "proto/confidential/viewing_key.h"
#include "proto/crypto/digest.h"

namespace kimberlite::ledger {
namespace {

/// The most earlier viewing keys that a record lists. Every new value reads the record, so it must stay small.
constexpr int kEarlierViewingKeysMax = 32;

Result<void> check_opening(const v1::StatsProve& event) {
  if (event.value_cents() < -kValueMaxCents || event.value_cents() > kValueMaxCents)
    return fail(
        Reason::BAD_AMOUNT, "value_cents",
        concat({"a total must be at most ", format_hundredths(kValueMaxCents), " US dollars above or below 0"}));
  if (is_blind(event.blind())) return {};
  return fail(Reason::BAD_AMOUNT, "blind", "the sum of the blinding factors must be less than the order of the group",
              "Reduce it, or let your own node compute it.");
}

}  // namespace

Result<void> apply(Context& context, const v1::KeyViewing& event) {
  TRY(require_participant(context));
  if (!is_viewing_public_key(event.public_key()))
    return fail(Reason::VIEWING_KEY, "public_key",
                "no value can be encrypted to this key, because it is a weak X25519 key", "Create a new viewing key.");
  const std::string& participant = context.signer.party();
  auto record = context.transaction.find<v1::ViewingKeyRecord>(participant).value_or(v1::ViewingKeyRecord());
  if (record.serial() != 0) {
    v1::EarlierViewingKey& earlier = *record.add_earlier();
    earlier.set_serial(record.serial());
    earlier.set_public_key(record.public_key());
    earlier.set_from_ms(record.from_ms());
  }
  if (std::ranges::count(record.earlier(), event.public_key(), &v1::EarlierViewingKey::public_key) != 0)
    return fail(Reason::KEY_EXISTS, "public_key", concat({participant, " has already registered this viewing key"}));
  if (record.earlier_size() > kEarlierViewingKeysMax) record.mutable_earlier()->DeleteSubrange(0, 1);
  record.set_participant(participant);
  record.set_serial(record.serial() + 1);
  record.set_public_key(event.public_key());
  record.set_from_ms(context.now.value);
  context.transaction.store(key_of<v1::ViewingKeyRecord>(participant), record);
  return {};
}

Result<void> apply(Context& context, const v1::StatsProve& event) {
  TRY(require_participant(context));
  TRY_ASSIGN(const std::vector<std::string> quarters,
             provable_quarters(context, context.signer.party(), event.from_period(), event.period()));
  TRY(check_opening(event));
  const std::string& participant = context.signer.party();
  v1::ProvenTotalRecord proven;
  std::string sum;
  for (const std::string& quarter : quarters) {
    v1::TotalRecord total = load_total(context, participant, event.flow(), quarter);
    if (total.proven())
      return fail(Reason::ALREADY_REPORTED, "period",
                  concat({"the total for ", quarter, " is already proven, and a quarter can be proven only once"}),
                  "Choose quarters that no earlier proof covers.");
    sum = add_commitments(sum, total.commitment());
    proven.set_entries(proven.entries() + total.entries());
    proven.set_recorded_entries(proven.recorded_entries() + total.recorded_entries());
    proven.set_omitted_entries(proven.omitted_entries() + total.omitted_entries());
    total.set_proven(true);
    store_total(context, total);
  }
  if (sum != commit_to(event.value_cents(), event.blind()))
    return fail(Reason::TOTAL_DIFFERS, "value_cents",
                concat({format_hundredths(event.value_cents()), " US dollars and this blinding factor are not the sum ",
                        "of the ", std::to_string(proven.entries()), " encrypted values in these quarters"}));
  proven.set_participant(participant);
  proven.set_flow(event.flow());
  proven.set_from_period(quarters.front());
  proven.set_period(event.period());
  proven.set_value_cents(event.value_cents());
  proven.set_proven_ms(context.now.value);
  proven.set_envelope_id(std::string(context.envelope_id.view()));
  context.transaction.store(key_of<v1::ProvenTotalRecord>(total_id(participant, event.flow(), event.period())), proven);
  return {};
}

const Subject kValues = handlers_of<v1::KeyViewing, v1::StatsProve>;

}  // namespace kimberlite::ledger

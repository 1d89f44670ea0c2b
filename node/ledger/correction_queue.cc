#include "node/ledger/correction_queue.h"

#include <algorithm>

#include "node/ledger/state_key.h"

namespace kimberlite::ledger {

void end_pending_corrections(Context& context, v1::CorrectionQueue& queue, v1::CorrectionState state,
                             std::string_view participant) {
  auto& pending = *queue.mutable_pending();
  for (auto entry = pending.begin(); entry != pending.end();) {
    if (!participant.empty() && entry->participant() != participant) {
      ++entry;
      continue;
    }
    auto correction = context.transaction.find<v1::CorrectionRecord>(entry->id()).value();
    correction.set_state(context.now.value < entry->until_ms() ? state : v1::CORRECTION_STATE_LAPSED);
    correction.set_ended_ms(std::min(context.now.value, entry->until_ms()));
    context.transaction.store(key_of<v1::CorrectionRecord>(entry->id()), correction);
    entry = pending.erase(entry);
  }
}

}  // namespace kimberlite::ledger

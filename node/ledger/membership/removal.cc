#include "node/ledger/membership/removal.h"

#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "proto/base/assert.h"

namespace kimberlite::ledger {

void end_removal(Context& context, const std::string& participant, const std::string& decision) {
  const auto index = context.transaction.find<v1::MeasureIndex>(participant);
  if (!index) return;
  for (const std::string& id : index->measures()) {
    std::string key = key_of<v1::MeasureRecord>(id);
    auto measure = context.transaction.load<v1::MeasureRecord>(key);
    KIMBERLITE_ASSERT(measure, "every measure in the index exists");
    if (measure->kind() != v1::MEASURE_KIND_REMOVAL || measure->to_ms() != 0) continue;
    measure->set_to_ms(context.now.value);
    measure->set_decision(decision);
    context.transaction.store(std::move(key), *measure);
  }
}

}  // namespace kimberlite::ledger

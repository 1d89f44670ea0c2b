// The step of Importer that allocates the sources of a re-export or a write-off.
#include <algorithm>
#include <iterator>
#include <string>

#include "cli/import/importer.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/prepare/stock/allocation.h"
#include "node/prepare/stock/allocator.h"

namespace kimberlite::cli {

Result<bool> Importer::allocate_sources(ActiveLine& active, v1::Event& event) {
  if (!prepare::asks_for_allocation(event)) return true;
  LineResult& result = active.result;
  // A colleague may have drawn from the same lots.
  completion_.invalidate(ledger::key_of<v1::CertificateRecord>());
  completion_.invalidate(ledger::key_of<v1::LotRecord>());
  allocator_.note_changes(backend_.take_predicted_changes());
  TRY_ASSIGN(const auto allocation, completion_.read_stored(result.party, [&](const StateReader& state) {
    return allocator_.allocate(state, {result.party, ledger_now()}, event);
  }));
  if (!allocation) return true;
  std::ranges::move(prepare::warnings_about(*allocation), std::back_inserter(result.advice.warnings));
  if (!allocation->refusal) {
    // An earlier run's envelope may name lots that have a stop by now. Its number or id prevents a double entry.
    if (const auto* known = journal_.find(active.line->number, ImportStep::kEvent); known != nullptr) {
      active.replaced = sha256(known->envelope).hex();
      journal_.evict(active.line->number);
    }
    return true;
  }
  // Later rows would take the lots of this one.
  if (allocation->refusal->reason == Reason::UNAVAILABLE) return std::unexpected(*allocation->refusal);
  TRY(backend_.check_records_current());
  leave_out(active, {prepare::RowPlan::Step::kReject, *allocation->refusal});
  return false;
}

}  // namespace kimberlite::cli

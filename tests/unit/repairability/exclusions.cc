#include "tests/unit/repairability/exclusions.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <set>

#include "node/ledger/reports/period.h"
#include "proto/base/civil_time.h"

namespace kimberlite::repairability {

bool is_excluded(const Story& story, const std::string& id, const std::string& attempts) {
  const auto& items = story.truth.items();
  if (!items.contains(id)) return false;
  const Item& item = items.at(id);
  if (item.receipt.on_paper && story.truth.is_connected(item.first.importer))
    return attempts.contains(absl::StrCat("receipt.record ", id, " ALREADY_CONNECTED"));
  const Fact* notes = item.step(Act::kExportNote);
  const auto has_left_again = [&](const auto& draw) { return items.at(draw.first).left() < draw.second; };
  return item.state == "RETURNED" && attempts.contains("SOURCE_OVERDRAWN") &&
         (std::ranges::any_of(item.first.draws, has_left_again) ||
          (notes != nullptr && std::ranges::any_of(notes->draws, has_left_again)));
}

bool has_supplement_in_doubtful_quarter(const Story& story) {
  for (const auto& [id, item] : story.truth.items()) {
    if (item.receipt.weight == 0) continue;
    const v1::CertificateRecord record = story.offices.world().state().certificate(id);
    std::set<std::string> quarters;
    if (record.receipt_corrections() > 0) quarters.insert(ledger::quarter_of(item.receipt.day));
    if (const Fact* supplement = item.step(Act::kSupplement)) quarters.insert(ledger::quarter_of(supplement->day));
    for (const v1::HistoryLine& line : record.history())
      if (line.event() == "receipt.supplement") quarters.insert(ledger::quarter_of(day_of(TimeMs{line.at_ms()})));
    if (quarters.size() > 1) return true;
  }
  return false;
}

}  // namespace kimberlite::repairability

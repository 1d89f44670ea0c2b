#include "node/prepare/rows/undrawn_exports.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/stock_statements.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/rows/paper_history.h"
#include "node/prepare/stock/declared_lots.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

/// Further write-offs are not read, so an export that one of them names stays marked.
constexpr std::size_t kSearchedWriteOffsMax = 100'000;

}  // namespace

void UndrawnExports::list_once() {
  const RecordLister list = std::exchange(list_, nullptr);
  if (!list) return;
  const auto add_lot = [this](const std::string& value) {
    if (v1::LotRecord lot; lot.ParseFromString(value)) lots_.push_back(std::move(lot));
    return lots_.size() <= kDeclaredLotsMax;
  };
  std::size_t searched = 0;
  const auto add_write_off = [&](const std::string& value) {
    v1::WriteOffRecord record;
    if (record.ParseFromString(value) && record.kind() == v1::WRITE_OFF_KIND_NEVER_THERE && !record.cancelled())
      write_offs_.push_back(std::move(record));
    return ++searched < kSearchedWriteOffsMax;
  };
  is_complete_ = list(ledger::key_of<v1::LotRecord>(), add_lot) && lots_.size() <= kDeclaredLotsMax;
  // Only write-offs from lots matter, and the list of all write-offs can be long.
  if (std::ranges::any_of(lots_, [](const v1::LotRecord& lot) { return lot.written_off_centicarats() > 0; }))
    is_complete_ = list(ledger::key_of<v1::WriteOffRecord>(), add_write_off) && is_complete_;
}

void UndrawnExports::mark(const StateReader& state, const std::string& party, const v1::Event& event, RowPlan& plan) {
  if (!event.has_certificate_issue() || plan.step == RowPlan::Step::kReject) return;
  const std::optional<TimeMs> connected = end_of_paper_history(state, party, event);
  if (!connected) return;
  const v1::CertificateIssue& issue = event.certificate_issue();
  const auto record = plan.history == RowPlan::History::kMatching
                          ? ledger::Transaction(state).find<v1::CertificateRecord>(text_at(plan.values, "id"))
                          : std::nullopt;
  const std::int32_t day = record ? record->issue_day() : issue.issue_day();
  if (!record && (issue.basis() == v1::BASIS_REEXPORT || day == 0 || day >= day_of(*connected))) return;

  list_once();
  std::int64_t open = issue.weight_centicarats();
  std::string unclear;
  for (const v1::WriteOffRecord& write_off : write_offs_) {
    if (write_off.participant() != party) continue;
    const auto numbers = facts::numbers_in_cause(write_off.cause());
    if (!numbers.contains(issue.number())) continue;
    if (numbers.size() > 1) {
      absl::StrAppend(&unclear, unclear.empty() ? "" : "; ", write_off.id(), ": \"", write_off.cause(), "\"");
      continue;
    }
    if (write_off.weight_centicarats() >= open) return;
    open -= write_off.weight_centicarats();
  }
  const ledger::OriginSet goods = record ? ledger::origins_of(*record) : ledger::origins_of(issue);
  std::vector<std::string> names;
  for (const v1::LotRecord& lot : lots_) {
    if (lot.holder() != party || !is_opening_lot(ledger::Transaction(state), lot)) continue;
    if (may_share_origin(lot, goods)) names.push_back(lot.lot());
  }
  if (is_complete_ && names.empty()) return;
  plan.values["opening_lots"] = is_complete_ ? absl::StrJoin(names, ", ") : "";
  if (!unclear.empty()) plan.values["unclear_write_offs"] = unclear;
  plan.values["number"] = issue.number();
  plan.values["issue_date"] = format_date(day);
  plan.values["carats"] = format_hundredths(open);
  if (facts::is_in_force(state, RulesFeature::kCorrections))
    plan.values["write_off_date"] = format_date(day_of(*connected));
}

}  // namespace kimberlite::prepare

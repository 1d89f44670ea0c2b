#include "node/prepare/stock/later_draws.h"

#include <algorithm>
#include <limits>
#include <map>

#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/state_key.h"

namespace kimberlite::prepare {

LaterDraws::LaterDraws(const StateReader& state, std::int32_t day, const std::set<std::string>& keys,
                       const std::function<bool(const facts::StockLot&)>& fits)
    : day_(day) {
  const auto add = [&](const auto& entry, const std::string& id, std::int32_t entry_day) {
    for (const v1::Source& source : entry.sources())
      if (const auto lot = facts::find_stock_lot(state, source.number()); entry.allocated() && lot && fits(*lot))
        draws_.push_back({std::max(lot->day.value_or(day), day), std::max(entry_day, day), source.weight_centicarats(),
                          id, lot->id, ledger::listed_origins(entry)});
  };
  for (const std::string& key : keys) {
    const std::string value = state.get(key).value_or("");
    if (key.starts_with(ledger::key_of<v1::WriteOffRecord>())) {
      if (v1::WriteOffRecord entry; entry.ParseFromString(value) && !entry.cancelled())
        add(entry, entry.id(), entry.write_off_day());
    } else if (v1::CertificateRecord entry;
               entry.ParseFromString(value) && entry.allocated() && ledger::holds_its_sources(entry)) {
      add(entry, entry.number(), entry.issue_day());
    }
  }
}

std::int64_t LaterDraws::weight_allowed_from(std::int32_t receipt_day, const ledger::OriginSet& origins) const {
  // Drawn carats were in stock from their receipt until their entry. Those of another late entry were owed instead.
  std::map<std::int32_t, std::int64_t> changes{{day_, 0}};
  for (const Draw& draw : draws_) {
    if (draw.receipt_day < draw.entry_day && !draw.origins.has_unknown && !origins.without(draw.origins).empty())
      continue;
    changes[draw.receipt_day] += draw.weight;
    changes[draw.entry_day] -= draw.weight;
  }
  std::int64_t allowed = std::numeric_limits<std::int64_t>::max();
  std::int64_t stock = 0;
  for (const auto& [day, change] : changes) {
    stock += change;
    if (day < receipt_day) allowed = std::min(allowed, stock);
  }
  return std::max<std::int64_t>(allowed, 0);
}

std::optional<LaterDraws::Draw> LaterDraws::example() const {
  const auto draw =
      std::ranges::find_if(draws_, [&](const Draw& one) { return one.receipt_day == day_ && one.entry_day > day_; });
  return draw == draws_.end() ? std::nullopt : std::optional(*draw);
}

}  // namespace kimberlite::prepare

#include "node/prepare/stock/allocator.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/stock_lot.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/transaction.h"
#include "node/prepare/empty_field.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {
namespace {

/// Returns the weight of a re-export, or the imported part of mixed production. Returns 0 if the parts are impossible.
template <typename Event>
std::int64_t weight_to_allocate(const Event& event) {
  if (!ledger::states_parts(event)) return event.weight_centicarats();
  const std::int64_t mined = event.mined_centicarats();
  if (mined == 0 && event.imported_centicarats() == event.weight_centicarats()) return event.weight_centicarats();
  return mined > 0 && mined < event.weight_centicarats() ? event.weight_centicarats() - mined : 0;
}

/// Allocates for each kind of event.
struct EventAllocation {
  const StateReader& state;
  const SigningParty& signer;
  StockCandidates& candidates;
  StockDemand demand;

  std::optional<Allocation> of(v1::CertificateIssue& event) const {
    if (const auto earlier = find<v1::CertificateRecord>(event.number())) {
      if (!earlier->allocated()) return std::nullopt;
      event.set_allocated(true);
      *event.mutable_sources() = earlier->sources();
      if (!states_origin(event) && earlier->unknown_origin()) ledger::set_origins(event, ledger::origins_of(*earlier));
      return std::nullopt;
    }
    // The rules explain why production has no mined part.
    return event.basis() == v1::BASIS_REEXPORT || ledger::is_mixed_production(event) ? fill(event) : std::nullopt;
  }

  std::optional<Allocation> of(v1::StockWriteOff& event) const {
    if (const auto earlier = find<v1::WriteOffRecord>(event.id())) {
      *event.mutable_sources() = earlier->sources();
      return std::nullopt;
    }
    return fill(event);
  }

  std::optional<Allocation> of(v1::CorrectCertificate& event) const {
    const auto& certificate = demand.corrected;
    if (!certificate || (certificate->basis() != v1::BASIS_REEXPORT && !ledger::is_mixed_production(event)) ||
        !ledger::acts_for(facts::RulesView(state, signer.ledger_time).context(), signer.party, certificate->exporter()))
      return std::nullopt;
    return fill(event);
  }

  template <typename Record>
  [[nodiscard]] std::optional<Record> find(const std::string& id) const {
    return is_record_id(id) ? ledger::Transaction(state).find<Record>(id) : std::nullopt;
  }

  template <typename Event>
  std::optional<Allocation> fill(Event& event) const {
    if (!ledger::require_weight(demand.weight) || (!demand.trader.empty() && !is_holder_code(demand.trader)) ||
        !std::ranges::all_of(demand.origins.known, is_participant_code))
      return std::nullopt;
    Allocation allocation = choose_lots(state, signer, demand, candidates);
    if (allocation.refusal) return allocation;
    event.set_allocated(true);
    event.clear_sources();
    ledger::OriginSet origins;
    if (!demand.mined_origin.empty()) origins.known.insert(demand.mined_origin);
    for (const AllocatedLot& one : allocation.lots) {
      if (one.taken == 0) continue;
      v1::Source& source = *event.add_sources();
      source.set_number(one.lot.id);
      source.set_weight_centicarats(one.taken);
      origins.add(one.lot.origins);
    }
    if (demand.origins.empty() && !demand.is_write_off) {
      // Nobody has declared that the stones have only the origins of these lots.
      event.mutable_origins()->Assign(origins.known.begin(), origins.known.end());
      event.set_unknown_origin(true);
    }
    return allocation;
  }
};

}  // namespace

StockDemand demand_of(const StateReader& state, const v1::Event& event) {
  const auto common = [](const auto& entry, std::int32_t day, const std::string& trader) {
    StockDemand demand{entry.weight_centicarats(), day, trader, ledger::listed_origins(entry)};
    for (const v1::Source& source : entry.sources())
      demand.fixed[source.number()] +=
          std::clamp<std::int64_t>(source.weight_centicarats(), 0, ledger::kWeightMaxCenticarats);
    return demand;
  };
  const auto of_certificate = [&](const auto& details) {
    StockDemand demand = common(details, details.issue_day(), details.exporter_trader());
    demand.weight = weight_to_allocate(details);
    demand.mined_origin = details.mined_origin();
    return demand;
  };
  const v1::CertificateIssue& issue = event.certificate_issue();
  StockDemand demand = of_certificate(issue);
  if (states_origin(issue)) demand.origins = ledger::origins_of(issue);
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off)) {
    demand = common(write_off, write_off.write_off_day(), write_off.trader());
    demand.is_write_off = true;
    demand.takes_imports = write_off.kind() != v1::WRITE_OFF_KIND_NEVER_THERE;
  } else if (v1::CorrectCertificate correction;
             event.other().UnpackTo(&correction) && is_record_id(correction.number())) {
    demand = of_certificate(correction);
    demand.corrected = ledger::Transaction(state).find<v1::CertificateRecord>(correction.number());
  }
  return demand;
}

bool asks_for_allocation(const v1::Event& event) {
  const auto asks = [](const auto& message) { return message.allocated() && message.sources().empty(); };
  if (const v1::CertificateIssue& issue = event.certificate_issue(); !event.has_other())
    return issue.basis() == v1::BASIS_REEXPORT ? asks(issue)
                                               : ledger::has_imported_goods(issue) && issue.sources().empty();
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off)) return asks(write_off);
  v1::CorrectCertificate correction;
  if (!event.other().UnpackTo(&correction) || !correction.allocated()) return false;
  std::int64_t open = weight_to_allocate(correction);
  for (const v1::Source& source : correction.sources()) {
    if (source.weight_centicarats() < 0 || source.weight_centicarats() >= open) return false;
    open -= source.weight_centicarats();
  }
  return true;
}

std::optional<Allocation> Allocator::allocate(const StateReader& state, const SigningParty& signer, v1::Event& event,
                                              std::size_t further_lots, std::optional<std::int32_t> today) {
  if (!asks_for_allocation(event) || !is_participant_code(signer.party) ||
      !facts::is_in_force(state, RulesFeature::kCorrections))
    return std::nullopt;
  EventAllocation allocation{state, signer, candidates_, demand_of(state, event)};
  allocation.demand.further_lots = further_lots;
  allocation.demand.is_today = allocation.demand.day == today && !facts::is_after_local_day(signer.ledger_time, *today);
  if (event.has_certificate_issue()) return allocation.of(*event.mutable_certificate_issue());
  const auto allocate_packed = [&](auto message) {
    event.other().UnpackTo(&message);
    auto result = allocation.of(message);
    event = make_event(message);
    return result;
  };
  return event.other().Is<v1::StockWriteOff>() ? allocate_packed(v1::StockWriteOff())
                                               : allocate_packed(v1::CorrectCertificate());
}

}  // namespace kimberlite::prepare

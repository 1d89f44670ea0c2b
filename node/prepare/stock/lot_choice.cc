#include "node/prepare/stock/lot_choice.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "node/facts/concerns/assessor.h"
#include "node/facts/rules_view.h"
#include "node/ledger/corrections/draws.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/stock/later_draws.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/messages/strict.h"

namespace kimberlite::prepare {
namespace {

/// After this many lots that are too small for a full list of sources, the tables skip such lots.
constexpr std::size_t kSmallLotsPerSearchMax = 50;

class LotChoice {
 public:
  LotChoice(const StateReader& state, const SigningParty& signer, const StockDemand& demand,
            StockCandidates& candidates)
      : state_(state),
        demand_(demand),
        candidates_(candidates),
        now_(signer.ledger_time),
        rules_(state, signer.ledger_time),
        assessor_(state, signer.ledger_time),
        search_{.participant = signer.party, .origins = demand.origins} {}

  Allocation choose() && {
    if (const Result<void> found = find_lots(); !found) return {.refusal = found.error()};
    if (may_be_own_production()) result_.producer = search_.participant;
    if (missing() == 0) return std::move(result_);
    result_.refusal = result_.shortfall > 0 ? Error{Reason::SOURCE_OVERDRAWN, "carats", describe_shortfall()}
                                            : Error{Reason::TOO_COSTLY, "carats", describe_limit()};
    return std::move(result_);
  }

  bool would_take(const facts::StockLot& lot) {
    const auto found = lot.day <= demand_.day && fits(lot) ? assess(lot) : std::nullopt;
    return found && !found->stop && (demand_.takes_imports || !lot.day);
  }

 private:
  [[nodiscard]] std::int64_t missing() const { return demand_.weight - result_.taken; }
  [[nodiscard]] bool is_dated_back() const { return demand_.corrected && demand_.day < demand_.corrected->issue_day(); }
  [[nodiscard]] bool arrived_later(const facts::StockLot& lot) const {
    return !demand_.is_today && lot.day > demand_.day;
  }
  [[nodiscard]] bool is_partly_counted() const { return has_ended_early_ || search_.remaining_min > 0; }

  /// Declared stock can include a country's own stones, and an undeclared re-export says by its basis that it has none.
  /// If its stock is short, that basis may be the mistake.
  [[nodiscard]] bool may_be_own_production() const {
    const auto is_import = [](const AllocatedLot& one) { return one.taken > 0 && one.lot.day; };
    if (!demand_.mined_origin.empty()) return false;
    if (!demand_.takes_imports || (missing() == 0 && std::ranges::none_of(result_.lots, is_import))) return false;
    const auto party = ledger::Transaction(state_).find<v1::ParticipantRecord>(search_.participant);
    if (!party || (party->role() != "producer" && party->role() != "both")) return false;
    if (!demand_.origins.known.empty()) return demand_.origins.known.contains(search_.participant);
    return (demand_.is_write_off || missing() > 0) &&
           (party->role() == "producer" || candidates_.exports_production(search_.participant, day_of(now_)));
  }

  Result<void> find_lots() {
    TRY(take_fixed_lots());
    keep_earlier_sources();
    if (demand_.takes_imports && !demand_.trader.empty()) TRY(walk(false, demand_.trader));
    if (missing() == 0) return {};
    TRY(walk(true, ""));
    if (demand_.takes_imports) TRY(walk(false, ""));
    if (missing() == 0) return {};
    TRY_ASSIGN(const std::int64_t stock, is_partly_counted()
                                             ? candidates_.stock_at_most(search_.participant, demand_.origins)
                                             : Result<std::int64_t>(result_.matching - kept_));
    result_.shortfall = std::max<std::int64_t>(demand_.weight - kept_ - stock, 0);
    return {};
  }

  /// The rules check these draws, as they do for named sources.
  Result<void> take_fixed_lots() {
    for (const auto& [id, weight] : demand_.fixed) {
      auto lot = facts::find_stock_lot(state_, id);
      if (!lot)
        return fail(Reason::SOURCE_UNKNOWN, "sources", absl::StrCat("the source ", id, " is not in stock"),
                    "Check its number.");
      seen_.insert(id);
      kept_ += weight;
      if (ledger::holds_its_sources(demand_.corrected.value()))
        for (const v1::Source& source : demand_.corrected->sources())
          if (source.number() == id) lot->remaining += source.weight_centicarats();
      if (weight > 0) take(*std::move(lot), weight);
    }
    return {};
  }

  /// A stop that arose after the issue does not move carats that have already left to another lot.
  void keep_earlier_sources() {
    if (!demand_.corrected || !ledger::holds_its_sources(*demand_.corrected)) return;
    for (const v1::Source& source : demand_.corrected->sources()) {
      auto lot = facts::find_stock_lot(state_, source.number());
      if (missing() == 0 || !lot || !fits(*lot) || demand_.fixed.contains(source.number())) continue;
      if (is_dated_back() && lot->day > demand_.day) continue;
      lot->remaining += source.weight_centicarats();
      const std::int64_t late = is_dated_back() ? added_later(*lot) : 0;
      const std::int64_t weight = std::min(source.weight_centicarats(), lot->remaining - late);
      if (weight <= 0) continue;
      kept_ += weight;
      take(*std::move(lot), weight);
    }
  }

  /// Other draws are assumed to have taken the lot's oldest carats, so these are the last that remain.
  [[nodiscard]] std::int64_t added_later(const facts::StockLot& lot) const {
    if (!lot.day || !facts::is_after_local_day(now_, demand_.day)) return 0;
    const auto import = ledger::Transaction(state_).find<v1::CertificateRecord>(lot.id);
    return import ? candidates_.added_after(*import, demand_.day) : 0;
  }

  /// Starts again whenever the search has been narrowed.
  Result<void> walk(bool is_declared, const std::string& owner) {
    search_.is_declared = is_declared;
    search_.owner = owner;
    has_later_lots_ = false;
    for (LotSearch begun; begun != search_ && !has_ended_early_;) {
      begun = search_;
      TRY(candidates_.for_each(begun, [&](const facts::StockLot& lot) { return consider(lot) && begun == search_; }));
    }
    // After the last walk, the refusal names a later entry even if no lot can make up for it.
    const bool may_be_late = has_later_lots_ || (!is_declared && owner.empty() && demand_.day < day_of(now_));
    return may_be_late && missing() > 0 && !has_ended_early_ ? take_later_lots() : Result<void>();
  }

  /// See later_draws.h.
  Result<void> take_later_lots() {
    TRY_ASSIGN(std::set<std::string> keys, candidates_.entries_since(search_, demand_.day));
    if (is_dated_back()) keys.erase(ledger::key_of<v1::CertificateRecord>(demand_.corrected->number()));
    LaterDraws draws(state_, demand_.day, keys, [&](const facts::StockLot& lot) {
      return fits(lot) && (search_.owner.empty() || lot.owner == search_.owner);
    });
    later_draw_ = draws.example();
    for (const auto& [day, weight] : taken_later_) draws.take(std::max(day, demand_.day), weight);
    // Lots that the later entries could have taken come first, which also keeps the balances by origin.
    for (const bool is_by_origin : {true, false}) {
      std::size_t considered = 0;
      TRY(candidates_.for_each(search_, [&](const facts::StockLot& candidate) {
        const std::int32_t day = candidate.day.value_or(0);
        if (day <= demand_.day || seen_.contains(candidate.id)) return true;
        if (missing() == 0 || draws.weight_allowed_from(day) == 0 || taken_weights_.size() == kRepeatedMax)
          return false;
        if (auto found = assess(candidate); found && fits(found->lot)) {
          const std::int64_t allowed =
              draws.weight_allowed_from(day, is_by_origin ? found->lot.origins : ledger::OriginSet());
          if (const std::int64_t weight = std::min({usable_in(*found), allowed, missing()}); weight > 0) {
            draws.take(day, weight);
            taken_later_[day] += weight;
            reserved_[candidate.id] += weight;
            take(std::move(found->lot), weight);
          }
        }
        return ++considered < kConsideredLotsMax;
      }));
    }
    had_enough_ = draws.weight_allowed_from(demand_.day + 1) >= missing();
    return {};
  }

  std::int64_t usable_in(const AllocatedLot& one) {
    return one.stop ? 0 : one.lot.remaining - one.lot.frozen - reserved_[one.lot.id];
  }

  bool fits(const facts::StockLot& lot) {
    if (!demand_.origins.empty() && !lot.origins.without(demand_.origins).empty()) return false;
    const auto [holder, is_new] = acts_for_.try_emplace(lot.holder);
    if (is_new) holder->second = ledger::acts_for(rules_.context(), search_.participant, lot.holder);
    return holder->second;
  }

  /// Returns false if no later candidate is needed.
  bool consider(const facts::StockLot& candidate) {
    has_later_lots_ = arrived_later(candidate);
    if (has_later_lots_) return false;
    const auto is_skipped = [&](const std::string& origin) { return search_.skipped_origins.contains(origin); };
    if (!fits(candidate) || std::ranges::any_of(candidate.origins.known, is_skipped) ||
        !seen_.insert(candidate.id).second)
      return true;
    const bool is_full = taken_weights_.size() == kRepeatedMax;
    const bool is_done = missing() == 0 ? further_++ == demand_.further_lots : is_full && demand_.is_write_off;
    if (is_done || seen_.size() > kConsideredLotsMax) {
      has_ended_early_ = result_.has_more = true;
      return false;
    }
    auto found = assess(candidate);
    if (!found || found->lot.remaining <= 0 || arrived_later(found->lot) || !fits(found->lot)) return true;
    const std::int64_t usable = usable_in(*found);
    result_.excluded += found->lot.remaining - usable;
    const std::int64_t in_time = usable > 0 ? std::min(usable, found->lot.remaining - added_later(found->lot)) : 0;
    omits_supplements_ = omits_supplements_ || in_time < usable;
    if (in_time > 0)
      take(std::move(found->lot), in_time);
    else if (usable <= 0 && missing() > 0)
      leave_out(*std::move(found));
    return true;
  }

  /// Returns the lot as the state has it, or nullopt if the event cannot name it.
  std::optional<AllocatedLot> assess(const facts::StockLot& candidate) {
    const auto with_stop = [](facts::StockLot lot, const facts::Concerns& concerns) {
      AllocatedLot assessed{.lot = std::move(lot)};
      if (concerns.level() == facts::ConcernLevel::kStop) assessed.stop = concerns.list.front();
      return assessed;
    };
    const ledger::Transaction records(state_);
    if (!candidate.day) {
      const auto lot = records.find<v1::LotRecord>(candidate.id);
      if (!lot || ledger::is_closed_stock(rules_.context(), *lot)) return std::nullopt;
      return with_stop(facts::stock_lot(*lot), assessor_.of(*lot));
    }
    auto import = records.find<v1::CertificateRecord>(candidate.id);
    if (!import || ledger::is_closed_stock(rules_.context(), *import)) return std::nullopt;
    // A later re-export may descend from the corrected one, which the rules would refuse.
    if (demand_.corrected && demand_.corrected->drawn_centicarats() > 0 && !import->sources().empty() &&
        import->issued_ms() >= demand_.corrected->issued_ms())
      return std::nullopt;
    // An import's sources never give it a stop, and following them can take hundreds of reads.
    import->clear_sources();
    return with_stop(facts::stock_lot(*import), assessor_.own(*import));
  }

  void take(facts::StockLot lot, std::int64_t usable) {
    std::vector<AllocatedLot>& lots = result_.lots;
    const auto is_same = [&](const AllocatedLot& one) { return one.lot.id == lot.id; };
    auto entry = demand_.corrected || lot.day > demand_.day ? std::ranges::find_if(lots, is_same) : lots.end();
    result_.matching += usable;
    if (entry != lots.end()) {
      taken_weights_.erase(taken_weights_.find(entry->taken));
    } else {
      ++result_.matching_lots;
      if (missing() == 0 || !make_room_for(usable)) return;
      entry = lots.insert(lots.end(), AllocatedLot{.lot = std::move(lot)});
    }
    const std::int64_t weight = std::min(usable, missing());
    entry->taken += weight;
    result_.taken += weight;
    taken_weights_.insert(entry->taken);
  }

  /// If the list of sources is full, removes the newest of its smallest draws. Returns false if that gains nothing.
  bool make_room_for(std::int64_t usable) {
    if (taken_weights_.size() < kRepeatedMax) return true;
    result_.skips_small_lots = true;
    const std::int64_t smallest = *taken_weights_.begin();
    if (usable <= smallest) {
      if (++too_small_ % kSmallLotsPerSearchMax == 0) {
        search_.remaining_min = smallest + 1;
        result_.has_more = true;
      }
      return false;
    }
    taken_weights_.erase(taken_weights_.begin());
    result_.lots.erase(
        std::ranges::find(result_.lots.rbegin(), result_.lots.rend(), smallest, &AllocatedLot::taken).base() - 1);
    result_.taken -= smallest;
    return true;
  }

  /// An embargo or an exporter's contests can stop most of a country's lots, so after some examples the tables skip
  /// them.
  void leave_out(AllocatedLot one) {
    if (result_.lots.size() - taken_weights_.size() < kLeftOutLotsMax) {
      result_.lots.push_back(std::move(one));
      return;
    }
    search_.skips_frozen = result_.has_more = true;
    for (const std::string& origin : one.lot.origins.known)
      if (ledger::origin_embargo(rules_.context(), origin)) search_.skipped_origins.insert(origin);
  }

  /// Other sources can change the origins that a certificate prints, so no move is offered for a re-export.
  void describe_later_draw(const LaterDraws::Draw& draw, Explanation& message) const {
    message.add_remedy(
        absl::StrCat("Entries with later dates, such as ", draw.entry, ", were allocated some of that day's stock."));
    if (!had_enough_ || !state_.get(ledger::key_of<v1::CertificateRecord>(draw.entry))) return;
    const std::int64_t freed = std::min(draw.weight, result_.shortfall);
    message.add_remedy(
        "If that re-export can have come from other lots, correct it" + by_correction("correct.certificate") +
        absl::StrCat(": keep it allocated (allocated), and name all its sources, with ", format_hundredths(freed),
                     " ct less from ", draw.lot,
                     " and as much more from newer lots. Once that has taken effect, repeat this entry."));
  }

  [[nodiscard]] Explanation describe_shortfall() const {
    Explanation message = absl::StrCat(
        is_partly_counted() ? "at least " : "", format_hundredths(result_.shortfall),
        " ct are missing: ", search_.participant, " has ", is_partly_counted() ? "at most " : "",
        format_hundredths(demand_.weight - result_.shortfall), " ct of usable ",
        demand_.takes_imports ? "stock that was received by " + format_date(demand_.day) : "declared stock",
        demand_.origins.empty() ? "" : ", with no origin other than " + demand_.origins.to_string());
    if (result_.excluded > 0)
      message.add_remedy(absl::StrCat(
          result_.has_more ? "At least " : "", format_hundredths(result_.excluded), " ct are stopped or frozen",
          demand_.is_write_off ? ", and can be written off only by naming their lots."
                               : ". For goods that left before an embargo, name their lots."));
    if (later_draw_) describe_later_draw(*later_draw_, message);
    if (!result_.producer.empty()) message.add_remedy(own_production_advice(result_.producer));
    if (!result_.producer.empty() && !demand_.is_write_off && !demand_.corrected)
      message.add_remedy(ledger::advice_on_mixing(ledger::newest_rules(state_).number()));
    if (!demand_.mined_origin.empty() && demand_.origins.single() == demand_.mined_origin)
      message.add_remedy("List the origins of the imported goods too.");
    if (omits_supplements_)
      message.add_remedy(
          "Carats that may be from later supplements are left out. If they had arrived by then, name their lots.");
    message.add_remedy(
        demand_.takes_imports
            ? "Check the weight and the date, and that every import is confirmed. A lot gives at most the weight that "
              "was received, and fits only if the entry declares all of its origins."
            : "Check the weight and the origins. If an import's weight is wrong, correct its receipt instead.");
    return message;
  }

  [[nodiscard]] Explanation describe_limit() const {
    if (taken_weights_.size() < kRepeatedMax)
      return {absl::StrCat("too many of the ", kConsideredLotsMax, " oldest matching lots have a stop"),
              "Name the sources, or resolve the stops first."};
    return {absl::StrCat("one entry can draw on at most ", kRepeatedMax, " lots, which here hold ",
                         format_hundredths(result_.taken), " ct"),
            demand_.is_write_off
                ? absl::StrCat("Write off that weight first, and then the other ", format_hundredths(missing()),
                               " ct. Give each part its own remark, such as \"part 1\".")
                : "Check the weight. Then name larger lots as the sources, or divide the goods among several "
                  "certificates."};
  }

  const StateReader& state_;
  const StockDemand& demand_;
  StockCandidates& candidates_;
  TimeMs now_;
  facts::RulesView rules_;
  facts::Assessor assessor_;
  LotSearch search_;
  Allocation result_;
  std::multiset<std::int64_t> taken_weights_;  ///< One entry for each source.
  std::int64_t kept_ = 0;                      ///< The carats that a corrected certificate already holds, and that fit.
  std::map<std::string, std::int64_t> reserved_ = demand_.reserved;         ///< Includes what it took from later lots.
  std::map<std::int32_t, std::int64_t> taken_later_ = demand_.taken_later;  ///< by date of receipt
  std::optional<LaterDraws::Draw> later_draw_;
  bool had_enough_ = false;  ///< True if later entries took all that is missing.
  std::set<std::string> seen_;
  std::map<std::string, bool> acts_for_;  ///< by participant
  std::size_t further_ = 0;
  std::size_t too_small_ = 0;
  bool has_ended_early_ = false;
  bool has_later_lots_ = false;
  bool omits_supplements_ = false;
};

}  // namespace

Allocation choose_lots(const StateReader& state, const SigningParty& signer, const StockDemand& demand,
                       StockCandidates& candidates) {
  return LotChoice(state, signer, demand, candidates).choose();
}

bool would_take(const StateReader& state, const SigningParty& signer, const StockDemand& demand,
                const facts::StockLot& lot) {
  StockCandidates none(nullptr);
  return LotChoice(state, signer, demand, none).would_take(lot);
}

}  // namespace kimberlite::prepare

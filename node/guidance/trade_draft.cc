#include "node/guidance/trade_draft.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "node/guidance/rules_view.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/values/totals.h"
#include "proto/base/decimal.h"
#include "proto/confidential/commitment.h"
#include "proto/confidential/prices.h"
#include "proto/event.h"
#include "proto/text/event_json.h"

namespace kimberlite::guidance {
namespace {

/// One value that was added to a quarter's total, or subtracted from it.
struct TotalEntry {
  std::string quarter;
  bool is_reversal{};
  std::string commitment;
  std::string number;
  std::string partner;
  std::optional<OpenedValue> opened;
};

/// The opening of the totals of a span of quarters.
struct SpanSum {
  std::int64_t cents{};
  std::string blind = std::string(kBlindBytes, '\0');
  std::string unopened_number;  ///< A certificate whose value is missing from the sum, or "".
  std::size_t certificates{};
  std::size_t other_certificates{};  ///< Without those of the partner that has the most.
};

SpanSum sum_from(const std::vector<TotalEntry>& entries, const std::string& first_quarter) {
  // A value that was added and subtracted within the span cancels out, even if it does not open.
  std::map<std::pair<std::string, std::string>, std::pair<int, const TotalEntry*>> balances;
  for (const TotalEntry& entry : entries) {
    if (entry.quarter < first_quarter) continue;
    auto& [times, first] = balances[{entry.number, entry.commitment}];
    times += entry.is_reversal ? -1 : 1;
    first = &entry;
  }
  SpanSum sum;
  std::map<std::string, std::set<std::string>> numbers_by_partner;
  for (const auto& [key, balance] : balances) {
    const auto& [times, entry] = balance;
    if (times != 0) numbers_by_partner[entry->partner].insert(entry->number);
    for (int count = 0; count < std::abs(times); ++count) {
      const auto cents = entry->opened
                             ? checked_add(sum.cents, times < 0 ? -entry->opened->cents : entry->opened->cents)
                             : std::nullopt;
      if (!cents) {
        sum.unopened_number = entry->number;
        break;
      }
      sum.cents = *cents;
      sum.blind = (times < 0 ? subtract_blinds : add_blinds)(sum.blind, entry->opened->blind);
    }
  }
  std::size_t largest = 0;
  for (const auto& [partner, numbers] : numbers_by_partner) {
    sum.certificates += numbers.size();
    largest = std::max(largest, numbers.size());
  }
  sum.other_certificates = sum.certificates - largest;
  return sum;
}

/// Drafts the exports or the imports.
class FlowDrafter {
 public:
  FlowDrafter(const TradeDraftRequest& request, const ledger::Context& rules, v1::TradeFlow flow)
      : request_(request), rules_(rules), flow_(flow), quarters_{request.period} {
    if (total_of(request.period).proven()) quarters_.clear();
    // Subtracting a reported quarter from a span would reveal the rest, so such a quarter is never part of a longer
    // one.
    if (quarters_.empty() || reported_cents(request.period) != 0) return;
    const std::string earliest = ledger::first_provable_quarter(rules, request.participant);
    while (quarters_.size() < ledger::kProvenQuartersMax && quarters_.front() > earliest) {
      std::string previous = ledger::previous_quarter(quarters_.front());
      if (total_of(previous).proven() || reported_cents(previous) != 0) break;
      quarters_.insert(quarters_.begin(), std::move(previous));
    }
  }

  void add(const v1::CertificateRecord& certificate) {
    const bool is_export = flow_ == v1::TRADE_FLOW_EXPORT;
    if (quarters_.empty() || (is_export ? certificate.exporter() : certificate.importer()) != request_.participant)
      return;
    for (const v1::Booking& booking : certificate.bookings())
      for (const bool is_reversal : {false, true}) {
        const std::string& quarter = is_reversal ? booking.reversed_period() : booking.period();
        if (booking.flow() != flow_ || booking.omitted() || quarter < quarters_.front() || quarter > quarters_.back())
          continue;
        entries_.push_back({quarter, is_reversal, booking.commitment(), certificate.number(),
                            is_export ? certificate.importer() : certificate.exporter(), open(certificate, booking)});
      }
  }

  /// Adds the proof to `proofs` if there is one, and sets the dollars of `figures` if they are the quarter's own.
  FlowDraft finish(v1::TradeFigures& figures, std::vector<v1::Event>& proofs) {
    figures.clear_value_cents();
    if (quarters_.empty()) return already_proven(figures);
    FlowDraft draft{flow_, FigureStatus::kHeldBack, quarters_.front(), request_.period};
    SpanSum sum = sum_from(entries_, quarters_.front());
    while (!sum.unopened_number.empty() && quarters_.size() > 1) {
      draft.reason =
          absl::StrCat("The span leaves out ", quarters_.front(), " and earlier quarters, because the value of ",
                       sum.unopened_number, " cannot be decrypted. ");
      quarters_.erase(quarters_.begin());
      sum = sum_from(entries_, quarters_.front());
    }
    draft.from_period = quarters_.front();
    const bool is_reported = reported_cents(request_.period) != 0;
    if (is_reported) draft.status = FigureStatus::kReported;
    if (!sum.unopened_number.empty()) {
      draft.reason = absl::StrCat("The total cannot be proven, because the value of ", sum.unopened_number,
                                  " cannot be decrypted. If a viewing key is missing, restore it. Otherwise report the "
                                  "total from your own records (event stats.trade).");
      return draft;
    }
    draft.cents = sum.cents;
    if (sum.certificates != 0 && sum.other_certificates < kTotalCertificatesMin && !request_.discloses_thin_totals) {
      absl::StrAppend(&draft.reason, "A total needs ", kTotalCertificatesMin,
                      " certificates besides those with the largest partner, but this one has ", sum.other_certificates,
                      ". Publishing it could reveal a single price, so it is ",
                      is_reported ? "not proven." : "carried into the next quarter.");
      return draft;
    }
    draft.status = FigureStatus::kProven;
    proofs.push_back(proof_of(sum));
    describe_span(draft, figures);
    return draft;
  }

 private:
  [[nodiscard]] v1::TotalRecord total_of(const std::string& quarter) const {
    return ledger::load_total(rules_, request_.participant, flow_, quarter);
  }

  [[nodiscard]] std::int64_t reported_cents(const std::string& quarter) const {
    const auto report = rules_.transaction.find<v1::StatisticsRecord>(absl::StrCat(request_.participant, "-", quarter));
    if (!report) return 0;
    return flow_ == v1::TRADE_FLOW_EXPORT ? report->exported_value_cents() : report->imported_value_cents();
  }

  [[nodiscard]] std::optional<OpenedValue> open(const v1::CertificateRecord& certificate,
                                                const v1::Booking& booking) const {
    for (const v1::ConfidentialValue* value : values_of(certificate))
      if (value->commitment() == booking.commitment())
        if (auto opened = request_.open(certificate, *value)) return opened;
    return std::nullopt;
  }

  [[nodiscard]] v1::Event proof_of(const SpanSum& sum) const {
    v1::StatsProve proof;
    proof.set_flow(flow_);
    if (quarters_.size() > 1) proof.set_from_period(quarters_.front());
    proof.set_period(request_.period);
    proof.set_value_cents(sum.cents);
    proof.set_blind(sum.blind);
    return make_event(proof);
  }

  /// Describes a quarter that an earlier proof covers. That proof's record has the key of the span's last quarter.
  FlowDraft already_proven(v1::TradeFigures& figures) const {
    FlowDraft draft{flow_, FigureStatus::kProven, request_.period, request_.period};
    for (std::size_t count = 0; count < ledger::kProvenQuartersMax && !draft.cents; ++count) {
      const std::string id = ledger::total_id(request_.participant, flow_, draft.period);
      const auto proven = rules_.transaction.find<v1::ProvenTotalRecord>(id);
      draft.period = proven ? proven->period() : ledger::next_quarter(draft.period);
      if (!proven) continue;
      draft.from_period = proven->from_period();
      draft.cents = proven->value_cents();
    }
    draft.reason = "This total is already proven. ";
    describe_span(draft, figures);
    return draft;
  }

  /// Explains what a proven span contains, and copies its total to `figures` if that is the quarter's whole trade.
  void describe_span(FlowDraft& draft, v1::TradeFigures& figures) const {
    std::uint32_t omitted = 0;
    std::uint32_t recorded = 0;
    bool has_other_quarters = false;
    for (std::string quarter = draft.from_period; quarter <= draft.period; quarter = ledger::next_quarter(quarter)) {
      const v1::TotalRecord total = total_of(quarter);
      omitted += total.omitted_entries();
      recorded += total.recorded_entries();
      has_other_quarters = has_other_quarters || (quarter != request_.period && total.entries() != 0);
    }
    if (has_other_quarters)
      absl::StrAppend(&draft.reason, "The total covers several quarters, so the report for ", request_.period,
                      " gives no dollars. ");
    if (omitted != 0)
      absl::StrAppend(&draft.reason, "The total is partial, because it lacks values that were not encrypted to ",
                      request_.participant, " (", omitted, "). ");
    if (recorded != 0)
      absl::StrAppend(&draft.reason, "It includes values of recorded certificates (", recorded,
                      "), which no second government has checked. ");
    if (!draft.reason.empty()) draft.reason.pop_back();
    if (!has_other_quarters && omitted == 0)
      figures.set_value_cents(std::max<std::int64_t>(draft.cents.value_or(0), 0));
  }

  const TradeDraftRequest& request_;
  const ledger::Context& rules_;
  const v1::TradeFlow flow_;
  std::vector<std::string> quarters_;  ///< The quarters that a new proof could cover; empty if the period is proven.
  std::vector<TotalEntry> entries_;
};

const char* figure_status_name(FigureStatus status) {
  return status == FigureStatus::kProven ? "proven" : status == FigureStatus::kReported ? "reported" : "held_back";
}

}  // namespace

Result<TradeDraft> draft_trade_report(const TradeDraftRequest& request) {
  RulesView view(request.state, request.ledger_time);
  const ledger::Context& rules = view.context();
  if (!ledger::has_confidential_values(rules))
    return fail(Reason::NOT_CONFIDENTIAL, "",
                "the values on this network are plaintext, so totals need no proof. Report them with stats.trade.");
  TRY(ledger::provable_quarters(rules, request.participant, "", request.period));
  FlowDrafter exports(request, rules, v1::TRADE_FLOW_EXPORT);
  FlowDrafter imports(request, rules, v1::TRADE_FLOW_IMPORT);
  TRY(request.for_each_certificate([&](const v1::CertificateRecord& certificate) {
    exports.add(certificate);
    imports.add(certificate);
  }));

  v1::StatsTrade report;
  report.set_period(request.period);
  *report.mutable_exports() = request.exports;
  *report.mutable_imports() = request.imports;
  TradeDraft draft;
  draft.flows.push_back(exports.finish(*report.mutable_exports(), draft.events));
  draft.flows.push_back(imports.finish(*report.mutable_imports(), draft.events));
  const auto filed =
      rules.transaction.find<v1::StatisticsRecord>(absl::StrCat(request.participant, "-", request.period));
  if (!filed || filed->version() == 0) draft.events.push_back(make_event(report));
  return draft;
}

boost::json::object trade_draft_to_json(const TradeDraft& draft) {
  boost::json::array events;
  for (const v1::Event& event : draft.events) events.push_back(event_to_json(event));
  boost::json::array flows;
  for (const FlowDraft& flow : draft.flows)
    flows.push_back(boost::json::object{
        {"flow", value_name(*v1::TradeFlow_descriptor()->FindValueByNumber(flow.flow))},
        {"status", figure_status_name(flow.status)},
        {"from_period", flow.from_period},
        {"period", flow.period},
        {"usd", flow.cents ? boost::json::value(format_hundredths(*flow.cents)) : boost::json::value()},
        {"reason", flow.reason}});
  return {{"events", std::move(events)}, {"flows", std::move(flows)}};
}

}  // namespace kimberlite::guidance

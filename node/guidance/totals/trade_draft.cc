#include "node/guidance/totals/trade_draft.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <cstdlib>
#include <map>
#include <set>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/rules_view.h"
#include "node/guidance/totals/booked_shipment.h"
#include "node/guidance/totals/price_exposure.h"
#include "node/ledger/lookups/confidentiality.h"
#include "node/ledger/reports/period.h"
#include "node/ledger/values/booked_values.h"
#include "node/ledger/values/totals.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/confidential/commitment.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::guidance {
namespace {

/// One shipment's part in a participant's exports or imports.
struct TotalShare {
  std::string number;
  std::string printed_number;      ///< Empty unless the certificate is recorded.
  std::set<std::string> partners;  ///< The other governments that know the price.
  std::vector<ledger::BookedValue> values;
  std::map<std::string, OpenedValue> opened;  ///< By commitment.
};

/// The opening of the totals of a span of quarters.
struct SpanSum {
  std::int64_t cents{};
  std::string blind = std::string(kBlindBytes, '\0');
  std::string unopened_number;                  ///< A certificate whose value is missing from the sum, or "".
  std::optional<ledger::BookedValue> unopened;  ///< The booking of that value, if the span adds it.
  std::size_t new_certificates{};               ///< Those that were first booked in the span.
  std::size_t other_certificates{};             ///< The new ones, without those of the partner that knows the most.
  bool has_changes{};  ///< True if the span changes the dollars of a certificate that was first booked before it.
};

/// Adds a shipment's values in the quarters from `first` to `last` to the sum. Returns its cents, or nullopt if it adds
/// no value.
std::optional<std::int64_t> add_share(const TotalShare& share, const std::string& first, const std::string& last,
                                      SpanSum& sum) {
  // A value that was added and subtracted within the span cancels out, even if it does not open.
  std::map<std::string, int> balances;
  for (const ledger::BookedValue& value : share.values) balances[value.commitment] += value.sign_in(first, last);
  std::optional<std::int64_t> own_cents;
  for (const auto& [commitment, times] : balances)
    for (int count = 0; count < std::abs(times); ++count) {
      const auto opened = share.opened.find(commitment);
      const int sign = times < 0 ? -1 : 1;
      const auto cents =
          opened == share.opened.end() ? std::nullopt : checked_add(sum.cents, sign * opened->second.cents);
      if (!cents) {
        sum.unopened_number = share.number;
        sum.unopened.reset();
        for (const ledger::BookedValue& value : share.values)
          if (value.commitment == commitment && value.sign_in(first, last) > 0) sum.unopened = value;
        return std::nullopt;
      }
      own_cents = own_cents.value_or(0) + sign * opened->second.cents;
      sum.cents = *cents;
      sum.blind = (times < 0 ? subtract_blinds : add_blinds)(sum.blind, opened->second.blind);
    }
  return own_cents;
}

SpanSum sum_of_span(const std::vector<TotalShare>& shares, const std::vector<std::string>& quarters) {
  SpanSum sum;
  std::vector<std::pair<const TotalShare*, std::int64_t>> added;
  std::multiset<std::int64_t> removed_cents;
  std::set<std::string> changed_papers;
  for (const TotalShare& share : shares) {
    const std::optional<std::int64_t> cents = add_share(share, quarters.front(), quarters.back(), sum);
    if (!cents) continue;
    // A receipt from before the first provable quarter has no booking, but its supplement is no new certificate.
    if (!std::ranges::all_of(share.values, &ledger::BookedValue::is_supplement) &&
        std::ranges::all_of(share.values, [&](const auto& value) { return value.quarter >= quarters.front(); })) {
      added.emplace_back(&share, *cents);
      continue;
    }
    sum.has_changes = true;
    removed_cents.insert(-*cents);
    if (!share.printed_number.empty()) changed_papers.insert(share.printed_number);
  }
  std::map<std::string, std::size_t> known_by_partner;
  std::size_t largest = 0;
  for (const auto& [share, cents] : added) {
    // A shipment that is cancelled, and entered again under another id, hides nothing either.
    if (!removed_cents.extract(cents).empty() || changed_papers.contains(share->printed_number)) continue;
    ++sum.new_certificates;
    for (const std::string& partner : share->partners) largest = std::max(largest, ++known_by_partner[partner]);
  }
  sum.other_certificates = sum.new_certificates - largest;
  return sum;
}

/// The dollars that participants have published, including the proofs of this draft.
class PublishedTotals {
 public:
  explicit PublishedTotals(const ledger::Context& rules) : rules_(rules) {}

  [[nodiscard]] v1::TotalRecord total_of(const TotalQuarter& total) const {
    return ledger::load_total(rules_, total.participant, total.flow, total.quarter);
  }

  /// Returns the dollars in the quarter's current report, or 0 if it states none.
  [[nodiscard]] std::int64_t reported_cents(const TotalQuarter& total) const {
    const auto report =
        rules_.transaction.find<v1::StatisticsRecord>(absl::StrCat(total.participant, "-", total.quarter));
    if (!report) return 0;
    return total.flow == v1::TRADE_FLOW_EXPORT ? report->exported_value_cents() : report->imported_value_cents();
  }

  /// Returns the proof that covers a quarter. A proof's record has the key of its span's last quarter.
  [[nodiscard]] std::optional<v1::ProvenTotalRecord> proof_covering(const TotalQuarter& total) const {
    for (const v1::ProvenTotalRecord& proof : drafted_)
      if (proof.participant() == total.participant && proof.flow() == total.flow &&
          total.quarter >= proof.from_period() && total.quarter <= proof.period())
        return proof;
    if (!total_of(total).proven()) return std::nullopt;
    std::string last = total.quarter;
    for (std::size_t count = 0; count < ledger::kProvenQuartersMax; ++count, last = ledger::next_quarter(last))
      if (auto proof =
              rules_.transaction.find<v1::ProvenTotalRecord>(ledger::total_id(total.participant, total.flow, last)))
        return proof;
    return std::nullopt;
  }

  /// Implements PublishedQuarters. A reader can subtract a reported quarter from a span, so it is a figure of its own.
  [[nodiscard]] std::vector<std::string> quarters_with(const TotalQuarter& total) const {
    if (reported_cents(total) != 0) return {total.quarter};
    const auto proof = proof_covering(total);
    if (!proof) return {};
    std::vector<std::string> quarters;
    for (std::string quarter = proof->from_period(); quarter <= proof->period();
         quarter = ledger::next_quarter(quarter))
      if (reported_cents({total.participant, total.flow, quarter}) == 0) quarters.push_back(quarter);
    return quarters;
  }

  void add_drafted(const std::string& participant, const FlowDraft& span) {
    v1::ProvenTotalRecord& proof = drafted_.emplace_back();
    proof.set_participant(participant);
    proof.set_flow(span.flow);
    proof.set_from_period(span.from_period);
    proof.set_period(span.period);
  }

 private:
  const ledger::Context& rules_;
  std::vector<v1::ProvenTotalRecord> drafted_;
};

template <typename... Parts>
void add_draft_note(FlowDraft& draft, const Parts&... parts) {
  absl::StrAppend(&draft.reason, draft.reason.empty() ? "" : " ", parts...);
}

/// Drafts the exports or the imports.
class FlowDrafter {
 public:
  FlowDrafter(const TradeDraftRequest& request, const ledger::Context& rules, PublishedTotals& published,
              v1::TradeFlow flow)
      : request_(request), rules_(rules), published_(published), flow_(flow), quarters_{request.period} {
    if (published.total_of(own(request.period)).proven()) quarters_.clear();
    // Subtracting a reported quarter from a span would reveal the rest, so such a quarter is never part of a longer
    // one.
    if (quarters_.empty() || is_reported(request.period)) return;
    const std::string earliest = ledger::first_provable_quarter(rules, request.participant);
    while (quarters_.size() < ledger::kProvenQuartersMax && quarters_.front() > earliest) {
      std::string previous = ledger::previous_quarter(quarters_.front());
      if (published.total_of(own(previous)).proven() || is_reported(previous)) break;
      quarters_.insert(quarters_.begin(), std::move(previous));
    }
  }

  /// Adds an applied correction of the shipment that add_shipment() gets next.
  void add_correction(const v1::CorrectionRecord& correction) {
    for (const ledger::BookedValue& value : ledger::booked_values(correction)) {
      if (value.is_omitted || !is_in_span(value)) continue;
      if (request_.fetch_seeds) request_.fetch_seeds(correction);
      open(correction.before().certificate(), value.commitment);
    }
    if (standing_in_period(correction.before().certificate()) != standing_in_period(correction.after().certificate()))
      is_period_corrected_ = true;
  }

  void add_shipment(const v1::CertificateRecord& certificate, const BookedShipment& shipment) {
    for (const ledger::BookedValue& value : shipment.omitted)
      if (is_own(value)) note_value(certificate.number(), value);
    std::vector<ledger::BookedValue> values;
    for (const ledger::BookedValue& value : shipment.values) {
      if (!is_own(value)) continue;
      values.push_back(value);
      note_value(certificate.number(), value);
      if (is_in_span(value)) open(certificate, value.commitment);
    }
    if (std::ranges::none_of(values, [&](const auto& value) { return is_in_span(value); })) return;
    shares_.push_back({certificate.number(), certificate.printed_number(), shipment.parties, std::move(values),
                       std::exchange(opened_, {})});
    shares_.back().partners.erase(request_.participant);
  }

  /// Adds the proof to `proofs` if there is one, and sets the dollars of `figures` if they belong to its goods.
  FlowDraft finish(const ShipmentLinks& shipments, v1::TradeFigures& figures, std::vector<v1::Event>& proofs) {
    figures.clear_value_cents();
    FlowDraft draft = quarters_.empty() ? already_proven() : prove(shipments, proofs);
    for (const ledger::BookedValue& value : unchecked_or_omitted_)
      if (value.sign_in(draft.from_period, draft.period) != 0)
        ++(value.is_omitted ? draft.omitted_entries : draft.unchecked_entries);
    if (draft.status == FigureStatus::kProven)
      describe_span(draft, figures);
    else if (draft.cents && !late_numbers_.empty())
      add_draft_note(draft,
                     "It can differ from the value of the quarter's goods, because a late entry or correction of ",
                     *late_numbers_.begin(), " counts in the quarter in which it was made.");
    return draft;
  }

 private:
  [[nodiscard]] TotalQuarter own(const std::string& quarter) const { return {request_.participant, flow_, quarter}; }
  [[nodiscard]] bool is_reported(const std::string& quarter) const {
    return published_.reported_cents(own(quarter)) != 0;
  }

  [[nodiscard]] bool is_own(const ledger::BookedValue& value) const {
    return value.flow == flow_ && value.participant == request_.participant;
  }
  [[nodiscard]] bool is_in_span(const ledger::BookedValue& value) const {
    return is_own(value) && (std::ranges::binary_search(quarters_, value.quarter) ||
                             std::ranges::binary_search(quarters_, value.reversed_quarter));
  }

  void note_value(const std::string& number, const ledger::BookedValue& value) {
    const std::string& period = request_.period;
    if (value.is_late() &&
        (value.quarter == period || value.reversed_quarter == period || value.goods_quarter == period))
      late_numbers_.insert(number);
    if (value.is_unchecked || value.is_omitted) unchecked_or_omitted_.push_back(value);
  }

  /// Returns the advice for a value whose key is lost. Such a value cancels out in a span that also has its reversal.
  [[nodiscard]] std::string advice_without_key(const SpanSum& sum) const {
    const bool is_reversed = sum.unopened && !sum.unopened->reversed_quarter.empty();
    const std::string last =
        is_reversed ? sum.unopened->reversed_quarter : ledger::quarter_of(day_of(request_.ledger_time));
    bool can_cancel = is_reversed || (sum.unopened && rules_.has(RulesFeature::kCorrections));
    std::size_t length = 0;
    for (std::string quarter = request_.period; can_cancel && quarter <= last; quarter = ledger::next_quarter(quarter))
      can_cancel = ++length <= ledger::kProvenQuartersMax && !is_reported(quarter) &&
                   !published_.total_of(own(quarter)).proven();
    if (!can_cancel) return "report the total from your own records (event stats.trade).";
    return absl::StrCat(is_reversed ? "rely on the correction that has reversed the value"
                                    : "enter the value again from paper, as a correction",
                        ", and publish ", last, " once it has closed. That total can include ", request_.period,
                        " only if you type or prove no dollars for these quarters before then.");
  }

  /// Returns the commitments of the certificate that are booked in the requested quarter, and not reversed.
  [[nodiscard]] std::multiset<std::string> standing_in_period(const v1::CertificateRecord& certificate) const {
    std::multiset<std::string> commitments;
    for (const ledger::BookedValue& value : ledger::booked_values(certificate))
      if (is_own(value) && !value.is_omitted && value.quarter == request_.period && value.reversed_quarter.empty())
        commitments.insert(value.commitment);
    return commitments;
  }

  void open(const v1::CertificateRecord& certificate, const std::string& commitment) {
    for (const v1::ConfidentialValue* value : values_of(certificate))
      if (value->commitment() == commitment && !opened_.contains(commitment))
        if (auto opened = request_.open(certificate, *value)) opened_.emplace(commitment, *std::move(opened));
  }

  [[nodiscard]] FlowDraft already_proven() const {
    FlowDraft draft{flow_, FigureStatus::kProven, request_.period, request_.period};
    if (const auto proof = published_.proof_covering(own(request_.period)))
      draft = {flow_, FigureStatus::kProven, proof->from_period(), proof->period(), proof->value_cents()};
    add_draft_note(draft, "This total is already on the ledger.");
    return draft;
  }

  FlowDraft prove(const ShipmentLinks& shipments, std::vector<v1::Event>& proofs) {
    FlowDraft draft{flow_, is_reported(request_.period) ? FigureStatus::kReported : FigureStatus::kHeldBack};
    SpanSum sum = sum_of_span(shares_, quarters_);
    while (!sum.unopened_number.empty() && quarters_.size() > 1) {
      draft.reason =
          absl::StrCat("The span leaves out ", quarters_.front(), " and earlier quarters, because the value of ",
                       sum.unopened_number, " cannot be decrypted.");
      quarters_.erase(quarters_.begin());
      sum = sum_of_span(shares_, quarters_);
    }
    draft.from_period = quarters_.front();
    draft.period = request_.period;
    if (!sum.unopened_number.empty()) {
      draft.reason = absl::StrCat("The total cannot be proven, because the value of ", sum.unopened_number,
                                  " cannot be decrypted. If a viewing key is missing, restore it. Otherwise ",
                                  advice_without_key(sum));
      if (draft.status == FigureStatus::kHeldBack)
        add_draft_note(draft, "Once the carats are reported, no task reminds you of these dollars.");
      return draft;
    }
    draft.cents = sum.cents;
    if (!may_publish(shipments, sum, draft)) return draft;
    draft.status = FigureStatus::kProven;
    published_.add_drafted(request_.participant, draft);
    proofs.push_back(proof_of(sum));
    return draft;
  }

  /// Returns false if the span is held back. Notes in `draft` how it could reveal a price.
  bool may_publish(const ShipmentLinks& shipments, const SpanSum& sum, FlowDraft& draft) const {
    const char* outcome = draft.status == FigureStatus::kReported ? "not proven." : "carried into the next quarter.";
    const bool is_thin = (sum.new_certificates != 0 || sum.has_changes) &&
                         sum.other_certificates < ledger::kTotalCertificatesMin && !request_.discloses_thin_totals;
    if (is_thin) {
      add_draft_note(draft, "A total needs ", ledger::kTotalCertificatesMin,
                     " certificates besides those with the largest partner, but this one has ", sum.other_certificates,
                     sum.has_changes ? ", because changes to earlier certificates do not count" : "",
                     ". Publishing it could reveal a single price, so it is ", outcome);
      return false;
    }
    if (draft.status == FigureStatus::kReported && (is_period_corrected_ || !late_numbers_.empty()) &&
        published_.reported_cents(own(request_.period)) != sum.cents) {
      add_draft_note(
          draft,
          "The report states other dollars, and the difference could be the price of a late or corrected entry.");
      if (!request_.discloses_thin_totals) {
        add_draft_note(draft, "The total is therefore ", outcome);
        return false;
      }
    }
    PublishedTotals with_span = published_;
    with_span.add_drafted(request_.participant, draft);
    const auto exposed = shipments.exposed_price(
        own(request_.period), [&](const TotalQuarter& total) { return with_span.quarters_with(total); });
    if (!exposed) return true;
    add_draft_note(draft, "By adding and subtracting this total and those that are already published, ",
                   exposed->reader.empty() ? "any reader" : exposed->reader, " could calculate the price of ",
                   exposed->number, ", or a change to it.");
    if (!request_.discloses_thin_totals) add_draft_note(draft, "The total is therefore ", outcome);
    return request_.discloses_thin_totals;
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

  /// Explains what a proven span contains, and copies its total to `figures` if that is exactly the quarter's trade.
  void describe_span(FlowDraft& draft, v1::TradeFigures& figures) const {
    bool has_other_quarters = false;
    for (std::string quarter = draft.from_period; quarter <= draft.period; quarter = ledger::next_quarter(quarter)) {
      const v1::TotalRecord total = published_.total_of(own(quarter));
      has_other_quarters = has_other_quarters || (quarter != request_.period && total.entries() != 0);
    }
    if (has_other_quarters)
      add_draft_note(draft, "The total covers several quarters, so the report for ", request_.period,
                     " gives no dollars.");
    else if (!late_numbers_.empty())
      add_draft_note(draft,
                     "The dollars of late entries and corrections count in the quarter in which they were made. "
                     "That affects ",
                     *late_numbers_.begin(),
                     late_numbers_.size() > 1 ? absl::StrCat(" and ", late_numbers_.size() - 1, " more") : "",
                     ", so the total does not belong to the carats of ", request_.period,
                     ", and a new report gives no dollars.");
    if (draft.omitted_entries != 0)
      add_draft_note(draft, "The total is partial, because it lacks values that were not encrypted to ",
                     request_.participant, " (", draft.omitted_entries, ").");
    if (draft.unchecked_entries != 0)
      add_draft_note(draft, "It includes values that no second government can open (", draft.unchecked_entries, ").");
    if (!has_other_quarters && late_numbers_.empty() && draft.omitted_entries == 0)
      figures.set_value_cents(std::max<std::int64_t>(draft.cents.value_or(0), 0));
  }

  const TradeDraftRequest& request_;
  const ledger::Context& rules_;
  PublishedTotals& published_;
  const v1::TradeFlow flow_;
  std::vector<std::string> quarters_;  ///< The quarters that a new proof could cover; empty if the period is proven.
  std::vector<TotalShare> shares_;
  std::map<std::string, OpenedValue> opened_;  ///< The values of the shipment that is being added, by commitment.
  bool is_period_corrected_{};  ///< True if a correction has added or removed a value of the requested quarter.
  std::vector<ledger::BookedValue> unchecked_or_omitted_;
  std::set<std::string> late_numbers_;  ///< The certificates that separate the period's dollars from its carats.
};

v1::TradeFigures filed_figures(const v1::StatisticsRecord& filed, v1::TradeFlow flow) {
  const bool is_export = flow == v1::TRADE_FLOW_EXPORT;
  v1::TradeFigures figures;
  figures.set_certificates(is_export ? filed.exported_certificates() : filed.imported_certificates());
  figures.set_weight_centicarats(is_export ? filed.exported_centicarats() : filed.imported_centicarats());
  figures.set_value_cents(is_export ? filed.exported_value_cents() : filed.imported_value_cents());
  return figures;
}

/// Turns a drafted report into a restatement of the one that is filed. Returns false if there is nothing to restate.
/// Restated figures have no dollars, because their difference from the earlier dollars would be one price.
bool restate_report(const TradeDraftRequest& request, const v1::StatisticsRecord& filed, std::vector<FlowDraft>& flows,
                    v1::StatsTrade& report) {
  bool restates = false;
  for (FlowDraft& flow : flows) {
    v1::TradeFigures& figures =
        *(flow.flow == v1::TRADE_FLOW_EXPORT ? report.mutable_exports() : report.mutable_imports());
    const bool is_outdated = request.outdated_flows.contains(flow.flow);
    // Without its typed dollars, the quarter could join a later span, from which readers could subtract them.
    if (!is_outdated || flow.status == FigureStatus::kReported) {
      if (is_outdated)
        add_draft_note(flow,
                       "The filed report no longer matches the ledger, but its dollars are not proven. Correct it "
                       "from your own records (event stats.trade).");
      figures = filed_figures(filed, flow.flow);
      continue;
    }
    figures.clear_value_cents();
    add_draft_note(flow, "The filed report no longer matches the ledger. It is restated from ",
                   format_hundredths(filed_figures(filed, flow.flow).weight_centicarats()), " to ",
                   format_hundredths(figures.weight_centicarats()), " carats, without dollars.");
    restates = true;
  }
  report.set_cause("late entries or corrections changed the certificates or carats");
  return restates;
}

const char* figure_status_name(FigureStatus status) {
  return status == FigureStatus::kProven ? "proven" : status == FigureStatus::kReported ? "reported" : "held_back";
}

}  // namespace

Result<TradeDraft> draft_trade_report(const TradeDraftRequest& request) {
  facts::RulesView view(request.state, request.ledger_time);
  const ledger::Context& rules = view.context();
  if (!ledger::has_confidential_values(rules))
    return fail(Reason::NOT_CONFIDENTIAL, "", "the values on this network are plaintext, so totals need no proof",
                "Report them with stats.trade.");
  TRY(ledger::provable_quarters(rules, request.participant, "", request.period));
  PublishedTotals published(rules);
  FlowDrafter exports(request, rules, published, v1::TRADE_FLOW_EXPORT);
  FlowDrafter imports(request, rules, published, v1::TRADE_FLOW_IMPORT);
  ShipmentLinks shipments;
  Result<void> complete;
  TRY(request.for_each_certificate([&](const v1::CertificateRecord& certificate) {
    if (!complete || !certificate.replaced_by().empty()) return;
    const auto shipment = read_booked_shipment(request.state, certificate, [&](const v1::CorrectionRecord& correction) {
      exports.add_correction(correction);
      imports.add_correction(correction);
    });
    if (!shipment) {
      complete = std::unexpected(shipment.error());
      return;
    }
    shipments.add(certificate.number(), *shipment);
    exports.add_shipment(certificate, *shipment);
    imports.add_shipment(certificate, *shipment);
  }));
  TRY(complete);

  v1::StatsTrade report;
  report.set_period(request.period);
  *report.mutable_exports() = request.exports;
  *report.mutable_imports() = request.imports;
  TradeDraft draft;
  draft.flows.push_back(exports.finish(shipments, *report.mutable_exports(), draft.events));
  draft.flows.push_back(imports.finish(shipments, *report.mutable_imports(), draft.events));
  const auto filed =
      rules.transaction.find<v1::StatisticsRecord>(absl::StrCat(request.participant, "-", request.period));
  if (!filed || filed->version() == 0 || restate_report(request, *filed, draft.flows, report))
    draft.events.push_back(make_event(report));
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
        {"reason", flow.reason},
        {"unchecked_entries", flow.unchecked_entries},
        {"omitted_entries", flow.omitted_entries}});
  return {{"events", std::move(events)}, {"flows", std::move(flows)}};
}

}  // namespace kimberlite::guidance

#include "node/prepare/rows/acknowledged_rows.h"

#include <algorithm>
#include <ranges>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/certificate/steps.h"
#include "node/ledger/recording/events.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/transaction.h"
#include "node/prepare/seals.h"

namespace kimberlite::prepare {

LineMatch match_acknowledgement(const StateReader& state, v1::Event event, const boost::json::object& typed) {
  if (!facts::is_in_force(state, RulesFeature::kRestatedAcknowledgements)) return {};
  mark_omitted_seals(event, typed, ledger::newest_rules(state).number());
  const v1::ReceiptAcknowledge& row = event.receipt_acknowledge();
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(row.number());
  if (!certificate || !certificate->has_acknowledgement()) return {};
  const auto is_same = [&](const v1::Acknowledgement& given) {
    // An acknowledgement has no dollars if the certificate's value is confidential.
    return given.weight_centicarats() == row.weight_centicarats() &&
           (certificate->has_declared_value() || given.value_cents() == row.value_cents()) &&
           given.parcels() == row.parcels() && given.seals_intact() == row.seals_intact() &&
           (!given.seals_unreported() || row.seals_unreported());
  };
  if (is_same(certificate->acknowledgement()) || std::ranges::any_of(certificate->earlier_acknowledgements(), is_same))
    return {.is_on_ledger = true};
  return {.rejection = second_acknowledgement()};
}

RowPlan second_acknowledgement() {
  return {RowPlan::Step::kReject,
          {Reason::ALREADY_ACKNOWLEDGED, "number",
           "the importing trader has already acknowledged receipt, and an import does not correct that",
           "To correct it, run `kimberlite acknowledge`."}};
}

std::vector<v1::HistoryLine> steps_behind_hold(const LedgerView& ledger, const std::string& party,
                                               const v1::Event& event) {
  if (!event.has_receipt_confirm()) return {};
  const std::string id = facts::resolve_numbers_in(ledger.stored, event, party).event.receipt_confirm().number();
  const auto certificate = ledger::Transaction(ledger.stored).find<v1::CertificateRecord>(id);
  if (!certificate || certificate->state() != v1::CERTIFICATE_STATE_HELD) return {};
  facts::RulesView rules(ledger.stored, ledger.now);
  std::vector<v1::HistoryLine> steps;
  for (const v1::HistoryLine& line : std::views::reverse(certificate->history())) {
    const bool starts_on_hold =
        line.event() == "cert.record" && !ledger::cause_of_hold(rules.context(), *certificate).empty();
    if (starts_on_hold || line.event().starts_with("receipt.")) steps.push_back(line);
    // Goods that are on hold can be held again only to state a measurement.
    if (line.event() == "receipt.hold" && !ledger::has_measurement(line)) break;
  }
  const v1::Acknowledgement& found = certificate->acknowledgement();
  const bool found_as_declared = found.weight_centicarats() == certificate->weight_centicarats() &&
                                 found.parcels() == certificate->parcels() &&
                                 certificate->earlier_acknowledgements().empty();
  if (found_as_declared && steps.size() > 1)
    std::erase_if(steps, [](const v1::HistoryLine& line) { return line.event() == "receipt.acknowledge"; });
  return steps;
}

}  // namespace kimberlite::prepare

#include "node/prepare/rows/acknowledged_rows.h"

#include <algorithm>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/certificate_ids.h"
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

std::string acknowledgement_behind_hold(const LedgerView& ledger, const std::string& party, const v1::Event& event) {
  if (!event.has_receipt_confirm()) return {};
  const std::string id = facts::resolve_numbers_in(ledger.stored, event, party).event.receipt_confirm().number();
  const auto certificate = ledger::Transaction(ledger.stored).find<v1::CertificateRecord>(id);
  if (!certificate || certificate->state() != v1::CERTIFICATE_STATE_HELD) return {};
  facts::RulesView rules(ledger.stored, ledger.now);
  if (!certificate->printed_number().empty() && !ledger::cause_of_hold(rules.context(), *certificate).empty())
    return {};
  std::string envelope_id;
  for (const v1::HistoryLine& line : certificate->history()) {
    if (line.event() == "receipt.hold" || line.event() == "receipt.withdraw") return {};
    if (line.event() == "receipt.acknowledge") envelope_id = line.envelope_id();
  }
  return envelope_id;
}

}  // namespace kimberlite::prepare

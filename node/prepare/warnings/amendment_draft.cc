#include "node/prepare/warnings/amendment_draft.h"

#include "kimberlite/v1/corrections.pb.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/transaction.h"
#include "proto/messages/event.h"

namespace kimberlite::prepare {

std::optional<AmendmentDraft> amendment_draft(const StateReader& state, const v1::Event& event) {
  v1::CorrectCertificate details;
  v1::CorrectTrader trader;
  const bool has_details = event.other().UnpackTo(&details);
  if (!has_details && !event.other().UnpackTo(&trader)) return std::nullopt;
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(event_certificate_number(event));
  if (!certificate) return std::nullopt;
  AmendmentDraft draft{*certificate, *certificate};
  v1::CertificateRecord& after = draft.after;
  after.set_importer_trader(has_details ? details.importer_trader() : trader.importer_trader());
  if (!has_details) return draft;
  after.set_importer(details.importer());
  after.set_exporter_trader(details.exporter_trader());
  after.set_weight_centicarats(details.weight_centicarats());
  // A confidential value is omitted if it does not change.
  if (details.value_cents() != 0) after.set_value_cents(details.value_cents());
  after.set_parcels(details.parcels());
  after.set_zone(details.zone());
  after.set_issue_day(details.issue_day());
  after.set_expiry_day(details.expiry_day());
  *after.mutable_hs_lines() = details.hs_lines();
  *after.mutable_sources() = details.sources();
  after.set_allocated(details.allocated());
  after.set_mined_centicarats(details.mined_centicarats());
  after.set_mined_origin(details.mined_origin());
  ledger::OriginSet origins = ledger::listed_origins(details);
  if (origins.empty()) origins.has_unknown = true;
  ledger::set_origins(after, origins);
  return draft;
}

}  // namespace kimberlite::prepare

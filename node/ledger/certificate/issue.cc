#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/amounts.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

Result<void> check_exporter(const Context& context, const v1::CertificateIssue& event) {
  const std::string& exporter = context.signer.party();
  if (!is_member(context, exporter))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({exporter, " is not currently a participant"}));
  TRY(require_exporting_office(context.signer));
  TRY(require_named_office(context.signer, event.body()));
  if (const auto bar = trade_bar(context, exporter))
    return fail(Reason::EXPORTER_EMBARGOED, "", concat({"the measure ", bar->id(), " bars ", exporter, " from trade"}));
  return {};
}

Result<void> check_number(const Context& context, const v1::CertificateIssue& event) {
  TRY(require_own_number(context, event.number()));
  // Opening lots (initial stock) and certificates must not share a name. Under older rules versions, the genesis
  // document could give a lot a name that looks like an 8-digit certificate number.
  const bool is_lot =
      event.number().size() > kUsualNumberBytes && context.transaction.contains(key_of<v1::LotRecord>(event.number()));
  if (is_lot || context.transaction.contains(key_of<v1::CertificateRecord>(event.number())))
    return fail(Reason::DUPLICATE_NUMBER, "number", concat({"the number ", event.number(), " has already been used"}));
  return {};
}

Result<void> check_importer(const Context& context, const v1::CertificateIssue& event) {
  const std::string& importer = event.importer();
  if (importer == context.signer.party())
    return fail(Reason::INTRA_PARTICIPANT, "importer", concat({"the exporter and the importer are both ", importer}));
  if (!is_member(context, importer))
    return fail(Reason::IMPORTER_NOT_PARTICIPANT, "importer", concat({importer, " is not currently a participant"}));
  if (const auto bar = trade_bar(context, importer))
    return fail(Reason::IMPORTER_EMBARGOED, "importer",
                concat({"the measure ", bar->id(), " bars ", importer, " from trade"}));
  return {};
}

Result<void> check_amounts(const v1::CertificateIssue& event) {
  TRY(require_weight(event.weight_centicarats()));
  TRY(require_value(event.value_cents()));
  if (event.parcels() < 1) return fail(Reason::BAD_AMOUNT, "parcels", "a shipment must have at least one parcel");
  TRY(require_received_parcels(event.parcels()));
  TRY(require_line_amounts(event.hs_lines()));
  return require_lines_add_up(event.hs_lines(), event.weight_centicarats(), event.value_cents());
}

Result<void> prove_production(const Context& context, const v1::CertificateIssue& event) {
  if (event.sources_size() != 0)
    return fail(Reason::ORIGIN_NOT_PROVEN, "sources",
                "a certificate for production (diamonds mined in your own territory) must not list sources. Remove the "
                "sources, or set the basis to reexport.");
  if (event.origin().empty())
    return fail(Reason::ORIGIN_NOT_PROVEN, "origin",
                concat({"a certificate for production (diamonds mined in your own territory) needs an origin. Give the "
                        "territory of ",
                        context.signer.party(), " where the diamonds were mined."}));
  if (territory_holder(context, event.origin()) != context.signer.party())
    return fail(Reason::ORIGIN_NOT_PROVEN, "origin",
                concat({"for diamonds that you export as your own production, the origin must be a territory of ",
                        context.signer.party(), ", but is \"", event.origin(),
                        "\". Correct the origin, or set the basis to reexport."}));
  return {};
}

Result<void> prove_reexport(Context& context, const v1::CertificateIssue& event) {
  TRY_ASSIGN(const std::string proven, draw_sources(context, event));
  if (event.origin() != proven)
    return fail(Reason::ORIGIN_NOT_PROVEN, "origin",
                concat({"the origin \"", event.origin(), "\" does not match the sources, ",
                        proven.empty() ? "which are of mixed origin. Leave the origin empty"
                                       : "which all have the same origin. Set the origin to ",
                        proven, "."}));
  return {};
}

Result<void> check_origin(Context& context, const v1::CertificateIssue& event) {
  if (!event.origin().empty())
    if (const auto embargo = origin_embargo(context, event.origin()))
      return fail(Reason::ORIGIN_EMBARGOED, "origin",
                  concat({"the measure ", embargo->id(), " bans trade in diamonds from ", event.origin()}));
  if (event.basis() == v1::BASIS_PRODUCTION) return prove_production(context, event);
  if (event.basis() == v1::BASIS_REEXPORT) return prove_reexport(context, event);
  return fail(Reason::ORIGIN_NOT_PROVEN, "basis", "the basis is missing or invalid. Set it to production or reexport.");
}

v1::CertificateRecord record_of(const Context& context, const v1::CertificateIssue& event) {
  v1::CertificateRecord record;
  record.set_number(event.number());
  record.set_state(v1::CERTIFICATE_STATE_ISSUED);
  record.set_exporter(context.signer.party());
  record.set_importer(event.importer());
  record.set_issuing_body(event.body());
  record.set_basis(event.basis());
  record.set_origin(event.origin());
  record.set_weight_centicarats(event.weight_centicarats());
  record.set_value_cents(event.value_cents());
  record.set_parcels(event.parcels());
  *record.mutable_hs_lines() = event.hs_lines();
  *record.mutable_sources() = event.sources();
  record.set_issue_day(event.issue_day());
  record.set_expiry_day(event.expiry_day());
  record.set_exporter_trader(event.exporter_trader());
  record.set_importer_trader(event.importer_trader());
  record.set_private_digest(event.private_digest());
  record.set_issued_ms(context.now.value);
  record.set_zone(event.zone());
  record.set_late_cause(event.late_cause());
  return record;
}

/// Marks the certificate as pending if a measure requires an expert to co-approve the exporter's production.
void await_coapproval_if_monitored(const Context& context, v1::CertificateRecord& record) {
  if (record.basis() != v1::BASIS_PRODUCTION) return;
  auto measure = export_monitoring(context, record.exporter());
  if (!measure) measure = partial_export(context, record.exporter());
  if (!measure || (measure->kind() == v1::MEASURE_KIND_PARTIAL_EXPORT && measure->approvers().empty())) return;
  record.set_state(v1::CERTIFICATE_STATE_PENDING_COAPPROVAL);
  *record.mutable_approvers() = measure->approvers();
}

/// Fails with UNKNOWN_TRADER if the certificate names an unregistered trader. An unregistered importing trader has no
/// key, and so could never acknowledge receipt.
Result<void> check_traders(const Context& context, const v1::CertificateIssue& event) {
  const auto check = [&](const std::string& participant, const std::string& trader,
                         std::string_view field) -> Result<void> {
    if (trader.empty() || is_registered_trader(context, participant, trader)) return {};
    return fail(Reason::UNKNOWN_TRADER, std::string(field),
                concat({participant, " has not registered the trader ", trader}));
  };
  TRY(check(context.signer.party(), event.exporter_trader(), "exporter_trader"));
  return check(event.importer(), event.importer_trader(), "importer_trader");
}

}  // namespace

Result<void> apply(Context& context, const v1::CertificateIssue& event) {
  TRY(check_exporter(context, event));
  TRY(check_number(context, event));
  TRY(check_importer(context, event));
  TRY(check_amounts(event));
  const std::int32_t late_days = event.late_cause().empty() ? 0 : late_entry_days(context, event.issue_day());
  if (auto dates = require_dates(context, event.issue_day(), event.expiry_day(), late_days); !dates) {
    const bool is_late = dates.error().field == "issue_day" && event.issue_day() < today(context);
    if (is_late && late_days == 0)
      dates.error().message +=
          ". Correct the date or, to enter an older printed certificate, give the reason for the delay (late_cause).";
    return dates;
  }
  TRY(check_origin(context, event));
  if (event.basis() == v1::BASIS_PRODUCTION) TRY(require_open_zone(context, context.signer.party(), event.zone()));
  TRY(check_traders(context, event));

  v1::CertificateRecord record = record_of(context, event);
  TRY(require_allowed_on_day(context, event.issue_day(), "issue_day", [&](const Context& then) -> Result<void> {
    TRY(require_may_trade(then, record));
    return require_own_number(then, event.number());
  }));
  await_coapproval_if_monitored(context, record);
  store_certificate(context, record);
  return {};
}

}  // namespace kimberlite::ledger

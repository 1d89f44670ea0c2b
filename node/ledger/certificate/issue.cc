#include "node/ledger/certificate/issue.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/certificate/dates.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/certificate/events.h"
#include "node/ledger/certificate/record.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/sources.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/amounts.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/state_key.h"
#include "node/ledger/values/encrypted_values.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

/// Returns true if only the restrictions of the issue date can refuse the certificate.
bool is_from_past(const Context& context, const v1::CertificateIssue& event) {
  return may_be_of_any_age(context, event.basis()) && !event.late_cause().empty() && event.issue_day() < today(context);
}

Result<void> check_exporter(const Context& context, const v1::CertificateIssue& event) {
  const std::string& exporter = context.signer.party();
  if (!is_member(context, exporter))
    return fail(Reason::NOT_A_PARTICIPANT, "", concat({exporter, " is not currently a participant"}));
  TRY(require_exporting_office(context.signer));
  TRY(require_named_office(context.signer, event.body()));
  if (const auto bar = trade_bar(context, exporter); bar && !is_from_past(context, event))
    return fail(Reason::EXPORTER_EMBARGOED, "", concat({"the measure ", bar->id(), " bars ", exporter, " from trade"}));
  return {};
}

Result<void> check_number(const Context& context, const v1::CertificateIssue& event) {
  TRY(require_own_number(context, event.number()));
  // Opening lots (initial stock) and certificates must not share a name. Under older rules versions, the genesis
  // document could give a lot a name that looks like an 8-digit certificate number.
  const bool is_lot =
      event.number().size() > kUsualNumberBytes && context.transaction.contains(key_of<v1::LotRecord>(event.number()));
  if (is_lot)
    return fail(Reason::DUPLICATE_NUMBER, "number", concat({"the number ", event.number(), " has already been used"}));
  return require_unissued(context, event.number());
}

Remedy advice_on_age(const Context& context, std::int32_t late_days) {
  if (late_days == 0)
    return "Correct the date or, to enter an older printed certificate, give the reason for the delay" +
           in_field("late_cause") + ".";
  return concat({"Older production can be entered from rules version ",
                 std::to_string(first_version_with(RulesFeature::kProductionAtAnyAge)),
                 ", or after a motion has raised late_entry_days. Until then, use the earliest allowed date, ",
                 format_date(today(context) - late_days), ", and state the true dates in a note (event cert.note). ",
                 "The statistics and the checks of measures then use the false dates."});
}

Result<void> check_dates(const Context& context, const v1::CertificateIssue& event) {
  const std::int32_t late_days =
      event.late_cause().empty() ? 0 : late_entry_days(context, event.issue_day(), event.basis());
  Result<void> dates = require_dates(context, event.issue_day(), event.expiry_day(), late_days);
  const std::int32_t slack = context.network.parameters().issue_date_slack_days();
  const bool is_too_old = event.issue_day() < today(context) - std::max(late_days, slack);
  if (!dates && is_too_old && (late_days == 0 || event.basis() == v1::BASIS_PRODUCTION))
    dates.error().message.add_remedy(advice_on_age(context, late_days));
  return dates;
}

/// Returns the origins that the event states, which are none for a mixed parcel without a list.
Result<OriginSet> stated_origins(const v1::CertificateIssue& event) {
  OriginSet listed = listed_origins(event);
  if (event.origin().empty()) return listed;
  if (listed.empty() || listed.single() == event.origin()) return OriginSet{{event.origin()}, false};
  return fail(Reason::ORIGIN_NOT_PROVEN, "origin",
              concat({"the origin is ", event.origin(), ", but the list of origins is ", listed.to_string()}),
              "Give either the only origin or the list.");
}

std::string origin_field(const v1::CertificateIssue& event) {
  return event.origin().empty() && !listed_origins(event).empty() ? "origins" : "origin";
}

Result<OriginSet> draw_imported_part(Context& context, const v1::CertificateIssue& event) {
  const EmbargoCheck check = is_from_past(context, event) ? EmbargoCheck::kByCaller : EmbargoCheck::kToday;
  return draw_sources(context, event.sources(), sourced_weight(event), StockUse::kReexport, check);
}

Result<void> prove_mixed_production(Context& context, const v1::CertificateIssue& event, const OriginSet& stated) {
  if (territory_holder(context, event.mined_origin()) != context.signer.party())
    return fail(Reason::ORIGIN_NOT_PROVEN, "mined_origin",
                concat({"the origin of the mined part must be a territory of ", context.signer.party(), ", but is \"",
                        event.mined_origin(), "\""}),
                "Correct it or, if you mined none of the goods, set the basis to reexport.");
  TRY_ASSIGN(const OriginSet proven, draw_imported_part(context, event));
  if (proven.without(stated).empty()) return {};
  return fail(Reason::ORIGIN_NOT_PROVEN, origin_field(event),
              concat({"the origins (", stated.to_string(), ") must include the origins of the sources (",
                      proven.to_string(), ")"}),
              "List the origins of both the mined and the imported goods, or correct the sources.");
}

Result<void> prove_production(const Context& context, const v1::CertificateIssue& event, const OriginSet& stated) {
  if (stated.empty() || stated.has_unknown)
    return fail(Reason::ORIGIN_NOT_PROVEN, stated.has_unknown ? "unknown_origin" : "origin",
                "a certificate for production (diamonds mined in your own territory) needs an origin",
                concat({"Give the territory of ", context.signer.party(), " where the diamonds were mined."}));
  for (const std::string& origin : stated.known)
    if (territory_holder(context, origin) != context.signer.party())
      return fail(Reason::ORIGIN_NOT_PROVEN, origin_field(event),
                  concat({"for diamonds that you export as your own production, the origin must be a territory of ",
                          context.signer.party(), ", but is \"", origin, "\""}),
                  "Correct the origin or, if all the goods were imported, set the basis to reexport.");
  return {};
}

Result<OriginSet> prove_reexport(Context& context, const v1::CertificateIssue& event, const OriginSet& stated) {
  // Allocated sources say nothing about the stones, so they must not supply the origins.
  if (event.allocated() && stated.empty())
    return fail(Reason::ORIGIN_NOT_PROVEN, "origins", "a re-export with allocated sources must state its origins",
                "Give those that the trader declared, or state that they are unknown.");
  if (event.sources().empty() && context.has(RulesFeature::kFurtherOrigins))
    return fail(Reason::SOURCES_NOT_EQUAL, "sources", "a re-export needs the lots that the goods came from",
                "Name them, or let your client take the oldest (allocated).");
  TRY_ASSIGN(OriginSet proven, draw_imported_part(context, event));
  if (OriginSet listed = listed_origins(event); !listed.empty()) {
    const bool may_add = context.has(RulesFeature::kFurtherOrigins);
    if (may_add ? proven.without(listed).empty() : listed == proven) return listed;
    return fail(Reason::ORIGIN_NOT_PROVEN, "origins",
                concat({"the list of origins (", listed.to_string(), may_add ? ") must include" : ") must equal",
                        " the origins of the sources (", proven.to_string(), ")"}),
                "Correct the list or the sources, or omit the list.");
  }
  // Released clients state no list. Their mixed parcels still get all origins of their sources.
  const std::string single = proven.single();
  if (event.origin() == single) return proven;
  return fail(Reason::ORIGIN_NOT_PROVEN, "origin",
              concat({"the origin \"", event.origin(), "\" does not match the sources, ",
                      single.empty() ? "which are of mixed origin" : "which all have the same origin"}),
              single.empty() ? "Leave the origin empty." : concat({"Set the origin to ", single, "."}));
}

/// Returns the origins of the goods, and draws the imported carats from their sources.
Result<OriginSet> prove_origins(Context& context, const v1::CertificateIssue& event) {
  TRY_ASSIGN(OriginSet stated, stated_origins(event));
  if (!is_from_past(context, event)) TRY(require_no_embargo(context, stated, origin_field(event)));
  if (event.basis() != v1::BASIS_PRODUCTION && event.basis() != v1::BASIS_REEXPORT)
    return fail(Reason::ORIGIN_NOT_PROVEN, "basis", "the basis is missing or invalid",
                "Set it to production or reexport.");
  TRY(check_parts(event.basis(), parts_of(event), stated));
  if (event.basis() == v1::BASIS_REEXPORT) return prove_reexport(context, event, stated);
  TRY(is_mixed_production(event) ? prove_mixed_production(context, event, stated)
                                 : prove_production(context, event, stated));
  return stated;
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
  record.set_allocated(event.allocated());
  record.set_mined_centicarats(event.mined_centicarats());
  record.set_mined_origin(event.mined_origin());
  record.set_issue_day(event.issue_day());
  record.set_expiry_day(event.expiry_day());
  record.set_exporter_trader(event.exporter_trader());
  record.set_importer_trader(event.importer_trader());
  record.set_private_digest(event.private_digest());
  record.set_issued_ms(context.now.value);
  record.set_zone(event.zone());
  record.set_late_cause(event.late_cause());
  if (context.has(RulesFeature::kUnconnectedParticipants)) record.set_vouched_by(v1::VOUCHER_EXPORTER);
  return record;
}

/// Marks the certificate as pending if a measure requires an expert to co-approve the exporter's production.
void await_coapproval_if_monitored(const Context& context, v1::CertificateRecord& record) {
  if (record.basis() != v1::BASIS_PRODUCTION) return;
  auto measure = measure_needing_approval(context, record.exporter());
  // For overdue production, the expert of its own dates signs the shipment instead.
  if (!measure && context.has(RulesFeature::kProductionAtAnyAge) && record.issue_day() < today(context) &&
      !record.overdue_entry())
    for (v1::MeasureRecord& earlier : measures_needing_approval_on(context, record.exporter(), record.issue_day()))
      measure = std::move(earlier);
  if (!measure) return;
  record.set_state(v1::CERTIFICATE_STATE_PENDING_COAPPROVAL);
  *record.mutable_approvers() = measure->approvers();
}

Explanation why_no_importer(const std::string& code) {
  if (code == "HK") return {"HK is not a participant itself", "Hong Kong takes part through China, so enter CN."};
  if (code == "LI")
    return {"LI is not a participant itself", "Liechtenstein takes part through Switzerland, so enter CH."};
  return concat({code, " is not currently a participant"});
}

}  // namespace

Result<void> check_importer(const Context& context, const std::string& importer) {
  if (importer == context.signer.party())
    return fail(Reason::INTRA_PARTICIPANT, "importer", concat({"the exporter and the importer are both ", importer}));
  if (!is_member(context, importer))
    return fail(Reason::IMPORTER_NOT_PARTICIPANT, "importer", why_no_importer(importer));
  if (const auto bar = trade_bar(context, importer))
    return fail(Reason::IMPORTER_EMBARGOED, "importer",
                concat({"the measure ", bar->id(), " bars ", importer, " from trade"}));
  return {};
}

Result<void> check_importing_trader(const Context& context, const std::string& importer, const std::string& trader) {
  Result<void> known = require_registered_trader(context, importer, trader, "importer_trader");
  // An importer that is not connected has registered no traders.
  return !known && is_unconnected(context, importer) ? Result<void>() : known;
}

std::optional<v1::MeasureRecord> measure_needing_approval(const Context& context, const std::string& exporter) {
  if (auto measure = export_monitoring(context, exporter)) return measure;
  auto measure = partial_export(context, exporter);
  return measure && !measure->approvers().empty() ? measure : std::nullopt;
}

std::vector<v1::MeasureRecord> measures_needing_approval_on(const Context& context, const std::string& exporter,
                                                            std::int32_t day) {
  std::vector<v1::MeasureRecord> measures;
  Context then = context;
  for (const std::int64_t at_ms : {day * kDayMs, ((day + 1) * kDayMs) - 1}) {
    then.now = TimeMs{at_ms};
    if (auto measure = measure_needing_approval(then, exporter)) measures.push_back(*std::move(measure));
  }
  return measures;
}

Result<void> apply(Context& context, const v1::CertificateIssue& event) {
  TRY(check_exporter(context, event));
  TRY(check_number(context, event));
  const auto may_import = [&](const Context& at) { return check_importer(at, event.importer()); };
  if (const Result<void> allowed = may_import(context); !allowed)
    if (!is_from_past(context, event) || !require_allowed_during(context, event.issue_day(), "", may_import))
      return allowed;
  TRY(require_declared_amounts(context, event.weight_centicarats(), event.value_cents(), event.parcels(),
                               event.hs_lines()));
  TRY(check_dates(context, event));
  TRY_ASSIGN(const OriginSet origins, prove_origins(context, event));
  if (event.basis() == v1::BASIS_PRODUCTION && !is_from_past(context, event))
    TRY(require_open_zone(context, context.signer.party(), event.zone()));
  TRY(require_registered_trader(context, context.signer.party(), event.exporter_trader(), "exporter_trader"));
  TRY(check_importing_trader(context, event.importer(), event.importer_trader()));

  v1::CertificateRecord record = record_of(context, event);
  TRY(declare_value(context, record, event.number(), event.encrypted_value()));
  if (context.has(RulesFeature::kOriginSets)) set_origins(record, origins);
  const auto may_issue = [&](const Context& then) -> Result<void> {
    TRY(require_may_trade(then, record));
    return require_own_number(then, event.number());
  };
  const bool is_barred_today = is_from_past(context, event) && !require_may_trade(context, record);
  TRY(is_barred_today ? require_allowed_during(context, event.issue_day(), "issue_day", may_issue)
                      : require_allowed_on_day(context, event.issue_day(), "issue_day", may_issue));
  TRY(mark_if_overdue(context, record));
  await_coapproval_if_monitored(context, record);
  store_certificate(context, record);
  update_duplicate_flags(context, event.number());
  return {};
}

}  // namespace kimberlite::ledger

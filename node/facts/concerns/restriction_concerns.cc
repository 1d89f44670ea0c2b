#include "node/facts/concerns/restriction_concerns.h"

#include <algorithm>
#include <utility>

#include "node/facts/concerns/certificate_steps.h"
#include "node/facts/phase.h"
#include "node/ledger/certificate/barred_shipment.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/closed_areas.h"
#include "node/ledger/lookups/import_bans.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/state_key.h"
#include "node/ledger/stock/balances.h"

namespace kimberlite::facts {
namespace {

bool lists_measure(const Findings& findings, const std::string& id) {
  return std::ranges::any_of(findings, [&](const Finding& finding) {
    const boost::json::value* measure = finding.concern.values.if_contains("measure");
    return measure != nullptr && measure->as_string() == id;
  });
}

/// `is_stock` is true if the goods could otherwise be re-exported, which the rules refuse under an embargo.
void add_measure(const std::optional<v1::MeasureRecord>& measure, bool is_stock, Findings& findings) {
  if (!measure || lists_measure(findings, measure->id())) return;
  findings.push_back({make_concern(is_stock ? "stock_embargoed" : "measure",
                                   is_stock ? ConcernLevel::kStop : ConcernLevel::kCheck, measure->imposed_by(),
                                   measure->from_ms(), {{"measure", measure->id()}, {"target", measure->target()}})});
  if (!measure->resolution().empty()) findings.back().concern.values["resolution"] = measure->resolution();
}

void find_embargoes(const ledger::Context& context, const ledger::OriginSet& origins, bool is_stock,
                    Findings& findings) {
  for (const std::string& origin : origins.known)
    add_measure(ledger::origin_embargo(context, origin), is_stock, findings);
}

std::optional<ledger::ApplicableBan> ban_before_receipt(const ledger::Context& context,
                                                        const v1::CertificateRecord& certificate) {
  if (ledger::is_confirmed(certificate) && !certificate.unchecked()) return std::nullopt;
  // The rules let an office confirm a trader's receipt whose goods are already in use.
  if (context.has(RulesFeature::kBansStateTheirStart) && ledger::used_centicarats(certificate) > 0) return std::nullopt;
  return ledger::find_import_ban(context.transaction, context.rules_version,
                                 ledger::acting_participant(context, certificate.importer()), certificate);
}

/// A concern shows when a ban reached the ledger, which can be after its start.
std::int64_t ban_known_since_ms(const v1::BanRecord& ban) {
  return std::max(ban.from_ms(), ban.entered_ms());
}

/// Returns a ban that allows the goods no exception, or else `first`, which is the ban that the rules find first.
v1::BanRecord strictest_ban(const ledger::Context& context, v1::CertificateRecord certificate,
                            const v1::BanRecord& first) {
  v1::BanRecord ban = first;
  // Each round excepts another territory. Only a forged file can name one twice.
  while (ledger::can_be_excepted(certificate, ban, context.rules_version) &&
         std::ranges::count(certificate.excepted_bans(), ban.origin()) == 0) {
    certificate.add_excepted_bans(ban.origin());
    auto next = ban_before_receipt(context, certificate);
    if (!next) return first;
    ban = std::move(next->ban);
  }
  return ban;
}

void add_trade_bar(const Result<void>& may_trade, const v1::CertificateRecord& certificate, Findings& findings) {
  if (may_trade) return;
  const Error& bar = may_trade.error();
  findings.push_back(
      {make_concern("trade_barred", ConcernLevel::kStop, "", 0,
                    {{"reason", reason_name(bar.reason)}, {"cause", bar.message.text()}}),
       bar.reason == Reason::ZONE_NOT_ALLOWED ? ledger::key_of<v1::ClosedAreasRecord>(certificate.exporter()) : ""});
}

}  // namespace

bool is_subject_to_restrictions(const v1::CertificateRecord& certificate) {
  return is_in_phase(certificate, {kUnshipped, kUnderWay, kReceived});
}

void find_restrictions(const ledger::Context& context, const v1::CertificateRecord& certificate, Findings& findings) {
  find_ban(context, certificate, findings);
  for (auto& [concern, private_key] : findings)
    if (concern.code() == "origin_removed" &&
        find_hidden_origin(context, certificate, std::string(concern.values.at("origin").as_string())))
      concern.level = ConcernLevel::kCheck;
  if (is_in_phase(certificate, {kUnshipped})) {
    add_trade_bar(ledger::require_may_trade(context, certificate), certificate, findings);
    return;
  }
  // A measure on the exporter that begins after the receipt does not concern the goods, unlike an embargo on the
  // origin.
  const bool is_received = ledger::is_confirmed(certificate);
  if (!is_received) add_measure(ledger::trade_bar(context, certificate.exporter()), false, findings);
  find_embargoes(context, ledger::origins_of(certificate),
                 is_received && ledger::remaining_centicarats(certificate) > 0, findings);
  for (const std::string& id : certificate.measures())
    if (!lists_measure(findings, id))
      findings.push_back({make_concern("arrived_under_measure", ConcernLevel::kNote, "", 0, {{"measure", id}})});
  find_closure(context, certificate.exporter(), {certificate.zone()}, findings);
  // Only a correction can admit such a shipment, and older proofs lack the importer's measures.
  if (certificate.last_correction().empty() && !certificate.replaces_corrected()) return;
  find_shipment_under_measure(context, certificate, findings);
}

void find_shipment_under_measure(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                 Findings& findings) {
  if (const auto measure = ledger::measure_at_shipment(context, certificate))
    findings.push_back(
        {make_concern("shipped_under_measure", ConcernLevel::kCheck, "", 0, {{"measure", measure->id()}})});
}

void find_restrictions(const ledger::Context& context, const v1::LotRecord& lot, Findings& findings) {
  find_embargoes(context, ledger::origins_of(lot), ledger::remaining_centicarats(lot) > 0, findings);
}

void find_restrictions(const ledger::Context& context, const v1::LicenceRecord& licence, Findings& findings) {
  find_closure(context, licence.participant(), {licence.area()}, findings);
}

void find_closure(const ledger::Context& context, const std::string& participant, std::set<std::string> zones,
                  Findings& findings) {
  zones.erase("");
  if (zones.empty()) return;
  const v1::ClosedAreasRecord areas = ledger::load_closed_areas(context, participant);
  for (const v1::AreaClosure& closure : areas.closures())
    if (ledger::is_still_closed(closure) && std::ranges::any_of(zones, [&](const std::string& zone) {
          return ledger::is_same_area(participant, closure.zone(), zone);
        }))
      findings.push_back(
          {make_concern("area_closed", ConcernLevel::kCheck, participant, closure.from_ms(),
                        {{"participant", participant}, {"zone", closure.zone()}, {"cause", closure.cause()}}),
           ledger::key_of<v1::ClosedAreasRecord>(participant)});
}

void find_closed_mines(const ledger::Context& context, const v1::CertificateRecord& certificate,
                       const std::vector<ledger::MinedGoods>& mines, Findings& findings) {
  if (has_finding(findings, "trade_barred")) return;
  const std::string& exporter = certificate.exporter();
  if (is_in_phase(certificate, {kUnshipped}) && context.has(RulesFeature::kClosuresFollowNotes))
    return add_trade_bar(ledger::require_mines_open(context, ledger::acting_participant(context, exporter), mines),
                         certificate, findings);
  std::set<std::string> areas;
  for (const ledger::MinedGoods& mine : mines)
    if (is_in_phase(certificate, {kUnshipped}) || !ledger::is_same_area(exporter, mine.area, certificate.zone()))
      areas.insert(mine.area);
  find_closure(context, exporter, std::move(areas), findings);
}

Concern concern_of_ban(std::string_view code, ConcernLevel level, const v1::BanRecord& ban) {
  return make_concern(code, level, ban.importer(), ban_known_since_ms(ban),
                      {{"importer", ban.importer()}, {"origin", ban.origin()}, {"instrument", ban.instrument()}});
}

void find_ban(const ledger::Context& context, const v1::CertificateRecord& certificate, Findings& findings) {
  const auto found = ban_before_receipt(context, certificate);
  if (!found) return;
  const v1::BanRecord ban = strictest_ban(context, certificate, found->ban);
  findings.push_back({concern_of_ban("banned", ConcernLevel::kStop, ban)});
  if (ledger::can_be_excepted(certificate, ban, context.rules_version))
    findings.back().concern.values["exceptions"] = "allowed";
}

void find_ban_exceptions(const v1::CertificateRecord& certificate, Findings& findings) {
  for (const std::string& origin : certificate.excepted_bans())
    findings.push_back({make_concern(
        "ban_exception", ConcernLevel::kNote, certificate.importer(), 0,
        {{"importer", certificate.importer()}, {"origin", origin}, {"cause", certificate.ban_exception()}})});
}

std::optional<Concern> find_hidden_origin(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                          const std::string& origin) {
  const auto concern = [&](const std::string& party, std::int64_t at_ms, const std::string& restriction) {
    return make_concern("hidden_origin", ConcernLevel::kCheck, party, at_ms,
                        {{"origin", origin}, {"restriction", restriction}});
  };
  const bool is_unknown = origin == kUnknownOriginName;
  if (const auto embargo = is_unknown ? std::nullopt : ledger::origin_embargo(context, origin))
    return concern(embargo->imposed_by(), embargo->from_ms(), embargo->id());
  v1::CertificateRecord listed = certificate;
  ledger::set_origins(listed, is_unknown ? ledger::OriginSet{{}, true} : ledger::OriginSet{{origin}, false});
  const auto found = ban_before_receipt(context, listed);
  if (!found || !(is_unknown ? found->ban.covers_unknown() : found->ban.origin() == origin)) return std::nullopt;
  return concern(found->ban.importer(), ban_known_since_ms(found->ban), found->ban.instrument());
}

}  // namespace kimberlite::facts

#include "node/ledger/certificate/trade_restrictions.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/import_bans.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/stored_sentences.h"
#include "proto/base/civil_time.h"

namespace kimberlite::ledger {
namespace {

std::optional<ApplicableBan> importers_ban_on(const Context& context, const v1::CertificateRecord& certificate,
                                              std::optional<TimeMs> begun_after = {}) {
  // Only corrections and recorded supplements let another party than the importer get here.
  const bool is_other = context.has(RulesFeature::kCorrections) && context.signer.party() != certificate.importer();
  const std::string importer = is_other ? acting_participant(context, certificate.importer()) : context.signer.party();
  return find_import_ban(context.transaction, context.rules_version, importer, certificate, begun_after);
}

/// Why a trade is not allowed.
struct TradeObstacle {
  Reason reason;
  std::string stored_sentence;
};

std::optional<TradeObstacle> embargo_on(const Context& context, const OriginSet& origins) {
  for (const std::string& origin : origins.known)
    if (const auto embargo = origin_embargo(context, origin))
      return TradeObstacle{Reason::ORIGIN_EMBARGOED, stored_sentences::origin_embargoed(embargo->id(), origin)};
  return std::nullopt;
}

/// `exporter` is the participant that acts for the certificate's exporter.
std::optional<TradeObstacle> obstacle_to_trade(const Context& context, const v1::CertificateRecord& certificate,
                                               const std::string& exporter) {
  const std::string importer = acting_participant(context, certificate.importer());
  if (!is_member(context, exporter))
    return TradeObstacle{Reason::NOT_A_PARTICIPANT, stored_sentences::not_a_participant(exporter)};
  if (const auto bar = trade_bar(context, exporter))
    return TradeObstacle{Reason::EXPORTER_EMBARGOED, stored_sentences::barred_from_trade(bar->id(), exporter)};
  if (!is_member(context, importer))
    return TradeObstacle{Reason::IMPORTER_NOT_PARTICIPANT, stored_sentences::not_a_participant(importer)};
  if (const auto bar = trade_bar(context, importer))
    return TradeObstacle{Reason::IMPORTER_EMBARGOED, stored_sentences::barred_from_trade(bar->id(), importer)};
  return embargo_on(context, origins_of(certificate));
}

}  // namespace

Result<void> require_no_embargo(const Context& context, const OriginSet& origins, std::string_view field) {
  if (const auto embargo = embargo_on(context, origins)) return fail(embargo->reason, field, embargo->stored_sentence);
  return {};
}

std::optional<std::string> restriction_on_recorded(const Context& context, const v1::CertificateRecord& record) {
  if (const auto obstacle = obstacle_to_trade(context, record, acting_participant(context, record.exporter())))
    return obstacle->stored_sentence;
  if (const auto ban = importers_ban_on(context, record)) return ban->description;
  return std::nullopt;
}

Result<void> require_may_trade(const Context& context, const v1::CertificateRecord& certificate) {
  const std::string exporter = acting_participant(context, certificate.exporter());
  if (const auto obstacle = obstacle_to_trade(context, certificate, exporter))
    return fail(obstacle->reason, "number", obstacle->stored_sentence);
  const bool production = certificate.basis() == v1::BASIS_PRODUCTION;
  return production ? require_open_zone(context, exporter, certificate.zone()) : Result<void>();
}

void note_measures(const Context& context, v1::CertificateRecord& certificate) {
  if (!context.has(RulesFeature::kMeasuresNotedOnArrival)) return;
  const auto note = [&](const std::optional<v1::MeasureRecord>& measure) {
    auto& noted = *certificate.mutable_measures();
    if (measure && !std::ranges::contains(noted, measure->id())) *noted.Add() = measure->id();
  };
  note(trade_bar(context, certificate.exporter()));
  const OriginSet origins = origins_of(certificate);
  for (const std::string& origin : origins.known) note(origin_embargo(context, origin));
}

Result<void> require_no_ban(const Context& context, const v1::CertificateRecord& certificate,
                            std::optional<TimeMs> begun_after) {
  const auto ban = importers_ban_on(context, certificate, begun_after);
  if (!ban) return {};
  return fail(Reason::IMPORTER_RULE, "number", ban->description);
}

Result<void> pass_bans(const Context& context, v1::CertificateRecord& certificate, const std::string& exception) {
  // Each round exempts the goods from one of the importer's bans, of which it has at most one for each territory.
  std::optional<ApplicableBan> first;
  bool predates_all = true;
  while (auto found = importers_ban_on(context, certificate)) {
    if (!can_be_excepted(certificate, found->ban, context.rules_version))
      return fail(Reason::IMPORTER_RULE, "number",
                  concat({found->description, exception.empty() ? "" : ", and that ban allows no exceptions"}));
    TRY(context.transaction.check_work());
    certificate.add_excepted_bans(found->ban.origin());
    predates_all = predates_all && may_predate_ban(certificate, found->ban, context.rules_version);
    if (!first) first = std::move(found);
  }
  if (first && exception.empty() && predates_all)
    return fail(Reason::IMPORTER_RULE, "ban_exception", first->description,
                concat({"The exporter states that the goods left on ", format_date(certificate.ship_day()),
                        ", but entered that after the ban began. If your own evidence shows that they left before the "
                        "ban, name it as the reason for an exception, which is published (ban_exception). Otherwise "
                        "hold or refuse the goods."}));
  if (first && exception.empty())
    return fail(
        Reason::IMPORTER_RULE, "ban_exception", first->description,
        "Hold or refuse the goods. If the law exempts them, give the reason, which is published (ban_exception).");
  if (certificate.excepted_bans().empty() && !exception.empty())
    return fail(Reason::FIELD_OUT_OF_RANGE, "ban_exception", "no ban covers these goods, so they need no exception",
                "Check the number, or omit the exception.");
  if (certificate.ban_exception().empty()) certificate.set_ban_exception(exception);
  return {};
}

}  // namespace kimberlite::ledger

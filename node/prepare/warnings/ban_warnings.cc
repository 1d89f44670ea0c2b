#include "node/prepare/warnings/ban_warnings.h"

#include <algorithm>
#include <optional>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/import_bans.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/ledger/transaction.h"
#include "node/prepare/changed_ban.h"
#include "proto/base/civil_time.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

std::string start_date_of(const v1::BanRecord& ban) {
  return format_date(day_of(TimeMs{ban.from_ms()}));
}

EventWarning lifted_ban_warning(bool can_amend) {
  return {can_amend ? "ban_lifted" : "ban_lifted_final",
          {},
          concat({"Once the ban is lifted, the goods that are under way or held under it will pass. ",
                  can_amend ? "To change the ban, amend it instead (kimberlite ban amend)."
                            : "Imposing it again stops neither those goods nor any that are shipped in between. Refuse "
                              "or seize them first, or keep the ban until rules version 5 lets you amend it."})};
}

EventWarning ban_gap_warning(const v1::BanRecord& lifted, bool can_backdate) {
  const std::string date = start_date_of(lifted);
  return {can_backdate ? "ban_gap" : "ban_gap_final",
          {{"date", date}},
          concat({"This ban starts later than the lifted ban of ", date,
                  ". Goods that were shipped in between will pass, also those that are held under the lifted ban. ",
                  can_backdate ? "To cover them, give that date as the start date."
                               : "This network's rules cannot backdate a ban, so tell your offices to refuse them."})};
}

bool narrows_ban(const v1::BanRecord& ban, const v1::BanAmend& amendment) {
  const auto is_kept = [&](const std::string& code) { return std::ranges::count(amendment.hs_codes(), code) > 0; };
  const bool keeps_goods =
      amendment.hs_codes().empty() || (!ban.hs_codes().empty() && std::ranges::all_of(ban.hs_codes(), is_kept));
  return !keeps_goods || (ban.covers_exports() && !amendment.covers_exports()) ||
         (ban.covers_unknown() && !amendment.covers_unknown());
}

void warn_of_weaker_ban(const v1::BanRecord& ban, const v1::BanAmend& amendment, std::vector<EventWarning>& warnings) {
  if (narrows_ban(ban, amendment))
    warnings.push_back({"ban_narrowed",
                        {},
                        "This amendment narrows the ban. The goods that it no longer covers will pass, also those that "
                        "are on hold. Check the HS codes, and whether exports and unknown origins are covered."});
  if (amendment.start_day() * kDayMs > ban.from_ms())
    warnings.push_back({"ban_starts_later",
                        {{"date", start_date_of(ban)}},
                        concat({"The ban will start later than ", start_date_of(ban),
                                ". Goods that were shipped in between will pass, also those that are on hold."})});
  if (amendment.allows_exceptions() && !ban.allows_exceptions())
    warnings.push_back(
        {"ban_exceptions",
         {},
         "Each of your importing offices will be able to confirm banned goods, with a published reason."});
}

/// A correction of goods that could not be traded today rests on the word of its signers.
void warn_of_past_trade(const ledger::Context& rules, const std::string& id, std::vector<EventWarning>& warnings) {
  const auto correction = rules.transaction.find<v1::CorrectionRecord>(id);
  if (!correction) return;
  v1::CertificateRecord goods = correction->after().certificate();
  if (goods.shipped_ms() == 0 || (!correction->widens() && correction->before().certificate().shipped_ms() != 0))
    return;
  const std::string date = format_date(ledger::day_of_shipment(goods));
  goods.clear_shipped_ms();
  if (ledger::require_may_trade(rules, goods) && ledger::require_from_open_areas(rules, goods) &&
      ledger::require_no_ban(rules, goods))
    return;
  warnings.push_back(
      {"past_trade",
       {{"date", date}},
       concat(
           {"A restriction or a ban covers these goods today. Sign only if your own evidence shows that they left on ",
            date, ", with the corrected details."})});
}

std::optional<ledger::ApplicableBan> ban_on_shipment(const ledger::Context& rules, const v1::CertificateRecord& goods) {
  return ledger::find_import_ban(rules.transaction, rules.rules_version,
                                 ledger::acting_participant(rules, goods.importer()), goods);
}

void warn_of_late_shipment(const ledger::Context& rules, const v1::Event& receipt,
                           std::vector<EventWarning>& warnings) {
  const auto goods = rules.transaction.find<v1::CertificateRecord>(event_certificate_number(receipt));
  if (!goods) return;
  const auto found = ban_on_shipment(rules, *goods);
  if (!found || !ledger::may_predate_ban(*goods, found->ban, rules.rules_version)) return;
  const std::string date = format_date(goods->ship_day());
  warnings.push_back({"shipped_before_ban",
                      {{"date", date}},
                      concat({"The exporter states that the goods left on ", date,
                              ", but entered that after the ban began. Check the date against your own evidence."})});
}

void warn_of_date_under_ban(const ledger::Context& rules, const v1::CorrectCertificate& event,
                            std::vector<EventWarning>& warnings) {
  auto goods = rules.transaction.find<v1::CertificateRecord>(event.number());
  if (!goods || goods->shipped_ms() == 0 || goods->importer() != event.importer()) return;
  const bool is_recorded = !goods->printed_number().empty();
  const std::int32_t day = is_recorded ? event.issue_day() : event.ship_day();
  if (day <= goods->ship_day() || ban_on_shipment(rules, *goods)) return;
  if (is_recorded) {
    goods->set_issue_day(day);
    ledger::set_printed_shipment(*goods);
  } else {
    goods->set_shipped_ms(day * kDayMs);
  }
  if (const auto found = ban_on_shipment(rules, *goods))
    warnings.push_back(
        {"redated_into_ban",
         {{"date", start_date_of(found->ban)}},
         concat({"With the new date, the importer's ban of ", start_date_of(found->ban),
                 " covers these goods. Check the date, because changing it back will not exempt them."})});
}

}  // namespace

void add_ban_warnings(const StateReader& state, const v1::Event& event, const SigningParty& signer,
                      std::vector<EventWarning>& warnings) {
  const auto ban_before = [&](const google::protobuf::Message& change) {
    const std::string key = changed_ban_key(change, signer.party);
    return key.empty() ? std::nullopt : ledger::Transaction(state).load<v1::BanRecord>(key);
  };
  if (v1::CorrectSign signature; event.other().UnpackTo(&signature) && !signature.envelope_id().empty())
    warn_of_past_trade(facts::RulesView(state, signer.ledger_time).context(), signature.id(), warnings);
  if (!event.receipt_confirm().ban_exception().empty() || !event.receipt_supplement().ban_exception().empty())
    warn_of_late_shipment(facts::RulesView(state, signer.ledger_time).context(), event, warnings);
  if (v1::CorrectCertificate details; event.other().UnpackTo(&details))
    warn_of_date_under_ban(facts::RulesView(state, signer.ledger_time).context(), details, warnings);
  // This warning needs no record, so that a root key that signs offline gets it too.
  if (event.other().Is<v1::BanLift>())
    warnings.push_back(lifted_ban_warning(facts::is_in_force(state, RulesFeature::kBansStateTheirStart)));
  if (v1::BanImpose imposed; event.other().UnpackTo(&imposed)) {
    const auto start_after = [&](const v1::BanRecord& lifted) {
      if (imposed.start_day() != 0) return TimeMs{imposed.start_day() * kDayMs};
      return ledger::start_after_lifting(lifted, signer.ledger_time,
                                         facts::RulesView(state, signer.ledger_time).context().rules_version);
    };
    if (const auto ban = ban_before(imposed); ban && ban->to_ms() != 0 && start_after(*ban).value > ban->from_ms())
      warnings.push_back(ban_gap_warning(*ban, facts::is_in_force(state, RulesFeature::kBansStateTheirStart)));
  }
  if (v1::BanAmend amendment; event.other().UnpackTo(&amendment))
    if (const auto ban = ban_before(amendment); ban && ban->to_ms() == 0) warn_of_weaker_ban(*ban, amendment, warnings);
}

}  // namespace kimberlite::prepare

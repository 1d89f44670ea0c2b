// Warns before a participant changes an import ban so that goods pass which it stopped before.
//
// - "ban_lifted", "ban_gap": a ban is lifted, or imposed again with a later start. Their names end with "_final" under
//   rules that cannot backdate a ban.
// - "ban_narrowed", "ban_starts_later", "ban_exceptions": what an amendment gives up.
// - "shipped_before_ban", "redated_into_ban": a stated date decides whether a ban covers the goods.
#include <algorithm>
#include <optional>
#include <string>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/measures.pb.h"
#include "node/ledger/certificate/ship.h"
#include "node/ledger/certificate/trade_restrictions.h"
#include "node/ledger/concat.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/import_bans.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/recording/printed_certificates.h"
#include "node/prepare/changed_ban.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

std::string start_date_of(const v1::BanRecord& ban) {
  return format_date(day_of(TimeMs{ban.from_ms()}));
}

void warn_of_lifted_ban(const EventCheck& check) {
  const bool can_amend = check.rules().has(RulesFeature::kBansStateTheirStart);
  check.warn(
      can_amend ? "ban_lifted" : "ban_lifted_final",
      concat({"Once the ban is lifted, the goods that are under way or held under it will pass. ",
              can_amend ? "To change the ban, amend it instead (kimberlite ban amend)."
                        : "Imposing it again stops neither those goods nor any that are shipped in between. Refuse "
                          "or seize them first, or keep the ban until rules version 5 lets you amend it."}));
}

void warn_of_ban_gap(const EventCheck& check, const v1::BanRecord& lifted, std::int32_t start_day) {
  const TimeMs start = start_day != 0 ? TimeMs{start_day * kDayMs}
                                      : ledger::start_after_lifting(lifted, check.now, check.rules().rules_version);
  if (start.value <= lifted.from_ms()) return;
  const bool can_backdate = check.rules().has(RulesFeature::kBansStateTheirStart);
  check.warn(
      can_backdate ? "ban_gap" : "ban_gap_final",
      concat({"This ban starts later than the lifted ban of {date}. Goods that were shipped in between will pass, also "
              "those that are held under the lifted ban. ",
              can_backdate ? "To cover them, give that date as the start date."
                           : "This network's rules cannot backdate a ban, so tell your offices to refuse them."}),
      {{"date", start_date_of(lifted)}});
}

bool narrows_ban(const v1::BanRecord& ban, const v1::BanAmend& amendment) {
  const auto is_kept = [&](const std::string& code) { return std::ranges::count(amendment.hs_codes(), code) > 0; };
  const bool keeps_goods =
      amendment.hs_codes().empty() || (!ban.hs_codes().empty() && std::ranges::all_of(ban.hs_codes(), is_kept));
  return !keeps_goods || (ban.covers_exports() && !amendment.covers_exports()) ||
         (ban.covers_unknown() && !amendment.covers_unknown());
}

void warn_of_weaker_ban(const EventCheck& check, const v1::BanRecord& ban, const v1::BanAmend& amendment) {
  if (narrows_ban(ban, amendment))
    check.warn("ban_narrowed",
               "This amendment narrows the ban. The goods that it no longer covers will pass, also those that are on "
               "hold. Check the HS codes, and whether exports and unknown origins are covered.");
  if (amendment.start_day() * kDayMs > ban.from_ms())
    check.warn("ban_starts_later",
               "The ban will start later than {date}. Goods that were shipped in between will pass, also those that "
               "are on hold.",
               {{"date", start_date_of(ban)}});
  if (amendment.allows_exceptions() && !ban.allows_exceptions())
    check.warn("ban_exceptions",
               "Each of your importing offices will be able to confirm banned goods, with a published reason.");
}

/// A correction of goods that could not be traded today rests on the word of its signers.
void warn_of_past_trade(const EventCheck& check, const std::string& id) {
  const auto correction = check.records.find<v1::CorrectionRecord>(id);
  if (!correction) return;
  v1::CertificateRecord goods = correction->after().certificate();
  if (goods.shipped_ms() == 0 || (!correction->widens() && correction->before().certificate().shipped_ms() != 0))
    return;
  const std::string date = format_date(ledger::day_of_shipment(goods));
  goods.clear_shipped_ms();
  if (ledger::require_may_trade(check.rules(), goods) && ledger::require_from_open_areas(check.rules(), goods) &&
      ledger::require_no_ban(check.rules(), goods))
    return;
  check.warn("past_trade",
             "A restriction or a ban covers these goods today. Sign only if your own evidence shows that they left on "
             "{date}, with the corrected details.",
             {{"date", date}});
}

std::optional<ledger::ApplicableBan> ban_on_shipment(const ledger::Context& rules, const v1::CertificateRecord& goods) {
  return ledger::find_import_ban(rules.transaction, rules.rules_version,
                                 ledger::acting_participant(rules, goods.importer()), goods);
}

void warn_of_late_shipment(const EventCheck& check) {
  const auto goods = check.certificate();
  if (!goods) return;
  const auto found = ban_on_shipment(check.rules(), *goods);
  if (!found || !ledger::may_predate_ban(*goods, found->ban, check.rules().rules_version)) return;
  check.warn("shipped_before_ban",
             "The exporter states that the goods left on {date}, but entered that after the ban began. Check the date "
             "against your own evidence.",
             {{"date", format_date(goods->ship_day())}});
}

void warn_of_date_under_ban(const EventCheck& check, const v1::CorrectCertificate& event) {
  auto goods = check.records.find<v1::CertificateRecord>(event.number());
  if (!goods || goods->shipped_ms() == 0 || goods->importer() != event.importer()) return;
  const bool is_recorded = !goods->printed_number().empty();
  const std::int32_t day = is_recorded ? event.issue_day() : event.ship_day();
  if (day <= goods->ship_day() || ban_on_shipment(check.rules(), *goods)) return;
  if (is_recorded) {
    goods->set_issue_day(day);
    ledger::set_printed_shipment(*goods);
  } else {
    goods->set_shipped_ms(day * kDayMs);
  }
  if (const auto found = ban_on_shipment(check.rules(), *goods))
    check.warn("redated_into_ban",
               "With the new date, the importer's ban of {date} covers these goods. Check the date, because changing "
               "it back will not exempt them.",
               {{"date", start_date_of(found->ban)}});
}

}  // namespace

void add_ban_warnings(const EventCheck& check) {
  const auto ban_before = [&](const google::protobuf::Message& change) {
    const std::string key = changed_ban_key(change, check.party);
    return key.empty() ? std::nullopt : check.records.load<v1::BanRecord>(key);
  };
  if (v1::CorrectSign signature; check.unpack(signature) && !signature.envelope_id().empty())
    warn_of_past_trade(check, signature.id());
  if (!check.event.receipt_confirm().ban_exception().empty() ||
      !check.event.receipt_supplement().ban_exception().empty())
    warn_of_late_shipment(check);
  if (v1::CorrectCertificate details; check.unpack(details)) warn_of_date_under_ban(check, details);
  // This warning needs no record, so that a root key that signs offline gets it too.
  if (check.event.other().Is<v1::BanLift>()) warn_of_lifted_ban(check);
  if (v1::BanImpose imposed; check.unpack(imposed))
    if (const auto ban = ban_before(imposed); ban && ban->to_ms() != 0)
      warn_of_ban_gap(check, *ban, imposed.start_day());
  if (v1::BanAmend amendment; check.unpack(amendment))
    if (const auto ban = ban_before(amendment); ban && ban->to_ms() == 0) warn_of_weaker_ban(check, *ban, amendment);
}

}  // namespace kimberlite::prepare

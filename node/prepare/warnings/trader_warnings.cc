#include "node/prepare/warnings/trader_warnings.h"

#include <optional>
#include <string>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/traders.h"
#include "node/prepare/warnings/event_check.h"
#include "proto/base/formats.h"
#include "proto/text/nearest.h"
#include "proto/text/pseudonym.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

class TraderCheck {
 public:
  TraderCheck(const EventCheck& check, TraderDirectory& traders) : check_(check), traders_(traders) {}

  /// Checks a trader that the event names in `field`.
  void named(std::string_view field, const std::string& participant, const std::string& trader,
             bool is_foreign = false) {
    if (!is_holder_code(trader) || !is_participant_code(participant)) return;
    const auto country = is_foreign ? check_.records.find<v1::ParticipantRecord>(participant) : std::nullopt;
    const bool is_unconnected = country && country->unconnected();
    const bool rules_accept_any = is_unconnected || !lists_traders();
    const bool may_be_name = !has_pseudonym_form(trader);
    if (!rules_accept_any && !may_be_name) return;
    // A participant that has returned to paper keeps its traders.
    const bool has_no_traders = is_unconnected && !ledger::is_leaver(*country);
    const std::optional<bool> known = has_no_traders ? std::optional(false) : is_registered(participant, trader);
    // If the traders cannot be read, only a name that would reach the ledger justifies a warning that may be false.
    if (known.value_or(!(rules_accept_any && may_be_name))) return;
    const TraderDirectory::Pseudonyms none;
    const std::string fact = describe_unregistered(participant, trader, has_no_traders ? none : traders_.all());
    const Explanation parts(
        concat({known ? fact : concat({trader, " is not known to be a registered trader of ", participant}),
                may_be_name ? "" : ", so no company can sign or read under that pseudonym"}),
        may_be_name ? "It may be a company's name, which must never go on the ledger. Enter a registered pseudonym, "
                      "or omit the trader."
                    : "Correct it, or omit the trader.");
    check_.warnings.push_back({may_be_name ? kPossibleName : "unregistered_trader",
                               {{"field", field}, {"participant", participant}, {"trader", trader}},
                               parts.text(),
                               parts});
  }

  /// Checks a trader for which the event registers a key.
  void registered(const std::string& participant, const std::string& trader) {
    if (!is_holder_code(trader) || has_pseudonym_form(trader) || is_registered(participant, trader).value_or(false))
      return;
    check_.warn("new_pseudonym",
                "The pseudonym {trader} stays on the ledger permanently. If it reveals the company's name, choose one "
                "such as {participant}-TRADER-01.",
                {{"participant", participant}, {"trader", trader}});
  }

 private:
  [[nodiscard]] bool lists_traders() const { return check_.rules().network.lists_traders(); }

  /// One record usually decides. But a missing one may only be hidden from the reader, which the directory can tell.
  std::optional<bool> is_registered(const std::string& participant, const std::string& trader) {
    const auto record =
        lists_traders() ? check_.records.find<v1::TraderRecord>(ledger::trader_key(participant, trader)) : std::nullopt;
    return record ? std::optional(true) : traders_.is_registered(participant, trader);
  }

  const EventCheck& check_;
  TraderDirectory& traders_;
};

}  // namespace

std::string describe_unregistered(const std::string& participant, const std::string& trader,
                                  const TraderDirectory::Pseudonyms& registered) {
  const auto own = registered.find(participant);
  const std::string meant = own == registered.end() ? "" : nearest_name(trader, own->second);
  return concat({participant, " has no registered trader named ", trader,
                 meant.empty() ? "" : " (the closest match is " + meant + ")"});
}

void add_trader_warnings(const EventCheck& check, TraderDirectory& traders) {
  const v1::Event& event = check.event;
  const std::string& party = check.party;
  TraderCheck names(check, traders);
  const v1::CertificateIssue& issue = event.certificate_issue();
  names.named("exporter_trader", party, issue.exporter_trader());
  names.named("importer_trader", issue.importer(), issue.importer_trader(), true);
  if (v1::CertificateRecordPrinted record; check.unpack(record))
    names.named("importer_trader", party, record.importer_trader());
  if (v1::CertificateAmendRecord amended; check.unpack(amended))
    names.named("importer_trader", party, amended.importer_trader());
  if (const auto& draft = check.draft) {
    const v1::CertificateRecord& after = draft->after;
    if (after.exporter_trader() != draft->before.exporter_trader())
      names.named("exporter_trader", after.exporter(), after.exporter_trader());
    if (draft->changes_consignee())
      names.named("importer_trader", after.importer(), after.importer_trader(), after.importer() != party);
  }
  if (v1::StockWriteOff write_off; check.unpack(write_off)) names.named("trader", party, write_off.trader());
  if (v1::ConvictionNotice notice; check.unpack(notice)) names.named("trader", party, notice.trader());
  if (event.key_register().kind() == v1::KEY_KIND_TRADER) names.registered(party, event.key_register().holder());
  for (const v1::NamedKey& key : event.participant_admit().traders())
    names.registered(event.participant_admit().code(), key.holder());
  traders.remember(event, party);
}

}  // namespace kimberlite::prepare

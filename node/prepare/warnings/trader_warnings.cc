#include "node/prepare/warnings/trader_warnings.h"

#include <optional>
#include <string>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/traders.h"
#include "node/ledger/transaction.h"
#include "node/prepare/warnings/amendment_draft.h"
#include "proto/base/formats.h"
#include "proto/text/nearest.h"
#include "proto/text/pseudonym.h"

namespace kimberlite::prepare {
namespace {

using ledger::concat;

class TraderCheck {
 public:
  TraderCheck(const StateReader& state, TraderDirectory& traders, std::vector<EventWarning>& warnings)
      : records_(state), traders_(traders), warnings_(warnings) {}

  /// Checks a trader that the event names in `field`.
  void named(std::string_view field, const std::string& participant, const std::string& trader,
             bool is_foreign = false) {
    if (!is_holder_code(trader) || !is_participant_code(participant)) return;
    const auto country = is_foreign ? records_.find<v1::ParticipantRecord>(participant) : std::nullopt;
    const bool is_unconnected = country && country->unconnected();
    const bool rules_accept_any = is_unconnected || !lists_traders();
    const bool may_be_name = !has_pseudonym_form(trader);
    if (!rules_accept_any && !may_be_name) return;
    const std::optional<bool> known = is_unconnected ? std::optional(false) : is_registered(participant, trader);
    // If the traders cannot be read, only a name that would reach the ledger justifies a warning that may be false.
    if (known.value_or(!(rules_accept_any && may_be_name))) return;
    const TraderDirectory::Pseudonyms none;
    const std::string fact = describe_unregistered(participant, trader, is_unconnected ? none : traders_.all());
    const Explanation parts(
        concat({known ? fact : concat({trader, " is not known to be a registered trader of ", participant}),
                may_be_name ? "" : ", so no company can sign or read under that pseudonym"}),
        may_be_name ? "It may be a company's name, which must never go on the ledger. Enter a registered pseudonym, "
                      "or omit the trader."
                    : "Correct it, or omit the trader.");
    warnings_.push_back({may_be_name ? kPossibleName : "unregistered_trader",
                         {{"field", field}, {"participant", participant}, {"trader", trader}},
                         parts.text(),
                         parts});
  }

  /// Checks a trader for which the event registers a key.
  void registered(const std::string& participant, const std::string& trader) {
    if (!is_holder_code(trader) || has_pseudonym_form(trader) || is_registered(participant, trader).value_or(false))
      return;
    warnings_.push_back(
        {"new_pseudonym",
         {{"participant", participant}, {"trader", trader}},
         concat({"The pseudonym ", trader,
                 " stays on the ledger permanently. If it reveals the company's name, choose one such as ", participant,
                 "-TRADER-01."})});
  }

 private:
  bool lists_traders() {
    if (!lists_traders_)
      lists_traders_ = records_.load<v1::NetworkRecord>("network").value_or(v1::NetworkRecord()).lists_traders();
    return *lists_traders_;
  }

  /// One record usually decides. But a missing one may only be hidden from the reader, which the directory can tell.
  std::optional<bool> is_registered(const std::string& participant, const std::string& trader) {
    const auto record =
        lists_traders() ? records_.find<v1::TraderRecord>(ledger::trader_key(participant, trader)) : std::nullopt;
    return record ? std::optional(true) : traders_.is_registered(participant, trader);
  }

  const ledger::Transaction records_;
  TraderDirectory& traders_;
  std::vector<EventWarning>& warnings_;
  std::optional<bool> lists_traders_;
};

}  // namespace

std::string describe_unregistered(const std::string& participant, const std::string& trader,
                                  const TraderDirectory::Pseudonyms& registered) {
  const auto own = registered.find(participant);
  const std::string meant = own == registered.end() ? "" : nearest_name(trader, own->second);
  return concat({participant, " has no registered trader named ", trader,
                 meant.empty() ? "" : " (the closest match is " + meant + ")"});
}

void add_trader_warnings(const StateReader& state, const v1::Event& event, const std::string& party,
                         TraderDirectory& traders, std::vector<EventWarning>& warnings) {
  TraderCheck check(state, traders, warnings);
  const v1::CertificateIssue& issue = event.certificate_issue();
  check.named("exporter_trader", party, issue.exporter_trader());
  check.named("importer_trader", issue.importer(), issue.importer_trader(), true);
  if (v1::CertificateRecordPrinted record; event.other().UnpackTo(&record))
    check.named("importer_trader", party, record.importer_trader());
  if (v1::CertificateAmendRecord amended; event.other().UnpackTo(&amended))
    check.named("importer_trader", party, amended.importer_trader());
  if (const auto draft = amendment_draft(state, event)) {
    const v1::CertificateRecord& after = draft->after;
    if (after.exporter_trader() != draft->before.exporter_trader())
      check.named("exporter_trader", after.exporter(), after.exporter_trader());
    if (draft->changes_consignee())
      check.named("importer_trader", after.importer(), after.importer_trader(), after.importer() != party);
  }
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off)) check.named("trader", party, write_off.trader());
  if (v1::ConvictionNotice notice; event.other().UnpackTo(&notice)) check.named("trader", party, notice.trader());
  if (event.key_register().kind() == v1::KEY_KIND_TRADER) check.registered(party, event.key_register().holder());
  for (const v1::NamedKey& key : event.participant_admit().traders())
    check.registered(event.participant_admit().code(), key.holder());
  traders.remember(event, party);
}

}  // namespace kimberlite::prepare

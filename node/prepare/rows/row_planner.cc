#include "node/prepare/rows/row_planner.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <optional>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/transaction.h"
#include "node/prepare/completion.h"
#include "node/prepare/reconcile/withdrawn_rows.h"
#include "node/prepare/rows/acknowledged_rows.h"
#include "node/prepare/rows/late_rows.h"
#include "node/prepare/rows/references.h"
#include "node/prepare/rows/stored_corrections.h"
#include "node/prepare/rows/write_off_rows.h"
#include "proto/base/reason.h"
#include "proto/messages/event.h"
#include "proto/messages/row_id.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

using Step = RowPlan::Step;

/// The values of RowPlan::why for a row that repeats an undone entry.
constexpr auto kUndoneCauses = std::to_array<std::string_view>({"corrected", "voided", "write_off_undone"});

/// Returns the reason with which the rules refuse a second such event, or nullopt if they may accept it.
std::optional<Reason> refusal_of_repeat(const v1::Event& event) {
  if (event.has_certificate_issue()) return Reason::DUPLICATE_NUMBER;
  if (event.has_certificate_ship()) return Reason::WRONG_STATE;
  if (event.has_receipt_supplement()) return Reason::EXISTS_ALREADY;
  if (event.has_receipt_confirm() || event.other().Is<v1::ReceiptRecordPrinted>()) return Reason::ALREADY_CONFIRMED;
  return std::nullopt;
}

/// A collision would only leave it to the rules to refuse an unchanged row.
std::size_t key_of_row(const ListedEvent& row) {
  return std::hash<std::string>()(absl::StrCat(row.party, " ", std::string(event_name(row.event)), " ",
                                               event_certificate_number(row.event), " ",
                                               row.event.receipt_supplement().id()));
}

std::string restating_key(std::string_view action, const std::string& id) {
  return absl::StrCat(std::string(action), " ", number_key(id));
}

/// Opening a price can take a request, so it is done only for an event that can have one.
EarlierEvent find_entry_of(const LedgerView& ledger, const ListedEvent& row) {
  const bool has_prices = !event_kind_named(event_name(row.event))->price_fields.empty();
  return find_on_ledger(has_prices ? ledger.revealed : ledger.visible, row.event, row.party, row.typed);
}

RowPlan plan_for_changed(const EarlierEvent& earlier, Error refusal) {
  refusal.message = earlier.explain(refusal.message);
  RowPlan plan{Step::kSend, std::move(refusal), earlier.why, {{"id", earlier.id}}, earlier.comparison};
  if (!earlier.remedy.empty()) plan.values["remedy"] = earlier.remedy;
  plan.row_class = RowClass::kChanged;
  return plan;
}

/// Two write-offs can look alike in all that describe() shows, so the plan says how they differ.
RowPlan plan_for_possible_edit(const LedgerView& ledger, const ListedEvent& row, const Entry& entry) {
  const auto record = entry.action == kWriteOffAction ? current_write_off(ledger.visible, entry.id) : std::nullopt;
  const std::string remedy = record ? advice_to_undo(*record, ledger.now) + ", and import the file again"
                                    : advice_to_remove(ledger.visible, entry.id);
  std::string cause = absl::StrCat("the row may be an edit of your entry ", describe(entry), ", which the file lacks");
  Comparison comparison;
  if (record) {
    comparison = compare_write_off_row(ledger.visible, row.party, row.event, *record);
    absl::StrAppend(&cause, "; they differ in ",
                    comparison.differences.empty() ? "their reference" : comparison.describe());
  }
  return {Step::kReject,
          {Reason::EXISTS_ALREADY, "", std::move(cause),
           absl::StrCat("If they are the same goods, restore the row. If the ledger is wrong, ", remedy, ".")},
          kPossibleEdit,
          {{"id", entry.id}},
          std::move(comparison)};
}

/// Returns true if a new row must wait, because nothing shows whether it is an edit. A list of events names its entries
/// deliberately, but a sheet is edited from week to week. Only a write-off's contents identify it.
bool waits_for_tables(const v1::Event& event, const RowFacts& stated, bool accepts_edits) {
  if (!stated.match.is_unchecked) return false;
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off)) return is_row_id(write_off.id());
  return stated.is_of_register && !accepts_edits;
}

RowPlan plan_for_unchecked() {
  return {Step::kReject,
          {Reason::UNAVAILABLE, "", "your earlier entries could not be read, so the row could repeat one",
           "The network or the node's tables may have stopped. Import the file again later, with an office's key."}};
}

/// Replaces the plan, but keeps what it says about the time before connecting.
void replace_plan(RowPlan& plan, RowPlan with) {
  with.history = plan.history;
  with.comparison.uncompared.merge(plan.comparison.uncompared);
  with.values.insert(plan.values.begin(), plan.values.end());
  plan = std::move(with);
}

}  // namespace

bool is_reconciled(const v1::Event& event, std::uint32_t rules_version) {
  const auto entry = entry_of(event);
  return entry && (!entry->action.starts_with("receipt.") || has_feature(rules_version, RulesFeature::kCorrections));
}

void RowPlanner::announce(const v1::Event& event) {
  recorded_.announce(event);
  corrected_.announce(event);
  if (event.has_certificate_correct() || event.has_receipt_supplement() || event.other().Is<v1::CorrectWriteOff>())
    restating_.insert(restating_key(event_name(event), subject_of_line(event)));
}

RowPlan RowPlanner::plan(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated,
                         std::span<const std::string> despite) {
  if (stated.follows && unsettled_rows_.contains(number_key(event_certificate_number(row.event))))
    return {Step::kReject, {Reason::WRONG_STATE, "number", "the row's certificate is left out"}, kFollows};
  RowPlan plan = plan_row(ledger.revealed, ledger.now, row.party, row.event, stated);
  undrawn_.mark(ledger.visible, row.party, row.event, plan);
  if (plan.step == Step::kHold && std::ranges::count(despite, plan.why) > 0) plan = {};
  // The node that was read can be a block behind the one that accepted the record.
  if (stated.has_made_record && plan.step == Step::kRecord) plan.step = Step::kSend;
  if (stated.was_entered && plan.comparison.differences.empty()) plan.step = Step::kSend;
  if (plan.step == Step::kSend) compare_with_entry(ledger, row, stated, plan);
  if (plan.step == Step::kSkip) plan.row_class = RowClass::kUnchanged;
  if (!plan.comparison.differences.empty() || std::ranges::count(kUndoneCauses, plan.why) > 0)
    plan.row_class = RowClass::kChanged;

  const bool signs = plan.row_class == RowClass::kNew && (plan.step == Step::kSend || plan.step == Step::kRecord);
  const bool accepts_edits = std::ranges::count(despite, kPossibleEdit) > 0;
  if (signs && stated.match.resembles && !accepts_edits)
    replace_plan(plan, plan_for_possible_edit(ledger, row, *stated.match.resembles));
  else if (signs && waits_for_tables(row.event, stated, accepts_edits))
    replace_plan(plan, plan_for_unchecked());
  else if (signs)
    set_next_event(ledger, row, stated, plan);
  if (row.event.has_certificate_issue() && plan.row_class != RowClass::kUnchanged && plan.step != Step::kAttest)
    unsettled_rows_.insert(number_key(row.event.certificate_issue().number()));
  return plan;
}

void RowPlanner::compare_with_entry(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated,
                                    RowPlan& plan) {
  LineMatch match = look_up(ledger, row, stated);
  if (match.rejection) return replace_plan(plan, *std::move(match.rejection));
  plan.correction = match.correction;
  plan.warning = std::move(match.warning);
  if (match.is_on_ledger || stated.was_entered) plan.row_class = RowClass::kUnchanged;
  // A row that repeats an entered row of the same file is a mistake, which the rules report.
  if (stated.was_entered || accepted_.contains(key_of_row(row))) return;

  if (match.is_on_ledger && changes_recording(row.event)) accepted_.insert(key_of_row(row));
  EarlierEvent earlier = find_entry_of(ledger, row);
  // A clerk fills a register's reason down, and it describes no goods.
  if (stated.is_of_register && row.event.has_receipt_confirm())
    std::erase_if(earlier.comparison.differences, [](const Difference& one) { return one.field == "cause"; });
  const std::optional<Reason> refusal = refusal_of_repeat(row.event);
  plan.may_repeat = earlier.exists;
  plan.comparison.uncompared.merge(earlier.comparison.uncompared);
  if (match.is_on_ledger || !earlier.exists || !refusal) return;
  if (earlier.is_same() || is_restated_by_file(ledger.visible, earlier.id)) {
    plan.row_class = RowClass::kUnchanged;
    if (earlier.is_same()) accepted_.insert(key_of_row(row));
    if (earlier.is_voided && stated.is_of_register && row.event.has_certificate_issue())
      plan.warning =
          make_warning("row_voided", "The certificate {number} is void on the ledger. Mark its row as cancelled.",
                       {{"number", earlier.id}});
  } else if (earlier.by == row.party) {
    replace_plan(plan, plan_for_changed(earlier, {*refusal, "number", earlier.id + " already has such an entry"}));
  }
}

LineMatch RowPlanner::look_up(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated) {
  if (v1::StockWriteOff write_off; row.event.other().UnpackTo(&write_off)) {
    if (write_off.id().empty() || !facts::is_in_force(ledger.stored, RulesFeature::kCorrections)) return {};
    if (!write_off_ids_.insert(write_off.id()).second)
      return {.rejection = RowPlan{Step::kReject,
                                   {Reason::EXISTS_ALREADY, "id", "another row has the same id",
                                    "Give each write-off an id of its own, or none."}}};
    return match_write_off_row(ledger.revealed, {row.party, ledger.now}, row.event, stated.match,
                               restating_.contains(restating_key("correct.write_off", write_off.id())));
  }
  LineMatch match;
  if (concerns_corrections(ledger.visible, row.party, row.event))
    match = corrected_.match(ledger.revealed, row.party, row.event, row.typed);
  if (!match.rejection && claim_recording(ledger, row)) match.is_on_ledger = true;
  const bool can_restate = row.event.has_receipt_acknowledge() || row.event.has_certificate_correct();
  if (!can_restate || match.rejection || match.is_on_ledger || stated.was_entered) return match;
  const v1::Event event = complete(ledger.revealed, ledger.now, {.party = row.party}, row.event, row.typed).event;
  if (!event.has_receipt_acknowledge()) return {.is_on_ledger = repeats_correction(ledger.revealed, event)};
  match = match_acknowledgement(ledger.visible, event, row.typed);
  if (match.is_on_ledger && accepted_.contains(key_of_row(row))) return {.rejection = second_acknowledgement()};
  return match;
}

bool RowPlanner::is_restated_by_file(const StateReader& state, const std::string& id) const {
  const auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(id).value();
  return std::ranges::any_of(certificate.history(), [&](const v1::HistoryLine& line) {
    const bool keeps_figures = !line.correction().empty() || !certificate.deliveries().empty();
    return !keeps_figures && restating_.contains(restating_key(line.event(), id));
  });
}

void RowPlanner::set_next_event(const LedgerView& ledger, const ListedEvent& row, const RowFacts& stated,
                                RowPlan& plan) const {
  const bool records = plan.step == Step::kRecord;
  plan.event = records ? stated.printed.value().record.value() : row.event;
  const bool needs_cause = is_late(ledger.stored, ledger.now, plan.event);
  const bool is_receipt_late = records && is_late(ledger.stored, ledger.now, row.event);
  if (!late_cause_of(plan.event).empty()) {
    if (!needs_cause && stated.is_of_register) set_late_cause(plan.event, "");
    return;
  }
  plan.is_late = needs_cause || is_receipt_late;
  const std::string cause = plan.is_late && late_cause_ ? late_cause_() : "";
  if (needs_cause) set_late_cause(plan.event, cause);
  // The rules would record the certificate, and only then refuse its receipt.
  if (is_receipt_late && cause.empty()) {
    plan.step = Step::kReject;
    plan.cause = {Reason::BAD_DATES, "receipt_date", "the goods arrived earlier, so the row is entered late",
                  "Correct the date, or give the reason for the delay."};
  }
}

std::optional<RowPlan> RowPlanner::explain_refusal(const LedgerView& ledger, const ListedEvent& row,
                                                   const Error& refusal) {
  if (accepted_.contains(key_of_row(row))) return std::nullopt;
  const EarlierEvent earlier = find_entry_of(ledger, row);
  if (earlier.explains(reason_name(refusal.reason))) return plan_for_changed(earlier, refusal);
  if (!earlier.is_same()) return std::nullopt;
  unsettled_rows_.erase(number_key(row.event.certificate_issue().number()));
  return RowPlan{.comparison = earlier.comparison, .row_class = RowClass::kUnchanged};
}

std::string RowPlanner::note_accepted(const LedgerView& ledger, const ListedEvent& row) {
  claim_recording(ledger, row);
  if (!event_certificate_number(row.event).empty()) accepted_.insert(key_of_row(row));
  unsettled_rows_.erase(number_key(row.event.certificate_issue().number()));
  return corrected_.claim_accepted(ledger.visible, row.party, row.event);
}

bool RowPlanner::claim_recording(const LedgerView& ledger, const ListedEvent& row) {
  return changes_recording(row.event) && facts::is_in_force(ledger.stored, RulesFeature::kUnconnectedParticipants) &&
         recorded_.claim(ledger.revealed, row.party, row.event, row.typed);
}

}  // namespace kimberlite::prepare

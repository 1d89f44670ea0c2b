#include "node/prepare/rows/corrected_lines.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <ranges>
#include <string_view>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/rules_view.h"
#include "node/facts/state_view.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/on_ledger.h"
#include "node/prepare/rows/recorded_lines.h"
#include "node/prepare/rows/references.h"
#include "node/prepare/rows/stored_corrections.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"

namespace kimberlite::prepare {
namespace {

/// Returns the ledger with an earlier copy of one certificate.
facts::StateView state_with_copy(const StateReader& state, const v1::CertificateRecord& copy) {
  return facts::StateView([&state, &copy](std::string_view key) {
    return key == ledger::key_of<v1::CertificateRecord>(copy.number()) ? copy.SerializeAsString() : state.get(key);
  });
}

bool answers_proposal(const v1::Event& event) {
  return event.other().Is<v1::CorrectSign>() || event.other().Is<v1::CorrectReject>();
}

LineMatch reject_as_corrected(const v1::CorrectionRecord& correction) {
  return {.rejection = RowPlan{RowPlan::Step::kReject,
                               {Reason::WRONG_STATE, "",
                                absl::StrCat("the row repeats an entry that the correction ", correction.id(),
                                             " undid or changed (", correction.cause(), ")"),
                                "Correct or remove the row. If the row is right, enter it with its own command."},
                               "corrected",
                               {{"id", correction.about()}, {"correction", correction.id()}}}};
}

LineMatch reject_as_cancelled(const v1::CorrectionRecord& correction) {
  LineMatch match = reject_as_corrected(correction);
  match.rejection.value().cause.message =
      Explanation(absl::StrCat(correction.about(), " is void, because the correction ", correction.id(),
                               " cancelled it (", correction.cause(), ")"),
                  absl::StrCat("Remove the row. If the row is right, `kimberlite correct ", correction.about(),
                               "` lists what you can do."));
  return match;
}

/// Returns the correction that has left the certificate void, or null.
const v1::CorrectionRecord* cancellation_among(const std::vector<v1::CorrectionRecord>& corrections) {
  for (const v1::CorrectionRecord& correction : std::views::reverse(corrections))
    if (correction.state() == v1::CORRECTION_STATE_APPLIED)
      return correction.after().certificate().state() == v1::CERTIFICATE_STATE_VOIDED ? &correction : nullptr;
  return nullptr;
}

LineMatch reject_as_uncompared(const std::string& id) {
  return {.rejection = RowPlan{RowPlan::Step::kReject,
                               {Reason::WRONG_STATE, "",
                                absl::StrCat("the corrections of ", id,
                                             " are too many or hidden from you, so the row could repeat a mistake"),
                                "Remove the row, or enter it with its own command."}}};
}

LineMatch match_answer(const StateReader& state, const std::string& party, const v1::Event& event) {
  const auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(subject_of_line(event));
  if (!correction) return {};
  v1::CorrectSign signature;
  if (!event.other().UnpackTo(&signature)) return {.is_on_ledger = correction->rejected_by() == party};
  const auto is_same = [&](const v1::CorrectionSignature& given) {
    return signature.motion().empty() ? given.party() == party : given.motion() == signature.motion();
  };
  if ((!signature.envelope_id().empty() && signature.envelope_id() != correction->envelope_id()) ||
      std::ranges::none_of(correction->signatures() | std::views::drop(1), is_same) ||
      std::ranges::count(correction->missing(), party, &v1::MissingSignature::party) > 0)
    return {};
  return {.is_on_ledger = true, .correction = correction->id()};
}

/// Describes the events of this kind that an earlier rules version applied, which left only a line in the history.
std::vector<v1::CorrectionRecord> corrections_without_record(const v1::CertificateRecord& certificate,
                                                             std::string_view action) {
  std::vector<v1::CorrectionRecord> corrections;
  for (const v1::HistoryLine& line : certificate.history()) {
    if (line.event() != action || !line.correction().empty()) continue;
    // Only the figures of the last one are known.
    if (!corrections.empty()) corrections.back().clear_after();
    v1::CorrectionRecord& correction = corrections.emplace_back();
    correction.set_id(absl::StrCat(certificate.number(), " ", line.event(), " ", corrections.size()));
    correction.set_action(line.event());
    correction.set_participant(line.by());
    correction.set_cause(line.cause());
    *correction.mutable_after()->mutable_certificate() = certificate;
  }
  return corrections;
}

bool is_proposed_by(const v1::CorrectionRecord& correction, const std::string& party, const v1::Event& event) {
  // A line of the history joins the reason for a hold to that of the amendment.
  return correction.participant() == party && correction.action() == event_name(event) &&
         (correction.cause() + "; ").starts_with(cause_of_line(event) + "; ");
}

/// Returns true if the certificate has an entry that the line may have made. A reason or an office tells no two apart.
bool may_have_entry(const StateReader& state, const v1::CertificateRecord& certificate, const std::string& party,
                    const v1::Event& event) {
  if (std::ranges::count(certificate.history(), event_name(event), &v1::HistoryLine::event) == 0) return false;
  if (event.has_receipt_supplement())
    return std::ranges::count(certificate.supplements(), event.receipt_supplement().id()) > 0;
  // The certificate has only the sums of a receipt and its supplements.
  if (event.has_receipt_confirm() && !certificate.supplements().empty()) return true;
  const EarlierEvent earlier = find_on_ledger(state_with_copy(state, certificate), event, party);
  return std::ranges::all_of(earlier.comparison.differences, [](const Difference& difference) {
    return difference.field == "body" || difference.field.ends_with("cause");
  });
}

bool undoes_kind_of(const v1::CorrectionRecord& correction, const v1::Event& event) {
  // This event removes a receipt in order that it is confirmed again.
  if (correction.action() == "cert.amend_record" && (event.has_receipt_confirm() || event.has_receipt_supplement()))
    return false;
  return std::ranges::count(correction.undone(), event_name(event), &v1::HistoryLine::event) > 0 ||
         correction.before().licence().revoked_ms() > correction.after().licence().revoked_ms();
}

/// Returns true if such an entry was made after the correction, so that the rules refuse the line as a repeat.
bool is_entered_again(const StateReader& state, const v1::CorrectionRecord& correction, const v1::Event& event) {
  const auto now = ledger::Transaction(state).find<v1::CertificateRecord>(correction.about());
  if (!now) return false;
  if (event.has_receipt_supplement())
    return std::ranges::count(now->supplements(), event.receipt_supplement().id()) > 0;
  const auto count_in = [&](const v1::CertificateRecord& certificate) {
    return std::ranges::count(certificate.history(), event_name(event), &v1::HistoryLine::event);
  };
  return count_in(*now) > count_in(correction.after().certificate());
}

}  // namespace

bool concerns_corrections(const StateReader& state, const std::string& party, const v1::Event& event) {
  if (!facts::is_in_force(state, RulesFeature::kCorrections) || !open_event(event)) return false;
  return answers_proposal(event) || is_proposing_line(event) || changes_recording(event) ||
         correction_series_of(state, facts::resolve_numbers_in(state, event, party).event).count > 0;
}

std::optional<RowPlan> unfinished_correction(const StateReader& state, TimeMs ledger_time, const std::string& id) {
  const auto correction = id.empty() ? std::nullopt : ledger::Transaction(state).find<v1::CorrectionRecord>(id);
  if (!correction || correction->state() == v1::CORRECTION_STATE_APPLIED) return std::nullopt;
  const bool is_pending = ledger::correction_state(facts::RulesView(state, ledger_time).context(), *correction) ==
                          v1::CORRECTION_STATE_PENDING;
  Explanation message =
      is_pending
          ? Explanation(
                absl::StrCat("The correction ", id, " takes effect only with the signature of ",
                             ledger::describe_missing_signatures(*correction), " (`kimberlite correct sign ", id, "`)"),
                Remedy::none())
          : Explanation(
                absl::StrCat("The correction ", id, " was refused or withdrawn, or has lapsed"),
                "Remove the row. If the correction is still needed, propose it again with `kimberlite correct`.");
  return RowPlan{RowPlan::Step::kReject,
                 {Reason::WRONG_STATE, "", std::move(message)},
                 is_pending ? "pending" : "not_applied",
                 {{"id", correction->about()}, {"correction", id}}};
}

void CorrectedLines::announce(const v1::Event& event) {
  if (is_proposing_line(event))
    announced_.emplace(event_name(event), number_key(subject_of_line(event)), cause_of_line(event));
}

LineMatch CorrectedLines::match(const StateReader& state, const std::string& party, const v1::Event& event,
                                const boost::json::object& typed) {
  if (answers_proposal(event)) return match_answer(state, party, event);
  const bool is_recording = event.other().Is<v1::CertificateRecordPrinted>();
  if (is_recording && !is_proposing_line(event)) return match_recording(state, party, event);
  const v1::Event resolved = facts::resolve_numbers_in(state, event, party).event;
  auto corrections = read_correction_series(state, correction_series_of(state, resolved));
  if (!corrections) return reject_as_uncompared(subject_of_line(resolved));
  if (!is_proposing_line(event)) return match_entry(state, *corrections, party, resolved);
  if (const std::string id = event_certificate_number(resolved); !is_recording && is_certificate_id(id)) {
    const auto first = corrections->empty() ? ledger::Transaction(state).find<v1::CertificateRecord>(id)
                                            : corrections->front().before().certificate();
    const Corrections earlier = corrections_without_record(first.value_or(v1::CertificateRecord()), event_name(event));
    if (match_proposal(earlier, party, resolved, typed).is_on_ledger) return {.is_on_ledger = true};
  }
  // A printed number may have meant a record that has been voided, and recorded again, since the line was written.
  const v1::RecordingsRecord recordings = recordings_of_row(state, subject_of_line(event));
  for (const v1::Recording& entry : recordings.entries()) {
    if (!entry.voided() || entry.importer() != party) continue;
    const v1::Event earlier = with_references(event, [&](const std::string&) { return entry.id(); });
    const auto of_voided = read_correction_series(state, correction_series_of(state, earlier));
    if (!of_voided) return reject_as_uncompared(entry.id());
    corrections->insert(corrections->begin(), of_voided->begin(), of_voided->end());
  }
  return match_proposal(*corrections, party, resolved, typed);
}

std::string CorrectedLines::claim_accepted(const StateReader& state, const std::string& party, const v1::Event& event) {
  if (event.other().Is<v1::CorrectSign>()) return subject_of_line(event);
  if (!is_proposing_line(event)) return {};
  const CorrectionSeries series = correction_series_of(state, facts::resolve_numbers_in(state, event, party).event);
  for (std::uint32_t back = 0; back < std::min(series.count, kComparedCorrectionsMax); ++back) {
    std::string id = absl::StrCat(series.prefix, series.count - back);
    const auto correction = ledger::Transaction(state).find<v1::CorrectionRecord>(id);
    if (correction && is_proposed_by(*correction, party, event) && claimed_.insert(id).second) return id;
  }
  return {};
}

LineMatch CorrectedLines::match_proposal(const Corrections& corrections, const std::string& party,
                                         const v1::Event& event, const boost::json::object& typed) {
  std::string found;
  for (const v1::CorrectionRecord& correction : corrections) {
    if (claimed_.contains(correction.id()) || !is_proposed_by(correction, party, event) ||
        (correction.has_after() && !has_stated_result(correction, event, typed)))
      continue;
    found = correction.id();
    // A proposal that had no effect may have been made again.
    if (correction.state() == v1::CORRECTION_STATE_APPLIED) break;
  }
  if (found.empty()) return {};
  claimed_.insert(found);
  return {.is_on_ledger = true, .correction = found};
}

LineMatch CorrectedLines::match_entry(const StateReader& state, const Corrections& corrections,
                                      const std::string& party, const v1::Event& event) const {
  // An entry may have been amended before it was undone, so the copies in earlier corrections count too.
  bool was_entered = false;
  for (const v1::CorrectionRecord& correction : corrections) {
    if (!overrides_line(correction)) continue;
    const v1::CertificateRecord& before = correction.before().certificate();
    was_entered = was_entered || correction.before().has_licence() || may_have_entry(state, before, party, event);
    const bool is_undone = was_entered && undoes_kind_of(correction, event);
    if (is_in_file(correction) && (is_undone || find_on_ledger(state_with_copy(state, before), event, party).is_same()))
      return {.is_on_ledger = true};
    if (is_undone && !is_entered_again(state, correction, event)) return reject_as_corrected(correction);
  }
  const auto* cancellation = was_entered && event.has_certificate_issue() ? cancellation_among(corrections) : nullptr;
  if (cancellation != nullptr && !is_in_file(*cancellation)) return reject_as_cancelled(*cancellation);
  return {};
}

LineMatch CorrectedLines::match_recording(const StateReader& state, const std::string& party,
                                          const v1::Event& event) const {
  v1::CertificateRecordPrinted printed;
  if (!event.other().UnpackTo(&printed) || !is_certificate_number(facts::whole_number(state, printed.number())))
    return {};
  const ledger::Transaction records(state);
  const v1::RecordingsRecord recordings = recordings_of_row(state, printed.number());
  LineMatch found;
  for (const v1::Recording& entry : recordings.entries()) {
    const auto record = entry.importer() == party ? records.find<v1::CertificateRecord>(entry.id()) : std::nullopt;
    if (!record || record->history().empty() || !has_cause(record->history(0), printed.duplicate_cause())) continue;
    // RecordedLines and plan_row() recognize a record that still has the line's details.
    const bool is_same = differing_field(printed, *record).empty();
    if (is_same && !entry.voided()) return {};
    const auto corrections = read_correction_series(state, {entry.id() + "-C", record->proposals().count()});
    if (!corrections) return reject_as_uncompared(entry.id());
    if (is_same) {
      const auto* cancellation = cancellation_among(*corrections);
      if (cancellation == nullptr || is_in_file(*cancellation)) return {};
      found = reject_as_cancelled(*cancellation);
      continue;
    }
    for (const v1::CorrectionRecord& correction : *corrections)
      if (overrides_line(correction) && differing_field(printed, correction.before().certificate()).empty())
        found = is_in_file(correction) ? LineMatch{.is_on_ledger = true} : reject_as_corrected(correction);
  }
  return found;
}

bool CorrectedLines::overrides_line(const v1::CorrectionRecord& correction) const {
  return correction.state() == v1::CORRECTION_STATE_APPLIED && !claimed_.contains(correction.id());
}

bool CorrectedLines::is_in_file(const v1::CorrectionRecord& correction) const {
  return announced_.contains({correction.action(), number_key(correction.about()), correction.cause()});
}

}  // namespace kimberlite::prepare

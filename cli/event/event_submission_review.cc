// The part of EventSubmission that shows the signer the event, its allocated lots, its warnings, its concerns and the
// next step.
#include <absl/strings/ascii.h>

#include <algorithm>
#include <iostream>
#include <iterator>
#include <ostream>
#include <string>
#include <utility>
#include <vector>

#include "cli/event/confirmation.h"
#include "cli/event/event_submission.h"
#include "cli/event/next_step.h"
#include "cli/event/offline_completion.h"
#include "cli/import/validator_change.h"
#include "cli/nodes/advisory_tables.h"
#include "cli/nodes/record_pages.h"
#include "cli/signing/certificate_records.h"
#include "cli/terminal/table.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/guidance/actions.h"
#include "node/prepare/rows/write_off_lines.h"
#include "node/prepare/seals.h"
#include "node/prepare/stock/allocator.h"
#include "node/prepare/warnings/document_warnings.h"
#include "node/prepare/warnings/repeat_finder.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

void print_allocation(std::ostream& out, const prepare::Allocation& allocation) {
  Table table({"lot", "received", "imported by", "origins", ">remaining ct", ">allocated ct", "left out"});
  for (const auto& [lot, taken, stop] : allocation.lots) {
    const std::string frozen = lot.frozen == 0 ? "" : format_hundredths_grouped(lot.frozen) + " ct frozen";
    table.add({lot.id, lot.day ? format_date(*lot.day) : "declared stock", lot.owner, lot.origins.to_string(),
               format_hundredths_grouped(lot.remaining), taken == 0 ? "" : format_hundredths_grouped(taken),
               stop ? "STOP: " + std::string(stop->kind->title) : frozen});
  }
  if (table.empty()) return;
  out << (allocation.refusal ? "These lots match, but are not enough:\n\n"
                             : "Allocated, not tracked: this does not show that the stones came from these lots.\n\n");
  table.print(out);
  out << '\n';
}

}  // namespace

Result<void> EventSubmission::allocate_sources(v1::Event& event) {
  if (!prepare::asks_for_allocation(event)) return {};
  if (!status_)
    return fail(
        Reason::UNAVAILABLE, "--allocated", "no node responded, so no lots can be chosen",
        "Run the command with --dry-run where a node can be reached, and add the lots that it lists with --source.");
  prepare::Allocator allocator(make_table_lookup(config_, context_.timeout_ms()));
  allocator.require_height(status_->final_height());
  const auto allocate = [&](const StateReader& state) {
    return allocator.allocate(state, {party_, ledger_time_}, event);
  };
  TRY_ASSIGN(allocation_, completion_.read_stored(party_, allocate));
  if (!allocation_) return {};
  if (!context_.options.json) print_allocation(context_.err, *allocation_);
  if (!allocation_->refusal) return {};
  TRY(submitter_.check_records_current());
  // The report of a refusal shows the event.
  event_ = event;
  return std::unexpected(*allocation_->refusal);
}

std::string EventSubmission::with_leading_zeros(const EventKind& event, const std::string& typed) const {
  if (!field_option(*event.type->field(0)).as_printed())
    return padded_if_recorded(config_, context_.timeout_ms(), typed);
  const std::string padded = is_certificate_number(typed) ? typed : parse_typed_number(typed).suggestion;
  if (event.name != "cert.record" || padded.empty()) return typed;
  const auto respell = [&](const StateReader& state) { return facts::spelling_to_record(state, padded); };
  auto number = state_of_any_node(config_, context_.timeout_ms()).read(respell);
  if (!number) number = genesis_records(genesis_).read(respell);
  if (number.value() != typed) context_.err << "The ledger writes " << printable(typed) << " as " << *number << ".\n";
  return *number;
}

void EventSubmission::ask_about_seals(v1::Event& event, const boost::json::object& typed) const {
  if (prompts_user_ && prepare::omits_seals(event, typed)) {
    const bool may_omit = prepare::can_leave_seals_unreported(rules_version_);
    context_.err << "Were all seals intact on arrival? "
                 << (may_omit ? "[y/n, or Enter if you did not see them] " : "[y/N] ") << std::flush;
    std::string reply;
    std::getline(std::cin, reply);
    absl::AsciiStrToLower(&reply);
    if (reply == "n" || reply == "no") return;
    event.mutable_receipt_acknowledge()->set_seals_intact(reply == "y" || reply == "yes");
  }
  prepare::mark_omitted_seals(event, typed, rules_version_);
}

void EventSubmission::fetch_advice(const v1::Event& event) {
  const prepare::SigningParty signer{party_, ledger_time_};
  if (status_)
    if (auto advice = completion_.advise(signer, event, as_declared_.contains("carats"))) {
      advice_ = *std::move(advice);
      if (allocation_) std::ranges::move(prepare::warnings_about(*allocation_), std::back_inserter(advice_.warnings));
      if (!prepare::is_write_off_line(event)) return;
      prepare::WriteOffLines earlier(record_lister(config_, context_.timeout_ms()),
                                     make_table_lookup(config_, context_.timeout_ms()), status_->final_height());
      if (const auto warning = earlier.check_single(signer, event)) advice_.warnings.push_back(*warning);
      return;
    }
  // Some warnings need only the event and the genesis document.
  const auto from_genesis = [&](const StateReader& state) {
    return prepare::warnings_about(state, event, [](const auto&...) { return std::nullopt; }, signer);
  };
  advice_.warnings = genesis_records(genesis_).read(from_genesis).value();
  // Silence would read as an all-clear.
  if (event.has_certificate_issue()) advice_.warnings.push_back(prepare::repeat_unchecked_warning());
  using enum facts::Facts;
  if (!event_certificate_number(event).empty())
    advice_.concerns.missing = {kIncidents, kRestrictions, kTraderReports, kSources};
}

void EventSubmission::advise_on_attachments(const std::vector<v1::Event>& other_events) {
  if (!status_ || attachments_.empty()) return;
  const auto warning = completion_.read_stored(party_, [&](const StateReader& state) {
    return prepare::document_quota_warning(state, other_events, {party_, ledger_time_});
  });
  if (warning && *warning) advice_.warnings.push_back(**warning);
}

void EventSubmission::warn(std::string text) {
  context_.err << "warning: " << printable(text) << '\n';
  safety_warnings_.push_back(std::move(text));
}

void EventSubmission::show_to_signer(const std::string& party, const v1::Event& event) {
  if (context_.options.json || (!prompts_user_ && is_routine_event(event))) return;
  // review_correction() shows the record.
  if (status_ && is_correction()) return print_for_signer(context_, party, event, {}, {}, values_.has_value());
  const auto referenced = records_referenced_by(
      event,
      [&](const std::string& key) -> Result<std::optional<std::string>> {
        if (!status_) return fail(Reason::UNAVAILABLE, key, "no node responded");
        return submitter_.record(key, party);
      },
      party);
  if (referenced && values_)
    for (const ReferencedRecord& other : *referenced)
      if (auto* certificate = dynamic_cast<v1::CertificateRecord*>(other.record.get())) values_->reveal(*certificate);
  if (!referenced) {
    print_for_signer(context_, party, event, {}, as_declared_, values_.has_value());
    warn("the record that this event refers to cannot be shown: " + referenced.error().to_string());
  } else if (prompts_user_ || from_motion_or_offer_ || !referenced->empty()) {
    print_for_signer(context_, party, event, *referenced, as_declared_, values_.has_value());
  }
}

void EventSubmission::warn_about_quorum(const std::string& party, const SignedBytes& envelope) {
  if (quorum_checked_ || !status_) return;
  const auto change = predict_validator_change(envelope, genesis_.chain_id, ledger_time_,
                                               [&](const std::string& key) { return submitter_.record(key, party); });
  // Do not warn if the signer is denied read access. That happens to observers and applicants, whose events never
  // change the validator set.
  if (!change && change.error().reason != Reason::NOT_A_PARTICIPANT)
    warn("could not check whether this event stops the network: " + change.error().to_string());
  if (!change || !*change) return;
  if (auto warning = quorum_warning(**change, *status_)) warn(*std::move(warning));
}

std::string EventSubmission::next_step_text() {
  if (is_correction() && (!correction_ || correction_->state() != v1::CORRECTION_STATE_APPLIED)) return {};
  const auto from_ledger = [&](const StateReader& state) { return next_step(state, event_, party_, signing_key_); };
  std::string text = current_state().read(from_ledger).value_or(next_step(action_));
  if (const std::string& admitted = event_.participant_admit().code(); values_ && !admitted.empty())
    text += (text.empty() ? "Next: " : "\nNext: ") + admitted +
            " registers its viewing key, without which it cannot issue or confirm certificates (kimberlite key "
            "rotate-viewing --as " +
            admitted + ").";
  const std::string id = text.empty() ? certificate_id() : "";
  if (id.empty()) return text;
  const auto is_stopped = [&](const StateReader& state) {
    return std::ranges::any_of(certificates_named(state, id), [&](const v1::CertificateRecord& record) {
      return facts::Assessor(state, ledger_time_).own(record).level() == facts::ConcernLevel::kStop;
    });
  };
  // An assessment takes several requests, which an ordinary step does not need.
  const bool may_have_stop = advice_.concerns.level() == facts::ConcernLevel::kStop || action_ == "cert.second_paper" ||
                             action_ == "cert.contest";
  const bool has_stop = may_have_stop && current_state().read(is_stopped).value_or(true);
  return current_state()
      .read([&](const StateReader& state) {
        const std::vector<v1::CertificateRecord> records = certificates_named(state, id);
        return records.empty() ? ""
                               : next_step(records.front(), guidance::unconnected_sides(state, records.front()),
                                           has_feature(rules_version_, RulesFeature::kCorrections), has_stop,
                                           guidance::lacks_export_note(state, ledger_time_, records.front()));
      })
      .value_or("");
}

}  // namespace kimberlite::cli

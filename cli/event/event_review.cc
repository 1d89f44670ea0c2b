#include "cli/event/event_review.h"

#include <ostream>
#include <set>
#include <string>
#include <vector>

#include "cli/event/confirmation.h"
#include "cli/event/corrections/correction_text.h"
#include "cli/event/referenced_records.h"
#include "cli/terminal/table.h"
#include "node/facts/state_view.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/request/completion_request.h"
#include "node/prepare/warnings/quorum_warning.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"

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

std::optional<v1::CorrectionRecord> forecast_correction(EventSession& session, SignedEvent& subject) {
  if (!session.status || !is_correction(session, subject.event)) return std::nullopt;
  const auto opened = open_envelope(subject.envelope.bytes, session.genesis.chain_id);
  if (!opened) return std::nullopt;
  const auto forecast = session.ledger.read_stored(subject.party, [&](const StateReader& state) {
    const auto applied = ledger::apply_envelope(state, prepare::LedgerStatus(*session.status).block, **opened);
    return applied
               ? correction_in(session, facts::state_with(state, applied->changes), subject.event, subject.envelope.id)
               : std::nullopt;
  });
  if (!forecast)
    subject.warn(session.context, "the changes of this correction cannot be shown: " + forecast.error().to_string());
  return forecast.value_or(std::nullopt);
}

void warn_about_quorum(EventSession& session, SignedEvent& subject) {
  if (session.arguments.quorum_checked || !session.status || is_routine_event(subject.event)) return;
  const prepare::LedgerStatus status(*session.status);
  const auto change = session.ledger.read_stored(subject.party, [&](const StateReader& state) {
    return prepare::validator_change_by(state, {subject.party, subject.key, status.block, status.chain_id},
                                        subject.event);
  });
  // Observers and applicants may be denied read access, but their events never change the validator set.
  if (!change && change.error().reason != Reason::NOT_A_PARTICIPANT)
    subject.warn(session.context,
                 "could not check whether this event stops the network: " + change.error().to_string());
  if (!change || !*change) return;
  if (const auto warning = prepare::quorum_warning(**change, status.offline))
    subject.warn(session.context, printable(warning->text));
}

}  // namespace

void show_completion(const Context& context, const prepare::Review& review) {
  for (const std::string& notice : review.notices) context.err << printable(notice) << '\n';
  if (review.allocation && !context.options.json) print_allocation(context.err, *review.allocation);
}

void show_event(EventSession& session, SignedEvent& subject, const v1::Event& event, const EventDraft* draft) {
  const Context& context = session.context;
  if (context.options.json || (!session.asks() && is_routine_event(event))) return;
  const bool is_confidential = session.values.has_value();
  // show_effects() shows the record.
  if (session.status && is_correction(session, subject.event))
    return print_for_signer(context, subject.party, event, {}, {}, is_confidential);
  const auto copied = draft == nullptr ? std::set<std::string>() : fields_as_declared(draft->event, event);
  const auto referenced = records_referenced_by(event, session.records(subject.party), subject.party);
  if (!referenced) {
    print_for_signer(context, subject.party, event, {}, copied, is_confidential);
    return subject.warn(context,
                        "the record that this event refers to cannot be shown: " + referenced.error().to_string());
  }
  for (const ReferencedRecord& other : *referenced)
    if (auto* record = dynamic_cast<v1::CertificateRecord*>(other.record.get()); record != nullptr && session.values)
      session.values->reveal(*record);
  if (session.asks() || (draft != nullptr && draft->is_borrowed) || !referenced->empty())
    print_for_signer(context, subject.party, event, *referenced, copied, is_confidential);
}

std::optional<v1::CorrectionRecord> show_effects(EventSession& session, SignedEvent& subject, const EventDraft* draft) {
  const Context& context = session.context;
  const bool is_preview = draft != nullptr && !context.options.json && (session.asks() || session.arguments.dry_run);
  if (is_preview) session.attachments.print_plan(context.err);
  auto correction = forecast_correction(session, subject);
  if (correction && !context.options.json) {
    print_correction(context.err, *correction);
    context.err << correction_forecast(*correction) << '\n';
  }
  if (is_preview && session.asks() && !is_correction(session, subject.event))
    if (const std::string effect = effect_for_signer(subject.party, subject.event, draft->acts_for); !effect.empty())
      context.err << effect << '\n';
  if (is_preview) context.err << finality_for_signer(subject.event, session.rules_version);
  // The JSON of --save has no advice.
  if (!context.options.json || !session.arguments.save.empty()) print_advice(context, subject.review.advice);
  warn_about_quorum(session, subject);
  return correction;
}

bool is_correction(const EventSession& session, const v1::Event& event) {
  return has_feature(session.rules_version, RulesFeature::kCorrections) && prepare::involves_correction(event);
}

std::optional<v1::CorrectionRecord> correction_in(EventSession& session, const StateReader& state,
                                                  const v1::Event& event, const Digest& envelope_id) {
  const auto find = [&](const StateReader& shown) {
    return prepare::CorrectionReader{state, shown, session.ledger_time}.result_of(event, envelope_id.view());
  };
  return session.values ? find(session.values->revealed(state)) : find(state);
}

}  // namespace kimberlite::cli

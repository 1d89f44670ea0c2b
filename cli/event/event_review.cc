#include "cli/event/event_review.h"

#include <absl/strings/str_replace.h>

#include <algorithm>
#include <ostream>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/event/corrections/correction_text.h"
#include "cli/event/referenced_records.h"
#include "cli/terminal/colour.h"
#include "cli/terminal/message_fields.h"
#include "cli/terminal/table.h"
#include "kimberlite/v1/options.pb.h"
#include "node/facts/state_view.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/request/completion_request.h"
#include "node/prepare/warnings/quorum_warning.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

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

/// Removes the dollar amounts that are 0, which on a network with confidential values means that none is stated.
void remove_absent_dollars(boost::json::object& fields) {
  const auto remove = [](boost::json::object& object) {
    if (text_at(object, "usd") == "0.00") object.stable_erase("usd");
  };
  remove(fields);
  for (auto& field : fields)
    if (auto* entries = field.value().if_array())
      for (boost::json::value& entry : *entries)
        if (entry.is_object()) remove(entry.get_object());
}

/// Returns the JSON names of the fields that the user omitted in `typed`, and that `completed` repeats from its
/// certificate.
std::set<std::string> fields_as_declared(const v1::Event& typed, const v1::Event& completed) {
  const auto before = open_event(typed);
  const auto after = open_event(completed);
  std::set<std::string> names;
  if (!before || !after || event_certificate_number(completed).empty()) return names;
  const google::protobuf::Descriptor& type = *after->kind->type;
  for (int index = 0; index < type.field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *type.field(index);
    if (field_option(field).default_() == v1::FieldOption::AS_DECLARED && prepare::is_empty(*before->message, field) &&
        !prepare::is_empty(*after->message, field))
      names.insert(json_name(field));
  }
  return names;
}

/// Returns sentences on what signing the event commits `party` to, if its fields do not show that, and "" otherwise.
/// `acts_for` is the side that is not connected and whose event `party` signs, or empty.
std::string effect_for_signer(const std::string& party, const v1::Event& event, const std::string& acts_for) {
  constexpr std::pair<std::string_view, std::string_view> kEffects[] = {
      {"cert.record", "Compare each field with the printed certificate. Only {party} will vouch for this record."},
      {"cert.amend_record",
       "The amendment undoes a confirmed receipt and the exporter's attestation, so both must be given again."},
      {"cert.void_record", "Voiding also undoes a confirmed receipt."},
      {"cert.attest",
       "Compare the record with your own files. {party} will vouch for it as if it had been issued here."},
      {"cert.contest", "The importer cannot re-export the remaining goods until {party} attests the certificate."},
      {"stock.write_off", "These carats can no longer be re-exported. Give the rough weight, not the polished one."},
      {"receipt.record", "Compare each field with the import confirmation. Only {party} will vouch for this receipt."}};
  if (!acts_for.empty())
    return acts_for + " does not use this ledger, so you report this step on its behalf. Only " + party +
           " will vouch for it.";
  const auto effect =
      std::ranges::find(kEffects, event_name(event), &std::pair<std::string_view, std::string_view>::first);
  return effect == std::end(kEffects) ? "" : absl::StrReplaceAll(std::string(effect->second), {{"{party}", party}});
}

/// Returns a line about what the rules version cannot take back after a routine event, or "".
std::string finality_for_signer(const v1::Event& event, std::uint32_t rules_version) {
  if (has_feature(rules_version, RulesFeature::kCorrections)) return "";
  if (event.has_certificate_ship())
    return "After shipment, this network cannot change the destination or the traders.\n";
  if (!event.has_receipt_confirm() && event_name(event) != "receipt.record") return "";
  return "This network can withdraw a receipt only for a short time, and only until its goods are re-exported.\n";
}

/// Prints the concerns, worst first, and then the warnings, on standard error.
void print_advice(const Context& context, const prepare::Advice& advice) {
  const std::vector<facts::Concern>& concerns = advice.concerns.list;
  const std::vector<std::string> lines = facts::concern_lines(advice.concerns);
  for (std::size_t index = 0; index < lines.size(); ++index) {
    const std::string line = printable(lines[index]);
    const bool is_stop = index < concerns.size() && concerns[index].level == facts::ConcernLevel::kStop;
    context.err << (is_stop ? coloured(line, Colour::kBad, context.err) : line) << '\n';
  }
  if (!advice.stops.empty())
    context.err << "warning: This event moves the goods on despite a stop. The ledger may accept it all the same.\n";
  for (const prepare::EventWarning& warning : advice.warnings)
    context.err << (prepare::is_routine(warning) ? "note: " : "warning: ") << printable(with_commands(warning.text))
                << '\n';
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
  if (session.arguments.quorum_checked || !session.status) return;
  const prepare::LedgerStatus status(*session.status);
  const auto change = session.ledger.read_stored(subject.party, [&](const StateReader& state) {
    return prepare::validator_change_by(state, {subject.party, subject.key, status.block, status.chain_id},
                                        subject.event);
  });
  if (!change)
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
  if (context.options.json || (!session.asks() && prepare::is_routine_event(event))) return;
  // For a correction, show_effects() shows the record.
  const bool corrects = session.status && is_correction(session, subject.event);
  const auto referenced = corrects ? std::vector<ReferencedRecord>()
                                   : records_referenced_by(event, session.records(subject.party), subject.party);
  if (referenced) {
    if (referenced->empty() && !corrects && !session.asks() && (draft == nullptr || !draft->is_borrowed)) return;
    for (const ReferencedRecord& other : *referenced) {
      if (auto* record = dynamic_cast<v1::CertificateRecord*>(other.record.get()); record != nullptr && session.values)
        session.values->reveal(*record);
      print_referenced_record(other, context.err);
    }
  }
  context.err << "You are signing this event for " << subject.party << ":\n\n";
  boost::json::object fields = all_fields(event);
  if (session.values) remove_absent_dollars(fields);
  const auto copied = draft == nullptr || corrects ? std::set<std::string>() : fields_as_declared(draft->event, event);
  FieldList list;
  for (const FlatField& field : flatten_fields(fields)) {
    const bool is_copied = copied.contains(field.path.substr(0, field.path.find_first_of(".[")));
    list.add(field.label, field.value + (is_copied ? " (not given; copied from the certificate)" : ""));
  }
  list.print(context.err);
  context.err << '\n';
  if (!referenced)
    subject.warn(context, "the record that this event refers to cannot be shown: " + referenced.error().to_string());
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

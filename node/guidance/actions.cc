#include "node/guidance/actions.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/facts/phase.h"
#include "node/facts/rules_view.h"
#include "node/facts/verdicts/import_receipt.h"
#include "node/guidance/placeholders.h"
#include "node/ledger/controls/controls.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "node/prepare/completion.h"
#include "node/prepare/corrections/review.h"
#include "node/prepare/dry_run.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/encryption.h"
#include "node/prepare/warnings/receipt_warnings.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"
#include "proto/rules_features.h"
#include "proto/text/event_json.h"

namespace kimberlite::guidance {
namespace {

namespace json = boost::json;

/// Returns true if any rules version allows the event in the certificate's state, or does not restrict it to a state.
bool fits_state(const EventKind& event, const std::optional<v1::CertificateRecord>& certificate) {
  const std::vector<int> from = states_before(event, kNewestRulesVersion);
  if (from.empty()) return true;
  return certificate && std::ranges::contains(from, static_cast<int>(certificate->state()));
}

std::vector<std::string> missing_fields(const EventContent& event, bool is_confidential) {
  std::vector<std::string> names;
  for (int index = 0; index < event.kind->type->field_count(); ++index) {
    const auto& field = *event.kind->type->field(index);
    const v1::FieldOption& option = field_option(field);
    if (is_confidential && option.price() && event.kind->encrypted_value_field == nullptr) continue;
    const bool wanted = option.asked() || (option.form() != v1::FieldOption::ANY && !option.optional());
    if (wanted && prepare::is_empty(*event.message, field)) names.push_back(json_name(field));
  }
  return names;
}

/// Dry-runs events for one signing key against one ledger state.
class ActionFinder {
 public:
  /// `revealed` supplies the default values, and `state` is for the dry runs.
  ActionFinder(const StateReader& state, const StateReader& revealed, const ledger::BlockInfo& place,
               const PublicKey& key, v1::KeyRecord signer)
      : state_(state),
        revealed_(revealed),
        place_(place),
        key_(key),
        signer_(std::move(signer)),
        now_(ledger::ledger_time(state, place.time_ms)),
        is_confidential_(prepare::has_confidential_values(state)) {}

  /// Returns the action for `event`, or nullopt if the rules would reject the event whatever the signer fills in.
  [[nodiscard]] std::optional<Action> action_for(const EventKind& event, const json::object& in_key) const {
    json::object typed{{"action", event.name}};
    typed.insert(in_key.begin(), in_key.end());
    const auto begun = event_from_json(typed);
    if (!begun) return std::nullopt;
    // corrections/offers.h offers these.
    if (prepare::involves_correction(*begun) && !prepare::answers_correction(event.name) &&
        (prepare::is_correct_event(event.name) || facts::is_in_force(state_, RulesFeature::kCorrections)))
      return std::nullopt;
    // The office has no party, because the record's key already has the id, which completion must not replace.
    const v1::Event completed =
        prepare::complete(revealed_, now_, {.holder = signer_.holder(), .day = day_of(now_)}, *begun, typed).event;
    const auto content = open_event(completed);
    if (!content || !could_be_accepted(*content, in_key)) return std::nullopt;
    Action action{&event, event_to_json(completed), missing_fields(*content, is_confidential_)};
    action.values.erase("action");
    if (completed.has_receipt_confirm() && needs_cause(completed.receipt_confirm()))
      action.missing.emplace_back("cause");
    // This is an offer and no default, because the delivery may be only a part of the missing goods.
    if (completed.has_receipt_supplement())
      if (const auto certificate =
              ledger::Transaction(revealed_).load<v1::CertificateRecord>(required_record_key(*content)))
        if (const auto cents = prepare::remaining_value_cents(*certificate); cents && *cents > 0)
          action.values["usd"] = format_hundredths(*cents);
    return action;
  }

  /// Returns the event that the motion contains, if the rules would accept it now.
  [[nodiscard]] std::optional<Action> decided_by(std::string_view motion) const {
    const auto proposal = ledger::Transaction(state_).find<v1::ProposalRecord>(motion);
    v1::Event event;
    if (!proposal || !event.ParseFromString(proposal->event()) || !dry_run(event)) return std::nullopt;
    Action action{.event = open_event(event)->kind, .values = event_to_json(event), .missing = {}, .is_decided = true};
    action.values.erase("action");
    return action;
  }

 private:
  [[nodiscard]] Result<StateChanges> dry_run(const v1::Event& event) const {
    return prepare::dry_run_unsigned(
        state_, {.party = signer_.party(), .key = key_, .block = place_, .chain_id = "", .checks_shape = false}, event);
  }

  /// May change `filled`, which comes from fill_with_placeholders().
  [[nodiscard]] Result<StateChanges> dry_run_filled(google::protobuf::Message& filled) const {
    return dry_run(is_confidential_ ? with_confidential_placeholders(state_, now_, signer_.party(), filled)
                                    : make_event(filled));
  }

  /// Returns true if the rules accept the receipt only with a reason.
  [[nodiscard]] bool needs_cause(v1::ReceiptConfirm receipt) const {
    fill_with_placeholders(receipt, now_);
    receipt.clear_cause();
    const auto outcome = dry_run_filled(receipt);
    return !outcome &&
           (outcome.error().reason == Reason::ACKNOWLEDGEMENT_MISSING || outcome.error().field.ends_with(".cause"));
  }

  [[nodiscard]] bool could_be_accepted(const EventContent& event, const json::object& in_key) const {
    const auto tried = event.copy();
    fill_with_placeholders(*tried, now_);
    // Goods that are on hold can be held again only with a measurement.
    if (auto* hold = dynamic_cast<v1::ReceiptHold*>(tried.get())) {
      hold->set_counted_parcels(1);
      if (dry_run(make_event(*hold))) return true;
      hold->clear_counted_parcels();
    }
    const auto outcome = dry_run_filled(*tried);
    if (outcome) return true;
    // An error in a field that the signer fills in does not rule out the event, because the signer can correct it.
    // Fields that come from the record's state key cannot be changed.
    const std::string& field = outcome.error().field;
    return field.starts_with("events[0]." + event.kind->path + ".") && !in_key.contains(json_field_path(field));
  }

  const StateReader& state_;
  const StateReader& revealed_;
  const ledger::BlockInfo& place_;
  const PublicKey& key_;
  const v1::KeyRecord signer_;
  const TimeMs now_;
  const bool is_confidential_;
};

bool is_importers_event(const EventKind& event) {
  return event.option->signed_by() == v1::EventOption::IMPORTING_BODY ||
         event.option->signed_by() == v1::EventOption::TRADER;
}

/// The duties that no certificate state lists, named as in the view `duties`.
constexpr std::string_view kRecordReceiptDuty = "confirmation to request";
constexpr std::string_view kAnswerContestDuty = "contest to answer";
constexpr std::string_view kDisputeDuty = "dispute";
constexpr std::string_view kAddExportNoteDuty = "export note to add";
constexpr std::string_view kShipByCorrectionDuty = "shipment to correct";

/// Returns true if an exporter awaits the printed import confirmation. A lost certificate is replaced instead.
bool awaits_printed_receipt(const v1::CertificateRecord& certificate, UnconnectedSides sides) {
  return sides.importer && certificate.state() != v1::CERTIFICATE_STATE_LOST &&
         fits_state(*event_kind_named("receipt.record"), certificate);
}

}  // namespace

json::object fields_in_key(const EventKind& event, std::string_view record) {
  json::object fields;
  std::string_view on = event.option->on();
  if (on.empty()) return fields;
  while (!on.empty()) {
    const std::size_t brace = on.find('{');
    if (!record.starts_with(on.substr(0, brace))) return {};
    if (brace == std::string_view::npos) return record == on ? fields : json::object();
    record.remove_prefix(brace);
    const std::size_t end = on.find('}', brace);
    const std::string_view name = on.substr(brace + 1, end - brace - 1);
    on.remove_prefix(end + 1);
    // The schema gives a key template such as "certificate/{number}". A field's value ends where the template's next
    // literal character appears, or at the end of the key if the template has no more text.
    const std::size_t size = on.empty() ? record.size() : record.find(on.front());
    if (size == std::string_view::npos || size == 0) return {};
    fields[json_name(*event.type->FindFieldByName(std::string(name)))] = record.substr(0, size);
    record.remove_prefix(size);
  }
  return record.empty() ? fields : json::object();
}

UnconnectedSides unconnected_sides(const StateReader& state, const v1::CertificateRecord& certificate) {
  const auto is_unconnected = [&](const std::string& code) {
    const auto participant = ledger::Transaction(state).find<v1::ParticipantRecord>(code);
    return participant && participant->unconnected();
  };
  // The side that entered the certificate has keys, unless it has returned to paper. Older rules save that lookup.
  const bool has_leavers = facts::is_in_force(state, RulesFeature::kReturnToPaper);
  const bool is_recorded = !certificate.printed_number().empty();
  return {.exporter = (is_recorded || has_leavers) && is_unconnected(certificate.exporter()),
          .importer = (!is_recorded || has_leavers) && is_unconnected(certificate.importer())};
}

std::string signing_party(const EventKind& event, const v1::CertificateRecord& certificate, UnconnectedSides sides) {
  if (is_importers_event(event)) return sides.importer ? certificate.exporter() : certificate.importer();
  const bool needs_exporter =
      event.option->signed_by() == v1::EventOption::EXPORTING_BODY && event.name != "tech.close";
  return sides.exporter && !needs_exporter ? certificate.importer() : certificate.exporter();
}

bool lacks_export_note(const StateReader& state, TimeMs ledger_time, const v1::CertificateRecord& certificate) {
  return certificate.state() == v1::CERTIFICATE_STATE_ISSUED &&
         !ledger::require_notes(facts::RulesView(state, ledger_time).context(), certificate);
}

std::vector<DueStep> next_steps(const v1::CertificateRecord& certificate, UnconnectedSides sides, bool has_corrections,
                                bool lacks_note) {
  if (sides.exporter && facts::is_in_phase(certificate, {facts::kUnshipped})) return {};
  if (lacks_note) return {{event_kind_named("export.note"), certificate.exporter(), std::string(kAddExportNoteDuty)}};
  if (certificate.overdue_entry() && certificate.state() == v1::CERTIFICATE_STATE_ISSUED)
    return {{event_kind_named("correct.certificate"), certificate.exporter(), std::string(kShipByCorrectionDuty)}};
  const auto* state = v1::CertificateState_descriptor()->FindValueByNumber(certificate.state());
  std::vector<DueStep> steps;
  if (awaits_printed_receipt(certificate, sides))
    steps.push_back({event_kind_named("receipt.record"), certificate.exporter(), std::string(kRecordReceiptDuty)});
  if (certificate.has_contest() && certificate.contest().responded_ms() == 0)
    steps.push_back({event_kind_named("cert.answer_contest"), certificate.importer(), std::string(kAnswerContestDuty)});
  if (facts::dispute_status(certificate) == "open" && certificate.state() != v1::CERTIFICATE_STATE_VOIDED)
    steps.push_back({event_kind_named("receipt.close_dispute"), certificate.importer(), std::string(kDisputeDuty)});
  for (const v1::NextStep& step : state->options().GetExtension(v1::means).next()) {
    const EventKind& event = *event_kind_named(step.event());
    if (event.option->signed_by() == v1::EventOption::OWN_KEY) {
      for (const std::string& approver : certificate.approvers()) steps.push_back({&event, approver, step.duty()});
      continue;
    }
    if (is_importers_event(event) ? sides.importer : sides.exporter) continue;
    if (event.name == "receipt.supplement" && !facts::awaits_further_goods(certificate)) continue;
    // Only the importer can change a recorded certificate.
    if (event.name == "cert.correct" && !certificate.printed_number().empty()) continue;
    const bool is_replaced = has_corrections && event.name == "cert.correct";
    steps.push_back({is_replaced ? event_kind_named("correct.certificate") : &event,
                     signing_party(event, certificate, sides), step.duty()});
  }
  return steps;
}

std::vector<Action> actions_on(const StateReader& state, const ledger::BlockInfo& place, std::string_view record,
                               const PublicKey& key, const ValueOpener& open) {
  auto signer = ledger::Transaction(state).load<v1::KeyRecord>(ledger::signing_key_key(key.view()));
  if (!signer) return {};
  const RevealedState revealed(state, open);
  const ActionFinder finder(state, open ? revealed : state, place, key, *std::move(signer));
  const auto certificate = record.starts_with(ledger::key_of<v1::CertificateRecord>())
                               ? ledger::Transaction(state).load<v1::CertificateRecord>(record)
                               : std::nullopt;
  const bool lacks_note =
      certificate && lacks_export_note(state, ledger::ledger_time(state, place.time_ms), *certificate);
  const std::vector<DueStep> steps =
      certificate ? next_steps(*certificate, unconnected_sides(state, *certificate), false, lacks_note)
                  : std::vector<DueStep>();
  std::vector<Action> actions;
  std::vector<Action> others;
  if (const std::string motions = ledger::key_of<v1::MotionRecord>(); record.starts_with(motions))
    if (auto decided = finder.decided_by(record.substr(motions.size()))) actions.push_back(*std::move(decided));
  for (const EventKind& event : event_kinds()) {
    const json::object in_key = fields_in_key(event, record);
    if (in_key.empty() || !fits_state(event, certificate)) continue;
    const bool is_next = std::ranges::contains(steps, &event, &DueStep::event);
    if (auto action = finder.action_for(event, in_key)) (is_next ? actions : others).push_back(*std::move(action));
  }
  std::ranges::move(others, std::back_inserter(actions));
  return actions;
}

}  // namespace kimberlite::guidance

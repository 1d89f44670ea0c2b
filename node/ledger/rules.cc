#include "node/ledger/rules.h"

#include <algorithm>
#include <string>
#include <utility>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/concat.h"
#include "node/ledger/context.h"
#include "node/ledger/dispatch.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/membership/departure.h"
#include "node/ledger/membership/signing_key.h"
#include "node/ledger/membership/write_quota.h"
#include "node/ledger/parameters/parameters.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/ledger/state_key.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"

namespace kimberlite::ledger {
namespace {

/// Names the part of the event that requires the rules version `needed`.
std::string too_new_part(const EventContent& event, std::uint32_t needed) {
  if (event.kind->since == needed) return std::string(event.kind->name);
  const auto& reflection = *event.message->GetReflection();
  for (const auto* field : event.kind->newer_fields) {
    const bool is_set = field->is_repeated() ? reflection.FieldSize(*event.message, field) > 0
                                             : reflection.HasField(*event.message, field);
    if (is_set && field_option(*field).since() == needed)
      return concat({"the field \"", field->name(), "\" of ", event.kind->name});
  }
  return concat({"a value that you gave in ", event.kind->name});
}

std::unexpected<Refusal> refuse(Error error) {
  return std::unexpected(Refusal{error.reason, 0, std::move(error.field), std::move(error.message)});
}

Result<void> check_not_after(const v1::Envelope& envelope, TimeMs now) {
  if (envelope.not_after_ms() < now.value)
    return fail(Reason::ENVELOPE_EXPIRED, "not_after_ms",
                concat({"the signed transaction expired at ", format_time(TimeMs{envelope.not_after_ms()}),
                        ", and the ledger's time is ", format_time(now)}));
  if (envelope.not_after_ms() > now.value + kNotAfterAheadMaxMs)
    return fail(
        Reason::NOT_AFTER_TOO_FAR, "not_after_ms",
        concat({"the signed transaction expires more than 7 days after the ledger's time, ", format_time(now)}));
  return {};
}

/// Turns UNKNOWN_KEY into the more helpful NOT_A_PARTICIPANT if the envelope names a participant that was never
/// admitted.
Error refine_signer_error(const Transaction& transaction, const v1::Envelope& envelope, const Error& error) {
  const std::string& party = envelope.participant();
  const bool known = transaction.contains(key_of<v1::ParticipantRecord>(party)) ||
                     transaction.contains(key_of<v1::ObserverRecord>(party));
  if (error.reason != Reason::UNKNOWN_KEY || known || !is_participant_code(party)) return error;
  return {Reason::NOT_A_PARTICIPANT, "participant", concat({party, " has never been admitted as a participant"})};
}

/// Returns true for events that one party can repeat on its own, in a record that other parties also need to write.
bool is_repeatable(const v1::Event& event, std::uint32_t version) {
  const bool self_suspension =
      event.has_measure_impose() && event.measure_impose().kind() == v1::MEASURE_KIND_SELF_SUSPENSION;
  const bool corrects_in_place = !has_feature(version, RulesFeature::kCorrections) &&
                                 (event.has_certificate_correct() || event_name(event) == "receipt.withdraw");
  return event.has_receipt_supplement() || self_suspension || corrects_in_place;
}

Result<void> check_sizes(const v1::Envelope& envelope, const StateChanges& changes, std::uint32_t version) {
  const bool repeatable =
      std::ranges::any_of(envelope.events(), [&](const v1::Event& event) { return is_repeatable(event, version); });
  const std::size_t bytes_max = repeatable ? kRepeatedRecordBytesMax : kRecordBytesMax;
  // A correction has its own limit, which applies when it is proposed, so that its lapsing never blocks a step.
  for (const auto& [key, value] : changes)
    if (value.size() > bytes_max && !key.starts_with(key_of<v1::CorrectionRecord>()))
      return fail(Reason::RECORD_FULL, key,
                  concat({"the record would grow to ", std::to_string(value.size()),
                          " bytes, but the limit for these events is ", std::to_string(bytes_max), " bytes"}));
  return {};
}

/// Rejects a number that is longer than the rules version allows. The extra characters are most likely a typing error,
/// so the reason is a malformed number rather than a missing feature.
Result<void> check_number_length(std::string_view long_number, std::uint32_t version) {
  if (is_recorded_id(long_number) && !has_feature(version, RulesFeature::kUnconnectedParticipants))
    return fail(Reason::MALFORMED_NUMBER, "number", invalid_number_message(long_number));
  if (long_number.empty() || has_feature(version, RulesFeature::kPrefixDigits)) return {};
  Explanation message = invalid_number_message(long_number);
  message.add_remedy(
      concat({"If the printed number has eight digits, do not shorten it. Such numbers require rules version ",
              std::to_string(first_version_with(RulesFeature::kPrefixDigits)), "."}));
  return fail(Reason::MALFORMED_NUMBER, "number", message);
}

/// Checks that the rules version in force has this event and its fields, and allows the characters in its text. The
/// envelope caches the outcome of both checks for its events as a whole. A single event is therefore inspected only if
/// the envelope fails a check.
Result<void> check_allowed_by_version(const OpenedEnvelope& envelope, const EventContent& event,
                                      std::uint32_t version) {
  const std::uint32_t needed =
      envelope.required_rules_version() > version ? required_rules_version(event) : kFirstRulesVersion;
  if (needed > version) {
    TRY(check_number_length(long_certificate_number(event), version));
    const auto* issue = dynamic_cast<const v1::CertificateIssue*>(event.message);
    const bool mixes = issue != nullptr && states_parts(*issue);
    return fail(Reason::NOT_YET_IN_FORCE, "",
                concat({too_new_part(event, needed), " requires rules version ", std::to_string(needed),
                        ", but the network uses version ", std::to_string(version)}),
                mixes ? advice_on_mixing(version) : Remedy());
  }
  if (!has_feature(version, RulesFeature::kPrintableTextOnly) || envelope.is_fully_visible()) return {};
  return has_feature(version, RulesFeature::kVisibleTextOnly) ? check_fully_visible(*event.message)
                                                              : check_printable(*event.message);
}

/// Returns the envelope's signature, which is the last field of its signed bytes.
std::string_view signature_of(const OpenedEnvelope& envelope) {
  const std::string_view bytes = envelope.signed_bytes();
  return bytes.substr(bytes.size() - std::min(bytes.size(), Signature::kSize));
}

/// Turns a field path within an event into a path within the envelope, such as
/// "events[2].certificate_issue.sources[1]".
std::string event_path(const Result<EventContent>& event, int index, std::string_view field) {
  const std::string_view kind = event ? std::string_view(event->kind->path) : "";
  return concat(
      {"events[", std::to_string(index), "]", kind.empty() ? "" : ".", kind, field.empty() ? "" : ".", field});
}

Result<void> check_network_has_begun(const v1::NetworkRecord& network, TimeMs now, std::uint32_t version) {
  if (!has_feature(version, RulesFeature::kNothingBeforeGenesisTime) || now.value >= network.began_ms()) return {};
  return std::unexpected(not_begun_error(TimeMs{network.began_ms()}));
}

/// Applies the envelope's events in order. `signer` is the record that `context.signer` refers to.
std::expected<void, Refusal> apply_events(Context& context, v1::KeyRecord& signer, const OpenedEnvelope& envelope) {
  const v1::Envelope& content = envelope.envelope();
  Transaction& transaction = context.transaction;
  bool must_charge = context.has(RulesFeature::kWriteQuota) && daily_quota_bytes(context.network) != 0;
  for (int index = 0; index < content.events_size(); ++index) {
    const Result<EventContent> event = open_event(content.events(index));
    context.event_name = event ? event->kind->name : "";
    // An event can replace or change the key that signed it. No event of an office or trader does.
    if (index > 0 && context.has(RulesFeature::kSignerCheckedForEachEvent) && signer.kind() != v1::KEY_KIND_BODY &&
        signer.kind() != v1::KEY_KIND_TRADER) {
      auto current =
          key_in_force(transaction, envelope.key(), content.participant(), context.now, context.rules_version);
      if (!current) return refuse(std::move(current.error()));
      signer = *std::move(current);
    }
    // The whole envelope is charged at its first event that is not exempt.
    if (must_charge &&
        !(event && context.has(RulesFeature::kQuotaSparesRemedies) && is_exempt_from_quota(context, *event))) {
      must_charge = false;
      if (Result<void> spent = charge_quota(context, envelope.signed_bytes().size()); !spent)
        return refuse(std::move(spent.error()));
    }
    // The work limit is checked only before each event. The size limits of an event bound the work that the last one
    // can add.
    Result<void> applied = transaction.check_work();
    if (applied)
      applied =
          event ? check_allowed_by_version(envelope, *event, context.rules_version) : std::unexpected(event.error());
    if (applied) applied = apply_event(context, *event);
    if (!applied) {
      Error& error = applied.error();
      return std::unexpected(Refusal{error.reason, static_cast<std::uint32_t>(index),
                                     event_path(event, index, error.field), std::move(error.message),
                                     transaction.work_bytes()});
    }
  }
  return {};
}

}  // namespace

Error not_begun_error(TimeMs genesis_time) {
  return {Reason::NOT_YET_IN_FORCE, "genesis_time",
          concat({"the network begins at ", format_time(genesis_time), " and records nothing before then"}),
          "Send the event after that time."};
}

std::expected<Applied, Refusal> apply_envelope(const StateReader& state, const BlockInfo& block,
                                               const OpenedEnvelope& envelope) {
  Transaction transaction(state);
  v1::NetworkRecord network = load_network(transaction);
  const TimeMs now = current_time(transaction, network, block.time_ms);
  const std::uint32_t version = rules_version_in_force(network, block.time_ms);
  apply_due_parameter_changes(network, now, version);
  const v1::Envelope& content = envelope.envelope();
  if (Result<void> fresh = check_not_after(content, now); !fresh) return refuse(std::move(fresh.error()));
  Result<v1::KeyRecord> signer = key_in_force(transaction, envelope.key(), content.participant(), now, version);
  if (!signer && has_feature(version, RulesFeature::kUnknownPartyIsNotAParticipant))
    return refuse(refine_signer_error(transaction, content, signer.error()));
  if (!signer) return refuse(signer.error());
  if (version > newest_supported_rules_version()) return refuse(rules_too_new_error(network.rules()));
  if (Result<void> begun = check_network_has_begun(network, now, version); !begun)
    return refuse(std::move(begun.error()));

  if (has_feature(version, RulesFeature::kSaltedRecords)) transaction.enable_salts(signature_of(envelope));
  Context context{transaction, network,       *signer, envelope.id(), content.chain_id(),
                  now,         block.time_ms, version, block.epoch,   block.is_recovery,
                  {}};
  if (auto applied = apply_events(context, *signer, envelope); !applied)
    return std::unexpected(std::move(applied.error()));
  complete_departures(context);
  const std::uint64_t work_bytes = transaction.work_bytes();
  StateChanges changes = std::move(transaction).take_changes();
  if (Result<void> fit = check_sizes(content, changes, version); !fit) {
    Error& error = fit.error();
    return std::unexpected(Refusal{error.reason, 0, std::move(error.field), std::move(error.message), work_bytes});
  }
  return Applied{std::move(changes), work_bytes};
}

TimeMs ledger_time(const StateReader& state, TimeMs block_time) {
  const Transaction transaction(state);
  return current_time(transaction, load_network(transaction), block_time);
}

}  // namespace kimberlite::ledger

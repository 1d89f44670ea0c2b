#include "node/facts/verdicts/certificate_ids.h"

#include <absl/strings/str_join.h>
#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/rules_view.h"
#include "node/ledger/certificate/duplicates.h"
#include "node/ledger/concat.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/recordings.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "proto/base/formats.h"
#include "proto/base/printable.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::facts {
namespace {

/// The events that the rules refuse for a certificate that its exporter issued.
constexpr std::array<std::string_view, 5> kEventsOnRecords{"cert.amend_record", "cert.void_record", "cert.attest",
                                                           "cert.contest", "cert.answer_contest"};

/// Limits the certificates that a printed number can mean.
struct IdFilter {
  bool only_recorded{};
  bool only_own_records{};
};

std::vector<std::string> spellings_in(const ledger::Context& context, std::string_view id) {
  const std::string number(printed_number_of(id));
  std::vector<std::string> spellings = ledger::spellings_of(context, number);
  for (std::string& spelling : spellings) spelling += id.substr(number.size());
  return spellings;
}

/// Reads nothing if there is only one spelling.
std::string first_stored(const ledger::Transaction& records, const std::vector<std::string>& spellings) {
  if (spellings.size() > 1)
    for (const std::string& id : spellings)
      if (records.contains(ledger::key_of<v1::CertificateRecord>(id))) return id;
  return spellings.front();
}

std::vector<std::string> matching_ids(const ledger::Context& context, const std::string& number, std::string_view party,
                                      IdFilter filter) {
  const auto is_own = [&](const std::string& side) { return ledger::acts_for(context, party, side); };
  const std::vector<std::string> spellings = ledger::spellings_of(context, number);
  v1::RecordingsRecord recordings;
  for (const std::string& spelling : spellings)
    recordings.MergeFrom(ledger::recordings_of(context.transaction, spelling));
  const std::string issued_id = first_stored(context.transaction, spellings);
  std::vector<std::string> own;
  std::vector<std::string> in_use;
  std::string voided;
  for (const v1::Recording& entry : recordings.entries()) {
    if (filter.only_own_records && !is_own(entry.importer())) continue;
    if (entry.voided()) {
      voided = entry.id();
      continue;
    }
    in_use.push_back(entry.id());
    if (is_own(entry.importer())) own.push_back(entry.id());
  }
  if (in_use.empty() && voided.empty()) return {issued_id};

  const auto issued = filter.only_recorded ? std::nullopt : context.transaction.find<v1::CertificateRecord>(issued_id);
  if (issued && ledger::is_in_use(*issued)) {
    // The importer goes on with its own record of a certificate that a leaver never shipped.
    const bool is_superseded =
        !own.empty() && issued->shipped_ms() == 0 && ledger::is_leaver(context, issued->exporter());
    if ((is_own(issued->importer()) && !is_superseded) || is_own(issued->exporter())) return {issued_id};
    in_use.insert(in_use.begin(), issued_id);
  }
  if (!own.empty()) return own;
  if (!in_use.empty()) return in_use;
  return {issued ? issued_id : voided};
}

/// Returns false if no holder of the number's prefix was ever listed as not connected. This test reads only records
/// that clients cache, so that ordinary events cost no further request.
bool could_be_recorded(const ledger::Transaction& records, const std::string& number) {
  const auto prefix = records.load<v1::DatedRegister>(ledger::prefix_key(number.substr(0, number.find('-'))));
  return prefix && std::ranges::any_of(prefix->holders(), [&](const v1::DatedHolder& holder) {
           const auto participant = records.find<v1::ParticipantRecord>(holder.participant());
           return participant && (participant->unconnected() || participant->connected_ms() != 0);
         });
}

/// Resolves the numbers of one event.
class NumberResolver {
 public:
  NumberResolver(const StateReader& state, std::string_view party, std::vector<AmbiguousNumber>& ambiguous)
      : state_(state), party_(party), ambiguous_(ambiguous) {}

  /// Returns the id that replaces `typed`, or nullopt if it stays.
  std::optional<std::string> id_for(const std::string& typed, IdFilter filter) {
    const std::string number = whole_number(state_, typed);
    if (number.empty()) return std::nullopt;
    const auto if_other = [&](const std::string& id) { return id != typed ? std::optional(id) : std::nullopt; };
    if (!rules_) rules_.emplace(state_, TimeMs{});
    const ledger::Context& context = rules_->context();
    if (!context.has(RulesFeature::kUnconnectedParticipants)) return std::nullopt;
    if (is_recorded_id(number) || !could_be_recorded(context.transaction, number))
      return if_other(first_stored(context.transaction, spellings_in(context, number)));
    std::vector<std::string> ids = matching_ids(context, number, party_, filter);
    if (ids.size() == 1) return if_other(ids.front());
    ambiguous_.push_back({number, std::move(ids)});
    return std::nullopt;
  }

 private:
  const StateReader& state_;
  std::string_view party_;
  std::vector<AmbiguousNumber>& ambiguous_;
  std::optional<RulesView> rules_;
};

IdFilter filter_for(const EventKind& kind) {
  const v1::EventOption::Signer signer = kind.option->signed_by();
  return {.only_recorded = std::ranges::contains(kEventsOnRecords, kind.name),
          .only_own_records = signer == v1::EventOption::IMPORTING_BODY || signer == v1::EventOption::TRADER};
}

/// Returns true if the event acts on an existing record that is not a certificate, such as an incident that was
/// reported under the printed number.
bool names_other_record(const StateReader& state, const EventContent& event) {
  const std::string key = required_record_key(event);
  return !key.starts_with(ledger::key_of<v1::CertificateRecord>()) && state.get(key).has_value();
}

/// Returns true if it changed a source.
template <typename Event>
bool resolve_sources(const StateReader& state, NumberResolver& resolver, Event& event) {
  bool is_changed = false;
  for (v1::Source& source : *event.mutable_sources()) {
    const auto id = resolver.id_for(source.number(), {.only_recorded = false, .only_own_records = true});
    // A lot can be named like a certificate, and the rules draw from the lot then.
    if (!id || state.get(ledger::key_of<v1::LotRecord>(source.number()))) continue;
    if (!is_certificate_id(source.number()) && !state.get(ledger::key_of<v1::CertificateRecord>(*id))) continue;
    source.set_number(*id);
    is_changed = true;
  }
  return is_changed;
}

v1::Event with_number(const EventContent& event, const std::string& number) {
  const auto changed = event.copy();
  changed->GetReflection()->SetString(changed.get(), event.kind->type->FindFieldByName("number"), number);
  return make_event(*changed);
}

}  // namespace

std::string whole_number(const StateReader& state, std::string_view typed, std::string_view event) {
  const TypedNumber parsed = is_certificate_id(typed) ? TypedNumber{std::string(typed), {}} : parse_typed_id(typed);
  if (!parsed.number.empty())
    return event == "cert.record" || event == "incident.report" ? spelling_to_record(state, parsed.number)
                                                                : parsed.number;
  const bool is_new = event == "cert.issue" || event == "cert.replace" || event == "cert.record";
  if (parsed.suggestion.empty() || (!is_new && !could_be_recorded(ledger::Transaction(state), parsed.suggestion)))
    return "";
  return spelling_to_record(state, parsed.suggestion);
}

std::string respelling_notice(std::string_view typed, std::string_view number) {
  return ledger::concat({"The ledger writes ", printable(typed), " as ", number, "."});
}

bool may_name(std::string_view typed, std::string_view id) {
  const auto without_zeros = [](std::string number) {
    const std::size_t first = number.find('-') + 1;
    return number.erase(first, number.find_first_not_of('0', first) - first) + "-";
  };
  const TypedNumber parsed = parse_typed_id(typed);
  return without_zeros(std::string(id))
      .starts_with(without_zeros(parsed.number.empty() ? parsed.suggestion : parsed.number));
}

std::vector<std::string> spellings_of_id(const StateReader& state, std::string_view id) {
  if (!is_certificate_id(id)) return {std::string(id)};
  return spellings_in(RulesView(state, TimeMs{}).context(), id);
}

std::string stored_spelling(const StateReader& state, std::string_view id) {
  return first_stored(ledger::Transaction(state), spellings_of_id(state, id));
}

std::string spelling_to_record(const StateReader& state, const std::string& number) {
  if (!is_certificate_number(number) || spellings_of_id(state, number).size() == 1) return number;
  // The state has the time only on a replay network. Elsewhere, the newest assignment of the prefix counts.
  const TimeMs now = ledger::ledger_time(state, TimeMs{std::numeric_limits<std::int64_t>::max()});
  return ledger::ledger_spelling(RulesView(state, now).context(), number);
}

std::vector<std::string> resolve_number(const StateReader& state, std::string_view typed, std::string_view party) {
  const std::string number = whole_number(state, typed);
  if (number.empty()) return {std::string(typed)};
  if (is_recorded_id(number)) return {stored_spelling(state, number)};
  if (!is_in_force(state, RulesFeature::kUnconnectedParticipants)) return {number};
  return matching_ids(RulesView(state, TimeMs{}).context(), number, party, {});
}

Explanation ambiguous_number_message(std::string_view number, const std::vector<std::string>& ids) {
  return {ledger::concat({"The number ", number, " is on several certificates: ", absl::StrJoin(ids, ", ")}),
          "Give the id of the one that you mean."};
}

ResolvedEvent resolve_numbers_in(const StateReader& state, const v1::Event& event, std::string_view party) {
  ResolvedEvent resolved{event, {}, {}};
  const auto content = open_event(event);
  const std::string typed = event_certificate_number(event);
  if (!content || (party.empty() && is_certificate_id(typed))) return resolved;
  const std::string number = whole_number(state, typed, content->kind->name);
  if (!number.empty() && number != typed) resolved = {with_number(*content, number), {"number"}, {}};
  if (party.empty()) return resolved;

  NumberResolver resolver(state, party, resolved.ambiguous);
  if (event.has_certificate_issue() && resolve_sources(state, resolver, *resolved.event.mutable_certificate_issue()))
    resolved.changed_fields.emplace_back("sources");
  if (v1::StockWriteOff write_off; event.other().UnpackTo(&write_off) && resolve_sources(state, resolver, write_off))
    return {make_event(write_off), {"sources"}, std::move(resolved.ambiguous)};
  if (const auto lost = event.has_certificate_replace() ? resolver.id_for(event.certificate_replace().replaces(), {})
                                                        : std::nullopt) {
    resolved.event.mutable_certificate_replace()->set_replaces(*lost);
    resolved.changed_fields.emplace_back("replaces");
  }
  if (number.empty() || field_option(*content->kind->type->FindFieldByName("number")).as_printed()) return resolved;
  const auto id = resolver.id_for(number, filter_for(*content->kind));
  if ((id || !resolved.ambiguous.empty()) && names_other_record(state, open_event(resolved.event).value()))
    resolved.ambiguous.clear();
  else if (id)
    return {with_number(*content, *id), {"number"}, {}};
  return resolved;
}

}  // namespace kimberlite::facts

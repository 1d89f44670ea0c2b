#include "node/prepare/completion.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <memory>
#include <utility>

#include "kimberlite/v1/motions.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "kimberlite/v1/stock.pb.h"
#include "node/facts/parameters.h"
#include "node/facts/rules_view.h"
#include "node/facts/source_origins.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/certificate/receipt.h"
#include "node/ledger/clock/ledger_clock.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/state_key.h"
#include "node/prepare/changed_ban.h"
#include "node/prepare/corrections/defaults.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/mixed_production.h"
#include "node/prepare/motion_deadline.h"
#include "node/prepare/stock/write_offs.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/release.h"
#include "proto/confidential/prices.h"
#include "proto/genesis/two_months.h"
#include "proto/messages/event.h"
#include "proto/text/bare_entries.h"
#include "proto/text/countries.h"
#include "proto/text/event_countries.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"
#include "proto/text/record_json.h"

namespace kimberlite::prepare {
namespace {

namespace json = boost::json;
using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

class Completion {
 public:
  Completion(const StateReader& state, TimeMs ledger_time, const Office& office, const EventContent& event)
      : state_(state), ledger_time_(ledger_time), office_(office), event_(event) {}

  /// Returns the default value of `field`, or null if it is unknown. `event` includes the fields filled in so far.
  json::value value_of(const FieldDescriptor& field, const Message& event) {
    if (is_day_of_step(field)) return day_of_step(field);
    switch (field_option(field).default_()) {
      case v1::FieldOption::AS_DECLARED:
        return field_option(field).price() && is_encrypted() ? json::value() : as_declared(field, event);
      case v1::FieldOption::OFFICE_DAY:
        return json::value(format_date(issue_day()));
      case v1::FieldOption::VALIDITY:
        return last_day(event);
      case v1::FieldOption::OWN_BODY:
        return office_.holder.empty() ? json::value() : json::value(office_.holder);
      case v1::FieldOption::OWN_RELEASE:
        return json::value(release_version());
      case v1::FieldOption::PREFIX_HOLDER:
        return prefix_holder(event);
      case v1::FieldOption::FROM_CONTENT:
        return derived_id(event);
      default:
        return nullptr;
    }
  }

 private:
  /// Returns true if the event already has its encrypted value, so that it must not get a plaintext price.
  [[nodiscard]] bool is_encrypted() const { return encrypted_value_of(*event_.kind, *event_.message) != nullptr; }

  const v1::Parameters& parameters() {
    if (!parameters_) parameters_ = facts::parameters_in_force(state_, ledger_time_);
    return *parameters_;
  }

  /// Returns the value that the certificate declares in the field of the same name.
  json::value as_declared(const FieldDescriptor& field, const Message& event) {
    if (!declared_) {
      const std::string ban = changed_ban_key(event, office_.party);
      const std::string key = ban.empty() ? required_record_key(event_) : ban;
      const auto value = key.empty() ? std::nullopt : state_.get(key);
      const auto record = value ? parse_state_value(key, *value) : fail(Reason::NOT_FOUND, key, "");
      declared_ = record ? message_to_json(**record) : json::object();
    }
    const json::value* found = declared_->if_contains(json_name(field));
    // An adoption repeats the recorded figures, except a confidential value.
    if (event_.kind->name == "receipt.confirm" && text_at(*declared_, "receipt_vouched_by") == "exporter_only") {
      if (field_option(field).price() && declared_->contains("declared_value")) return nullptr;
      if (const json::value* recorded = declared_->if_contains("received_" + json_name(field))) found = recorded;
    }
    if (found == nullptr) return nullptr;
    json::value value = *found;
    // If the certificate has only one HS line (customs tariff line), copy the event's weight and value into that line,
    // so that it still matches the totals.
    auto* list = value.if_array();
    if (list == nullptr || field.message_type() == nullptr) return value;
    if (list->size() == 1)
      for (const auto& [name, figure] : message_to_json(event)) {
        json::object& line = list->front().get_object();
        // A confidential price that does not open is absent from the line.
        if (line.contains(name) || (name == "usd" && declared_->contains("declared_value"))) line[name] = figure;
      }
    if (is_encrypted())
      for (json::value& line : *list) line.get_object().erase("usd");
    return value;
  }

  /// A simulated date is unrelated to the office's calendar, even if the two happen to be close.
  [[nodiscard]] bool is_simulated() const {
    return ledger::load_network(ledger::Transaction(state_)).clock() == v1::CLOCK_REPLAY;
  }

  std::int32_t issue_day() {
    if (office_.recorded_day) return *office_.recorded_day;
    const std::int32_t ledger_day = day_of(ledger_time_);
    if (is_simulated()) return ledger_day;
    return std::abs(std::int64_t{office_.day} - ledger_day) <= parameters().issue_date_slack_days() ? office_.day
                                                                                                    : ledger_day;
  }

  /// The rules date an undated step in UTC, and on the day that it becomes final, which can follow an outage.
  json::value day_of_step(const FieldDescriptor& field) {
    const std::int32_t day = office_.day;
    if (office_.recorded_day || is_simulated() || issue_day() != day) return nullptr;
    facts::RulesView rules(state_, ledger_time_);
    const ledger::Context& context = rules.context();
    if (context.rules_version < field_option(field).since()) return nullptr;
    const auto certificate = context.transaction.load<v1::CertificateRecord>(required_record_key(event_));
    if (!certificate) return nullptr;
    bool is_possible = false;
    if (event_.kind->name == "cert.ship")  // The goods of a replacement left under the lost certificate.
      is_possible =
          day >= certificate->issue_day() && day <= certificate->expiry_day() && certificate->replaces().empty();
    else if (event_.kind->name == "receipt.supplement")
      is_possible = day >= ledger::day_of_receipt(*certificate);
    else  // An adoption keeps the date that the exporter recorded.
      is_possible = day >= std::max(certificate->ship_day(), certificate->issue_day()) &&
                    certificate->receipt_vouched_by() != v1::VOUCHER_EXPORTER_ONLY;
    return is_possible ? json::value(format_date(day)) : json::value();
  }

  json::value last_day(const Message& event) {
    const FieldDescriptor& issued = *event.GetDescriptor()->FindFieldByName("issue_day");
    if (is_empty(event, issued)) return nullptr;
    const std::int32_t first = event.GetReflection()->GetInt32(event, &issued);
    std::int32_t days = parameters().validity_days();
    // This limit stands for two calendar months, which are usually shorter. Older networks keep their released default.
    if (days == kTwoMonthsDaysMax && facts::is_in_force(state_, RulesFeature::kCorrections))
      days = days_of_two_months(first);
    const std::int64_t day = std::int64_t{first} + days;
    if (day > std::numeric_limits<std::int32_t>::max()) return nullptr;
    return json::value(format_date(static_cast<std::int32_t>(day)));
  }

  /// The id is the last field, so the date has been filled in.
  [[nodiscard]] json::value derived_id(const Message& event) const {
    const auto* write_off = dynamic_cast<const v1::StockWriteOff*>(&event);
    if (write_off == nullptr || office_.party.empty()) return nullptr;
    return json::value(default_write_off_id(state_, office_.party, *write_off));
  }

  /// If nobody holds the prefix, returns the prefix itself. The rules then explain that no such participant is listed.
  json::value prefix_holder(const Message& event) {
    const std::string number =
        event.GetReflection()->GetString(event, event.GetDescriptor()->FindFieldByName("number"));
    if (!is_certificate_number(number)) return nullptr;
    facts::RulesView rules(state_, ledger_time_);
    const std::string holder = ledger::prefix_holder(rules.context(), number);
    return json::value(holder.empty() ? number.substr(0, number.find('-')) : holder);
  }

  const StateReader& state_;
  const TimeMs ledger_time_;
  const Office& office_;
  const EventContent& event_;
  std::optional<v1::Parameters> parameters_;
  std::optional<json::object> declared_;
};

/// A single origin goes into `origin`, where released clients and printed certificates expect it.
void state_origins(const ledger::OriginSet& origins, v1::CertificateIssue& issue) {
  ledger::set_origins(issue, origins);
  if (!issue.origin().empty()) issue.clear_origins();
}

/// Derives the mined part from the imported weight. Its origin joins those that the user stated.
void fill_in_mined_part(const StateReader& state, const std::string& party, v1::CertificateIssue& issue) {
  if (issue.basis() != v1::BASIS_PRODUCTION || !ledger::states_parts(issue) ||
      !facts::is_in_force(state, RulesFeature::kMixedProduction))
    return;
  if (issue.mined_centicarats() == 0)
    issue.set_mined_centicarats(mined_rest_of(issue.weight_centicarats(), issue.imported_centicarats()));
  ledger::OriginSet stated = states_origin(issue) ? ledger::origins_of(issue) : ledger::OriginSet();
  if (issue.mined_origin().empty()) issue.set_mined_origin(default_mined_origin(state, party, stated));
  if (!stated.empty() && !issue.mined_origin().empty() && stated.known.insert(issue.mined_origin()).second)
    state_origins(stated, issue);
}

/// Fills in the fields with the default FROM_SOURCES, which depend on each other.
void fill_in_origins(const StateReader& state, v1::CertificateIssue& issue) {
  if (!ledger::has_imported_goods(issue) || states_origin(issue) ||
      !facts::is_in_force(state, RulesFeature::kOriginSets))
    return;
  auto origins = facts::origins_of_sources(state, issue.sources());
  if (!origins) return;
  // Allocated lots do not show that the stones have no other origin.
  if (issue.allocated()) origins->has_unknown = true;
  if (!issue.mined_origin().empty()) origins->known.insert(issue.mined_origin());
  state_origins(*origins, issue);
}

/// Returns the participants that decide what the countries in an event mean, or none if no country can change.
ParticipantNames participants_for(const StateReader& state, const StateLister* lister, const Message& event) {
  ParticipantNames names;
  bool may_change = false;
  const auto add = [&](const std::optional<std::string>& value) {
    if (v1::ParticipantRecord record; value && record.ParseFromString(*value)) names[record.code()] = record.name();
  };
  for (int index = 0; index < event.GetDescriptor()->field_count(); ++index) {
    const FieldDescriptor& field = *event.GetDescriptor()->field(index);
    if (field.is_repeated() || field_option(field).form() != v1::FieldOption::CODE) continue;
    const std::string typed = event.GetReflection()->GetString(event, &field);
    const bool is_european = typed == "EC" || typed == "EU" || is_member_state(typed);
    if (typed.empty() || (is_participant_code(typed) && !is_european)) continue;
    if (is_european)
      add(state.get(ledger::key_of<v1::ParticipantRecord>(typed)));
    else if (lister != nullptr)
      for (const auto& record : lister->with_prefix(ledger::key_of<v1::ParticipantRecord>()).value_or(StateChanges()))
        add(record.second);
    may_change |= !names.contains(typed);
  }
  if (!may_change) return {};
  for (const char* code : {"EC", "EU"}) add(state.get(ledger::key_of<v1::ParticipantRecord>(code)));
  return names;
}

/// Replaces the event, and notes the fields that differ.
void replace_event(Completed& completed, v1::Event event) {
  json::object given = event_to_json(completed.event);
  for (const auto& [name, value] : event_to_json(event))
    if (given[name] != value) completed.filled[name] = value;
  completed.event = std::move(event);
}

/// Resolves the numbers and countries in an event.
Completed with_resolved_names(const StateReader& state, const StateLister* lister, const std::string& party,
                              const v1::Event& event) {
  facts::ResolvedEvent resolved = facts::resolve_numbers_in(state, event, party);
  Completed completed{std::move(resolved.event), {}};
  for (const std::string& name : resolved.changed_fields)
    completed.filled[name] = event_to_json(completed.event).at(name);
  if (completed.filled.contains("number") && !is_certificate_id(event_certificate_number(event)))
    completed.notices.push_back(
        facts::respelling_notice(event_certificate_number(event), text_at(completed.filled, "number")));
  const auto content = open_event(event);
  const ParticipantNames names = content ? participants_for(state, lister, *content->message) : ParticipantNames();
  if (names.empty()) return completed;
  v1::Event normalized = completed.event;
  if (std::string notice = normalize_countries(names, normalized); !notice.empty())
    completed.notices.push_back(std::move(notice));
  replace_event(completed, std::move(normalized));
  return completed;
}

void fill_in_deadline(const StateReader& state, TimeMs ledger_time, const std::string& opener, v1::MotionOpen motion,
                      Completed& completed) {
  v1::Event proposal;
  if (!proposal.ParseFromString(motion.event())) return;
  motion.set_closes_ms(default_motion_deadline(state, proposal, motion.meeting(), opener, ledger_time).value);
  replace_event(completed, make_event(motion));
}

}  // namespace

bool is_day_of_step(const FieldDescriptor& field) {
  return (field.name() == "ship_day" || field.name() == "receipt_day") &&
         field.containing_type()->FindFieldByName("late_cause") != nullptr &&
         field_option(field).default_() == v1::FieldOption::NOTHING;
}

v1::Event Completed::undated() const {
  if (!filled.contains("ship_date") && !filled.contains("receipt_date")) return event;
  const EventContent content = open_event(event).value();
  const auto message = content.copy();
  for (int index = 0; index < content.kind->type->field_count(); ++index)
    if (const FieldDescriptor* field = content.kind->type->field(index); is_day_of_step(*field))
      message->GetReflection()->ClearField(message.get(), field);
  return make_event(*message);
}

Completed complete(const StateReader& state, TimeMs ledger_time, const Office& office, const v1::Event& event,
                   const json::object& typed, const StateLister* participants) {
  Completed completed = with_resolved_names(state, participants, office.party, event);
  if (ledger::has_imported_goods(event.certificate_issue()) && !office.party.empty()) {
    v1::Event with_origins = completed.event;
    fill_in_mined_part(state, office.party, *with_origins.mutable_certificate_issue());
    fill_in_origins(state, *with_origins.mutable_certificate_issue());
    replace_event(completed, std::move(with_origins));
  }

  if (v1::MotionOpen motion; completed.event.other().UnpackTo(&motion) && motion.closes_ms() == 0)
    fill_in_deadline(state, ledger_time, office.party, motion, completed);

  const auto content = open_event(completed.event);
  if (!content) return completed;
  if (auto restated = complete_restatement(state, office.party, completed.event, typed)) {
    replace_event(completed, *std::move(restated));
    return completed;
  }
  Completion completion(state, ledger_time, office, *content);
  std::unique_ptr<Message> message;
  const Descriptor& type = *content->kind->type;
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    const bool has_default =
        field_option(field).default_() != v1::FieldOption::NOTHING || (office.happens_today && is_day_of_step(field));
    if (!has_default || !is_omitted(*content->message, field, typed)) continue;
    const std::string name = json_name(field);
    if (!message) message = content->copy();
    json::value value = completion.value_of(field, *message);
    if (value.is_null() || !message_from_json({{name, value}}, *message)) continue;
    completed.filled[name] = std::move(value);
  }
  if ((completed.filled.contains("carats") || completed.filled.contains("usd")) &&
      fill_only_entry(*message, "hs_lines"))
    completed.filled["hs"] = message_to_json(*message).at("hs");
  if (message && !completed.filled.empty()) completed.event = make_event(*message);
  return completed;
}

}  // namespace kimberlite::prepare

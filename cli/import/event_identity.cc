#include "cli/import/event_identity.h"

#include <google/protobuf/message.h>

#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/guidance/empty_field.h"
#include "proto/base/formats.h"
#include "proto/confidential/prices.h"
#include "proto/event.h"
#include "proto/strict.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::FieldDescriptor;

constexpr std::string_view kIdPrefix = "import-";
constexpr std::size_t kIdDigits = 24;  // With the prefix, the id fits the limit of 32 characters.

/// Returns the descriptor of the event's optional `id` field, which makes resubmission idempotent. Returns null if this
/// kind of event has no such field, or requires it.
const google::protobuf::FieldDescriptor* optional_id(const EventContent& event) {
  const auto* field = event.kind->type->FindFieldByName("id");
  if (field == nullptr) return nullptr;
  const v1::FieldOption& option = field_option(*field);
  return option.form() == v1::FieldOption::RECORD_ID && option.optional() ? field : nullptr;
}

std::string id_of(const v1::Event& event) {
  const auto content = open_event(event);
  const auto* field = content ? optional_id(*content) : nullptr;
  return field == nullptr ? std::string() : content->message->GetReflection()->GetString(*content->message, field);
}

v1::Event with_id(const v1::Event& event, const std::string& id) {
  const auto content = open_event(event);
  const std::unique_ptr<google::protobuf::Message> message(content->message->New());
  message->CopyFrom(*content->message);
  message->GetReflection()->SetString(message.get(), optional_id(*content), id);
  return make_event(*message);
}

/// Returns a copy of the event with some fields cleared. A field is cleared if the schema gives it a default and the
/// predicate `is_left_out` returns true for it.
template <typename IsLeftOut>
v1::Event clear_defaulted_fields(const v1::Event& event, const IsLeftOut& is_left_out) {
  const auto content = open_event(event);
  if (!content) return event;
  std::unique_ptr<google::protobuf::Message> message;
  for (int index = 0; index < content->kind->type->field_count(); ++index) {
    const FieldDescriptor& field = *content->kind->type->field(index);
    if (field_option(field).default_() == v1::FieldOption::NOTHING || !is_left_out(field)) continue;
    if (!message) {
      message.reset(content->message->New());
      message->CopyFrom(*content->message);
    }
    message->GetReflection()->ClearField(message.get(), &field);
  }
  return message ? make_event(*message) : event;
}

void replace_references(google::protobuf::Message& message,
                        const std::function<std::string(const std::string&)>& replace) {
  const auto& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const FieldDescriptor* field : fields) {
    const v1::FieldOption& option = field_option(*field);
    const bool is_reference =
        option.form() == v1::FieldOption::CERTIFICATE_NUMBER || option.form() == v1::FieldOption::SOURCE_NUMBER;
    if (is_reference && !option.as_printed() && !field->is_repeated())
      reflection.SetString(&message, field, replace(reflection.GetString(message, field)));
    const bool has_parts = field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE && field->is_repeated();
    for (int index = 0; has_parts && index < reflection.FieldSize(message, field); ++index)
      replace_references(*reflection.MutableRepeatedMessage(&message, field, index), replace);
  }
}

v1::Event with_printed_numbers(const v1::Event& event) {
  return with_references(event, [](const std::string& id) { return std::string(printed_number_of(id)); });
}

/// Completion takes the origin of a re-export from its sources.
v1::Event without_derived_origin(v1::Event event) {
  if (!event.certificate_issue().sources().empty()) event.mutable_certificate_issue()->clear_origin();
  return event;
}

}  // namespace

v1::Event with_references(const v1::Event& event, const std::function<std::string(const std::string&)>& replace) {
  const auto content = open_event(event);
  if (!content) return event;
  const std::unique_ptr<google::protobuf::Message> message(content->message->New());
  message->CopyFrom(*content->message);
  replace_references(*message, replace);
  return make_event(*message);
}

Digest event_identity(const std::string& party, const v1::Event& event) {
  return sha256(party, "\n", serialize_canonical(event));
}

v1::Event without_defaults(const v1::Event& event) {
  const v1::Event printed = without_derived_origin(with_printed_numbers(event));
  return clear_defaulted_fields(has_assigned_id(event) ? with_id(printed, {}) : printed,
                                [](const auto&) { return true; });
}

v1::Event without_prices(const v1::Event& event) {
  const auto content = open_event(event);
  if (!content) return event;
  const std::unique_ptr<google::protobuf::Message> message(content->message->New());
  message->CopyFrom(*content->message);
  clear_prices(*content->kind, *message);
  return make_event(*message);
}

bool matches_line(const v1::Event& accepted, const v1::Event& line) {
  const auto line_content = open_event(line);
  if (!line_content) return false;
  const auto is_left_out = [&](const FieldDescriptor& field) {
    return guidance::is_empty(*line_content->message, field);
  };
  v1::Event written = has_assigned_id(accepted) && !has_assigned_id(line) ? with_id(accepted, {}) : accepted;
  if (line.certificate_issue().origin().empty()) written = without_derived_origin(std::move(written));
  // An id stays only if the line names it too.
  std::set<std::string> named;
  with_references(line, [&](const std::string& number) { return *named.insert(number).first; });
  written = with_references(
      written, [&](const std::string& id) { return named.contains(id) ? id : std::string(printed_number_of(id)); });
  return event_name(accepted) == event_name(line) &&
         serialize_canonical(clear_defaulted_fields(written, is_left_out)) == serialize_canonical(line);
}

void assign_ids(ImportFile& file, const std::string& default_actor, std::uint32_t rules_version, bool hides_prices) {
  std::map<Digest, std::uint64_t> occurrences;  // number of lines so far with each identity
  for (registers::ImportLine& line : file.lines) {
    if (!line.event || line.fault) continue;
    const auto content = open_event(*line.event);
    const auto* field = content ? optional_id(*content) : nullptr;
    if (field == nullptr || field_option(*field).since() > rules_version || !id_of(*line.event).empty()) continue;
    const Digest same = event_identity(line.actor.empty() ? default_actor : line.actor,
                                       hides_prices ? without_prices(*line.event) : *line.event);
    const Digest own = sha256(same.view(), std::to_string(++occurrences[same]));
    *line.event = with_id(*line.event, std::string(kIdPrefix) + own.hex().substr(0, kIdDigits));
  }
}

bool has_assigned_id(const v1::Event& event) {
  return id_of(event).starts_with(kIdPrefix);
}

}  // namespace kimberlite::cli

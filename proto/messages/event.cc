#include "proto/messages/event.h"

#include <algorithm>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/assert.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"

namespace kimberlite {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

// The standard prefix of the type URL in a google.protobuf.Any.
constexpr std::string_view kTypePrefix = "type.googleapis.com/";

const FieldDescriptor* field_of(const v1::Event& event) {
  return event.kind_case() == v1::Event::KIND_NOT_SET
             ? nullptr
             : v1::Event::descriptor()->FindFieldByNumber(static_cast<int>(event.kind_case()));
}

/// Returns the field of v1::Event for this type of event, or null if it has none.
const FieldDescriptor* field_for_type(const Descriptor* type) {
  const Descriptor& event = *v1::Event::descriptor();
  for (int index = 0; index < event.field_count(); ++index)
    if (event.field(index)->message_type() == type) return event.field(index);
  return nullptr;
}

const EventKind* packed_kind(const google::protobuf::Any& packed) {
  const std::string& url = packed.type_url();
  if (!url.starts_with(kTypePrefix)) return nullptr;
  const Descriptor* type =
      google::protobuf::DescriptorPool::generated_pool()->FindMessageTypeByName(url.substr(kTypePrefix.size()));
  const EventKind* kind = type == nullptr ? nullptr : event_kind_of(*type);
  // An event that has its own field in v1::Event must not be packed into an Any, or it would have two encodings.
  return kind == nullptr || field_for_type(type) != nullptr ? nullptr : kind;
}

const EventKind* kind_of(const v1::Event& event) {
  if (event.has_other()) return packed_kind(event.other());
  const FieldDescriptor* field = field_of(event);
  return field == nullptr ? nullptr : event_kind_of(*field->message_type());
}

std::unique_ptr<Message> new_message(const Descriptor& type) {
  return std::unique_ptr<Message>(google::protobuf::MessageFactory::generated_factory()->GetPrototype(&type)->New());
}

/// Formats a field for a state key or motion subject: bytes as hex, and enum values by name.
std::string text_in_key(const Message& message, const FieldDescriptor& field) {
  const google::protobuf::Reflection& reflection = *message.GetReflection();
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING: {
      std::string text = reflection.GetString(message, &field);
      return field.type() == FieldDescriptor::TYPE_BYTES ? to_hex(text) : text;
    }
    case FieldDescriptor::CPPTYPE_ENUM:
      return value_name(*reflection.GetEnum(message, &field));
    case FieldDescriptor::CPPTYPE_INT64:
      return std::to_string(reflection.GetInt64(message, &field));
    default:
      return std::to_string(reflection.GetUInt32(message, &field));
  }
}

/// Replaces each "{field}" in the text with the value of that field in the event.
std::string substitute_fields(std::string text, const EventContent& event) {
  for (std::size_t open = text.find('{'); open != std::string::npos; open = text.find('{', open)) {
    const std::size_t close = text.find('}', open);
    const FieldDescriptor* field = event.kind->type->FindFieldByName(text.substr(open + 1, close - open - 1));
    KIMBERLITE_ASSERT(field != nullptr, "each name in braces is a field of the event");
    const std::string own = text_in_key(*event.message, *field);
    text.replace(open, close + 1 - open, own);
    open += own.size();
  }
  return text;
}

Result<EventContent> unpack(const google::protobuf::Any& packed) {
  const EventKind* kind = packed_kind(packed);
  if (kind == nullptr)
    return fail(Reason::NOT_YET_IN_FORCE, "other",
                "this release does not support the event \"" + packed.type_url() + "\"",
                "Check the event's type, or upgrade to a release that supports it.");
  std::unique_ptr<Message> message = new_message(*kind->type);
  if (Result<void> parsed = parse_strict(packed.value(), *message); !parsed) {
    Error& error = parsed.error();
    return fail(error.reason, kind->path + (error.field.empty() ? "" : ".") + error.field, std::move(error.message));
  }
  const Message* content = message.get();
  return EventContent{kind, content, std::move(message)};
}

}  // namespace

std::unique_ptr<Message> EventContent::copy() const {
  std::unique_ptr<Message> copied(message->New());
  copied->MergeFrom(*message);
  return copied;
}

Result<EventContent> open_event(const v1::Event& event) {
  if (event.has_other()) return unpack(event.other());
  const FieldDescriptor* field = field_of(event);
  if (field == nullptr)
    return fail(Reason::MISSING_FIELD, "kind", "the event is empty: it does not contain an action, such as cert.ship",
                "Set the event's action.");
  return EventContent{event_kind_of(*field->message_type()), &event.GetReflection()->GetMessage(event, field), nullptr};
}

v1::Event make_event(const Message& content) {
  KIMBERLITE_ASSERT(event_kind_of(*content.GetDescriptor()) != nullptr, "the message is an event");
  v1::Event event;
  if (const FieldDescriptor* field = field_for_type(content.GetDescriptor())) {
    event.GetReflection()->MutableMessage(&event, field)->MergeFrom(content);
    return event;
  }
  event.mutable_other()->set_type_url(std::string(kTypePrefix) + content.GetDescriptor()->full_name());
  event.mutable_other()->set_value(serialize_canonical(content));
  return event;
}

std::string required_record_key(const EventContent& event) {
  return substitute_fields(event.kind->option->on(), event);
}

std::string motion_subject(const EventContent& event) {
  return substitute_fields(event.kind->option->decides(), event);
}

std::string authorizing_motion(const EventContent& event) {
  const FieldDescriptor* motion = event.kind->type->FindFieldByName("motion");
  return motion == nullptr ? "" : event.message->GetReflection()->GetString(*event.message, motion);
}

std::string_view long_certificate_number(const EventContent& event) {
  for (const FieldDescriptor* field : event.kind->certificate_number_fields) {
    std::string none;
    const std::string& number = event.message->GetReflection()->GetStringReference(*event.message, field, &none);
    if (number.size() > kUsualNumberBytes) return number;
  }
  return {};
}

std::uint32_t required_rules_version(const EventContent& event) {
  std::uint32_t needed = event.kind->since;
  if (const std::string_view number = long_certificate_number(event); !number.empty())
    needed = std::max(needed, first_version_with(is_recorded_id(number) ? RulesFeature::kUnconnectedParticipants
                                                                        : RulesFeature::kPrefixDigits));
  if (event.kind->type == v1::KeyRegister::descriptor() &&
      static_cast<const v1::KeyRegister&>(*event.message).kind() == v1::KEY_KIND_ADMINISTRATOR)
    needed = std::max(needed, first_version_with(RulesFeature::kAdministrators));
  for (const FieldDescriptor* field : event.kind->newer_fields) {
    const google::protobuf::Reflection& reflection = *event.message->GetReflection();
    const bool is_set = field->is_repeated() ? reflection.FieldSize(*event.message, field) > 0
                                             : reflection.HasField(*event.message, field);
    if (is_set) needed = std::max(needed, field_option(*field).since());
  }
  return needed;
}

std::string_view event_name(const v1::Event& event) {
  const EventKind* kind = kind_of(event);
  return kind == nullptr ? "" : kind->name;
}

std::string event_certificate_number(const v1::Event& event) {
  const Result<EventContent> content = open_event(event);
  if (!content) return {};
  const FieldDescriptor* number = content->kind->type->FindFieldByName("number");
  const bool of_certificate = number != nullptr && field_option(*number).form() == v1::FieldOption::CERTIFICATE_NUMBER;
  return of_certificate ? content->message->GetReflection()->GetString(*content->message, number) : "";
}

}  // namespace kimberlite

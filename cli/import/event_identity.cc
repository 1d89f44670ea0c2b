#include "cli/import/event_identity.h"

#include <google/protobuf/message.h>

#include <map>
#include <memory>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/guidance/empty_field.h"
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

}  // namespace

Digest event_identity(const std::string& party, const v1::Event& event) {
  return sha256(party, "\n", serialize_canonical(event));
}

v1::Event without_defaults(const v1::Event& event) {
  return clear_defaulted_fields(has_assigned_id(event) ? with_id(event, {}) : event, [](const auto&) { return true; });
}

bool matches_line(const v1::Event& accepted, const v1::Event& line) {
  const auto line_content = open_event(line);
  if (!line_content) return false;
  const auto is_left_out = [&](const FieldDescriptor& field) {
    return guidance::is_empty(*line_content->message, field);
  };
  const v1::Event written = has_assigned_id(accepted) && !has_assigned_id(line) ? with_id(accepted, {}) : accepted;
  return event_name(accepted) == event_name(line) &&
         serialize_canonical(clear_defaulted_fields(written, is_left_out)) == serialize_canonical(line);
}

void assign_ids(ImportFile& file, const std::string& default_actor, std::uint32_t rules_version) {
  std::map<Digest, std::uint64_t> occurrences;  // number of lines so far with each identity
  for (registers::ImportLine& line : file.lines) {
    if (!line.event || line.fault) continue;
    const auto content = open_event(*line.event);
    const auto* field = content ? optional_id(*content) : nullptr;
    if (field == nullptr || field_option(*field).since() > rules_version || !id_of(*line.event).empty()) continue;
    const Digest same = event_identity(line.actor.empty() ? default_actor : line.actor, *line.event);
    const Digest own = sha256(same.view(), std::to_string(++occurrences[same]));
    *line.event = with_id(*line.event, std::string(kIdPrefix) + own.hex().substr(0, kIdDigits));
  }
}

bool has_assigned_id(const v1::Event& event) {
  return id_of(event).starts_with(kIdPrefix);
}

}  // namespace kimberlite::cli

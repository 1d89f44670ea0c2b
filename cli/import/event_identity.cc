#include "cli/import/event_identity.h"

#include <google/protobuf/message.h>

#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/prepare/completion.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/rows/references.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/strict.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::FieldDescriptor;

/// Returns a copy of the event with some fields cleared. A field is cleared if completion can fill it in and the
/// predicate `is_left_out` returns true for it.
template <typename IsLeftOut>
v1::Event clear_defaulted_fields(const v1::Event& event, const IsLeftOut& is_left_out) {
  const auto content = open_event(event);
  if (!content) return event;
  std::unique_ptr<google::protobuf::Message> message;
  for (int index = 0; index < content->kind->type->field_count(); ++index) {
    const FieldDescriptor& field = *content->kind->type->field(index);
    const bool has_default =
        field_option(field).default_() != v1::FieldOption::NOTHING || prepare::is_day_of_step(field);
    if (!has_default || !is_left_out(field)) continue;
    if (!message) message = content->copy();
    message->GetReflection()->ClearField(message.get(), &field);
  }
  return message ? make_event(*message) : event;
}

v1::Event with_printed_numbers(const v1::Event& event) {
  return prepare::with_references(event, [](const std::string& id) { return std::string(printed_number_of(id)); });
}

}  // namespace

v1::Event without_defaults(const v1::Event& event) {
  return clear_defaulted_fields(registers::without_assigned_id(with_printed_numbers(event)),
                                [](const auto&) { return true; });
}

bool matches_line(const v1::Event& accepted, const v1::Event& line, const boost::json::object& typed) {
  const auto line_content = open_event(line);
  if (!line_content) return false;
  const auto is_left_out = [&](const FieldDescriptor& field) {
    return prepare::is_omitted(*line_content->message, field, typed);
  };
  v1::Event written = registers::has_assigned_id(line) ? accepted : registers::without_assigned_id(accepted);
  // An id stays only if the line names it too.
  std::set<std::string> named;
  prepare::with_references(line, [&](const std::string& number) { return *named.insert(number).first; });
  written = prepare::with_references(
      written, [&](const std::string& id) { return named.contains(id) ? id : std::string(printed_number_of(id)); });
  return event_name(accepted) == event_name(line) &&
         serialize_canonical(clear_defaulted_fields(written, is_left_out)) == serialize_canonical(line);
}

}  // namespace kimberlite::cli

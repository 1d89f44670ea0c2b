#include "node/prepare/rows/references.h"

#include <google/protobuf/message.h>

#include <vector>

#include "kimberlite/v1/options.pb.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"

namespace kimberlite::prepare {
namespace {

using google::protobuf::FieldDescriptor;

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

}  // namespace

std::string number_key(std::string_view id) {
  const std::string padded = parse_typed_number(printed_number_of(id)).suggestion;
  return padded.empty() ? std::string(printed_number_of(id)) : padded;
}

v1::Event with_references(const v1::Event& event, const std::function<std::string(const std::string&)>& replace) {
  const auto content = open_event(event);
  if (!content) return event;
  const auto message = content->copy();
  replace_references(*message, replace);
  return make_event(*message);
}

}  // namespace kimberlite::prepare

#include "node/guidance/placeholders.h"

#include <google/protobuf/message.h>

#include <cstddef>
#include <string>

#include "kimberlite/v1/options.pb.h"
#include "node/guidance/empty_field.h"
#include "proto/base/civil_time.h"
#include "proto/digest.h"
#include "proto/ed25519.h"
#include "proto/envelope.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::guidance {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;
using Form = v1::FieldOption;

std::string placeholder_text(const Form& option) {
  if (option.choices_size() > 0) return option.choices(0);
  switch (option.form()) {
    case Form::PUBLIC_KEY:
      return std::string(PublicKey::kSize, '\1');
    case Form::DIGEST:
      return std::string(Digest::kSize, '\1');
    case Form::SIGNATURE:
      return std::string(Signature::kSize, '\1');
    case Form::NONCE:
      return std::string(kNonceBytes, '\1');
    case Form::HOST_PORT:
      return "node.example:7100";
    case Form::CODE:
    case Form::PARTY:
      return "ZZ";
    case Form::CERTIFICATE_NUMBER:
      return "ZZ-0000000";
    case Form::TECHNICAL_NUMBER:
      return "ZZ-T000000";
    case Form::HS_CODE:
      return "710231";
    default:
      return "A";
  }
}

void set_placeholder(Message& message, const FieldDescriptor& field, TimeMs now) {
  const auto& reflection = *message.GetReflection();
  const Form& option = field_option(field);
  const bool list = field.is_repeated();
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_STRING:
      return list ? reflection.AddString(&message, &field, placeholder_text(option))
                  : reflection.SetString(&message, &field, placeholder_text(option));
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return fill_with_placeholders(
          list ? *reflection.AddMessage(&message, &field) : *reflection.MutableMessage(&message, &field), now);
    case FieldDescriptor::CPPTYPE_ENUM:
      return list ? reflection.AddEnumValue(&message, &field, 1) : reflection.SetEnumValue(&message, &field, 1);
    case FieldDescriptor::CPPTYPE_INT64:
      return reflection.SetInt64(&message, &field, shape_of(field) == Shape::kTime ? now.value : 1);
    case FieldDescriptor::CPPTYPE_INT32:
      return reflection.SetInt32(&message, &field, shape_of(field) == Shape::kDate ? day_of(now) : 1);
    case FieldDescriptor::CPPTYPE_UINT32:
      return reflection.SetUInt32(&message, &field, 1);
    default:
      return;
  }
}

}  // namespace

void fill_with_placeholders(Message& message, TimeMs now) {
  const auto& type = *message.GetDescriptor();
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    const Form& option = field_option(field);
    // Fill optional free text too, because a rule may accept a `cause` in place of another requirement.
    const bool plain_text = option.form() == Form::ANY && field.cpp_type() == FieldDescriptor::CPPTYPE_STRING;
    if (is_empty(message, field) && (plain_text || (option.form() != Form::ANY && !option.optional())))
      set_placeholder(message, field, now);
  }
}

}  // namespace kimberlite::guidance

#include "node/guidance/placeholders.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/transaction.h"
#include "node/prepare/empty_field.h"
#include "node/prepare/encryption.h"
#include "proto/base/civil_time.h"
#include "proto/confidential/prices.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/messages/envelope.h"
#include "proto/messages/event.h"
#include "proto/messages/schema.h"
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

bool is_published(const StateReader& state, const std::string& review) {
  const auto record = ledger::Transaction(state).find<v1::ReviewRecord>(review);
  return record && record->state() == v1::REVIEW_STATE_PUBLISHED;
}

/// Gives each goods line one cent, and the event their sum, or one cent if it has no lines.
void set_smallest_prices(const EventKind& kind, Message& message) {
  const auto& reflection = *message.GetReflection();
  int lines = 0;
  for (const FieldDescriptor* field : kind.price_fields)
    for (; field->is_repeated() && lines < reflection.FieldSize(message, field); ++lines) {
      Message& line = *reflection.MutableRepeatedMessage(&message, field, lines);
      line.GetReflection()->SetInt64(&line, price_field_of(*field->message_type()), 1);
    }
  reflection.SetInt64(&message, price_field_of(*kind.type), std::max(lines, 1));
}

}  // namespace

void fill_with_placeholders(Message& message, TimeMs now) {
  const auto& type = *message.GetDescriptor();
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor& field = *type.field(index);
    const Form& option = field_option(field);
    // Fill optional free text too, because a rule may accept a `cause` in place of another requirement.
    const bool plain_text = option.form() == Form::ANY && field.cpp_type() == FieldDescriptor::CPPTYPE_STRING;
    // A review's comment is optional only in the schema. The rules require it or its digest.
    const bool asked_text = option.form() == Form::SET && option.asked();
    if (prepare::is_empty(message, field) &&
        (plain_text || asked_text || (option.form() != Form::ANY && !option.optional())))
      set_placeholder(message, field, now);
  }
}

v1::Event with_confidential_placeholders(const StateReader& state, TimeMs now, const std::string& party,
                                         Message& message) {
  if (auto* signature = dynamic_cast<v1::ReviewSign*>(&message)) {
    if (is_published(state, signature->id())) signature->set_dissent("A");
  } else if (auto* comment = dynamic_cast<v1::ReviewComment*>(&message)) {
    comment->set_digest(std::string(Digest::kSize, '\1'));
    if (!is_published(state, comment->id())) comment->clear_text();
  }
  const EventKind& kind = *event_kind_of(*message.GetDescriptor());
  clear_prices(kind, message);
  v1::Event without_prices = make_event(message);
  if (kind.encrypted_value_field == nullptr) return without_prices;
  set_smallest_prices(kind, message);
  const std::string chain_id(Digest::kSize, '\1');
  const auto opens_nothing = [](const v1::ConfidentialValue&) { return std::optional<OpenedValue>(); };
  auto encrypted = prepare::encrypt_prices({state, now, chain_id, party, opens_nothing}, make_event(message));
  if (!encrypted) return without_prices;
  return std::move(encrypted->event);
}

}  // namespace kimberlite::guidance

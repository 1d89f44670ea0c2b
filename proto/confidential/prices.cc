#include "proto/confidential/prices.h"

#include <algorithm>
#include <cstdint>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/messages/strict.h"

namespace kimberlite {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

std::string find_plaintext_price(const EventKind& kind, const Message& event) {
  const google::protobuf::Reflection& reflection = *event.GetReflection();
  for (const FieldDescriptor* field : kind.price_fields) {
    if (!field->is_repeated()) {
      if (reflection.GetInt64(event, field) != 0) return field->name();
      continue;
    }
    const FieldDescriptor& price = *price_field_of(*field->message_type());
    for (int index = 0; index < reflection.FieldSize(event, field); ++index) {
      const Message& line = reflection.GetRepeatedMessage(event, field, index);
      if (line.GetReflection()->GetInt64(line, &price) == 0) continue;
      return std::string(field->name()).append("[").append(std::to_string(index)).append("].").append(price.name());
    }
  }
  return {};
}

void clear_prices(const EventKind& kind, Message& event) {
  const google::protobuf::Reflection& reflection = *event.GetReflection();
  for (const FieldDescriptor* field : kind.price_fields) {
    if (!field->is_repeated()) reflection.ClearField(&event, field);
    for (int index = 0; field->is_repeated() && index < reflection.FieldSize(event, field); ++index) {
      Message& line = *reflection.MutableRepeatedMessage(&event, field, index);
      line.GetReflection()->ClearField(&line, price_field_of(*field->message_type()));
    }
  }
}

const v1::ConfidentialValue* encrypted_value_of(const EventKind& kind, const Message& event) {
  const FieldDescriptor* field = kind.encrypted_value_field;
  if (field == nullptr || !event.GetReflection()->HasField(event, field)) return nullptr;
  return &static_cast<const v1::ConfidentialValue&>(event.GetReflection()->GetMessage(event, field));
}

std::vector<const v1::ConfidentialValue*> values_of(const v1::CertificateRecord& certificate) {
  std::vector<const v1::ConfidentialValue*> values;
  const auto add = [&values](const v1::ConfidentialValue& value) {
    if (std::ranges::none_of(values, [&](const auto* other) { return is_same_value(*other, value); }))
      values.push_back(&value);
  };
  if (certificate.has_declared_value()) add(certificate.declared_value());
  std::ranges::for_each(certificate.received_values(), add);
  std::ranges::for_each(certificate.earlier_values(), add);
  return values;
}

std::vector<const v1::ConfidentialValue*> values_of(const v1::CorrectionRecord& correction) {
  std::vector<const v1::ConfidentialValue*> values = values_of(correction.before().certificate());
  for (const v1::ConfidentialValue* value : values_of(correction.after().certificate()))
    if (std::ranges::none_of(values, [&](const auto* other) { return is_same_value(*other, *value); }))
      values.push_back(value);
  return values;
}

bool reveal_prices(const EventKind& kind, Message& event, const ValueOpener& open) {
  const v1::ConfidentialValue* value = encrypted_value_of(kind, event);
  const std::optional<OpenedValue> opened = value == nullptr ? std::nullopt : open(*value);
  if (!opened) return false;
  const google::protobuf::Reflection& reflection = *event.GetReflection();
  for (const FieldDescriptor* field : kind.price_fields)
    if (field->is_repeated() && std::cmp_not_equal(reflection.FieldSize(event, field), opened->line_cents.size()))
      return false;
  for (const FieldDescriptor* field : kind.price_fields) {
    if (!field->is_repeated()) reflection.SetInt64(&event, field, opened->cents);
    for (int index = 0; field->is_repeated() && index < reflection.FieldSize(event, field); ++index) {
      Message& line = *reflection.MutableRepeatedMessage(&event, field, index);
      line.GetReflection()->SetInt64(&line, price_field_of(*field->message_type()),
                                     opened->line_cents[static_cast<std::size_t>(index)]);
    }
  }
  return true;
}

void reveal_prices(v1::CertificateRecord& certificate, const ValueOpener& open) {
  if (!certificate.has_declared_value()) return;
  const std::optional<OpenedValue> declared = open(certificate.declared_value());
  if (declared && std::cmp_equal(declared->line_cents.size(), certificate.hs_lines_size())) {
    certificate.set_value_cents(declared->cents);
    std::size_t index = 0;
    for (v1::HsLine& line : *certificate.mutable_hs_lines()) line.set_value_cents(declared->line_cents[index++]);
  }
  // The rules allow too few values for this sum to overflow.
  std::int64_t received_cents = 0;
  bool is_complete = true;
  int delivery = certificate.deliveries_size() - certificate.received_values_size();
  for (const v1::ConfidentialValue& value : certificate.received_values()) {
    const std::optional<OpenedValue> opened =
        is_same_value(value, certificate.declared_value()) ? declared : open(value);
    is_complete = is_complete && opened;
    if (opened) received_cents += opened->cents;
    if (opened && delivery >= 0) certificate.mutable_deliveries(delivery)->set_value_cents(opened->cents);
    ++delivery;
  }
  if (is_complete) certificate.set_received_value_cents(received_cents);
}

void reveal_prices(v1::CorrectionRecord& correction, const ValueOpener& open) {
  if (correction.before().has_certificate()) reveal_prices(*correction.mutable_before()->mutable_certificate(), open);
  if (correction.after().has_certificate()) reveal_prices(*correction.mutable_after()->mutable_certificate(), open);
}

std::optional<std::string> RevealedState::get(std::string_view key) const {
  std::optional<std::string> value = state_.get(key);
  const RecordKind* kind = value ? record_kind_of_key(key) : nullptr;
  if (kind != nullptr && kind->type == v1::CorrectionRecord::descriptor()) {
    v1::CorrectionRecord correction;
    if (!correction.ParseFromString(*value) || values_of(correction).empty() ||
        !(correction_filter_ ? correction_filter_(correction) : !filter_))
      return value;
    reveal_prices(correction, open_);
    return serialize_canonical(correction);
  }
  v1::CertificateRecord certificate;
  if (kind == nullptr || kind->type != v1::CertificateRecord::descriptor() || !certificate.ParseFromString(*value) ||
      !certificate.has_declared_value() || (filter_ && !filter_(certificate)))
    return value;
  reveal_prices(certificate, open_);
  return serialize_canonical(certificate);
}

}  // namespace kimberlite

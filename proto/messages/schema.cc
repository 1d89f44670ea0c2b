#include "proto/messages/schema.h"

#include <algorithm>
#include <map>
#include <unordered_map>
#include <utility>

#include "kimberlite/v1/all.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"

namespace kimberlite {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FileDescriptor;

// "CertificateShip" -> "certificate_ship"
std::string snake_case(std::string_view name) {
  std::string snake;
  for (const char c : name) {
    const bool capital = c >= 'A' && c <= 'Z';
    if (capital && !snake.empty()) snake += '_';
    snake += capital ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return snake;
}

// Returns every top-level message type, using the generated all.proto, which imports all schemas.
std::vector<const Descriptor*> all_messages() {
  std::vector<const Descriptor*> messages;
  const FileDescriptor& all = *v1::AllSchemas::descriptor()->file();
  for (int file = 0; file < all.dependency_count(); ++file)
    for (int message = 0; message < all.dependency(file)->message_type_count(); ++message)
      messages.push_back(all.dependency(file)->message_type(message));
  return messages;
}

std::vector<EventKind> find_event_kinds() {
  std::vector<EventKind> kinds;
  const auto add = [&kinds](const Descriptor& type) {
    const v1::EventOption& option = type.options().GetExtension(v1::event);
    if (option.name().empty() || std::ranges::contains(kinds, &type, &EventKind::type)) return;
    EventKind kind{&type, &option, option.name(), snake_case(type.name()), std::max(option.since(), 1U), {}, {}};
    for (int index = 0; index < type.field_count(); ++index) {
      const v1::FieldOption& field = field_option(*type.field(index));
      if (field.since() > kind.since) kind.newer_fields.push_back(type.field(index));
      if (field.form() == v1::FieldOption::CERTIFICATE_NUMBER)
        kind.certificate_number_fields.push_back(type.field(index));
      const Descriptor* entry = type.field(index)->message_type();
      if (field.price() || (entry != nullptr && price_field_of(*entry) != nullptr))
        kind.price_fields.push_back(type.field(index));
      if (field.confidential_only()) kind.confidential_only_fields.push_back(type.field(index));
      if (type.field(index)->name() == "encrypted_value") kind.encrypted_value_field = type.field(index);
    }
    kinds.push_back(std::move(kind));
  };
  const auto& first = *v1::Event::descriptor();
  for (int field = 0; field < first.field_count(); ++field) add(*first.field(field)->message_type());
  for (const Descriptor* message : all_messages()) add(*message);
  return kinds;
}

std::vector<RecordKind> find_record_kinds() {
  std::vector<RecordKind> kinds;
  for (const Descriptor* message : all_messages()) {
    const int count = message->options().ExtensionSize(v1::record);
    for (int index = 0; index < count; ++index) {
      const v1::RecordOption& option = message->options().GetExtension(v1::record, index);
      const std::string_view key = option.key();
      const std::size_t brace = key.find('{');
      const bool single = brace == std::string_view::npos;
      kinds.push_back(
          {message, &option, key.substr(0, brace), single ? "" : key.substr(brace + 1, key.size() - brace - 2)});
    }
  }
  return kinds;
}

}  // namespace

std::span<const EventKind> event_kinds() {
  static const std::vector<EventKind> kKinds = find_event_kinds();
  return kKinds;
}

const EventKind* event_kind_named(std::string_view name) {
  static const std::unordered_map<std::string_view, const EventKind*> kByName = [] {
    std::unordered_map<std::string_view, const EventKind*> by_name;
    for (const EventKind& kind : event_kinds()) {
      by_name.emplace(kind.name, &kind);
      if (!kind.option->also().empty()) by_name.emplace(kind.option->also(), &kind);
    }
    return by_name;
  }();
  const auto found = kByName.find(name);
  return found == kByName.end() ? nullptr : found->second;
}

const EventKind* event_kind_of(const Descriptor& type) {
  static const std::map<const Descriptor*, const EventKind*> kByType = [] {
    std::map<const Descriptor*, const EventKind*> by_type;
    for (const EventKind& kind : event_kinds()) by_type.emplace(kind.type, &kind);
    return by_type;
  }();
  const auto found = kByType.find(&type);
  return found == kByType.end() ? nullptr : found->second;
}

std::vector<int> signers_of(const EventKind& event, std::uint32_t rules_version) {
  std::vector<int> signers{event.option->signed_by()};
  signers.insert(signers.end(), event.option->also_signed_by().begin(), event.option->also_signed_by().end());
  for (const v1::EventOption::LaterSigner& later : event.option->later_signed_by())
    if (later.since() <= rules_version) signers.push_back(later.signer());
  return signers;
}

std::vector<int> states_before(const EventKind& event, std::uint32_t rules_version) {
  std::vector<int> states(event.option->from().begin(), event.option->from().end());
  for (const v1::EventOption::LaterState& later : event.option->later_from())
    if (later.since() <= rules_version) states.push_back(later.state());
  return states;
}

std::span<const RecordKind> record_kinds() {
  static const std::vector<RecordKind> kKinds = find_record_kinds();
  return kKinds;
}

const RecordKind* record_kind_of_key(std::string_view key) {
  const auto found = std::ranges::find_if(record_kinds(), [key](const RecordKind& kind) {
    return kind.key_suffix.empty() ? key == kind.prefix : key.starts_with(kind.prefix);
  });
  return found == record_kinds().end() ? nullptr : &*found;
}

const v1::FieldOption& field_option(const google::protobuf::FieldDescriptor& field) {
  return field.options().GetExtension(v1::is);
}

const google::protobuf::FieldDescriptor* price_field_of(const Descriptor& type) {
  for (int index = 0; index < type.field_count(); ++index)
    if (field_option(*type.field(index)).price()) return type.field(index);
  return nullptr;
}

bool is_salt(const google::protobuf::FieldDescriptor& field) {
  return field.name() == "salt";
}

std::string value_name(const google::protobuf::EnumValueDescriptor& value) {
  std::string name = value.name();
  for (char& c : name) c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  const std::string prefix = snake_case(value.type()->name()) + "_";
  return name.starts_with(prefix) ? name.substr(prefix.size()) : name;
}

}  // namespace kimberlite

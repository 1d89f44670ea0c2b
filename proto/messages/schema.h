// Lists all event and record types with their options from the schemas (kimberlite/v1/options.proto). The lists are
// built once, by reflection, and are the only source for such lists in the code. Thread-safe: constants.
#pragma once

#include <google/protobuf/descriptor.h>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite {

namespace v1 {
class EventOption;
class FieldOption;
class RecordOption;
}  // namespace v1

/// One kind of event.
struct EventKind {
  const google::protobuf::Descriptor* type{};
  const v1::EventOption* option{};
  std::string_view name;  ///< the dotted name, such as "cert.ship"
  std::string path;       ///< prefix of its field paths in errors, such as "certificate_ship"
  std::uint32_t since{};  ///< the rules version that introduced the event
  std::vector<const google::protobuf::FieldDescriptor*> newer_fields;  ///< fields that a later rules version added
  std::vector<const google::protobuf::FieldDescriptor*>
      certificate_number_fields;  ///< fields that hold certificate numbers
  /// Fields with the option `price`, and lists whose entries have such a field.
  std::vector<const google::protobuf::FieldDescriptor*> price_fields = {};
  std::vector<const google::protobuf::FieldDescriptor*> confidential_only_fields = {};
  const google::protobuf::FieldDescriptor* encrypted_value_field{};  ///< null if the event carries no encrypted value
};

/// Returns all event kinds: first those of rules version 1, in the order of their fields in v1::Event, then the others
/// in schema order.
std::span<const EventKind> event_kinds();
/// Returns the event kind with this dotted name or alias, or null.
const EventKind* event_kind_named(std::string_view name);
/// Returns the event kind of a message type, or null if the type is not an event.
const EventKind* event_kind_of(const google::protobuf::Descriptor& type);

/// Returns the kinds of key that may sign the event under a rules version, as values of v1::EventOption::Signer. The
/// usual signer comes first.
std::vector<int> signers_of(const EventKind& event, std::uint32_t rules_version);
/// Returns the states of a certificate in which the event can be allowed under a rules version, as values of
/// v1::CertificateState. The list is empty if the event does not depend on the state.
std::vector<int> states_before(const EventKind& event, std::uint32_t rules_version);

/// One kind of record in the state map.
struct RecordKind {
  const google::protobuf::Descriptor* type{};
  const v1::RecordOption* option{};
  std::string_view prefix;      ///< key prefix, such as "certificate/"; the whole key if there is only one record
  std::string_view key_suffix;  ///< name of the rest of the key, such as "number"; empty if there is only one record
};

/// Returns all record kinds, in schema order.
std::span<const RecordKind> record_kinds();
/// Returns the record kind that a state key belongs to, or null.
const RecordKind* record_kind_of_key(std::string_view key);

/// Returns the options that the schema declares for a field, or the defaults if it declares none.
const v1::FieldOption& field_option(const google::protobuf::FieldDescriptor& field);

/// Returns the field of a message type that has the option `price`, or null if there is none.
const google::protobuf::FieldDescriptor* price_field_of(const google::protobuf::Descriptor& type);

/// Returns true if the field is the salt of a record that is not public. Proofs can reveal the digest of such a record,
/// and without a salt an outsider could guess the record's content by brute force. The salt is never shown in tables or
/// JSON.
bool is_salt(const google::protobuf::FieldDescriptor& field);

/// Returns the user-facing name of an enum value: "self_suspension" for MEASURE_KIND_SELF_SUSPENSION.
std::string value_name(const google::protobuf::EnumValueDescriptor& value);

}  // namespace kimberlite

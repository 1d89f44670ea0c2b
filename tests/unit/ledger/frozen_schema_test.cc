// Pins the wire format of every released event and record. A later release may add fields and enum values, but a stored
// log must keep its meaning.
#include <absl/strings/str_cat.h>
#include <google/protobuf/descriptor.h>
#include <gtest/gtest.h>

#include <map>
#include <string>

#include "proto/messages/schema.h"
#include "tests/unit/ledger/frozen_rules.h"

namespace kimberlite::test {
namespace {

using WireFormats = std::map<std::string, std::string>;

void describe_fields(const google::protobuf::Descriptor& type, WireFormats& formats) {
  for (int index = 0; index < type.field_count(); ++index) {
    const google::protobuf::FieldDescriptor& field = *type.field(index);
    const auto* values = field.enum_type();
    const std::string type_name = field.message_type() != nullptr ? field.message_type()->name() : field.type_name();
    const std::string format = absl::StrCat(field.number(), field.is_repeated() ? " repeated " : " ", type_name);
    if (!formats.emplace(absl::StrCat("field ", type.name(), ".", field.name()), format).second) return;
    if (field.message_type() != nullptr) describe_fields(*field.message_type(), formats);
    for (int value = 0; values != nullptr && value < values->value_count(); ++value)
      formats.emplace(absl::StrCat("value ", values->name(), ".", values->value(value)->name()),
                      std::to_string(values->value(value)->number()));
  }
}

TEST(FrozenSchema, EveryReleasedEventAndRecordKeepsItsFormat) {
  WireFormats formats;
  for (const EventKind& event : event_kinds()) {
    formats["event " + std::string(event.name)] = absl::StrCat(event.type->name(), " since ", event.since);
    describe_fields(*event.type, formats);
  }
  for (const RecordKind& record : record_kinds()) {
    formats["record " + std::string(record.prefix)] = record.type->name();
    describe_fields(*record.type, formats);
  }
  for (const auto& [name, format] : formats) freeze_if_requested(name, format);
  WireFormats frozen = frozen_lines();
  std::erase_if(frozen, [](const auto& line) { return line.first.starts_with("version "); });
  for (const auto& [name, format] : frozen) EXPECT_EQ(formats[name], format) << name;
  // A new event would change what a released version accepts, unless it names a later version.
  for (const EventKind& event : event_kinds())
    EXPECT_TRUE(event.since > kNewestFrozenVersion || frozen.contains("event " + std::string(event.name)))
        << event.name;
}

}  // namespace
}  // namespace kimberlite::test

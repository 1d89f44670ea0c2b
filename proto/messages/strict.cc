#include "proto/messages/strict.h"

#include <google/protobuf/descriptor.h>
#include <google/protobuf/io/coded_stream.h>
#include <google/protobuf/io/zero_copy_stream_impl_lite.h>
#include <google/protobuf/message.h>
#include <google/protobuf/unknown_field_set.h>

#include <climits>
#include <optional>
#include <unordered_map>
#include <utility>
#include <vector>

#include "proto/base/assert.h"
#include "proto/base/fatal_message.h"
#include "proto/base/utf8.h"

namespace kimberlite {
namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using google::protobuf::LogLevel;
using google::protobuf::Message;
using google::protobuf::OneofDescriptor;
using google::protobuf::Reflection;

// Replaces protobuf's log handler, which would write to standard error for every string that is not UTF-8.
void log_fatal_only(LogLevel level, const char* file, int line, const std::string& message) {
  if (level == google::protobuf::LOGLEVEL_FATAL)
    print_fatal_message(std::string(file) + ":" + std::to_string(line) + ": " + message);
}

void quiet_protobuf() {
  static const bool quiet = (google::protobuf::SetLogHandler(&log_fatal_only), true);
  KIMBERLITE_ASSERT(quiet, "protobuf's log handler is set");
}

bool needs_check(const FieldDescriptor& field) {
  return field.is_repeated() || field.type() == FieldDescriptor::TYPE_STRING ||
         field.cpp_type() == FieldDescriptor::CPPTYPE_ENUM || field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE;
}

// The fields of a message type that need a check, computed once per type.
struct Plan {
  std::vector<const FieldDescriptor*> fields;  // the fields that are not in a oneof
  std::vector<const OneofDescriptor*> oneofs;
};

Plan make_plan(const Descriptor& type) {
  Plan plan;
  for (int index = 0; index < type.field_count(); ++index) {
    const FieldDescriptor* field = type.field(index);
    if (field->real_containing_oneof() == nullptr && needs_check(*field)) plan.fields.push_back(field);
  }
  for (int index = 0; index < type.real_oneof_decl_count(); ++index) plan.oneofs.push_back(type.oneof_decl(index));
  return plan;
}

const Plan& plan_of(const Descriptor* type) {
  thread_local std::unordered_map<const Descriptor*, Plan> plans;  // one entry per message type
  const auto found = plans.find(type);
  if (found != plans.end()) return found->second;
  return plans.emplace(type, make_plan(*type)).first->second;
}

using Fault = std::optional<Error>;

Fault at_field(Reason reason, std::string field, const std::string& message) {
  return Error{reason, std::move(field), message};
}

// Checks a parsed message recursively. Field paths are built only after an error is found.
class StrictChecker {
 public:
  explicit StrictChecker(const StrictLimits& limits) : limits_(limits) {}

  Fault check_message(const Message& message, int depth) const {
    if (depth > kNestingMax)
      return at_field(Reason::MALFORMED, "",
                      "messages are nested more than " + std::to_string(kNestingMax) + " levels deep");
    const Reflection& reflection = *message.GetReflection();
    const auto& unknown = reflection.GetUnknownFields(message);
    if (!unknown.empty()) {
      return at_field(Reason::UNKNOWN_FIELD, std::to_string(unknown.field(0).number()),
                      message.GetDescriptor()->name() + " has no field with this number");
    }
    const Plan& plan = plan_of(message.GetDescriptor());
    for (const FieldDescriptor* field : plan.fields)
      if (Fault found = check_field(message, reflection, *field, depth)) return found;
    for (const OneofDescriptor* oneof : plan.oneofs) {
      const FieldDescriptor* field = reflection.GetOneofFieldDescriptor(message, oneof);
      if (field == nullptr || !needs_check(*field)) continue;
      if (Fault found = check_field(message, reflection, *field, depth)) return found;
    }
    return {};
  }

 private:
  static Fault prefixed(Fault found, const std::string& prefix) {
    if (found) found->field = found->field.empty() ? prefix : prefix + "." + found->field;
    return found;
  }

  Fault check_field(const Message& message, const Reflection& reflection, const FieldDescriptor& field,
                    int depth) const {
    if (!field.is_repeated()) {
      if (field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
        if (!reflection.HasField(message, &field)) return {};
        Fault found = check_message(reflection.GetMessage(message, &field), depth + 1);
        return found ? prefixed(std::move(found), field.name()) : Fault{};
      }
      Fault found = check_scalar(message, reflection, field, kSingular);
      return found ? prefixed(std::move(found), field.name()) : Fault{};
    }
    const int size = reflection.FieldSize(message, &field);
    if (static_cast<std::size_t>(size) > limits_.repeated_max) {
      return at_field(Reason::FIELD_OUT_OF_RANGE, field.name(),
                      "the list has " + std::to_string(size) + " entries, but at most " +
                          std::to_string(limits_.repeated_max) + " are allowed");
    }
    if (field.cpp_type() != FieldDescriptor::CPPTYPE_MESSAGE && field.type() != FieldDescriptor::TYPE_STRING &&
        field.cpp_type() != FieldDescriptor::CPPTYPE_ENUM) {
      return {};
    }
    for (int index = 0; index < size; ++index) {
      Fault found = field.cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE
                        ? check_message(reflection.GetRepeatedMessage(message, &field, index), depth + 1)
                        : check_scalar(message, reflection, field, index);
      if (found) return prefixed(std::move(found), field.name() + "[" + std::to_string(index) + "]");
    }
    return {};
  }

  Fault check_scalar(const Message& message, const Reflection& reflection, const FieldDescriptor& field,
                     int index) const {
    if (field.cpp_type() == FieldDescriptor::CPPTYPE_ENUM) {
      const int value = index == kSingular ? reflection.GetEnumValue(message, &field)
                                           : reflection.GetRepeatedEnumValue(message, &field, index);
      if (field.enum_type()->FindValueByNumber(value) != nullptr) return {};
      return at_field(Reason::FIELD_OUT_OF_RANGE, "",
                      field.enum_type()->name() + " has no value " + std::to_string(value));
    }
    std::string scratch;
    const std::string& text = index == kSingular
                                  ? reflection.GetStringReference(message, &field, &scratch)
                                  : reflection.GetRepeatedStringReference(message, &field, index, &scratch);
    if (!is_utf8(text)) return at_field(Reason::NOT_UTF8, "", "the text is not valid UTF-8");
    if (text.size() > limits_.text_bytes_max) {
      return at_field(Reason::TEXT_TOO_LONG, "",
                      "the text has " + std::to_string(text.size()) + " bytes, but at most " +
                          std::to_string(limits_.text_bytes_max) + " are allowed");
    }
    return {};
  }

  static constexpr int kSingular = -1;
  const StrictLimits& limits_;
};

bool is_canonical(std::string_view bytes, const Message& message) {
  if (message.ByteSizeLong() != bytes.size()) return false;
  thread_local std::string again;
  again.clear();
  return message.AppendPartialToString(&again) && again == bytes;
}

}  // namespace

Result<void> parse_strict(std::string_view bytes, Message& message, const StrictLimits& limits) {
  quiet_protobuf();
  if (bytes.size() > INT_MAX)
    return fail(Reason::MALFORMED, "", "the data exceeds the maximum size of a protobuf message, which is 2 GiB",
                "Check that you gave the right file.");
  const bool parsed = message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
  Fault found = StrictChecker(limits).check_message(message, 1);
  if (!parsed) {
    // Protobuf stops parsing at invalid UTF-8 without reporting why. It leaves the text in the field, though, so
    // StrictChecker can still give the precise error.
    if (found && found->reason == Reason::NOT_UTF8) return std::unexpected(std::move(*found));
    return fail(Reason::MALFORMED, "",
                "these " + std::to_string(bytes.size()) + " bytes are not a valid " + message.GetDescriptor()->name() +
                    " message");
  }
  if (found) return std::unexpected(std::move(*found));
  if (!is_canonical(bytes, message)) {
    return fail(Reason::MALFORMED, "", "the " + message.GetDescriptor()->name() + " message is not canonically encoded",
                "Write the fields in number order, omit default values, and use the shortest varints.");
  }
  return {};
}

std::string serialize_canonical(const Message& message) {
  std::string bytes(message.ByteSizeLong(), '\0');
  google::protobuf::io::ArrayOutputStream stream(bytes.data(), static_cast<int>(bytes.size()));
  google::protobuf::io::CodedOutputStream output(&stream);
  output.SetSerializationDeterministic(true);
  message.SerializeWithCachedSizes(&output);
  KIMBERLITE_ASSERT(!output.HadError(), "a message in memory can be serialized");
  return bytes;
}

}  // namespace kimberlite

#include "cli/signing/records_concerned.h"

#include <google/protobuf/message.h>

#include <algorithm>

#include "kimberlite/v1/options.pb.h"
#include "node/prepare/rows/references.h"
#include "node/prepare/stock/allocator.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

bool names_record(v1::FieldOption::Form form) {
  return form == v1::FieldOption::CERTIFICATE_NUMBER || form == v1::FieldOption::SOURCE_NUMBER ||
         form == v1::FieldOption::TECHNICAL_NUMBER || form == v1::FieldOption::RECORD_ID;
}

/// Appends all certificate numbers and record ids in the message and its repeated submessages to `records`.
void add_records(const Message& message, std::vector<std::string>& records) {
  const auto& reflection = *message.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  reflection.ListFields(message, &fields);
  for (const FieldDescriptor* field : fields) {
    if (names_record(field_option(*field).form()) && !field->is_repeated()) {
      records.emplace_back(printed_number_of(reflection.GetString(message, field)));
      // Another event may write the number with other leading zeros.
      records.push_back(prepare::number_key(records.back()));
    }
    const bool has_parts = field->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE && field->is_repeated();
    for (int index = 0; has_parts && index < reflection.FieldSize(message, field); ++index)
      add_records(reflection.GetRepeatedMessage(message, field, index), records);
  }
}

}  // namespace

std::vector<std::string> records_concerned(const v1::Event& event) {
  std::vector<std::string> records;
  // A correction can change sources and notes that it does not name, and an allocation depends on all stock.
  if (event_certificate_number(event).empty() || event_name(event).starts_with("correct.") ||
      prepare::asks_for_allocation(event))
    return records;
  add_records(*open_event(event)->message, records);
  std::ranges::sort(records);
  const auto twice = std::ranges::unique(records);
  records.erase(twice.begin(), twice.end());
  return records;
}

}  // namespace kimberlite::cli

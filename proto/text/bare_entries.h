// Completes an entry of a list that was typed without its amounts, such as the HS code 710231. Thread-safe: pure.
#pragma once

#include <google/protobuf/message.h>

#include <boost/json.hpp>
#include <string>
#include <vector>

namespace kimberlite {

/// Returns true for a typed list whose only entry has one part.
inline bool is_bare_entry(const boost::json::value& list) {
  const boost::json::array* entries = list.if_array();
  return entries != nullptr && entries->size() == 1 && entries->front().is_object() &&
         entries->front().get_object().size() == 1;
}

/// Returns true for typed goods whose only line states no dollars. Completion cannot tell 0 or null from none.
inline bool is_unpriced_line(const boost::json::value& list) {
  if (!list.is_array() || list.get_array().size() != 1) return false;
  const boost::json::object* line = list.get_array().front().if_object();
  if (line == nullptr || !line->contains("hs")) return false;
  return !line->contains("usd") ||
         boost::json::serialize(line->at("usd")).find_first_of("123456789") == std::string::npos;
}

/// Returns true if the event has the list of messages `name` with one entry, in which only one field is set.
inline bool has_only_bare_entry(const google::protobuf::Message& event, const std::string& name) {
  const auto* list = event.GetDescriptor()->FindFieldByName(name);
  if (list == nullptr || event.GetReflection()->FieldSize(event, list) != 1) return false;
  const auto& entry = event.GetReflection()->GetRepeatedMessage(event, list, 0);
  std::vector<const google::protobuf::FieldDescriptor*> stated;
  entry.GetReflection()->ListFields(entry, &stated);
  return stated.size() == 1;
}

/// Copies the event's totals into that entry. Returns false, and changes nothing, unless has_only_bare_entry().
inline bool fill_only_entry(google::protobuf::Message& event, const std::string& name) {
  if (!has_only_bare_entry(event, name)) return false;
  const auto& type = *event.GetDescriptor();
  auto& entry = *event.GetReflection()->MutableRepeatedMessage(&event, type.FindFieldByName(name), 0);
  for (int index = 1; index < entry.GetDescriptor()->field_count(); ++index) {
    const auto* part = entry.GetDescriptor()->field(index);
    const auto* total = type.FindFieldByName(part->name());
    if (total != nullptr && part->cpp_type() == google::protobuf::FieldDescriptor::CPPTYPE_INT64)
      entry.GetReflection()->SetInt64(&entry, part, event.GetReflection()->GetInt64(event, total));
  }
  return true;
}

}  // namespace kimberlite

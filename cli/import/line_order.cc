#include "cli/import/line_order.h"

#include <google/protobuf/message.h>

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "node/guidance/stock/allocator.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// The events that raise or end a concern about goods that may have been re-exported already.
constexpr auto kReportEvents = std::to_array<std::string_view>(
    {"incident.report", "cert.second_paper", "cert.deny", "cert.close_incident", "cert.contest", "cert.answer_contest",
     "receipt.dispute", "receipt.close_dispute"});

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
    if (names_record(field_option(*field).form()) && !field->is_repeated())
      records.emplace_back(printed_number_of(reflection.GetString(message, field)));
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
      guidance::asks_for_allocation(event))
    return records;
  add_records(*open_event(event)->message, records);
  std::ranges::sort(records);
  const auto twice = std::ranges::unique(records);
  records.erase(twice.begin(), twice.end());
  return records;
}

void LineOrder::add(Line line, const v1::Event& event) {
  const auto& records = lines_.emplace(line, records_concerned(event)).first->second;
  for (const std::string& record : records) by_record_[record].push_back(line);
  (std::ranges::count(kReportEvents, event_name(event)) > 0 ? reports_ : others_).insert(line);
  if (is_first(line)) ready_.insert(line);
}

std::optional<LineOrder::Line> LineOrder::next() const {
  if (ready_.empty()) return std::nullopt;
  const Line first = *ready_.begin();
  const std::set<Line>& other_kind = reports_.contains(first) ? others_ : reports_;
  if (!other_kind.empty() && *other_kind.begin() < first) return std::nullopt;
  const bool waits = !running_.empty() && (is_barrier(first) || is_barrier(*running_.begin()));
  return waits ? std::nullopt : std::optional(first);
}

void LineOrder::begin(Line line) {
  ready_.erase(line);
  running_.insert(line);
}

void LineOrder::end(Line line) {
  running_.erase(line);
  reports_.erase(line);
  others_.erase(line);
  const auto records = std::move(lines_.extract(line).mapped());
  std::vector<Line> followers;
  for (const std::string& record : records) {
    const auto queue = by_record_.find(record);
    queue->second.pop_front();
    if (queue->second.empty())
      by_record_.erase(queue);
    else
      followers.push_back(queue->second.front());
  }
  for (const Line follower : followers)
    if (is_first(follower)) ready_.insert(follower);
}

std::vector<std::string> LineOrder::records_from(const std::string& record, std::size_t count) const {
  std::vector<std::string> records;
  const auto queue = by_record_.find(record);
  if (queue == by_record_.end()) return records;
  // A line that runs alone makes the import fetch all records again.
  for (auto line = lines_.find(queue->second.front());
       line != lines_.end() && !line->second.empty() && records.size() < count; ++line)
    records.insert(records.end(), line->second.begin(), line->second.end());
  return records;
}

bool LineOrder::is_first(Line line) const {
  return std::ranges::all_of(lines_.at(line),
                             [&](const std::string& record) { return by_record_.at(record).front() == line; });
}

}  // namespace kimberlite::cli

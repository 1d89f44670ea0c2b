#include "cli/import/line_order.h"

#include <algorithm>
#include <array>
#include <string_view>
#include <utility>

#include "cli/signing/records_concerned.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

/// The events that raise or end a concern about goods that may have been re-exported already.
constexpr auto kReportEvents = std::to_array<std::string_view>(
    {"incident.report", "cert.second_paper", "cert.deny", "cert.close_incident", "cert.contest", "cert.answer_contest",
     "receipt.dispute", "receipt.close_dispute"});

}  // namespace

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

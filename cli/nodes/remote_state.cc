#include "cli/nodes/remote_state.h"

#include <algorithm>
#include <utility>

#include "proto/text/record_json.h"

namespace kimberlite::cli {
namespace {

constexpr std::string_view kCertificateNames = "certificate/";

}  // namespace

std::optional<std::string> RemoteState::Records::get(std::string_view key) const {
  if (const auto changed = changes_.find(key); changed != changes_.end()) return changed->second;
  if (const auto known = known_.find(key); known != known_.end()) return known->second;
  const std::string name(key);
  if (list_ && name.starts_with(kCertificateNames)) read_series(name);
  if (const auto known = known_.find(key); known != known_.end()) return known->second;
  auto value = ask_(name);
  if (!value) throw NoAnswer{value.error()};
  // Validate the value here, because the rules assume that every stored value parses as its key's type.
  if (*value)
    if (const auto record = parse_state_value(name, **value); !record) throw NoAnswer{record.error()};
  if (known_.size() >= kRecordsKeptMax) known_.clear();
  return known_.emplace(name, *std::move(value)).first->second;
}

void RemoteState::Records::read_series(const std::string& key) const {
  const std::string series = key.substr(0, key.size() - std::min(key.size(), kSeriesDigits));
  if (asked_singly_.size() >= kRecordsKeptMax) asked_singly_.clear();
  if (++asked_singly_[series] <= kAskedSinglyMax) return;
  asked_singly_.erase(series);
  auto records = list_(series);
  if (!records) return;
  constexpr std::size_t kNumbers = 1'000;
  if (known_.size() + kNumbers > kRecordsKeptMax) known_.clear();
  for (std::size_t number = 0; number < kNumbers; ++number) {
    const std::string name = series + std::to_string(kNumbers + number).substr(1);
    const auto found = records->find(name);
    if (found == records->end())
      known_.insert_or_assign(name, std::nullopt);
    else if (parse_state_value(name, found->second))
      known_.insert_or_assign(name, std::move(found->second));
  }
}

void RemoteState::apply(const StateChanges& changes) {
  for (const auto& [key, value] : changes) {
    records_.changes_.insert_or_assign(key, value);
    records_.known_.erase(key);
  }
}

void RemoteState::forget(std::string_view prefix) {
  auto& known = records_.known_;
  for (auto record = known.lower_bound(prefix); record != known.end() && record->first.starts_with(prefix);)
    record = known.erase(record);
}

}  // namespace kimberlite::cli

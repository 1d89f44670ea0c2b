#include "cli/nodes/remote_state.h"

#include <algorithm>
#include <utility>

#include "proto/text/record_json.h"

namespace kimberlite::cli {
namespace {

/// Returns true for the kinds of record whose keys end with a certificate's number.
bool is_numbered_key(std::string_view key) {
  return key.starts_with("certificate/") || key.starts_with("incident/") || key.starts_with("recordings/") ||
         key.starts_with("export-note/") || key.starts_with("notes/");
}

}  // namespace

std::optional<std::string> RemoteState::Records::get(std::string_view key) const {
  if (const auto changed = changes_.find(key); changed != changes_.end()) return changed->second;
  if (const auto known = cache_.find(key); known != cache_.end()) return known->second;
  const std::string name(key);
  if (list_ && series_ == Series::kPrefetched && is_numbered_key(name)) prefetch_series(name);
  if (const auto known = cache_.find(key); known != cache_.end()) return known->second;
  auto value = fetch_(name);
  if (!value && value.error().reason == Reason::NOT_A_PARTICIPANT)
    throw FetchDenied{{value.error()}, {.is_denied = true}};
  if (!value) throw FetchFailed{value.error()};
  // Validate the value here, because the rules assume that every stored value parses as its key's type.
  if (*value)
    if (const auto record = parse_state_value(name, **value); !record) throw FetchFailed{record.error()};
  if (cache_.size() >= kCachedRecordsMax) cache_.clear();
  return cache_.emplace(name, *std::move(value)).first->second;
}

std::optional<StateChanges> RemoteState::Records::with_prefix(std::string_view prefix) const {
  // The listed kinds are rare, so one list of the whole kind serves every row of an import.
  const auto [kind, is_new] = lists_.try_emplace(std::string(prefix.substr(0, prefix.find('/') + 1)));
  std::optional<StateChanges>& listed = kind->second;
  if (is_new) listed = list_(kind->first);
  if (!listed) return std::nullopt;
  StateChanges found;
  for (const StateChanges* records : {&changes_, &std::as_const(*listed)})
    for (auto next = records->lower_bound(prefix); next != records->end() && next->first.starts_with(prefix); ++next)
      found.insert(*next);
  return found;
}

void RemoteState::Records::prefetch_series(const std::string& key) const {
  const std::string series = key.substr(0, key.size() - std::min(key.size(), kSeriesDigits));
  if (single_fetches_.size() >= kCachedRecordsMax) single_fetches_.clear();
  if (++single_fetches_[series] <= kSingleFetchesMax) return;
  single_fetches_.erase(series);
  auto records = list_(series);
  if (!records) return;
  constexpr std::size_t kNumbers = 1'000;
  if (cache_.size() + kNumbers > kCachedRecordsMax) cache_.clear();
  for (std::size_t number = 0; number < kNumbers; ++number) {
    const std::string name = series + std::to_string(kNumbers + number).substr(1);
    const auto found = records->find(name);
    if (found == records->end())
      cache_.insert_or_assign(name, std::nullopt);
    else if (parse_state_value(name, found->second))
      cache_.insert_or_assign(name, std::move(found->second));
  }
}

void RemoteState::apply(const StateChanges& changes) {
  for (const auto& [key, value] : changes) {
    records_.changes_.insert_or_assign(key, value);
    records_.cache_.erase(key);
  }
}

void RemoteState::invalidate(std::string_view prefix) {
  std::erase_if(records_.lists_, [&](const auto& list) { return list.first.starts_with(prefix); });
  auto& known = records_.cache_;
  for (auto record = known.lower_bound(prefix); record != known.end() && record->first.starts_with(prefix);)
    record = known.erase(record);
}

}  // namespace kimberlite::cli

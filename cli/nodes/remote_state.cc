#include "cli/nodes/remote_state.h"

#include <utility>

#include "cli/nodes/any_node.h"
#include "proto/text/record_json.h"

namespace kimberlite::cli {

std::optional<std::string> RemoteState::Records::get(std::string_view key) const {
  if (const auto changed = changes_.find(key); changed != changes_.end()) return changed->second;
  if (const auto known = cache_.find(key); known != cache_.end()) return known->second;
  const std::string name(key);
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

std::optional<StateChanges> listed(Result<StateChanges> records) {
  return records ? std::optional(*std::move(records)) : std::nullopt;
}

RemoteState state_of_node(NodeClient& node) {
  return RemoteState([&node](const std::string& key) { return node.value(key); },
                     [&node](const std::string& prefix) { return listed(node.values(prefix)); });
}

RemoteState state_of_any_node(const ClientConfig& config, std::int64_t timeout_ms) {
  const auto fetch = [&config, timeout_ms](const std::string& key) {
    return value_at_any_node(config, timeout_ms, key);
  };
  return RemoteState(fetch, [&config, timeout_ms](const std::string& prefix) {
    return listed(call_any_node(config, timeout_ms, [&](NodeClient& node) { return node.values(prefix); }));
  });
}

}  // namespace kimberlite::cli

#include "cli/signing/record_read_ahead.h"

#include <algorithm>

#include "proto/base/formats.h"

namespace kimberlite::cli {
namespace {

/// A block is the set of certificate numbers that differ only in this many final digits.
constexpr std::size_t kBlockDigits = 2;

}  // namespace

RecordReadAhead::RecordReadAhead(NodeClient& node)
    : fetch_([&node](std::span<const std::string> keys) { return read_record_batch(node, keys); }),
      list_([&node](const std::string& prefix) { return listed(node.values(prefix, kRecordBatchMax)); }) {}

Result<std::optional<std::string>> RecordReadAhead::fetch(const std::string& key) {
  const auto* const prefix =
      std::ranges::find_if(kNumberedKeyPrefixes, [&](std::string_view each) { return key.starts_with(each); });
  const bool is_numbered = prefix != kNumberedKeyPrefixes.end();
  if (!is_numbered && in_use_.size() < kCachedRecordsMax) in_use_.insert(key);
  if (const auto known = fetched_.find(key); known != fetched_.end()) return known->second;
  if (fetched_.size() >= kCachedRecordsMax) fetched_.clear();
  std::vector<std::string> keys{key};
  if (is_numbered) {
    keys = with_upcoming(key, *prefix);
    if (is_certificate_number(key.substr(prefix->size())) && list_block(keys)) return fetched_.at(key);
    keys.resize(std::min(keys.size(), kRecordBatchMax));
  } else {
    used_earlier_.erase(key);
    while (!used_earlier_.empty() && keys.size() < kRecordBatchMax)
      keys.push_back(std::move(used_earlier_.extract(used_earlier_.begin()).value()));
  }
  TRY_ASSIGN(auto batch, fetch_(keys));
  fetched_.merge(batch);
  return fetched_.at(key);
}

std::vector<std::string> RecordReadAhead::with_upcoming(const std::string& key, std::string_view prefix) const {
  std::vector<std::string> keys{key};
  if (!upcoming_) return keys;
  std::set<std::string> seen{key};
  // Lines are announced by their printed numbers. The id of a recorded certificate adds its importer, which is usually
  // the same in all lines.
  const std::string id = key.substr(prefix.size());
  const std::string printed(printed_number_of(id));
  const std::string importer = id.substr(printed.size());
  std::string next;
  for (const std::string& number : upcoming_(printed)) {
    next.assign(prefix).append(number).append(importer);
    if (!fetched_.contains(next) && seen.insert(next).second) keys.push_back(next);
  }
  return keys;
}

bool RecordReadAhead::list_block(std::span<const std::string> keys) {
  const std::string block = keys.front().substr(0, keys.front().size() - kBlockDigits);
  const auto is_in_block = [&](const std::string& key) { return key.starts_with(block); };
  if (!can_list_blocks_ || std::cmp_less_equal(std::ranges::count_if(keys, is_in_block), kRecordBatchMax)) return false;
  const auto records = list_(block);
  if (!records) {
    can_list_blocks_ = false;
    return false;
  }
  for (const std::string& key : keys) {
    if (!is_in_block(key)) continue;
    const auto found = records->find(key);
    fetched_.emplace(key, found == records->end() ? std::nullopt : std::optional(found->second));
  }
  return true;
}

void RecordReadAhead::invalidate(std::string_view prefix) {
  if (prefix.empty() && !in_use_.empty()) used_earlier_ = std::exchange(in_use_, {});
  for (auto record = fetched_.lower_bound(prefix); record != fetched_.end() && record->first.starts_with(prefix);)
    record = fetched_.erase(record);
}

}  // namespace kimberlite::cli

#include "node/runtime/private_data/new_records.h"

#include <functional>
#include <string>
#include <string_view>

namespace kimberlite::runtime::private_data {
namespace {

using VisitValue = std::function<Result<void>(const std::string&)>;

constexpr std::size_t kRecordsPerPage = 10'000;

Result<void> visit_all(const storage::Snapshot& state, std::string_view prefix, const VisitValue& visit) {
  for (std::string after;;) {
    const auto page = state.list(prefix, after, kRecordsPerPage);
    for (const storage::StateItem& item : page) TRY(visit(item.value));
    if (page.size() < kRecordsPerPage) return {};
    after = page.back().key;
  }
}

Result<void> visit_changed(const storage::Snapshot& state, Height since, std::string_view prefix,
                           const VisitValue& visit) {
  for (std::string after(prefix);;) {
    const auto keys = state.changed_since(since, after, kRecordsPerPage);
    if (!keys) return visit_all(state, prefix, visit);
    for (const std::string& key : *keys) {
      if (!key.starts_with(prefix)) return {};
      if (const auto value = state.get(key)) TRY(visit(*value));
    }
    if (keys->size() < kRecordsPerPage) return {};
    after = *keys->rbegin();
  }
}

}  // namespace

office::VisitNewRecords records_changed_since(const storage::Snapshot& state, std::optional<Height> since) {
  return [&state, since](std::string_view prefix, const VisitValue& visit) {
    return since ? visit_changed(state, *since, prefix, visit) : visit_all(state, prefix, visit);
  };
}

}  // namespace kimberlite::runtime::private_data

#include "cli/nodes/record_pages.h"

#include "cli/nodes/any_node.h"
#include "cli/terminal/context.h"

namespace kimberlite::cli {

namespace {

constexpr std::uint32_t kPageSize = 500;

}  // namespace

Result<void> for_each_record(const ClientConfig& config, std::int64_t timeout_ms, const std::string& prefix,
                             const std::function<bool(const std::string& key, const std::string& value)>& visit,
                             const std::function<void(const std::string& value)>& preview, std::uint64_t expected) {
  std::string page_token;
  // After a failover, the next node continues with the same page.
  return call_any_node(config, timeout_ms, [&](NodeClient& node) -> Result<void> {
    do {
      const bool is_short = page_token.empty() && expected != 0 && expected < kPageSize;
      TRY_ASSIGN(const auto page,
                 node.list(prefix, page_token, is_short ? static_cast<std::uint32_t>(expected) : kPageSize));
      for (const auto& item : page.items())
        if (preview) preview(item.value());
      for (const auto& item : page.items())
        if (!visit(item.key(), item.value())) return {};
      page_token = page.next_page_token();
    } while (!page_token.empty());
    return {};
  });
}

prepare::RecordLister record_lister(const ClientConfig& config, std::int64_t timeout_ms) {
  return [config, timeout_ms](const std::string& prefix, const prepare::RecordVisitor& visit) {
    return for_each_record(config, timeout_ms, prefix,
                           [&](const std::string&, const std::string& value) { return visit(value); });
  };
}

}  // namespace kimberlite::cli

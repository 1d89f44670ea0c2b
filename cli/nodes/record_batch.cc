#include "cli/nodes/record_batch.h"

#include <future>
#include <utility>

#include "kimberlite/v1/service.pb.h"

namespace kimberlite::cli {

Result<RecordBatch> read_record_batch(NodeClient& node, std::span<const std::string> keys) {
  std::vector<std::future<Result<std::optional<std::string>>>> others;
  for (const std::string& key : keys.subspan(1))
    others.push_back(std::async(std::launch::async, [&node, &key] { return node.value(key); }));
  TRY_ASSIGN(auto first, node.value(keys.front()));
  RecordBatch batch;
  batch.emplace(keys.front(), std::move(first));
  for (std::size_t index = 0; index < others.size(); ++index)
    if (auto value = others[index].get()) batch.emplace(keys[index + 1], *std::move(value));
  return batch;
}

Result<StateChanges> list_in_batches(NodeClient& node, const std::string& prefix) {
  StateChanges records;
  std::string page_token;
  do {
    TRY_ASSIGN(auto page, node.list(prefix, page_token, kRecordBatchMax));
    for (auto& item : *page.mutable_items())
      records.emplace(std::move(*item.mutable_key()), std::move(*item.mutable_value()));
    page_token = page.next_page_token();
  } while (!page_token.empty());
  return records;
}

}  // namespace kimberlite::cli

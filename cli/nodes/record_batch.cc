#include "cli/nodes/record_batch.h"

#include <future>
#include <utility>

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

}  // namespace kimberlite::cli

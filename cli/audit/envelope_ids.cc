#include "cli/audit/envelope_ids.h"

#include <cstddef>
#include <string_view>

namespace kimberlite::cli {
namespace {

/// Number of ids per file read or write.
constexpr std::size_t kIdBatchSize = 4'096;

}  // namespace

Result<bool> EnvelopeIds::add(const Digest& id) {
  TRY_ASSIGN(const auto same_prefix, prefixes_.exchange(id, count()));
  // Prefix collisions are rare, so a full scan is an acceptable way to resolve them.
  if (same_prefix && contains(id)) return false;
  unwritten_.append(id.view());
  if (unwritten_.size() == kIdBatchSize * Digest::kSize) {
    TRY(file_.write(written_ * Digest::kSize, unwritten_));
    written_ += kIdBatchSize;
    unwritten_.clear();
  }
  return true;
}

void EnvelopeIds::for_each(const std::function<void(const Digest& id)>& visit) const {
  const auto visit_all = [&visit](std::string_view ids) {
    for (; !ids.empty(); ids.remove_prefix(Digest::kSize)) visit(*Digest::from_bytes(ids.substr(0, Digest::kSize)));
  };
  std::string ids(kIdBatchSize * Digest::kSize, '\0');
  for (std::uint64_t at = 0; at < written_; at += kIdBatchSize) {
    file_.read(at * Digest::kSize, ids);
    visit_all(ids);
  }
  visit_all(unwritten_);
}

bool EnvelopeIds::contains(const Digest& id) const {
  bool found = false;
  for_each([&](const Digest& other) { found = found || other == id; });
  return found;
}

}  // namespace kimberlite::cli

#include "cli/audit/envelope_ids.h"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <string_view>

namespace kimberlite::cli {
namespace {

/// Number of ids per file read or write.
constexpr std::size_t kTogether = 4'096;

}  // namespace

Result<bool> EnvelopeIds::add(const Digest& id) {
  std::uint64_t beginning = 0;
  std::memcpy(&beginning, id.bytes.data(), sizeof beginning);
  // Prefix collisions are rare, so a full scan is an acceptable way to resolve them.
  if (!beginnings_.insert(beginning).second && contains(id)) return false;
  unwritten_.append(id.view());
  if (unwritten_.size() == kTogether * Digest::kSize) {
    TRY(file_.write(written_ * Digest::kSize, unwritten_));
    written_ += kTogether;
    unwritten_.clear();
  }
  return true;
}

void EnvelopeIds::each(const std::function<void(const Digest& id)>& take) const {
  const auto take_all = [&take](std::string_view ids) {
    for (; !ids.empty(); ids.remove_prefix(Digest::kSize)) take(*Digest::from_bytes(ids.substr(0, Digest::kSize)));
  };
  std::string ids(kTogether * Digest::kSize, '\0');
  for (std::uint64_t at = 0; at < written_; at += kTogether) {
    file_.read(at * Digest::kSize, ids);
    take_all(ids);
  }
  take_all(unwritten_);
}

bool EnvelopeIds::contains(const Digest& id) const {
  bool found = false;
  each([&](const Digest& other) { found = found || other == id; });
  return found;
}

}  // namespace kimberlite::cli

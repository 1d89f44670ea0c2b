// An array whose first elements are in memory, and all others in a temporary file. A small array therefore costs no
// system calls, and a large one no further memory. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <span>
#include <type_traits>

#include "cli/audit/scratch_file.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

inline constexpr std::size_t kDiskArrayMemoryBytesMax = 8UL * 1024 * 1024;

template <typename Element>
  requires std::is_trivially_copyable_v<Element>
class DiskArray {
 public:
  /// Starts with one value-initialized element.
  DiskArray() : head_(1) {}

  [[nodiscard]] std::uint64_t size() const { return size_; }
  [[nodiscard]] const Element& front() const { return head_.front(); }
  /// REQUIRES: `index` is less than size().
  [[nodiscard]] Element get(std::uint64_t index) const {
    if (index < kHeadMax) return head_[index];
    Element element{};
    tail_.read((index - kHeadMax) * sizeof element, std::span(reinterpret_cast<char*>(&element), sizeof element));
    return element;
  }
  /// Fails with STORE_IO. REQUIRES: `index` is less than size().
  Result<void> set(std::uint64_t index, const Element& element) {
    if (index >= kHeadMax)
      return tail_.write((index - kHeadMax) * sizeof element,
                         {reinterpret_cast<const char*>(&element), sizeof element});
    head_[index] = element;
    return {};
  }
  /// Fails with STORE_IO.
  Result<void> push_back(const Element& element) {
    if (size_ < kHeadMax) head_.emplace_back();
    TRY(set(size_, element));
    ++size_;
    return {};
  }

 private:
  static constexpr std::uint64_t kHeadMax = kDiskArrayMemoryBytesMax / sizeof(Element);

  std::deque<Element> head_;
  ScratchFile tail_;
  std::uint64_t size_ = 1;
};

}  // namespace kimberlite::cli

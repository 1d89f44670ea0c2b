// Numbers distinct texts from 0, in the order of their first use. For a million names, it needs a fraction of the
// memory of a standard map, and no allocation for each. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::custody {

class NameIndex {
 public:
  /// Returns the number of `name`, and adds the name if it is new. REQUIRES: bytes() stays below 4 GiB.
  std::uint32_t number_of(std::string_view name);
  /// Like number_of() for each name, but faster for a large index, because its memory accesses overlap.
  std::vector<std::uint32_t> numbers_of(std::span<const std::string_view> names);
  /// The result is valid until a name is added, or the index is moved.
  [[nodiscard]] std::string_view name(std::size_t number) const {
    return {texts_.data() + starts_[number], starts_[number + 1] - starts_[number]};
  }
  /// Returns all numbers, ordered by the bytes of their names.
  [[nodiscard]] std::vector<std::uint32_t> sorted() const;
  [[nodiscard]] std::size_t size() const { return starts_.size() - 1; }
  [[nodiscard]] std::size_t bytes() const {
    return texts_.size() + starts_.size() * sizeof(std::uint32_t) + slots_.size() * sizeof(Slot);
  }

 private:
  struct Slot {
    std::uint32_t hash{};
    std::uint32_t number_plus_one{};  ///< 0 for a free slot.
  };
  std::uint32_t find_or_add(std::string_view name, std::uint32_t hash);
  void grow();

  std::string texts_;
  std::vector<std::uint32_t> starts_{0};
  std::vector<Slot> slots_;  ///< A hash table with linear probing. Its size is a power of two, and half of it is free.
};

}  // namespace kimberlite::custody

#include "node/custody/name_index.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

namespace kimberlite::custody {

namespace {

std::uint32_t hash_of_name(std::string_view name) {
  return static_cast<std::uint32_t>(std::hash<std::string_view>()(name));
}

}  // namespace

std::uint32_t NameIndex::number_of(std::string_view name) {
  return find_or_add(name, hash_of_name(name));
}

std::vector<std::uint32_t> NameIndex::numbers_of(std::span<const std::string_view> names) {
  if (slots_.empty()) grow();
  std::vector<std::uint32_t> numbers(names.size());  // They start as the hashes.
  std::ranges::transform(names, numbers.begin(), hash_of_name);
  constexpr std::size_t kNamesAhead = 16;
  for (std::size_t at = 0; at < names.size(); ++at) {
    if (at + kNamesAhead < names.size()) __builtin_prefetch(&slots_[numbers[at + kNamesAhead] & (slots_.size() - 1)]);
    numbers[at] = find_or_add(names[at], numbers[at]);
  }
  return numbers;
}

std::uint32_t NameIndex::find_or_add(std::string_view name, std::uint32_t hash) {
  if (2 * size() >= slots_.size()) grow();
  const std::size_t mask = slots_.size() - 1;
  std::size_t at = hash & mask;
  for (; slots_[at].number_plus_one != 0; at = (at + 1) & mask) {
    const std::uint32_t number = slots_[at].number_plus_one - 1;
    if (slots_[at].hash == hash && this->name(number) == name) return number;
  }
  texts_.append(name);
  starts_.push_back(static_cast<std::uint32_t>(texts_.size()));
  slots_[at] = {hash, static_cast<std::uint32_t>(size())};
  return slots_[at].number_plus_one - 1;
}

void NameIndex::grow() {
  std::vector<Slot> larger(std::max<std::size_t>(2 * slots_.size(), 2));
  const std::size_t mask = larger.size() - 1;
  for (const Slot& slot : slots_) {
    if (slot.number_plus_one == 0) continue;
    std::size_t at = slot.hash & mask;
    while (larger[at].number_plus_one != 0) at = (at + 1) & mask;
    larger[at] = slot;
  }
  slots_ = std::move(larger);
}

std::vector<std::uint32_t> NameIndex::sorted() const {
  std::vector<std::uint32_t> numbers(size());
  std::iota(numbers.begin(), numbers.end(), 0U);
  std::ranges::sort(numbers, {}, [this](std::uint32_t number) { return name(number); });
  return numbers;
}

}  // namespace kimberlite::custody

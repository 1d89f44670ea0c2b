#include "node/custody/name_index.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <utility>

namespace kimberlite::custody {

std::uint32_t NameIndex::number_of(std::string_view name) {
  if (2 * size() >= slots_.size()) grow();
  const auto hash = static_cast<std::uint32_t>(std::hash<std::string_view>()(name));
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

#include "cli/audit/record_file.h"

#include <array>
#include <cstddef>
#include <cstring>

#include "proto/base/assert.h"

namespace kimberlite::cli {
namespace {

/// Allocation unit. Record sizes are rounded up to it, so that freed space fits later records of similar size.
constexpr std::uint64_t kStep = 64;
/// The low bits of a location hold the record's size in units. The remaining bits hold its offset in units.
constexpr unsigned kStepsBits = 16;
constexpr std::uint64_t kStepsMax = (std::uint64_t{1} << kStepsBits) - 1;

std::size_t steps_of(RecordFile::Place place) {
  return place & kStepsMax;
}

using Lengths = std::array<std::uint32_t, 2>;  // record header: the lengths of key and value

}  // namespace

Result<RecordFile::Place> RecordFile::add(std::string_view key, std::string_view value) {
  const Lengths lengths{static_cast<std::uint32_t>(key.size()), static_cast<std::uint32_t>(value.size())};
  const std::uint64_t steps = (sizeof lengths + key.size() + value.size() + kStep - 1) / kStep;
  KIMBERLITE_ASSERT(steps <= kStepsMax, "the rules let no record become so large");
  std::string bytes(sizeof lengths, '\0');
  std::memcpy(bytes.data(), &lengths, sizeof lengths);
  bytes.reserve(steps * kStep);
  bytes.append(key).append(value).resize(steps * kStep);
  Place place = end_ << kStepsBits | steps;
  if (steps < free_.size() && !free_[steps].empty()) {
    place = free_[steps].back();
    free_[steps].pop_back();
  } else {
    end_ += steps;
  }
  TRY(file_.write((place >> kStepsBits) * kStep, bytes));
  return place;
}

RecordFile::Record RecordFile::read(Place place) const {
  std::string bytes(steps_of(place) * kStep, '\0');
  file_.read((place >> kStepsBits) * kStep, bytes);
  Lengths lengths{};
  std::memcpy(&lengths, bytes.data(), sizeof lengths);
  return {bytes.substr(sizeof lengths, lengths[0]), bytes.substr(sizeof lengths + lengths[0], lengths[1])};
}

void RecordFile::remove(Place place) {
  const std::size_t steps = steps_of(place);
  if (steps >= free_.size()) free_.resize(steps + 1);
  free_[steps].push_back(place);
}

}  // namespace kimberlite::cli

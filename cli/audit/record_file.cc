#include "cli/audit/record_file.h"

#include <array>
#include <cstddef>
#include <cstring>

#include "proto/base/assert.h"

namespace kimberlite::cli {
namespace {

/// Allocation unit. Record sizes are rounded up to it, so that freed space fits later records of similar size.
constexpr std::uint64_t kUnitBytes = 64;
/// The low bits of a location hold the record's size in units. The remaining bits hold its offset in units.
constexpr unsigned kUnitCountBits = 16;
constexpr std::uint64_t kUnitCountMax = (std::uint64_t{1} << kUnitCountBits) - 1;
/// The most free locations of one size that are remembered. The space of any others stays unused.
constexpr std::size_t kFreeLocationsMax = 65'536;

std::size_t unit_count(RecordFile::Location location) {
  return location & kUnitCountMax;
}

using Lengths = std::array<std::uint32_t, 2>;  // record header: the lengths of key and value

}  // namespace

Result<RecordFile::Location> RecordFile::add(std::string_view key, std::string_view value) {
  const Lengths lengths{static_cast<std::uint32_t>(key.size()), static_cast<std::uint32_t>(value.size())};
  const std::uint64_t units = (sizeof lengths + key.size() + value.size() + kUnitBytes - 1) / kUnitBytes;
  KIMBERLITE_ASSERT(units <= kUnitCountMax, "the ledger rules keep every record below the maximum size");
  std::string bytes(sizeof lengths, '\0');
  std::memcpy(bytes.data(), &lengths, sizeof lengths);
  bytes.reserve(units * kUnitBytes);
  bytes.append(key).append(value).resize(units * kUnitBytes);
  Location location = end_ << kUnitCountBits | units;
  if (units < free_.size() && !free_[units].empty()) {
    location = free_[units].back();
    free_[units].pop_back();
  } else {
    end_ += units;
  }
  TRY(file_.write((location >> kUnitCountBits) * kUnitBytes, bytes));
  return location;
}

RecordFile::Record RecordFile::read(Location location) const {
  std::string bytes(unit_count(location) * kUnitBytes, '\0');
  file_.read((location >> kUnitCountBits) * kUnitBytes, bytes);
  Lengths lengths{};
  std::memcpy(&lengths, bytes.data(), sizeof lengths);
  return {bytes.substr(sizeof lengths, lengths[0]), bytes.substr(sizeof lengths + lengths[0], lengths[1])};
}

void RecordFile::remove(Location location) {
  const std::size_t units = unit_count(location);
  if (units >= free_.size()) free_.resize(units + 1);
  if (free_[units].size() < kFreeLocationsMax) free_[units].push_back(location);
}

}  // namespace kimberlite::cli

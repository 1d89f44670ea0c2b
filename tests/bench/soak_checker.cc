#include "tests/bench/soak_checker.h"

#include <algorithm>
#include <cmath>
#include <span>

#include "proto/base/assert.h"

namespace kimberlite::bench {
namespace {

constexpr double kDayMinutes = 24 * 60;

std::span<const ResourceUsage> second_half(const std::vector<ResourceUsage>& rows) {
  return std::span(rows).subspan(rows.size() / 2);
}

std::uint64_t most_descriptors(std::span<const ResourceUsage> rows) {
  return std::ranges::max_element(rows, {}, &ResourceUsage::descriptors)->descriptors;
}

}  // namespace

MemoryTrend memory_trend(const std::vector<ResourceUsage>& rows) {
  KIMBERLITE_ASSERT(rows.size() >= kSoakRowsMin, "there are enough rows to fit a trend");
  const auto late = second_half(rows);
  const auto count = static_cast<double>(late.size());
  double mean_minute = 0;
  double mean_mib = 0;
  for (const ResourceUsage& row : late) {
    mean_minute += row.minute / count;
    mean_mib += row.resident_mib / count;
  }
  double products = 0;
  double squares = 0;
  for (const ResourceUsage& row : late) {
    products += (row.minute - mean_minute) * (row.resident_mib - mean_mib);
    squares += (row.minute - mean_minute) * (row.minute - mean_minute);
  }
  const double slope = products / squares;
  double residue = 0;
  for (const ResourceUsage& row : late) {
    const double off = row.resident_mib - mean_mib - slope * (row.minute - mean_minute);
    residue += off * off;
  }
  const double error = std::sqrt(residue / (count - 2) / squares);
  const double percent_a_day = kDayMinutes / mean_mib * 100;
  return {slope * percent_a_day, 2 * error * percent_a_day};
}

std::vector<std::string> find_resource_growth(const std::vector<ResourceUsage>& rows) {
  if (rows.size() < kSoakRowsMin || rows.back().minute < kCheckedMinutesMin) return {};
  std::vector<std::string> growing;
  const MemoryTrend trend = memory_trend(rows);
  if (trend.percent_a_day - trend.uncertainty > kMemoryPercentADayMax) growing.emplace_back("memory grows");
  const std::uint64_t early = most_descriptors(std::span(rows).first(rows.size() / 2));
  const std::uint64_t late = most_descriptors(second_half(rows));
  if (late > early + kDescriptorsGrowthMax)
    growing.push_back("descriptors grow: " + std::to_string(early) + " in the first half, " + std::to_string(late) +
                      " in the second");
  return growing;
}

}  // namespace kimberlite::bench

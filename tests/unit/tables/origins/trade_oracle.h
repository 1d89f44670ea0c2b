// Calculates flows by origin and holdings from a description of trade, with exact fractions. It shares no code with
// node/custody: it fills each parcel from its sources, where `shares` divides a weight among them. Not thread-safe.
#pragma once

#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace kimberlite::test {

/// A certificate, lot or note, as the input events state it. Weights are in centicarats.
struct OracleGoods {
  std::set<std::string> origins = {};  ///< As declared. May include "unknown".
  std::int64_t weight = 0;
  std::int64_t stocked = 0;  ///< The received weight, or all of a lot or note.
  std::int64_t written_off = 0;
  std::map<std::string, std::int64_t> sources = {};
  std::string exporter = {};  ///< Empty unless this is a certificate.
  std::string importer = {};
  std::string quarter = {};  ///< Empty until the goods are shipped.
  std::string area = {};
  std::string licence = {};
  bool is_allocated = false;
  bool is_returned = false;  ///< It still counts as an export, but its sources have their carats back.
};
/// The records by name, without those that were voided, expired or replaced.
using OracleTrade = std::map<std::string, OracleGoods>;

/// Returns the quarter of a date or time, such as "2007Q1".
std::string oracle_quarter(const std::string& time);
/// Returns the centicarats that other records draw from each record.
std::map<std::string, std::int64_t> oracle_draws(const OracleTrade& trade);

/// Each function compares a table in `file` with the calculation, and returns the rows that only one of them has.
using Differences = std::vector<std::string>;
Differences flow_differences(const OracleTrade& trade, const std::filesystem::path& file);
/// Compares the shares by origin of every certificate.
Differences share_differences(const OracleTrade& trade, const std::filesystem::path& file);
/// `condition` is "origin", "area" or "licence".
Differences holding_differences(const OracleTrade& trade, const std::filesystem::path& file,
                                const std::string& condition, const std::string& value);

}  // namespace kimberlite::test

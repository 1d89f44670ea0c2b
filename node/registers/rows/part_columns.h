// Reads the columns that hold one amount of a list's entry: the carats drawn from a source, and the weight and value
// under each HS code. Not thread-safe.
#pragma once

#include <array>
#include <boost/json.hpp>
#include <cstdint>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/rows/register_columns.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

class PartColumns {
 public:
  /// REQUIRES: `columns` outlives this object.
  explicit PartColumns(const RegisterColumns& columns);

  struct Goods {
    boost::json::array entries;  ///< the value of the field "hs"; empty if the row has no figures by HS code
    std::int64_t weight_centicarats{};
    std::int64_t value_cents{};
  };
  /// Returns the goods of a row that has a pair of columns for each HS code. Fails with BAD_AMOUNT if a cell is
  /// unreadable, or if a code has only one of its two figures.
  [[nodiscard]] Result<Goods> goods_of(const Row& row) const;

  /// Adds the carats drawn to the row's source in `fields`. Returns them in hundredths, or 0 if the cell is empty.
  /// Fails with BAD_AMOUNT unless the row names exactly one source, without a weight.
  Result<std::int64_t> add_drawn_weight(const Row& row, boost::json::object& fields) const;

  /// Prepares a row that adds a source to the certificate of the row `first`. Such a row either repeats the
  /// certificate's totals, which are then cleared, or has the source's own share. Fails with BAD_AMOUNT if that is
  /// unclear.
  Result<void> settle_further_source(const Row& first, Row& row) const;

 private:
  /// Returns 0 for an empty cell or a dash.
  [[nodiscard]] Result<std::int64_t> amount_in(const Row& row, std::size_t column) const;

  const RegisterColumns& columns_;
  std::size_t drawn_;
  std::vector<std::array<std::size_t, 2>> goods_;  ///< for each of kRoughCodes, its columns of carats and dollars
};

}  // namespace kimberlite::registers

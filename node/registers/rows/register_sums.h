// Compares the totals written in a register, for a page, a month or the whole file, with the sums of its rows. Not
// thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/reading.h"
#include "node/registers/rows/register_columns.h"

namespace kimberlite::registers {

class RegisterSums {
 public:
  /// REQUIRES: `columns` outlives this object.
  explicit RegisterSums(const RegisterColumns& columns);

  /// Adds a row to the running sums. `is_sent` is false for a cancelled row, which the office's totals may or may not
  /// include.
  void add(const Row& row, bool is_sent);
  /// Returns true if every amount in the row equals the sum of all rows above it, or of the rows since the last total.
  [[nodiscard]] bool is_sum(const Row& row) const;
  /// Treats the row as a total, and compares each of its amounts with the running sums.
  void compare(const Row& row, SheetReading& reading);

 private:
  struct Sum {
    std::int64_t sent{};
    std::int64_t written{};  ///< sum of all rows; unlike `sent`, it includes cancelled rows
  };
  struct Sums {
    std::size_t column{};
    Sum all;
    Sum since_last;
    bool readable = true;  ///< false once a cell fails to parse; the column is then not compared

    [[nodiscard]] bool include(std::int64_t amount) const {
      return amount == all.sent || amount == all.written || amount == since_last.sent || amount == since_last.written;
    }
  };

  const RegisterColumns& columns_;
  std::vector<Sums> sums_;
};

/// Asks about a total on `line` that differs from the sum of its rows, unless the user accepted it. `total` is the text
/// of its cell, and `key` is the key of its column.
void ask_about_total(std::uint64_t line, const std::string& key, const std::string& total, std::int64_t sum,
                     SheetReading& reading);

/// Counts the line, and adds the amounts and the first date of its event. Does nothing if it has no event.
void add_to_totals(const ImportLine& line, Totals& totals);

}  // namespace kimberlite::registers

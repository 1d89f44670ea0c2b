// Reads cell values from the columns of a sheet. It applies the user's answers and each column's notation, which is the
// decimal separator and date order inferred from its cells. Not thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/reading.h"
#include "node/registers/sheet/table.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

struct ReadColumn {
  std::string label;
  std::string key;  ///< the column's key in the map; empty if the column is ignored
  /// the field whose format the cells have; null if the column is ignored or holds no such field, as "actor" does
  const google::protobuf::FieldDescriptor* field{};
  bool is_detail{};  ///< the column only describes the certificate, and nothing is signed from it
};

/// Returns true for fields that can be summed: amounts and counts. `field` may be null.
bool can_sum(const google::protobuf::FieldDescriptor* field);

/// Returns true for fields whose empty cell takes no other value: weights, values, and counts of what has arrived.
bool is_measurement(const google::protobuf::FieldDescriptor* field);

/// Returns true for amounts, counts and lists, which a further row of a certificate adds to. `field` may be null.
bool holds_goods(const google::protobuf::FieldDescriptor* field);

/// Returns false if `field` is null.
bool is_date_field(const google::protobuf::FieldDescriptor* field);

class RegisterColumns {
 public:
  /// Infers each column's notation from all rows, and adds a question to `reading` for each ambiguity. REQUIRES:
  /// `reading` has its map, and both arguments outlive this object.
  RegisterColumns(const Table& table, SheetReading& reading);

  [[nodiscard]] std::size_t size() const { return columns_.size(); }
  [[nodiscard]] const ReadColumn& operator[](std::size_t column) const { return columns_[column]; }
  /// Returns true for a file that failed_rows() wrote. Its rows already have the values of the rows above them.
  [[nodiscard]] bool has_failed_rows() const { return has_failed_rows_; }
  /// Returns the index of the column with this key, or size() if there is none.
  [[nodiscard]] std::size_t find(std::string_view key) const;
  [[nodiscard]] bool has(std::string_view key) const { return find(key) < columns_.size(); }
  /// Returns true if the column has this key, also in an event sheet.
  [[nodiscard]] bool holds(std::size_t column, std::string_view key) const {
    return reading_.key_of_column(columns_[column].label) == key;
  }
  /// Returns the index of the column of certificate numbers, or size() if there is none.
  [[nodiscard]] std::size_t number() const { return number_; }
  /// Returns the notation of each field of a register, including the fields inside its lists.
  [[nodiscard]] const Notations& notations() const { return notations_; }

  /// Returns the meaning of a cell as text that reads the same in any file. It translates the office's own codes,
  /// rounds amounts, and resolves ambiguous amounts and dates. A cell that cannot be resolved is returned as it is.
  /// Returns "" if there is no such column.
  [[nodiscard]] std::string value(const Row& row, std::size_t column) const;
  /// Returns the value() of the column with this key.
  [[nodiscard]] std::string value(const Row& row, std::string_view key) const { return value(row, find(key)); }
  /// Like value(), but fills an empty cell from the row above if the user chose that. Call it for the rows in file
  /// order.
  std::string value_or_above(const Row& row, std::size_t column);
  /// Returns why the result of value_or_above() is not what the row's own cell says, or nullopt if it is.
  [[nodiscard]] std::optional<ValueMark> mark_of(const Row& row, std::size_t column) const;

  /// Parses the result of value(). Amounts are in hundredths. Fails with BAD_AMOUNT, also for an empty cell. REQUIRES:
  /// can_sum() is true for the column's field.
  [[nodiscard]] Result<std::int64_t> amount(const Row& row, std::size_t column) const;

  /// Asks whether the empty cells of a column repeat the value above them, unless that is known.
  void ask_about_empty_cells(std::size_t column, bool blocking);

 private:
  /// Properties of one column that affect how its cells are read.
  struct ColumnTraits {
    Notation notation;
    char short_date_order{};     ///< one of kDateOrders, or 0 if it is unknown
    bool swaps_day_and_month{};  ///< the spreadsheet swapped day and month in the cells that it stores as dates
    bool repeats_above{};        ///< an empty cell repeats the value above it
    bool names_companies{};      ///< CompanyCells translates the cells, because it also needs the names
    std::string above;
  };
  void learn_notation(std::size_t column);
  void ask_about_swapped_dates(std::size_t column);
  void ask_about_short_dates(std::size_t column);
  void ask_about_rounding(std::size_t column);
  [[nodiscard]] std::string resolved_amount(std::string cell, std::size_t column) const;
  [[nodiscard]] std::string resolved_date(std::string cell, std::size_t column) const;

  const Table& table_;
  SheetReading& reading_;
  std::vector<ReadColumn> columns_;
  std::vector<ColumnTraits> traits_;  ///< one entry per column
  std::size_t number_{};
  bool has_failed_rows_;
  Notations notations_;
};

}  // namespace kimberlite::registers

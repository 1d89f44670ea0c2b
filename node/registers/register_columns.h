// Reads cell values from the columns of a register. It applies the user's answers and each column's notation, which is
// the decimal separator and date order inferred from its cells. Not thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <cstddef>
#include <string>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/question.h"
#include "node/registers/register_map.h"
#include "node/registers/register_sums.h"
#include "node/registers/table.h"
#include "proto/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

struct ReadColumn {
  std::string label;
  std::string key;  ///< JSON key of the field; empty if the column is ignored
  /// null if the column is ignored or is not an event field, such as "actor"
  const google::protobuf::FieldDescriptor* field{};
};

class RegisterColumns {
 public:
  /// Infers each column's notation (decimal separator and date order) from all rows, and appends a question for each
  /// ambiguity. REQUIRES: `map` outlives this object.
  RegisterColumns(const Table& table, const RegisterMap& map, const EventKind& event, std::vector<Question>& questions);

  [[nodiscard]] const std::vector<ReadColumn>& all() const { return columns_; }
  /// Returns the index of the column of certificate numbers, or all().size() if there is none.
  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] const Notations& notations() const { return notations_; }
  [[nodiscard]] std::vector<RegisterSums::Column> summable_columns() const;

  /// Returns the text of a cell with the user's answers applied. It translates the office's own codes, corrects dates
  /// with swapped day and month, and fills empty cells from the row above where requested. Call it for the rows in file
  /// order.
  std::string cell_value(const Row& row, std::size_t column);

 private:
  /// Properties of one column that affect how its cells are read.
  struct ColumnTraits {
    bool has_days{};             ///< some cells are stored as workbook dates rather than text
    bool swaps_day_and_month{};  ///< the spreadsheet swapped day and month in the cells that it stores as dates
    bool repeats_above{};        ///< an empty cell repeats the value above it
    std::string above;
  };
  FileNotationLearner learn(const Table& table, const EventKind& event);
  void ask_about_swapped_dates(std::size_t column, std::vector<Question>& questions);
  void ask_about_notation(std::size_t column, const std::string& example, std::vector<Question>& questions) const;

  const RegisterMap& map_;
  std::vector<ReadColumn> columns_;
  std::vector<ColumnTraits> traits_;  ///< one entry per column
  std::size_t number_{};
  Notations notations_;
};

}  // namespace kimberlite::registers

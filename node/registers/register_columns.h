// Reads cell values from the columns of a register, using each column's inferred notation and the user's answers. Not
// thread-safe.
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
  std::string key;                                   ///< JSON key of the field; empty if the column is ignored
  const google::protobuf::FieldDescriptor* field{};  ///< null for line metadata and for ignored columns
};

class RegisterColumns {
 public:
  /// Infers each column's notation from all rows, and appends a question for each ambiguity. REQUIRES: `map` outlives
  /// this object.
  RegisterColumns(const Table& table, const RegisterMap& map, const EventKind& event, std::vector<Question>& questions);

  [[nodiscard]] const std::vector<ReadColumn>& all() const { return columns_; }
  /// Returns the index of the column of certificate numbers, or all().size() if there is none.
  [[nodiscard]] std::size_t number() const { return number_; }
  [[nodiscard]] const Notations& notations() const { return notations_; }
  [[nodiscard]] std::vector<RegisterSums::Column> summable_columns() const;

  /// Returns the text of a cell after applying the map: the office's own codes, swapped dates and the meaning of empty
  /// cells. Call it for the rows in file order.
  std::string cell_value(const Row& row, std::size_t column);

 private:
  /// Properties of one column that affect how its cells are read.
  struct ColumnTraits {
    bool has_days{};             ///< some cells are stored as workbook dates rather than text
    bool swaps_day_and_month{};  ///< the spreadsheet swapped day and month in those dates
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

// Compares the totals written in a register, for a page, a month or the whole file, with the sums of its rows. Not
// thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/question.h"
#include "node/registers/register_map.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {

class RegisterSums {
 public:
  struct Column {
    std::size_t place{};
    const google::protobuf::FieldDescriptor* field{};
  };
  /// Returns true for fields that can be summed: amounts and counts.
  static bool can_sum(const google::protobuf::FieldDescriptor& field);

  /// `accepted` holds the written totals that the user allows to differ from the sum of the rows. REQUIRES: `accepted`
  /// and `notations` outlive this object.
  RegisterSums(std::vector<Column> columns, const Notations& notations, const RegisterMap::Answers& accepted);

  /// Adds a row to the running sums. `is_sent` is false for a cancelled row, which the office's totals may or may not
  /// include.
  void add(const Row& row, bool is_sent);
  /// Returns true if every amount in the row equals the sum of all rows above it, or of the rows since the last total.
  [[nodiscard]] bool is_sum(const Row& row) const;
  /// Treats the row as a total, and appends a question for each amount that differs from the running sums.
  void compare(const Row& row, std::vector<Question>& questions);
  /// Returns how many of the totals passed to compare() equalled the sum of their rows.
  [[nodiscard]] std::uint64_t matching_totals() const { return matching_totals_; }

 private:
  struct Sum {
    std::int64_t sent{};
    std::int64_t written{};  ///< sum of all rows; unlike `sent`, it includes cancelled rows
  };
  struct Sums {
    Sum all;
    Sum since_last;
    bool readable = true;  ///< false once a cell fails to parse; the column is then not compared
  };
  [[nodiscard]] std::optional<std::int64_t> amount(const Row& row, const Column& column) const;
  [[nodiscard]] static bool is_one_of(std::int64_t amount, const Sums& sums);

  std::vector<Column> columns_;
  std::vector<Sums> sums_;  ///< one entry per column
  const Notations& notations_;
  const RegisterMap::Answers& accepted_;
  std::uint64_t matching_totals_{};
};

}  // namespace kimberlite::registers

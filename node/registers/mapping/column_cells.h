// Tests which event fields the cells of a column could hold. Not thread-safe.
#pragma once

#include <google/protobuf/descriptor.h>

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "node/registers/grid.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

class ColumnCells {
 public:
  /// `column` counts from 0. REQUIRES: `rows` and `participants` outlive this object.
  ColumnCells(const std::vector<Row>& rows, std::size_t column, const ParticipantNames& participants);

  /// Returns the first cell that is not empty, or an empty string.
  [[nodiscard]] std::string example() const { return sample_.empty() ? "" : sample_.front(); }
  /// Returns true if at least half of the sampled cells parse as this field, or if the column is empty.
  [[nodiscard]] bool may_be(const google::protobuf::FieldDescriptor& field) const;
  /// Returns true if the format of the cells alone shows that they hold this kind of field, such as HS codes or amounts
  /// with a unit. The heading is not used.
  [[nodiscard]] bool clearly_match(const google::protobuf::FieldDescriptor& field) const;
  /// Returns true if both columns have the same text in every row.
  [[nodiscard]] bool equal(const ColumnCells& other) const;
  /// Returns the first certificate number in the sampled cells, or an empty string.
  [[nodiscard]] std::string certificate() const;
  /// Returns the distinct participant codes that the cells begin with, such as "BW" for "BW-TRADER-01". Returns an
  /// empty list if a sampled cell has another format.
  [[nodiscard]] std::set<std::string> prefixes() const;

 private:
  [[nodiscard]] std::size_t readable(const google::protobuf::FieldDescriptor& field) const;

  const std::vector<Row>& rows_;
  std::size_t column_;
  const ParticipantNames& participants_;
  std::vector<std::string> sample_;
  /// The results of readable(), by field.
  mutable std::map<const google::protobuf::FieldDescriptor*, std::size_t> readable_;
};

}  // namespace kimberlite::registers

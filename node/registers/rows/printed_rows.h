// Reads what a row states about an existing certificate, and builds the cert.record of a row in a register of imports.
// Only the ledger knows whether the exporter is connected, so every row gets one (ImportLine::printed), and its errors
// count only if the certificate must be recorded. Not thread-safe.
#pragma once

#include <memory>

#include "kimberlite/v1/state.pb.h"
#include "node/registers/import_line.h"
#include "node/registers/mapping/register_map.h"
#include "proto/text/countries.h"
#include "proto/text/notations.h"

namespace kimberlite::registers {

class PrintedRows {
 public:
  /// REQUIRES: `map` outlives this object.
  explicit PrintedRows(const RegisterMap& map);

  /// Returns the line that all rows share if the register lacks a necessary column, or null. Its fault names them.
  [[nodiscard]] const std::shared_ptr<PrintedLine>& missing_columns() const { return missing_columns_; }
  /// Copies the fields that the record shares with the receipt, such as the number. A received figure is also the
  /// printed one, unless the register has a column for that. REQUIRES: neither line is parsed yet.
  void share_fields(const ImportLine& receipt, ImportLine& printed) const;
  /// Copies the marks of the fields that share_fields() copies.
  void share_marks(const ValueMarks& receipt, ValueMarks& printed) const;
  /// Rejects the line if its rows leave a necessary cell empty. Call it after all rows of a certificate are joined.
  void check_filled(ImportLine& printed) const;

 private:
  const RegisterMap& map_;
  std::shared_ptr<PrintedLine> missing_columns_;
};

/// Parses the values of a row's printed keys for ImportLine::stated. They are in `fields`, under the JSON names of
/// their fields. Fails with the error of an unreadable value, or with BAD_AMOUNT for a figure of 0, which no
/// certificate has.
Result<v1::CertificateRecord> parse_stated(boost::json::object fields, const Notations& notations,
                                           const ParticipantNames& participants);

}  // namespace kimberlite::registers

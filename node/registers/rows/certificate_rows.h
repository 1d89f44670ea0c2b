// Converts the cells of one certificate's rows to an import line. Not thread-safe.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/rows/company_cells.h"
#include "node/registers/rows/part_columns.h"
#include "node/registers/rows/printed_rows.h"
#include "node/registers/rows/register_columns.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

class CertificateRows {
 public:
  /// REQUIRES: `reading` has the map of a register, and all arguments outlive this object.
  CertificateRows(RegisterColumns& columns, CompanyCells& companies, const ParticipantNames& participants,
                  SheetReading& reading);

  /// The rows of a certificate that have been read so far.
  struct Draft {
    ImportLine line;
    ImportLine printed;   ///< the values of the printed keys, which become a cert.record if can_record()
    ImportLine shipment;  ///< the values of the shipment keys
    ValueMarks marks;
    ValueMarks printed_marks;
    CompanyDetails foreign_party;
    v1::CertificateRecord stated;
    Row first_row;
  };

  /// Reads a certificate's first row. Call begin() and join() for the rows in file order.
  Draft begin(Row row);
  /// Clears the totals that a further row only repeats.
  void settle_repeats(Draft& draft, Row& row) const;
  /// Adds a further row of the certificate. REQUIRES: settle_repeats() was called for it.
  void join(Draft& draft, Row row);
  /// Returns the line, with an error if its rows leave a measurement empty. If a cert.issue has a date of shipment,
  /// adds its cert.ship to `shipments`, by line number.
  ImportLine finish(Draft& draft, std::map<std::uint64_t, ImportLine>& shipments);

  /// Returns true if the register has all the columns that recording a printed certificate needs.
  [[nodiscard]] bool can_record() const { return printed_rows_ && !printed_rows_->missing_columns(); }

 private:
  /// A key of the map, with the columns and the default that supply it.
  struct Input {
    ReadColumn column;
    std::string name;  ///< the JSON name of its field
    std::vector<std::size_t> places;
    std::string default_text;
    bool is_printed{};
    bool lists_origins{};
  };

  Input& input_of(const std::string& key);
  Draft read(Row& row, const Draft* first);
  std::string text_of(const Input& input, const Row& row, Draft& draft, bool continues);
  std::optional<Error> read_value(const Input& input, std::string cell, Draft& draft);
  std::optional<Error> code_fault(const ReadColumn& column, const std::string& cell);
  void read_company(CompanyCell& cell, const std::string& destination, Draft& draft);
  Result<void> read_parts(const Row& row, Draft& draft, const v1::CertificateIssue& above);
  void read_printed(Draft& draft);
  void read_shipment(Draft& draft);
  void read_event(ImportLine& line);

  RegisterColumns& columns_;
  CompanyCells& companies_;
  const ParticipantNames& participants_;
  SheetReading& reading_;
  const EventKind& event_ = *event_kind_named(reading_.map.event);
  PartColumns parts_{columns_};
  std::optional<PrintedRows> printed_rows_;  ///< set if the rules can record the rows' printed certificates
  std::vector<Input> inputs_;
  FilledFieldSets field_sets_;
};

}  // namespace kimberlite::registers

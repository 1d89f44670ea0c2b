// Separates the pseudonyms in a sheet's trader columns from company names, so that no name reaches the ledger. Not
// thread-safe.
#pragma once

#include <boost/json.hpp>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/registers/import_line.h"
#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "node/registers/value_marks.h"
#include "proto/base/error.h"
#include "proto/messages/schema.h"

namespace kimberlite::registers {

/// What a row says about its exporting or its importing company.
struct CompanyCell {
  std::string key;         ///< "exporter_trader", "importer_trader", or "trader" in a write-off
  std::string text;        ///< the cell with that key: a pseudonym, a name or nothing
  CompanyDetails details;  ///< the cells with company keys
  /// True if the trader is not signed, but only compared. A name that cannot be looked up is then not asked about.
  bool is_optional{};
};

class CompanyCells {
 public:
  /// Both arguments must outlive this object.
  CompanyCells(const ReadingOptions& options, SheetReading& reading) : options_(options), reading_(reading) {}

  /// Reads a company in a row of `event`, and writes its pseudonym, if it has one, to `fields` and `marks`.
  /// `destination` is the text that names the row's importing country. Names are compared without case, accents and
  /// punctuation. The details of an own company move to SheetReading::companies, so that `cell` keeps only those of a
  /// foreign one. Returns an error, and adds a question, if the pseudonym is needed and not known.
  std::optional<Error> resolve(const EventKind& event, CompanyCell& cell, const std::string& destination,
                               boost::json::object& fields, ValueMarks& marks);

  /// Returns an error if a reason in a row's `fields` names a company of the office or of that row. Call it once for
  /// each row, after resolve().
  std::optional<Error> name_in_causes(const boost::json::object& fields);

  /// Returns the office's companies, which are loaded on the first call.
  const CompanyNames& companies();

 private:
  bool is_pseudonym(const std::string& code);
  bool has_no_traders(const std::string& country);
  std::optional<std::string> answer_about(const std::string& text);
  Result<std::string> resolve_name(const CompanyCell& cell, const std::string& name, bool is_own);

  const ReadingOptions& options_;
  SheetReading& reading_;
  std::optional<CompanyNames> companies_;
  std::map<std::string, std::vector<std::string>> pseudonyms_;  ///< by the search key of the company's name
  std::vector<std::string> names_of_row_;
  RegisterMap::Answers refused_answers_;
  // These cache the results of searches. Each has at most one entry for each cell.
  std::map<std::string, bool> registered_;
  std::map<std::string, bool> unconnected_;
  std::map<std::string, bool> causes_with_names_;
};

}  // namespace kimberlite::registers

// Replaces company names in a register's trader columns with pseudonyms, so that no name reaches the ledger. Not
// thread-safe.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/reading.h"
#include "node/registers/reading_options.h"
#include "proto/base/error.h"

namespace kimberlite::registers {

/// Returns true if a column with this key names a trader.
bool is_trader_key(std::string_view key);

class CompanyCells {
 public:
  /// Both arguments must outlive this object.
  CompanyCells(const CompanyNames& companies, SheetReading& reading);

  /// Returns the pseudonym that a cell of `event` stands for. Names are compared without case, accents and punctuation.
  /// Returns the cell unchanged if `key` names no trader, or if the office has no companies. Fails with UNKNOWN_TRADER,
  /// and adds a question, if several companies have the name or if the cell may be a name that none has.
  Result<std::string> resolve(std::string_view event, const std::string& key, const std::string& cell);

 private:
  [[nodiscard]] bool is_answer(const std::string& cell) const;
  std::unexpected<Error> ask(const std::string& key, const std::string& cell, std::string_view why,
                             const std::string& problem, std::vector<std::string> choices = {});

  const CompanyNames& companies_;
  SheetReading& reading_;
  std::map<std::string, std::vector<std::string>> pseudonyms_;  ///< by the search key of the company's name
};

}  // namespace kimberlite::registers

// Connects an import to the office's own records: it looks up the traders that a register names, and stores the
// register's names and addresses, which never reach the ledger. Not thread-safe.
#pragma once

#include <boost/json/fwd.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <ostream>
#include <string>
#include <vector>

#include "cli/import/import_options.h"
#include "cli/terminal/context.h"
#include "node/prepare/warnings/warnings.h"
#include "node/registers/import_file.h"

namespace kimberlite::cli {

/// Lets the reader of a sheet look up registered traders, unconnected participants and the companies of
/// `reading.party`. If no node supplies them, the reader asks the user instead.
void add_office_lookups(const GlobalOptions& options, registers::ReadingOptions& reading);

/// Returns a warning for each line that issues a certificate to a trader whom the office last knew under another name.
/// A party whose node does not respond gets none.
std::map<std::uint64_t, prepare::EventWarning> compare_consignees(const GlobalOptions& options,
                                                                  const registers::ImportFile& file,
                                                                  const ImportOptions& import);

/// What became of a register's names. Each count is a number of certificates and traders.
struct NamesReport {
  struct Problem {
    std::string subject;  ///< a certificate or a trader; a participant if its node stored nothing more
    std::string message;
  };
  std::uint64_t stored{};
  std::uint64_t unchanged{};
  std::uint64_t differing{};  ///< the office has another name or address, and keeps it
  std::uint64_t failed{};
  std::vector<Problem> problems;

  [[nodiscard]] bool has_failures() const { return failed > 0; }
  [[nodiscard]] bool empty() const { return stored + unchanged + differing + failed == 0; }
  /// These do nothing if the report is empty. add_to() sets the key "names".
  void print(std::ostream& out) const;
  void add_to(boost::json::object& report) const;
};

class ImportedNames {
 public:
  /// Notes a line whose certificate is on the ledger, whether or not this run put it there. `party` signs the line.
  void add(const registers::ImportLine& line, const std::string& party);
  /// Fills in the names of the noted lines, and the file's companies, at each party's own node. It can be repeated.
  [[nodiscard]] NamesReport store(const GlobalOptions& options, const registers::ImportFile& file) const;

 private:
  struct ForeignParty {
    std::string number;
    std::shared_ptr<const registers::CompanyDetails> details;
  };
  std::map<std::string, std::vector<ForeignParty>> by_party_;
};

}  // namespace kimberlite::cli

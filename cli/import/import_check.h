// The result of `kimberlite import --check`, from a dry run or from offline checks. Thread-safe: plain values.
#pragma once

#include <boost/json.hpp>
#include <ostream>
#include <set>
#include <string>

#include "cli/import/import_file.h"
#include "cli/import/import_options.h"
#include "cli/import/import_report.h"
#include "cli/signing/signers.h"

namespace kimberlite::cli {

/// Gives the failed lines of a dry run the reasons and messages that --check shows.
ImportReport as_check(ImportReport report);
boost::json::object check_to_json(const ImportReport& check);
/// Prints everything but the review.
void print_check(const ImportReport& check, std::ostream& out);

/// Checks each line's format without contacting a node. If `signers` is not null, also checks that the signing key
/// exists. `paper_prefixes` are those of the participants that are known not to be connected.
ImportReport check_lines_offline(const ImportFile& file, const ImportOptions& options, Signers* signers,
                                 std::set<std::string> paper_prefixes = {});

}  // namespace kimberlite::cli

// Compares the tables with the model of carats, the assessment and the rules, at one moment of a history. The functions
// throw if a query fails. Not thread-safe.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/concern.h"
#include "node/tables/sqlite.h"
#include "tests/unit/oracle/carat_model.h"
#include "tests/unit/oracle/report.h"
#include "tests/world/ledger.h"

namespace kimberlite::oracle {

struct AssessedCertificate {
  v1::CertificateRecord record;
  facts::Concerns concerns;
  bool is_changed{};  ///< False skips the slow comparisons, because the last ones still hold.
};

/// Returns the rows of a query, with spaces between the cells.
std::vector<std::string> rows_of(tables::Database& database, const std::string& query);

void compare_carats(tables::Database& database, const CaratModel& model, Report& report);

/// Checks that indicators and tasks list exactly those of `certificates` that have the matching concern. Also checks
/// that a party has a task about one of them exactly if the rules accept its event.
void compare_certificates(tables::Database& database, const test::World& world,
                          const std::vector<AssessedCertificate>& certificates, Report& report);

/// Returns the names of the comparisons that compare_certificates() makes.
std::set<std::string> certificate_comparisons();

}  // namespace kimberlite::oracle

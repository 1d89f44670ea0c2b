// Brings the company names of the office's private records into searches, downloads and uploaded registers. Only the
// participant's officers get all names. A trader gets its own, and other readers get none. Thread-safe if the backend
// is, but one CompanyColumns must be used by one thread at a time.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "node/api/http/http_backend.h"
#include "node/office/session.h"
#include "node/tables/query_result.h"
#include "node/tables/search.h"

namespace kimberlite::api {

/// Company names by pseudonym.
using NamesOfCompanies = std::map<std::string, std::string, std::less<>>;

/// Opens the office's records for a response that only adds them to the ledger's data. If the file is locked, it waits
/// briefly and fails with STORE_IO. Later calls then fail without waiting, until the lock is gone. Also fails like
/// office::Store.
Result<office::Store> open_office_unless_locked(const HttpBackend& backend);

/// Returns the companies and foreign parties that the query's search text matches, among those that the reader may see.
/// Fails like office::Store.
Result<tables::NameMatches> match_company_names(const HttpBackend& backend, const access::Reader& reader,
                                                const tables::Query& query);

/// Returns all company names to an officer, and none to other readers. Fails like office::Store.
Result<NamesOfCompanies> company_names_for(const HttpBackend& backend, const access::Reader& reader);

/// Appends a column with the company's name for each column that names a trader, such as `exporter_company` for
/// `exporter_trader`. A certificate's row has the names that are fixed on it, including the foreign party's.
class CompanyColumns {
 public:
  /// Returns nullopt unless the reader is an officer, the query's format is for people, and the office has recorded a
  /// name. Fails like office::Store.
  static Result<std::optional<CompanyColumns>> open(const HttpBackend& backend, const access::Reader& reader,
                                                    const tables::Query& query);

  /// Adds the columns to one page or chunk of the query's result. Fails like office::Store.
  Result<void> add_to(tables::QueryResult& result);

 private:
  CompanyColumns(office::Store store, const HttpBackend& backend, tables::Query query)
      : store_(std::move(store)),
        snapshot_(backend.snapshot),
        participant_(backend.participant),
        query_(std::move(query)) {}
  Result<std::string> own_name(const office::Session& session, const std::string& number,
                               const std::string& trader) const;
  [[nodiscard]] std::string cell_or_condition(const tables::QueryResult& result, std::size_t row,
                                              std::string_view column) const;

  office::Store store_;
  decltype(HttpBackend::snapshot) snapshot_;
  NamesOfCompanies names_;
  /// These two spare most rows of a long download from reading their certificate.
  std::set<std::string> traders_with_other_names_;
  bool has_foreign_parties_ = false;
  std::string participant_;
  tables::Query query_;
};

}  // namespace kimberlite::api

// Asks a node for the concerns of the certificates and lots in a list, and adds them to the list's rows. Not
// thread-safe.
#pragma once

#include <boost/json.hpp>
#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/terminal/context.h"
#include "node/facts/concerns/concern.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/tables/query_result.h"

namespace kimberlite::cli {

/// The most ids in one request. It is the limit of /v1/concerns.
inline constexpr std::size_t kListedConcernsBatchMax = 200;

/// Reads a level in a node's response. A level of a newer release counts as a stop, so that it is never overlooked.
facts::ConcernLevel concern_level_named(std::string_view name);

/// Returns a node's response to /v1/concerns for at most kListedConcernsBatchMax ids. Fails with MALFORMED, or as
/// download_from_nodes() does.
Result<boost::json::object> fetch_concerns(const Context& context, std::span<const std::string> ids);

/// Adds the concerns that a node finds in records that the reader may not read, and updates the verdict. It asks only
/// if some facts are hidden. Without a usable response, hidden sources count as not checked.
void add_concerns_of_hidden_records(const Context& context, const v1::CertificateRecord& certificate,
                                    facts::CertificateAssessment& assessment);

class ListedConcerns {
 public:
  explicit ListedConcerns(const Context& context) : context_(context) {}

  /// Fetches the concerns of these ids, apart from empty ones, and forgets all others. If that fails, it prints a
  /// warning and makes no further request, because the list is useful without them.
  void fetch(const std::vector<std::string>& ids);
  /// Sets the keys "concerns" and "unchecked" of `row`, if the id was assessed.
  void add_to_json(const std::string& id, boost::json::object& row) const;
  /// Returns the worst concerns by their titles, such as "STOP: Duplicate reported", or "" if there are none.
  [[nodiscard]] std::string summary(const std::string& id) const;
  /// Returns true if the id was assessed, and a concern stops its goods.
  [[nodiscard]] bool has_stop(const std::string& id) const;

 private:
  const Context& context_;
  std::map<std::string, boost::json::object> records_;
  bool has_failed_ = false;
};

/// Collects the records of `list`, and adds their concerns, for which it asks a node in batches. It prints JSON lines
/// as it goes, and keeps the rows of text for the caller.
class ListedRecords {
 public:
  explicit ListedRecords(const Context& context) : context_(context), concerns_(context) {}

  /// `id` is empty unless the record is a certificate or a lot. Only `line` or `cells` is used, depending on --json.
  void add(std::string id, boost::json::object line, std::vector<std::string> cells);
  void flush();

  std::vector<std::vector<std::string>> rows;  ///< The cells that were added, and a last one for the concerns.

 private:
  const Context& context_;
  ListedConcerns concerns_;
  std::vector<std::string> ids_;
  std::vector<std::pair<boost::json::object, std::vector<std::string>>> waiting_;
};

/// Returns for each row the id of the certificate or lot that it is about, or "". All are empty unless `table` lists
/// tasks, stock or certificates for an officer.
std::vector<std::string> assessed_ids_of(const std::string& table, const tables::QueryResult& result);

}  // namespace kimberlite::cli

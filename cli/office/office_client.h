// Reads and writes a government's office records. They name companies, so a request goes only to that government's own
// node, and never fails over. The functions are thread-safe, but an OfficeClient is not.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "cli/home/home.h"
#include "cli/nodes/http_get.h"
#include "cli/terminal/context.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// Returns the index of the only node that can be the party's: the one that has its name, or else the default node
/// unless that has another participant's name. REQUIRES: the default node is the first of `nodes`.
std::optional<std::size_t> possible_own_node(std::span<const NodeAddress> nodes, const std::string& party);

class OfficeClient {
 public:
  /// Fails with BAD_CONFIGURATION if the party's own node is not configured, with UNAVAILABLE if it does not respond,
  /// or like load_officers_access_key().
  static Result<OfficeClient> connect(const GlobalOptions& options, const std::string& party);

  /// Returns the names of the office's companies by pseudonym. Fails like HttpGet::get().
  Result<std::map<std::string, std::string>> company_names();
  /// Posts to a resource under /v1/office/, such as "companies". Fails like HttpGet::get().
  Result<boost::json::object> post(const std::string& resource, const boost::json::object& body);

 private:
  explicit OfficeClient(std::unique_ptr<HttpGet> http) : http_(std::move(http)) {}

  std::unique_ptr<HttpGet> http_;
};

}  // namespace kimberlite::cli

// Fetches and hashes the files of the documents that an audited ledger lists. It reads from one node only, because a
// failover would hide that node's missing and damaged files. Thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <ostream>
#include <span>
#include <string>
#include <vector>

#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/documents.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The result of the audit. Each list has the ids of documents.
struct DocumentAudit {
  std::string node;  ///< the HTTP address of the audited node
  std::uint64_t verified{};
  std::uint64_t verified_bytes{};
  std::uint64_t withdrawn{};            ///< withdrawn documents, which are not fetched
  std::vector<std::string> missing;     ///< the node lacks the file
  std::vector<std::string> damaged;     ///< the node's file differs from the record
  std::vector<std::string> refused;     ///< the node's operator refuses to keep the file
  std::vector<std::string> unreadable;  ///< the auditor's key may not read the file

  [[nodiscard]] boost::json::object to_json() const;
  void print(std::ostream& out) const;
  /// Returns kVerificationFailed if a file is damaged, kPartlyDone if one is missing or refused, and otherwise kOk.
  [[nodiscard]] ExitCode exit_code() const;
};

/// Reads with the access key of `node`. Fails if the node does not respond or refuses the key.
Result<DocumentAudit> audit_documents(const Context& context, const NodeAddress& node,
                                      std::span<const v1::DocumentRecord> records);

}  // namespace kimberlite::cli

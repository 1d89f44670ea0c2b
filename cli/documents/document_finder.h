// Finds documents and the events that cite them. It uses only the nodes' HTTP ports, which visitors without a key can
// reach. The nodes' tables only suggest documents: every returned document record comes from a proof that was verified
// against the genesis document. Not thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cli/documents/document_file.h"
#include "cli/home/home.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/documents.pb.h"
#include "proto/base/error.h"
#include "proto/crypto/digest.h"
#include "proto/messages/document.h"

namespace kimberlite::cli {

/// The maximum number of documents whose proofs one search fetches.
inline constexpr std::size_t kFoundDocumentsMax = 100;

/// Returns the rows of the table `citations` whose `column` has `value`, as JSON objects without the NULL cells. Fails
/// as query_tables() does.
Result<std::vector<boost::json::object>> query_citations(const Context& context, const std::string& column,
                                                         const std::string& value);

struct FoundDocuments {
  /// The documents of one file, the best first. Never empty.
  std::vector<v1::DocumentRecord> records;
  /// False if only a node's table connects the file with the ledger record that the user named.
  bool is_link_proven = true;
};

class DocumentFinder {
 public:
  /// Reads with the key that --read-as names, or else with the home folder's default key, or without a key. Fails with
  /// the errors of load_client_config(), load_home_genesis() and http_nodes(). REQUIRES: `context` outlives the result.
  static Result<DocumentFinder> create(const Context& context);
  /// REQUIRES: `context` outlives this object, and each node has an HTTP address, the genesis document and the reader's
  /// access key.
  DocumentFinder(const Context& context, std::vector<NodeAddress> nodes)
      : context_(context), nodes_(std::move(nodes)) {}

  /// Returns the documents for a document's id, a digest, or the key of a ledger record that cites one file. Fails with
  /// NOT_FOUND if the reader may see none, with BAD_REQUEST if the text has none of these forms or the record cites
  /// several files, or with the errors of the nodes.
  [[nodiscard]] Result<FoundDocuments> find(const std::string& text) const;
  /// Returns the documents with this digest that the reader may see. Reports of published reviews come first, and
  /// withdrawn documents last. Fails with the errors of the nodes.
  [[nodiscard]] Result<std::vector<v1::DocumentRecord>> with_digest(const Digest& digest) const;
  /// Returns the first of `records` whose file some node serves, with a verified copy. Fails as download_document()
  /// does for the first record. REQUIRES: `records` is not empty.
  [[nodiscard]] Result<std::pair<v1::DocumentRecord, DocumentFile>> download(
      const std::vector<v1::DocumentRecord>& records) const;
  /// Returns the number of copies that the first responding node reports, or nullopt if no node reports it.
  [[nodiscard]] std::optional<std::uint32_t> copies_of(const v1::DocumentRecord& record) const;

 private:
  /// Returns the proven record, or nullopt if it does not exist or the reader may not see it.
  [[nodiscard]] Result<std::optional<std::string>> proven_value(const std::string& key) const;
  [[nodiscard]] Result<std::optional<v1::DocumentRecord>> proven_document(const DocumentId& id) const;
  [[nodiscard]] Result<std::vector<v1::DocumentRecord>> listed(const std::string& column,
                                                               const std::string& value) const;
  [[nodiscard]] Result<FoundDocuments> report_of_review(const std::string& key) const;
  [[nodiscard]] Result<FoundDocuments> cited_by(const std::string& key) const;
  [[nodiscard]] std::unexpected<Error> not_found(const std::string& text, const std::string& problem) const;

  const Context& context_;
  std::vector<NodeAddress> nodes_;
};

}  // namespace kimberlite::cli

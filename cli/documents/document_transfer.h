// Uploads and downloads the files of documents, over the nodes' HTTP ports. Memory use does not depend on a file's
// size. The functions are thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "cli/documents/document_file.h"
#include "cli/home/home.h"
#include "cli/nodes/http_get.h"
#include "cli/terminal/context.h"
#include "kimberlite/v1/documents.pb.h"
#include "proto/base/error.h"
#include "proto/messages/document.h"

namespace kimberlite::cli {

/// Returns the id of a record that the ledger has stored.
DocumentId document_id_of(const v1::DocumentRecord& record);

/// Returns the nodes that have an HTTP address, with the default node first. Fails with BAD_REQUEST if there is none.
Result<std::vector<NodeAddress>> http_nodes(const ClientConfig& config);

/// Uploads the file to the first node that can take it, and returns that node. Each node's access key must belong to
/// `id.party`. Fails with a node's refusal of the file, or with the first node's error if no node can take it.
Result<NodeAddress> upload_document(const Context& context, std::span<const NodeAddress> nodes, const DocumentId& id,
                                    const DocumentFile& file);

/// What one node reports about a document's file.
struct DocumentCopies {
  bool is_on_node{};      ///< whether the node serves the file
  std::uint32_t count{};  ///< the nodes that are known to have the file
};

/// Reads documents from one node, and reuses its connections. Not thread-safe.
class DocumentReader {
 public:
  DocumentReader(const Context& context, const NodeAddress& node);

  /// Fails with UNAVAILABLE if the node does not respond, with NOT_FOUND if it does not show the document to its access
  /// key, or with the key's error.
  Result<DocumentCopies> copies(const DocumentId& id);
  /// Passes the node's copy of the file to `use` in pieces, and verifies it at the end. Fails with WRONG_DIGEST if the
  /// copy differs from the record, with the node's refusal, or with UNAVAILABLE.
  Result<void> read(const v1::DocumentRecord& record, const std::function<void(std::string_view piece)>& use);
  /// Announces a later call of copies(), so that many requests can be in flight.
  void prefetch_copies(const DocumentId& id);
  /// Announces a later call of read(). Only small files are prefetched, because they are held in memory.
  void prefetch(const v1::DocumentRecord& record);

 private:
  HttpGet& client_for(const v1::DocumentRecord& record);

  std::string address_;
  HttpGet anonymous_;
  HttpGet with_key_;
};

/// Returns a verified temporary copy of the file from the first node that has one, and warns about nodes that sent a
/// wrong file. If all nodes fail, returns the most informative error of DocumentReader::read(). Also fails with
/// STORE_IO.
Result<DocumentFile> download_document(const Context& context, std::span<const NodeAddress> nodes,
                                       const v1::DocumentRecord& record);

}  // namespace kimberlite::cli

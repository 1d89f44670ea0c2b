// One file that a client uploads. Not thread-safe, but it may move between threads.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "node/runtime/documents/file_store.h"
#include "storage/store.h"

namespace kimberlite::runtime::documents {

class Upload {
 public:
  struct Parts {
    FileStore& files;
    std::function<std::shared_ptr<const storage::Snapshot>()> snapshot;
    /// Called once the file is in incoming/.
    std::function<void(const DocumentId&)> uploaded;
  };

  /// Starts an upload, if the ledger lists the file or could accept it. The caller must have checked that the client
  /// acts for the document's party. Fails with:
  /// - NOT_YET_IN_FORCE if the network's rules version has no documents;
  /// - DOCUMENT_TOO_LARGE, FIELD_OUT_OF_RANGE or DOCUMENT_QUOTA_SPENT, as `document.add` would;
  /// - EXISTS_ALREADY if the ledger lists the document with another size;
  /// - DOCUMENT_REFUSED, NO_SPACE or STORE_IO.
  static Result<std::unique_ptr<Upload>> begin(Parts parts, const DocumentId& id, std::uint64_t bytes);

  /// Adds the next bytes. Fails with KEY_FILE_REFUSED, NO_SPACE or STORE_IO. REQUIRES: they fit the announced size.
  Result<void> append(std::string_view data);
  /// Checks the digest and stores the file durably. Returns true if the ledger already lists the document. Fails with
  /// WRONG_DIGEST, NO_SPACE or STORE_IO. REQUIRES: all bytes have been added.
  Result<bool> finish();

  [[nodiscard]] const DocumentId& id() const { return id_; }
  [[nodiscard]] std::uint64_t bytes() const { return file_->bytes(); }

 private:
  Upload(Parts parts, DocumentId id, std::unique_ptr<FileWriter> file);

  Parts parts_;
  DocumentId id_;
  std::unique_ptr<FileWriter> file_;
  std::string head_;  // the file's beginning, which reaches the disk only after it has been checked for keys
};

}  // namespace kimberlite::runtime::documents

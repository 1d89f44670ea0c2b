// Reads the records of documents from the ledger's state. Thread-safe.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/messages/document.h"
#include "storage/store.h"

namespace kimberlite::runtime::documents {

/// Returns the document's record, or nullopt if its party has never added it.
std::optional<v1::DocumentRecord> find_record(const StateReader& state, const DocumentId& id);
/// Like find_record(), but also returns nullopt for a withdrawn document.
std::optional<v1::DocumentRecord> find_listed(const StateReader& state, const DocumentId& id);
/// Returns the id of the document that a record from the state describes.
DocumentId id_of(const v1::DocumentRecord& record);
/// Returns up to `limit` records in the order of their ids, starting after the document `after`.
std::vector<v1::DocumentRecord> records_after(const storage::Snapshot& state, const std::optional<DocumentId>& after,
                                              std::size_t limit);
/// Returns the documents whose records `changes` writes.
std::vector<DocumentId> changed_documents(const StateChanges& changes);

}  // namespace kimberlite::runtime::documents

// Decides who may read and upload documents. The decision depends on the reader's key, and never on its access scope,
// which a public log or a trusted address gives to clients without a key. Thread-safe: pure functions.
#pragma once

#include <optional>
#include <string_view>

#include "kimberlite/v1/documents.pb.h"
#include "node/access/reader.h"

namespace kimberlite::access {

/// Returns true if the reader is in the document's audience, is one of its readers, or acts for its party.
bool may_read_document(const Reader& reader, const v1::DocumentRecord& document);

/// Checks that the reader may have the file. Fails with the same NOT_FOUND whether `document` is nullopt or the reader
/// may not read it. Fails with DOCUMENT_WITHDRAWN for a withdrawn document, except for the node's own government.
Result<void> may_download_document(const Reader& reader, const std::optional<v1::DocumentRecord>& document);
/// Returns the DOCUMENT_WITHDRAWN error for a withdrawn document.
Error document_withdrawn_error(const v1::DocumentRecord& document);

/// Fails with NOT_A_PARTICIPANT unless the reader's key could sign `document.add` for `party`.
Result<void> may_upload_document(const Reader& reader, std::string_view party);

}  // namespace kimberlite::access

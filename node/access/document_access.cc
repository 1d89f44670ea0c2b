#include "node/access/document_access.h"

#include <algorithm>
#include <string>

#include "proto/base/civil_time.h"

namespace kimberlite::access {

bool may_read_document(const Reader& reader, const v1::DocumentRecord& document) {
  if (document.audience() == v1::DOCUMENT_AUDIENCE_PUBLIC || reader.role == KeyRole::kGovernment) return true;
  if (reader.role == KeyRole::kNone) return false;
  if (reader.role == KeyRole::kObserver && document.audience() == v1::DOCUMENT_AUDIENCE_MEMBERS) return true;
  return reader.party == document.party() || std::ranges::contains(document.readers(), reader.party);
}

Result<void> may_download_document(const Reader& reader, const std::optional<v1::DocumentRecord>& document) {
  if (!document || !may_read_document(reader, *document))
    return fail(Reason::NOT_FOUND, "document", "this document does not exist, or you may not read it",
                "Check its party and digest, and use a key from its audience.");
  if (document->withdrawn_ms() == 0 || (reader.role == KeyRole::kGovernment && reader.is_local)) return {};
  return std::unexpected(document_withdrawn_error(*document));
}

Error document_withdrawn_error(const v1::DocumentRecord& document) {
  return {Reason::DOCUMENT_WITHDRAWN, "document",
          document.party() + " withdrew this document at " + format_time(TimeMs{document.withdrawn_ms()})};
}

Result<void> may_upload_document(const Reader& reader, std::string_view party) {
  if (reader.role != KeyRole::kNone && reader.role != KeyRole::kApplicant && reader.party == party) return {};
  return fail(
      Reason::NOT_A_PARTICIPANT, "document",
      "only a participant or an observer can upload a document, and only in its own name",
      "Send an access token that a root, office, delegate or observer key of " + std::string(party) + " has signed.");
}

}  // namespace kimberlite::access

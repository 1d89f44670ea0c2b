// Describes documents to the user. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "kimberlite/v1/documents.pb.h"

namespace kimberlite::cli {

/// Returns who may read a document, such as "participants, and also WDC".
std::string describe_readers(v1::DocumentAudience audience,
                             const google::protobuf::RepeatedPtrField<std::string>& readers);
/// Returns the sentences that name a report's review and signers. REQUIRES: the document names a review.
std::string describe_review_report(const v1::DocumentRecord& record);
/// Returns the time and cause of the withdrawal, without a full stop. REQUIRES: the document is withdrawn.
std::string describe_withdrawal(const v1::DocumentRecord& record);
/// Returns the record's fields, after the document's id under the key "document".
boost::json::object document_to_json(const v1::DocumentRecord& record);

}  // namespace kimberlite::cli

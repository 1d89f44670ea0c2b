#include "cli/documents/document_text.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <boost/json.hpp>

#include "cli/documents/document_transfer.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

std::string describe_readers(v1::DocumentAudience audience,
                             const google::protobuf::RepeatedPtrField<std::string>& readers) {
  if (audience == v1::DOCUMENT_AUDIENCE_PUBLIC) return "anyone";
  const std::string group = audience == v1::DOCUMENT_AUDIENCE_MEMBERS ? "participants and observers" : "participants";
  return readers.empty() ? group : absl::StrCat(group, ", and also ", absl::StrJoin(readers, ", "));
}

std::string describe_review_report(const v1::DocumentRecord& record) {
  const std::string report = absl::StrCat("This file is the published report of the review ", record.review(), " of ",
                                          record.reviewed(), ". ");
  if (record.review_signers().empty())
    return report + "The review predates the ledger, so the ledger has no signatures of its team.";
  return absl::StrCat(report, record.review_signers_size(), " of the team's ", record.review_team_size(),
                      " members signed it without dissent: ", absl::StrJoin(record.review_signers(), ", "), ". ",
                      record.review_leader(), " led the team, and the report was published on ",
                      format_date(day_of(TimeMs{record.review_published_ms()})), ".");
}

std::string describe_withdrawal(const v1::DocumentRecord& record) {
  return absl::StrCat(record.party(), " withdrew this document on ", format_date(day_of(TimeMs{record.withdrawn_ms()})),
                      " with the cause \"", printable(record.cause()), "\"");
}

boost::json::object document_to_json(const v1::DocumentRecord& record) {
  boost::json::object object{{"document", document_id_of(record).text()}};
  for (const auto& field : message_to_json(record)) object[field.key()] = field.value();
  return object;
}

}  // namespace kimberlite::cli

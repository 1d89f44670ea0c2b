#include "cli/home/review_file.h"

#include <boost/json.hpp>

#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/crypto/digest.h"
#include "proto/messages/forms.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

Result<void> check_unpublished_text(const google::protobuf::Message& message) {
  TRY(check_forms(message));
  return check_fully_visible(message);
}

bool is_published(const std::optional<v1::ReviewRecord>& review) {
  return review && review->state() == v1::REVIEW_STATE_PUBLISHED;
}

boost::json::object review_file_content(const std::string& review, std::string_view kind, const std::string& text) {
  return {{"review", review}, {kind, text}};
}

boost::json::object review_file_content(const v1::ReviewReport& report) {
  return {{"review", report.id()}, {kFindingsKind, message_to_json(report).at("findings")}};
}

std::string review_file_bytes(const boost::json::object& content, std::string_view salt) {
  boost::json::object salted{{"review", content.at("review")}, {"salt", to_hex(salt)}};
  salted.insert(content.begin(), content.end());
  return boost::json::serialize(salted) + "\n";
}

std::optional<v1::ReviewPublish> findings_in_file(const boost::json::object& file) {
  const auto* findings = file.if_contains(kFindingsKind);
  v1::ReviewPublish publication;
  if (findings == nullptr ||
      !message_from_json({{"findings", *findings}, {"findings_salt", text_at(file, "salt")}}, publication) ||
      !Digest::from_bytes(publication.findings_salt()))
    return std::nullopt;
  publication.set_id(text_at(file, "review"));
  return publication;
}

}  // namespace kimberlite::cli

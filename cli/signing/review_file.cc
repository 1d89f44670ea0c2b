#include "cli/signing/review_file.h"

#include <boost/json.hpp>

#include "node/ledger/reviews/review_record.h"
#include "node/ledger/transaction.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/confidential/value.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "proto/messages/forms.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

Result<void> check_unpublished_text(const google::protobuf::Message& message) {
  TRY(check_forms(message));
  return check_fully_visible(message);
}

bool is_published(const std::optional<v1::ReviewRecord>& review) {
  return review && review->state() == v1::REVIEW_STATE_PUBLISHED;
}

const ReviewTextKind* review_text_kind(const v1::Event& event) {
  for (const ReviewTextKind* kind : {&kFindingsKind, &kDissentKind, &kCommentKind})
    if (kind->event == event_name(event)) return kind;
  return nullptr;
}

Result<v1::Event> hide_review_text(const StateReader& proven, const v1::Event& event, const SaveReviewText& save) {
  const ReviewTextKind* kind = review_text_kind(event);
  boost::json::object fields = event_to_json(event);
  if (kind == nullptr || !fields.contains(kind->text_field)) return event;
  const std::string id = text_at(fields, "id");
  if (kind != &kFindingsKind && is_published(ledger::Transaction(proven).find<v1::ReviewRecord>(id))) return event;
  const boost::json::object content{{"review", id}, {kind->name, fields.at(kind->text_field)}};
  TRY_ASSIGN(fields[kind->digest_field], save(*kind, content, text_at(fields, kind->digest_field)));
  fields.erase(kind->text_field);
  return event_from_json(fields);
}

std::string review_file_bytes(const boost::json::object& content) {
  boost::json::object salted{{"review", content.at("review")}, {"salt", to_hex(new_value_seed())}};
  salted.insert(content.begin(), content.end());
  return boost::json::serialize(salted) + "\n";
}

std::string review_file_digest(const std::string& bytes) {
  const auto file = findings_in_file(bytes);
  return file ? to_hex(ledger::digest_of_findings(file->findings(), file->findings_salt())) : sha256(bytes).hex();
}

std::optional<v1::ReviewPublish> findings_in_file(const std::string& bytes) {
  const boost::json::object file = parse_object(bytes, "file").value_or(boost::json::object());
  const auto* findings = file.if_contains(kFindingsKind.name);
  v1::ReviewPublish publication;
  if (findings == nullptr ||
      !message_from_json({{"findings", *findings}, {"findings_salt", text_at(file, "salt")}}, publication) ||
      !Digest::from_bytes(publication.findings_salt()))
    return std::nullopt;
  publication.set_id(text_at(file, "review"));
  return publication;
}

}  // namespace kimberlite::cli

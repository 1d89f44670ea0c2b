// Moves a review's unpublished text from its event into a private file, as a network with confidential values requires.
// The files are JSON:
//
//   {"review": ID, "salt": HEX, "findings": [{"section", "grade", "text"}, ...]}   see ledger::digest_of_findings()
//   {"review": ID, "salt": HEX, "dissent" or "comment": TEXT}                      its digest is the file's SHA-256
//
// A comment's file also has "document" if the user gave the digest of a full comment. Thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <functional>
#include <optional>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/reviews.pb.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::cli {

inline constexpr std::size_t kReviewFileBytesMax = 1024UL * 1024;

/// A kind of text, with the JSON names of its event's fields.
struct ReviewTextKind {
  const char* name;  ///< the JSON key in its file, and part of the file's name
  const char* event;
  const char* text_field;
  const char* digest_field;
};

inline constexpr ReviewTextKind kFindingsKind{"findings", "review.report", "findings", "findings_digest"};
inline constexpr ReviewTextKind kDissentKind{"dissent", "review.sign", "dissent", "dissent_digest"};
inline constexpr ReviewTextKind kCommentKind{"comment", "review.comment", "text", "digest"};

/// Returns the one of these constants that the event can carry, or null.
const ReviewTextKind* review_text_kind(const v1::Event& event);

/// Saves a file's content, and returns the digest for the event. `given` is the event's own digest, or empty. Both are
/// in hexadecimal.
using SaveReviewText = std::function<Result<std::string>(const ReviewTextKind& kind, boost::json::object content,
                                                         const std::string& given)>;

/// Returns the event with the digest from `save` in place of its unpublished text, or the error of `save`. Returns any
/// other event unchanged. The records must be proven, because a node could otherwise claim that a report is published.
Result<v1::Event> hide_review_text(const StateReader& proven, const v1::Event& event, const SaveReviewText& save);

/// Checks the lengths and forms of an event's text now. The ledger first sees the text when it is published.
Result<void> check_unpublished_text(const google::protobuf::Message& message);
/// Returns false also if there is no review.
bool is_published(const std::optional<v1::ReviewRecord>& review);

/// Returns the bytes of a file with this content and a random salt.
std::string review_file_bytes(const boost::json::object& content);
/// Returns the digest that stands for a file on the ledger, in hexadecimal.
std::string review_file_digest(const std::string& bytes);
/// Returns the review's id, findings and salt in a file, as the event that publishes them. Returns nullopt if it
/// is not a findings file.
std::optional<v1::ReviewPublish> findings_in_file(const std::string& bytes);

}  // namespace kimberlite::cli

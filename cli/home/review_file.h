// The format of the private files that hold a review's unpublished text on a network with confidential values. The
// files are JSON:
//
//   {"review": ID, "salt": HEX, "findings": [{"section", "grade", "text"}, ...]}   see ledger::digest_of_findings()
//   {"review": ID, "salt": HEX, "dissent" or "comment": TEXT}                      its digest is the file's SHA-256
//
// A comment's file also has "document" if the user gave the digest of a full comment. Thread-safe.
#pragma once

#include <boost/json/object.hpp>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/reviews.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

inline constexpr std::size_t kReviewFileBytesMax = 1024UL * 1024;

// Each kind of text is the JSON key in its file, and part of the file's name.
inline constexpr std::string_view kFindingsKind = "findings";
inline constexpr std::string_view kDissentKind = "dissent";
inline constexpr std::string_view kCommentKind = "comment";

/// Checks the lengths and forms of an event's text now. The ledger first sees the text when it is published.
Result<void> check_unpublished_text(const google::protobuf::Message& message);
/// Returns false also if there is no review.
bool is_published(const std::optional<v1::ReviewRecord>& review);

/// Returns the content of a file, without the salt, for a dissent or a comment.
boost::json::object review_file_content(const std::string& review, std::string_view kind, const std::string& text);
/// Returns the content of a file, without the salt, for the findings of a report.
boost::json::object review_file_content(const v1::ReviewReport& report);
/// Returns the bytes of the file with this content and salt.
std::string review_file_bytes(const boost::json::object& content, std::string_view salt);
/// Returns the review's id, findings and salt in a parsed file, as the event that publishes them. Returns nullopt if it
/// is not a findings file.
std::optional<v1::ReviewPublish> findings_in_file(const boost::json::object& file);

}  // namespace kimberlite::cli

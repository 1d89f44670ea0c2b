// Keeps the text of an unpublished review off a network with confidential values, whose whole log observers read. The
// text goes into a file with a random salt, and the event gets its digest. cli/signing/review_file.h has the format.
// Not thread-safe.
#pragma once

#include <filesystem>
#include <iosfwd>
#include <optional>
#include <string>

#include "cli/nodes/remote_state.h"
#include "kimberlite/v1/event.pb.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

/// The most files of one kind for one review. Each revised text gets a new file, so that no signed text is lost.
inline constexpr int kReviewFilesMax = 100;

struct ReviewTextOptions {
  std::string findings_file;          ///< --findings
  std::filesystem::path folder = {};  ///< where new files go; empty for the current folder
  bool is_dry_run = false;            ///< If set, no file is written.
  /// Returns a record from a verified proof, because a node could otherwise claim that a report is published. The
  /// default is for signing offline; the report then counts as unpublished.
  RemoteState::Fetch fetch_proven = [](const std::string&) { return std::optional<std::string>(); };
};

/// Returns the event with digests in place of its unpublished text. For `review.sign`, checks the findings file against
/// the ledger and prints it to `notices`. For `review.publish`, adds the file's findings. Returns other events
/// unchanged. Running it again with the same text gives the same event.
///
/// Fails with BAD_REQUEST if a file is invalid, is needed, belongs to another report or would be overwritten, or with
/// the errors of reading, writing and `fetch_proven`.
Result<v1::Event> protect_review_text(const v1::Event& event, const ReviewTextOptions& options, std::ostream& notices);

}  // namespace kimberlite::cli

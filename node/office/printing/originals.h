// Decides who may print a certificate's original, and counts and logs each print. Not thread-safe, like the session.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/office/printing/letterhead.h"
#include "node/office/records.h"
#include "node/office/session.h"

namespace kimberlite::office {

inline constexpr std::int64_t kOriginalsPerCertificateMax = 100;

struct PrintStatus {
  std::int64_t count = 0;               ///< the originals printed so far, of all revisions
  std::vector<TimeMs> printed_at = {};  ///< of the originals before this call, oldest first
  bool is_retry = false;                ///< true if the request has already made the latest print
  bool needs_reason = false;            ///< true if another request has printed the current revision
  /// Why the user cannot print an original. Its field is "office", "state", "companies" or "authority".
  std::optional<Error> obstacle = {};
  Letterhead authority = {};
  ForeignParty exporter = {};
  ForeignParty importer = {};
};

struct PrintRequest {
  std::string number;
  std::int64_t revision{};  ///< the one that the officer has seen
  std::string reason;
  std::string request_id;  ///< not empty
};

/// `request_id` may be empty. Fails with UNKNOWN_CERTIFICATE unless the certificate is one of the user's exports.
Result<PrintStatus> print_status(Session& session, const std::string& number, const std::string& request_id);

/// Counts and logs an original, whose number is the result's `count`. A retry changes nothing. Fails like
/// print_status(), with the obstacle, with UNAVAILABLE if the node may be behind, with WRONG_STATE for another
/// revision, with MISSING_FIELD for a reprint without a reason, and with RECORD_FULL.
Result<PrintStatus> record_print(Session& session, const PrintRequest& request);

}  // namespace kimberlite::office

// Relates a printed copy to the revisions of its certificate. Thread-safe: immutable.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/corrected_fields.h"
#include "proto/base/error.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Returns the revision that a current print shows, from 1. Returns 0 for a recorded certificate, because amending its
/// record does not change the foreign paper.
std::uint32_t printed_revision(const v1::CertificateRecord& certificate);

/// Parses the revision on a printed certificate. Fails with BAD_REQUEST unless it is a whole number from 1.
Result<std::uint32_t> parse_revision(std::string_view text);

/// How much a reader learns about a change. A change whose values are withheld has an empty `before` and `after`.
enum class ChangeDetail { kNames, kWithoutPrices, kAll };

struct PrintedChanges {
  /// What differs between the printed revision and the current one. Confidential prices, and details that a print does
  /// not show, such as "sources", are only named.
  std::vector<FieldChange> amended;
  /// What has changed since the current revision without a new one, such as the importing trader.
  std::vector<FieldChange> later;
};

class Revisions {
 public:
  /// Reads up to kAppliedCorrectionsMax corrections, or none if `state` withholds one (RecordUnavailable).
  /// REQUIRES: `certificate` outlives this object.
  Revisions(const StateReader& state, const v1::CertificateRecord& certificate);

  [[nodiscard]] const v1::CertificateRecord& certificate() const { return certificate_; }
  /// Returns the applied corrections, newest first.
  [[nodiscard]] const std::vector<v1::CorrectionRecord>& corrections() const { return corrections_; }
  /// Returns true if all of the certificate's corrections were read.
  [[nodiscard]] bool is_complete() const { return corrections_.size() == certificate_.corrections(); }

  /// Returns the history line of the latest amendment of any rules version, or null if none is known.
  [[nodiscard]] const v1::HistoryLine* latest_amendment() const;

  /// Returns VALID for the current revision, CORRECTED for an earlier one, and ALTERED for one that does not exist.
  /// `envelope_id` is that of the QR code, or empty. If another envelope made the revision, the result is FORGED for an
  /// issue, and NOT_IN_EFFECT for an amendment. Returns nullopt if a recorded certificate leaves nothing to compare.
  [[nodiscard]] std::optional<v1::PaperVerdict> compare(std::uint32_t revision, std::string_view envelope_id) const;

  /// Returns the changes after `revision` in the corrections that were read. A recorded certificate has none.
  [[nodiscard]] PrintedChanges changes_since(std::uint32_t revision, ChangeDetail detail) const;

 private:
  /// Returns the oldest known copy that has at least this revision.
  [[nodiscard]] const v1::CertificateRecord& first_copy_of(std::uint32_t revision) const;

  const v1::CertificateRecord& certificate_;
  std::vector<v1::CorrectionRecord> corrections_;
};

}  // namespace kimberlite::facts

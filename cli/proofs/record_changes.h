// Decides whether a file still shows what the ledger shows. Thread-safe: pure.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cli/custody/chain_concerns.h"
#include "cli/proofs/current_records.h"
#include "cli/proofs/verified_file.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "proto/base/error.h"

namespace kimberlite::cli {

enum class Freshness : std::uint8_t {
  kUnknown,
  kCurrent,
  /// The proof's record, a record of the chain, the verdict or the concerns have changed. Related records alone do not
  /// count, because ordinary trade changes some of them all the time.
  kOutdated,
};

struct ChangedFileRecord {
  std::string key = {};
  bool was_absent{};
  bool is_related{};
};

struct RecordChanges {
  Freshness freshness{};
  std::vector<ChangedFileRecord> changed = {};  ///< in the order of the keys, without the clock of a replay network
  std::size_t unread{};                         ///< the number of the file's records whose current value is unknown
  Explanation obstacle = {};                    ///< why the result is incomplete, or empty
  std::optional<Height> height = {};            ///< the block that the file was compared with, if any record was read
  TimeMs block_time = {};
  std::string state = {};                                    ///< the certificate's state now, or empty
  std::optional<facts::CertificateAssessment> verdict = {};  ///< the certificate's verdict now
  std::optional<ChainConcerns> chain = {};  ///< the concerns that the records of an evidence file have now
};

/// Compares the file's records and their assessment with `current`, or notes why they could not be read.
RecordChanges find_record_changes(const VerifiedFile& file, const Result<CurrentRecords>& current);

}  // namespace kimberlite::cli

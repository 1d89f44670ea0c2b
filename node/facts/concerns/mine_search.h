// Follows a certificate's goods back to their mines, and assesses the licences and areas on the way. One object serves
// one request, and limits its work. Not thread-safe, like the context.
#pragma once

#include <cstddef>
#include <cstdint>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/finding.h"
#include "node/ledger/context.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// The most records that are read behind the direct sources of one certificate. A hub's goods can descend from
/// thousands of shipments, and anybody may ask for a check.
inline constexpr std::size_t kEarlierRecordsMax = 72;
/// The same limit for all certificates of one request together.
inline constexpr std::size_t kEarlierRecordsPerRequestMax = 100 * kEarlierRecordsMax;

class MineSearch {
 public:
  /// REQUIRES: `state` outlives this object, and every context reads it.
  explicit MineSearch(const StateReader& state) : state_(state) {}

  /// Appends the concerns of the mines to which the certificate's own export note leads. Buyers' licences are assessed
  /// only if the state has a lister(), because proofs lack them. Throws RecordUnavailable, also at the work limit.
  void find_in_own_mines(const ledger::Context& context, const v1::CertificateRecord& certificate, Findings& findings);

  /// Does the same for the shipments behind the certificate's direct sources, the nearest first. It does not pass an
  /// allocation, which does not track the stones. At a limit, it appends a note. Returns false if either left
  /// shipments unexamined. Throws RecordUnavailable.
  bool find_in_earlier_mines(const ledger::Context& context, const v1::CertificateRecord& certificate,
                             Findings& findings);

 private:
  const StateReader& state_;
  std::uint64_t note_work_bytes_ = 0;
  std::size_t earlier_records_ = 0;
};

}  // namespace kimberlite::facts

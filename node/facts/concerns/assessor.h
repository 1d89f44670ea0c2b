// Finds the open concerns of certificates, lots, licences and notes. Every check, page, list, review and proof shows
// the result of this class, and judges nothing itself. Not thread-safe.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/concern.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Mixed goods from before rules version 4 list no origins, and a correction can add one to goods that were already
/// re-exported, so the assessment looks for restricted origins in the sources. It reads at most this many records for
/// one certificate, and otherwise reports the sources as not checked.
inline constexpr std::size_t kMixedSourcesMax = 512;

/// A StateReader that has only part of the state, such as a proof, throws this for a record of which it knows nothing.
/// The assessment catches it, and reports the facts that it could not check.
struct RecordUnavailable {
  bool is_denied = false;  ///< True if a node refused to show the record to this reader.
};

/// A trader's report of a discrepancy to its own office, which has not closed it yet. It is not on the ledger.
struct TraderMessage {
  std::string trader;
  std::string text;
  TimeMs at;
};

/// The reader of an assessment. The default may read the whole ledger, and no messages.
struct Audience {
  /// Returns true if the reader may read the record with this state key. If it is empty, the reader may read all.
  std::function<bool(const std::string& key)> may_read = {};
  /// Returns the open messages about a certificate. Set it only for the officers of the node's own
  /// government. If it fails, the messages are reported as not checked.
  std::function<Result<std::vector<TraderMessage>>(const v1::CertificateRecord&)> messages = {};
};

class Assessor {
 public:
  /// `now` is the ledger time. REQUIRES: `state` outlives this object and does not change. It is not redacted, because
  /// `audience` decides what the reader learns.
  Assessor(const StateReader& state, TimeMs now, Audience audience = {});
  ~Assessor();
  Assessor(const Assessor&) = delete;
  Assessor& operator=(const Assessor&) = delete;

  /// Returns the certificate's own concerns, and the stops and checks of its direct sources, all as checks. Notes
  /// that were attached to a source after its receipt stay notes. If the state has a lister(), the result also has
  /// comparisons, indirect restrictions and the concerns of the mines behind earlier shipments.
  Concerns of(const v1::CertificateRecord& certificate);
  /// Like of(), but inherits nothing. It is for a chain of custody, which assesses the sources themselves.
  Concerns own(const v1::CertificateRecord& certificate);
  Concerns of(const v1::LotRecord& lot);
  Concerns of(const v1::LicenceRecord& licence);
  Concerns of(const v1::TradeNoteRecord& note);
  /// Returns the concerns of the certificate or lot with this id or, if there is none, of that printed number.
  Concerns of_id(const std::string& id);
  /// Returns the concerns of a certificate that is about to be issued or recorded. A source's stop stays a stop if the
  /// rules refuse to draw from that source.
  Concerns of_draft(const v1::CertificateRecord& draft);

 private:
  class Search;
  std::unique_ptr<Search> search_;
};

}  // namespace kimberlite::facts

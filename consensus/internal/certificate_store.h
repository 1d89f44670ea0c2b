// The certificates that determine which blocks may be built on: the newest finalization, and the notarization and
// nullification of each later view (a view may have both). Older certificates are redundant and are dropped. Each entry
// needs a quorum of signatures, so the store grows only with views that really took place. Not thread-safe.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <vector>

#include "consensus/types.h"

namespace kimberlite::consensus {

class CertificateStore {
 public:
  /// Creates a store whose last final block is `root`, which became final in `view`. At genesis these are the chain id
  /// and view 0. `finalization` is that block's finalization, if known.
  CertificateStore(const Digest& root, View view, std::optional<QuorumCertificate> finalization);

  /// Adds a verified certificate. Returns false if it is already stored or its view is at or below the newest
  /// finalization.
  bool add(const QuorumCertificate& certificate);

  /// View of the newest finalization; 0 at genesis.
  [[nodiscard]] View final_view() const { return final_view_; }
  [[nodiscard]] const Digest& final_block() const { return final_block_; }
  /// Returns the newest finalization. Returns null at genesis. Also returns null after an interrupted catch-up, because
  /// catch-up stores a finalization only with its last batch of blocks.
  [[nodiscard]] const QuorumCertificate* finalization() const { return finalization_ ? &*finalization_ : nullptr; }
  /// Return the notarization or the nullification of a view above final_view(), or null if it is not stored.
  [[nodiscard]] const QuorumCertificate* notarization(View view) const;
  [[nodiscard]] const QuorumCertificate* nullification(View view) const;

  /// Returns the block that is notarized or finalized in `view` (genesis for view 0), if known.
  [[nodiscard]] std::optional<Digest> certified_in(View view) const;
  /// Returns the highest view below `below` that has a certified block. The result is at least final_view().
  [[nodiscard]] View highest_certified_below(View below) const;
  /// Returns the lowest view between `after` and `before` (both exclusive) for which no nullification is stored, or
  /// nullopt if all of those views are nullified.
  [[nodiscard]] std::optional<View> first_gap(View after, View before) const;
  /// The notarizations of views above final_view(), in view order.
  [[nodiscard]] const std::map<View, QuorumCertificate>& notarizations() const { return notarizations_; }
  /// Number of stored notarizations and nullifications.
  [[nodiscard]] std::size_t size() const { return notarizations_.size() + nullifications_.size(); }
  /// Returns at most `limit` notarizations and nullifications of views above `view`, in view order.
  [[nodiscard]] std::vector<QuorumCertificate> above(View view, std::size_t limit) const;

 private:
  View final_view_;
  Digest final_block_;
  std::optional<QuorumCertificate> finalization_;
  std::map<View, QuorumCertificate> notarizations_;
  std::map<View, QuorumCertificate> nullifications_;
};

}  // namespace kimberlite::consensus

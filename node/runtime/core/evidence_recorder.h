// EvidenceRecorder stores proof of equivocation: two conflicting votes or checkpoints signed by one key. Each pair is
// stored permanently and logged once. Only the core thread may use this class.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "consensus/actions.h"
#include "node/runtime/peers/checkpoints.h"
#include "node/runtime/platform/disk_writer.h"
#include "proto/crypto/digest.h"
#include "proto/validators/validator_set.h"
#include "storage/store.h"

namespace kimberlite::runtime {

/// Maximum number of conflicting pairs stored per key. One pair is enough to prove that the key misbehaved.
inline constexpr std::size_t kEvidencePerKeyMax = 16;

class EvidenceRecorder {
 public:
  /// Loads the evidence of earlier runs from the store. `writer` must outlive this object.
  EvidenceRecorder(const storage::Store& store, StoreWriter& writer);

  /// Records pairs of conflicting votes. `validators` is the set of the votes' epoch.
  void record(const std::vector<consensus::Evidence>& pairs, const ValidatorSet& validators);
  void record(const CheckpointContradiction& pair);
  /// Returns the number of stored pairs across all keys.
  [[nodiscard]] std::size_t pairs() const;

 private:
  bool record(const PublicKey& key, std::string pair);

  StoreWriter& writer_;
  std::map<std::string, std::set<Digest>> kept_;  // the digests of the stored pairs, by signing key
};

}  // namespace kimberlite::runtime

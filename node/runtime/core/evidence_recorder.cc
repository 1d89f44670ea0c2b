#include "node/runtime/core/evidence_recorder.h"

#include <utility>

#include "kimberlite/v1/consensus.pb.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/log.h"
#include "proto/base/assert.h"

namespace kimberlite::runtime {

EvidenceRecorder::EvidenceRecorder(const storage::Store& store, StoreWriter& writer) : writer_(writer) {
  for (const auto& bytes : store.evidence()) {
    v1::EvidencePair pair;
    KIMBERLITE_ASSERT(pair.ParseFromString(bytes), "stored evidence can be parsed");
    kept_[pair.node_key()].insert(sha256(bytes));
  }
}

void EvidenceRecorder::record(const std::vector<consensus::Evidence>& pairs, const ValidatorSet& validators) {
  for (const auto& pair : pairs) {
    const Validator& validator = validators[pair.validator];
    if (!record(validator.key, encode_evidence(pair, validator))) continue;
    log_event(
        Level::kError, "evidence",
        {{"participant", validator.participant}, {"epoch", pair.first.epoch.value}, {"view", pair.first.view.value}});
  }
}

void EvidenceRecorder::record(const CheckpointContradiction& pair) {
  if (!record(pair.signer.key, encode_evidence(pair))) return;
  log_event(Level::kError, "evidence",
            {{"participant", pair.signer.participant}, {"checkpoint_size", pair.first.size.value}});
}

// Stores a serialised pair. Returns false if it is already stored, or if the key has reached its limit.
bool EvidenceRecorder::record(const PublicKey& key, std::string pair) {
  auto& kept = kept_[std::string(key.view())];
  if (kept.size() == kEvidencePerKeyMax || !kept.insert(sha256(pair)).second) return false;
  writer_.put_evidence(std::move(pair));
  return true;
}

std::size_t EvidenceRecorder::pairs() const {
  std::size_t pairs = 0;
  for (const auto& [key, kept] : kept_) pairs += kept.size();
  return pairs;
}

}  // namespace kimberlite::runtime

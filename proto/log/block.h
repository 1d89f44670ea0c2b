// Encodes and decodes the leaves of the log. A block is a run of accepted envelopes followed by a block record. The
// block's digest is the leaf hash of that record. Thread-safe.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/crypto/digest.h"

namespace kimberlite {

/// A decoded v1::BlockRecord whose fields are well-formed. `proposer` is a participant code.
struct BlockHeader {
  Digest chain_id;
  Epoch epoch;
  View view;
  Height height;
  Digest parent;
  TimeMs time_ms;
  std::string proposer;
  LogIndex first_index;
  std::uint64_t count{};
  Digest events_root;
  Digest state_root;
  Digest validators;
  Digest next_validators;  ///< digest of the next validator set; zero unless this block ends an epoch
  bool is_recovery{};      ///< true if a disaster recovery created this block to end the epoch (`rescue` in the schema)

  friend bool operator==(const BlockHeader&, const BlockHeader&) = default;
  /// Returns the log index of the block record, which follows the block's envelopes.
  [[nodiscard]] LogIndex record_index() const { return LogIndex{first_index.value + count}; }
  /// Returns the size of the log up to and including the block record.
  [[nodiscard]] LogSize log_size() const { return LogSize{first_index.value + count + 1}; }
};

/// Encodes a block record as a log leaf, which is a serialised LogEntry.
std::string encode_block_leaf(const BlockHeader& header);
/// Strictly decodes a leaf that must be a block record. Fails with MALFORMED, UNKNOWN_FIELD, MISSING_FIELD or
/// FIELD_OUT_OF_RANGE, and the field's path.
Result<BlockHeader> decode_block_leaf(std::string_view leaf);
/// Returns the digest of a block, which is the leaf hash of its record.
Digest block_digest(std::string_view leaf);

/// Encodes a serialised SignedEnvelope as a log leaf, which is a serialised LogEntry.
std::string encode_accepted_leaf(std::string_view signed_envelope);
/// Returns the serialised SignedEnvelope in a leaf, or an empty string if the leaf is a block record. Fails with
/// MALFORMED for anything else.
Result<std::string> decode_accepted_leaf(std::string_view leaf);

}  // namespace kimberlite

// The messages that replicas exchange, and their stateless checks (format, membership, signatures). Worker threads can
// run these checks before a message reaches the replica. Thread-safe: plain values and pure functions.
#pragma once

#include <optional>
#include <variant>

#include "consensus/types.h"
#include "proto/base/error.h"

namespace kimberlite::consensus {

/// A vote, with its sender's highest final view. A receiver that knows a later finalization sends it back.
struct VoteMessage {
  Vote vote;
  View final_view;
};

/// Requests the certificates of views above `from_view`. The response has at most kCertificatesPerResponse of them.
struct QuorumCertificateRequest {
  Epoch epoch;
  View from_view;
  bool finalization_only{};  ///< request only the newest finalization
};
inline constexpr std::size_t kCertificatesPerResponse = 64;

using Message = std::variant<VoteMessage, QuorumCertificate, Proposal, QuorumCertificateRequest>;

/// Runs all checks of a message that need no replica state:
/// - The epoch matches, and validator indices are in range.
/// - The block digest is zero in nullify votes, and nonzero in all others.
/// - A certificate has a quorum of distinct signers in ascending order.
/// - Every signature is valid.
///
/// Errors: MALFORMED, FIELD_OUT_OF_RANGE, BAD_SIGNATURE, WRONG_PARTY (a proposal whose vote is not for its block).
Result<void> verify_message(const Message& message, Epoch epoch, std::size_t validators, const VoteVerifier& verifier);

}  // namespace kimberlite::consensus

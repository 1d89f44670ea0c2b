// The kinds of fault that a simulated run can inject, and counters for them. Thread-safe: plain values.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace kimberlite::simulation {

enum class Fault : std::uint8_t {
  // Faults that affect a single message.
  kLostMessage,
  kDuplicatedMessage,
  kDelaySpike,        ///< one message is delayed far more than the others
  kReplay,            ///< old messages are delivered again, even from before a restart
  kForgery,           ///< Byzantine: an invalid signature, signer or epoch
  kFarView,           ///< Byzantine: a vote or a claimed final view far in the future
  kStaleCertificate,  ///< Byzantine: relays old certificates and votes of other validators
  kInvalidMessage,    ///< Byzantine: proposals and requests that match no valid state
  kEquivocation,      ///< Byzantine: two blocks in one view
  kDoubleVote,        ///< Byzantine: conflicting votes
  kWithheldBody,      ///< Byzantine: a block's content is sent to some peers late or never
  kSelectiveSend,     ///< Byzantine: a message is sent to only some peers
  kNoProposal,        ///< Byzantine: a proposal is built but not sent
  kLateReveal,        ///< Byzantine: withheld content is sent much later
  kNoResponse,        ///< Byzantine: a request is ignored
  kBadProposal,       ///< Byzantine: a proposal that breaks a rule, or another leader's with altered content
  kBadCertificate,    ///< Byzantine: a certificate with altered signers, signatures or subject
  kFalseRange,        ///< Byzantine: a log range that does not match its proof
  kFalseBlock,        ///< Byzantine: a block that does not match its record
  kFalseCheckpoint,   ///< Byzantine: a checkpoint of a log that does not exist
  kFalseSnapshot,     ///< Byzantine: a forged snapshot offer, chunk or epoch link
  kFalseHeight,       ///< Byzantine: a greeting with a wrong final height
  kBadEnvelope,       ///< Byzantine: an envelope that is not valid in any block
  kOtherEpoch,        ///< Byzantine: a message for a past or future epoch
  kFlood,             ///< Byzantine: many requests at once
  // Faults that affect links and nodes. Only these count toward the "faults a run" statistic.
  kNetworkConditions,  ///< new random loss, duplication, delay, and disk and execution speeds
  kLongDelay,
  kPartition,
  kIsolation,
  kLeaderCutOff,
  kOneWay,
  kBridge,
  kPairCut,
  kRandomCuts,
  kLinkCut,
  kLinksRestored,
  kCrash,
  kCrashInStep,
  kLostWrites,
  kTornJournal,
  kRestart,
  kRestartStorm,
  kPowerCut,
  kDiskStall,
  kDiskLost,
  kStoreLost,        ///< the store is lost, but the vote journal survives
  kStoreCorruption,  ///< a flipped bit or a misdirected write in recent data
  kJournalDamaged,   ///< a flipped bit, or a lost or misdirected write, in one of the two copies
  kRolledBack,
  kPause,
  kClockJump,
  kClockDrift,
  kValidatorChange,  ///< an event that changes the validator set is submitted
  kSnapshotBegun,    ///< a node without a store requests a snapshot
  kSnapshotDone,     ///< a node has built its store from a snapshot
  kQuorumLost,       ///< more than f validators seem permanently lost, which needs disaster recovery
};
inline constexpr std::size_t kFaultKinds = static_cast<std::size_t>(Fault::kQuorumLost) + 1;

/// Returns whether this kind of fault affects a single message.
constexpr bool concerns_message(Fault fault) {
  return fault < Fault::kNetworkConditions;
}
/// Returns the fault's label in reports, such as "messages lost".
std::string_view fault_name(Fault fault);

class FaultCounts {
 public:
  void add(Fault fault, std::uint64_t times = 1) { counts_[static_cast<std::size_t>(fault)] += times; }
  void add(const FaultCounts& others);
  [[nodiscard]] std::uint64_t of(Fault fault) const { return counts_[static_cast<std::size_t>(fault)]; }
  /// Returns the total number of faults that affect links and nodes.
  [[nodiscard]] std::uint64_t injected() const;
  /// Formats a table with the count of every kind of fault, including those that never occurred.
  [[nodiscard]] std::string table() const;

 private:
  std::array<std::uint64_t, kFaultKinds> counts_{};
};

}  // namespace kimberlite::simulation

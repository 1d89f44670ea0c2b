// The history of a chaos run: every client call with its outcome, start time and end time. The checker compares it with
// the nodes' logs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <vector>

#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::chaos {

/// Counts how often a node's disk was deliberately damaged, rolled back or wiped. A node must remember what it reported
/// within one incarnation, but not across incarnations.
using Incarnation = std::uint32_t;
/// Marks a call that belongs to no single incarnation, for example because the disk was replaced during the call.
inline constexpr Incarnation kNoIncarnation = std::numeric_limits<Incarnation>::max();

/// The node and time of a call. Times are steady-clock microseconds.
struct Call {
  std::size_t node{};
  Incarnation incarnation{};
  std::int64_t invoked_us{};
  std::int64_t completed_us{};
};

enum class Operation : std::uint8_t {
  kSubmit,  ///< Submits an envelope.
  kFind,    ///< Queries an envelope's outcome.
  kState,   ///< Queries whether the state contains the envelope's certificate.
};

enum class CallOutcome : std::uint8_t {
  kFinal,    ///< Final. The call has a log position, except for kState.
  kRefused,  ///< Refused. The call has a reason.
  kPending,  ///< Known but not final.
  kUnknown,  ///< Unknown to the node, or absent from the state.
  kFailed,   ///< No response. The call may or may not have taken effect.
};

/// A call that concerns one envelope.
struct EnvelopeCall {
  Call call;
  Operation operation{};
  Digest id;
  CallOutcome outcome{};
  std::uint64_t height{};
  std::uint64_t log_index{};
  std::string reason;  ///< The reason code, for kRefused.
};

/// A status query. Only those with a response are recorded.
struct StatusCall {
  Call call;
  std::uint64_t final_height{};
  std::uint64_t log_size{};
  Digest log_root;
  std::set<PublicKey> accused;  ///< Keys against which the node has evidence of equivocation.
};

/// All calls of a run.
struct History {
  std::vector<EnvelopeCall> envelopes;
  std::vector<StatusCall> statuses;
  /// Keys that a fault may have caused to vote twice, each with the time from which evidence against it is acceptable.
  std::map<PublicKey, std::int64_t> excused;
};

/// Records the calls of concurrent clients. Thread-safe.
class Recorder {
 public:
  void add(EnvelopeCall call);
  void add(StatusCall call);
  /// Allows evidence against `key` from this moment. Call it before injecting a fault that can make the key vote twice.
  void excuse(const PublicKey& key);
  /// Returns a copy of the history so far.
  [[nodiscard]] History copy() const;
  /// Returns the number of recorded calls.
  [[nodiscard]] std::size_t size() const;
  /// Returns, for each node, the sorted times of its final responses to submissions in [from_us, to_us].
  [[nodiscard]] std::map<std::size_t, std::vector<std::int64_t>> finals_between(std::int64_t from_us,
                                                                                std::int64_t to_us) const;

 private:
  mutable std::mutex mutex_;
  History history_;
};

/// Returns the steady clock in microseconds.
std::int64_t now_us();

}  // namespace kimberlite::chaos

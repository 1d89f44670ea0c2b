// Checks the clients' recorded history against the logs of all nodes. The functions are pure. checker_test.cc triggers
// every kind of violation.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "proto/crypto/digest.h"
#include "tests/cluster/chaos/history.h"

namespace kimberlite::chaos {

/// Maximum number of messages in a verdict. Violations beyond it are only counted.
inline constexpr std::size_t kViolationMessagesMax = 20;

/// The kinds of safety violation.
enum class Violation : std::uint8_t {
  kLostEvent,      ///< An envelope was reported final but is in no log.
  kDoubledEvent,   ///< An envelope appears twice in one log.
  kInventedEvent,  ///< An envelope is in the log but was never submitted.
  kFork,           ///< Neither of two logs is a prefix of the other.
  kFalseFinality,  ///< An envelope was reported final at the wrong log position.
  kFalseRoot,      ///< A reported log root does not match the log at that size.
  kStaleRead,      ///< A node does not find an envelope that it earlier reported as final.
  kBackwards,      ///< A node's final height decreased.
  kOutOfOrder,     ///< An envelope precedes one that was final before it was submitted.
  kRefused,        ///< A valid envelope was refused.
  kEvidence,       ///< A node has evidence against a key that no fault caused to vote twice.
};
std::string_view violation_name(Violation violation);

/// One leaf of a node's log.
struct LogLeaf {
  Digest hash;                     ///< RFC 6962 leaf hash.
  std::optional<Digest> envelope;  ///< Id of the envelope. Empty for a block record.
  std::uint64_t height{};          ///< Height of the leaf's block.
  bool by_node{};                  ///< A node submitted this event itself, so no client recorded it.
};

struct NodeLog {
  std::string node;
  std::vector<LogLeaf> leaves;
};

struct Verdict {
  std::map<Violation, std::uint64_t> counts;  ///< Empty if there is no violation.
  std::vector<std::string> messages;          ///< The first kViolationMessagesMax violations, as "lost_event: ...".

  [[nodiscard]] std::uint64_t total() const;
};

/// Returns the violations in the history. `logs` must be read after the network has quiesced. Calls are compared with
/// the longest log.
Verdict check(const History& history, const std::vector<NodeLog>& logs);

}  // namespace kimberlite::chaos

// Finds the records that a proof must carry, so that its verifier can repeat the assessment (proven_records.h).
// Thread-safe if the state reader and the callback are.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "node/facts/concerns/assessor.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// The most bytes of related values in one proof. With their Merkle paths, they still fit into a client's response.
inline constexpr std::size_t kRelatedBytesMax = 16UL * 1024 * 1024;

/// Returns true if the receiver of a proof may read this value, or learn that it is absent.
using MayProve = std::function<bool(const std::string& key, const std::optional<std::string>& value)>;

/// Returns the keys of the other records that the assessment of the certificate with the state key `key` reads, or none
/// if there is no such certificate. It omits those that fail `may_prove`, and those beyond kRelatedRecordsMax or
/// kRelatedBytesMax. `block_time` is the time of the block that produced `state`.
std::set<std::string> related_to_certificate(const StateReader& state, TimeMs block_time, const std::string& key,
                                             const MayProve& may_prove);

/// Returns the keys of the other records that assess_in_chain() reads for `keys`, within the same limits. If the limits
/// are reached, the records for the first keys take precedence.
std::set<std::string> related_to_chain(const StateReader& state, TimeMs block_time,
                                       const std::vector<std::string>& keys);

/// Returns the concerns of the certificate, lot, licence or note with this state key, without those that it inherits.
/// Any other record has none. REQUIRES: `assessor` reads `state`.
Concerns assess_in_chain(Assessor& assessor, const StateReader& state, const std::string& key);

}  // namespace kimberlite::facts

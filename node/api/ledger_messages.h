// Builds the response messages of service.proto, for both gRPC and HTTP. Pure; thread-safe.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "kimberlite/v1/service.pb.h"
#include "node/access/reader.h"
#include "node/runtime/daemon/node.h"
#include "node/runtime/peers/checkpoints.h"
#include "proto/base/error.h"
#include "storage/store.h"

namespace kimberlite::api {

// Maximum length of a state key in a request. All real keys are shorter.
inline constexpr std::size_t kKeyBytesMax = 256;
inline constexpr const char* kKeyLengthMessage =
    "expected a record key of 1 to 256 bytes, such as certificate/BW-0002601";

/// Returns an error if the submission failed because the node was overloaded or unavailable. Returns nullopt for every
/// other outcome, even if the ledger's rules rejected the envelope.
std::optional<Error> service_error(const runtime::SubmitResult& result);

v1::SubmitResponse submit_response(const Digest& id, const runtime::SubmitResult& result);
/// Returns the SubmitMany response for an envelope that the node could not parse or had no capacity for.
v1::SubmitResponse service_error_response(const Digest& id, const Error& why);
v1::GetEnvelopeResponse envelope_response(const runtime::SubmitResult& result);
v1::GetStatusResponse status_response(const runtime::Node& node, const runtime::NodeStatus& status);

/// Returns the proof of `key`, or of its absence, against the state root of the snapshot `at`.
v1::MapProof map_proof(const storage::Snapshot& at, const std::string& key);

/// Builds a proof of the value of `key` in the snapshot `at`. The proof links the value to the state root, the root to
/// a block record in the log, and the record to the signed checkpoint `note`. The checkpoint may be newer than the
/// snapshot, so log hashes are read from the snapshot `newest`. Fails with STORE_CORRUPT.
Result<v1::StateProof> state_proof(const storage::Snapshot& at, const storage::Snapshot& newest,
                                   const runtime::Checkpoints::Note& note, const std::string& key);

/// Adds the values of `keys` to `proof` as its related records. REQUIRES: `proof` was built from the snapshot `at`.
void add_related(const storage::Snapshot& at, const std::set<std::string>& keys, v1::StateProof& proof);
/// If `proof` is that of a certificate, adds the records that its assessment reads and that `reader` may read whole.
void add_related(const storage::Snapshot& at, const access::Reader& reader, v1::StateProof& proof);

}  // namespace kimberlite::api

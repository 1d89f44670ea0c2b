// Handlers for the explorer's endpoints, which read the store rather than the tables. Times are in RFC 3339, and
// digests and keys are in hex. openapi.cc lists the fields.
// - GET /v1/blocks?before=HEIGHT&limit=N: final blocks, newest first.
// - GET /v1/block/HEIGHT and /v1/block/DIGEST: one final block.
// - GET /v1/epochs?before=EPOCH&limit=N: epochs with their validators, newest first.
// - GET /v1/epoch/EPOCH: one epoch.
// - GET /v1/misbehaviour: evidence of equivocation, and the number of disaster recovery conflicts.
//
// Blocks reveal when and how much the parties write, so only a reader who sees every event may read them. Epochs and
// the evidence that this node has seen are public, as they are over gRPC. Evidence that was reported on the ledger is
// included only for a reader who may list those records.
//
// Thread-safe if the backend is.
#pragma once

#include <cstdint>
#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

/// The number of blocks or epochs in a page, if the request has no `limit`.
inline constexpr std::uint64_t kExplorerPageDefault = 20;
/// The maximum number of blocks, epochs or entries of evidence in one response.
inline constexpr std::uint64_t kExplorerPageMax = 100;

// The response is 400 for an invalid or unknown parameter, 403 if the reader may not read blocks, and 404 for a block
// or epoch that this node does not have.
Result<ApiResponse> handle_block_list(const HttpBackend& backend, const ApiRequest& request);
Result<ApiResponse> handle_block(const HttpBackend& backend, const ApiRequest& request, std::string_view name);
Result<ApiResponse> handle_epoch_list(const HttpBackend& backend, const ApiRequest& request);
Result<ApiResponse> handle_epoch(const HttpBackend& backend, const ApiRequest& request, std::string_view name);
Result<ApiResponse> handle_misbehaviour(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api

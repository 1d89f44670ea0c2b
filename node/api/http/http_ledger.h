// Handlers for the ledger's status, records and envelopes. JSON field names match those of the command line.
// - GET /v1/status: the node's status.
// - GET /v1/record/KEY: one state record, such as /v1/record/certificate/BW-0002601.
// - GET /v1/proof/KEY: the record's proof, in the file format that `kimberlite verify` reads.
// - POST /v1/envelope: submits a serialised signed envelope and returns the outcome.
// - GET /v1/envelope/ID: the outcome of an earlier submission.
// - POST /v1/envelopes: submits {"envelopes": [BASE64, ...]} and returns the outcomes in the same order.
// - POST /v1/dry-run?key=HEX: dry-runs an envelope payload as if the key had signed it. Appends nothing.
// - GET /v1/code?text=TEXT: the text as a QR code.
// - GET /v1/schema: all events and records, with their fields and wire numbers.
//
// Thread-safe if the backend is.
#pragma once

#include <string_view>

#include "node/api/http/http_handler.h"

namespace kimberlite::api {

/// The paths that accept signed envelopes, singly and in batches.
inline constexpr std::string_view kEnvelopePath = "/v1/envelope";
inline constexpr std::string_view kEnvelopesPath = "/v1/envelopes";
/// The path that dry-runs an unsigned envelope payload.
inline constexpr std::string_view kDryRunPath = "/v1/dry-run";
/// A deprecated alias of kDryRunPath. Older clients use it.
inline constexpr std::string_view kDryRunAliasPath = "/v1/trial";

Result<ApiResponse> handle_status(const HttpBackend& backend, const ApiRequest& request);
/// `name` is a record's key.
Result<ApiResponse> handle_record(const HttpBackend& backend, const ApiRequest& request, std::string_view name);
Result<ApiResponse> handle_proof(const HttpBackend& backend, const ApiRequest& request, std::string_view name);
/// Submits the body of a POST. Otherwise looks up the envelope `id`.
Result<ApiResponse> handle_envelope(const HttpBackend& backend, const ApiRequest& request, std::string_view id);
Result<ApiResponse> handle_envelopes(const HttpBackend& backend, const ApiRequest& request);
Result<ApiResponse> handle_dry_run(const HttpBackend& backend, const ApiRequest& request);
Result<ApiResponse> handle_qr_code(const HttpBackend& backend, const ApiRequest& request);
Result<ApiResponse> handle_schema(const HttpBackend& backend, const ApiRequest& request);
Result<ApiResponse> handle_openapi(const HttpBackend& backend, const ApiRequest& request);

}  // namespace kimberlite::api

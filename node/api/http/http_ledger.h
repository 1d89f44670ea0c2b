// Handlers for the /v1/ endpoints other than table queries and the explorer's. JSON field names match those of the
// command line.
// - GET /v1/status: the node's status.
// - GET /v1/record/KEY: one state record, such as /v1/record/certificate/BW-0002601.
// - GET /v1/proof/KEY: the record's proof, in the file format that `kimberlite verify` reads.
// - GET /v1/opening/NUMBER: the decrypted values of a certificate, with their seeds (http_values.h).
// - POST /v1/envelope: submits a serialised signed envelope and returns the outcome.
// - GET /v1/envelope/ID: the outcome of an earlier submission.
// - POST /v1/envelopes: submits {"envelopes": [BASE64, ...]} and returns the outcomes in the same order.
// - POST /v1/dry-run?key=HEX: dry-runs an envelope payload as if the key had signed it. Appends nothing.
// - POST /v1/complete: fills in the missing fields of events (http_completion.h).
// - POST /v1/register: converts an office's spreadsheet to events (http_register.h).
// - GET /v1/actions?record=KEY&key=HEX: the events that the key may sign on a record now (http_guidance.h).
// - GET /v1/code?text=TEXT: the text as a QR code.
// - GET /v1/schema: all events and records, with their fields and wire numbers.
//
// Thread-safe if the backend is.
#pragma once

#include <optional>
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

/// Returns true if `path` accepts POST requests.
bool accepts_post(std::string_view path);

/// Handles a request for one of the endpoints listed in this file. Returns nullopt for any other path.
std::optional<ApiResponse> handle_ledger_request(const HttpBackend& backend, const ApiRequest& request,
                                                 std::string_view path);

}  // namespace kimberlite::api

// Builds the response to GET /v1/opening/NUMBER, which a node and the local console share. Thread-safe if the opener
// is.
#pragma once

#include <boost/json.hpp>

#include "kimberlite/v1/state.pb.h"
#include "proto/confidential/value.h"

namespace kimberlite::guidance {

/// Returns {"number": ..., "values": [{"commitment": hex, "seed": hex, "usd": "20524.27", "lines": [...]}]}, with each
/// value of the certificate that `open` opens. The caller must check that the reader may see them.
boost::json::object opening_to_json(const v1::CertificateRecord& certificate, const ValueOpener& open);

}  // namespace kimberlite::guidance

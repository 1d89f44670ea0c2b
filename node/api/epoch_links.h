// Reads epoch links from the store. A link proves how an epoch ended, for light clients, proofs and auditors.
// Thread-safe.
#pragma once

#include <google/protobuf/repeated_ptr_field.h>

#include "proto/base/types.h"
#include "storage/store.h"

namespace kimberlite::v1 {
class EpochLink;
}

namespace kimberlite::api {

/// Appends epoch links (proofs of how an epoch ended) to `out`, oldest first. Includes only the epochs whose final log
/// size is less than the limit `below`.
void add_epoch_links(const storage::Snapshot& state, LogSize below,
                     google::protobuf::RepeatedPtrField<v1::EpochLink>& out);

}  // namespace kimberlite::api

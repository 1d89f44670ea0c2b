// The document quota limits the bytes of files that each party may add. It holds at most `document_megabytes`, and
// refills by that amount in a year. It is separate from the write quota, so that files never block certificates.
// Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string_view>

#include "kimberlite/v1/genesis.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// A smaller file is charged this many bytes, because every node also pays for each file with a directory entry, a disk
/// block and messages.
inline constexpr std::int64_t kDocumentChargeBytesMin = 20'000;

/// Returns the bytes of a full quota.
std::int64_t yearly_document_bytes(const v1::Parameters& parameters);

/// Returns the bytes that would remain in the party's quota after it adds a file of `file_bytes` at the ledger's time
/// `now`. Fails with DOCUMENT_QUOTA_SPENT if too little is left.
Result<std::int64_t> document_quota_after(const Transaction& transaction, const v1::NetworkRecord& network,
                                          std::string_view party, TimeMs now, std::uint64_t file_bytes);

/// Deducts a file from the quota of the signer's party. Fails with DOCUMENT_QUOTA_SPENT.
Result<void> charge_document_quota(Context& context, std::uint64_t file_bytes);

}  // namespace kimberlite::ledger

// Relates the stored figures of a receipt's supplements to their history lines. Thread-safe: no
// state. A returned pointer is valid until the certificate changes.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/context.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

struct Supplement {
  int line{};                      ///< Its position in the certificate's history.
  const v1::Delivery* delivery{};  ///< Null if the record lacks its figures.
};

/// Returns the supplements, oldest first, except those of a receipt that an older rules version cleared.
std::vector<Supplement> standing_supplements(const v1::CertificateRecord& certificate);

/// Returns the figures of the supplement with this id, or null.
const v1::Delivery* find_delivery(const v1::CertificateRecord& certificate, std::string_view id);

/// Returns the date of a supplement that states `day`, or 0 for none, in days since 1970-01-01. Fails with BAD_DATES if
/// it is before the first delivery, in the future, or late without a cause.
Result<std::int32_t> delivery_day(const Context& context, const v1::CertificateRecord& certificate, std::int32_t day,
                                  bool has_cause);

/// Returns the receipt's total weight and value, less those of the supplements whose figures it has.
v1::Delivery first_delivery(const v1::CertificateRecord& certificate);
/// Fails with BAD_AMOUNT if a correction leaves nothing of the receipt's totals for the first delivery.
Result<void> require_first_delivery(const v1::CertificateRecord& before, const v1::CertificateRecord& after);

}  // namespace kimberlite::ledger

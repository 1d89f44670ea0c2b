// What is left of a lot or a confirmed import. Weights are in hundredths of a carat. Thread-safe: pure.
#pragma once

#include <cstdint>
#include <string>

#include "kimberlite/v1/state.pb.h"
#include "proto/base/explanation.h"

namespace kimberlite::ledger {

/// Returns the carats that have left a lot or an import, by re-exports and write-offs.
template <typename Record>
std::int64_t used_centicarats(const Record& source) {
  return source.drawn_centicarats() + source.written_off_centicarats();
}

/// Return the carats that are still in stock, including frozen ones.
std::int64_t remaining_centicarats(const v1::LotRecord& lot);
std::int64_t remaining_centicarats(const v1::CertificateRecord& import);

/// Returns a clause for messages, such as "re-exports draw 5.00 ct and write-offs take 2.00 ct".
std::string describe_use(const v1::CertificateRecord& import);
/// Returns the advice for freeing an import's used carats, as a sentence that lacks its first word, such as "First".
Remedy advice_on_use(const v1::CertificateRecord& import);

}  // namespace kimberlite::ledger

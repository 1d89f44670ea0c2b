// Divides a certificate's goods into the part that its exporter mined and the part that it takes from sources. Mixed
// production has both. Weights are in hundredths of a carat. Thread-safe: no state.
#pragma once

#include <cstdint>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/lookups/origin_set.h"
#include "proto/base/error.h"

namespace kimberlite::ledger {

/// Returns true for production that is mixed with imported goods. `Goods` is a certificate's record or its issue.
template <typename Goods>
bool is_mixed_production(const Goods& goods) {
  return goods.mined_centicarats() != 0;
}

/// Returns true if an issue or a correction states either part of mixed production, even if a client has yet to
/// complete it.
template <typename Event>
bool states_parts(const Event& event) {
  return event.mined_centicarats() != 0 || event.imported_centicarats() != 0;
}

/// Returns true if the issue has goods that need sources, even if a client has yet to complete it.
inline bool has_imported_goods(const v1::CertificateIssue& issue) {
  return issue.basis() == v1::BASIS_REEXPORT || (issue.basis() == v1::BASIS_PRODUCTION && states_parts(issue));
}

/// Returns the carats that the exporter mined itself. That is 0 for a re-export and for a recorded certificate.
template <typename Goods>
std::int64_t mined_weight(const Goods& goods) {
  if (goods.basis() != v1::BASIS_PRODUCTION) return 0;
  return is_mixed_production(goods) ? goods.mined_centicarats() : goods.weight_centicarats();
}

/// Returns the carats that the sources must cover. That is 0 for a recorded certificate.
template <typename Goods>
std::int64_t sourced_weight(const Goods& goods) {
  return goods.basis() == v1::Basis{} ? 0 : goods.weight_centicarats() - mined_weight(goods);
}

/// Returns the origins of the mined part. REQUIRES: the certificate is for production.
OriginSet mined_origins(const v1::CertificateRecord& certificate);

/// How an issue or a correction divides the weight. It refers to the event, which must outlive it.
struct StatedParts {
  std::int64_t weight{};
  std::int64_t mined{};
  std::int64_t imported{};
  std::string_view mined_origin;
  const google::protobuf::RepeatedPtrField<v1::Source>* sources{};
  bool is_allocated{};
};

template <typename Event>
StatedParts parts_of(const Event& event) {
  return {event.weight_centicarats(), event.mined_centicarats(), event.imported_centicarats(),
          event.mined_origin(),       &event.sources(),          event.allocated()};
}

/// Checks that production has a mined part exactly if it has sources, that both add up to the weight, and that
/// `origins` include that of the mined part. Goods of another basis have no mined part. Reads no record. Fails with
/// ORIGIN_NOT_PROVEN, BAD_AMOUNT or SOURCES_NOT_EQUAL.
Result<void> check_parts(v1::Basis basis, const StatedParts& parts, const OriginSet& origins);

/// Returns how own and imported stones can share a certificate under this rules version.
Remedy advice_on_mixing(std::uint32_t rules_version);

}  // namespace kimberlite::ledger

#include "node/facts/source_origins.h"

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/transaction.h"
#include "proto/base/formats.h"

namespace kimberlite::facts {

std::optional<ledger::OriginSet> origins_of_sources(const StateReader& state, const v1::CertificateIssue& issue) {
  if (issue.sources().empty()) return std::nullopt;
  const ledger::Transaction records(state);
  ledger::OriginSet origins;
  for (const v1::Source& source : issue.sources()) {
    if (!is_holder_code(source.number())) return std::nullopt;
    if (const auto import = records.find<v1::CertificateRecord>(source.number()))
      origins.add(ledger::origins_of(*import));
    else if (const auto lot = records.find<v1::LotRecord>(source.number()))
      origins.add(ledger::origins_of(*lot));
    else
      return std::nullopt;
  }
  return origins;
}

}  // namespace kimberlite::facts

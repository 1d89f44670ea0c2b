// Builds evidence files for any state, signed by the sample network, for tests and fuzz targets.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/custody/evidence.h"
#include "node/custody/evidence_format.h"
#include "tests/unit/proto/sample_proof.h"

namespace kimberlite::test {

/// Adds a record with its proof at the end of the file.
inline void add_proven_record(v1::CustodyEvidence& evidence, const StateValues& state, const std::string& key) {
  *evidence.add_records() = make_proven_record(state, key);
}

/// Returns every certificate that names one of the records as a source, whatever its state.
inline std::vector<std::string> scan_for_reexports(const StateValues& state, const std::vector<std::string>& names) {
  std::set<std::string> found;
  v1::CertificateRecord certificate;
  for (const auto& [key, value] : state)
    if (key.starts_with("certificate/") && certificate.ParseFromString(value))
      for (const v1::Source& source : certificate.sources())
        if (std::ranges::count(names, source.number()) > 0) found.insert(certificate.number());
  return {found.begin(), found.end()};
}

/// Returns the evidence for the certificate `id`. Fails like custody::select_evidence().
inline Result<v1::CustodyEvidence> make_evidence(const StateValues& state, const std::string& id,
                                                 std::size_t records_max = custody::kEvidenceRecordsMax) {
  struct Values : StateReader {
    explicit Values(const StateValues& all) : values(all) {}
    [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
      const auto found = values.find(std::string(key));
      return found == values.end() ? std::nullopt : std::optional(found->second);
    }
    const StateValues& values;
  };
  const auto find = [&](const std::vector<std::string>& names, std::size_t) -> Result<std::vector<std::string>> {
    return scan_for_reexports(state, names);
  };
  TRY_ASSIGN(const v1::CustodyEvidence selected, custody::select_evidence(Values(state), find, id, records_max));
  v1::CustodyEvidence evidence = selected;
  evidence.clear_records();
  evidence.set_genesis(sample_network().bytes);
  *evidence.mutable_certificate() = make_proof_in(state, "certificate/" + id);
  for (const v1::ProvenRecord& record : selected.records()) add_proven_record(evidence, state, record.key());
  evidence.set_format(std::string(custody::required_format(evidence)));
  return evidence;
}

}  // namespace kimberlite::test

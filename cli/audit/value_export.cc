#include "cli/audit/value_export.h"

#include <absl/strings/str_cat.h>

#include <map>
#include <set>
#include <utility>

#include "node/ledger/state_key.h"
#include "proto/base/encoding.h"
#include "proto/confidential/prices.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {
namespace {

struct ExportedSeed {
  std::string seed;
  bool has_opened = false;
};
using SeedsByCommitment = std::map<std::string, ExportedSeed>;

std::unexpected<Error> invalid_export(std::string_view field, const std::string& cause) {
  return fail(Reason::PROOF_INVALID, field, cause);
}

/// Returns the proven record with the values that `seeds` open, or nullopt if it does not belong in an export.
std::optional<ExportedCertificate> open_exported_record(const ProvenState& proven, const Digest& chain_id,
                                                        SeedsByCommitment& seeds) {
  ExportedCertificate certificate{
      .record = {}, .height = proven.height, .block_time = proven.block_time_ms, .values = {}};
  const auto add = [&](std::string_view role, const v1::ConfidentialValue& value) {
    ExportedValue& entry = certificate.values.emplace_back(ExportedValue{role, std::nullopt});
    const auto found = seeds.find(value.commitment());
    if (found == seeds.end()) return;
    // Another certificate can have a copy of the commitment that does not open, so one failure proves nothing.
    entry.opened = open_value(value, chain_id.view(), found->second.seed);
    if (entry.opened) found->second.has_opened = true;
  };
  if (!proven.value) return std::nullopt;
  if (proven.key.starts_with(ledger::key_of<v1::CorrectionRecord>())) {
    v1::CorrectionRecord correction;
    if (!correction.ParseFromString(*proven.value) || correction.state() != v1::CORRECTION_STATE_APPLIED ||
        !correction.before().has_certificate())
      return std::nullopt;
    certificate.record = correction.before().certificate();
    for (const v1::ConfidentialValue* value : replaced_values(correction)) add("earlier", *value);
    return certificate;
  }
  if (!certificate.record.ParseFromString(*proven.value) ||
      proven.key != ledger::key_of<v1::CertificateRecord>(certificate.record.number()))
    return std::nullopt;
  if (certificate.record.has_declared_value()) add("declared", certificate.record.declared_value());
  for (const v1::ConfidentialValue& value : certificate.record.received_values()) add("received", value);
  for (const v1::ConfidentialValue& value : certificate.record.earlier_values()) add("earlier", value);
  return certificate;
}

}  // namespace

std::vector<const v1::ConfidentialValue*> replaced_values(const v1::CorrectionRecord& correction) {
  std::vector<const v1::ConfidentialValue*> values = values_of(correction.before().certificate());
  for (const v1::ConfidentialValue* kept : values_of(correction.after().certificate()))
    std::erase_if(values, [&](const v1::ConfidentialValue* value) { return is_same_value(*value, *kept); });
  return values;
}

Result<std::vector<ExportedCertificate>> verify_value_export(const v1::ValueExport& content,
                                                             const GenesisDocument& genesis) {
  if (content.proofs().empty() || content.seeds().empty())
    return invalid_export("proofs", "the export has no certificates or no seeds");
  SeedsByCommitment seeds;
  for (const v1::ValueSeed& entry : content.seeds())
    if (!seeds.emplace(entry.commitment(), ExportedSeed{entry.seed()}).second)
      return invalid_export("seeds", "the export has two seeds for the commitment " + to_hex(entry.commitment()));
  std::vector<ExportedCertificate> certificates;
  std::set<std::string> keys;
  for (const std::string& proof : content.proofs()) {
    const std::string field = absl::StrCat("proofs[", certificates.size(), "]");
    const auto proven = verify_state_proof(proof, genesis);
    if (!proven) return fail(proven.error().reason, field, proven.error().message);
    auto certificate = open_exported_record(*proven, genesis.chain_id, seeds);
    if (!certificate)
      return invalid_export(field, "the proof does not show a certificate, or an applied correction of one");
    if (!keys.insert(proven->key).second)
      return invalid_export(field, proven->key.substr(proven->key.find('/') + 1) + " appears twice");
    certificates.push_back(*std::move(certificate));
  }
  for (const auto& [commitment, entry] : seeds)
    if (!entry.has_opened)
      return invalid_export("seeds", absl::StrCat("the seed for the commitment ", to_hex(commitment),
                                                  " opens no value of the proven certificates"));
  return certificates;
}

}  // namespace kimberlite::cli

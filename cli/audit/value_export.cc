#include "cli/audit/value_export.h"

#include <absl/strings/str_cat.h>

#include <map>
#include <set>
#include <utility>

#include "node/ledger/state_key.h"
#include "proto/base/encoding.h"
#include "proto/state/state_proof.h"

namespace kimberlite::cli {
namespace {

struct ExportedSeed {
  std::string seed;
  bool has_opened = false;
};
using SeedsByCommitment = std::map<std::string, ExportedSeed>;

std::unexpected<Error> invalid_export(std::string field, std::string message) {
  return fail(Reason::PROOF_INVALID, std::move(field), std::move(message));
}

Result<ExportedCertificate> proven_certificate(const std::string& proof, const GenesisDocument& genesis,
                                               const std::string& field) {
  const auto proven = verify_state_proof(proof, genesis);
  if (!proven) return fail(proven.error().reason, field, proven.error().message);
  ExportedCertificate certificate{
      .record = {}, .height = proven->height, .block_time = proven->block_time_ms, .values = {}};
  if (!proven->value || !certificate.record.ParseFromString(*proven->value) ||
      proven->key != ledger::key_of<v1::CertificateRecord>(certificate.record.number()))
    return invalid_export(field, "the proof does not show a certificate");
  return certificate;
}

void open_exported_values(ExportedCertificate& certificate, const Digest& chain_id, SeedsByCommitment& seeds) {
  const auto add = [&](std::string_view role, const v1::ConfidentialValue& value) {
    ExportedValue& entry = certificate.values.emplace_back(ExportedValue{role, std::nullopt});
    const auto found = seeds.find(value.commitment());
    if (found == seeds.end()) return;
    // Another certificate can have a copy of the commitment that does not open, so one failure proves nothing.
    entry.opened = open_value(value, chain_id.view(), found->second.seed);
    if (entry.opened) found->second.has_opened = true;
  };
  if (certificate.record.has_declared_value()) add("declared", certificate.record.declared_value());
  for (const v1::ConfidentialValue& value : certificate.record.received_values()) add("received", value);
  for (const v1::ConfidentialValue& value : certificate.record.earlier_values()) add("earlier", value);
}

}  // namespace

Result<std::vector<ExportedCertificate>> verify_value_export(const v1::ValueExport& content,
                                                             const GenesisDocument& genesis) {
  if (content.proofs().empty() || content.seeds().empty())
    return invalid_export("proofs", "the export has no certificates or no seeds");
  SeedsByCommitment seeds;
  for (const v1::ValueSeed& entry : content.seeds())
    if (!seeds.emplace(entry.commitment(), ExportedSeed{entry.seed()}).second)
      return invalid_export("seeds", "the export has two seeds for the commitment " + to_hex(entry.commitment()));
  std::vector<ExportedCertificate> certificates;
  std::set<std::string> numbers;
  for (const std::string& proof : content.proofs()) {
    const std::string field = absl::StrCat("proofs[", certificates.size(), "]");
    TRY_ASSIGN(auto certificate, proven_certificate(proof, genesis, field));
    if (!numbers.insert(certificate.record.number()).second)
      return invalid_export(field, certificate.record.number() + " appears twice");
    open_exported_values(certificate, genesis.chain_id, seeds);
    certificates.push_back(std::move(certificate));
  }
  for (const auto& [commitment, entry] : seeds)
    if (!entry.has_opened)
      return invalid_export("seeds", absl::StrCat("the seed for the commitment ", to_hex(commitment),
                                                  " opens no value of the proven certificates"));
  return certificates;
}

}  // namespace kimberlite::cli

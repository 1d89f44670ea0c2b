#include "cli/proofs/verified_file.h"

#include <utility>

#include "cli/signing/certificate_records.h"
#include "kimberlite/v1/custody.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/proven_records.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "proto/base/assert.h"
#include "proto/base/formats.h"
#include "proto/messages/schema.h"
#include "proto/messages/strict.h"

namespace kimberlite::cli {
namespace {

template <typename Message>
Message parse_verified_file(const std::string& bytes) {
  Message message;
  const bool is_parsed = message.ParseFromString(bytes);
  KIMBERLITE_ASSERT(is_parsed, "a verified file parses");
  return message;
}

Result<VerifiedFile> with_signed_log(const v1::StateProof& proof, ProvenState proven, const GenesisDocument& genesis) {
  v1::EpochChain chain;
  *chain.mutable_links() = proof.epochs();
  TRY_ASSIGN(SignedLog log, verify_signed_log(proof.checkpoint(), serialize_canonical(chain), genesis));
  return VerifiedFile{genesis, std::move(proven), std::move(log), LogSize{proof.record_index() + 1}};
}

/// Returns why the absence of the record says nothing about a printed certificate, or "".
std::string why_inconclusive(const ProvenState& proven, const GenesisDocument& genesis) {
  if (proven.value) return "";
  const std::string number = proven.key.substr(proven.key.find('/') + 1);
  const std::string caveat = " The proof does not show whether a printed certificate with this number is genuine.";
  if (!proven.key.starts_with(kProvenRecordings) && !proven.key.starts_with(kProvenCertificate)) return "";
  const auto spellings =
      genesis_records(genesis).read([&](const StateReader& state) { return facts::spellings_of_id(state, number); });
  if (spellings && spellings->size() > 1)
    return "The ledger may have this number as " + spellings->back() + "." + caveat;
  if (proven.key.starts_with(kProvenRecordings)) return "No importer had recorded " + number + " from paper." + caveat;
  if (is_recorded_id(number))
    return "No importer's record had this id, but the number may have other records." + caveat;
  const auto is_unconnected = genesis_records(genesis).read(
      [&](const StateReader& state) { return is_listed_as_unconnected(state, prefix_holder_now(state, number)); });
  if (!is_unconnected.value_or(false)) return "";
  return "The exporter did not use this ledger when it was founded, and importers record its certificates under other "
         "keys." +
         caveat;
}

}  // namespace

ProvenValues VerifiedFile::values() const {
  ProvenValues all = proven.related;
  all.emplace(proven.key, proven.value);
  if (evidence) all.insert(evidence->records.begin(), evidence->records.end());
  return all;
}

Result<VerifiedFile> verify_proof_file(const std::string& bytes, const GenesisDocument& genesis) {
  TRY_ASSIGN(ProvenState proven, verify_state_proof(bytes, genesis));
  return with_signed_log(parse_verified_file<v1::StateProof>(bytes), std::move(proven), genesis);
}

Result<VerifiedFile> verify_evidence_file(const std::string& bytes) {
  TRY_ASSIGN(custody::VerifiedEvidence evidence, custody::verify_evidence(bytes));
  TRY_ASSIGN(VerifiedFile file, with_signed_log(parse_verified_file<v1::CustodyEvidence>(bytes).certificate(),
                                                evidence.certificate, evidence.genesis));
  file.evidence = std::move(evidence);
  return file;
}

std::string limits_of_absence(const ProvenState& proven, const GenesisDocument& genesis) {
  std::string cause = why_inconclusive(proven, genesis);
  if (!cause.empty() || proven.value || !proven.key.starts_with(kProvenCertificate)) return cause;
  return "The exporter may have returned to paper since the ledger was founded, which this file cannot show. Check "
         "the number at a node before you treat a printed certificate as forged.";
}

std::string state_of_proven_certificate(const ProvenState& proven) {
  v1::CertificateRecord record;
  if (!proven.key.starts_with(kProvenCertificate) || !proven.value || !record.ParseFromString(*proven.value)) return "";
  const auto* state = v1::CertificateState_descriptor()->FindValueByNumber(record.state());
  return state == nullptr ? "" : value_name(*state);
}

std::optional<facts::CertificateAssessment> assess_proven_certificate(const ProvenState& proven,
                                                                      const GenesisDocument& genesis) {
  if (!proven.key.starts_with(kProvenCertificate) || !why_inconclusive(proven, genesis).empty()) return std::nullopt;
  if (!proven.value) return facts::assessment_with(v1::PAPER_VERDICT_NOT_ISSUED);
  return facts::assess_proof(proven, genesis.genesis->clock() == v1::CLOCK_REPLAY);
}

}  // namespace kimberlite::cli

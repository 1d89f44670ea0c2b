#include "proto/state/state_proof.h"

#include <google/protobuf/io/coded_stream.h>

#include <algorithm>
#include <limits>
#include <span>
#include <utility>
#include <vector>

#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/proof.pb.h"
#include "proto/base/printable.h"
#include "proto/genesis/genesis_copy.h"
#include "proto/log/block.h"
#include "proto/log/merkle_log.h"
#include "proto/messages/forms.h"
#include "proto/messages/strict.h"
#include "proto/state/state_map.h"
#include "proto/validators/epoch_chain.h"

namespace kimberlite {
namespace {

constexpr std::uint32_t kFormat = 1;
constexpr StrictLimits kProofLimits{.text_bytes_max = kNoteBytesMax,
                                    .repeated_max = std::max<std::size_t>(kEpochLinksMax, kRelatedRecordsMax)};

void append_likely_cause(Error& error, const Explanation& likely_cause) {
  error.message = likely_cause.prefixed(error.message.sentences() + " Likely cause: ");
}

// Adds the name of the failed proof step and its likely cause to an error.
std::unexpected<Error> step_error(std::string_view step, Error error, const Explanation& likely_cause) {
  error.field = error.field.empty() ? std::string(step) : std::string(step) + "." + error.field;
  append_likely_cause(error, likely_cause);
  return std::unexpected(std::move(error));
}

std::unexpected<Error> step_error(std::string_view step, Explanation message, const Explanation& likely_cause) {
  return step_error(step, Error{Reason::PROOF_INVALID, "", std::move(message)}, likely_cause);
}

// Returns true if the bytes look like a protobuf message that was truncated in the middle of a field.
bool ends_inside_a_field(std::string_view file) {
  if (file.size() > std::numeric_limits<int>::max()) return false;
  google::protobuf::io::CodedInputStream input(reinterpret_cast<const std::uint8_t*>(file.data()),
                                               static_cast<int>(file.size()));
  constexpr std::uint32_t kVarint = 0;
  constexpr std::uint32_t kLengthDelimited = 2;
  while (const std::uint32_t tag = input.ReadTag()) {
    std::uint64_t value = 0;
    if (!input.ReadVarint64(&value)) return true;
    if ((tag & 7) == kVarint) continue;
    if ((tag & 7) != kLengthDelimited) return false;
    if (value > file.size() - static_cast<std::size_t>(input.CurrentPosition())) return true;
    input.Skip(static_cast<int>(value));
  }
  return static_cast<std::size_t>(input.CurrentPosition()) < file.size();
}

Result<void> parse_proof_file(std::string_view file, v1::StateProof& proof) {
  Result<void> parsed = parse_strict(file, proof, kProofLimits);
  if (!parsed && ends_inside_a_field(file)) {
    return fail(Reason::PROOF_TRUNCATED, "",
                "the proof file ends in the middle of a field, after " + std::to_string(file.size()) + " bytes");
  }
  if (!parsed) return parsed;
  if (proof.checkpoint().empty())
    return fail(Reason::PROOF_TRUNCATED, "checkpoint", "the proof file has no checkpoint");
  if (proof.format() != kFormat)
    return fail(Reason::FIELD_OUT_OF_RANGE, "format", "this release supports only format 1 of proof files",
                "Use a release that supports this file's format, or fetch the proof again.");
  if (std::cmp_greater(proof.related_size(), kRelatedRecordsMax))
    return fail(Reason::FIELD_OUT_OF_RANGE, "related",
                "a proof may have at most " + std::to_string(kRelatedRecordsMax) + " related records");
  return check_forms(proof);
}

Result<std::vector<Digest>> read_digests(std::string_view field,
                                         const google::protobuf::RepeatedPtrField<std::string>& list) {
  std::vector<Digest> digests;
  for (const std::string& bytes : list) {
    const std::optional<Digest> digest = Digest::from_bytes(bytes);
    if (!digest) {
      return fail(Reason::PROOF_TRUNCATED, std::string(field) + "[" + std::to_string(digests.size()) + "]",
                  "the hash has " + std::to_string(bytes.size()) + " bytes instead of 32");
    }
    digests.push_back(*digest);
  }
  return digests;
}

/// Verifies the epoch links, and returns the validator sets up to the epoch in which the checkpoint was signed.
Result<EpochSets> check_epochs(const v1::StateProof& proof, const GenesisDocument& genesis) {
  auto known = verify_epoch_chain(genesis, std::span<const v1::EpochLink* const>(
                                               proof.epochs().data(), static_cast<std::size_t>(proof.epochs_size())));
  if (!known) {
    Error error = std::move(known.error());
    append_likely_cause(error, "an epoch link (the proof of a validator change) was altered or is missing");
    return std::unexpected(std::move(error));
  }
  if (!known->closing_sizes.empty() && known->closing_sizes.back().value >= proof.log_size()) {
    return step_error("epochs",
                      "the last epoch link ends at " + std::to_string(known->closing_sizes.back().value) +
                          " leaves, but the checkpoint covers " + std::to_string(proof.log_size()),
                      "the proof includes epoch links that are newer than its checkpoint");
  }
  return known;
}

Result<VerifiedCheckpoint> check_checkpoint(const v1::StateProof& proof, const GenesisDocument& genesis,
                                            const ValidatorSet& validators) {
  Result<VerifiedCheckpoint> verified =
      verify_checkpoint(proof.checkpoint(), genesis.genesis->network_name(), validators, validators.weak_quorum_size());
  if (!verified) {
    return step_error("checkpoint", std::move(verified.error()),
                      "the checkpoint was altered, or belongs to a different network or epoch than the block record");
  }
  // A signed note may normally carry signatures by unknown keys. A proof file must not, so that any damage is detected.
  const Result<SignedNote> note = parse_note(proof.checkpoint());
  if (note && note->signatures.size() != verified->signers.size()) {
    return step_error("checkpoint",
                      "the checkpoint has " + std::to_string(note->signatures.size()) + " signature lines, but only " +
                          std::to_string(verified->signers.size()) + " validators of the epoch signed",
                      "a signature line was altered or repeated, or its key does not belong to a validator");
  }
  if (verified->checkpoint.size.value != proof.log_size()) {
    return step_error("checkpoint",
                      "the checkpoint covers " + std::to_string(verified->checkpoint.size.value) +
                          " leaves, but the proof is for " + std::to_string(proof.log_size()),
                      "the proof and the checkpoint come from two different responses");
  }
  return verified;
}

Result<void> check_inclusion(const v1::StateProof& proof, const Checkpoint& checkpoint) {
  TRY_ASSIGN(const std::vector<Digest> path, read_digests("inclusion", proof.inclusion()));
  Result<void> included = verify_inclusion(leaf_hash(proof.record_leaf()), LogIndex{proof.record_index()},
                                           LogSize{proof.log_size()}, path, checkpoint.root);
  if (!included)
    return step_error("inclusion", std::move(included.error()),
                      "the block record or the path to the log root was altered");
  return {};
}

// Runs before anything is verified, so that a proof from another network gets a clear error rather than a signature
// failure.
Result<void> check_network(const v1::StateProof& proof, const GenesisDocument& genesis) {
  const Result<BlockHeader> header = decode_block_leaf(proof.record_leaf());
  if (!header || header->chain_id == genesis.chain_id) return {};
  if (Explanation cause = explain_layout_mismatch(genesis, header->chain_id.hex()); !cause.empty())
    return fail(Reason::WRONG_NETWORK, "record.chain_id", std::move(cause));
  return step_error(
      "record",
      Error{Reason::WRONG_NETWORK, "chain_id",
            "the proof is for network " + header->chain_id.hex() + ", but the genesis document is for network " +
                genesis.chain_id.hex()},
      {"the proof belongs to another network, or the genesis document was edited or reformatted, which changes the "
       "chain id",
       "Check that you have the original genesis document. If you do, do not trust this proof."});
}

Result<BlockHeader> check_record(const v1::StateProof& proof, const EpochSets& known) {
  Result<BlockHeader> header = decode_block_leaf(proof.record_leaf());
  if (!header)
    return step_error("record", std::move(header.error()),
                      "the proof points to a log entry that is not a block record");
  if (header->record_index().value != proof.record_index()) {
    return step_error("record",
                      "the block record gives its log index as " + std::to_string(header->record_index().value) +
                          ", but the proof gives " + std::to_string(proof.record_index()),
                      "the block record was taken from another position in the log");
  }
  const ValidatorSet* voters = known.for_epoch(header->epoch);
  if (voters == nullptr) {
    return step_error("record",
                      "the block record is from epoch " + std::to_string(header->epoch.value) +
                          ", but the epoch links reach only epoch " + std::to_string(known.sets.size()),
                      "epoch links are missing from the proof");
  }
  if (header->validators != voters->digest()) {
    return step_error("record",
                      "the block record names the validator set " + header->validators.hex() +
                          ", but its epoch has the set " + voters->digest().hex(),
                      "the block record was altered, or was signed by validators of another epoch");
  }
  return header;
}

}  // namespace

Result<void> verify_map_proof(const Digest& state_root, std::string_view key, std::string_view value,
                              const v1::MapProof& proof) {
  TRY_ASSIGN(std::vector<Digest> siblings, read_digests("map.siblings", proof.siblings()));
  StateMapProof map{std::move(siblings), std::nullopt};
  const std::string& other_path = proof.other_leaf_path();
  const std::string& other_value = proof.other_leaf_value_digest();
  if (!other_path.empty() || !other_value.empty()) {
    const std::optional<Digest> path = Digest::from_bytes(other_path);
    const std::optional<Digest> digest = Digest::from_bytes(other_value);
    if (!path || !digest) {
      return fail(
          Reason::PROOF_TRUNCATED, "map.other_leaf_path",
          "the proof that the record does not exist is damaged: the two hashes of the neighbouring record have " +
              std::to_string(other_path.size()) + " and " + std::to_string(other_value.size()) +
              " bytes instead of 32 each");
    }
    map.other_leaf = StateMapProof::OtherLeaf{*path, *digest};
  }
  Result<void> holds = verify_state_map(state_root, key, value.empty() ? std::nullopt : std::optional(value), map);
  // A list whose last entry was removed stays in the state as a record of no bytes, which means the same as no record.
  if (!holds && value.empty() && verify_state_map(state_root, key, value, map)) return {};
  if (!holds) {
    return step_error("map", std::move(holds.error()),
                      "the key, the value or the path to the state root was altered, or belongs to another block");
  }
  return {};
}

Result<void> append_proven_record(const ProvenState& proven, const v1::ProvenRecord& record, ProvenValues& values) {
  const std::string& key = record.key();
  const auto invalid = [&](const char* problem) { return fail(Reason::PROOF_INVALID, printable(key), problem); };
  if (!record.has_map()) return invalid("this record has no proof");
  if (!verify_map_proof(proven.state_root, key, record.value(), record.map()))
    return invalid("this record or its proof was altered, so it does not match the signed ledger");
  if (key == proven.key || proven.related.contains(key) || (!values.empty() && key <= values.rbegin()->first))
    return invalid("this record is repeated or out of order");
  values.emplace_hint(values.end(), key, record.value().empty() ? std::nullopt : std::optional(record.value()));
  return {};
}

// Verifies from the signatures down to the value. Each step is checked against what the previous step proved, so the
// first step that fails is the faulty one.
Result<ProvenState> verify_state_proof(std::string_view file, const GenesisDocument& genesis) {
  v1::StateProof proof;
  TRY(parse_proof_file(file, proof));
  TRY(check_network(proof, genesis));
  TRY_ASSIGN(EpochSets known, check_epochs(proof, genesis));
  TRY_ASSIGN(VerifiedCheckpoint checkpoint, check_checkpoint(proof, genesis, known.sets.back()));
  TRY(check_inclusion(proof, checkpoint.checkpoint));
  TRY_ASSIGN(const BlockHeader header, check_record(proof, known));
  TRY(verify_map_proof(header.state_root, proof.key(), proof.value(), proof.map()));
  ProvenState proven;
  proven.key = proof.key();
  if (!proof.value().empty()) proven.value = proof.value();
  proven.height = header.height;
  proven.block_time_ms = header.time_ms;
  proven.state_root = header.state_root;
  proven.checkpoint = std::move(checkpoint);
  proven.epoch = Epoch{known.sets.size()};
  proven.validators = std::move(known.sets.back());
  proven.recoveries = std::move(known.recoveries);
  for (const v1::ProvenRecord& record : proof.related())
    if (Result<void> added = append_proven_record(proven, record, proven.related); !added)
      return step_error("related", std::move(added.error()), "the file was edited, or was damaged in transit");
  return proven;
}

}  // namespace kimberlite

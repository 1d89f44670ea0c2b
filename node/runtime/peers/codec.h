// Converts between the consensus library's types and their protobuf forms (kimberlite.v1), for the network, the vote
// journal and the store. Decoding checks only the structure; consensus::verify_message checks the content. Thread-safe.
#pragma once

#include <string>
#include <string_view>

#include "consensus/actions.h"
#include "node/runtime/peers/checkpoints.h"
#include "proto/base/error.h"
#include "proto/log/block.h"

namespace kimberlite {
namespace v1 {
class QuorumCertificate;
class QuorumCertificateRequest;
class CheckpointSignature;
class CosignedCheckpoint;
class Vote;
}  // namespace v1

namespace runtime {

void encode(const consensus::Vote& vote, v1::Vote& out);
void encode(const consensus::QuorumCertificate& certificate, v1::QuorumCertificate& out);
void encode(const CheckpointVote& vote, v1::CheckpointSignature& out);
/// REQUIRES: the vote has a cosignature.
void encode(const CheckpointVote& vote, v1::CosignedCheckpoint& out);

/// The decoders fail with MALFORMED or FIELD_OUT_OF_RANGE, naming the invalid field.
Result<consensus::Vote> decode(const v1::Vote& vote);
Result<consensus::QuorumCertificate> decode(const v1::QuorumCertificate& certificate);

/// Serialises a certificate in the form that the store keeps.
std::string encode_certificate(const consensus::QuorumCertificate& certificate);
Result<consensus::QuorumCertificate> decode_certificate(std::string_view bytes);

/// Serialises a record as a vote journal payload.
std::string encode_record(const consensus::JournalRecord& record);
Result<consensus::JournalRecord> decode_record(std::uint64_t sequence, std::string_view payload);

/// Serialises two conflicting votes, and the validator that signed them, as a v1::EvidencePair.
std::string encode_evidence(const consensus::Evidence& evidence, const Validator& validator);
std::string encode_evidence(const CheckpointContradiction& contradiction);

/// Serialises an epoch link: the record of the block that closed an epoch, its finalization, and the next validator
/// set.
std::string encode_epoch_link(std::string_view record_leaf, const consensus::QuorumCertificate& finalization,
                              const ValidatorSet& next);
/// Returns the finalization in an epoch link. REQUIRES: the link came from encode_epoch_link().
consensus::QuorumCertificate finalization_of_link(std::string_view epoch_link);
/// Returns the next epoch's validator set from an epoch link. REQUIRES: the link came from encode_epoch_link().
ValidatorSet validators_of_link(std::string_view epoch_link);
/// Returns the header of the block that closed the epoch. REQUIRES: the link came from encode_epoch_link().
BlockHeader closing_block_of_link(std::string_view epoch_link);

}  // namespace runtime
}  // namespace kimberlite

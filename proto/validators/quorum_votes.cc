#include "proto/validators/quorum_votes.h"

#include <string>

#include "kimberlite/v1/consensus.pb.h"
#include "proto/base/assert.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite {

Result<void> check_quorum(const Digest& chain_id, const v1::QuorumCertificate& certificate, std::string_view tag,
                          const ValidatorSet& voters, const std::vector<PublicKey>& keys) {
  KIMBERLITE_ASSERT(keys.size() == voters.size(), "there is one key for each validator");
  if (certificate.validators_size() != certificate.signatures_size())
    return fail(Reason::MALFORMED, ".signatures",
                "the quorum certificate must have exactly one signature for each listed validator");
  if (static_cast<std::size_t>(certificate.validators_size()) < voters.quorum_size())
    return fail(Reason::NOT_ENOUGH_SIGNATURES, "",
                "only " + std::to_string(certificate.validators_size()) + " of " + std::to_string(voters.size()) +
                    " validators signed, but at least " + std::to_string(voters.quorum_size()) + " are required");
  const auto block = Digest::from_bytes(certificate.block());
  if (!block) return fail(Reason::MALFORMED, ".block", "the block digest must have 32 bytes");
  const std::string payload = vote_payload(chain_id, Epoch{certificate.epoch()}, View{certificate.view()}, *block);
  for (int i = 0; i < certificate.validators_size(); ++i) {
    const auto signer = certificate.validators(i);
    if (signer >= voters.size() || (i > 0 && signer <= certificate.validators(i - 1)))
      return fail(Reason::FIELD_OUT_OF_RANGE, ".validators",
                  "the list of signing validators is invalid: the validator indices must be ascending and below " +
                      std::to_string(voters.size()),
                  "Do not trust this data. Get a new copy from its source or from another node.");
    const auto signature = Signature::from_bytes(certificate.signatures(i));
    if (!signature || !verify_tagged(keys[signer], tag, payload, *signature))
      return fail(Reason::BAD_SIGNATURE, ".signatures[" + std::to_string(i) + "]",
                  "the signature of " + voters[signer].participant + " is not valid");
  }
  return {};
}

std::vector<PublicKey> node_keys(const ValidatorSet& voters) {
  std::vector<PublicKey> keys;
  for (const Validator& validator : voters.all()) keys.push_back(validator.key);
  return keys;
}

}  // namespace kimberlite

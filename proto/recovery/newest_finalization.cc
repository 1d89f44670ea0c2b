#include "proto/recovery/newest_finalization.h"

#include "kimberlite/v1/consensus.pb.h"
#include "kimberlite/v1/rescue.pb.h"
#include "proto/log/block.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/quorum_votes.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite {

Result<NewestFinalization> verify_newest_finalization(std::string_view bytes, const GenesisDocument& genesis,
                                                      const EpochSets& epochs) {
  v1::NewestFinalization file;
  TRY(parse_strict(bytes, file, kRecoveryFileLimits));
  const v1::QuorumCertificate& votes = file.certificate();
  const ValidatorSet* voters = epochs.for_epoch(Epoch{votes.epoch()});
  const auto block = Digest::from_bytes(votes.block());
  if (voters == nullptr || !block || votes.kind() != v1::VOTE_KIND_FINALIZE ||
      (!file.leaves().empty() && block_digest(*file.leaves().rbegin()) != *block))
    return fail(Reason::PROOF_INVALID, "certificate", "the votes do not finalize the newest block of this log",
                "Use another backup.");
  TRY(check_quorum(genesis.chain_id, votes, kFinalizeTag, *voters, node_keys(*voters)));
  return NewestFinalization{serialize_canonical(votes), *block, {file.leaves().begin(), file.leaves().end()}};
}

}  // namespace kimberlite

#include "cli/audit/checkpoint_check.h"

#include <utility>

#include "cli/witness/signed_log.h"
#include "kimberlite/v1/genesis.pb.h"

namespace kimberlite::cli {

std::expected<VerifiedCheckpoint, Finding> check_checkpoint(std::string_view note, const GenesisDocument& genesis,
                                                            const EpochSets& epochs) {
  const std::string& origin = genesis.genesis->network_name();
  const ValidatorSet& validators = epochs.checkpoint_signers(claimed_log_size(note));
  const std::size_t needed = validators.weak_quorum_size();
  auto verified = verify_in_epoch(note, origin, epochs);
  if (!verified) {
    const Error& error = verified.error();
    return std::unexpected(Finding{
        .reason = error.reason,
        .link = "checkpoint",
        .place = error.field.empty() ? "signed note" : error.field,
        .expected = "a checkpoint of \"" + origin + "\" signed by at least " + std::to_string(needed) + " of " +
                    std::to_string(validators.size()) + " validators",
        .found = error.message.text(),
        .cause =
            "the checkpoint was altered, or the checkpoint and the genesis document belong to different networks"});
  }
  return std::move(*verified);
}

}  // namespace kimberlite::cli

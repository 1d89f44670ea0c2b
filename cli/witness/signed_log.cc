#include "cli/witness/signed_log.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <cstdint>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "proto/log/tile_path.h"

namespace kimberlite::cli {

Epoch SignedLog::epoch() const {
  return Epoch{static_cast<std::uint64_t>(&validators() - epochs.sets.data()) + 1};
}

std::vector<std::string> signer_codes(const ValidatorSet& validators, const std::vector<std::size_t>& signers) {
  std::vector<std::string> codes;
  codes.reserve(signers.size());
  for (const std::size_t signer : signers) codes.push_back(validators[signer].participant);
  return codes;
}

std::string describe_log_signers(const ValidatorSet& validators, const std::vector<std::size_t>& signers) {
  return absl::StrCat(absl::StrJoin(signer_codes(validators, signers), ", "), " (", validators.weak_quorum_size(),
                      " of ", validators.size(), " validators required)");
}

Result<VerifiedCheckpoint> verify_in_epoch(std::string_view note, std::string_view origin, const EpochSets& epochs) {
  const ValidatorSet& validators = epochs.checkpoint_signers(claimed_log_size(note));
  return verify_checkpoint(note, origin, validators, validators.weak_quorum_size());
}

Result<SignedLog> verify_signed_log(std::string note, std::string epoch_chain, const GenesisDocument& genesis) {
  TRY_ASSIGN(auto epochs, verify_epoch_chain(genesis, epoch_chain));
  TRY_ASSIGN(auto verified, verify_in_epoch(note, genesis.genesis->network_name(), epochs));
  return SignedLog{.note = std::move(note),
                   .epoch_chain = std::move(epoch_chain),
                   .checkpoint = std::move(verified.checkpoint),
                   .epochs = std::move(epochs),
                   .signers = std::move(verified.signers)};
}

Result<std::string> fetch_epoch_chain(TileSource& source) {
  auto chain = source.get(std::string(kEpochsFile));
  if (!chain && chain.error().reason == Reason::NOT_FOUND) return std::string();
  return chain;
}

Result<SignedLog> read_signed_log(TileSource& source, const GenesisDocument& genesis) {
  TRY_ASSIGN(auto note, source.get("checkpoint"));
  TRY_ASSIGN(auto chain, fetch_epoch_chain(source));
  auto log = verify_signed_log(std::move(note), std::move(chain), genesis);
  if (!log) {
    const Error& error = log.error();
    Explanation message = error.message.prefixed((error.field.empty() ? "signed note" : error.field) + ": ");
    message.add_remedy("Do not rely on this copy of the log.");
    return fail(error.reason, source.name() + "/checkpoint", std::move(message));
  }
  log->tiles = &source;
  return log;
}

Result<void> check_signers_not_retired(const SignedLog& log, const SignedLog& known) {
  if (known.epochs.sets.size() <= log.epochs.sets.size() ||
      verify_in_epoch(log.note, log.checkpoint.origin, known.epochs))
    return {};
  return fail(Reason::PROOF_INVALID, log.tiles != nullptr ? log.tiles->name() : "checkpoint",
              "the validators of epoch " + std::to_string(log.epoch().value) + " signed this log of " +
                  std::to_string(log.checkpoint.size.value) +
                  " entries, but they had been replaced before the log reached that size",
              "Do not rely on it, and inform the Chair.");
}

}  // namespace kimberlite::cli

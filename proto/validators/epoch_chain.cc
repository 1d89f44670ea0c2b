#include "proto/validators/epoch_chain.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "kimberlite/v1/proof.pb.h"
#include "proto/base/assert.h"
#include "proto/log/block.h"
#include "proto/messages/strict.h"
#include "proto/recovery/disaster_recovery.h"
#include "proto/validators/quorum_votes.h"
#include "proto/validators/vote_payload.h"

namespace kimberlite {

namespace {

/// The maximum length of a participant code in a link.
constexpr std::size_t kCodeBytesMax = 64;

/// Verifies one link against the validator set of its epoch.
class LinkChecker {
 public:
  LinkChecker(const Digest& chain_id, const EpochSets& known, const v1::EpochLink& link)
      : chain_id_(chain_id),
        voters_(known.sets.back()),
        epoch_(known.sets.size()),
        start_block_(known.start_block(chain_id)),
        link_(link),
        path_("epochs[" + std::to_string(epoch_.value - 1) + "]") {}

  Result<void> extend(EpochSets& known) const {
    TRY_ASSIGN(auto header, check_record());
    TRY(check_finalization(header));
    TRY_ASSIGN(auto next, check_set(header.next_validators));
    known.closing_sizes.push_back(header.log_size());
    known.last_closing_block = block_digest(link_.record_leaf());
    known.sets.push_back(std::move(next));
    if (auto recovery = recovery_of(link_)) known.recoveries.push_back(*std::move(recovery));
    return {};
  }

 private:
  [[nodiscard]] std::unexpected<Error> link_error(Reason reason, const std::string& field, Explanation message) const {
    return fail(reason, path_ + field, std::move(message));
  }

  [[nodiscard]] Result<BlockHeader> check_record() const {
    auto header = decode_block_leaf(link_.record_leaf());
    if (!header) return link_error(header.error().reason, ".record_leaf", header.error().message);
    if (header->chain_id != chain_id_)
      return link_error(Reason::WRONG_NETWORK, ".record_leaf",
                        "the block record belongs to another network, " + header->chain_id.hex());
    if (header->epoch != epoch_)
      return link_error(Reason::PROOF_INVALID, ".record_leaf",
                        "the block record is from epoch " + std::to_string(header->epoch.value) + ", not from epoch " +
                            std::to_string(epoch_.value));
    if (header->validators != voters_.digest())
      return link_error(Reason::PROOF_INVALID, ".record_leaf",
                        "the block record names a different validator set than the previous epoch link");
    if (header->next_validators.is_zero())
      return link_error(Reason::PROOF_INVALID, ".record_leaf", "the block record does not end its epoch");
    return header;
  }

  [[nodiscard]] Result<void> check_finalization(const BlockHeader& header) const {
    const v1::QuorumCertificate& votes = link_.finalization();
    if (votes.kind() != v1::VOTE_KIND_FINALIZE || votes.epoch() != epoch_.value ||
        votes.block() != block_digest(link_.record_leaf()).view())
      return link_error(Reason::PROOF_INVALID, ".finalization",
                        "the quorum certificate does not finalize this block record in its epoch");
    if (header.is_recovery && votes.rescue().empty())
      return link_error(Reason::PROOF_INVALID, ".finalization.rescue",
                        "a disaster recovery block must be signed by root keys");
    const Result<void> holds = votes.rescue().empty()
                                   ? check_quorum(chain_id_, votes, kFinalizeTag, voters_, node_keys(voters_))
                                   : check_root_keys(header);
    if (!holds) return link_error(holds.error().reason, ".finalization" + holds.error().field, holds.error().message);
    return {};
  }

  [[nodiscard]] Result<void> check_root_keys(const BlockHeader& header) const {
    TRY_ASSIGN(const auto end,
               verify_recovery_certificate({chain_id_, voters_, epoch_, start_block_}, link_.finalization()));
    if (end.matches(header)) return {};
    return fail(Reason::PROOF_INVALID, ".rescue",
                "the block that the participants signed with their root keys is not the block that this disaster "
                "recovery must end with");
  }

  [[nodiscard]] Result<ValidatorSet> check_set(const Digest& named) const {
    std::vector<Validator> validators;
    std::set<std::string> participants;
    std::set<PublicKey> keys;
    for (const v1::EpochValidator& each : link_.validators()) {
      const auto key = PublicKey::from_bytes(each.node_key());
      if (!key || !participants.insert(each.participant()).second || !keys.insert(*key).second)
        return link_error(Reason::MALFORMED, ".validators",
                          "each validator must have a unique participant code and a unique 32-byte key");
      validators.push_back({each.participant(), *key});
    }
    ValidatorSet set(std::move(validators));
    if (set.size() == 0 || set.digest() != named)
      return link_error(Reason::PROOF_INVALID, ".validators",
                        "the validators do not match the validator set digest in the block record, " + named.hex());
    return set;
  }

  const Digest& chain_id_;
  const ValidatorSet voters_;  // a copy, because extend() grows the vector that holds the original
  const Epoch epoch_;
  const Digest start_block_;
  const v1::EpochLink& link_;
  std::string path_;
};

}  // namespace

std::optional<Recovery> recovery_of(const v1::EpochLink& link) {
  if (link.finalization().rescue().empty()) return std::nullopt;
  const auto last = decode_block_leaf(link.record_leaf());
  KIMBERLITE_ASSERT(last, "a verified epoch link contains a block record");
  return Recovery{.epoch = last->epoch,
                  .height = last->height,
                  .record_index = last->record_index(),
                  .time_ms = last->time_ms,
                  .block = block_digest(link.record_leaf()),
                  .signers = recovery_signers(link.finalization()),
                  .certificate = serialize_canonical(link.finalization())};
}

const ValidatorSet* EpochSets::for_epoch(Epoch epoch) const {
  return epoch.value >= 1 && epoch.value <= sets.size() ? &sets[epoch.value - 1] : nullptr;
}

const ValidatorSet& EpochSets::checkpoint_signers(LogSize size) const {
  const auto below = std::ranges::count_if(closing_sizes, [&](LogSize each) { return each < size; });
  return sets[static_cast<std::size_t>(below)];
}

Digest EpochSets::start_block(const Digest& chain_id) const {
  return closing_sizes.empty() ? chain_id : last_closing_block;
}

Result<void> extend_epoch_chain(const GenesisDocument& genesis, EpochSets& known, const v1::EpochLink& link) {
  if (known.closing_sizes.size() == kEpochLinksMax)
    return fail(
        Reason::FIELD_OUT_OF_RANGE, "epochs",
        "at most " + std::to_string(kEpochLinksMax) + " epoch links (proofs of a change of validators) are allowed");
  return LinkChecker(genesis.chain_id, known, link).extend(known);
}

Result<EpochSets> verify_epoch_chain(const GenesisDocument& genesis, std::span<const v1::EpochLink* const> links) {
  EpochSets known{{genesis.validators}, {}, {}};
  for (const v1::EpochLink* link : links) TRY(extend_epoch_chain(genesis, known, *link));
  return known;
}

Result<EpochSets> verify_epoch_chain(const GenesisDocument& genesis, std::string_view chain) {
  v1::EpochChain message;
  constexpr StrictLimits kLimits{.text_bytes_max = kCodeBytesMax, .repeated_max = kEpochLinksMax};
  TRY(parse_strict(chain, message, kLimits));
  return verify_epoch_chain(genesis, std::span<const v1::EpochLink* const>(
                                         message.links().data(), static_cast<std::size_t>(message.links_size())));
}

}  // namespace kimberlite

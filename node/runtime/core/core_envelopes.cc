// Core's handling of the envelopes that peers send and offer, and its own offer to a late leader.
#include <optional>
#include <utility>

#include "node/runtime/core/core.h"
#include "node/runtime/platform/clock.h"
#include "proto/messages/envelope.h"

namespace kimberlite::runtime {
namespace {

// Maximum number of pooled envelopes that are revalidated when the leader is late.
constexpr std::size_t kRevalidatedForLeaderMax = 1'000;

}  // namespace

void Core::on_envelopes(std::size_t peer, const EnvelopesFrame& frame) {
  if (frame.envelopes.empty()) return;
  Proposals::Envelopes* const wanted = proposals_.newest_incomplete();
  if (wanted != nullptr) pool_.evict_for_proposal(wanted->ids);
  std::uint64_t work_bytes = 0;
  std::size_t frame_bytes = 0;
  for (const auto& envelope : frame.envelopes) {
    const Digest& id = envelope->id();
    frame_bytes += envelope->signed_bytes().size();
    gossip_.seen_at_peer(id);
    if (pool_.find(id) || execution_.final_location(id)) continue;
    if (needs_future_rules(*envelope)) continue;
    const bool needed = wanted != nullptr && wanted->missing.contains(id);
    const auto spent = admit_envelope({envelope, peer, needed}, work_bytes <= kDryRunWorkBytesMax);
    if (!spent) {
      parts_.metrics.peer_message_refused(reason_name(Reason::OVERLOADED));
      continue;
    }
    work_bytes += *spent;
    if (needed) wanted->missing.erase(id);
  }
  if (frame_bytes >= kGossipBatchBytesMin) body_fetch_.note_busy(peer);
  retry_waiting();
  on_more_work();
}

void Core::on_offer(std::size_t peer, EnvelopeOfferFrame offer) {
  for (const Digest& id : offer.ids) gossip_.seen_at_peer(id);
  offers_.add(peer, std::move(offer.ids));
  on_more_work();
}

// Adds a peer's envelope to the pool. If the pool has too many unvalidated envelopes, dry-runs this one immediately.
// Returns the cost of the dry run in bytes, or 0 if there was none. Returns nullopt if the envelope was dropped,
// because the pool is full or because it needs a dry run and `may_dry_run` is false.
std::optional<std::uint64_t> Core::admit_envelope(const Pool::Unvalidated& unvalidated, bool may_dry_run) {
  const Height height = execution_.final_state().tip().height;
  const bool crowded = pool_.unvalidated_limit_reached();
  if (crowded && !unvalidated.needed && !may_dry_run) return std::nullopt;
  const auto added = unvalidated.needed ? pool_.add_needed(unvalidated.envelope, height, unvalidated.peer)
                                        : pool_.add_unvalidated(unvalidated.envelope, height, unvalidated.peer);
  if (added == Pool::Added::kFull) return std::nullopt;
  return crowded && may_dry_run ? dry_run_envelope(unvalidated) : 0;
}

// Dry-runs a peer's envelope and returns the cost in bytes. A failing envelope is kept, up to a limit per peer, because
// a proposal may still need it.
std::uint64_t Core::dry_run_envelope(const Pool::Unvalidated& unvalidated) {
  const Digest& id = unvalidated.envelope->id();
  const auto dry_run = execution_.dry_run(*unvalidated.envelope, wall_now_ms());
  if (!dry_run.refusal) {
    pool_.mark_valid(id);
  } else if (unvalidated.needed || pool_.precheck_failures(unvalidated.peer) < kPrecheckFailuresPerPeerMax) {
    pool_.mark_precheck_failed(id, unvalidated.peer);
  } else {
    pool_.remove(id);
    parts_.metrics.peer_message_refused(reason_name(Reason::OVERLOADED));
  }
  return dry_run.work_bytes;
}

// Revalidates the pool's envelopes and offers the oldest to the leader. Without revalidation, an envelope that has
// become invalid would keep consensus running forever, although no leader can propose it.
void Core::offer_pool(consensus::ValidatorIndex leader) {
  std::uint64_t work_bytes = 0;
  for (const auto& envelope : pool_.unblocked(kRevalidatedForLeaderMax)) {
    if (work_bytes > kDryRunWorkBytesMax) break;
    if (!execution_.undecided_has(envelope->id())) work_bytes += intake_.revalidate(envelope);
  }
  update_work();
  if (const auto peer = membership_.peer_of(leader)) gossip_.offer(*peer);
}

}  // namespace kimberlite::runtime

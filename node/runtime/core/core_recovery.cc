// Core's handling of disaster recoveries. It catches up to a recovery that continues its log, and halts if a recovery
// contradicts the log (recovery_conflicts.h).
#include "kimberlite/v1/peer.pb.h"
#include "node/runtime/core/core.h"
#include "node/runtime/peers/codec.h"
#include "node/runtime/platform/log.h"

namespace kimberlite::runtime {

// A disaster recovery certificate is signed by root keys, which consensus cannot verify. A valid one therefore bypasses
// consensus and starts a catch-up directly.
void Core::on_recovery_certificate(std::size_t peer, const consensus::QuorumCertificate& certificate) {
  if (certificate.epoch != membership_.epoch() || catch_up_->is_target(certificate.block)) return;
  const auto end = conflicts_.examine_recovery(certificate);
  if (!end) return punish(peer, end.error());
  if (is_halted()) return send_conflicting_finalization(peer, certificate.epoch);
  if (!*end) return;
  log_event(Level::kWarn, "epoch_rescued", {{"epoch", certificate.epoch.value}, {"block", certificate.block.hex()}});
  pending_recovery_ = certificate;
  catch_up_->start(certificate, *end);
}

// Examines a peer's finalization from a past epoch, unless it is for the block that closed that epoch in the local log.
// Usually the peer is only behind. But if the finalized block is missing from the local log, it may prove a fork.
void Core::examine_past_certificate(std::size_t peer, const OtherEpochFrame& frame) {
  if (execution_.final_state().height_of(*frame.finalized)) return;
  if (++peer_info_[peer].fork_certificates > kForkCertificatesMax) return;
  v1::PeerMessage message;
  if (!message.ParseFromString(frame.frame->bytes())) return;
  const auto certificate = decode(message.certificate());
  if (!certificate) return;
  if (certificate->recovery_proof.empty()) return conflicts_.examine_finalization(*certificate);
  if (const auto examined = conflicts_.examine_recovery(*certificate); !examined) punish(peer, examined.error());
}

// Compares the disaster recovery that is being fetched with the log again. Consensus keeps running during the catch-up,
// and may have finalized a block that contradicts the recovery.
void Core::recheck_pending_recovery() {
  if (!pending_recovery_) return;
  const auto end = conflicts_.examine_recovery(*pending_recovery_);
  if (!end || !*end) pending_recovery_.reset();
}

void Core::scan_for_recoveries() {
  for (; const auto link = execution_.final_state().epoch_link(next_unscanned_epoch_); ++next_unscanned_epoch_.value)
    if (auto finalization = finalization_of_link(*link); !finalization.recovery_proof.empty())
      newest_recovery_ = std::move(finalization);
}

// Sends the certificate of the newest disaster recovery. If a recovery halted this node, sends that certificate too. A
// peer on the other side of a fork cannot verify this node's later epochs, but it can verify the recovery at which the
// logs diverge.
void Core::send_recoveries(std::size_t peer) {
  const bool sent_as_closing = newest_recovery_ && newest_recovery_->epoch.value + 1 == membership_.epoch().value;
  if (newest_recovery_ && !sent_as_closing) send_certificate(peer, *newest_recovery_);
  if (const auto& recovery = conflicts_.halted_by()) send_certificate(peer, *recovery);
}

// Sends this node's newest finalization as evidence against a disaster recovery. Call it only for a peer that has seen
// the recovery. Any other peer would catch up to the finalized block instead.
void Core::send_conflicting_finalization(std::size_t peer, Epoch epoch) {
  const auto newest = decode_certificate(parts_.store.finalization());
  if (newest && newest->epoch == epoch && ++peer_info_[peer].fork_certificates <= kForkCertificatesMax)
    send_certificate(peer, *newest);
}

Error Core::halt_error() const {
  return {Reason::UNAVAILABLE, "node", conflicts_.halt_reason()};
}

void Core::halt() {
  if (parts_.halted) parts_.halted(halt_error());
  catch_up_->stop();
  proposals_.stop();
  body_fetch_.stop();
  gossip_.stop();
  offers_.stop();
  eligibility_.stop();
  intake_.drain();
  announce_voting_status();
  for (const std::size_t peer : connections_.peers()) {
    send_certificate(peer, *conflicts_.halted_by());
    if (epochs_.peer_epoch(peer) > conflicts_.halted_by()->epoch)
      send_conflicting_finalization(peer, conflicts_.halted_by()->epoch);
  }
}

}  // namespace kimberlite::runtime

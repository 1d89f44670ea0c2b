#include "node/runtime/daemon/status_metrics.h"

namespace kimberlite::runtime {

MetricsSnapshot metrics_of(const NodeStatus& now, const mail::MailCounts& mails) {
  MetricsSnapshot out{.final_height = now.tip.height.value,
                      .log_size = now.tip.log_size.value,
                      .view = now.core.replica.view.value,
                      .pool_envelopes = now.core.pool_envelopes,
                      .pool_bytes = now.core.pool_bytes,
                      .submissions_waiting = now.core.submissions_waiting,
                      .peer_bytes_sent = now.peer_totals.bytes_sent,
                      .peer_bytes_received = now.peer_totals.bytes_received,
                      .peer_frames_received = now.peer_totals.frames_received,
                      .peer_frames_dropped = now.peer_totals.frames_dropped,
                      .peer_faults = now.peer_totals.faults,
                      .synced_writes = now.synced_writes,
                      .checkpoint_size = now.checkpoint.size.value,
                      .checkpoint_signatures = now.checkpoint.signatures,
                      .evidence = now.core.evidence,
                      .recovery_conflicts = now.core.recovery_conflicts,
                      .skipped_leaders = now.core.skipped_leaders.size(),
                      .undecided_blocks = now.core.undecided_blocks,
                      .undecided_bytes = now.core.undecided_bytes,
                      .warnings = now.warnings.size(),
                      .certificate_expiry_s = static_cast<std::uint64_t>(now.certificate_expiry.value) / 1'000,
                      .progressing = now.core.progressing,
                      .votes = now.core.votes,
                      .offline = now.core.offline,
                      .validators = {}};
  for (const ValidatorStatus& one : now.core.by_validator)
    out.validators.push_back({one.participant, one.height.value, static_cast<double>(one.clock_ahead_ms) / 1'000.0});
  for (const auto& peer : now.peers) out.peers_connected += peer.connected ? 1 : 0;
  out.mail_sent = mails.sent;
  out.mail_failures = mails.failures;
  out.mail_dropped = mails.dropped;
  out.mail_waiting = mails.waiting;
  out.mail_failing = mails.failing;
  out.private_data_lost = now.private_data_lost;
  out.documents_stored = now.documents.stored;
  out.documents_missing = now.documents.missing;
  out.documents_damaged = now.documents.damaged;
  return out;
}

}  // namespace kimberlite::runtime

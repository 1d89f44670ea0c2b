#include "node/runtime/machine/metrics.h"

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <array>
#include <map>
#include <mutex>

#include "node/runtime/machine/log.h"

namespace kimberlite::runtime {
namespace {

struct Row {
  const char* name;
  const char* help;
  std::uint64_t MetricsSnapshot::* value;
};

constexpr std::array kGauges{
    Row{"kimberlite_final_height", "Height of the newest final block", &MetricsSnapshot::final_height},
    Row{"kimberlite_log_size", "Leaves of the log", &MetricsSnapshot::log_size},
    Row{"kimberlite_view", "Current view of consensus; rising without final_height means that leaders fail",
        &MetricsSnapshot::view},
    Row{"kimberlite_pool_envelopes", "Envelopes waiting to be ordered", &MetricsSnapshot::pool_envelopes},
    Row{"kimberlite_pool_bytes", "Bytes of envelopes waiting to be ordered", &MetricsSnapshot::pool_bytes},
    Row{"kimberlite_submissions_waiting", "Clients waiting for finality", &MetricsSnapshot::submissions_waiting},
    Row{"kimberlite_peers_connected", "Peers connected", &MetricsSnapshot::peers_connected},
    Row{"kimberlite_store_bytes", "Size of the store on disk", &MetricsSnapshot::store_bytes},
    Row{"kimberlite_disk_free_bytes", "What the node may still write to its disk; 0: not known",
        &MetricsSnapshot::disk_free_bytes},
    Row{"kimberlite_checkpoint_size", "Log size under the published checkpoint", &MetricsSnapshot::checkpoint_size},
    Row{"kimberlite_checkpoint_signatures", "Participants that signed the published checkpoint",
        &MetricsSnapshot::checkpoint_signatures},
    Row{"kimberlite_evidence",
        "Pairs of conflicting votes or checkpoints kept; above zero: a validator misbehaves, see status",
        &MetricsSnapshot::evidence},
    Row{"kimberlite_recovery_conflicts", "Disaster recoveries that conflict with a final block and are not dismissed",
        &MetricsSnapshot::recovery_conflicts},
    Row{"kimberlite_skipped_leaders", "Validators that get no time in their next turn as leader: see status",
        &MetricsSnapshot::skipped_leaders},
    Row{"kimberlite_undecided_blocks", "Executed blocks that are not final", &MetricsSnapshot::undecided_blocks},
    Row{"kimberlite_undecided_bytes", "Bodies on disk of blocks that are not final", &MetricsSnapshot::undecided_bytes},
    Row{"kimberlite_warnings", "What the operator should mend: see status and /readyz", &MetricsSnapshot::warnings},
    Row{"kimberlite_certificate_end_seconds",
        "When the certificate ends that clients are shown, in POSIX seconds; 0: there is none",
        &MetricsSnapshot::certificate_expiry_s},
};

/// Monotonic values. Each is exported as the counter "<name>_total", and also as a gauge "<name>" for dashboards built
/// for release 0.1.0.
constexpr std::array kCounters{
    Row{"kimberlite_peer_sent_bytes", "Bytes sent to peers", &MetricsSnapshot::peer_bytes_sent},
    Row{"kimberlite_peer_received_bytes", "Bytes received from peers", &MetricsSnapshot::peer_bytes_received},
    Row{"kimberlite_peer_received_frames", "Messages received from peers", &MetricsSnapshot::peer_frames_received},
    Row{"kimberlite_peer_frames_dropped", "Frames dropped because a peer's queue was full",
        &MetricsSnapshot::peer_frames_dropped},
    Row{"kimberlite_peer_faults", "Times a peer was disconnected because it broke the protocol",
        &MetricsSnapshot::peer_faults},
    Row{"kimberlite_connections_refused", "Connections to the peer port that were no peer's",
        &MetricsSnapshot::connections_refused},
    Row{"kimberlite_synced_writes", "Synced writes of journal and store", &MetricsSnapshot::synced_writes},
};

}  // namespace

struct Metrics::Impl {
  prometheus::Registry registry;
  std::array<prometheus::Gauge*, kGauges.size()> gauges{};
  std::array<prometheus::Counter*, kCounters.size()> counters{};
  std::array<prometheus::Gauge*, kCounters.size()> bare_counters{};
  prometheus::Gauge* progressing{};
  prometheus::Gauge* votes{};
  std::mutex text_mutex;                              // serialises text(), and guards `offline`
  std::map<std::string, prometheus::Gauge*> offline;  // a gauge for each participant that has ever been offline
  prometheus::Family<prometheus::Gauge>* offline_family{};
  prometheus::Family<prometheus::Gauge>* heights{};
  prometheus::Family<prometheus::Gauge>* clocks{};
  prometheus::Family<prometheus::Counter>* refused{};
  prometheus::Family<prometheus::Counter>* peer_refused{};
  prometheus::Counter* reads_refused{};
  prometheus::Counter* log_dropped{};
  prometheus::Counter* events{};
  prometheus::Counter* made{};
  prometheus::Counter* verified{};
  prometheus::Histogram* finality{};
};

Metrics::Metrics() : impl_(std::make_unique<Impl>()) {
  auto& registry = impl_->registry;
  for (std::size_t i = 0; i < kGauges.size(); ++i)
    impl_->gauges[i] = &prometheus::BuildGauge().Name(kGauges[i].name).Help(kGauges[i].help).Register(registry).Add({});
  for (std::size_t i = 0; i < kCounters.size(); ++i) {
    const std::string total = kCounters[i].name + std::string("_total");
    impl_->counters[i] = &prometheus::BuildCounter().Name(total).Help(kCounters[i].help).Register(registry).Add({});
    impl_->bare_counters[i] =
        &prometheus::BuildGauge().Name(kCounters[i].name).Help("The same as " + total).Register(registry).Add({});
  }
  impl_->progressing = &prometheus::BuildGauge()
                            .Name("kimberlite_progressing")
                            .Help("1 if the node makes progress, 0 if not: see why in status and /readyz")
                            .Register(registry)
                            .Add({});
  impl_->votes = &prometheus::BuildGauge()
                      .Name("kimberlite_votes")
                      .Help("1 if this node's key votes, 0 if it follows: see why in status")
                      .Register(registry)
                      .Add({});
  impl_->offline_family =
      &prometheus::BuildGauge()
           .Name("kimberlite_validator_away")
           .Help("1 while this participant's node cannot vote: it is offline, hangs, or has no vote")
           .Register(registry);
  impl_->heights = &prometheus::BuildGauge()
                        .Name("kimberlite_validator_final_height")
                        .Help("Newest final block of this participant's node, as far as it said")
                        .Register(registry);
  impl_->clocks = &prometheus::BuildGauge()
                       .Name("kimberlite_validator_clock_ahead_seconds")
                       .Help("How far the clock of this participant's node is ahead of most; negative: behind")
                       .Register(registry);
  impl_->refused = &prometheus::BuildCounter()
                        .Name("kimberlite_envelopes_refused_total")
                        .Help("Envelopes refused, by reason")
                        .Register(registry);
  impl_->peer_refused = &prometheus::BuildCounter()
                             .Name("kimberlite_peer_messages_refused_total")
                             .Help("Peer messages refused, by reason")
                             .Register(registry);
  impl_->reads_refused = &prometheus::BuildCounter()
                              .Name("kimberlite_reads_refused_total")
                              .Help("Calls refused because the log is for members")
                              .Register(registry)
                              .Add({});
  impl_->log_dropped = &prometheus::BuildCounter()
                            .Name("kimberlite_log_lines_dropped_total")
                            .Help("Log lines dropped because standard error was not being read")
                            .Register(registry)
                            .Add({});
  impl_->events = &prometheus::BuildCounter()
                       .Name("kimberlite_events_final_total")
                       .Help("Events that became final")
                       .Register(registry)
                       .Add({});
  impl_->made = &prometheus::BuildCounter()
                     .Name("kimberlite_signatures_made_total")
                     .Help("Signatures made by the node's key: votes and checkpoints")
                     .Register(registry)
                     .Add({});
  impl_->verified = &prometheus::BuildCounter()
                         .Name("kimberlite_signatures_verified_total")
                         .Help("Signatures verified in what came from peers")
                         .Register(registry)
                         .Add({});
  impl_->finality =
      &prometheus::BuildHistogram()
           .Name("kimberlite_finality_seconds")
           .Help("From submission on this node to finality")
           .Register(registry)
           .Add({}, prometheus::Histogram::BucketBoundaries{0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10});
}

Metrics::~Metrics() = default;

void Metrics::envelope_final(double seconds) {
  impl_->finality->Observe(seconds);
}

void Metrics::envelope_refused(std::string_view reason) {
  impl_->refused->Add({{"reason", std::string(reason)}}).Increment();
}

void Metrics::peer_message_refused(std::string_view reason) {
  impl_->peer_refused->Add({{"reason", std::string(reason)}}).Increment();
}

void Metrics::read_refused() {
  impl_->reads_refused->Increment();
}

void Metrics::signatures_made(std::uint64_t count) {
  impl_->made->Increment(static_cast<double>(count));
}

void Metrics::signatures_verified(std::uint64_t count) {
  impl_->verified->Increment(static_cast<double>(count));
}

void Metrics::events_final(std::uint64_t count) {
  impl_->events->Increment(static_cast<double>(count));
}

std::string Metrics::text(const MetricsSnapshot& now) {
  const std::lock_guard lock(impl_->text_mutex);
  for (std::size_t i = 0; i < kGauges.size(); ++i) impl_->gauges[i]->Set(static_cast<double>(now.*(kGauges[i].value)));
  for (std::size_t i = 0; i < kCounters.size(); ++i) {
    const auto value = static_cast<double>(now.*(kCounters[i].value));
    // Concurrent scrapes can arrive out of order, and a counter must never decrease.
    impl_->counters[i]->Increment(std::max(value - impl_->counters[i]->Value(), 0.0));
    impl_->bare_counters[i]->Set(value);
  }
  impl_->log_dropped->Increment(static_cast<double>(log_lines_dropped()) - impl_->log_dropped->Value());
  impl_->progressing->Set(now.progressing ? 1 : 0);
  impl_->votes->Set(now.votes ? 1 : 0);
  for (const auto& participant : now.offline)
    impl_->offline.try_emplace(participant, &impl_->offline_family->Add({{"participant", participant}}));
  for (const auto& [participant, gauge] : impl_->offline)
    gauge->Set(std::ranges::find(now.offline, participant) == now.offline.end() ? 0 : 1);
  for (const ValidatorMetrics& one : now.validators) {
    const prometheus::Labels labels{{"participant", one.participant}};
    impl_->heights->Add(labels).Set(static_cast<double>(one.final_height));
    impl_->clocks->Add(labels).Set(one.clock_ahead_s);
  }
  return prometheus::TextSerializer().Serialize(impl_->registry.Collect());
}

}  // namespace kimberlite::runtime

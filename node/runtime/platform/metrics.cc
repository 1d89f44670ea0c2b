#include "node/runtime/platform/metrics.h"

#include <prometheus/counter.h>
#include <prometheus/gauge.h>
#include <prometheus/histogram.h>
#include <prometheus/registry.h>
#include <prometheus/text_serializer.h>

#include <algorithm>
#include <array>
#include <map>
#include <mutex>
#include <set>
#include <utility>

#include "node/runtime/platform/clock.h"
#include "node/runtime/platform/log.h"
#include "node/runtime/platform/process_usage.h"
#include "proto/base/assert.h"
#include "proto/base/release.h"

namespace kimberlite::runtime {

/// A metric that is copied from MetricsSnapshot.
struct SampledMetric {
  std::uint64_t MetricsSnapshot::* value{};
  prometheus::Gauge* gauge{};      ///< null for a counter without an alias
  prometheus::Counter* counter{};  ///< null for a gauge
};

namespace {

/// Releases up to 0.4.0 also exported these counters as gauges, without "_total". The Prometheus text format allows
/// both names, but OpenMetrics does not, so never add to this list.
constexpr auto kReleasedGaugeAliases = std::to_array<std::string_view>({
    "kimberlite_connections_refused",
    "kimberlite_mail_dropped",
    "kimberlite_mail_failures",
    "kimberlite_mail_sent",
    "kimberlite_peer_faults",
    "kimberlite_peer_frames_dropped",
    "kimberlite_peer_received_bytes",
    "kimberlite_peer_received_frames",
    "kimberlite_peer_sent_bytes",
    "kimberlite_synced_writes",
});

/// Registers the family of a metric from metric_definitions(). `builder` selects its type.
template <typename Builder>
auto& register_family(Builder builder, std::string_view name, prometheus::Registry& registry) {
  const auto definitions = metric_definitions();
  const auto found = std::ranges::find(definitions, name, &MetricDefinition::name);
  KIMBERLITE_ASSERT(found != definitions.end(), "every metric has a definition");
  return builder.Name(found->name).Help(found->help).Register(registry);
}

SampledMetric register_sampled(const MetricDefinition& metric, prometheus::Registry& registry) {
  const std::string name = metric.name;
  if (metric.type == MetricType::kGauge)
    return {.value = metric.sample, .gauge = &register_family(prometheus::BuildGauge(), name, registry).Add({})};
  SampledMetric sampled{.value = metric.sample,
                        .counter = &register_family(prometheus::BuildCounter(), name, registry).Add({})};
  if (const std::string alias = name.substr(0, name.rfind("_total"));
      std::ranges::count(kReleasedGaugeAliases, alias) != 0)
    sampled.gauge = &prometheus::BuildGauge().Name(alias).Help("An alias of " + name + ".").Register(registry).Add({});
  return sampled;
}

}  // namespace

struct Metrics::Impl {
  prometheus::Registry registry;
  std::vector<SampledMetric> sampled;
  prometheus::Gauge* progressing{};
  prometheus::Gauge* votes{};
  std::mutex text_mutex;                              // serialises text(), and guards `offline` and `validators`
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
  prometheus::Counter* cpu{};
  prometheus::Gauge* memory{};
  prometheus::Gauge* open_files{};
  prometheus::Gauge* open_files_max{};
  std::set<std::string> validators;  // the participants that have gauges in `heights` and `clocks`
};

Metrics::Metrics() : impl_(std::make_unique<Impl>()) {
  auto& registry = impl_->registry;
  for (const MetricDefinition& metric : metric_definitions())
    if (metric.sample != nullptr) impl_->sampled.push_back(register_sampled(metric, registry));
  const auto gauges = [&](std::string_view name) { return &register_family(prometheus::BuildGauge(), name, registry); };
  const auto counters = [&](std::string_view name) {
    return &register_family(prometheus::BuildCounter(), name, registry);
  };
  impl_->progressing = &gauges("kimberlite_progressing")->Add({});
  impl_->votes = &gauges("kimberlite_votes")->Add({});
  impl_->offline_family = gauges("kimberlite_validator_away");
  impl_->heights = gauges("kimberlite_validator_final_height");
  impl_->clocks = gauges("kimberlite_validator_clock_ahead_seconds");
  impl_->refused = counters("kimberlite_envelopes_refused_total");
  impl_->peer_refused = counters("kimberlite_peer_messages_refused_total");
  impl_->reads_refused = &counters("kimberlite_reads_refused_total")->Add({});
  impl_->log_dropped = &counters("kimberlite_log_lines_dropped_total")->Add({});
  impl_->events = &counters("kimberlite_events_final_total")->Add({});
  impl_->made = &counters("kimberlite_signatures_made_total")->Add({});
  impl_->verified = &counters("kimberlite_signatures_verified_total")->Add({});
  impl_->finality =
      &register_family(prometheus::BuildHistogram(), "kimberlite_finality_seconds", registry)
           .Add({}, prometheus::Histogram::BucketBoundaries{0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10});
  gauges("kimberlite_build_info")
      ->Add({{"version", std::string(release_version())}, {"commit", std::string(source_commit())}})
      .Set(1);
  gauges("process_start_time_seconds")->Add({}).Set(static_cast<double>(wall_now_ms().value) / 1'000);
  impl_->cpu = &counters("process_cpu_seconds_total")->Add({});
  impl_->memory = &gauges("process_resident_memory_bytes")->Add({});
  impl_->open_files = &gauges("process_open_fds")->Add({});
  impl_->open_files_max = &gauges("process_max_fds")->Add({});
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
  for (const SampledMetric& metric : impl_->sampled) {
    const auto value = static_cast<double>(now.*metric.value);
    if (metric.gauge != nullptr) metric.gauge->Set(value);
    // Concurrent scrapes can arrive out of order, and a counter must never decrease.
    if (metric.counter != nullptr) metric.counter->Increment(std::max(value - metric.counter->Value(), 0.0));
  }
  impl_->log_dropped->Increment(static_cast<double>(log_lines_dropped()) - impl_->log_dropped->Value());
  impl_->progressing->Set(now.progressing ? 1 : 0);
  impl_->votes->Set(now.votes ? 1 : 0);
  for (const auto& participant : now.offline)
    impl_->offline.try_emplace(participant, &impl_->offline_family->Add({{"participant", participant}}));
  for (const auto& [participant, gauge] : impl_->offline)
    gauge->Set(!std::ranges::contains(now.offline, participant) ? 0 : 1);
  std::set<std::string> retired = std::exchange(impl_->validators, {});
  for (const ValidatorMetrics& one : now.validators) {
    retired.erase(one.participant);
    impl_->validators.insert(one.participant);
    const prometheus::Labels labels{{"participant", one.participant}};
    impl_->heights->Add(labels).Set(static_cast<double>(one.final_height));
    impl_->clocks->Add(labels).Set(one.clock_ahead_s);
  }
  // The last values of a retired validator would keep an alert firing. A node that is behind lists no validators, and
  // must not claim that they can vote.
  for (const std::string& participant : retired) {
    impl_->offline.erase(participant);
    for (auto* family : {impl_->heights, impl_->clocks, impl_->offline_family})
      family->Remove(&family->Add({{"participant", participant}}));
  }
  const ProcessUsage usage = read_process_usage();
  impl_->cpu->Increment(usage.cpu_seconds - impl_->cpu->Value());
  impl_->memory->Set(static_cast<double>(usage.resident_bytes));
  impl_->open_files->Set(static_cast<double>(usage.open_files));
  impl_->open_files_max->Set(static_cast<double>(usage.open_files_max));
  return prometheus::TextSerializer().Serialize(impl_->registry.Collect());
}

}  // namespace kimberlite::runtime

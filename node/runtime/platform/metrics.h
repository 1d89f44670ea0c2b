// The node's Prometheus metrics. metric_definitions.cc has their names and help texts. Thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::runtime {

/// The metrics of one validator, as seen by this node.
struct ValidatorMetrics {
  std::string participant;
  std::uint64_t final_height{};
  double clock_ahead_s{};  ///< the offset from the median clock; negative if behind
};

/// The values that are sampled on each scrape of the metrics page.
struct MetricsSnapshot {
  std::uint64_t final_height{};
  std::uint64_t log_size{};
  std::uint64_t view{};
  std::uint64_t pool_envelopes{};
  std::uint64_t pool_bytes{};
  std::uint64_t submissions_waiting{};
  std::uint64_t peers_connected{};
  std::uint64_t peer_bytes_sent{};
  std::uint64_t peer_bytes_received{};
  std::uint64_t peer_frames_received{};
  std::uint64_t peer_frames_dropped{};
  std::uint64_t peer_faults{};
  std::uint64_t connections_refused{};
  std::uint64_t synced_writes{};
  std::uint64_t store_bytes{};
  std::uint64_t disk_free_bytes{};
  std::uint64_t checkpoint_size{};
  std::uint64_t checkpoint_signatures{};
  std::uint64_t evidence{};
  std::uint64_t recovery_conflicts{};
  std::uint64_t skipped_leaders{};
  std::uint64_t undecided_blocks{};
  std::uint64_t undecided_bytes{};
  std::uint64_t warnings{};
  std::uint64_t certificate_expiry_s{};  ///< POSIX seconds; 0 if the client ports have no TLS certificate
  std::uint64_t last_backup_s{};         ///< POSIX seconds, like the next; 0 if there was no complete backup
  std::uint64_t last_full_backup_s{};
  std::uint64_t mail_sent{};
  std::uint64_t mail_failures{};
  std::uint64_t mail_dropped{};
  std::uint64_t mail_waiting{};
  std::uint64_t mail_failing{};
  std::uint64_t private_data_lost{};
  std::uint64_t documents_stored{};
  std::uint64_t documents_missing{};
  std::uint64_t documents_damaged{};
  bool progressing{};
  bool votes{};
  std::vector<std::string> offline;  ///< participants whose node cannot vote now
  std::vector<ValidatorMetrics> validators;
};

enum class MetricType : std::uint8_t { kGauge, kCounter, kHistogram };

struct MetricDefinition {
  const char* name{};
  MetricType type{};
  const char* label = "";  ///< the names of the metric's labels, separated by commas
  const char* help{};
  const char* advice = "";                    ///< when and how the operator should act; may be empty
  std::uint64_t MetricsSnapshot::* sample{};  ///< the value's source; null if Metrics computes the value itself
};

/// Returns all metrics, the most important first.
std::span<const MetricDefinition> metric_definitions();
/// Returns the type's name in Prometheus, such as "gauge".
std::string_view metric_type_name(MetricType type);

class Metrics {
 public:
  Metrics();
  ~Metrics();
  Metrics(const Metrics&) = delete;
  Metrics& operator=(const Metrics&) = delete;

  /// Records that an envelope became final `seconds` after it was submitted to this node.
  void envelope_final(double seconds);
  /// Counts a rejected envelope under its reason code.
  void envelope_refused(std::string_view reason);
  /// Counts a rejected peer message under its reason code.
  void peer_message_refused(std::string_view reason);
  /// Counts a read request that failed the access check.
  void read_refused();
  /// Counts signatures made with this node's key, on votes and checkpoints.
  void signatures_made(std::uint64_t count);
  /// Counts signatures verified in messages from peers.
  void signatures_verified(std::uint64_t count);
  /// Counts the events of a block that became final.
  void events_final(std::uint64_t count);
  /// Renders all metrics in the Prometheus text format.
  [[nodiscard]] std::string text(const MetricsSnapshot& now);

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace kimberlite::runtime

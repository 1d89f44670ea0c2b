// The counts of certificates in an audit's summary. Thread-safe: value types.
#pragma once

#include <boost/json/object.hpp>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace kimberlite {
namespace v1 {
class CertificateRecord;
class ProvenTotalRecord;
}  // namespace v1
namespace ledger {
struct BookedValue;
}

namespace cli {

/// Counts what a connected side entered from paper. An audit shows that it was signed, but not that the paper exists.
struct RecordedCounts {
  std::uint64_t certificates{};     ///< recorded certificates that are not voided
  std::uint64_t attested{};         ///< those of them that the exporter has attested
  std::uint64_t contested{};        ///< those of them that the exporter contests
  std::uint64_t presented_twice{};  ///< those of them that share their number with another certificate
  std::uint64_t receipts{};         ///< import confirmations that the exporter recorded

  void add(const v1::CertificateRecord& record);
};

/// Counts the values in proven totals that no second government could open. It takes the records in any order.
class UncheckedEntryCounter {
 public:
  /// Adds the ledger::booked_values() of a certificate or a correction.
  void add(const std::vector<ledger::BookedValue>& values);
  void add(const v1::ProvenTotalRecord& total);
  [[nodiscard]] std::uint64_t count() const;

 private:
  /// The number of values, by the ids of the totals that add and subtract them.
  std::map<std::pair<std::string, std::string>, std::uint64_t> by_totals_;
  std::map<std::string, std::string> span_ends_;  ///< The last quarter of the proof that covers each total.
};

struct ProvenTotalCounts {
  std::uint64_t totals{};             ///< totals of confidential values that match their commitments
  std::uint64_t unchecked_entries{};  ///< the values in them that no second government could open
};

struct CertificateCounts {
  std::map<std::string, std::uint64_t> by_state;  ///< such as "confirmed" -> 93; includes recorded certificates
  RecordedCounts recorded;
  ProvenTotalCounts proven;
};

/// Returns the counts as text, or "" if nothing was entered from paper.
std::string describe(const RecordedCounts& counts);
boost::json::object to_json(const RecordedCounts& counts);
std::string describe(const ProvenTotalCounts& counts);

}  // namespace cli
}  // namespace kimberlite

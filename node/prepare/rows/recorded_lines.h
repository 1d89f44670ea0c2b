// Matches the lines of an import file with the certificates that importers have recorded from paper.
//
// The ledger accepts cert.record again after the record was voided, or if the line gives a reason for a duplicate. It
// accepts cert.amend_record any number of times. A refusal therefore does not protect against a repeated import, and
// these lines are looked up before they are sent. Not thread-safe.
#pragma once

#include <boost/json.hpp>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "proto/state/state_reader.h"

namespace kimberlite {
namespace v1 {
class CertificateRecord;
}

namespace prepare {

/// Returns the recordings of a printed number, whatever its leading zeros.
v1::RecordingsRecord recordings_of_row(const StateReader& state, const std::string& number);

/// Returns true for cert.record, cert.amend_record, cert.void_record and correct.cancel.
bool changes_recording(const v1::Event& event);

/// Returns the JSON name of the first field in which the record differs from the event, or "" if they agree. Optional
/// fields that the event omits are not compared, nor is a confidential value that was not revealed.
std::string differing_field(const v1::CertificateRecordPrinted& event, const v1::CertificateRecord& record);

class RecordedLines {
 public:
  /// Call this for every event of the file, before the other methods.
  void announce(const v1::Event& event);

  /// Replaces a printed number in the event's field `number` with the id of the record that an earlier line of `party`
  /// made, if that record still stands at this point of the file. The ledger may already be further on.
  void bind_number(const std::string& party, v1::Event& event) const;
  /// Returns true if the ledger reflects the event. Each record and amendment answers for one line only. Call it for
  /// the lines about one number in file order, and again after the event was accepted. REQUIRES: changes_recording().
  /// `typed` is the JSON from which the event was parsed.
  bool claim(const StateReader& state, const std::string& party, const v1::Event& event,
             const boost::json::object& typed);

 private:
  bool claim_record(const StateReader& state, const std::string& party, const v1::CertificateRecordPrinted& event);
  bool claim_amendment(const v1::CertificateRecord& record, const v1::CertificateAmendRecord& event);

  // Each container has at most one entry for each line of the file.
  std::set<std::string, std::less<>> amended_numbers_;  ///< printed numbers whose records the file amends
  std::set<std::string> claimed_;                       ///< ids of the records that belong to a line
  /// by party and printed number: the claimed ids that no line has voided yet, oldest first
  std::map<std::pair<std::string, std::string>, std::vector<std::string>> standing_;
  std::set<std::pair<std::string, int>> claimed_amendments_;  ///< id and position in the record's history
};

}  // namespace prepare
}  // namespace kimberlite

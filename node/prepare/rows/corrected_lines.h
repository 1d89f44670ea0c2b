// Matches the lines of an import file with the corrections on the ledger.
//
// The rules accept a step again after it was undone, and most corrections any number of times. An old file could
// therefore repeat a mistake, or undo the entry that replaced it, so its lines are looked up before they are sent. Not
// thread-safe.
#pragma once

#include <boost/json.hpp>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/rows/row_plan.h"
#include "node/prepare/warnings/warnings.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The result of looking a line up. If no field is set, the line is new.
struct LineMatch {
  bool is_on_ledger = false;
  /// The id of the correction that the line proposed or signed, which may not have taken effect.
  std::string correction = {};
  std::optional<RowPlan> rejection = {};     ///< Set if the line would repeat what a correction has removed.
  std::optional<EventWarning> warning = {};  ///< Set if the line may or may not be an entry on the ledger.
};

/// Returns false if the line must not, or need not, go to CorrectedLines::match(). It needs no prices in `state`.
bool concerns_corrections(const StateReader& state, const std::string& party, const v1::Event& event);

/// Returns why a line about this correction is not done: RowPlan::why is "pending" or "not_applied". Returns nullopt if
/// the correction has taken effect, or if `id` is empty.
std::optional<RowPlan> unfinished_correction(const StateReader& state, TimeMs ledger_time, const std::string& id);

class CorrectedLines {
 public:
  /// Call this for every event of the file, before the other methods.
  void announce(const v1::Event& event);

  /// Looks up a line that `party` signs. Each correction answers for one line only, so call it for the lines about one
  /// record in file order. `typed` is the JSON from which the event was parsed.
  LineMatch match(const StateReader& state, const std::string& party, const v1::Event& event,
                  const boost::json::object& typed);
  /// Returns the id of the correction that an accepted line has proposed or signed, or "" for any other line.
  std::string claim_accepted(const StateReader& state, const std::string& party, const v1::Event& event);

 private:
  using Corrections = std::vector<v1::CorrectionRecord>;

  LineMatch match_proposal(const Corrections& corrections, const std::string& party, const v1::Event& event,
                           const boost::json::object& typed);
  [[nodiscard]] LineMatch match_entry(const StateReader& state, const Corrections& corrections,
                                      const std::string& party, const v1::Event& event) const;
  [[nodiscard]] LineMatch match_recording(const StateReader& state, const std::string& party,
                                          const v1::Event& event) const;
  /// Returns true if the correction took effect, and no earlier line of the file asked for it.
  [[nodiscard]] bool overrides_line(const v1::CorrectionRecord& correction) const;
  [[nodiscard]] bool is_in_file(const v1::CorrectionRecord& correction) const;

  // Each container has at most one entry for each line of the file.
  std::set<std::tuple<std::string, std::string, std::string>> announced_;  ///< event, printed number or id, and reason
  std::set<std::string> claimed_;  ///< ids of the corrections that belong to a line
};

}  // namespace kimberlite::prepare

// Compares the columns of a row with the certificate that the ledger has. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"

namespace kimberlite::prepare {

/// The values are texts as json_text() writes them, and are empty if there is none.
struct Difference {
  std::string field;  ///< the key of the column
  std::string row;
  std::string ledger;
};

struct Comparison {
  std::vector<Difference> differences;
  /// The keys of the columns for which the ledger has no value that the reader can see. Any price counts as "usd".
  std::set<std::string> uncompared;

  /// Adds a difference unless the texts are equal.
  void compare(std::string field, std::string row, std::string ledger);
  /// Returns the differences as in "parcels (row: 2; ledger: 3) and seals (row: S1; ledger: none)".
  [[nodiscard]] std::string describe() const;
  /// Sets "differences": [{"field", "row", "ledger"}] and "uncompared": ["usd"], each only if it has entries.
  void add_to(boost::json::object& plan) const;
};

/// Compares every field that is set in `stated` with `record`, which must be as the signer may read it. `event` is the
/// row's event. With `is_own_record`, the signer recorded the certificate from paper and can amend it, so a detail that
/// the record lacks is a difference too. The order of a list does not matter.
Comparison compare_stated(v1::CertificateRecord stated, const v1::Event& event, const v1::CertificateRecord& record,
                          bool is_own_record);

/// Returns the advice for a row that differs from the certificate `id`. `remedy` is an event such as "correct.receipt".
std::string advice_to_correct(std::string_view remedy, const std::string& id);
/// Returns a sentence and a space if the certificate has a correction that may explain a difference, and otherwise "".
std::string note_on_corrections(const v1::CertificateRecord& record);

}  // namespace kimberlite::prepare

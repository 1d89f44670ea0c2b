// Detects an event that is already on the ledger, for example because a colleague entered it or an import was repeated.
// The ledger rejects the duplicate, but the user need not fix anything. Thread-safe if the state reader is.
#pragma once

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <string_view>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/prepare/rows/comparison.h"
#include "proto/base/explanation.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The result of looking for an event in the history of its certificate.
struct EarlierEvent {
  bool exists = false;  ///< True if the history has an event of this kind that was not undone.
  Comparison comparison = {};
  std::string id = {};  ///< The certificate's id.
  std::string by = {};  ///< The party that entered the event.
  /// Set for a cert.issue whose number the signer has in use, because a new number would certify the goods twice. It is
  /// "contradicts_issued" while the certificate can be voided, and then "contradicts_used".
  /// It is "several_deliveries" for the signer's receipt if that is short or has supplements.
  std::string_view why = {};
  std::string_view remedy = {};  ///< The correction that can give the ledger the event's values, if there is one.
  std::string note = {};         ///< The result of note_on_corrections().
  bool is_voided = false;        ///< True if the certificate is void.

  [[nodiscard]] bool is_same() const { return exists && comparison.differences.empty(); }
  /// Returns true if the differences are why a row that the rules refuse with this reason code is not skipped.
  [[nodiscard]] bool explains(std::string_view reason) const;
  /// Returns the differences and the fix. They follow the refusal's message, unless `why` is set.
  [[nodiscard]] Explanation explain(const Explanation& message) const;
};

/// Compares the fields of `event` with its certificate's record. An omitted field is not compared, unless its default
/// is the value that the exporter declared; that value is then compared. A figure that is 0 in `typed`, the JSON from
/// which the event was parsed, is not omitted, nor is an empty text or list. Finds only cert.issue, cert.ship,
/// cert.arrive, cert.void, cert.lost, cert.replace, receipt.confirm, receipt.refuse and the events of
/// kimberlite/v1/recording.proto. `party` is the signer's party, without which the printed number of a recorded
/// certificate is not found. `state` must show only what the signer may read, because the result quotes it.
/// It also finds a stock.write_off that has its id or its date, and a receipt.supplement that has its id. The reason
/// for a late entry is never compared.
///
/// Confidential prices are compared only if both the event and `state` have them in plaintext. For a reader who cannot
/// open a value, the result therefore does not depend on the price.
EarlierEvent find_on_ledger(const StateReader& state, const v1::Event& event, std::string_view party = {},
                            const boost::json::object& typed = {});

/// Returns true if `cause` is empty, or is one of the causes that the rules have joined in a line of the history.
bool has_cause(const v1::HistoryLine& line, const std::string& cause);

/// Returns true if the completed event is a cert.correct that a certificate with a confidential value already reflects.
/// The rules would accept it again, with a new seed. Returns false unless `state` has the price in plaintext.
bool repeats_correction(const StateReader& state, const v1::Event& event);

}  // namespace kimberlite::prepare

// Drafts a participant's quarterly report on a network with confidential values: `stats.trade`, and a `stats.prove` for
// each total that can be published without revealing a single price.
//
// A total is held back while its trading partners could subtract their own certificates from it and be left with fewer
// than ledger::kTotalCertificatesMin, or while it would reveal a price together with other totals (price_exposure.h).
// It is then carried into the next quarter, and proven for the whole span. Dollars are never drafted for a part of a
// span, or by partner or HS code. A report states dollars only if they belong to exactly the goods that it counts.
//
// Only the certificates that were first booked in a span count, because a correction may change nothing. Corrected
// dollars are in the span of the correction's quarter, and never in a restated report.
//
// Thread-safe if the state reader and the callbacks are.
#pragma once

#include <boost/json.hpp>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/reports.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/error.h"
#include "proto/base/types.h"
#include "proto/confidential/value.h"
#include "proto/state/state_reader.h"

namespace kimberlite::v1 {
class CorrectionRecord;
}

namespace kimberlite::guidance {

enum class FigureStatus : std::uint8_t { kProven, kReported, kHeldBack };

/// What the draft does with the dollars of the exports or the imports.
struct FlowDraft {
  v1::TradeFlow flow{};
  FigureStatus status{};
  std::string from_period = {};  ///< The first quarter of the span.
  std::string period = {};       ///< Its last quarter.
  /// The span's total in cents, or nullopt if it is unknown. It is set even if it is held back.
  std::optional<std::int64_t> cents = {};
  /// The number of values that the span adds or subtracts, and that no second government can open.
  std::size_t unchecked_entries{};
  /// The number of values that the span lacks, because they were not encrypted to the participant. Neither count
  /// includes a value that is booked and reversed within the span.
  std::size_t omitted_entries{};
  std::string reason = {};  ///< Sentences for the officer; empty if there is nothing to explain.
};

struct TradeDraft {
  std::vector<v1::Event> events;  ///< The proofs, then the report. Empty if nothing is left to publish.
  std::vector<FlowDraft> flows;   ///< Exports, then imports.
};

struct TradeDraftRequest {
  const StateReader& state;
  TimeMs ledger_time;
  std::string participant;
  std::string period;  ///< A quarter, such as "2007Q1".
  /// The quarter's certificates and carats, as the view `flows` counts them. Their dollars are ignored.
  v1::TradeFigures exports = {};
  v1::TradeFigures imports = {};
  bool discloses_thin_totals{};  ///< If true, no total is held back because it could reveal a price.
  /// Opens one of the values of a certificate, or of its copy in a correction.
  std::function<std::optional<OpenedValue>(const v1::CertificateRecord&, const v1::ConfidentialValue&)> open = {};
  /// Calls its argument with every certificate on the ledger.
  std::function<Result<void>(const std::function<void(const v1::CertificateRecord&)>&)> for_each_certificate = {};
  /// The flows whose filed figures the view `reported` marks as outdated. The draft restates them without dollars.
  std::set<v1::TradeFlow> outdated_flows = {};
  /// If set, it is called before `open` gets a value of the correction, so that a client can request the seeds.
  std::function<void(const v1::CorrectionRecord&)> fetch_seeds = {};
};

/// Returns the draft. Fails with NOT_CONFIDENTIAL, BAD_DATES (not a quarter, or before the participant joined),
/// PERIOD_NOT_ENDED (the quarter is still open), UNAVAILABLE (a correction is missing), or the error of
/// `for_each_certificate`.
Result<TradeDraft> draft_trade_report(const TradeDraftRequest& request);

/// Returns the draft as `/v1/trade-draft` responds with it.
boost::json::object trade_draft_to_json(const TradeDraft& draft);

}  // namespace kimberlite::guidance

// The JSON form of a request to /v1/complete, and of the plans for its rows. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <cstddef>
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/rows/row_plan.h"
#include "proto/base/error.h"
#include "proto/crypto/ed25519.h"

namespace kimberlite::prepare {

/// What a line of /v1/register states besides its event.
struct RowDetails {
  RowFacts facts = {};
  boost::json::object typed_record = {};        ///< The JSON from which `facts.printed->record` was parsed.
  bool keeps_consignee_name = false;            ///< As in SigningParty.
  std::optional<std::int32_t> day = {};         ///< The date that the file gives for the row, in days since 1970-01-01.
  bool has_match = false;                       ///< True if /v1/register has compared the whole file.
  std::vector<std::string> write_off_ids = {};  ///< Without that: those of the whole file, in one row of a request.
};

/// Maximum number of events in one request.
inline constexpr std::size_t kCompletedEventsMax = 1'000;

struct TypedEvent {
  boost::json::object typed;
  Result<v1::Event> event;  ///< Holds an error only in a dry run, where a malformed event does not fail the others.
  std::optional<RowDetails> row = {};  ///< Set if the event is a row of a register.

  /// Returns the printed certificate in the row, or null.
  [[nodiscard]] const PrintedRow* printed() const { return row && row->facts.printed ? &*row->facts.printed : nullptr; }
};

struct CompletionRequest {
  std::string key;                       ///< A public key in hex, or a party's code.
  std::optional<PublicKey> dry_run_key;  ///< The signing key. Set only for a dry run.
  std::optional<std::int32_t> day;       ///< The signer's local date, in days since 1970-01-01.
  std::vector<TypedEvent> events;
  bool keeps_consignee_name = false;        ///< As in SigningParty, for every event.
  std::vector<std::string> cancelled = {};  ///< The numbers that a register marks as cancelled.
  std::string late_cause = {};              ///< The reason for the rows that are entered late.
  bool is_batch = false;                    ///< True if nobody reviews each event by itself.
};

/// Parses {"key": KEY, "day": "2007-01-31", "events": [{"action": ...}, ...], "try": true}, where KEY is the signer's
/// public key in hex or a party code such as BW, and "day", "try", "batch" and "consignee_named" are optional. A dry
/// run of a register also has "rows", with one object for each event, and may have "late_cause". The optional
/// "cancelled" lists up to kCompletedEventsMax numbers. Fails with BAD_REQUEST, or without "try" with the error of a
/// malformed event.
Result<CompletionRequest> parse_completion_request(const std::string& body);

/// Returns {"step": "send", "record", "hold", "reject", "attest" or "skip"}, with "class", with "why", "values", "late"
/// and "before_connecting" if the plan has them, and the keys of Comparison::add_to().
boost::json::object plan_to_json(const RowPlan& plan);

/// Returns {}, {"same": ID}, {"unchecked": true} or {"row": ENTRY, "resembles": ENTRY}.
boost::json::object match_to_json(const RowMatch& match, const FileRows::Row& row);

}  // namespace kimberlite::prepare

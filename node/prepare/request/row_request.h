// The JSON form of register rows in /v1/complete. Thread-safe: pure.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "node/prepare/rows/row_plan.h"
#include "proto/base/error.h"

namespace kimberlite::prepare {

/// What a line of /v1/register states besides its event.
struct RowDetails {
  RowFacts facts = {};
  boost::json::object typed_record = {};        ///< The JSON from which `facts.printed->record` was parsed.
  bool keeps_consignee_name = false;            ///< As in SigningParty.
  std::optional<std::int32_t> day = {};         ///< The date that the file gives for the row, in days since 1970-01-01.
  std::vector<std::string> write_off_ids = {};  ///< Those of the whole file. One row of a request lists them.
};

/// Reads the keys "record", "record_fault", "has_declared_weight", "stated", "consignee_named", "write_off_ids" and
/// "day", and ignores all others. Fails with BAD_REQUEST, and a field that begins with `place`, if one has the wrong
/// form. A cert.record event with a malformed field only makes its own row fail.
Result<RowDetails> parse_row_details(const boost::json::value& row, const std::string& place);

/// Returns {"step": "send", "record", "hold", "reject", "attest" or "skip"}, with "why", "values" and
/// "before_connecting" if the plan has them, and the keys of Comparison::add_to().
boost::json::object plan_to_json(const RowPlan& plan);

}  // namespace kimberlite::prepare

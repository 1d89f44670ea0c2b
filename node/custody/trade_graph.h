// All certificates, lots and notes of a ledger with their draws, in a form that is compact enough for millions of them.
// Thread-safe: value types.
#pragma once

#include <cstddef>
#include <cstdint>
#include <expected>
#include <span>
#include <string>
#include <vector>

#include "node/custody/name_index.h"
#include "proto/base/error.h"

namespace kimberlite::custody {

/// The limits of one calculation over the whole trade. It fails beyond them, and never returns a part of its result.
struct TradeLimits {
  std::size_t graph_bytes = 512UL * 1024 * 1024;    ///< Enough for about four million certificates.
  std::size_t mixture_bytes = 512UL * 1024 * 1024;  ///< For the shares that later records will still draw on.
  std::size_t flow_rows = 4'000'000;
  std::size_t multiplications = 2'000'000'000;  ///< They take several seconds.
};

/// Every amount is between 0 and ledger::kWeightMaxCenticarats.
struct TradeGraph {
  struct Draw {
    std::uint32_t source{};  ///< An index into `records`.
    std::int64_t centicarats{};
  };
  struct Record {
    std::int64_t weight_centicarats{};
    std::int64_t drawn_centicarats{};
    std::int64_t written_off_centicarats{};
    std::uint32_t first_draw{};
    std::uint32_t draw_count{};
    std::uint32_t label{};  ///< The number in `labels` that describes the carats which its draws do not cover.
    bool is_allocation{};
    bool is_mined_part{};  ///< As in Step.

    [[nodiscard]] std::int64_t used_centicarats() const { return drawn_centicarats + written_off_centicarats; }
  };

  [[nodiscard]] std::span<const Draw> draws_of(std::size_t record) const {
    return std::span(draws).subspan(records[record].first_draw, records[record].draw_count);
  }
  [[nodiscard]] std::size_t bytes() const {
    return records.size() * sizeof(Record) + draws.size() * sizeof(Draw) + labels.bytes();
  }

  std::vector<Record> records;  ///< Any order is correct. Calculations need the least memory if the oldest are first.
  std::vector<Draw> draws;
  NameIndex labels;  ///< Each is a list of names, such as the origins "BW; NA; unknown".
};

/// Returns the OVERLOADED error for flows that exceed one of the TradeLimits.
inline std::unexpected<Error> too_many_shares(std::size_t limit, const std::string& unit) {
  return fail(Reason::OVERLOADED, "table", "dividing these goods needs more than " + std::to_string(limit) + " " + unit,
              "Narrow the query to one year, quarter, exporter or importer.");
}

}  // namespace kimberlite::custody

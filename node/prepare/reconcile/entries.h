// Describes rows and the ledger's entries in one form, and lists an office's entries from the tables, because the state
// has no index by office or date. Thread-safe if the lookup is.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/ledger_view.h"

namespace kimberlite::prepare {

inline constexpr std::string_view kWriteOffAction = "stock.write_off";
inline constexpr std::string_view kDeliveryAction = "receipt.supplement";

/// An event that moves carats, as a row states it or as the ledger has it. Whatever a row omits is 0 or empty.
struct Entry {
  std::string action;  ///< The event's name.
  std::string id;      ///< The certificate's number or id, or the write-off's id.
  std::int32_t day{};  ///< In days since 1970-01-01.
  std::int64_t weight_centicarats{};
  std::string trader = {};   ///< The office's own trader.
  std::string partner = {};  ///< The certificate's other participant.
  std::string detail = {};   ///< The kind of a write-off, or the id of a later delivery.
  std::string office = {};   ///< The office that entered it.
  bool is_undone = false;    ///< True for a write-off that was undone.
};

/// Returns nullopt unless the event issues, ships, records, receives or writes off goods.
std::optional<Entry> entry_of(const v1::Event& event);

/// Returns {"id", "action", "date", "carats", "trader", "partner"}.
boost::json::object to_json(const Entry& entry);
/// Returns a list of entries, or null.
boost::json::value missing_to_json(const std::optional<std::vector<Entry>>& entries);
/// Reverses to_json(). Malformed values stay empty.
Entry entry_from_json(const boost::json::object& object);
/// Returns a text such as "AO-0000123-IN (10.50 ct, 2027-01-31)".
std::string describe(const Entry& entry);

/// Passes the entries of `party` with this event name to `visit`, newest first. `visit` returns the earliest day that
/// it still needs, and may get older entries. Returns false if entries may be missing. It lists no later deliveries.
bool list_entries(const Lookups& lookups, const std::string& party, std::string_view action,
                  const std::function<std::int32_t(Entry)>& visit);

/// Returns the first day of the month of `day`.
std::int32_t month_start_of(std::int32_t day);
/// Returns the first day of the month before that of `day`.
inline std::int32_t previous_month_start(std::int32_t day) {
  return month_start_of(month_start_of(day) - 1);
}

}  // namespace kimberlite::prepare

// Warns about unusual events before they are signed, such as an outlying price or weight, or a receipt that differs
// from the declaration. The ledger ignores warnings. Thread-safe: pure functions.
#pragma once

#include <boost/json.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "node/prepare/warnings/trader_directory.h"
#include "proto/base/explanation.h"
#include "proto/base/types.h"
#include "proto/state/state_reader.h"

namespace kimberlite::prepare {

/// The median price and weight of an exporter's certificates, as in the view `usual`.
struct Usual {
  std::int64_t carat_cents{};         ///< The price per carat, or 0 if unknown.
  std::int64_t weight_centicarats{};  ///< The weight, or 0 if unknown.
};

/// Returns the medians of the certificates that `events` issue or record, or zeros if there are fewer than five.
Usual usual_among(const std::vector<const v1::Event*>& events);

struct EventWarning {
  std::string_view name;       ///< The kind of warning, such as "price".
  boost::json::object values;  ///< The figures and names that appear in `text`, by name.
  std::string text;            ///< The warning as an English sentence.
  Explanation parts = {};      ///< The parts of `text`. Set only for the kinds that a check can turn into an error.
};

/// Returns true if the warning states a normal condition of honest trade, which a client shows as plain text.
bool is_routine(const EventWarning& warning);

/// Returns a warning whose text has each of the `values` in place of its {name}.
EventWarning make_warning(std::string_view name, std::string_view text, boost::json::object values = {});

/// The warning that received goods may already be in stock. Its value "remedy" names the advice that ends its text.
inline constexpr std::string_view kOpeningStock = "opening_stock";
/// The warning that a re-export takes goods from an opening stock that may have been counted after they left. Its
/// "remedy" is "name_lot" if the sources are allocated.
inline constexpr std::string_view kOpeningLot = "opening_lot";
/// The warning that the event issues a shipment which its importer has recorded from paper.
inline constexpr std::string_view kRecordedExport = "recorded_export";
/// The warning that a reason seems to contain a price that some of its readers may not see.
inline constexpr std::string_view kPriceInText = "price_in_text";
/// The warning that the office last used the consignee's pseudonym for another company.
inline constexpr std::string_view kOtherName = "other_name";

/// Returns false if the event cannot get kPriceInText, whatever the ledger holds.
bool may_reveal_price(const v1::Event& event);
/// Returns true if the warnings about the event depend on the ledger's prices. Revealing those can take a request.
bool needs_prices(const v1::Event& event);

/// A callback that returns the median price and weight of an exporter, or nullopt if they are unknown or the client may
/// not read them. `exporter` is empty for the signer's own exports. It is called at most once, and only for an event
/// that states a price.
using UsualLookup = std::function<std::optional<Usual>(const std::string& exporter)>;

/// Who signs an event, and when.
struct SigningParty {
  std::string party;
  TimeMs ledger_time;
  /// True if the signer's office keeps the importing company's name in its own records, which identifies that company.
  bool keeps_consignee_name = false;
};

/// Returns the warnings about a completed event. `state` is the state before the event. Without `signer`, only the
/// event's figures are checked. With it, the genesis state must be applied. A confidential price that the event
/// or the state does not have in plaintext is not compared. `traders` may be null.
std::vector<EventWarning> warnings_about(const StateReader& state, const v1::Event& event, const UsualLookup& usual,
                                         const std::optional<SigningParty>& signer = {},
                                         TraderDirectory* traders = nullptr);

/// Returns the warnings in their API form: [{"doubt": "price", "values": {...}, "text": "..."}, ...].
boost::json::array warnings_to_json(const std::vector<EventWarning>& warnings);

}  // namespace kimberlite::prepare

// The kinds of wrong entry that an office or a trader can make. Thread-safe.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "tests/unit/repairability/parcels.h"

namespace kimberlite::repairability {

enum class Slip : std::uint8_t {
  kWrongField,
  kWrongRecord,  ///< The step is entered on another certificate or licence.
  kWrongEvent,   ///< A step that did not happen is entered, instead of a true one or after it.
  kDuplicate,    ///< The record is entered a second time, with another id.
  kOmission,
  kForgottenExport,   ///< Production leaves, and nobody notices within the period for late entries.
  kFalseDates,        ///< Such an export is then entered with the dates of that day.
  kOpeningStock,      ///< The genesis document has a wrong field in a lot.
  kUndeclaredImport,  ///< Goods arrive while their importer connects, and are missing from its opening stock.
};

struct Mistake {
  std::string name;
  Slip slip{};
  Act act{};  ///< What the wrong entry states.
  /// For a wrong field, falsifies the fact, and may use details of another item. Returns false if they do not suit.
  std::function<bool(Fact&, const Fact& other)> falsify{};
  bool needs_version_4{};
  bool needs_version_5{};
  bool needs_version_6{};
  bool is_about_mixing{};  ///< True if the true or the wrong entry is mixed production.

  [[nodiscard]] bool forgets_export() const { return slip == Slip::kForgottenExport || slip == Slip::kFalseDates; }
  [[nodiscard]] bool is_about_stock() const { return act <= Act::kWriteOff || slip == Slip::kUndeclaredImport; }
};

const std::vector<Mistake>& all_mistakes();

/// Returns the id with one digit mistyped, which no true record has.
std::string mistyped(std::string id);

}  // namespace kimberlite::repairability

// Records which values of a row did not come from that row's own cells, so that a review can point them out.
// Thread-safe: plain values.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <utility>

namespace kimberlite::registers {

enum class ValueMark : std::uint8_t {
  kDefault,  ///< the value that the mapping gives to all rows
  kAbove,    ///< repeated from a row above, or from a cell that is merged with it
  kAnswer,   ///< changed by an answer: an own code, a rounded amount, a swapped date or an added prefix
  kCompany,  ///< the pseudonym that the office's records have for the name in the cell
  kDerived,  ///< follows from other cells, as the basis does from the sources, or a total from its parts
};

/// The marks of an event, by the JSON name of each marked field.
using ValueMarks = std::map<std::string, ValueMark, std::less<>>;

/// Returns the mark's stable name in JSON.
constexpr std::string_view mark_name(ValueMark mark) {
  constexpr std::array<std::string_view, 5> kNames{"default", "above", "answer", "company", "derived"};
  return kNames.at(std::to_underlying(mark));
}

}  // namespace kimberlite::registers

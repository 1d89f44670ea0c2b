// Strong types for numbers that must never be confused with one another. Byte strings have no such type: they are
// std::string and std::string_view everywhere, like protobuf's `bytes`. Thread-safe: plain values.
#pragma once

#include <compare>
#include <cstdint>

namespace kimberlite {

/// Wraps an integer in a distinct type for each `Tag`. Values are ordered, need explicit construction and have no
/// arithmetic.
template <typename Tag, typename Rep>
struct Strong {
  Rep value{};

  constexpr Strong() = default;
  constexpr explicit Strong(Rep initial) : value(initial) {}
  friend constexpr auto operator<=>(const Strong&, const Strong&) = default;
};

/// UTC milliseconds since 1970-01-01T00:00:00Z.
using TimeMs = Strong<struct TimeMsTag, std::int64_t>;
/// Position of a leaf in the log, from 0.
using LogIndex = Strong<struct LogIndexTag, std::uint64_t>;
/// Number of leaves in a log prefix.
using LogSize = Strong<struct LogSizeTag, std::uint64_t>;
/// Position of a block in the chain, from 1. Genesis has height 0 and no block record.
using Height = Strong<struct HeightTag, std::uint64_t>;
/// Number of an epoch, from 1. An epoch is a run of consensus views with one validator set.
using Epoch = Strong<struct EpochTag, std::uint64_t>;
/// Number of a consensus view, which is one leader's turn. It restarts at 1 in each epoch.
using View = Strong<struct ViewTag, std::uint64_t>;
/// Weight in hundredths of a carat.
using Centicarats = Strong<struct CenticaratsTag, std::int64_t>;
/// Value in hundredths of a US dollar.
using Cents = Strong<struct CentsTag, std::int64_t>;

}  // namespace kimberlite

// Helpers that unwrap a result in a test. If the result is not as expected, they throw with the caller's location and
// the error.
#pragma once

#include <expected>
#include <source_location>
#include <stdexcept>
#include <string>

namespace kimberlite::test {

[[noreturn]] inline void throw_at(const std::source_location& where, const std::string& why) {
  throw std::runtime_error(std::string(where.file_name()) + ":" + std::to_string(where.line()) + ": " + why);
}

/// Returns `result` unchanged, or throws if it holds no value.
template <typename Result>
Result must(Result result, const std::source_location where = std::source_location::current()) {
  if (result) return result;
  if constexpr (requires { result.error().to_string(); }) throw_at(where, result.error().to_string());
  throw_at(where, "there is nothing");
}

/// Throws if `result` holds an error.
template <typename Failure>
void must(const std::expected<void, Failure>& result,
          const std::source_location where = std::source_location::current()) {
  if (!result) throw_at(where, result.error().to_string());
}

/// Returns the error in `result`, or throws if it holds a value.
template <typename Result>
auto error_of(const Result& result, const std::source_location where = std::source_location::current()) {
  if (result) throw_at(where, "an error was expected");
  return result.error();
}

}  // namespace kimberlite::test

// Errors as values. An Error has a stable reason code, the field or file that it concerns, and a message.
#pragma once

#include <expected>
#include <string>
#include <string_view>
#include <utility>

#include "proto/base/explanation.h"
#include "proto/base/reason.h"

namespace kimberlite {

/// Describes why an operation failed or an input was rejected. Thread-safe: a plain value.
struct Error {
  // As in Explanation, no member is defined inline.
  Error();
  Error(Reason code, std::string_view path, Explanation explanation);
  Error(Reason code, std::string_view path, std::string_view cause, Remedy remedy);
  Error(const Error&);
  Error(Error&&) noexcept;
  Error& operator=(const Error&);
  Error& operator=(Error&&) noexcept;
  ~Error();

  Reason reason{};
  int system_code{};  ///< the errno of an error from io_failure(), otherwise 0
  std::string field;  ///< path of the invalid field, file or proof step; may be empty
  Explanation message;

  /// Formats the error for display, as "REASON field: cause. Remedy." Uses the reason's general remedy unless the
  /// message has its own.
  [[nodiscard]] std::string to_string() const;
  /// Like to_string(), but never adds the general remedy. Use it for readers such as auditors, who did not send the
  /// data.
  [[nodiscard]] std::string without_remedy() const;
};

template <typename T>
using Result = std::expected<T, Error>;

/// Shorthand for returning an Error from a function that returns Result.
[[gnu::cold]] std::unexpected<Error> fail(Reason reason, std::string_view field, Explanation message);
[[gnu::cold]] std::unexpected<Error> fail(Reason reason, std::string_view field, std::string_view cause, Remedy remedy);

}  // namespace kimberlite

/// Evaluates an expression of type std::expected. If it holds an error, returns that error from the enclosing function.
/// Otherwise discards the value. If the expression is a variable, it is not moved from.
#define TRY(...)                                                     \
  do {                                                               \
    KIMBERLITE_TRY_INTO(KIMBERLITE_TRY_NAME(__LINE__), __VA_ARGS__); \
  } while (false)

/// Like TRY, but stores the value in `target`, which is a declaration or an existing variable:
///
///     TRY_ASSIGN(const Genesis genesis, parse_genesis(text));
///
/// It expands to several statements, so it needs braces when it is the body of an `if` or a loop.
#define TRY_ASSIGN(target, ...) KIMBERLITE_TRY_ASSIGN(KIMBERLITE_TRY_NAME(__LINE__), target, __VA_ARGS__)

// The temporary is named after its line, so that one scope can hold several and nested uses do not shadow each other.
#define KIMBERLITE_TRY_NAME(line) KIMBERLITE_TRY_PASTE(try_result_, line)
#define KIMBERLITE_TRY_PASTE(prefix, line) prefix##line
// NOLINTBEGIN(bugprone-macro-parentheses): `result` and `target` are declared here, so they cannot be parenthesized.
#define KIMBERLITE_TRY_INTO(result, ...) \
  auto&& result = (__VA_ARGS__);         \
  if (!result) return std::unexpected(std::forward<decltype(result)>(result).error())
#define KIMBERLITE_TRY_ASSIGN(result, target, ...) \
  KIMBERLITE_TRY_INTO(result, __VA_ARGS__);        \
  target = *std::forward<decltype(result)>(result)
// NOLINTEND(bugprone-macro-parentheses)

// The options of `key review`, some of which `key replace` has too. Thread-safe: plain values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace kimberlite::cli {

/// Keys and times are as the user typed them, and empty if the option was not given.
struct KeyReviewArguments {
  std::string party = {};
  std::string stolen_key = {};  ///< --key
  std::string since = {};
  std::string revoke_since = {};
  std::vector<std::string> revoke = {};
  std::vector<std::string> keep = {};
  std::vector<std::uint64_t> undo = {};  ///< log indices
  bool yes = false;                      ///< never prompt
};

}  // namespace kimberlite::cli

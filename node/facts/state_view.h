// Views of the ledger's state that filter or overlay another state. Thread-safe if the function is.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// A state whose records come from a function.
class StateView final : public StateReader {
 public:
  using Get = std::function<std::optional<std::string>(std::string_view)>;
  /// Lists come unchanged from `lister`, which may be null.
  explicit StateView(Get read, const StateLister* lister = nullptr) : read_(std::move(read)), lister_(lister) {}
  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override { return read_(key); }
  [[nodiscard]] const StateLister* lister() const override { return lister_; }

 private:
  const Get read_;
  const StateLister* const lister_;
};

/// Returns `state` with the changes of a dry run. REQUIRES: the arguments outlive the result.
inline StateView state_with(const StateReader& state, const StateChanges& changes,
                            const StateLister* lister = nullptr) {
  const auto read = [&state, &changes](std::string_view key) {
    const auto change = changes.find(key);
    return change == changes.end() ? state.get(key) : change->second;
  };
  return StateView(read, lister);
}

}  // namespace kimberlite::facts

// Finds a party's names and addresses in texts that others have written. Thread-safe: immutable.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::office {

struct TextSpan {
  std::size_t start{};
  std::size_t bytes{};
};

/// Matches whole words, and ignores case, accents, spaces and punctuation. Users choose their own details, so two rules
/// protect unrelated texts: a short detail is never searched for, and a match within another party's detail stays.
class Mentions {
 public:
  /// Takes the names, addresses and telephone numbers of the party, and those of all other parties.
  Mentions(const std::set<std::string>& own, const std::set<std::string>& others);

  /// The spans may overlap.
  [[nodiscard]] std::vector<TextSpan> find(std::string_view text) const;
  /// Returns the party's details that find() looks for.
  [[nodiscard]] const std::set<std::string>& searched() const { return searched_details_; }
  /// Returns the party's details that are too short to search for.
  [[nodiscard]] const std::set<std::string>& too_short() const { return too_short_; }
  /// Returns the party's details that are also, or are part of, those of another party.
  [[nodiscard]] const std::set<std::string>& shared() const { return shared_; }

 private:
  std::set<std::string> searched_;  // search keys, like the next member
  std::set<std::string> spared_;
  std::set<std::string> searched_details_;
  std::set<std::string> too_short_;
  std::set<std::string> shared_;
};

/// Overwrites the span with asterisks. The text keeps its length, so other spans stay valid.
void mask(std::string& text, TextSpan span);

}  // namespace kimberlite::office

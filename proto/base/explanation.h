// The text of an error, in parts: what is wrong, and how to fix it. Code tests these parts and never searches the
// words, so any message can be reworded. Thread-safe: plain values.
//
// Thousands of places create and pass on errors. No member is defined inline, because that would slow down the build.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite {

/// How to fix an error, in whole sentences, together with the steps that a client can offer as a link or a form field.
class Remedy {
 public:
  /// Stands for the general remedy of the error's reason, reason_remedy(). So does an empty text.
  Remedy();
  Remedy(std::string_view words);
  Remedy(const char* words);
  Remedy(const std::string& words);
  /// Restores a remedy from the values of its accessors.
  Remedy(std::optional<std::string> text, std::vector<std::string> corrections, std::string field);
  Remedy(const Remedy&);
  Remedy(Remedy&&) noexcept;
  Remedy& operator=(const Remedy&);
  Remedy& operator=(Remedy&&) noexcept;
  ~Remedy();

  /// For an error whose cause says all that there is to say. The general remedy is not shown either.
  static Remedy none();

  /// Returns nullopt for the general remedy, and an empty text for none().
  [[nodiscard]] const std::optional<std::string>& text() const;
  /// The events that the remedy suggests to correct an earlier entry, such as "correct.undo".
  [[nodiscard]] const std::vector<std::string>& corrections() const;
  /// The field or query parameter that the user should fill in or change, if it is not the error's own. May be empty.
  [[nodiscard]] const std::string& field() const;

  /// Joins two parts of a remedy, with nothing between their words.
  friend Remedy operator+(Remedy first, const Remedy& second);

 private:
  std::optional<std::string> text_;
  std::vector<std::string> corrections_;
  std::string field_;
};

/// Returns the part of a remedy that names a correction, which reads " (event correct.undo)":
///
///     "If that is a mistake, undo it" + by_correction("correct.undo") + "."
Remedy by_correction(std::string_view event);
/// Returns the part of a remedy that names the field to fill in, which reads " (late_cause)".
Remedy in_field(std::string_view field);

/// The cause of an error, and its remedy.
class Explanation {
 public:
  Explanation();
  /// `words` state what was expected and what was found, without a final full stop.
  Explanation(std::string_view words, Remedy remedy);
  /// These explanations have the general remedy.
  Explanation(const char* words);
  Explanation(const std::string& words);
  Explanation(const Explanation&);
  Explanation(Explanation&&) noexcept;
  Explanation& operator=(const Explanation&);
  Explanation& operator=(Explanation&&) noexcept;
  ~Explanation();

  [[nodiscard]] const std::string& cause() const;
  [[nodiscard]] const Remedy& remedy() const;
  /// Returns false if the general remedy applies.
  [[nodiscard]] bool has_own_remedy() const;
  /// Returns true if there is neither a cause nor a remedy.
  [[nodiscard]] bool empty() const;

  /// Returns "cause. Remedy." for display, or only the cause if the general remedy applies.
  [[nodiscard]] std::string text() const;
  /// Like text(), but ends a lone cause with a full stop.
  [[nodiscard]] std::string sentences() const;

  /// Returns a copy whose cause begins with `prefix`.
  [[nodiscard]] Explanation prefixed(std::string_view prefix) const;
  /// Appends sentences to the remedy. They replace the general remedy.
  void add_remedy(const Remedy& more);

 private:
  std::string cause_;
  Remedy remedy_;
};

}  // namespace kimberlite

// Recognizes column headings, units and key words, in the languages in which offices keep their registers. All
// comparisons ignore case, accents and punctuation. Thread-safe: constants.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace kimberlite::registers {

/// The content of proto/text/headings.json, embedded by the build.
extern const std::string_view kHeadingsFile;

/// The event fields and the unit that a column heading refers to.
struct HeadingMeaning {
  std::vector<std::string> keys;  ///< JSON keys of the likely fields; empty if the heading is unknown
  bool states_unit{};             ///< the heading includes the field's unit: "Weight (ct)"
  std::string other_unit;         ///< a unit in the heading that the ledger does not use, such as "EUR"

  /// Returns true if the heading stands for this key and no other.
  [[nodiscard]] bool is(std::string_view key) const { return keys.size() == 1 && keys.front() == key; }
  [[nodiscard]] bool may_be(std::string_view key) const { return std::ranges::count(keys, key) > 0; }
};

/// Looks up the heading of a register's column. A unit or a date format may follow it: "Numéro du certificat", "Weight
/// (ct)", "Date of issue (dd/mm/yyyy)".
HeadingMeaning meaning_of_heading(std::string_view name);
/// Returns "ship_date" or "receipt_date" if the heading names the date of a shipment or a receipt, and otherwise "". A
/// date format may follow the heading.
std::string local_date_key_of(std::string_view name);
/// Returns true for a heading such as "Date", which does not say which date it is. A date format may follow it.
bool is_bare_date_heading(std::string_view name);
/// Looks up a heading that only tables of statistics have. Returns its key, such as "year" or "partner", or "".
std::string statistics_key_of(std::string_view name);

/// A list under "words" in headings.json.
struct WordList {
  std::string_view name;
};

/// The lists that the reader uses.
struct Word {
  static constexpr WordList kTotal{"total"};
  static constexpr WordList kCancelled{"cancelled"};  ///< marks a cancelled certificate, such as "void"
  /// marks a certificate that was never issued, such as "draft", if a text begins with it
  static constexpr WordList kUnissued{"unissued"};
  static constexpr WordList kValid{"valid"};  ///< marks an ordinary certificate, such as "issued"
  static constexpr WordList kYes{"yes"};
  static constexpr WordList kNo{"no"};
  static constexpr WordList kRowNumber{"row_number"};  ///< the heading of a column that numbers the rows
  /// the heading of a column with the time at which a database stored the row
  static constexpr WordList kRecordDate{"record_date"};
  static constexpr WordList kUnit{"unit"};      ///< the heading of a column of currencies or units
  static constexpr WordList kStatus{"status"};  ///< the heading of a column that comments on each row
  static constexpr WordList kWeight{"weight"};
  static constexpr WordList kAmount{"amount"};  ///< refers to a table's figures in general, as in "all values in ..."
  static constexpr WordList kSignature{"signature"};  ///< begins a signature line
  static constexpr WordList kWorld{"world"};
  static constexpr WordList kProduction{"production"};
  static constexpr WordList kExports{"exports"};
  static constexpr WordList kImports{"imports"};
  static constexpr WordList kQuarter{"quarter"};
  static constexpr WordList kHalfYear{"half_year"};
  static constexpr WordList kTitle{"title"};  ///< occurs in titles, and never changes the meaning of the rows
  static constexpr WordList kDate{"date"};    ///< a heading that does not say which date its column holds
  static constexpr WordList kAnd{"and"};
  static constexpr WordList kMixed{"mixed"};      ///< stands for several origins
  static constexpr WordList kUnknown{"unknown"};  ///< stands for an unknown origin
  static constexpr WordList kReexport{"reexport"};
  static constexpr WordList kCumulative{"cumulative"};  ///< says that each figure includes the earlier ones
  /// says that goods did not arrive as usual, or are no rough diamonds, such as "detained"
  static constexpr WordList kException{"exception"};
  static constexpr WordList kRough{"rough"};      ///< a name for the goods that the scheme covers
  static constexpr WordList kFurther{"further"};  ///< tells several columns of one kind apart, as in "Origin 2"
  static constexpr WordList kGoods{"goods"};      ///< may accompany an HS code in a heading
  static constexpr WordList kDitto{"ditto"};      ///< stands for the cell above
  // Only sheets of write-offs use the remaining lists.
  static constexpr WordList kWriteOff{"write_off"};
  static constexpr WordList kConnective{"connective"};  ///< adds nothing to a heading or a month, such as "of"
  static constexpr WordList kReason{"reason"};
  static constexpr WordList kCompany{"company"};
  static constexpr WordList kRemark{"remark"};
  static constexpr WordList kReference{"reference"};
  static constexpr WordList kLot{"lot"};
  static constexpr WordList kUnworked{"unworked"};  ///< says that a weight is that of the rough stones
  static constexpr WordList kYield{"yield"};        ///< says that a weight is the result of polishing
  static constexpr WordList kPolished{"polished"};
  static constexpr WordList kIndustrialUse{"industrial_use"};
  static constexpr WordList kProcessingLoss{"processing_loss"};
  static constexpr WordList kLostOrStolen{"lost_or_stolen"};
  static constexpr WordList kSeized{"seized"};
  static constexpr WordList kNeverThere{"never_there"};
};

/// Returns true if the whole text is a word or phrase of the list.
bool is_word(WordList list, std::string_view text);
/// Returns true if the text begins with a word or phrase of the list, as "Total January" does.
bool begins_with_word(WordList list, std::string_view text);
/// Returns true if a word or phrase of the list occurs anywhere in the text.
bool contains_word(WordList list, std::string_view text);
/// Returns the normalized text without the words and phrases of the list.
std::string without_words(WordList list, std::string_view text);

/// Returns true if the text has a word for "cancelled", or begins with one for "draft" or "rejected".
bool mentions_cancellation(std::string_view text);

/// Returns true if the whole text names carats or US dollars.
bool is_ledger_unit(std::string_view text);
/// Returns the normalized text without the names of carats and US dollars.
std::string without_ledger_units(std::string_view text);
/// Returns the name of a currency, unit or scale in the text that the ledger does not use, such as "EUR", "g" or
/// "thousands". Returns "" if there is none.
std::string other_unit_in(std::string_view text);

/// Stands for a letter of a script that the word lists do not cover.
inline constexpr std::string_view kUnknownLetter = "\uFFFD";
/// Returns the words of a text in lower case, without accents, and separated by single spaces: "weight ct" for "Weight
/// (ct)". Letters of unsupported scripts become kUnknownLetter. Returns "" if the text is not UTF-8.
std::string normalized_words(std::string_view text);

/// Splits a text at spaces.
std::vector<std::string> split_words(const std::string& text);

}  // namespace kimberlite::registers

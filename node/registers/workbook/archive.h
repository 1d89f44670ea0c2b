// Reads the parts of a workbook, which are XML files in a ZIP archive. Parts are streamed, so memory use is bounded by
// the longest text. The unpacked size is limited, to defend against ZIP bombs. Not thread-safe.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "proto/base/error.h"

struct zip;

namespace kimberlite::registers {

/// Limits on the number of files in an archive, and on the total bytes and XML elements in those files. A sheet with a
/// million rows uses about half of the byte limit and of the element limit.
inline constexpr std::size_t kPartsMax = 20'000;
inline constexpr std::size_t kUnpackedBytesMax = std::size_t{1024} * 1024 * 1024;
inline constexpr std::size_t kElementsMax = 50'000'000;
/// The maximum size of a cell's text. Excel allows 32,767 characters.
inline constexpr std::size_t kCellBytesMax = std::size_t{1024} * 1024;

/// Returns a BAD_REQUEST error for the field "file".
Error workbook_fault(std::string message);

/// The attributes of one XML element. Names are matched without their namespace prefix, which differs between programs.
class PartAttributes {
 public:
  explicit PartAttributes(const char** names_and_values) : names_and_values_(names_and_values) {}
  /// Returns the value of the first attribute with this name, or an empty string.
  [[nodiscard]] std::string_view operator[](std::string_view name) const;

 private:
  const char** names_and_values_;
};

/// A SAX-style handler that receives the elements and text of one part in document order.
class PartReader {
 public:
  PartReader() = default;
  PartReader(const PartReader&) = delete;
  PartReader& operator=(const PartReader&) = delete;
  virtual ~PartReader() = default;

  virtual void on_open(std::string_view element, const PartAttributes& attributes) = 0;
  virtual void on_close(std::string_view /*element*/) {}
  /// May be called several times for one text node.
  virtual void on_text(std::string_view /*text*/) {}

  [[nodiscard]] const std::optional<Error>& fault() const { return fault_; }

 protected:
  /// Stops the parser if `result` is an error. Only the first error is kept.
  void check(Result<void> result) {
    if (!result && !fault_) fault_ = std::move(result).error();
  }

 private:
  std::optional<Error> fault_;
};

/// Appends `more` to `text`. Fails with BAD_REQUEST if the result would exceed kCellBytesMax.
Result<void> add_text(std::string& text, std::string_view more);
/// Parses an attribute value as a number. Returns the fallback `otherwise` if the value is not a number.
std::size_t number_in(std::string_view attribute, std::size_t otherwise);

class WorkbookArchive {
 public:
  /// Opens an archive in memory. Fails with BAD_REQUEST if it is damaged or has too many files. REQUIRES: `bytes`
  /// outlives the result.
  static Result<WorkbookArchive> open(std::string_view bytes);

  /// Returns true if the archive has a part with this name, ignoring case.
  [[nodiscard]] bool has(const std::string& part) const;
  /// Returns the name of the first part that ends with `ending`, or an empty string.
  [[nodiscard]] std::string part_ending(std::string_view ending) const;
  /// Streams a part into `reader`. Fails with BAD_REQUEST if the part is missing, damaged, encrypted or too large. Also
  /// returns any error that `reader` reports.
  Result<void> read(const std::string& part, PartReader& reader);

 private:
  struct Close {
    void operator()(zip* archive) const;
  };
  explicit WorkbookArchive(zip* archive) : archive_(archive) {}

  std::unique_ptr<zip, Close> archive_;
  std::size_t bytes_left_ = kUnpackedBytesMax;
  std::size_t elements_left_ = kElementsMax;
};

}  // namespace kimberlite::registers

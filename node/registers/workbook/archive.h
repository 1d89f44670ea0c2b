// Reads the parts of a workbook, which are XML files in a ZIP archive. Parts are streamed, so memory use is bounded by
// the longest text. The unpacked size is limited, to defend against ZIP bombs. Not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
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
std::unexpected<Error> workbook_fault(std::string_view cause, std::string_view remedy);
/// Returns the error for a damaged workbook. `because` is empty if the damage is unknown.
std::unexpected<Error> damaged_workbook(const std::string& because = {});
/// Returns the error for a workbook that has more than `limit` of some `things`, such as "styles".
std::unexpected<Error> workbook_exceeds(std::size_t limit, const std::string& things);
/// Returns the error for a workbook that exceeds kUnpackedBytesMax or kElementsMax.
std::unexpected<Error> unpacked_too_large();

/// Subtracts `amount` from the remaining budget `left`. Returns false, and changes nothing, if the budget is too small.
bool spend_budget(std::size_t& left, std::size_t amount);

/// The attributes of one XML element. Names are matched without their namespace prefix, which differs between programs.
class PartAttributes {
 public:
  explicit PartAttributes(const char** names_and_values) : names_and_values_(names_and_values) {}
  /// Returns the value of the first attribute with this name, or an empty string.
  [[nodiscard]] std::string_view operator[](std::string_view name) const;
  /// Returns the value of a Boolean attribute, or the fallback `otherwise` if the attribute is missing.
  [[nodiscard]] bool flag(std::string_view name, bool otherwise = false) const;

 private:
  const char** names_and_values_;
};

/// The position of an XML element in its part. Names have no namespace prefix.
struct PartElement {
  std::string_view name;
  std::string_view parent;  ///< empty for the root element
  std::size_t depth{};      ///< 1 for the root element

  [[nodiscard]] bool is_root() const { return depth == 1; }
  [[nodiscard]] bool is(std::string_view parent_name, std::string_view own_name) const {
    return name == own_name && parent == parent_name;
  }
};

/// A SAX-style handler that receives the elements and text of one part in document order. Of an mc:AlternateContent
/// element it receives the content of one branch, as if that content stood in the element's place.
class PartReader {
 public:
  /// Selects the elements that a reader receives. In an .xlsx part, every namespace but the root's is an extension.
  enum class Namespaces : std::uint8_t { kRootOnly, kAll };

  explicit PartReader(Namespaces namespaces = Namespaces::kRootOnly) : namespaces_(namespaces) {}
  PartReader(const PartReader&) = delete;
  PartReader& operator=(const PartReader&) = delete;
  virtual ~PartReader() = default;

  /// Returns true to receive the element's content and its on_close() call. Returns false to skip both. A reader enters
  /// only the elements that it knows, because the same name means something else elsewhere in the part.
  virtual bool on_open(const PartElement& element, const PartAttributes& attributes) = 0;
  virtual void on_close(const PartElement& /*element*/) {}
  /// May be called several times for one text node.
  virtual void on_text(std::string_view /*text*/) {}

  [[nodiscard]] const std::optional<Error>& fault() const { return fault_; }
  [[nodiscard]] Namespaces namespaces() const { return namespaces_; }
  /// Stops the parser if `result` is an error. Only the first error is kept.
  void check(Result<void> result) {
    if (!result && !fault_) fault_ = std::move(result).error();
  }

 private:
  Namespaces namespaces_;
  std::optional<Error> fault_;
};

/// Returns an XML name without its namespace prefix.
std::string_view without_prefix(std::string_view name);
/// Returns true if the text is empty or has only ASCII white space.
bool is_blank_text(std::string_view text);
/// Appends `more` to `text`. Fails with BAD_REQUEST if the result would exceed kCellBytesMax.
Result<void> add_text(std::string& text, std::string_view more);
/// Parses an attribute value as a number. Returns the fallback `otherwise` if the value is not a number.
std::size_t number_in(std::string_view attribute, std::size_t otherwise);

class WorkbookArchive {
 public:
  /// Opens an archive in memory. Fails with BAD_REQUEST if it is damaged or has too many files. REQUIRES: `bytes`
  /// outlives the result.
  static Result<WorkbookArchive> open(std::string_view bytes);

  /// Returns true if the archive has a part with this name. All functions ignore the case of a name, the direction of
  /// its slashes, a leading slash and percent-encoding, because programs differ in these.
  [[nodiscard]] bool has(const std::string& part) const;
  /// Returns the unpacked size in bytes that the archive declares for a part, or 0 if the part is missing.
  [[nodiscard]] std::uint64_t size_of(const std::string& part) const;
  /// Returns the name of the first part that ends with `ending`, or an empty string.
  [[nodiscard]] std::string part_ending(std::string_view ending) const;
  /// Streams a part into `reader`. Fails with BAD_REQUEST if the part is missing, damaged, encrypted or too large. Also
  /// returns any error that `reader` reports.
  Result<void> read(const std::string& part, PartReader& reader);
  /// Like read(), for a part that a workbook can do without. Some programs name such a part but omit it, or leave it
  /// empty.
  Result<void> read_optional(const std::string& part, PartReader& reader) {
    return size_of(part) == 0 ? Result<void>{} : read(part, reader);
  }
  /// Passes the unpacked bytes of a part to `take` in pieces, until the part ends or `take` returns false. The caller
  /// must limit the number of bytes. Fails with BAD_REQUEST if the part is missing, damaged or encrypted.
  Result<void> unpack(const std::string& part, const std::function<bool(std::string_view)>& take);

 private:
  explicit WorkbookArchive(zip* archive);

  std::unique_ptr<zip, void (*)(zip*)> archive_;
  std::map<std::string, std::uint64_t> parts_;  ///< the index in the archive of each normalized name
  std::size_t bytes_left_ = kUnpackedBytesMax;
  std::size_t elements_left_ = kElementsMax;
};

}  // namespace kimberlite::registers

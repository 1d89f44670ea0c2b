#include "node/registers/workbook/archive.h"

#include <absl/cleanup/cleanup.h>
#include <expat.h>
#include <malloc.h>
#include <zip.h>

#include <algorithm>
#include <charconv>
#include <cstdlib>
#include <utility>
#include <vector>

#include "node/registers/workbook.h"
#include "proto/base/percent_encoding.h"

namespace kimberlite::registers {
namespace {

constexpr std::size_t kPieceBytes = std::size_t{64} * 1024;
/// The memory limit for expat, which buffers each whole tag, the stack of open tags and every distinct name.
constexpr std::size_t kParserBytesMax = std::size_t{4} * 1024 * 1024;

/// Bytes that expat has allocated on this thread. Its allocation callbacks take no context, so this cannot be per
/// parser.
thread_local std::size_t parser_bytes = 0;

void free_for_parser(void* memory) {
  parser_bytes -= ::malloc_usable_size(memory);
  std::free(memory);
}

void* resize_for_parser(void* memory, std::size_t size) {
  const std::size_t before = ::malloc_usable_size(memory);
  if (parser_bytes - before + size > kParserBytesMax) return nullptr;
  void* resized = std::realloc(memory, size);
  if (resized != nullptr) parser_bytes += ::malloc_usable_size(resized) - before;
  return resized;
}

void* allocate_for_parser(std::size_t size) {
  return resize_for_parser(nullptr, size);
}

constexpr XML_Memory_Handling_Suite kParserMemory{allocate_for_parser, resize_for_parser, free_for_parser};

/// Returns the form in which the names of parts are compared.
std::string normalized_part_name(std::string_view name) {
  std::string normalized;
  for (char sign : percent_decoded(name)) {
    if (sign == '\\') sign = '/';
    if (sign >= 'A' && sign <= 'Z') sign = static_cast<char>(sign - 'A' + 'a');
    if (sign != '/' || (!normalized.empty() && !normalized.ends_with('/'))) normalized += sign;
    if (normalized == "./") normalized.clear();
  }
  return normalized;
}

/// Passes on the elements that a reader should receive. kParserBytesMax limits the nesting depth, and so its stacks.
class ElementFilter {
 public:
  explicit ElementFilter(PartReader& reader) : reader_(reader) {}

  void open(std::string_view qualified_name, const char** attributes) {
    ++depth_;
    if (skipped_at_ > 0) return;
    const std::string_view name = without_prefix(qualified_name);
    const bool in_alternatives = !alternatives_.empty() && alternatives_.back().depth + 1 == depth_;
    const bool is_extension =
        reader_.namespaces() == PartReader::Namespaces::kRootOnly && is_foreign(qualified_name, attributes);
    if (name == "AlternateContent") {
      alternatives_.push_back({.depth = depth_});
    } else if (in_alternatives) {
      // The first branch that has more than extensions counts. It is the one that the writing program itself uses, and
      // a fallback is optional.
      if (alternatives_.back().is_chosen) skipped_at_ = depth_;
    } else if (is_extension) {
      skipped_at_ = depth_;
    } else {
      for (auto outer = alternatives_.rbegin(); outer != alternatives_.rend() && !outer->is_chosen; ++outer)
        outer->is_chosen = true;
      if (reader_.on_open({name, innermost(), entered_.size() + 1}, PartAttributes(attributes)))
        entered_.push_back({std::string(name), depth_});
      else
        skipped_at_ = depth_;
    }
  }

  void close(std::string_view qualified_name) {
    if (skipped_at_ == depth_) skipped_at_ = 0;
    if (!alternatives_.empty() && alternatives_.back().depth == depth_) alternatives_.pop_back();
    if (!entered_.empty() && entered_.back().depth == depth_) {
      entered_.pop_back();
      reader_.on_close({without_prefix(qualified_name), innermost(), entered_.size() + 1});
    }
    while (!bindings_.empty() && bindings_.back().depth == depth_) bindings_.pop_back();
    --depth_;
  }

  void text(std::string_view piece) {
    if (skipped_at_ == 0) reader_.on_text(piece);
  }

 private:
  /// The maximum number of namespace declarations in scope. Further ones are ignored. Excel writes about ten.
  static constexpr std::size_t kBindingsMax = 64;

  struct Entered {
    std::string name;
    std::size_t depth{};
  };
  struct Alternatives {
    std::size_t depth{};
    bool is_chosen{};
  };
  struct Binding {
    std::string prefix;  ///< with its colon; empty for the default namespace
    std::string uri;
    std::size_t depth{};
  };

  [[nodiscard]] std::string_view innermost() const {
    return entered_.empty() ? std::string_view() : entered_.back().name;
  }

  /// Records the element's namespace declarations, and returns true if it is in another namespace than the root.
  /// Expat's own namespace processing is not used, because it rejects the undeclared prefixes that some programs write.
  bool is_foreign(std::string_view qualified_name, const char** attributes) {
    for (const char** at = attributes; *at != nullptr && bindings_.size() < kBindingsMax; at += 2) {
      if (at[0][0] != 'x') continue;
      const std::string_view name = at[0];
      if (name == "xmlns") bindings_.push_back({"", at[1], depth_});
      if (name.starts_with("xmlns:")) bindings_.push_back({std::string(without_prefix(name)) + ':', at[1], depth_});
    }
    const std::string_view prefix = qualified_name.substr(0, qualified_name.find(':') + 1);
    if (depth_ > 1 && prefix == root_prefix_ && (bindings_.empty() || bindings_.back().depth == 1)) return false;
    const auto binding = std::ranges::find(bindings_.rbegin(), bindings_.rend(), prefix, &Binding::prefix);
    const std::string_view uri = binding == bindings_.rend() ? std::string_view() : binding->uri;
    if (depth_ == 1) {
      root_prefix_ = prefix;
      root_uri_ = uri;
    }
    return !uri.empty() && uri != root_uri_;
  }

  PartReader& reader_;
  std::size_t depth_{};
  std::size_t skipped_at_{};  ///< depth of the element that is being skipped, or 0
  std::vector<Entered> entered_;
  std::vector<Alternatives> alternatives_;
  std::vector<Binding> bindings_;
  std::string root_prefix_;
  std::string root_uri_;
};

/// The context of expat's callbacks while one part is parsed.
struct PartReading {
  PartReader& reader;
  ElementFilter filter;
  XML_Parser parser;
  std::size_t& elements_left;

  static PartReading& of(void* data) { return *static_cast<PartReading*>(data); }
  void stop_after_fault() const {
    if (reader.fault()) XML_StopParser(parser, XML_FALSE);
  }
};

void open_element(void* data, const char* name, const char** attributes) {
  PartReading& reading = PartReading::of(data);
  reading.filter.open(name, attributes);
  if (!spend_budget(reading.elements_left, 1)) reading.reader.check(unpacked_too_large());
  reading.stop_after_fault();
}

void close_element(void* data, const char* name) {
  PartReading& reading = PartReading::of(data);
  reading.filter.close(name);
  reading.stop_after_fault();
}

void forward_text(void* data, const char* text, int size) {
  PartReading& reading = PartReading::of(data);
  reading.filter.text({text, static_cast<std::size_t>(size)});
  reading.stop_after_fault();
}

/// Rejects a DOCTYPE declaration. Real workbooks have none, and its entities could refer to files or expand without
/// limit.
void refuse_document_type(void* data, const char* /*name*/, const char* /*system*/, const char* /*known_as*/,
                          int /*has_internal_subset*/) {
  PartReading& reading = PartReading::of(data);
  reading.reader.check(workbook_fault("this workbook contains an XML DOCTYPE declaration, which is not allowed",
                                      "Copy the rows that you need into a new workbook."));
  reading.stop_after_fault();
}

std::unexpected<Error> part_fault(int code) {
  const bool locked = code == ZIP_ER_NOPASSWD || code == ZIP_ER_WRONGPASSWD || code == ZIP_ER_ENCRNOTSUPP;
  return locked ? workbook_fault("this archive is protected by a password", "Extract it and use the file inside.")
                : damaged_workbook();
}

}  // namespace

std::unexpected<Error> workbook_fault(std::string_view cause, std::string_view remedy) {
  return fail(Reason::BAD_REQUEST, "file", cause, remedy);
}

std::unexpected<Error> damaged_workbook(const std::string& because) {
  return workbook_fault("this workbook is damaged" + (because.empty() ? "" : ", because " + because),
                        "Open it in the program that created it, and save it again.");
}

std::unexpected<Error> workbook_exceeds(std::size_t limit, const std::string& things) {
  return workbook_fault("this workbook has more than " + std::to_string(limit) + " " + things,
                        "Copy the rows that you need into a new workbook.");
}

std::unexpected<Error> unpacked_too_large() {
  return workbook_fault("this workbook unpacks to more than " + std::to_string(kUnpackedBytesMax / (1024 * 1024)) +
                            " MB or " + std::to_string(kElementsMax) + " XML elements",
                        "The limit is " + std::to_string(kRowsMax) +
                            " rows, and fewer if the rows are wide. Split it into smaller workbooks.");
}

bool spend_budget(std::size_t& left, std::size_t amount) {
  if (left < amount) return false;
  left -= amount;
  return true;
}

std::string_view without_prefix(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

bool is_blank_text(std::string_view text) {
  return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

std::string_view PartAttributes::operator[](std::string_view name) const {
  for (const char** at = names_and_values_; *at != nullptr; at += 2)
    if (const std::string_view qualified = at[0]; without_prefix(qualified) == name && !qualified.starts_with("xmlns:"))
      return at[1];
  return {};
}

bool PartAttributes::flag(std::string_view name, bool otherwise) const {
  const std::string_view value = (*this)[name];
  return value.empty() ? otherwise : value == "1" || value == "true" || value == "True" || value == "on";
}

Result<void> add_text(std::string& text, std::string_view more) {
  if (text.size() + more.size() > kCellBytesMax)
    return workbook_fault("a cell of this workbook has more than " + std::to_string(kCellBytesMax) + " bytes of text",
                          "Shorten that cell.");
  text += more;
  return {};
}

std::size_t number_in(std::string_view attribute, std::size_t otherwise) {
  std::size_t number = otherwise;
  std::from_chars(attribute.data(), attribute.data() + attribute.size(), number);
  return number;
}

Result<WorkbookArchive> WorkbookArchive::open(std::string_view bytes) {
  // Count the directory entries first, because libzip allocates memory for each one before it reports their number.
  constexpr std::string_view kFileEntry = "PK\x01\x02";
  std::size_t parts = 0;
  for (std::size_t at = bytes.find(kFileEntry); at != std::string_view::npos; at = bytes.find(kFileEntry, at + 1))
    if (++parts > kPartsMax)
      return workbook_fault(
          "this archive has more than " + std::to_string(kPartsMax) + " files, which is too many for a workbook",
          "Use an .xlsx, .ods or CSV file.");
  zip_error_t error{};
  zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &error);
  zip_t* archive = source == nullptr ? nullptr : zip_open_from_source(source, ZIP_RDONLY, &error);
  if (archive == nullptr) {
    zip_source_free(source);
    return damaged_workbook();
  }
  return WorkbookArchive(archive);
}

WorkbookArchive::WorkbookArchive(zip* archive) : archive_(archive, zip_discard) {
  const auto parts = static_cast<zip_uint64_t>(zip_get_num_entries(archive, 0));
  for (zip_uint64_t part = 0; part < parts; ++part)
    if (const char* name = zip_get_name(archive, part, 0)) parts_.emplace(normalized_part_name(name), part);
}

bool WorkbookArchive::has(const std::string& part) const {
  return parts_.contains(normalized_part_name(part));
}

std::uint64_t WorkbookArchive::size_of(const std::string& part) const {
  const auto found = parts_.find(normalized_part_name(part));
  zip_stat_t about{};
  return found != parts_.end() && zip_stat_index(archive_.get(), found->second, 0, &about) == 0 ? about.size : 0;
}

std::string WorkbookArchive::part_ending(std::string_view ending) const {
  const zip_int64_t parts = zip_get_num_entries(archive_.get(), 0);
  for (zip_int64_t part = 0; part < parts; ++part) {
    const char* name = zip_get_name(archive_.get(), static_cast<zip_uint64_t>(part), 0);
    if (name != nullptr && normalized_part_name(name).ends_with(ending)) return name;
  }
  return {};
}

Result<void> WorkbookArchive::unpack(const std::string& part, const std::function<bool(std::string_view)>& take) {
  const auto found = parts_.find(normalized_part_name(part));
  if (found == parts_.end()) return damaged_workbook("its part \"" + part + "\" is missing");
  zip_file_t* const file = zip_fopen_index(archive_.get(), found->second, 0);
  if (file == nullptr) return part_fault(zip_error_code_zip(zip_get_error(archive_.get())));
  const absl::Cleanup close_file = [file] { zip_fclose(file); };
  std::string piece(kPieceBytes, '\0');
  while (true) {
    const zip_int64_t size = zip_fread(file, piece.data(), piece.size());
    if (size < 0) return part_fault(zip_error_code_zip(zip_file_get_error(file)));
    if (size == 0 || !take({piece.data(), static_cast<std::size_t>(size)})) return {};
  }
}

Result<void> WorkbookArchive::read(const std::string& part, PartReader& reader) {
  XML_Parser parser = XML_ParserCreate_MM(nullptr, &kParserMemory, nullptr);
  if (parser == nullptr) return part_fault(ZIP_ER_MEMORY);
  const absl::Cleanup free_parser = [parser] { XML_ParserFree(parser); };
  PartReading reading{reader, ElementFilter(reader), parser, elements_left_};
  XML_SetUserData(parser, &reading);
  XML_SetElementHandler(parser, open_element, close_element);
  XML_SetCharacterDataHandler(parser, forward_text);
  XML_SetStartDoctypeDeclHandler(parser, refuse_document_type);
  bool has_begun = false;
  bool is_valid = true;
  TRY(unpack(part, [&](std::string_view piece) {
    if (!spend_budget(bytes_left_, piece.size())) {
      reader.check(unpacked_too_large());
      return false;
    }
    // Programs that fill in templates leave white space before the XML declaration, which XML forbids.
    if (!std::exchange(has_begun, true))
      piece.remove_prefix(std::min(piece.find_first_not_of(" \t\r\n"), piece.size()));
    is_valid = XML_Parse(parser, piece.data(), static_cast<int>(piece.size()), XML_FALSE) == XML_STATUS_OK;
    return is_valid;
  }));
  if (is_valid && !reader.fault()) is_valid = XML_Parse(parser, nullptr, 0, XML_TRUE) == XML_STATUS_OK;
  if (reader.fault()) return std::unexpected(*reader.fault());
  if (!is_valid) return damaged_workbook("its part \"" + part + "\" is not valid XML");
  return {};
}

}  // namespace kimberlite::registers

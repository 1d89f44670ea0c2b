#include "node/registers/workbook/archive.h"

#include <expat.h>
#include <malloc.h>
#include <zip.h>

#include <charconv>
#include <cstdlib>
#include <type_traits>
#include <utility>

namespace kimberlite::registers {
namespace {

constexpr int kPieceBytes = 64 * 1024;
/// The memory limit for expat, which buffers each whole tag, the stack of open tags and every distinct name.
constexpr std::size_t kParserBytesMax = std::size_t{4} * 1024 * 1024;

constexpr std::string_view kDamaged =
    "this workbook is damaged. Open it in the program that created it, and save it again.";

std::string_view without_prefix(std::string_view name) {
  return name.substr(name.find(':') + 1);
}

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

Error too_large() {
  return workbook_fault("this workbook unpacks to more than " + std::to_string(kUnpackedBytesMax / (1024 * 1024)) +
                        " MB or " + std::to_string(kElementsMax) +
                        " XML elements. Copy the rows that you need into a new workbook.");
}

/// The context of expat's callbacks while one part is parsed.
struct PartReading {
  PartReader& reader;
  XML_Parser parser;
  std::size_t& elements_left;
  std::optional<Error> fault = std::nullopt;  ///< an error in the XML itself, as opposed to one from `reader`

  static PartReading& of(void* data) { return *static_cast<PartReading*>(data); }
  void stop_after_fault() const {
    if (reader.fault() || fault) XML_StopParser(parser, XML_FALSE);
  }
};

void open_element(void* data, const char* name, const char** attributes) {
  PartReading& reading = PartReading::of(data);
  if (reading.elements_left == 0)
    reading.fault = too_large();
  else
    --reading.elements_left;
  reading.reader.on_open(without_prefix(name), PartAttributes(attributes));
  reading.stop_after_fault();
}

void close_element(void* data, const char* name) {
  const PartReading& reading = PartReading::of(data);
  reading.reader.on_close(without_prefix(name));
  reading.stop_after_fault();
}

void forward_text(void* data, const char* text, int size) {
  const PartReading& reading = PartReading::of(data);
  reading.reader.on_text({text, static_cast<std::size_t>(size)});
  reading.stop_after_fault();
}

/// Rejects a DOCTYPE declaration. Real workbooks have none, and its entities could refer to files or expand without
/// limit.
void refuse_document_type(void* data, const char* /*name*/, const char* /*system*/, const char* /*known_as*/,
                          int /*has_internal_subset*/) {
  PartReading& reading = PartReading::of(data);
  reading.fault = workbook_fault(
      "this workbook contains an XML DOCTYPE declaration, which is not allowed. Copy the rows that you need into a new "
      "workbook.");
  reading.stop_after_fault();
}

struct FreeParser {
  void operator()(XML_Parser parser) const { XML_ParserFree(parser); }
};

struct ClosePart {
  void operator()(zip_file_t* file) const { zip_fclose(file); }
};

Error part_fault(int code) {
  const bool locked = code == ZIP_ER_NOPASSWD || code == ZIP_ER_WRONGPASSWD || code == ZIP_ER_ENCRNOTSUPP;
  return workbook_fault(locked ? "this archive is protected by a password. Extract it and use the file inside."
                               : std::string(kDamaged));
}

}  // namespace

Error workbook_fault(std::string message) {
  return {Reason::BAD_REQUEST, "file", std::move(message)};
}

std::string_view PartAttributes::operator[](std::string_view name) const {
  for (const char** at = names_and_values_; *at != nullptr; at += 2)
    if (without_prefix(at[0]) == name) return at[1];
  return {};
}

Result<void> add_text(std::string& text, std::string_view more) {
  if (text.size() + more.size() > kCellBytesMax)
    return std::unexpected(workbook_fault("a cell of this workbook has more than " + std::to_string(kCellBytesMax) +
                                          " bytes of text. Shorten that cell."));
  text += more;
  return {};
}

std::size_t number_in(std::string_view attribute, std::size_t otherwise) {
  std::size_t number = otherwise;
  std::from_chars(attribute.data(), attribute.data() + attribute.size(), number);
  return number;
}

void WorkbookArchive::Close::operator()(zip* archive) const {
  zip_discard(archive);
}

Result<WorkbookArchive> WorkbookArchive::open(std::string_view bytes) {
  // Count the directory entries first, because libzip allocates memory for each one before it reports their number.
  constexpr std::string_view kFileEntry = "PK\x01\x02";
  std::size_t parts = 0;
  for (std::size_t at = bytes.find(kFileEntry); at != std::string_view::npos; at = bytes.find(kFileEntry, at + 1))
    if (++parts > kPartsMax)
      return std::unexpected(
          workbook_fault("this archive has more than " + std::to_string(kPartsMax) +
                         " files, which is too many for a workbook. Use an .xlsx, .ods or CSV file."));
  zip_error_t error{};
  zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, &error);
  zip_t* archive = source == nullptr ? nullptr : zip_open_from_source(source, ZIP_RDONLY, &error);
  if (archive == nullptr) {
    zip_source_free(source);
    return std::unexpected(workbook_fault(std::string(kDamaged)));
  }
  return WorkbookArchive(archive);
}

bool WorkbookArchive::has(const std::string& part) const {
  return zip_name_locate(archive_.get(), part.c_str(), ZIP_FL_NOCASE) >= 0;
}

std::string WorkbookArchive::part_ending(std::string_view ending) const {
  const zip_int64_t parts = zip_get_num_entries(archive_.get(), 0);
  for (zip_int64_t part = 0; part < parts; ++part) {
    const char* name = zip_get_name(archive_.get(), static_cast<zip_uint64_t>(part), 0);
    if (name != nullptr && std::string_view(name).ends_with(ending)) return name;
  }
  return {};
}

Result<void> WorkbookArchive::read(const std::string& part, PartReader& reader) {
  const zip_int64_t index = zip_name_locate(archive_.get(), part.c_str(), ZIP_FL_NOCASE);
  if (index < 0) return std::unexpected(part_fault(ZIP_ER_NOENT));
  const std::unique_ptr<zip_file_t, ClosePart> file(
      zip_fopen_index(archive_.get(), static_cast<zip_uint64_t>(index), 0));
  if (!file) return std::unexpected(part_fault(zip_error_code_zip(zip_get_error(archive_.get()))));

  const std::unique_ptr<std::remove_pointer_t<XML_Parser>, FreeParser> parser(
      XML_ParserCreate_MM(nullptr, &kParserMemory, nullptr));
  if (!parser) return std::unexpected(part_fault(ZIP_ER_MEMORY));
  PartReading reading{.reader = reader, .parser = parser.get(), .elements_left = elements_left_};
  XML_SetUserData(parser.get(), &reading);
  XML_SetElementHandler(parser.get(), open_element, close_element);
  XML_SetCharacterDataHandler(parser.get(), forward_text);
  XML_SetStartDoctypeDeclHandler(parser.get(), refuse_document_type);
  for (int size = kPieceBytes; size > 0;) {
    void* piece = XML_GetBuffer(parser.get(), kPieceBytes);
    if (piece == nullptr) return std::unexpected(part_fault(ZIP_ER_MEMORY));
    size = static_cast<int>(zip_fread(file.get(), piece, kPieceBytes));
    if (size < 0) return std::unexpected(part_fault(zip_error_code_zip(zip_file_get_error(file.get()))));
    if (static_cast<std::size_t>(size) > bytes_left_) return std::unexpected(too_large());
    bytes_left_ -= static_cast<std::size_t>(size);
    const XML_Status status = XML_ParseBuffer(parser.get(), size, size == 0 ? XML_TRUE : XML_FALSE);
    if (reader.fault()) return std::unexpected(*reader.fault());
    if (reading.fault) return std::unexpected(*reading.fault);
    if (status != XML_STATUS_OK) return std::unexpected(workbook_fault(std::string(kDamaged)));
  }
  return {};
}

}  // namespace kimberlite::registers

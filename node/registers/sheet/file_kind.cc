#include "node/registers/sheet/file_kind.h"

#include <absl/strings/ascii.h>

#include <array>
#include <string>

#include "proto/base/utf8.h"
#include "proto/text/typed_value.h"

namespace kimberlite::registers {
namespace {

struct UnsupportedFile {
  std::string_view cause;
  std::string_view remedy;
};

constexpr UnsupportedFile kPicture{"this file is a picture or a scan, not a spreadsheet",
                                   "Use the original spreadsheet file."};
constexpr UnsupportedFile kPacked{"this file is a compressed archive", "Extract it and use the file inside."};
constexpr UnsupportedFile kDatabase{"this file is a database", "Export the table as .xlsx or CSV."};
constexpr UnsupportedFile kLockFile{"this is the lock file of a spreadsheet that is open in another program",
                                    "Choose the file without \"~\" in its name."};

struct MagicBytes {
  std::size_t at;
  std::string_view bytes;
  UnsupportedFile message;
};

constexpr std::array kMagicBytes{
    MagicBytes{0, "%PDF-", {"this file is a PDF, not a spreadsheet", "Use the original spreadsheet file."}},
    MagicBytes{0, "{\\rtf", {"this file is a word processor document (.rtf)", "Copy its table into a spreadsheet."}},
    MagicBytes{0, "\xFF\xD8\xFF", kPicture},
    MagicBytes{0, "\x89PNG", kPicture},
    MagicBytes{0, "GIF8", kPicture},
    MagicBytes{0, std::string_view("II*\0", 4), kPicture},
    MagicBytes{0, std::string_view("MM\0*", 4), kPicture},
    MagicBytes{4, "ftyphei", kPicture},
    MagicBytes{4, "ftypmif1", kPicture},
    MagicBytes{8, "WEBPVP8", kPicture},
    MagicBytes{0, "\x1F\x8B\x08", kPacked},
    MagicBytes{0, "7z\xBC\xAF\x27\x1C", kPacked},
    MagicBytes{0, "Rar!\x1A\x07", kPacked},
    MagicBytes{0, "\xFD\x37zXZ", kPacked},
    MagicBytes{0, "BZh91AY&SY", kPacked},
    MagicBytes{4, "Standard Jet DB", kDatabase},
    MagicBytes{4, "Standard ACE DB", kDatabase},
    MagicBytes{0, "SQLite format 3", kDatabase},
};

/// The first bytes of an OLE compound file. Microsoft Office used this format before 2007, and Excel still uses it for
/// password-protected workbooks.
constexpr std::string_view kCompoundFileMagic = "\xD0\xCF\x11\xE0";

/// Returns true if the compound file contains this stream name. Stream names are stored in UTF-16.
bool has_part(std::string_view container, std::string_view name) {
  std::string wide;
  for (const char letter : name) wide.append({letter, '\0'});
  return container.contains(wide);
}

UnsupportedFile compound_file_message(std::string_view container) {
  if (has_part(container, "EncryptedPackage"))
    return {"this workbook is protected by a password",
            "Open it, remove the password (File > Info > Protect Workbook) and save it again."};
  if (has_part(container, "WordDocument"))
    return {"this file is a Word document (.doc)", "Copy its table into a spreadsheet."};
  return {"this workbook is in the old Excel 97-2003 format (.xls)", "Open it and save it as .xlsx."};
}

/// Returns an error message if the file is HTML or XML, and an empty one otherwise.
UnsupportedFile markup_message(std::string_view bytes) {
  constexpr std::size_t kLookedAtBytes = 4096;
  const std::string_view text = trimmed(without_byte_order_mark(bytes.substr(0, kLookedAtBytes)));
  const std::string begin = absl::AsciiStrToLower({text.data(), text.size()});
  if (!begin.starts_with('<')) return {};
  if (begin.contains("schemas-microsoft-com:office:spreadsheet") && begin.starts_with("<?xml"))
    return {"this workbook is in the Excel 2003 XML format", "Open it and save it as .xlsx."};
  if (begin.contains("opendocument"))
    return {"this workbook is in the flat OpenDocument XML format (.fods)", "Open it and save it as .ods."};
  for (const std::string_view tag : {"<html", "<!doctype html", "<table", "<head", "<meta", "<style", "<div"})
    if (begin.contains(tag))
      return {"this file is a web page (HTML), even if its name ends in .xls",
              "Open it in Excel or LibreOffice and save it as .xlsx."};
  if (!begin.starts_with("<?xml")) return {};
  return {"this file is XML, not a spreadsheet", "Use an .xlsx, .ods or CSV file."};
}

bool is_lock_file(std::string_view bytes, std::string_view name) {
  name.remove_prefix(name.find_last_of("/\\") + 1);
  if (name.starts_with("~$") || name.starts_with(".~lock.")) return true;
  // Excel's lock file holds the same name twice, each time preceded by its length. The first copy uses single bytes,
  // and the second uses UTF-16 and starts at byte 55.
  constexpr std::size_t kBytes = 165;
  constexpr std::size_t kWideName = 55;
  return bytes.size() == kBytes && bytes[0] != '\0' && bytes[0] == bytes[kWideName] && bytes[kWideName + 1] == '\0';
}

/// Returns an empty message if the file may be text or a ZIP archive.
UnsupportedFile unsupported_file_message(std::string_view bytes, std::string_view name) {
  if (is_lock_file(bytes, name)) return kLockFile;
  if (bytes.starts_with(kCompoundFileMagic)) return compound_file_message(bytes);
  for (const auto& [at, magic, message] : kMagicBytes)
    if (bytes.size() > at && bytes.substr(at).starts_with(magic)) return message;
  return markup_message(bytes);
}

}  // namespace

std::optional<Error> unsupported_file_error(std::string_view bytes, std::string_view name) {
  const UnsupportedFile message = unsupported_file_message(bytes, name);
  if (message.cause.empty()) return std::nullopt;
  return Error{Reason::BAD_REQUEST, "file", message.cause, message.remedy};
}

}  // namespace kimberlite::registers

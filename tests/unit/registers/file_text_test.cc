// Tests that unsupported file types are recognized, and that line endings are read as spreadsheets read them. Encodings
// are tested in spreadsheet_test.cc and register_test.cc.
#include "node/registers/sheet/file_text.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "node/registers/sheet/file_kind.h"

namespace kimberlite::registers {
namespace {

using ::testing::HasSubstr;

std::string kind_of(std::string_view bytes, std::string_view name = {}) {
  const auto fault = unsupported_file_error(bytes, name);
  return fault ? fault->message.text() : "a table";
}

/// Returns the start of an OLE compound file with this stream name in UTF-16.
std::string old_container(std::string_view part) {
  std::string bytes = "\xD0\xCF\x11\xE0";
  for (const char letter : part) bytes.append({letter, '\0'});
  return bytes;
}

TEST(FileKind, DetectsUnsupportedTypesByContent) {
  EXPECT_THAT(kind_of(old_container("Workbook")), HasSubstr("(.xls)"));
  EXPECT_THAT(kind_of(old_container("EncryptedPackage")), HasSubstr("password"));
  EXPECT_THAT(kind_of(old_container("WordDocument")), HasSubstr("(.doc)"));
  EXPECT_THAT(kind_of("%PDF-1.7"), HasSubstr("PDF"));
  EXPECT_THAT(kind_of("{\\rtf1\\ansi"), HasSubstr(".rtf"));
  EXPECT_THAT(kind_of("\x1F\x8B\x08..."), HasSubstr("compressed"));
  EXPECT_THAT(kind_of("\xFF\xD8\xFF\xE0..."), HasSubstr("picture"));
  EXPECT_THAT(kind_of("....ftypheic"), HasSubstr("picture"));
  EXPECT_THAT(kind_of("\xEF\xBB\xBF \n<HTML><body><table>"), HasSubstr("web page"));
  EXPECT_THAT(kind_of("<?xml version=\"1.0\"?><Workbook xmlns=\"urn:schemas-microsoft-com:office:spreadsheet\">"),
              HasSubstr("Excel 2003"));
  EXPECT_THAT(kind_of("<html xmlns:x=\"urn:schemas-microsoft-com:office:excel\">"), HasSubstr("web page"));
}

TEST(FileKind, DetectsLockFilesByName) {
  EXPECT_THAT(kind_of("\tOffice PC", "C:\\Registers\\~$register.xlsx"), HasSubstr("lock file"));
  EXPECT_THAT(kind_of(",anna,desk,24.12.2026 10:10,file:///home/anna;", "/home/anna/.~lock.register.ods#"),
              HasSubstr("lock file"));
  EXPECT_EQ(kind_of("event,number\n", "~$folder/register.csv"), "a table");
}

TEST(FileKind, AcceptsSupportedFiles) {
  for (const std::string_view text : {"", "event,number\n", "PK\x03\x04", "{\"action\":\"cert.ship\"}", "<5 ct,BW\n"})
    EXPECT_EQ(kind_of(text), "a table") << text;
}

TEST(FileText, NormalizesLoneCarriageReturns) {
  EXPECT_EQ(text_of_file("a,b\r\"c\nd\",e\r", ""), "a,b\n\"c\nd\",e\n");
  EXPECT_EQ(text_of_file("a\r\nb\rc\n", ""), "a\r\nb\nc\n");
  EXPECT_THAT(text_of_file("\tOffice PC", "", "~$register.xlsx").error().message.text(), HasSubstr("lock file"));
}

}  // namespace
}  // namespace kimberlite::registers

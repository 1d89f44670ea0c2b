// Tests the writing of workbooks with typed cells.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/resource.h>

#include <csignal>
#include <string>
#include <utility>
#include <vector>

#include "node/registers/export/typed_sheet.h"
#include "tests/unit/registers/workbook_file.h"

namespace kimberlite::registers::test {
namespace {

/// Writes one column, and returns what the reader finds in it or the error.
std::string written_column(CellType type, const std::vector<std::string>& cells,
                           const std::string& folder = testing::TempDir()) {
  TypedRows rows;
  for (const std::string& cell : cells) rows.push_back({"a", cell});
  const auto bytes = write_typed_sheet("S", {{"A"}, {"B", type}}, [&] { return std::exchange(rows, {}); }, folder);
  return bytes ? read(*bytes) : bytes.error().message.text();
}

TEST(TypedSheet, StoresAmountsAndDatesAsNumbers) {
  EXPECT_EQ(written_column(CellType::kHundredths, {"1", "", "0", "999999999999999", "1234567890123456789"}),
            "[S]\n1: A|B\n2: a|0.01!\n3: a\n4: a|0.00!\n5: a|9999999999999.99!\n6: a|12345678901234567.89\n");
  EXPECT_THAT(written_column(CellType::kCount, {"12"}), testing::EndsWith("|12!\n"));
  EXPECT_THAT(written_column(CellType::kDate, {"2026-02-01"}), testing::EndsWith("|2026-02-01!\n"));
  EXPECT_THAT(written_column(CellType::kTime, {"2026-12-31T23:59:59.999Z"}), testing::EndsWith("|2026-12-31!\n"));
}

TEST(TypedSheet, KeepsTextAsText) {
  for (const std::string text :
       {"0012345678901234567", "12E34", "=1+1", "@A1", "<r><t>&</t></r>", " É Алмаз ", "_x0041_", "a\x01\nb"})
    EXPECT_EQ(written_column(CellType::kText, {text}), "[S]\n1: A|B\n2: a|" + text + "\n");
  EXPECT_THAT(written_column(CellType::kText, {"\uFFFF"}), testing::StartsWith("[S]"));
}

TEST(TypedSheet, FailsInsteadOfCuttingAnythingOff) {
  EXPECT_THAT(written_column(CellType::kText, {std::string(32'768, 'x')}), testing::HasSubstr("32,767 characters"));
  EXPECT_THAT(written_column(CellType::kText, {"b"}, "/no/such/folder"), testing::HasSubstr("could not be written"));

  // The compressed workbook fits within the limit, but its temporary files do not.
  const std::vector<std::string> cells(2'000, "b");
  rlimit before{};
  ASSERT_EQ(::getrlimit(RLIMIT_FSIZE, &before), 0);
  const rlimit small{.rlim_cur = 100'000, .rlim_max = before.rlim_max};
  const auto handler = std::signal(SIGXFSZ, SIG_IGN);
  ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &small), 0);
  const std::string on_full_disk = written_column(CellType::kText, cells);
  ASSERT_EQ(::setrlimit(RLIMIT_FSIZE, &before), 0);
  ASSERT_NE(std::signal(SIGXFSZ, handler), SIG_ERR);
  EXPECT_THAT(on_full_disk, testing::HasSubstr("could not be written"));
  EXPECT_THAT(written_column(CellType::kText, cells), testing::EndsWith("2001: a|b\n"));
}

}  // namespace
}  // namespace kimberlite::registers::test

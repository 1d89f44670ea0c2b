// Tests the text layout of Table and FieldList.
#include "cli/terminal/table.h"

#include <gtest/gtest.h>

#include <sstream>

namespace kimberlite::cli {
namespace {

TEST(Table, AlignsColumnsByDisplayWidth) {
  Table table({"name", ">carats", "note"});
  table.add({"Côte", "1.00", "a"});
  table.add({"BW", "1,250.00", ""});
  std::ostringstream out;
  table.print(out);
  EXPECT_EQ(out.str(),
            "name    carats  note\n"
            "Côte      1.00  a\n"
            "BW    1,250.00\n");
}

TEST(Table, FieldListOmitsEmptyValues) {
  FieldList fields;
  fields.add("number", "BW-0000001");
  fields.add("origin", "");
  fields.add("to", "EC");
  std::ostringstream out;
  fields.print(out);
  EXPECT_EQ(out.str(), "number  BW-0000001\nto      EC\n");
}

// Otherwise a seal's text could forge a line that shows the certificate as confirmed.
TEST(Table, EscapesControlCharacters) {
  FieldList fields;
  fields.add("seals", "S1\nstate  confirmed\x1b[2J");
  Table table({"cause"});
  table.add({"a\nb"});
  std::ostringstream out;
  fields.print(out);
  table.print(out);
  EXPECT_EQ(out.str(), "seals  S1\\u000Astate  confirmed\\u001B[2J\ncause\na\\u000Ab\n");
}

TEST(Table, FormatsCountsWithThousandsSeparators) {
  EXPECT_EQ(format_count(0), "0");
  EXPECT_EQ(format_count(999), "999");
  EXPECT_EQ(format_count(1000), "1,000");
  EXPECT_EQ(format_count(1234567), "1,234,567");
}

}  // namespace
}  // namespace kimberlite::cli

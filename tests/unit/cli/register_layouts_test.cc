// Tests the stored column layouts of registers: the user reviews every new column, and never has to define one twice.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include "cli/home/files.h"
#include "cli/run.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class RegisterLayoutsTest : public ::testing::Test {
 protected:
  void SetUp() override {
    std::filesystem::create_directory(home());
    std::ofstream(home() + "/genesis.json") << test::document_of(test::network_of({"BW", "EC", "IN", "AE"})).bytes;
  }
  [[nodiscard]] std::string home() const { return (folder_.path() / "home").string(); }

  /// Imports a register with these column names and returns the error output. The last column holds an office's own
  /// country code. `before` precedes the certificate number.
  std::string import(const std::string& names, const std::string& before = {}) {
    const auto file = folder_.path() / "register.csv";
    const auto columns = static_cast<std::size_t>(std::ranges::count(names, ','));
    std::ofstream(file) << names << "\n"
                        << before << "BW-0000001,12.50" << std::string(columns - 1 - before.size(), ',') << "X\n";
    std::ostringstream errors;
    run({"--home", home(), "--timeout", "1", "import", file.string()}, out_, errors);
    return errors.str();
  }
  /// Returns the stored layout files, oldest first.
  [[nodiscard]] std::vector<std::filesystem::path> layouts() const {
    std::vector<std::filesystem::path> files;
    for (const auto& entry : std::filesystem::directory_iterator(home() + "/imports"))
      if (entry.path().extension() == ".toml") files.push_back(entry.path());
    std::ranges::sort(files, {}, [](const auto& path) { return std::filesystem::last_write_time(path); });
    return files;
  }

 private:
  test::TemporaryFolder folder_;
  std::ostringstream out_;
};

TEST_F(RegisterLayoutsTest, ReusesColumnMappingsAcrossLayouts) {
  EXPECT_THAT(import("Certificate,Carats,Ort"), HasSubstr("nothing was sent, because"));
  ASSERT_EQ(layouts().size(), 1U);
  std::string text = *test::must(read_file(layouts().front()));
  ASSERT_THAT(text, HasSubstr("\"Ort\" = \"?\""));
  text.replace(text.find("\"Ort\" = \"?\""), 11, "\"Ort\" = \"importer\"");
  ASSERT_TRUE(replace_file(layouts().front(), text));
  EXPECT_THAT(import("Certificate,Carats,Ort"), Not(HasSubstr("nothing was sent, because")))
      << "the saved column map has been reviewed";

  // A new column needs another review, but the known columns keep their mapping.
  EXPECT_THAT(import("Certificate,Carats,Visa,Ort"), HasSubstr("nothing was sent, because"));
  ASSERT_EQ(layouts().size(), 2U);
  EXPECT_THAT(*test::must(read_file(layouts().back())), HasSubstr("\"Ort\" = \"importer\""));
  // A third layout needs no review, because the other layouts define all its columns.
  EXPECT_THAT(import("Visa,Certificate,Carats,Ort", ","), Not(HasSubstr("nothing was sent, because")));
  // The column Visa was ignored only because it was empty.
  EXPECT_THAT(import("Certificate,Carats,Visa"), HasSubstr("This column was ignored (empty), but now it has cells"));
}

}  // namespace
}  // namespace kimberlite::cli

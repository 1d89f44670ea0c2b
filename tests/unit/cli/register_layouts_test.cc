// Tests the stored column layouts of registers: the user reviews each new one, and other layouts only suggest answers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <vector>

#include "cli/home/files.h"
#include "cli/home/wallet.h"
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
    offline_node_.bind({boost::asio::ip::address_v4::loopback(), 0});
    std::filesystem::create_directory(home());
    std::ofstream(home() + "/genesis.json") << test::document_of(test::network_of({"BW", "EC", "IN", "AE"})).bytes;
  }
  [[nodiscard]] std::string home() const { return (folder_.path() / "home").string(); }

  /// Imports a register with these column names and returns the error output. The last column holds an office's own
  /// country code. `before` precedes the certificate number.
  std::string import(const std::string& names, const std::string& before = {}) {
    const auto columns = static_cast<std::size_t>(std::ranges::count(names, ','));
    return import_text(names + "\n" + before + "BW-0000001,12.50" + std::string(columns - 1 - before.size(), ',') +
                       "X\n");
  }
  std::string import_text(const std::string& text) {
    const auto file = folder_.path() / "register.csv";
    std::ofstream(file) << text;
    std::ostringstream errors;
    const std::string node = "127.0.0.1:" + std::to_string(offline_node_.local_endpoint().port());
    run({"--home", home(), "--node", node, "--http", node, "--timeout", "1", "import", file.string()}, out_, errors);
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
  boost::asio::io_context io_;
  boost::asio::ip::tcp::socket offline_node_{io_, boost::asio::ip::tcp::v4()};
};

TEST_F(RegisterLayoutsTest, OnlySuggestsTheAnswersAboutOtherHeadings) {
  EXPECT_THAT(import("Certificate,Carats,Ort"), HasSubstr("nothing was sent, because"));
  ASSERT_EQ(layouts().size(), 1U);
  std::string text = *test::must(read_file(layouts().front()));
  ASSERT_THAT(text, HasSubstr("\"Ort\" = \"?\""));
  text.replace(text.find("\"Ort\" = \"?\""), 11, "\"Ort\" = \"importer\"");
  ASSERT_TRUE(replace_file(layouts().front(), text));
  EXPECT_THAT(import("Certificate,Carats,Ort"), Not(HasSubstr("nothing was sent, because")))
      << "the saved column map has been reviewed";

  EXPECT_THAT(import("Certificate,Carats,Visa,Ort"), HasSubstr("Suggested: \"importer\""));
  ASSERT_EQ(layouts().size(), 2U);
  EXPECT_THAT(import("Certificate,Carats,Visa,Ort"),
              ::testing::AllOf(HasSubstr("Suggested: \"importer\""), HasSubstr("nothing was sent, because")));
  text = *test::must(read_file(layouts().back()));
  text.replace(text.find("\"Ort\" = \"?\""), 11, "\"Ort\" = \"importer\"");
  ASSERT_TRUE(replace_file(layouts().back(), text));
  EXPECT_THAT(import("Visa,Certificate,Carats,Ort", ","), Not(HasSubstr("nothing was sent, because")))
      << "the same headings in another order";
  EXPECT_THAT(import("Certificate,Carats,Ort,Visa"),
              HasSubstr("This column was ignored (empty), but now it has cells"));
}

TEST_F(RegisterLayoutsTest, ShowsTheFirstEventsOfANewLayoutEvenWithoutANode) {
  Wallet wallet(home() + "/keys");
  ASSERT_TRUE(wallet.find_or_create("BW", "body-BW-AUTHORITY.key", true));
  std::string text = "Certificate,Destination,Origin,Carats,Value (USD),Parcels,HS code\n";
  for (int row = 10; row < 61; ++row)
    text.append("BW-00000").append(std::to_string(row)).append(",IN,BW,1.00,90.00,1,710231\n");
  const std::string shown = import_text(text);
  for (const char* expected :
       {"production [default]", "(not known yet) [filled]", "51  BW-0000059\n", "--lines 52..", "nothing was sent"})
    EXPECT_THAT(shown, HasSubstr(expected));
  EXPECT_THAT(shown, Not(HasSubstr("BW-0000060")));
}

}  // namespace
}  // namespace kimberlite::cli

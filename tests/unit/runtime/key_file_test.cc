// Tests of the node's key file: its format, its permissions, and that no copy of the key stays in memory.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>
#include <string>

#include "node/runtime/daemon/startup.h"
#include "proto/keys/key_file.h"
#include "proto/keys/protected_key.h"
#include "tests/world/changed_files.h"
#include "tests/world/keys.h"
#include "tests/world/secret_search.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime {
namespace {

class NodeKeyFileTest : public ::testing::Test {
 protected:
  // Writes without a stream buffer, which would leave a copy of the key in memory.
  void write(std::string_view text) {
    const int file = ::open(file_.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, S_IRUSR | S_IWUSR);
    EXPECT_EQ(::write(file, text.data(), text.size()), static_cast<ssize_t>(text.size()));
    ::close(file);
  }

  const test::TemporaryFolder folder_;
  const std::filesystem::path file_ = folder_.path() / "node.key";
};

TEST_F(NodeKeyFileTest, TheFirstKeyLineCounts) {
  const SecretKey& key = test::key_named("one");
  const std::string text(format_key(key).view());
  for (const std::string& before : {std::string(), std::string("# a comment\n\n"), std::string("owner: BW\n")}) {
    write(before + text);
    const auto read = read_key_file(file_);
    ASSERT_TRUE(read) << read.error().to_string();
    EXPECT_EQ(read->public_key(), key.public_key());
  }
  for (const std::string& bad : {std::string(), std::string("kimberlite-key-v1 !\n"), text.substr(0, 40)}) {
    write(bad);
    EXPECT_EQ(read_key_file(file_).error().reason, Reason::BAD_CONFIGURATION) << bad;
  }
}

TEST_F(NodeKeyFileTest, SurvivesEmailAndWindows) {
  const SecretKey& key = test::key_named("one");
  for (const auto& [name, copy] : test::changed_copies(std::string(format_key(key).view()))) {
    write(copy);
    const auto read = read_key_file(file_);
    ASSERT_TRUE(read) << name;
    EXPECT_EQ(read->public_key(), key.public_key()) << name;
  }
}

// A node starts unattended, so it cannot prompt for a passphrase.
TEST_F(NodeKeyFileTest, RejectsAPassphraseProtectedKeyWithARemedy) {
  write(format_protected_key(protect_key(test::key_named("one"), "correct horse")) + "\n# public key\n");
  const auto refused = read_key_file(file_);
  ASSERT_FALSE(refused);
  EXPECT_EQ(refused.error().reason, Reason::BAD_CONFIGURATION);
  EXPECT_NE(refused.error().message.text().find("`kimberlite keys unprotect " + file_.string() + "`"),
            std::string::npos)
      << refused.error().message.text();
}

TEST_F(NodeKeyFileTest, LeavesNoCopyInMemory) {
  write(format_key(SecretKey::generate()).view());
  const auto seed = test::MaskedSecret::seed_in(file_);
  ASSERT_TRUE(read_key_file(file_));
  EXPECT_EQ(seed.copies_in_memory(), 0U);
}

TEST_F(NodeKeyFileTest, WarnsAboutAWorldReadableFile) {
  write(format_key(test::key_named("one")).view());
  for (const bool open : {false, true}) {
    using std::filesystem::perms;
    std::filesystem::permissions(file_, perms::owner_read | (open ? perms::others_read : perms::none));
    testing::internal::CaptureStderr();
    EXPECT_TRUE(read_key_file(file_));
    EXPECT_EQ(testing::internal::GetCapturedStderr().find("key_file_open_to_all") != std::string::npos, open);
  }
}

}  // namespace
}  // namespace kimberlite::runtime

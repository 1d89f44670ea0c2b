// Tests which files replace_file replaces, and which it leaves untouched.
#include "cli/home/files.h"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include "tests/unit/cli/test_log.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

namespace fs = std::filesystem;

TEST(Files, ReplacesWholeFile) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "a.proof";
  ASSERT_TRUE(replace_file(file, "old"));
  ASSERT_TRUE(replace_file(file, "new"));
  EXPECT_EQ(*read_file(file), "new");
}

TEST(Files, ReplacesSymlinkTarget) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "a.proof";
  const fs::path link = folder.path() / "link";
  ASSERT_TRUE(replace_file(file, "old"));
  fs::create_symlink(file, link);
  ASSERT_TRUE(replace_file(link, "new"));
  EXPECT_TRUE(fs::is_symlink(link));
  EXPECT_EQ(*read_file(file), "new");
  fs::remove(file);
  EXPECT_EQ(replace_file(link, "new").error().reason, Reason::BAD_REQUEST);
  EXPECT_TRUE(fs::is_symlink(link));
}

TEST(Files, ReplacesOnlyRegularFiles) {
  const TemporaryFolder folder;
  const fs::path pipe = folder.path() / "pipe";
  ASSERT_EQ(::mkfifo(pipe.c_str(), kSecretMode), 0);
  for (const fs::path& target : {pipe, folder.path()})
    EXPECT_EQ(test::error_of(replace_file(target, "new")).reason, Reason::BAD_REQUEST);
  EXPECT_TRUE(fs::is_fifo(pipe));
  EXPECT_FALSE(fs::exists(pipe.string() + ".new"));
}

}  // namespace
}  // namespace kimberlite::cli

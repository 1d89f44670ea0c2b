// Tests reading, hashing and copying files in pieces.
#include "cli/home/open_file.h"

#include <gtest/gtest.h>

#include <iterator>

#include "cli/home/files.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

TEST(OpenFile, HashesAndCopiesAFileOfSeveralPieces) {
  const test::TemporaryFolder folder;
  const std::string content = std::string(2 * kFilePieceBytes, 'a') + "end";
  auto file = OpenFile::temporary();
  ASSERT_TRUE(file);
  ASSERT_TRUE(file->append(content));
  EXPECT_EQ(file->digest(), sha256(content));
  EXPECT_EQ(file->piece_at(2 * kFilePieceBytes), "end");
  ASSERT_TRUE(file->copy_to(folder.path() / "copy", kSecretMode, false));
  EXPECT_EQ(read_file(folder.path() / "copy"), content);
}

TEST(OpenFile, ReplacesAFileOnlyIfPermitted) {
  const test::TemporaryFolder folder;
  const std::filesystem::path target = folder.path() / "target";
  ASSERT_TRUE(write_new_file(target, "old"));
  auto file = OpenFile::temporary();
  ASSERT_TRUE(file);
  ASSERT_TRUE(file->append("new"));
  EXPECT_FALSE(file->copy_to(target, kPublicMode, false));
  EXPECT_EQ(read_file(target), "old");
  EXPECT_TRUE(file->copy_to(target, kPublicMode, true));
  EXPECT_EQ(read_file(target), "new");
  EXPECT_EQ(std::distance(std::filesystem::directory_iterator(folder.path()), {}), 1);
}

}  // namespace
}  // namespace kimberlite::cli

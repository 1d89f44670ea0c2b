// Tests passphrase-protected key files: entry on a terminal or from a file, and that no operation loses a key.
#include "cli/home/passphrase.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <iostream>
#include <sstream>

#include "cli/home/access_key.h"
#include "cli/home/files.h"
#include "cli/home/stored_key.h"
#include "cli/run.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/keys/access_token.h"
#include "terminal.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/keys.h"
#include "tests/world/secret_search.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

constexpr int kOk = static_cast<int>(ExitCode::kOk);
constexpr int kUsage = static_cast<int>(ExitCode::kUsage);

/// Returns a function that runs the command on the standard streams, for use in a child process.
std::function<int()> command(std::vector<std::string> arguments) {
  return [arguments = std::move(arguments)] { return static_cast<int>(run(arguments, std::cout, std::cerr)); };
}

class Passphrase : public ::testing::Test {
 protected:
  ~Passphrase() override { set_passphrase_source(""); }

  std::string source(std::string_view text) const {
    const std::filesystem::path path = folder_.path() / "passphrase";
    std::filesystem::remove(path);
    EXPECT_TRUE(write_new_file(path, text, kSecretMode));
    return path.string();
  }
  std::string protected_file(const SecretKey& key, std::string_view passphrase) const {
    const SecretText secret{std::string(passphrase)};
    std::filesystem::remove(file_);
    EXPECT_TRUE(save_new_key(file_, key, &secret));
    return file_;
  }
  Result<SecretKey> open_with(const std::string& lines) const {
    set_passphrase_source(source(lines));
    return load_key(file_);
  }

  const test::TemporaryFolder folder_;
  const std::string file_ = (folder_.path() / "root.key").string();
  const SecretKey& key_ = test::key_named("one");
};

TEST_F(Passphrase, IsPromptedTwiceAndNeverEchoed) {
  Terminal person(command({"keys", "new", file_, "--passphrase"}));
  person.answer("New passphrase for " + file_ + " (at least 10 characters): ", "too short");
  person.answer("fewer than 10 characters. New passphrase for", "correct horse");
  person.answer("Repeat the passphrase: ", "correct house");
  person.answer("The passphrases do not match. New passphrase for", "correct horse");
  person.answer("Repeat the passphrase: ", "correct horse");
  EXPECT_EQ(person.end(), kOk) << person.shown();
  EXPECT_THAT(person.shown(), HasSubstr("Created " + file_));
  EXPECT_THAT(person.shown(), Not(HasSubstr("correct")));
  EXPECT_THAT(*read_file(file_), Not(HasSubstr(std::string(kKeyLinePrefix))));
  EXPECT_TRUE(open_with("correct horse\n"));
}

TEST_F(Passphrase, IsPromptedOncePerKey) {
  protected_file(key_, "correct horse");
  Terminal person([&] {
    const bool opened = load_key(file_) && load_key(file_)->public_key() == key_.public_key();
    return opened ? 0 : 1;
  });
  person.answer("Passphrase for " + file_ + ": ", "correct house");
  person.answer("Wrong passphrase. Passphrase for " + file_ + ": ", "correct horse");
  EXPECT_EQ(person.end(), 0) << person.shown();
}

TEST_F(Passphrase, CommandFailsAfterThreeWrongAttempts) {
  protected_file(key_, "correct horse");
  Terminal person(command({"keys", "unprotect", file_}));
  for (int tries = 0; tries < kPassphraseTriesMax; ++tries) person.answer("Passphrase for " + file_ + ": ", "wrong");
  EXPECT_EQ(person.end(), kUsage);
  EXPECT_THAT(person.shown(), HasSubstr("the passphrase was wrong on every attempt"));
}

TEST_F(Passphrase, SuggestsPassphraseFileWithoutTerminal) {
  protected_file(key_, "correct horse");
  std::string error_output;
  EXPECT_EQ(without_terminal(command({"keys", "protect", file_}), error_output), kUsage);
  EXPECT_THAT(error_output, HasSubstr("error: BAD_REQUEST " + file_ +
                                      ": this key needs a passphrase or PIN, but there is no terminal"));
  EXPECT_THAT(error_output, HasSubstr("--passphrase-file"));
}

TEST_F(Passphrase, IsReadFromFile) {
  protected_file(key_, "correct horse");
  for (const char* lines : {"correct horse", "correct horse\n",
                            "\xEF\xBB\xBF"
                            "correct horse\r\nanother one\r\n"})
    EXPECT_TRUE(open_with(lines)) << lines;
  const SecretKey& other = test::key_named("two");
  protected_file(other, "correct horse");
  for (const char* lines : {"", "correct house", "another one\ncorrect horse"}) {
    const auto refused = open_with(lines);
    ASSERT_FALSE(refused) << lines;
    EXPECT_EQ(refused.error().field, file_);
    EXPECT_THAT(refused.error().message.text(), HasSubstr("the first line of"));
  }
  set_passphrase_source((folder_.path() / "missing").string());
  EXPECT_EQ(load_key(file_).error().field, "--passphrase-file");
}

TEST_F(Passphrase, IsReadFromFileDescriptor) {
  protected_file(key_, "correct horse");
  int ends[2];
  ASSERT_EQ(pipe(ends), 0);
  ASSERT_EQ(::write(ends[1], "correct horse\n", 14), 14);
  close(ends[1]);
  std::ostringstream out;
  std::ostringstream err;
  const std::string descriptor = "/dev/fd/" + std::to_string(ends[0]);
  EXPECT_EQ(run({"--passphrase-file", descriptor, "keys", "unprotect", file_}, out, err), ExitCode::kOk) << err.str();
  close(ends[0]);
  set_passphrase_source("");
  EXPECT_EQ(load_key(file_)->public_key(), key_.public_key());
}

// The file may be the only copy of the key, so it must survive every failure.
TEST_F(Passphrase, ProtectsKeyFileInPlace) {
  ASSERT_TRUE(save_new_key(file_, key_));
  std::ofstream(file_, std::ios::app) << "# of the office in Gaborone\n";
  const std::filesystem::path link = folder_.path() / "link.key";
  std::filesystem::create_symlink(file_, link);
  const auto leftover = std::filesystem::path(file_).replace_filename(".kimberlite-unfinished-0");
  std::ofstream(leftover) << "what an interrupted try left";
  std::ostringstream out;
  std::ostringstream err;
  const auto run_with = [&](const std::string& lines, const std::string& name) {
    return run({"--passphrase-file", source(lines), "keys", name, link.string()}, out, err);
  };
  ASSERT_EQ(run_with("correct horse\n", "protect"), ExitCode::kOk) << err.str();
  EXPECT_TRUE(std::filesystem::is_symlink(link));
  EXPECT_FALSE(std::filesystem::exists(leftover));
  struct stat status{};
  ASSERT_EQ(stat(file_.c_str(), &status), 0);
  EXPECT_EQ(status.st_mode & 0777U, 0600U);
  const std::string text = *read_file(file_);
  EXPECT_THAT(text, HasSubstr("# of the office in Gaborone\n"));
  EXPECT_THAT(text, HasSubstr("# public key " + key_.public_key().hex() + "\n"));
  EXPECT_THAT(text, Not(HasSubstr(std::string(kKeyLinePrefix))));

  ASSERT_EQ(run_with("correct horse\nanother one\n", "protect"), ExitCode::kOk) << err.str();
  EXPECT_FALSE(open_with("correct horse"));
  EXPECT_EQ(open_with("another one")->public_key(), key_.public_key());
  EXPECT_EQ(run_with("another one\nshort\n", "protect"), ExitCode::kUsage);
  EXPECT_THAT(err.str(), HasSubstr("fewer than 10 characters"));
  EXPECT_TRUE(open_with("another one")) << "the passphrase is unchanged";
  ASSERT_EQ(run_with("another one", "unprotect"), ExitCode::kOk) << err.str();
  set_passphrase_source("");
  EXPECT_EQ(load_key(file_)->public_key(), key_.public_key());
}

// Simulates the recovery key replacing the root key while the user is typing a new passphrase.
TEST_F(Passphrase, RewriteFailsIfFileHoldsAnotherKey) {
  ASSERT_TRUE(save_new_key(file_, test::key_named("two")));
  const SecretText passphrase{std::string("correct horse")};
  ASSERT_FALSE(rewrite_key(file_, key_, &passphrase));
  EXPECT_EQ(load_key(file_)->public_key(), test::key_named("two").public_key());
}

TEST_F(Passphrase, IsRejectedForNodeKey) {
  const std::string file = (folder_.path() / "node.key").string();
  std::ostringstream out;
  std::ostringstream err;
  EXPECT_EQ(run({"keys", "new", file, "--passphrase"}, out, err), ExitCode::kUsage);
  EXPECT_THAT(err.str(), HasSubstr("the node must start unattended"));
  EXPECT_FALSE(std::filesystem::exists(file));
  ASSERT_TRUE(save_new_key(file, key_));
  EXPECT_EQ(run({"keys", "protect", file}, out, err), ExitCode::kUsage);
  EXPECT_TRUE(load_key(file));
}

TEST_F(Passphrase, IsNotNeededToShowPublicKey) {
  protected_file(key_, "correct horse");
  std::ostringstream out;
  std::ostringstream err;
  EXPECT_EQ(run({"--json", "keys", "show", file_}, out, err), ExitCode::kOk) << err.str();
  EXPECT_THAT(out.str(), HasSubstr(key_.public_key().hex()));
}

TEST_F(Passphrase, WarnsAboutMismatchedPublicKeyComment) {
  protected_file(key_, "correct horse");
  std::string text = *read_file(file_);
  const std::string other = test::key_named("two").public_key().hex();
  text.replace(text.find(key_.public_key().hex()), other.size(), other);
  std::ofstream(file_) << text;
  EXPECT_EQ(public_key_for_display(file_)->hex(), other) << "the comment is used only for display";
  set_passphrase_source(source("correct horse"));
  std::ostringstream warnings;
  const auto opened = load_key(file_, warnings);
  ASSERT_TRUE(opened);
  EXPECT_EQ(opened->public_key(), key_.public_key());
  EXPECT_THAT(warnings.str(), HasSubstr("the public key comment in " + file_ + " is wrong. The actual public key is " +
                                        opened->public_key().hex()));
}

// Otherwise every query would prompt for the root key's passphrase.
TEST_F(Passphrase, AccessTokenPrefersUnprotectedKey) {
  GenesisDocument document = test_genesis();
  v1::Genesis members = *document.genesis;
  members.set_log_readers(v1::LOG_READERS_MEMBERS);
  document.genesis = std::make_shared<const v1::Genesis>(members);
  const std::filesystem::path keys = folder_.path() / "keys" / "BW";
  const SecretText passphrase{std::string("correct horse")};
  ASSERT_TRUE(save_new_key(keys / "root.key", test::key_named("root"), &passphrase));
  ASSERT_TRUE(save_new_key(keys / "body-BW-AUTHORITY.key", test::key_named("body"), &passphrase));
  ASSERT_TRUE(save_new_key(keys / "trader-BW-T.key", test::key_named("trader")));
  const auto token_signer = [&]() -> Result<PublicKey> {
    const auto loaded = load_access_key({.home = folder_.path().string()}, document);
    TRY_ASSIGN(const auto header, (*loaded)->authorization("AE"));
    return open_access_token(header.substr(kBearer.size()), document.chain_id)->key;
  };
  EXPECT_EQ(token_signer(), test::key_named("trader").public_key());
  std::filesystem::remove(keys / "trader-BW-T.key");
  set_passphrase_source(source("correct house"));
  ASSERT_FALSE(token_signer());
  EXPECT_EQ(token_signer().error().field, (keys / "body-BW-AUTHORITY.key").string())
      << "the error names the key that an office normally uses";
  set_passphrase_source(source("correct horse"));
  EXPECT_EQ(token_signer(), test::key_named("body").public_key());
}

TEST_F(Passphrase, LeavesNoCopyInMemory) {
  protected_file(key_, "correct horse");
  const int file = ::open(source("").c_str(), O_WRONLY | O_CLOEXEC);  // A buffered stream would keep a copy.
  constexpr std::string_view kLine = "a passphrase that stands nowhere else in this process";
  ASSERT_EQ(::write(file, kLine.data(), kLine.size()), static_cast<ssize_t>(kLine.size()));
  ::close(file);
  const std::string path = (folder_.path() / "passphrase").string();
  const auto hidden = test::MaskedSecret::line_of(path, kLine.size());
  set_passphrase_source(path);
  ASSERT_FALSE(load_key(file_)) << "the passphrase was tried and is wrong";
  EXPECT_GT(hidden.copies_in_memory(), 0U) << "the search finds the passphrase while it is cached for the next key";
  set_passphrase_source("");
  EXPECT_EQ(hidden.copies_in_memory(), 0U);
}

}  // namespace
}  // namespace kimberlite::cli

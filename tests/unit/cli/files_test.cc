// Tests how files are written: which ones may be replaced, and the order of the system calls that makes a change
// survive a power cut. The linker substitutes the wrappers below for the C library's functions (see --wrap in
// CMakeLists.txt).
#include "cli/home/files.h"

#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/stat.h>

#include <cerrno>
#include <fstream>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "cli/home/stored_key.h"
#include "cli/home/wallet.h"
#include "cli/import/importer.h"
#include "node/ledger/genesis_state.h"
#include "proto/base/encoding.h"
#include "tests/unit/cli/memory_backend.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/genesis.h"
#include "tests/world/keys.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

namespace fs = std::filesystem;

/// While it exists, records this thread's syncs and renames, with paths relative to a folder. It can make them fail.
struct DiskCalls {
  explicit DiskCalls(const fs::path& folder) : root(fs::canonical(folder)) { current_ = this; }
  ~DiskCalls() { current_ = nullptr; }
  DiskCalls(const DiskCalls&) = delete;
  DiskCalls& operator=(const DiskCalls&) = delete;

  [[nodiscard]] std::string name_of(const fs::path& path) const {
    const fs::path name = fs::relative(path, root);
    return UnfinishedFile::has_hidden_name(name) ? (name.parent_path() / "(hidden)").string() : name.string();
  }
  /// These return false, with errno set, if the call must fail.
  bool record(std::string call) {
    calls.push_back(std::move(call));
    errno = ENOSPC;
    return calls.size() != failing_call;
  }
  bool sync(int descriptor) {
    const fs::path path = fs::read_symlink(absl::StrCat("/proc/self/fd/", descriptor));
    if (fs::is_directory(path)) return record("sync folder " + name_of(path));
    if (!record(absl::StrCat("sync ", name_of(path), " with ", fs::file_size(path), " bytes"))) return false;
    synced_content = read_file(path).value();
    return true;
  }
  bool rename(const char* from, const char* to) { return record("rename " + name_of(from) + " to " + name_of(to)); }

  static inline thread_local DiskCalls* current_ = nullptr;
  fs::path root;
  std::vector<std::string> calls;
  std::string synced_content;    ///< of the file that was synced last
  std::size_t failing_call = 0;  ///< counted from 1
  bool lacks_rename_flags = false;
};

}  // namespace

int real_fsync(int descriptor) __asm__("__real_fsync");
int real_fdatasync(int descriptor) __asm__("__real_fdatasync");
int real_rename(const char* from, const char* to) __asm__("__real_rename");
int real_renameat2(int from_at, const char* from, int to_at, const char* to,
                   unsigned flags) __asm__("__real_renameat2");
int wrapped_fsync(int descriptor) __asm__("__wrap_fsync");
int wrapped_fdatasync(int descriptor) __asm__("__wrap_fdatasync");
int wrapped_rename(const char* from, const char* to) __asm__("__wrap_rename");
int wrapped_renameat2(int from_at, const char* from, int to_at, const char* to,
                      unsigned flags) __asm__("__wrap_renameat2");

int wrapped_fsync(int descriptor) {
  return DiskCalls::current_ == nullptr || DiskCalls::current_->sync(descriptor) ? real_fsync(descriptor) : -1;
}

int wrapped_fdatasync(int descriptor) {
  return DiskCalls::current_ == nullptr || DiskCalls::current_->sync(descriptor) ? real_fdatasync(descriptor) : -1;
}

int wrapped_rename(const char* from, const char* to) {
  return DiskCalls::current_ == nullptr || DiskCalls::current_->rename(from, to) ? real_rename(from, to) : -1;
}

int wrapped_renameat2(int from_at, const char* from, int to_at, const char* to, unsigned flags) {
  DiskCalls* disk = DiskCalls::current_;
  if (disk != nullptr && disk->lacks_rename_flags) {
    errno = EINVAL;
    return -1;
  }
  return disk == nullptr || disk->rename(from, to) ? real_renameat2(from_at, from, to_at, to, flags) : -1;
}

namespace {

std::set<std::string> file_names_in(const fs::path& folder) {
  std::set<std::string> names;
  for (const auto& entry : fs::directory_iterator(folder)) names.insert(entry.path().filename().string());
  return names;
}

TEST(DurableFiles, ContentIsSyncedBeforeTheRenameAndTheFolderAfterIt) {
  const TemporaryFolder folder;
  const DiskCalls disk(folder.path());
  ASSERT_TRUE(make_folder(folder.path() / "a/b/"));
  ASSERT_TRUE(make_folder(folder.path() / "a/b"));
  ASSERT_TRUE(write_new_file(folder.path() / "a/f", "old"));
  ASSERT_TRUE(replace_file(folder.path() / "a/f", "newer"));
  ASSERT_TRUE(move_file(folder.path() / "a/f", folder.path() / "a/b/g", IfExists::kFail));
  const std::vector<std::string> expected{"sync folder .",
                                          "sync folder a",  //
                                          "sync a/(hidden) with 3 bytes",
                                          "rename a/(hidden) to a/f",
                                          "sync folder a",  //
                                          "sync a/(hidden) with 5 bytes",
                                          "rename a/(hidden) to a/f",
                                          "sync folder a",  //
                                          "rename a/f to a/b/g",
                                          "sync folder a/b",
                                          "sync folder a"};
  EXPECT_EQ(disk.calls, expected);
}

TEST(DurableFiles, EveryFailureIsReportedAndLeavesOneWholeFile) {
  for (const auto& [failing_call, content] : {std::pair{1U, "old"}, std::pair{2U, "old"}, std::pair{3U, "new"}}) {
    const TemporaryFolder folder;
    ASSERT_TRUE(replace_file(folder.path() / "f", "old"));
    DiskCalls disk(folder.path());
    disk.failing_call = failing_call;
    const Error error = test::error_of(replace_file(folder.path() / "f", "new"));
    EXPECT_EQ(error.reason, Reason::STORE_IO);
    EXPECT_TRUE(is_out_of_space(error));
    EXPECT_EQ(*read_file(folder.path() / "f"), content);
    EXPECT_THAT(file_names_in(folder.path()), testing::ElementsAre("f"));
  }
}

TEST(DurableFiles, AFileThatAppearsMeanwhileIsNotOverwritten) {
  for (const bool lacks_rename_flags : {false, true}) {
    const TemporaryFolder folder;
    DiskCalls disk(folder.path());
    disk.lacks_rename_flags = lacks_rename_flags;
    {
      auto slower = UnfinishedFile::create(folder.path() / "f", kSecretMode);
      ASSERT_TRUE(slower && slower->append("second"));
      ASSERT_TRUE(write_new_file(folder.path() / "f", "first"));
      EXPECT_EQ(test::error_of(slower->publish(IfExists::kFail)).reason, Reason::BAD_REQUEST);
    }
    EXPECT_EQ(*read_file(folder.path() / "f"), "first");
    EXPECT_THAT(file_names_in(folder.path()), testing::ElementsAre("f"));
  }
}

TEST(DurableFiles, TheLeftoverOfACrashIsRemovedAndNotReused) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / ".kimberlite-unfinished-0") << "readable by everyone";
  ASSERT_TRUE(replace_file(folder.path() / "f", "secret", kSecretMode));
  EXPECT_THAT(file_names_in(folder.path()), testing::ElementsAre("f"));
  EXPECT_EQ(*read_file(folder.path() / "f"), "secret");
  EXPECT_EQ(fs::status(folder.path() / "f").permissions(), fs::perms::owner_read | fs::perms::owner_write);
}

TEST(DurableFiles, ConcurrentWritersNeverMixTheirContent) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "f";
  constexpr std::size_t kBytes = 10'000;
  const auto write_often = [&](char letter) {
    for (int round = 0; round < 10; ++round) {
      ASSERT_TRUE(replace_file(file, std::string(kBytes, letter)));
      const std::string content = read_file(file).value();
      ASSERT_EQ(content, std::string(kBytes, content.at(0)));
    }
  };
  std::vector<std::jthread> writers;
  for (const char letter : {'a', 'b', 'c', 'd'}) writers.emplace_back(write_often, letter);
  writers.clear();
  EXPECT_THAT(file_names_in(folder.path()), testing::ElementsAre("f"));
}

TEST(DurableFiles, TheOldRootKeyIsSafeBeforeTheRecoveryKeyTakesItsName) {
  const TemporaryFolder folder;
  ASSERT_TRUE(save_new_key(folder.path() / "BW/root.key", test::sample_key(1)));
  ASSERT_TRUE(save_new_key(folder.path() / "BW/next.key", test::sample_key(2)));
  const DiskCalls disk(folder.path());
  ASSERT_TRUE(Wallet(folder.path()).promote_recovery_key("BW"));
  EXPECT_THAT(disk.calls, testing::ElementsAre("rename BW/root.key to BW/replaced-0.key", "sync folder BW",
                                               "rename BW/next.key to BW/root.key", "sync folder BW"));
}

/// Imports certificates of BW into a ledger that checks each envelope against the synced part of the journal.
class DurableImport : public testing::Test, public MemoryBackend {
 protected:
  static constexpr std::size_t kLines = 9;

  void send(SignedBytes envelope, std::string_view party) override {
    EXPECT_TRUE(DiskCalls::current_->synced_content.contains(to_base64(envelope.bytes)));
    ++sent_;
    MemoryBackend::send(std::move(envelope), party);
  }

  /// Returns the number of accepted lines.
  std::uint64_t import_certificates() {
    std::string text;
    for (std::size_t line = 1; line <= kLines; ++line)
      absl::StrAppend(&text, R"({"action":"cert.issue","actor":"BW","number":"BW-000000)", line, R"(","carats":")",
                      line, R"(.00","usd":"100.00","parcels":1,"hs":[{"hs":"710231","carats":")", line,
                      R"(.00","usd":"100.00"}],"basis":"production","origin":"BW","importer":"IN",)",
                      R"("exporter_trader":"BW-TRADER-01","importer_trader":"IN-TRADER-01"})", "\n");
    registers::ReadingOptions reading;
    reading.format = registers::ImportFormat::kNdjson;
    ImportFile file = registers::read_import(text, reading).value();
    state = ledger::genesis_state(genesis_);
    chain_id = genesis_.chain_id;
    auto journal = ImportJournal::open(folder_.path() / "imports/journal", file.digest, chain_id).value();
    ImportOptions options;
    options.now = [] { return std::chrono::steady_clock::time_point(); };  // All lines fit into one batch.
    return import_lines({genesis_, wallet_, *this, journal, now, options}, file).accepted;
  }

  GenesisDocument make_genesis() {
    v1::Genesis genesis = test::new_genesis("kimberlite.example/durable");
    for (const std::string code : {"BW", "IN"}) {
      const auto key = [&](const std::string& file) {
        return wallet_.find_or_create(code, file + ".key", true).value().key->public_key();
      };
      test::add_participant(genesis, code,
                            {key("root"), key("node"), key("body-" + test::default_office(code)),
                             key("trader-" + test::default_trader(code))});
    }
    genesis.mutable_chair()->set_chair("BW");
    genesis.set_development(true);
    return test::document_of(genesis);
  }

  TemporaryFolder folder_;
  Wallet wallet_{folder_.path() / "keys"};
  GenesisDocument genesis_ = make_genesis();
  DiskCalls disk_{folder_.path()};
  std::size_t sent_ = 0;
};

TEST_F(DurableImport, TheJournalIsSyncedOnceBeforeABatchIsSent) {
  EXPECT_EQ(import_certificates(), kLines);
  EXPECT_EQ(sent_, kLines);
  const auto journal_sync = testing::StartsWith("sync imports/journal");
  EXPECT_THAT(disk_.calls, testing::ElementsAre("sync folder .", journal_sync, "sync folder imports", journal_sync));
}

TEST_F(DurableImport, NothingIsSentIfTheJournalCannotBeSynced) {
  disk_.failing_call = 4;
  EXPECT_EQ(import_certificates(), 0U);
  EXPECT_EQ(sent_, 0U);
}

TEST(Files, ReplacesWholeFile) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "a.proof";
  ASSERT_TRUE(replace_output_file(file, "old"));
  ASSERT_TRUE(replace_output_file(file, "new"));
  EXPECT_EQ(*read_file(file), "new");
}

TEST(Files, ReplacesSymlinkTarget) {
  const TemporaryFolder folder;
  const fs::path file = folder.path() / "a.proof";
  const fs::path link = folder.path() / "link";
  ASSERT_TRUE(replace_output_file(file, "old"));
  fs::create_symlink(file, link);
  ASSERT_TRUE(replace_output_file(link, "new"));
  EXPECT_TRUE(fs::is_symlink(link));
  EXPECT_EQ(*read_file(file), "new");
  fs::remove(file);
  EXPECT_EQ(replace_output_file(link, "new").error().reason, Reason::BAD_REQUEST);
  EXPECT_TRUE(fs::is_symlink(link));
}

TEST(Files, ReplacesOnlyRegularFiles) {
  const TemporaryFolder folder;
  const fs::path pipe = folder.path() / "pipe";
  ASSERT_EQ(::mkfifo(pipe.c_str(), kSecretMode), 0);
  for (const fs::path& target : {pipe, folder.path()})
    EXPECT_EQ(test::error_of(replace_output_file(target, "new")).reason, Reason::BAD_REQUEST);
  EXPECT_TRUE(fs::is_fifo(pipe));
  EXPECT_THAT(file_names_in(folder.path()), testing::ElementsAre("pipe"));
}

}  // namespace
}  // namespace kimberlite::cli

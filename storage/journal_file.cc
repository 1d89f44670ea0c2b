// The POSIX implementation of JournalFile: pread, pwrite, fdatasync, and a lock held while the descriptor is open.
#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <system_error>
#include <utility>

#include "proto/base/files.h"
#include "storage/vote_journal.h"

namespace kimberlite::storage {
namespace {

constexpr std::size_t kFillBytes = 1024 * 1024;
constexpr mode_t kOwnerOnly = S_IRUSR | S_IWUSR;

std::unexpected<Error> system_error(const std::filesystem::path& path, std::string_view call) {
  return fail(Reason::STORE_IO, path.string(),
              std::string(call) + ": " + std::error_code(errno, std::generic_category()).message());
}

// Owns a file descriptor and closes it on destruction.
class Descriptor {
 public:
  explicit Descriptor(int number) : number_(number) {}
  Descriptor(Descriptor&& other) noexcept : number_(std::exchange(other.number_, -1)) {}
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  Descriptor& operator=(Descriptor&&) = delete;
  ~Descriptor() {
    if (number_ >= 0) ::close(number_);
  }
  [[nodiscard]] int number() const { return number_; }
  [[nodiscard]] bool is_open() const { return number_ >= 0; }

 private:
  int number_;
};

class PosixJournalFile final : public JournalFile {
 public:
  PosixJournalFile(std::filesystem::path path, Descriptor descriptor, std::uint64_t size)
      : path_(std::move(path)), descriptor_(std::move(descriptor)), size_(size) {}

  Result<std::string> read(std::uint64_t offset, std::size_t size) override {
    std::string bytes(size, '\0');
    std::size_t done = 0;
    while (done < size) {
      const ssize_t got =
          ::pread(descriptor_.number(), bytes.data() + done, size - done, static_cast<off_t>(offset + done));
      if (got < 0 && errno == EINTR) continue;
      if (got < 0) return system_error(path_, "pread");
      if (got == 0) return fail(Reason::STORE_IO, path_.string(), "the file is shorter than expected");
      done += static_cast<std::size_t>(got);
    }
    return bytes;
  }

  Result<void> write(std::uint64_t offset, std::string_view bytes) override {
    while (!bytes.empty()) {
      const ssize_t put = ::pwrite(descriptor_.number(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
      if (put < 0 && errno == EINTR) continue;
      if (put < 0) return system_error(path_, "pwrite");
      bytes.remove_prefix(static_cast<std::size_t>(put));
      offset += static_cast<std::uint64_t>(put);
    }
    return {};
  }

  Result<void> sync() override {
    if (::fdatasync(descriptor_.number()) != 0) return system_error(path_, "fdatasync");
    return {};
  }

  [[nodiscard]] std::uint64_t size() const override { return size_; }

 private:
  const std::filesystem::path path_;
  const Descriptor descriptor_;
  const std::uint64_t size_;
};

Result<void> lock(const Descriptor& file, const std::filesystem::path& path) {
  if (::flock(file.number(), LOCK_EX | LOCK_NB) == 0) return {};
  if (errno == EWOULDBLOCK) return fail(Reason::STORE_LOCKED, path.string(), "the vote journal is in use");
  return system_error(path, "flock");
}

}  // namespace

Result<std::unique_ptr<JournalFile>> create_journal_file(const std::filesystem::path& path, std::uint64_t bytes) {
  const auto exists = [&path] {
    std::error_code error;
    return std::filesystem::exists(path, error) || error;
  };
  if (exists())
    return fail(Reason::STORE_IO, path.string(), "a vote journal already exists and will not be overwritten",
                "Keep this file, because it records the node's votes, and check that the data folder is the one that "
                "you meant.");
  // Fill the file under a temporary name, so that a file with the final name is always complete.
  const std::filesystem::path unfinished = path.string() + ".new";
  Descriptor descriptor(::open(unfinished.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, kOwnerOnly));
  if (!descriptor.is_open()) return system_error(unfinished, "open");
  TRY(lock(descriptor, path));
  // Check again under the lock: another process may have finished creating the journal in the meantime.
  if (exists())
    return fail(Reason::STORE_IO, path.string(), "a vote journal already exists and will not be overwritten",
                "Keep this file, because it records the node's votes, and check that the data folder is the one that "
                "you meant.");
  if (::ftruncate(descriptor.number(), 0) != 0) return system_error(unfinished, "ftruncate");

  auto file = std::make_unique<PosixJournalFile>(path, std::move(descriptor), bytes);
  // Write real zeros instead of reserving space. Otherwise each first write to a block would also have to sync file
  // metadata.
  const std::string zeros(kFillBytes, '\0');
  for (std::uint64_t offset = 0; offset < bytes; offset += kFillBytes) {
    const auto count = static_cast<std::size_t>(std::min<std::uint64_t>(kFillBytes, bytes - offset));
    TRY(file->write(offset, std::string_view(zeros).substr(0, count)));
  }
  TRY(file->sync());
  TRY(move_file(unfinished, path, IfExists::kFail));
  return file;
}

Result<std::unique_ptr<JournalFile>> open_journal_file(const std::filesystem::path& path) {
  Descriptor descriptor(::open(path.c_str(), O_RDWR | O_CLOEXEC));
  if (!descriptor.is_open()) return system_error(path, "open");
  TRY(lock(descriptor, path));
  struct stat status{};
  if (::fstat(descriptor.number(), &status) != 0) return system_error(path, "fstat");
  return std::make_unique<PosixJournalFile>(path, std::move(descriptor), static_cast<std::uint64_t>(status.st_size));
}

}  // namespace kimberlite::storage

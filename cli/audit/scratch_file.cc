#include "cli/audit/scratch_file.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <string>

#include "proto/base/assert.h"

namespace kimberlite::cli {
namespace {

int open_scratch() {
  // Try /tmp last, because on many machines it is backed by memory.
  for (const char* folder : {const_cast<const char*>(std::getenv("TMPDIR")), "/var/tmp", "/tmp"}) {
    if (folder == nullptr) continue;
    std::string name = std::string(folder).append("/kimberlite-XXXXXX");
    const int file = ::mkostemp(name.data(), O_CLOEXEC);
    if (file < 0) continue;
    ::unlink(name.c_str());
    return file;
  }
  return ::memfd_create("kimberlite", MFD_CLOEXEC);
}

}  // namespace

ScratchFile::ScratchFile() : file_(open_scratch()) {
  KIMBERLITE_ASSERT(file_ >= 0, "a temporary file can be opened");
}

ScratchFile::~ScratchFile() {
  ::close(file_);
}

Result<void> ScratchFile::write(std::uint64_t at, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::pwrite(file_, bytes.data(), bytes.size(), static_cast<off_t>(at));
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0)
      return fail(Reason::STORE_IO, "temporary file", std::strerror(errno),
                  "Set TMPDIR to a folder with more free space.");
    at += static_cast<std::uint64_t>(written);
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return {};
}

void ScratchFile::read(std::uint64_t at, std::span<char> bytes) const {
  while (!bytes.empty()) {
    const ssize_t count = ::pread(file_, bytes.data(), bytes.size(), static_cast<off_t>(at));
    if (count < 0 && errno == EINTR) continue;
    KIMBERLITE_ASSERT(count > 0, "data written to the temporary file can be read back");
    at += static_cast<std::uint64_t>(count);
    bytes = bytes.subspan(static_cast<std::size_t>(count));
  }
}

}  // namespace kimberlite::cli

#include "tests/world/secret_search.h"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <fstream>
#include <stdexcept>

#include "proto/keys/key_file.h"

namespace kimberlite::test {
namespace {

constexpr char kMask = 0x55;
constexpr std::size_t kSeedTextBytes = 44;  // The length of 32 bytes in base64.
constexpr std::size_t kHiddenBytesMax = 64;
constexpr std::size_t kCopiesCounted = 100;  // The count must fit into an exit status.

// This reads arbitrary memory, including freed blocks, so AddressSanitizer must not check it.
#if defined(__clang__) || defined(__GNUC__)
__attribute__((no_sanitize("address")))
#endif
bool matches_at(const volatile char* at, const char* masked, std::size_t size) {
  for (std::size_t byte = 0; byte < size; ++byte)
    if ((at[byte] ^ kMask) != masked[byte]) return false;
  return true;
}

}  // namespace

MaskedSecret MaskedSecret::bytes_of(const std::filesystem::path& file, std::size_t from, std::size_t size) {
  std::array<char, kHiddenBytesMax> text{};
  const int descriptor = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  const ssize_t read = ::pread(descriptor, text.data(), std::min(size, text.size()), static_cast<off_t>(from));
  ::close(descriptor);
  if (read != static_cast<ssize_t>(size))
    throw std::runtime_error(file.string() + " is too short to contain the secret");
  volatile char* secret = text.data();
  MaskedSecret hidden;
  for (std::size_t at = 0; at < size; ++at) {
    hidden.masked_.push_back(static_cast<char>(secret[at] ^ kMask));
    secret[at] = 0;
  }
  return hidden;
}

MaskedSecret MaskedSecret::seed_in(const std::filesystem::path& key_file) {
  return bytes_of(key_file, kKeyLinePrefix.size(), kSeedTextBytes);
}

MaskedSecret MaskedSecret::line_of(const std::filesystem::path& file, std::size_t size) {
  return bytes_of(file, 0, size);
}

std::size_t MaskedSecret::copies_in_memory() const {
  // Search in a forked copy of this process, where no other thread can unmap the memory being read.
  const pid_t copy = fork();
  if (copy == 0) _exit(static_cast<int>(std::min(count_copies(), kCopiesCounted)));
  int status = 0;
  if (copy < 0 || waitpid(copy, &status, 0) != copy || !WIFEXITED(status))
    throw std::runtime_error("the memory could not be searched");
  return static_cast<std::size_t>(WEXITSTATUS(status));
}

std::size_t MaskedSecret::count_copies() const {
  std::size_t copies = 0;
  std::ifstream maps("/proc/self/maps");
  for (std::string line; std::getline(maps, line);) {
    void* from = nullptr;
    void* to = nullptr;
    std::array<char, 5> access{};
    if (std::sscanf(line.c_str(), "%p-%p %4s", &from, &to, access.data()) != 3 || access[0] != 'r' || access[1] != 'w')
      continue;
    const volatile char* const end = static_cast<const volatile char*>(to) - masked_.size();
    for (const volatile char* at = static_cast<const volatile char*>(from); at <= end; ++at)
      if (matches_at(at, masked_.data(), masked_.size())) ++copies;
  }
  return copies;
}

}  // namespace kimberlite::test

#include "proto/key_file.h"

#include <fcntl.h>
#include <sodium.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <utility>

#include "proto/base/assert.h"

namespace kimberlite {
namespace {

constexpr int kBase64 = sodium_base64_VARIANT_ORIGINAL;
constexpr std::size_t kSeedBase64Bytes = sodium_base64_ENCODED_LEN(SecretKey::kSeedSize, kBase64);

// Reads the whole file into `bytes`. Returns false on an error, or if the file fills the buffer.
bool read_all(int descriptor, std::string& bytes) {
  std::size_t done = 0;
  while (done < bytes.size()) {
    const ssize_t got = ::read(descriptor, bytes.data() + done, bytes.size() - done);
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return false;
    if (got == 0) {
      bytes.resize(done);
      return true;
    }
    done += static_cast<std::size_t>(got);
  }
  return false;
}

}  // namespace

SecretText::~SecretText() {
  text_.resize(text_.capacity());
  sodium_memzero(text_.data(), text_.size());
}

SecretText format_key(const SecretKey& key) {
  std::string seed = key.seed();
  std::array<char, kSeedBase64Bytes> base64{};
  sodium_bin2base64(base64.data(), base64.size(), reinterpret_cast<const unsigned char*>(seed.data()), seed.size(),
                    kBase64);
  sodium_memzero(seed.data(), seed.size());
  const std::string public_key = key.public_key().hex();
  std::string text;
  // Reserve the full size first, because reallocation would leave copies of the secret in freed memory.
  text.reserve(kKeyLinePrefix.size() + base64.size() + public_key.size() + 16);
  text.append(kKeyLinePrefix).append(base64.data()).append("\n# public key ").append(public_key).append("\n");
  sodium_memzero(base64.data(), base64.size());
  return SecretText(std::move(text));
}

std::optional<SecretKey> decode_key(std::string_view seed) {
  std::array<char, SecretKey::kSeedSize> bytes{};
  std::size_t size = 0;
  const int decoded = sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), seed.data(),
                                        seed.size(), nullptr, &size, nullptr, kBase64);
  std::optional<SecretKey> key;
  if (decoded == 0) key = SecretKey::from_seed({bytes.data(), size});
  sodium_memzero(bytes.data(), bytes.size());
  return key;
}

std::optional<KeyFileText> read_key_text(const std::filesystem::path& file, std::size_t bytes_max) {
  const int descriptor = ::open(file.c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return std::nullopt;
  struct stat status{};
  std::string bytes(bytes_max + 1, '\0');
  const bool read = ::fstat(descriptor, &status) == 0 && read_all(descriptor, bytes);
  ::close(descriptor);
  SecretText text(std::move(bytes));
  if (!read) return std::nullopt;
  return KeyFileText{std::move(text), (status.st_mode & S_IROTH) != 0};
}

void disable_core_dumps() {
  rlimit limit{};
  KIMBERLITE_ASSERT(getrlimit(RLIMIT_CORE, &limit) == 0, "the process can read its own core dump limit");
  // When dumps are piped to a program, the kernel ignores RLIMIT_CORE, except that a limit of exactly 1 disables them.
  // A limit of 1 byte also prevents dump files.
  limit.rlim_cur = std::min<rlim_t>(limit.rlim_max, 1);
  const bool set = setrlimit(RLIMIT_CORE, &limit) == 0;
  // With a hard limit of 0, the soft limit cannot be 1, so mark the process as not dumpable instead.
  const bool closed = limit.rlim_max != 0 || prctl(PR_SET_DUMPABLE, 0) == 0;
  KIMBERLITE_ASSERT(set && closed, "the process can disable its own core dumps");
}

}  // namespace kimberlite

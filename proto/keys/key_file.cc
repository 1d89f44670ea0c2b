#include "proto/keys/key_file.h"

#include <absl/strings/ascii.h>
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
#include "proto/base/text_file.h"
#include "proto/keys/protected_key.h"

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

// A kind of line whose value has a fixed length, which shows whether the line is complete.
struct FixedKeyLine {
  std::string_view prefix;  // including the space before the value
  std::size_t value_bytes;
};
constexpr std::array kFixedKeyLines{
    FixedKeyLine{kKeyLinePrefix, kSeedBase64Bytes - 1},
    FixedKeyLine{kProtectedKeyLinePrefix, sodium_base64_ENCODED_LEN(ProtectedKey::kSize, kBase64) - 1},
    FixedKeyLine{kPublicKeyComment, 2 * PublicKey::kSize}};

// If `line` is the rest of the wrapped line at the end of `text`, appends it and returns true.
bool continue_wrapped_line(std::string& text, std::string_view line) {
  const auto is_value = [](char c) {
    return absl::ascii_isalnum(static_cast<unsigned char>(c)) || c == '+' || c == '/' || c == '=';
  };
  if (line.empty() || !std::ranges::all_of(line, is_value)) return false;
  const std::string_view last = std::string_view(text).substr(text.rfind('\n') + 1);
  for (const auto& [prefix, value_bytes] : kFixedKeyLines) {
    const bool wrapped_at_space = last == prefix.substr(0, prefix.size() - 1);
    if (!wrapped_at_space && !last.starts_with(prefix)) continue;
    if (std::max(last.size(), prefix.size()) + line.size() > prefix.size() + value_bytes) return false;
    text.append(wrapped_at_space ? " " : "").append(line);
    return true;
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

SecretText normalize_key_file(std::string_view bytes) {
  const SecretText normal(normalize_text_file(bytes));
  std::string text;
  text.reserve(normal.view().size() + kSeedBase64Bytes);  // Reallocation would leave copies of the secret in memory.
  for (std::string_view rest = normal.view(); !rest.empty();) {
    std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(line.size() + 1);
    line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    if (!continue_wrapped_line(text, line)) text.append(text.empty() ? "" : "\n").append(line);
  }
  return SecretText(std::move(text.append("\n")));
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

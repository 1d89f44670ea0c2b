#include "cli/local_console/login_code.h"

#include <openssl/crypto.h>

#include <cstddef>
#include <utility>

#include "cli/home/signing.h"

namespace kimberlite::cli {
namespace {

/// Crockford's base 32 alphabet, which omits letters that are easily confused.
constexpr std::string_view kLetters = "0123456789abcdefghjkmnpqrstvwxyz";
constexpr std::size_t kCodeLetters = 12;
constexpr std::size_t kGroupLetters = 4;

std::string random_code() {
  const std::string random = random_nonce();
  std::string code;
  for (std::size_t at = 0; at < kCodeLetters; ++at) {
    if (at > 0 && at % kGroupLetters == 0) code += '-';
    code += kLetters[static_cast<unsigned char>(random[at]) % kLetters.size()];
  }
  return code;
}

/// Converts to lower case, maps the look-alikes o, i and l to digits, and drops all other characters outside the
/// alphabet.
std::string canonical_login_code(std::string_view typed) {
  std::string letters;
  for (char letter : typed) {
    if (letter >= 'A' && letter <= 'Z') letter = static_cast<char>(letter - 'A' + 'a');
    if (letter == 'o') letter = '0';
    if (letter == 'i' || letter == 'l') letter = '1';
    if (kLetters.find(letter) != std::string_view::npos) letters += letter;
  }
  return letters;
}

}  // namespace

LoginCode::LoginCode(std::chrono::steady_clock::duration lifetime)
    : text_(random_code()), created_(std::chrono::steady_clock::now()), lifetime_(lifetime) {}

bool LoginCode::redeem(std::string_view typed) {
  const std::string given = canonical_login_code(typed);
  const std::string wanted = canonical_login_code(text_);
  if (given.size() != kCodeLetters || given.size() != wanted.size()) return false;
  if (CRYPTO_memcmp(given.data(), wanted.data(), given.size()) != 0) return false;
  text_.clear();
  return std::chrono::steady_clock::now() - created_ <= lifetime_;
}

}  // namespace kimberlite::cli

// Derives keys from passphrases with few iterations, except in the full run. These tests are about prompts and files,
// and tests/unit/proto/protected_key_test.cc checks the real derivation against stored vectors. The linker substitutes
// this wrapper for OpenSSL's function (see --wrap in CMakeLists.txt).
#include "tests/world/full_run.h"

int real_pbkdf2(const char* passphrase, int passphrase_bytes, const unsigned char* salt, int salt_bytes, int iterations,
                const void* digest, int key_bytes, unsigned char* key) __asm__("__real_PKCS5_PBKDF2_HMAC");
int wrapped_pbkdf2(const char* passphrase, int passphrase_bytes, const unsigned char* salt, int salt_bytes,
                   int iterations, const void* digest, int key_bytes,
                   unsigned char* key) __asm__("__wrap_PKCS5_PBKDF2_HMAC");

int wrapped_pbkdf2(const char* passphrase, int passphrase_bytes, const unsigned char* salt, int salt_bytes,
                   int iterations, const void* digest, int key_bytes, unsigned char* key) {
  constexpr int kFewIterations = 100;
  return real_pbkdf2(passphrase, passphrase_bytes, salt, salt_bytes,
                     kimberlite::test::is_full_run() ? iterations : kFewIterations, digest, key_bytes, key);
}

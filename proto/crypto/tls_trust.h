// Decides which certificate authorities a client's `tls` setting trusts, for gRPC, HTTP and `kimberlited setup`. Each
// of them is trusted by itself, so an issuing authority needs no root. Thread-safe.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite {

/// The `tls` setting that selects the system's CA certificates instead of a file.
inline constexpr std::string_view kSystemTrust = "system";

struct TlsTrust {
  std::string file;     ///< a PEM file; empty for none
  std::string folders;  ///< folders as `openssl rehash` writes them, separated by colons; empty for none

  /// Returns all readable certificates in PEM format.
  [[nodiscard]] std::string pem() const;
};

/// `setting` is a file or kSystemTrust. As in OpenSSL, SSL_CERT_FILE replaces only the system's bundle, and
/// SSL_CERT_DIR only its folder.
TlsTrust tls_trust_of(std::string_view setting);

}  // namespace kimberlite

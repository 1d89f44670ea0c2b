// Loads and renews the TLS certificate that the node presents on both client ports. Thread-safe.
#pragma once

#include <boost/asio/ssl/context.hpp>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>
#include <utility>
#include <vector>

#include "proto/base/error.h"
#include "proto/base/types.h"

namespace kimberlite::api {

/// The operator is warned this many days before the certificate expires.
inline constexpr std::int64_t kCertificateWarningDays = 30;

/// Paths of the certificate and its private key, in PEM format.
struct CertificateFiles {
  std::filesystem::path certificate;  ///< includes the intermediate certificates
  std::filesystem::path key;
};

/// A certificate with its matching private key.
struct TlsPair {
  std::string certificate_pem;
  std::string key_pem;
  std::string fingerprint;  ///< see fingerprint_of()
  TimeMs expiry;
  std::shared_ptr<boost::asio::ssl::context> context;  ///< for a server that presents this pair
};

/// Fails with BAD_CONFIGURATION if a file is unreadable or invalid, or if the key does not match the certificate.
Result<TlsPair> load_tls_pair(const CertificateFiles& files);
/// Returns the SHA-256 digest of a certificate, or an empty string if `certificate` is null.
std::string fingerprint_of(const X509* certificate);
/// Returns a warning if the certificate has expired or expires soon, and an empty string otherwise.
std::string expiry_warning(TimeMs expiry, TimeMs now);

class ServerCertificate {
 public:
  /// Fails like load_tls_pair().
  static Result<std::shared_ptr<ServerCertificate>> load(const CertificateFiles& files);

  /// Reads the files, and uses their pair from now on. Fails like load_tls_pair(), and then keeps the previous pair.
  Result<void> renew();
  /// Tries to renew, and returns the pair for a new connection. The pointer changes only when the pair does.
  std::shared_ptr<const TlsPair> for_new_connection();

  /// Returns the pair in use. Like warnings(), it never waits for the disk.
  [[nodiscard]] std::shared_ptr<const TlsPair> in_use() const;
  /// Returns the operator's warnings: that the pair in use expires soon, and that the last renewal failed.
  [[nodiscard]] std::vector<std::string> warnings(TimeMs now) const;

 private:
  ServerCertificate(CertificateFiles files, TlsPair pair)
      : files_(std::move(files)), pair_(std::make_shared<const TlsPair>(std::move(pair))) {}
  Result<void> replace_pair_if_changed();

  const CertificateFiles files_;
  std::mutex renewal_mutex_;  ///< held while the files are read
  mutable std::mutex mutex_;  ///< guards the following members
  std::shared_ptr<const TlsPair> pair_;
  std::string problem_;  ///< why the last renewal failed; empty if it succeeded
};

}  // namespace kimberlite::api

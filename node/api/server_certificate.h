// Loads and reloads the TLS certificate that the node presents to clients. Thread-safe.
#pragma once

#include <boost/asio/ssl/context.hpp>
#include <filesystem>
#include <memory>
#include <mutex>
#include <string>

#include "proto/base/error.h"

namespace kimberlite::api {

/// Paths of the certificate and its private key, in PEM format. If both are empty, TLS is off.
struct CertificateFiles {
  std::string certificate;  ///< includes the intermediate certificates
  std::string key;
  [[nodiscard]] bool given() const { return !certificate.empty(); }
};

/// How often gRPC checks the certificate files for changes.
inline constexpr unsigned kCertificatePollSeconds = 5;

class ServerCertificate {
 public:
  /// Loads the files. Fails with BAD_CONFIGURATION if they are unreadable or the key does not match the certificate.
  static Result<std::shared_ptr<ServerCertificate>> load(const CertificateFiles& files);

  /// Returns the TLS context for a new connection, reloading the files if they have changed. If the new files are
  /// unusable, the previous certificate stays in use.
  std::shared_ptr<boost::asio::ssl::context> current();
  /// Loads the files again, even if their modification time is unchanged. Fails like load(), and then keeps the
  /// previous certificate.
  Result<void> reload();

 private:
  explicit ServerCertificate(CertificateFiles files) : files_(std::move(files)) {}
  [[nodiscard]] std::filesystem::file_time_type last_modified() const;
  [[nodiscard]] Result<std::shared_ptr<boost::asio::ssl::context>> read() const;

  const CertificateFiles files_;
  std::mutex mutex_;
  std::shared_ptr<boost::asio::ssl::context> context_;
  std::filesystem::file_time_type read_at_;  ///< modification time of the files that `context_` was loaded from
  /// Modification time of the last unusable files, so that the warning is logged once. Loading is still retried,
  /// because the second file may be replaced within the same timestamp.
  std::filesystem::file_time_type refused_at_;
};

}  // namespace kimberlite::api

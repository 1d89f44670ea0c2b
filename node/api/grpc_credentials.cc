#include "node/api/grpc_credentials.h"

#include <grpc/grpc.h>
#include <grpc/grpc_security.h>

#include <string>
#include <utility>

namespace kimberlite::api {
namespace {

/// gRPC's C++ interface can renew a certificate only by watching its files, and then refuses all connections while the
/// key does not match. Its C interface asks for the pair before each handshake.
class RenewedCredentials final : public grpc::ServerCredentials {
 public:
  explicit RenewedCredentials(std::shared_ptr<ServerCertificate> certificate) : certificate_(std::move(certificate)) {}

  void SetAuthMetadataProcessor(const std::shared_ptr<grpc::AuthMetadataProcessor>& /*unused*/) override {}

 private:
  int AddPortToServer(const std::string& address, grpc_server* server) override {
    grpc_server_credentials* credentials =
        grpc_ssl_server_credentials_create_with_options(grpc_ssl_server_credentials_create_options_using_config_fetcher(
            GRPC_SSL_DONT_REQUEST_CLIENT_CERTIFICATE, fetch_pair, this));
    const int port = grpc_server_add_http2_port(server, address.c_str(), credentials);
    grpc_server_credentials_release(credentials);
    return port;
  }

  static grpc_ssl_certificate_config_reload_status fetch_pair(void* self, grpc_ssl_server_certificate_config** config) {
    auto& credentials = *static_cast<RenewedCredentials*>(self);
    const auto pair = credentials.certificate_->for_new_connection();
    if (std::exchange(credentials.fetched_, pair) == pair) return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_UNCHANGED;
    const grpc_ssl_pem_key_cert_pair texts{pair->key_pem.c_str(), pair->certificate_pem.c_str()};
    // gRPC insists on root certificates, although it uses them only if it asks clients for a certificate.
    *config = grpc_ssl_server_certificate_config_create(/*pem_root_certs=*/texts.cert_chain, &texts, 1);
    return GRPC_SSL_CERTIFICATE_CONFIG_RELOAD_NEW;
  }

  const std::shared_ptr<ServerCertificate> certificate_;
  std::shared_ptr<const TlsPair> fetched_;  ///< the pair that gRPC has
};

}  // namespace

std::shared_ptr<grpc::ServerCredentials> grpc_credentials(std::shared_ptr<ServerCertificate> certificate) {
  if (!certificate) return grpc::InsecureServerCredentials();
  return std::make_shared<RenewedCredentials>(std::move(certificate));
}

}  // namespace kimberlite::api

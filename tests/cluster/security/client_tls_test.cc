// Tests TLS on the gRPC and HTTP ports with an operator's certificate, including its renewal.
#include <gtest/gtest.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>

#include "cli/nodes/http_get.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

template <auto Free>
struct Release {
  template <typename Object>
  void operator()(Object* object) const {
    Free(object);
  }
};

/// Writes a self-signed certificate for 127.0.0.1 and its key as PEM files.
void make_certificate(const std::filesystem::path& certificate_file, const std::filesystem::path& key_file) {
  const std::unique_ptr<EVP_PKEY, Release<EVP_PKEY_free>> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  const std::unique_ptr<X509, Release<X509_free>> certificate(X509_new());
  constexpr long kDay = 86'400;
  X509_set_version(certificate.get(), 2);
  X509_gmtime_adj(X509_getm_notBefore(certificate.get()), -kDay);
  X509_gmtime_adj(X509_getm_notAfter(certificate.get()), kDay);
  X509_set_pubkey(certificate.get(), key.get());
  const std::unique_ptr<X509_EXTENSION, Release<X509_EXTENSION_free>> address(
      X509V3_EXT_conf_nid(nullptr, nullptr, NID_subject_alt_name, "IP:127.0.0.1"));
  X509_add_ext(certificate.get(), address.get(), -1);
  ASSERT_GT(X509_sign(certificate.get(), key.get(), EVP_sha256()), 0);
  const std::unique_ptr<BIO, Release<BIO_free>> certificate_out(BIO_new_file(certificate_file.c_str(), "w"));
  PEM_write_bio_X509(certificate_out.get(), certificate.get());
  const std::unique_ptr<BIO, Release<BIO_free>> key_out(BIO_new_file(key_file.c_str(), "w"));
  PEM_write_bio_PrivateKey(key_out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
}

TEST(ClientTls, ServesAndReloadsTheOperatorsCertificate) {
  DaemonNetwork network(kOneNode);
  const std::filesystem::path folder = network.node_folder("BW");
  make_certificate(folder / "tls.pem", folder / "tls.key");
  make_certificate(folder / "other.pem", folder / "other.key");
  const auto configuration = network.configuration("BW");
  write(configuration, read(configuration) + "\n[tls]\ncertificate_file = \"tls.pem\"\nkey_file = \"tls.key\"\n");
  network.start_all();

  cli::NodeAddress address = network.address("BW");
  address.tls = folder / "tls.pem";
  const auto responds = [&](const std::filesystem::path& trusted) {
    return cli::HttpGet(address.http, kHttpMs, nullptr, trusted).get("/livez").has_value();
  };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return responds(address.tls); }));
  EXPECT_FALSE(cli::HttpGet(address.http, kHttpMs).get("/livez")) << "an unencrypted request must fail";
  // The certificate expires tomorrow, so the node must warn.
  constexpr const char* kEnds = "the node's TLS certificate expires on ";
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] {
    return cli::HttpGet(address.http, kHttpMs, nullptr, address.tls).get("/readyz").value_or("").find(kEnds) !=
           std::string::npos;
  }));
  const auto checked = DaemonNetwork::run_daemon({"check", "--config", configuration});
  EXPECT_EQ(checked.exit_code, 0);
  EXPECT_NE(checked.output.find(kEnds), std::string::npos) << checked.output;
  EXPECT_FALSE(responds(folder / "other.pem")) << "a certificate that the client does not trust";
  const auto status = test::must(cli::NodeClient(address, kWaitTimeoutMs).status());
  EXPECT_EQ(status->participant(), "BW");
  EXPECT_FALSE(cli::NodeClient(network.address("BW"), kHttpMs).status()) << "an unencrypted request must fail";

  write(folder / "tls.pem", "damaged");
  EXPECT_FALSE(responds(folder / "tls.pem"));
  std::filesystem::copy_file(folder / "other.key", folder / "tls.key",
                             std::filesystem::copy_options::overwrite_existing);
  std::filesystem::copy_file(folder / "other.pem", folder / "tls.pem",
                             std::filesystem::copy_options::overwrite_existing);
  EXPECT_TRUE(wait_until(kWaitTimeoutMs, [&] { return responds(folder / "other.pem"); }))
      << "the node must load the renewed certificate";
}

}  // namespace
}  // namespace kimberlite::cluster

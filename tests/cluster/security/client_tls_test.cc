// Tests TLS on the gRPC and HTTP ports with an operator's certificate, including its renewal.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <array>
#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "cli/home/home.h"
#include "cli/nodes/http_get.h"
#include "tests/cluster/harness/cluster_test.h"
#include "tests/cluster/harness/daemon_network.h"

namespace kimberlite::cluster {
namespace {

using ::testing::HasSubstr;

template <auto Free>
struct Release {
  template <typename Object>
  void operator()(Object* object) const {
    Free(object);
  }
};

/// Writes a self-signed certificate for 127.0.0.1 and its key as PEM files.
void make_certificate(const std::filesystem::path& certificate_file, const std::filesystem::path& key_file, long days) {
  const std::unique_ptr<EVP_PKEY, Release<EVP_PKEY_free>> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256"));
  const std::unique_ptr<X509, Release<X509_free>> certificate(X509_new());
  constexpr long kDay = 86'400;
  X509_set_version(certificate.get(), 2);
  X509_gmtime_adj(X509_getm_notBefore(certificate.get()), -kDay);
  X509_gmtime_adj(X509_getm_notAfter(certificate.get()), days * kDay);
  // RFC 5280 requires the issuer to have a name, and libcurl enforces that.
  X509_NAME* name = X509_get_subject_name(certificate.get());
  constexpr std::array<unsigned char, 4> kName{'n', 'o', 'd', 'e'};
  X509_NAME_add_entry_by_NID(name, NID_commonName, MBSTRING_ASC, kName.data(), kName.size(), -1, 0);
  X509_set_issuer_name(certificate.get(), name);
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

void write_key_of_another_algorithm(const std::filesystem::path& file) {
  const std::unique_ptr<EVP_PKEY, Release<EVP_PKEY_free>> key(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
  const std::unique_ptr<BIO, Release<BIO_free>> out(BIO_new_file(file.c_str(), "w"));
  PEM_write_bio_PrivateKey(out.get(), key.get(), nullptr, nullptr, 0, nullptr, nullptr);
}

TEST(ClientTls, AFailedRenewalKeepsThePairInUseOnBothPortsAndIsReported) {
  DaemonNetwork network(kOneNode);
  const std::filesystem::path folder = network.node_folder("BW");
  make_certificate(folder / "old.pem", folder / "tls.key", 1);
  make_certificate(folder / "new.pem", folder / "new.key", 365);
  write(folder / "tls.pem", read(folder / "old.pem"));
  const auto configuration = network.configuration("BW");
  const std::string plain = read(configuration);
  const auto use_files = [&](const std::string& name) {
    write(configuration, plain + "\n[tls]\ncertificate_file = \"" + name + ".pem\"\nkey_file = \"" + name + ".key\"\n");
  };
  use_files("tls");
  network.start_all();
  cli::NodeAddress address = network.address("BW");
  address.tls = folder / "old.pem";
  const auto get = [&](const std::string& path) {
    return cli::HttpGet(address.http, kHttpMs, nullptr, address.tls).get(path).value_or("");
  };
  const auto expiry_metric = [&] {
    const std::string metrics = get("/metrics");
    const std::size_t start = metrics.find("\nkimberlite_certificate_end_seconds ") + 1;
    return metrics.substr(start, metrics.find('\n', start) - start);
  };
  const auto run = [&](const char* command) { return DaemonNetwork::run_daemon({command, "--config", configuration}); };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return get("/readyz").starts_with("ready"); }));
  const std::string old_expiry = expiry_metric();

  write(folder / "tls.pem", read(folder / "new.pem"));
  EXPECT_THAT(get("/readyz"), testing::AllOf(HasSubstr("keeps its previous TLS certificate"), HasSubstr("expires on")));
  EXPECT_EQ(expiry_metric(), old_expiry);
  EXPECT_TRUE(cli::NodeClient(address, kWaitTimeoutMs).status());
  EXPECT_THAT(run("doctor").output, testing::ContainsRegex("MEND +certificate .*cannot load the TLS private key"));
  EXPECT_EQ(run("check").exit_code, 2);
  write_key_of_another_algorithm(folder / "tls.key");
  EXPECT_THAT(run("check").output, HasSubstr("it belongs to another certificate"));

  use_files("new");
  EXPECT_THAT(run("doctor").output, HasSubstr("the node serves another TLS certificate"));
  use_files("tls");
  write(folder / "tls.key", read(folder / "new.key"));
  address.tls = folder / "new.pem";
  EXPECT_TRUE(cli::NodeClient(address, kWaitTimeoutMs).status());
  EXPECT_THAT(get("/readyz"), testing::AllOf(HasSubstr("ready"), testing::Not(HasSubstr("TLS"))));
  EXPECT_NE(expiry_metric(), old_expiry);
}

TEST(ClientTls, ServesAndReloadsTheOperatorsCertificate) {
  DaemonNetwork network(kOneNode);
  const std::filesystem::path folder = network.node_folder("BW");
  make_certificate(folder / "tls.pem", folder / "tls.key", 1);
  make_certificate(folder / "other.pem", folder / "other.key", 365);
  const auto configuration = network.configuration("BW");
  write(configuration, read(configuration) + "\n[tls]\ncertificate_file = \"tls.pem\"\nkey_file = \"tls.key\"\n");
  network.start_all();

  cli::NodeAddress address = network.address("BW");
  address.tls = folder / "tls.pem";
  const auto responds = [&](const std::filesystem::path& trusted) {
    return cli::HttpGet(address.http, kHttpMs, nullptr, trusted).get("/livez").has_value();
  };
  ASSERT_TRUE(wait_until(kWaitTimeoutMs, [&] { return responds(address.tls); }));
  EXPECT_THAT(test::error_of(cli::HttpGet(address.http, kHttpMs).get("/livez")).message.text(), HasSubstr("--tls"));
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
  write(network.folder() / "client.toml",
        cli::format_client_config({.default_node = address.name, .nodes = {address}, .submit = {}, .chain_id = {}}));
  run_cli_checked(network, {"audit", "--http", address.http}, 0);
  run_cli_checked(network, {"audit", "--tiles", "https://" + address.http}, 0);
  for (const std::string& trusted : std::vector<std::string>{"", folder / "other.pem", folder / "tls.key"}) {
    cli::NodeAddress mistaken = address;
    mistaken.tls = trusted;
    EXPECT_THAT(test::error_of(cli::NodeClient(mistaken, kWaitTimeoutMs).status()).message.text(), HasSubstr("--tls"))
        << trusted;
  }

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

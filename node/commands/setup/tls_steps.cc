#include "node/commands/setup/tls_steps.h"

#include <absl/cleanup/cleanup.h>
#include <absl/strings/str_cat.h>
#include <openssl/ssl.h>
#include <openssl/x509_vfy.h>
#include <openssl/x509v3.h>

#include <cstddef>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "node/api/server_certificate.h"
#include "node/commands/setup/setting_edit.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"
#include "proto/base/host_port.h"
#include "proto/base/http_url.h"
#include "proto/crypto/tls_trust.h"

namespace kimberlite::setup {
namespace {

namespace fs = std::filesystem;

constexpr const char* kCertificateName = "tls.pem";
constexpr const char* kTlsKeyName = "tls.key";
constexpr const char* kAuthorityName = "tls-ca.pem";

X509* leaf_of(const api::TlsPair& pair) {
  return SSL_CTX_get0_certificate(pair.context->native_handle());
}

/// Returns an empty string if the certificate has only wildcards or addresses.
std::string first_host_name(const api::TlsPair& pair) {
  auto* names = static_cast<GENERAL_NAMES*>(X509_get_ext_d2i(leaf_of(pair), NID_subject_alt_name, nullptr, nullptr));
  const absl::Cleanup free_names = [names] { GENERAL_NAMES_free(names); };
  for (int index = 0; index < sk_GENERAL_NAME_num(names); ++index) {
    int type = 0;
    const auto* name =
        static_cast<const ASN1_STRING*>(GENERAL_NAME_get0_value(sk_GENERAL_NAME_value(names, index), &type));
    if (type != GEN_DNS) continue;
    std::string host(ASN1_STRING_get0_data(name), ASN1_STRING_get0_data(name) + ASN1_STRING_length(name));
    if (!host.contains('*') && parse_http_authority(host)) return host;
  }
  return {};
}

/// Like a browser, ignores the subject's common name.
bool covers_host(const api::TlsPair& pair, const std::string& host) {
  return X509_check_host(leaf_of(pair), host.data(), host.size(), X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr) == 1 ||
         X509_check_ip_asc(leaf_of(pair), host.c_str(), 0) == 1;
}

/// A later certificate can expire sooner, for example if it replaces one whose key has leaked.
bool is_renewal(const api::TlsPair& pair, const api::TlsPair& earlier) {
  const int order = ASN1_TIME_compare(X509_get0_notBefore(leaf_of(pair)), X509_get0_notBefore(leaf_of(earlier)));
  return order > 0 || (order == 0 && pair.expiry >= earlier.expiry);
}

bool is_trusted_by(const api::TlsPair& pair, const TlsTrust& trust, bool needs_root = false) {
  const std::unique_ptr<X509_STORE, decltype(&X509_STORE_free)> store(X509_STORE_new(), X509_STORE_free);
  const std::unique_ptr<X509_STORE_CTX, decltype(&X509_STORE_CTX_free)> check(X509_STORE_CTX_new(),
                                                                              X509_STORE_CTX_free);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_ctrl(pair.context->native_handle(), SSL_CTRL_GET_CHAIN_CERTS, 0, static_cast<void*>(&chain));
  if (!trust.file.empty() && X509_STORE_load_file(store.get(), trust.file.c_str()) != 1) return false;
  if (!trust.folders.empty()) X509_STORE_load_path(store.get(), trust.folders.c_str());
  if (!needs_root) X509_STORE_set_flags(store.get(), X509_V_FLAG_PARTIAL_CHAIN);
  return X509_STORE_CTX_init(check.get(), store.get(), leaf_of(pair), chain) == 1 && X509_verify_cert(check.get()) == 1;
}

/// Returns the value for `tls` in client.toml, or an empty string if no client could verify the certificate.
std::string trust_setting(const api::TlsPair& pair, const fs::path& home) {
  if (is_trusted_by(pair, tls_trust_of(kSystemTrust))) return std::string(kSystemTrust);
  if (is_trusted_by(pair, tls_trust_of((home / kAuthorityName).string()))) return kAuthorityName;
  // Every chain verifies itself, but a client that trusts only the node's certificate fails after its renewal.
  return is_trusted_by(pair, tls_trust_of((home / kCertificateName).string()), true) ? kCertificateName : "";
}

/// REQUIRES: the address comes from a parsed configuration.
HostPort listener(const std::string& address) {
  return parse_host_port(address, "listen").value();
}

bool is_behind_proxy(const runtime::Configuration& configuration) {
  const auto site = parse_http_url(configuration.public_address);
  if (!site) return false;
  const std::string port = site->server.port.empty() ? "443" : site->server.port;
  return site->scheme != "https" || port != std::to_string(listener(configuration.listen_http).port);
}

std::string host_for_clients(const api::TlsPair& pair, const runtime::Configuration& configuration) {
  const auto site = parse_http_url(configuration.public_address);
  return site && !is_behind_proxy(configuration) ? site->server.host : first_host_name(pair);
}

Result<void> check_certificate(const api::TlsPair& pair, const fs::path& file,
                               const runtime::Configuration& configuration) {
  if (pair.expiry < runtime::wall_now_ms())
    return fail(Reason::BAD_CONFIGURATION, file.string(), "the certificate expired at " + format_time(pair.expiry),
                "Put a valid one in the home folder.");
  const std::string host = host_for_clients(pair, configuration);
  if (is_behind_proxy(configuration) || (!host.empty() && covers_host(pair, host))) return {};
  return fail(Reason::BAD_CONFIGURATION, file.string(),
              absl::StrCat("the certificate's alternative names ",
                           host.empty() ? "have no single host name" : "do not include " + host),
              absl::StrCat("Name a host that they cover with --public-address https://HOST:",
                           listener(configuration.listen_http).port, ", or use another certificate."));
}

/// Replaces the advice in an error of load_tls_pair(), which is about the node's settings.
Error with_home_advice(Error error) {
  error.message =
      Explanation(error.message.cause(),
                  "The home folder needs the certificate chain in tls.pem, and its key without a passphrase in "
                  "tls.key, both in PEM format.");
  return error;
}

Result<void> turn_on_tls(const Request& request, const std::string& host, Plan& plan) {
  // The two files are valid only as a pair, so the first setting cannot be checked alone.
  TRY_ASSIGN(plan.text, with_setting(plan.text, "tls.key_file", kTlsKeyName));
  TRY(plan.set(request, "tls.certificate_file", kCertificateName));
  const HostPort http = listener(plan.configuration.listen_http);
  for (const auto& [key, address] :
       {std::pair("listen.grpc", listener(plan.configuration.listen_grpc)), std::pair("listen.http", http)})
    if (address.host == "127.0.0.1") TRY(plan.set(request, key, HostPort{"0.0.0.0", address.port}.to_string()));
  if (!plan.configuration.public_address.empty()) return {};
  return plan.set(request, "listen.public_address", "https://" + HostPort{host, http.port}.to_string());
}

Result<void> plan_tls_file(const fs::path& from, const fs::path& to, Plan& plan) {
  if (have_same_content(from, to)) return {};
  if (is_taken(to)) {
    TRY_ASSIGN(const auto aside, name_by_content(to.string() + ".replaced", to));
    plan.steps.push_back({"keep the previous " + to.string() + " as " + aside.filename().string(),
                          [to, aside] { return move_file(to, aside, IfExists::kReplace); }});
  }
  plan.copy_secret(from, to);
  return {};
}

/// Returns the pair that the node will use. `installed` is the one that it has.
Result<std::optional<api::TlsPair>> plan_given_pair(const Request& request,
                                                    const std::optional<api::TlsPair>& installed, Plan& plan) {
  const api::CertificateFiles files{request.home / kCertificateName, request.home / kTlsKeyName};
  if (!is_taken(files.certificate) && !is_taken(files.key)) return installed;
  const runtime::Configuration& node = plan.configuration;
  const auto pass_over = [&](const std::string& why) {
    plan.notes.push_back("The node does not use " + files.certificate.string() + ", because " + why + ".");
    return installed;
  };
  const bool has_tls = !node.tls_certificate_file.empty();
  if (!has_tls && is_behind_proxy(node))
    return pass_over("its public address is that of a proxy. For TLS on the node, add --public-address https://HOST:" +
                     std::to_string(listener(node.listen_http).port));
  if (installed && have_same_content(files.certificate, node.tls_certificate_file)) return installed;
  if (installed && node.tls_key_file.parent_path() != request.file.parent_path())
    return pass_over("its configuration names " + node.tls_certificate_file.string());
  const auto loaded = api::load_tls_pair(files);
  if (!loaded) return std::unexpected(with_home_advice(loaded.error()));
  const api::TlsPair& given = *loaded;
  // The home folder may still have a certificate that was renewed in another way.
  if (installed && check_certificate(*installed, {}, node) && !is_renewal(given, *installed))
    return pass_over("its own certificate is newer. To replace that anyway, delete " +
                     node.tls_certificate_file.string() + " first");
  TRY(check_certificate(given, files.certificate, node));
  if (!has_tls) TRY(turn_on_tls(request, host_for_clients(given, node), plan));
  TRY(plan_tls_file(files.key, node.tls_key_file, plan));
  TRY(plan_tls_file(files.certificate, node.tls_certificate_file, plan));
  return given;
}

void plan_client_settings(const Request& request, const api::TlsPair& pair, bool has_new_address, Plan& plan) {
  const fs::path file = request.home / "client.toml";
  const std::string host = host_for_clients(pair, plan.configuration);
  if (host.empty() || (is_taken(file) && !has_new_address)) return;
  const std::string trust = trust_setting(pair, request.home);
  if (trust.empty()) {
    plan.notes.push_back(
        "WARNING: `kimberlite` cannot verify the node's certificate. Add any intermediate certificates to tls.pem, or "
        "put your authority's certificate in " +
        (request.home / kAuthorityName).string() + ". Then run this command again.");
    return;
  }
  const auto address = [&host](const std::string& listen) { return HostPort{host, listener(listen).port}.to_string(); };
  const std::string entry =
      absl::StrCat("[nodes.", request.participant, "]\ngrpc = \"", address(plan.configuration.listen_grpc),
                   "\"\nhttp = \"", address(plan.configuration.listen_http), "\"\ntls = \"", trust, "\"");
  if (!is_taken(file))
    plan.write_public(
        file,
        "default_node = \"" + request.participant + "\"\n\n" + entry +
            "\n\n# Add other governments' nodes in the same form, so that you can work while this one is down.\n");
  else if (!read_text_file(file).value_or("").contains(entry))
    plan.notes.push_back(file.string() + " was not changed. To reach this node, it needs these lines:\n" + entry);
}

}  // namespace

Result<void> plan_tls(const Request& request, Plan& plan) {
  const runtime::Configuration& node = plan.configuration;
  const std::string text_before = plan.text;
  const bool is_renamed = !request.public_address.empty() && request.public_address != node.public_address;
  if (is_renamed) TRY(plan.set(request, "listen.public_address", request.public_address));
  const auto installed = api::load_tls_pair({node.tls_certificate_file, node.tls_key_file});
  TRY_ASSIGN(const auto pair, plan_given_pair(request, installed ? std::optional(*installed) : std::nullopt, plan));
  if (pair) {
    if (is_renamed) TRY(check_certificate(*pair, node.tls_certificate_file, node));
    plan_client_settings(request, *pair, plan.text != text_before, plan);
  } else if (!node.tls_certificate_file.empty()) {
    if (!plan.awaits_restore) return std::unexpected(with_home_advice(installed.error()));
  } else if (!is_behind_proxy(node)) {
    plan.notes.emplace_back(
        "The client ports have no TLS. To open them to your offices, put tls.pem and tls.key in the home folder, and "
        "run this command again.");
  }
  return {};
}

}  // namespace kimberlite::setup

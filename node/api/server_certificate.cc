#include "node/api/server_certificate.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <array>
#include <boost/asio/buffer.hpp>
#include <ctime>

#include "node/runtime/platform/log.h"
#include "proto/base/civil_time.h"
#include "proto/base/files.h"

namespace kimberlite::api {
namespace {

constexpr std::size_t kPemBytesMax = 1024UL * 1024;

std::unexpected<Error> unusable_certificate(const CertificateFiles& files, const std::string& why) {
  return fail(Reason::BAD_CONFIGURATION, files.certificate.string(), "cannot load the TLS certificate: " + why,
              "Set tls.certificate_file to a readable PEM file.");
}

std::unexpected<Error> unusable_key(const CertificateFiles& files, const std::string& why) {
  return fail(Reason::BAD_CONFIGURATION, files.key.string(), "cannot load the TLS private key: " + why,
              "Set tls.key_file to a readable PEM file that matches the certificate.");
}

/// Returns a pair that has only its two texts.
Result<TlsPair> read_pem_files(const CertificateFiles& files) {
  constexpr const char* kUnreadable = "the file is missing or unreadable";
  TlsPair pair;
  auto certificate = read_file(files.certificate, kPemBytesMax);
  if (!certificate) return unusable_certificate(files, kUnreadable);
  pair.certificate_pem = *std::move(certificate);
  auto key = read_file(files.key, kPemBytesMax);
  if (!key) return unusable_key(files, kUnreadable);
  pair.key_pem = *std::move(key);
  return pair;
}

/// Checks the texts of `pair`, and fills in its other fields.
Result<TlsPair> parse_pem_texts(const CertificateFiles& files, TlsPair pair) {
  using Context = boost::asio::ssl::context;
  pair.context = std::make_shared<Context>(Context::tls_server);
  boost::system::error_code error;
  pair.context->set_options(Context::default_workarounds | Context::no_tlsv1 | Context::no_tlsv1_1, error);
  // Without this callback, OpenSSL would wait for the passphrase of an encrypted key on the terminal.
  pair.context->set_password_callback([](std::size_t, Context::password_purpose) { return std::string(); }, error);
  pair.context->use_certificate_chain(boost::asio::buffer(pair.certificate_pem), error);
  if (error) return unusable_certificate(files, error.message());
  const X509* certificate = SSL_CTX_get0_certificate(pair.context->native_handle());
  std::tm end{};
  if (certificate == nullptr || ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end) != 1)
    return unusable_certificate(files, "it has no valid expiry date");
  pair.expiry = TimeMs{static_cast<std::int64_t>(timegm(&end)) * 1'000};
  pair.fingerprint = fingerprint_of(certificate);
  pair.context->use_private_key(boost::asio::buffer(pair.key_pem), Context::pem, error);
  if (error) return unusable_key(files, error.message());
  // So far, OpenSSL has compared the key with the certificate only if they use the same algorithm.
  const bool matches = SSL_CTX_check_private_key(pair.context->native_handle()) == 1;
  ERR_clear_error();
  if (!matches) return unusable_key(files, "it belongs to another certificate");
  return pair;
}

}  // namespace

Result<TlsPair> load_tls_pair(const CertificateFiles& files) {
  TRY_ASSIGN(auto texts, read_pem_files(files));
  return parse_pem_texts(files, std::move(texts));
}

std::string fingerprint_of(const X509* certificate) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  if (certificate == nullptr || X509_digest(certificate, EVP_sha256(), digest.data(), &size) != 1) return {};
  return {digest.begin(), digest.begin() + size};
}

std::string expiry_warning(TimeMs expiry, TimeMs now) {
  if (now.value + kCertificateWarningDays * kDayMs < expiry.value) return {};
  return (expiry < now ? "the node's TLS certificate expired on " : "the node's TLS certificate expires on ") +
         format_date(day_of(expiry)) + ". Renew the certificate in tls.certificate_file.";
}

Result<std::shared_ptr<ServerCertificate>> ServerCertificate::load(const CertificateFiles& files) {
  TRY_ASSIGN(auto pair, load_tls_pair(files));
  return std::shared_ptr<ServerCertificate>(new ServerCertificate(files, std::move(pair)));
}

// It compares the contents, because a copy can preserve the times of the files.
Result<void> ServerCertificate::replace_pair_if_changed() {
  TRY_ASSIGN(auto texts, read_pem_files(files_));
  const auto previous = in_use();
  if (texts.certificate_pem == previous->certificate_pem && texts.key_pem == previous->key_pem) return {};
  TRY_ASSIGN(auto pair, parse_pem_texts(files_, std::move(texts)));
  runtime::log_event(runtime::Level::kInfo, "certificate_renewed", {{"file", files_.certificate.string()}});
  const std::lock_guard lock(mutex_);
  pair_ = std::make_shared<const TlsPair>(std::move(pair));
  return {};
}

Result<void> ServerCertificate::renew() {
  const std::lock_guard renewal(renewal_mutex_);
  Result<void> renewed = replace_pair_if_changed();
  const std::string problem = renewed ? "" : renewed.error().message.text();
  const std::lock_guard lock(mutex_);
  if (std::exchange(problem_, problem) != problem && !renewed)
    runtime::log_event(runtime::Level::kWarn, "certificate_refused", {{"why", renewed.error().to_string()}});
  return renewed;
}

std::shared_ptr<const TlsPair> ServerCertificate::for_new_connection() {
  (void)renew();  // A failure is logged, and becomes a warning.
  return in_use();
}

std::shared_ptr<const TlsPair> ServerCertificate::in_use() const {
  const std::lock_guard lock(mutex_);
  return pair_;
}

std::vector<std::string> ServerCertificate::warnings(TimeMs now) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> all;
  if (std::string why = expiry_warning(pair_->expiry, now); !why.empty()) all.push_back(std::move(why));
  if (!problem_.empty())
    all.push_back("the node keeps its previous TLS certificate, and would not start again, because it " + problem_);
  return all;
}

}  // namespace kimberlite::api

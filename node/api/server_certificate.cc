#include "node/api/server_certificate.h"

#include <algorithm>
#include <utility>

#include "node/runtime/platform/log.h"

namespace kimberlite::api {

namespace ssl = boost::asio::ssl;
using boost::system::error_code;

std::filesystem::file_time_type ServerCertificate::last_modified() const {
  std::error_code gone;
  return std::max(std::filesystem::last_write_time(files_.certificate, gone),
                  std::filesystem::last_write_time(files_.key, gone));
}

Result<std::shared_ptr<ssl::context>> ServerCertificate::read() const {
  auto context = std::make_shared<ssl::context>(ssl::context::tls_server);
  error_code error;
  context->set_options(ssl::context::default_workarounds | ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1, error);
  context->use_certificate_chain_file(files_.certificate, error);
  if (error)
    return fail(
        Reason::BAD_CONFIGURATION, files_.certificate,
        "cannot load the TLS certificate: " + error.message() + ". Set tls.certificate_file to a readable PEM file.");
  context->use_private_key_file(files_.key, ssl::context::pem, error);
  if (error)
    return fail(Reason::BAD_CONFIGURATION, files_.key,
                "cannot load the TLS private key: " + error.message() +
                    ". Set tls.key_file to a readable PEM file that matches the certificate.");
  return context;
}

Result<std::shared_ptr<ServerCertificate>> ServerCertificate::load(const CertificateFiles& files) {
  std::shared_ptr<ServerCertificate> certificate(new ServerCertificate(files));
  TRY(certificate->reload());
  return certificate;
}

Result<void> ServerCertificate::reload() {
  const std::lock_guard lock(mutex_);
  const auto written = last_modified();
  TRY_ASSIGN(auto context, read());
  read_at_ = written;
  context_ = std::move(context);
  return {};
}

std::shared_ptr<ssl::context> ServerCertificate::current() {
  const std::lock_guard lock(mutex_);
  const auto written = last_modified();
  if (written == read_at_) return context_;
  if (auto context = read()) {
    read_at_ = written;
    context_ = *std::move(context);
    runtime::log_event(runtime::Level::kInfo, "certificate_renewed", {{"file", files_.certificate}});
  } else if (std::exchange(refused_at_, written) != written) {
    runtime::log_event(runtime::Level::kWarn, "certificate_refused", {{"why", context.error().to_string()}});
  }
  return context_;
}

}  // namespace kimberlite::api

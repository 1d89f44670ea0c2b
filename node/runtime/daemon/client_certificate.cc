#include "node/runtime/daemon/client_certificate.h"

#include <openssl/pem.h>
#include <openssl/x509.h>

#include <cstdio>
#include <ctime>
#include <memory>

#include "proto/base/civil_time.h"

namespace kimberlite::runtime {

Result<TimeMs> read_certificate_expiry(const std::filesystem::path& file) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> opened(std::fopen(file.c_str(), "r"), std::fclose);
  if (!opened)
    return fail(Reason::BAD_CONFIGURATION, file.string(),
                "cannot read the TLS certificate. Check tls.certificate_file and the file's permissions.");
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(PEM_read_X509(opened.get(), nullptr, nullptr, nullptr),
                                                                X509_free);
  std::tm end{};
  if (!certificate || ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &end) != 1)
    return fail(Reason::BAD_CONFIGURATION, file.string(),
                "the file contains no certificate in PEM format. Check tls.certificate_file.");
  return TimeMs{static_cast<std::int64_t>(timegm(&end)) * 1'000};
}

std::string certificate_warning(TimeMs end, TimeMs now) {
  if (now.value + kCertificateWarningDays * kDayMs < end.value) return {};
  return (end < now ? "the node's TLS certificate expired on " : "the node's TLS certificate expires on ") +
         format_date(day_of(end)) + ". Renew the certificate in tls.certificate_file.";
}

}  // namespace kimberlite::runtime

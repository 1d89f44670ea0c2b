#include "proto/crypto/tls_trust.h"

#include <absl/strings/str_split.h>

#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "proto/base/files.h"

namespace kimberlite {

std::string TlsTrust::pem() const {
  std::string text = read_file(file).value_or("");
  for (const auto folder : absl::StrSplit(folders, ':', absl::SkipEmpty())) {
    std::error_code error;
    for (std::filesystem::directory_iterator entry(std::string(folder), error), end; !error && entry != end;
         entry.increment(error)) {
      const std::string suffix = entry->path().extension();
      if (suffix.size() > 1 && suffix.find_first_not_of(".0123456789") == std::string::npos)
        text.append("\n").append(read_file(entry->path()).value_or(""));
    }
  }
  return text;
}

TlsTrust tls_trust_of(std::string_view setting) {
  if (setting != kSystemTrust) return {std::string(setting), ""};
  const auto variable_or = [](const char* name, const char* fallback) {
    const char* value = std::getenv(name);
    return value != nullptr && *value != '\0' ? value : fallback;
  };
  constexpr const char* kBundle = "/etc/ssl/certs/ca-certificates.crt";
  std::string file = variable_or("SSL_CERT_FILE", kBundle);
  if (std::error_code ignored; !std::filesystem::exists(file, ignored)) file.clear();
  // The system's folder repeats its bundle, and with a folder libcurl parses the bundle again for each connection.
  return {file, variable_or("SSL_CERT_DIR", file == kBundle ? "" : "/etc/ssl/certs")};
}

}  // namespace kimberlite

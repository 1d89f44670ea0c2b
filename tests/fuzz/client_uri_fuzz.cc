// Fuzzes the URIs that the client reads: that of a hardware token, and that of a web proxy.
#include <string>

#include "cli/home/token_uri.h"
#include "cli/http/web_proxy.h"
#include "edits.h"
#include "proto/base/assert.h"

namespace {

using namespace kimberlite;

void check_token_uri(const std::string& text) {
  const auto uri = cli::TokenUri::parse(text);
  if (!uri) return;
  const auto stored = cli::TokenUri::parse(uri->text());
  KIMBERLITE_ASSERT(!stored || !stored->pin_value(), "the stored form of a URI has no PIN");
}

void check_proxy(const std::string& text) {
  for (const char* host : {"ledger.example", "192.0.2.7"}) static_cast<void>(cli::bypasses_proxy({host, "443"}, text));
  const auto proxy = cli::parse_web_proxy(text);
  if (!proxy) return;
  KIMBERLITE_ASSERT(proxy->authorization.find_first_of("\r\n") == std::string::npos, "the login is one header line");
  KIMBERLITE_ASSERT(parse_http_authority(proxy->server.to_string()) == proxy->server, "the address can be read again");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check_token_uri(fuzz::text_of(data, size));
  check_token_uri(
      fuzz::apply_edits("pkcs11:token=Ministry;pin-value=1;id=%01?pin-value=5678&module-name=card", data, size));
  check_proxy(fuzz::text_of(data, size));
  check_proxy(fuzz::apply_edits("http://officer:p%40ss@proxy.example:3128/", data, size));
  return 0;
}

// Fuzzes the daemon's configuration parser. An accepted file must respect the documented limits, and an error must name
// a line or key. The input is used both as a whole file and as edits to a valid one.
#include "node/runtime/daemon/configuration.h"

#include "edits.h"
#include "proto/base/assert.h"
#include "proto/base/host_port.h"

namespace {

using namespace kimberlite;

constexpr const char* kValid = R"([node]
participant = "BW"
key_file = "node.key"
data_dir = "/var/lib/kimberlite"
production = false

[listen]
peer = "192.0.2.1:7400"
grpc = "[2001:db8::1]:7401"
http = "localhost:7402"

[peers]
EC = "ec.example:7400"

[access]
readers = ["local", "192.0.2.7", "10.2.0.0/16", "2001:db8::/32"]

[log]
level = "info"
format = "json"

[limits]
pool_envelopes_max = 20000
verify_threads = 2
)";

void check(const std::string& text) {
  const auto configuration = runtime::parse_configuration(text, "/etc/kimberlite");
  if (!configuration) {
    KIMBERLITE_ASSERT(configuration.error().reason == Reason::BAD_CONFIGURATION,
                      "every error has the reason BAD_CONFIGURATION");
    KIMBERLITE_ASSERT(configuration.error().message.text().find(':') != std::string::npos,
                      "an error names its location");
    return;
  }
  KIMBERLITE_ASSERT(!configuration->participant.empty(), "required settings are present");
  for (const auto& address : {configuration->listen_peer, configuration->listen_grpc, configuration->listen_http})
    KIMBERLITE_ASSERT(parse_host_port(address, {}).has_value(), "addresses are host:port");
  for (const auto& [code, address] : configuration->peers)
    KIMBERLITE_ASSERT(parse_host_port(address, {}).has_value(), "peer addresses are host:port");
  for (const auto& path : {configuration->key_file, configuration->data_dir, configuration->genesis_file})
    KIMBERLITE_ASSERT(path.is_absolute(), "all paths are absolute");
  KIMBERLITE_ASSERT(configuration->pool_envelopes_max >= 1 && configuration->submissions_max >= 1 &&
                        configuration->verify_threads >= 1,
                    "no limit is zero");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check(fuzz::text_of(data, size));
  check(fuzz::apply_edits(kValid, data, size));
  return 0;
}

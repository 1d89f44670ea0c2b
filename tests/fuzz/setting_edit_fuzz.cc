// Fuzzes the setup's editor of configurations. It must refuse a text, or else change the one setting and keep every
// other line. The input is used as a whole file, as edits to a valid one, and as the new value.
#include "node/commands/setup/setting_edit.h"

#include <absl/strings/str_split.h>

#include <algorithm>
#include <string>
#include <vector>

#include "edits.h"
#include "node/runtime/daemon/configuration.h"
#include "proto/base/assert.h"

namespace {

using namespace kimberlite;

constexpr const char* kValid = R"(# The ministry's node
[node]
participant = "BW"
key_file = 'clé.key'  # never copied
data_dir = "/var/lib/kimberlite"

[listen]
peer = "192.0.2.1:7400"
grpc = "127.0.0.1:7401"
http = """localhost:7402"""
)";

void check(const std::string& text, const std::string& value) {
  const std::vector<std::string> lines = absl::StrSplit(text, '\n');
  for (const std::string key : {"node.key_file", "listen.http", "listen.public_address", "tls.key_file"}) {
    const auto edited = setup::with_setting(text, key, value);
    if (!edited) {
      KIMBERLITE_ASSERT(edited.error().field == key, "a refusal names the setting");
      continue;
    }
    const auto is_lost = [&](const std::string& line) { return !edited->contains(line); };
    KIMBERLITE_ASSERT(std::ranges::count_if(lines, is_lost) <= 1, "at most one line changes");
    const auto before = runtime::parse_configuration(text, "/etc/kimberlite");
    const auto after = runtime::parse_configuration(*edited, "/etc/kimberlite");
    if (!before || !after) continue;
    KIMBERLITE_ASSERT(after->listen_http == (key == "listen.http" ? value : before->listen_http),
                      "the node reads the new value, and only for that setting");
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check(fuzz::text_of(data, size), "0.0.0.0:7300");
  check(fuzz::apply_edits(kValid, data, size), "0.0.0.0:7300");
  check(kValid, fuzz::text_of(data, size));
  return 0;
}

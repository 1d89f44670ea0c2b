// Fuzzes network templates. An accepted template must have a genesis document and only its own participants as
// validators. A rejected one must have an error message.
#include "cli/network/network_template.h"

#include <algorithm>

#include "edits.h"
#include "kimberlite/v1/genesis.pb.h"
#include "proto/base/assert.h"

namespace {

using namespace kimberlite;

constexpr const char* kValid = R"(network_name = "kimberlite.example/fuzz"
clock = "replay"
genesis_time = 2007-01-01T00:00:00Z
log_readers = "public"
development = true
unconnected_participants = "2026b"

[parameters]
validity_days = 60

[[measures]]
id = "M-1"
target = "CI"
kind = "embargo_origin"
imposed_by = "UNSC"

[[lots]]
lot = "OPEN-BW"
holder = "BW"
origin = "BW"
carats = "12.50"

[[lots]]
lot = "OPEN-MIXED"
holder = "BW"
origins = ["AO", "BW"]
unknown_origin = true
carats = "1.00"

[[participants]]
code = "AO"
connected = false

[[participants]]
code = "BW"
bodies = [{code = "BW-GOV", exporting = true, importing = true}]
traders = 2
validator = true
)";

void check(const std::string& text) {
  const auto made = cli::parse_network_template(text, "template.toml");
  if (!made) {
    KIMBERLITE_ASSERT(!made.error().message.empty(), "an error has a message");
    return;
  }
  KIMBERLITE_ASSERT(made->genesis != nullptr, "an accepted template yields a genesis document");
  if (made->list != nullptr) cli::add_shipped_participants(*made->genesis, *made->list);
  for (const std::string& code : made->validators) {
    KIMBERLITE_ASSERT(std::ranges::any_of(made->genesis->participants(),
                                          [&](const auto& participant) { return participant.code() == code; }),
                      "validators are participants");
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check(fuzz::text_of(data, size));
  check(fuzz::apply_edits(kValid, data, size));
  return 0;
}

// Fuzzes a backup's manifest and its list of digests. What is parsed must survive formatting, and no listed path may
// lead out of the backup.
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>

#include "edits.h"
#include "node/runtime/backup/manifest.h"
#include "proto/base/assert.h"

namespace {

using namespace kimberlite;
using namespace kimberlite::runtime::backup;

constexpr const char* kSampleManifest =
    R"({"format":2,"participant":"BW","made":"2027-03-01T02:30:00Z","files":9,"omitted":["notes"],"quick":true,)"
    R"("recipients":["age1"],"log_entries":4,"records":{"office.sqlite":{"companies":2}},"series":"0a","number":3})";

void check_manifest(const std::string& text) {
  const auto manifest = parse_manifest(text, kManifestFile);
  if (!manifest) return;
  const std::string formatted = format_manifest(*manifest);
  const auto again = parse_manifest(formatted, kManifestFile);
  KIMBERLITE_ASSERT(again && format_manifest(*again) == formatted, "a manifest survives formatting");
}

void check_digests(const std::string& text) {
  const Digests digests = parse_digests(text);
  KIMBERLITE_ASSERT(parse_digests(format_digests(digests)) == digests, "a list survives formatting");
  for (const auto& [file, digest] : digests)
    KIMBERLITE_ASSERT(("/backup" / file).lexically_normal().native().starts_with("/backup/"),
                      "a listed file is inside the backup");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  check_manifest(fuzz::text_of(data, size));
  check_manifest(fuzz::apply_edits(kSampleManifest, data, size));
  check_digests(sha256("").hex() + "  " + fuzz::text_of(data, size));
  check_digests(fuzz::apply_edits(format_digests({{"log/tile/0/000.p/7", sha256("")}}), data, size));
  return 0;
}

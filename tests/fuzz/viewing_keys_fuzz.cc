// Fuzzes the files in a folder of viewing keys. A key file must be rejected or survive a round trip. An export that
// verifies must show only the value that is on the ledger.
#include <array>
#include <string>

#include "cli/audit/value_export.h"
#include "edits.h"
#include "proto/base/assert.h"
#include "proto/confidential/keyring.h"
#include "proto/messages/strict.h"
#include "sample_proof.h"

namespace {

using namespace kimberlite;

constexpr std::array<std::int64_t, 1> kCents{2'052'427};

void check_key_file(const std::string& text) {
  const auto key = ViewingKey::parse(text);
  if (!key) return;
  const auto again = ViewingKey::parse(key->file_text().view());
  KIMBERLITE_ASSERT(again && again->public_key() == key->public_key(), "a viewing key survives a round trip");
  KIMBERLITE_ASSERT(is_viewing_public_key(key->public_key()), "values can be encrypted to every secret key");
}

/// Returns true if the export verifies.
bool check_export(const std::string& bytes) {
  const auto content = parse_value_export(bytes, "a.values");
  const auto certificates =
      content ? cli::verify_value_export(*content, test::sample_network()) : std::unexpected(content.error());
  if (!certificates) {
    KIMBERLITE_ASSERT(!certificates.error().message.empty(), "an error has a message");
    return false;
  }
  KIMBERLITE_ASSERT(certificates->size() == 1 && certificates->front().values.size() == 1,
                    "the ledger has one certificate with one value");
  const auto& opened = certificates->front().values.front().opened;
  KIMBERLITE_ASSERT(opened && opened->cents == kCents.front(), "the exported value is the one on the ledger");
  return true;
}

std::string sample_export() {
  const std::string seed(kValueSeedBytes, '\x01');
  v1::CertificateRecord record;
  record.set_number("BW-0002601");
  *record.mutable_declared_value() =
      encrypt_value(test::sample_network().chain_id.view(), record.number(), kCents, seed, {});
  v1::ValueExport content;
  content.set_format(kValueExportFormat);
  content.add_seeds()->set_commitment(record.declared_value().commitment());
  content.mutable_seeds(0)->set_seed(seed);
  const std::string key = "certificate/" + record.number();
  content.add_proofs(serialize_canonical(test::make_proof_in({{key, serialize_canonical(record)}}, key)));
  std::string bytes = serialize_canonical(content);
  KIMBERLITE_ASSERT(check_export(bytes), "the sample export verifies");
  return bytes;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::string key_file(ViewingKey::from_secret(std::string(kViewingKeyBytes, 'k'))->file_text().view());
  static const std::string exported = sample_export();
  check_key_file(fuzz::text_of(data, size));
  check_key_file("\xFF\xFE" + fuzz::text_of(data, size));
  check_key_file(fuzz::apply_edits(key_file, data, size));
  check_export(fuzz::text_of(data, size));
  check_export(fuzz::apply_edits(exported, data, size));
  return 0;
}

// Tests key files, the folder of viewing keys, and the genesis document's checks of viewing keys.
#include "proto/confidential/keyring.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <fstream>
#include <string>

#include "proto/genesis/genesis_check.h"
#include "tests/world/confidential.h"
#include "tests/world/genesis.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite {
namespace {

using namespace kimberlite::test;

v1::ConfidentialValue value_for(const std::string& participant, const std::string& seed = new_value_seed()) {
  return encrypt_value(world_chain_id().view(), kNumber, std::array<std::int64_t, 1>{42}, seed,
                       {.importer = {viewing_key_of(participant).public_key(), 1}});
}

TEST(ViewingKeyFile, HasExactlyOneWholeKey) {
  const ViewingKey key = ViewingKey::generate();
  const std::string text(key.file_text().view());
  std::string mailed = "\xef\xbb\xbf\r\n";
  for (const char c : text) mailed += c == '\n' ? " \r\n  " : std::string(1, c);
  for (const std::string& readable : {text, mailed})
    EXPECT_EQ(ViewingKey::parse(readable).value().public_key(), key.public_key());
  for (const std::string& damaged : {std::string(), text + text, text.substr(0, text.size() - 5), text + "more\n"})
    EXPECT_FALSE(ViewingKey::parse(damaged)) << damaged;
}

TEST(KeyringFolder, KeepsTheUsableFilesAndNamesTheFirstOtherOne) {
  const TemporaryFolder folder;
  const std::string seed = new_value_seed();
  const v1::ConfidentialValue exported = value_for("IN", seed);
  v1::ValueExport file;
  file.set_format(1);
  for (const std::string& candidate : {new_value_seed(), seed}) {
    v1::ValueSeed& entry = *file.add_seeds();
    entry.set_commitment(exported.commitment());
    entry.set_seed(candidate);
  }
  std::ofstream(folder.path() / "a.key") << "not a key\n";
  std::ofstream(folder.path() / "b.key") << viewing_key_of("BW").file_text().view();
  std::ofstream(folder.path() / "c.values") << file.SerializeAsString();
  std::ofstream(folder.path() / "notes.txt") << viewing_key_of("AE").file_text().view();

  Keyring keyring(world_chain_id());
  EXPECT_TRUE(keyring.add_folder(folder.path() / "missing"));
  const Digest without_secrets = keyring.fingerprint();
  EXPECT_EQ(keyring.add_folder(folder.path()).error().field, (folder.path() / "a.key").string());
  EXPECT_NE(keyring.fingerprint(), without_secrets);
  EXPECT_EQ(keyring.open(value_for("BW")).value().cents, 42);
  EXPECT_EQ(keyring.open(exported).value().cents, 42);
  EXPECT_FALSE(keyring.open(value_for("IN")));
  EXPECT_FALSE(keyring.open(value_for("AE")));
}

TEST(ConfidentialGenesis, NeedsVersion4AndUsableDistinctKeys) {
  const auto faults = [](const auto& change) {
    v1::Genesis genesis = *document_of(small_genesis()).genesis;
    make_confidential(genesis);
    change(genesis);
    std::vector<std::string> paths;
    for (const auto& fault : internal::check_genesis(genesis)) paths.push_back(fault.path);
    return paths;
  };
  using testing::ElementsAre;
  EXPECT_THAT(faults([](v1::Genesis&) {}), ElementsAre());
  EXPECT_THAT(faults([](v1::Genesis& genesis) { genesis.set_rules(3); }),
              ElementsAre("parameters.confidential_values"));
  EXPECT_THAT(faults([](v1::Genesis& genesis) { genesis.mutable_parameters()->set_confidential_values(false); }),
              testing::Contains("participants[0].viewing_key"));
  for (const std::string& key : {std::string(32, '\0'), std::string(31, 'k'), viewing_key_of("BW").public_key()})
    EXPECT_THAT(faults([&](v1::Genesis& genesis) { genesis.mutable_participants(1)->set_viewing_key(key); }),
                ElementsAre("participants[1].viewing_key"));
}

}  // namespace
}  // namespace kimberlite

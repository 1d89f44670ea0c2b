// Tests passing a file name for a digest field, for every such field of every event command.
#include "cli/home/file_values.h"

#include <gtest/gtest.h>

#include "cli/event/event_verbs.h"
#include "cli/home/files.h"
#include "cli/home/stored_key.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/crypto/digest.h"
#include "tests/world/keys.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::cli {
namespace {

// Hashing a recovery key's file instead of its public key would register a digest that no key can match.
TEST(FileValues, KeyDigestHashesPublicKeyNotFile) {
  const test::TemporaryFolder folder;
  const std::string file = (folder.path() / "next.key").string();
  const SecretKey& key = test::key_named("next");
  ASSERT_TRUE(save_new_key(file, key));
  const std::string of_file = sha256(*read_file(file)).hex();
  const std::string of_key = sha256(key.public_key().view()).hex();
  std::size_t keys = 0;
  std::size_t documents = 0;
  const auto look_at = [&](const google::protobuf::FieldDescriptor& field) {
    const v1::FieldOption& option = field_option(field);
    if (option.form() != v1::FieldOption::DIGEST || field.is_repeated()) return;
    // Only recovery keys are registered by digest.
    const bool is_key = option.help().find("recovery") != std::string::npos;
    ++(is_key ? keys : documents);
    EXPECT_EQ(resolve_file_value(field, file), is_key ? of_key : of_file) << field.full_name();
  };
  for (const EventVerb& verb : event_verbs()) {
    look_at(*verb.first);
    for (const EventOption& option : verb.options) look_at(*option.field);
  }
  EXPECT_EQ(keys, 3U) << "key.seal, key.replace, participant.admit";
  EXPECT_GT(documents, 10U);
}

}  // namespace
}  // namespace kimberlite::cli

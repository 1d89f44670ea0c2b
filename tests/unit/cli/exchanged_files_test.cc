// Tests the files that people exchange: copies that e-mail or Windows has changed, and the checks of offers.
#include <absl/strings/str_cat.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <sstream>

#include "cli/home/files.h"
#include "cli/home/home.h"
#include "cli/home/passphrase.h"
#include "cli/home/stored_key.h"
#include "cli/home/viewing_keys.h"
#include "cli/network/founding.h"
#include "cli/network/genesis_review.h"
#include "cli/run.h"
#include "kimberlite/v1/all.pb.h"
#include "proto/genesis/offer_check.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"
#include "proto/rules_features.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/changed_files.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;

class ExchangedFiles : public ::testing::Test {
 protected:
  ~ExchangedFiles() override { set_passphrase_source(""); }

  [[nodiscard]] std::string path(const std::string& name) const { return (folder_.path() / name).string(); }
  std::string save(const std::string& name, std::string_view bytes) {
    std::filesystem::remove(path(name));
    EXPECT_TRUE(write_new_file(path(name), bytes, kSecretMode));
    return path(name);
  }
  /// Runs a command. Returns "" if it succeeds, and otherwise its error output.
  std::string failure_of(std::vector<std::string> arguments) {
    arguments.insert(arguments.begin(), {"--home", folder_.path().string()});
    std::ostringstream out;
    std::ostringstream err;
    return run(arguments, out, err) == ExitCode::kOk ? "" : "failed: " + err.str();
  }
  std::string offer(const std::string& code, std::vector<std::string> options, const std::string& name = "Land") {
    std::filesystem::remove(path(code + ".offer"));
    options.insert(options.begin(), {"offer", code, "--name", name, "--role", "both", "--out", path(code + ".offer")});
    return failure_of(options);
  }
  std::string gather(const std::string& settings = kScheme) {
    std::filesystem::remove(path("genesis.json"));
    return failure_of({"network", "gather", "--template", save("scheme.toml", settings), "--out", path("genesis.json"),
                       path("AE.offer"), path("BW.offer")});
  }

  static constexpr const char* kScheme =
      "network_name = \"kp.example/test\"\ngenesis_time = 2027-01-01\nlog_readers = \"public\"\ndevelopment = true\n"
      "[chair]\nchair = \"BW\"\n";
  const TemporaryFolder folder_;
};

TEST_F(ExchangedFiles, ChangedOffersAndTemplatesGiveTheSameGenesisDocument) {
  ASSERT_EQ(offer("AE", {"--address", "ae.example:7100"}) + offer("BW", {}, "Côte"), "");
  ASSERT_EQ(gather(), "");
  const std::string expected = read_file(path("genesis.json")).value();
  const std::string original = read_file(path("BW.offer")).value();
  for (const auto& [name, copy] : test::changed_copies(original)) {
    save("BW.offer", copy);
    EXPECT_EQ(gather(test::changed_copies(kScheme).at(name)), "") << name;
    EXPECT_EQ(read_file(path("genesis.json")).value_or(""), expected) << name;
  }
  save("BW.offer", test::with_line_ends(absl::StrReplaceAll(original, {{"both", "producer"}}), "\r\n"));
  EXPECT_THAT(gather(), HasSubstr("the offer was altered"));
  save("BW.offer", absl::StrReplaceAll(original, {{"—", "\x97"}}));
  EXPECT_THAT(gather(), HasSubstr("character encoding"));
  save("BW.offer", absl::StrReplaceAll(original, {{"— BW ", "— BW\n"}}));
  EXPECT_THAT(gather(), HasSubstr("wrapped"));
}

TEST_F(ExchangedFiles, OfferProvesItsKeysInEveryChangedCopy) {
  ASSERT_EQ(offer("AE", {"--address", "ae.example:7100", "--trader", "AE-TRADER-01"}), "");
  for (const auto& [name, copy] : test::changed_copies(read_file(path("AE.offer")).value()))
    EXPECT_EQ(proofs_in_offer(copy, read_offer(copy, "").value()).size(), 4U) << name;
}

TEST_F(ExchangedFiles, OfferTakesOnlyValidProofsForKeysHeldElsewhere) {
  const SecretKey& office = test::key_named("office");
  const std::string key = office.public_key().hex();
  const std::string file = save("office.key", format_key(office).view());
  const auto proven_keys = [&] {
    const std::string text = read_file(path("AE.offer")).value();
    return proofs_in_offer(text, read_offer(text, "").value()).size();
  };
  const auto option_for = [&](const std::string& holder) {
    std::ostringstream out;
    std::ostringstream err;
    EXPECT_EQ(run({"keys", "prove", file, "--party", "AE", "--for", holder, "--admission"}, out, err), ExitCode::kOk);
    return key + ":" + out.str().substr(0, out.str().find('\n'));
  };
  ASSERT_EQ(offer("AE", {"--office", "AE-CUSTOMS:" + key}), "");
  EXPECT_EQ(proven_keys(), 1U);
  ASSERT_EQ(offer("AE", {"--office", "AE-CUSTOMS:" + key, "--proof", option_for("AE-CUSTOMS")}), "");
  EXPECT_EQ(proven_keys(), 2U);
  EXPECT_THAT(offer("AE", {"--office", "AE-CUSTOMS:" + key, "--proof", option_for("AE-OTHER")}),
              HasSubstr("the proof for AE AE-CUSTOMS is not valid"));
  EXPECT_THAT(offer("AE", {"--proof", option_for("AE-CUSTOMS")}), HasSubstr("Check the public key"));
  EXPECT_THAT(failure_of({"keys", "prove", file, "--party", "AE", "--for", "AE-CUSTOMS"}), HasSubstr("genesis.json"));
  EXPECT_THAT(failure_of({"keys", "prove", file, "--party", "AE", "--for", "office"}), HasSubstr("--for"));
}

TEST_F(ExchangedFiles, GatherAndCheckWarnOnceAboutOldRules) {
  ASSERT_EQ(offer("AE", {"--address", "ae.example:7100"}) + offer("BW", {}), "");
  const auto warnings_of = [](const std::vector<std::string>& arguments) {
    std::ostringstream out;
    std::ostringstream err;
    EXPECT_EQ(run(arguments, out, err), ExitCode::kOk) << err.str();
    return std::ranges::count(err.str(), '\n');
  };
  const std::string newest =
      "rules = " + std::to_string(kNewestRulesVersion) + "\nparameters.confidential_values = false\n";
  const std::string scheme = std::string(
                                 "sanctions_key = ''\nclock = 'wall'\nheartbeat_ms = 600000\nview_timeout_ms = "
                                 "1000\nparameters.validity_days = 62\n") +
                             kScheme;
  // The second warning says that nobody can impose an embargo.
  for (const auto& [line, warnings] : std::map<std::string, int>{{"", 2}, {newest, 0}}) {
    const std::string genesis = path(line.empty() ? "default.json" : "newest.json");
    EXPECT_EQ(warnings_of({"network", "gather", "--template", save("scheme.toml", line + scheme), "--out", genesis,
                           path("AE.offer"), path("BW.offer")}),
              warnings);
    EXPECT_EQ(warnings_of({"network", "check", genesis}), warnings);
    EXPECT_EQ(load_genesis(genesis).value().genesis->rules(),
              line.empty() ? kDefaultRulesVersion : kNewestRulesVersion);
  }
}

std::string members_only(const std::string& scheme, std::uint32_t rules) {
  return "rules = " + std::to_string(rules) + "\n" + absl::StrReplaceAll(scheme, {{"public", "members"}});
}

TEST_F(ExchangedFiles, OnlyAMembersLogUnderTheNewestRulesGetsViewingKeysByDefault) {
  ASSERT_EQ(offer("AE", {"--address", "ae.example:7100"}) + offer("BW", {}), "");
  const std::string key = load_viewing_key(path("viewing-keys/BW/BW-1.key")).value().public_key();
  const std::string members = members_only(kScheme, 4);
  for (const auto& [scheme, expected] : std::map<std::string, std::string>{
           {members, key},
           {members + "[parameters]\nconfidential_values = false\n", ""},
           {members_only(kScheme, 3), ""},
           {std::string("rules = 4\n") + kScheme, ""},
           {std::string("rules = 4\n") + kScheme + "[parameters]\nconfidential_values = true\n", key}}) {
    ASSERT_EQ(gather(scheme), "") << scheme;
    const GenesisDocument document = load_genesis(path("genesis.json")).value();
    EXPECT_EQ(document.genesis->participants(1).viewing_key(), expected) << scheme;
    EXPECT_EQ(has_confidential_values(*document.genesis), !expected.empty()) << scheme;
    EXPECT_EQ(failure_of({"network", "check", path("genesis.json"), "--offer", path("BW.offer"), "--template",
                          path("scheme.toml")}),
              "")
        << scheme;
  }
}

TEST_F(ExchangedFiles, CoordinatorCannotChangeOrDropAViewingKeyUnnoticed) {
  ASSERT_EQ(offer("AE", {"--address", "ae.example:7100"}) + offer("BW", {}), "");
  const std::string original = read_file(path("BW.offer")).value();
  save("own.offer", original);
  SignedNote note = parse_note(original).value();
  ASSERT_EQ(note.signatures.front().name, "viewing-key");
  EXPECT_THAT(note.text, testing::Not(HasSubstr("viewing_key"))) << "earlier releases refuse unknown fields";
  note.signatures.front().signature.replace(0, kViewingKeyBytes, ViewingKey::generate().public_key());
  save("BW.offer", format_note(note));
  EXPECT_THAT(gather(members_only(kScheme, 4)), HasSubstr("the offer was altered"));

  // Without the line, the offer is what an earlier release wrote.
  note.signatures.erase(note.signatures.begin());
  save("BW.offer", format_note(note));
  ASSERT_EQ(gather(members_only(kScheme, 4)), "");
  EXPECT_THAT(viewing_key_warnings(*load_genesis(path("genesis.json")).value().genesis),
              testing::ElementsAre(HasSubstr("BW has no viewing key")));
  EXPECT_THAT(failure_of({"network", "check", path("genesis.json"), "--offer", path("own.offer")}),
              HasSubstr("in these fields: viewing_key"));
}

TEST_F(ExchangedFiles, ViewingKeySurvivesChangedCopiesAndIsNeverOverwritten) {
  const ViewingKey key = ViewingKey::generate();
  for (const auto& [name, copy] : test::changed_copies(std::string(key.file_text().view()))) {
    const std::string file = save("a.key", copy);
    EXPECT_EQ(load_viewing_key(file).value().public_key(), key.public_key()) << name;
    EXPECT_TRUE(save_viewing_key(file, key)) << name;
    EXPECT_FALSE(save_viewing_key(file, ViewingKey::generate())) << name;
    EXPECT_FALSE(replace_output_file(file, "proof")) << name;
    EXPECT_EQ(read_file(file).value(), copy) << name;
  }
}

TEST_F(ExchangedFiles, ConfidentialOptionConflictsWithOldRulesAndAPlaintextTemplate) {
  EXPECT_THAT(failure_of({"network", "create", "--confidential", "--rules", "3", "--out", path("net")}),
              HasSubstr("confidential values need rules version 4"));
  const std::string file =
      save("plain.toml", std::string("participants = []\n") + kScheme + "[parameters]\nconfidential_values = false\n");
  EXPECT_THAT(failure_of({"network", "create", "--confidential", "--template", file, "--out", path("net")}),
              HasSubstr("the template sets confidential_values = false"));
}

TEST_F(ExchangedFiles, OfferRejectsInvalidValuesBeforeItCreatesKeys) {
  EXPECT_THAT(offer("ae", {}), HasSubstr("code 'ae': must be two capital letters"));
  EXPECT_THAT(offer("AE", {}, std::string(513, 'n')), HasSubstr("name: must be at most"));
  EXPECT_THAT(offer("AE", {}, "C\xF4te"), HasSubstr("UTF-8"));
  for (const auto& [options, cause] :
       std::map<std::vector<std::string>, std::string>{{{"--address", "ae.example"}, "has no port"},
                                                       {{"--address", "0.0.0.0:7100"}, "unspecified"},
                                                       {{"--lot", "open:AE:1.00"}, "lot 'open': must be"},
                                                       {{"--lot", "OPEN:AE:0"}, "must be greater than 0"},
                                                       {{"--lot", "OPEN:AE:1", "--lot", "OPEN:AE:2"}, "appears twice"},
                                                       {{"--office", "customs"}, "office 'customs': must be"},
                                                       {{"--trader", "T", "--trader", "T"}, "is also used"},
                                                       {{"--prefix", "ABC"}, "prefix 'ABC'"}})
    EXPECT_THAT(offer("AE", options), HasSubstr(cause));
  EXPECT_TRUE(std::filesystem::is_empty(folder_.path()));
}

TEST_F(ExchangedFiles, GatherNamesTheOffersThatConflict) {
  ASSERT_EQ(offer("AE", {"--address", "Node.Example.:7100"}) + offer("BW", {"--address", "node.example:7100"}), "");
  EXPECT_THAT(gather(), HasSubstr(path("BW.offer") + ": BW has the same node address as AE in " + path("AE.offer")));
  ASSERT_EQ(offer("AE", {"--address", "[::1]:7100", "--lot", "OPEN:AE:1"}) + offer("BW", {"--lot", "OPEN:BW:1"}), "");
  EXPECT_THAT(gather(), HasSubstr("lots[1].lot (BW in " + path("BW.offer") + "): 'OPEN' appears twice"));

  // Earlier releases signed offers with any address.
  v1::Genesis part = read_offer(read_file(path("AE.offer")).value(), "").value();
  part.mutable_participants(0)->set_node_address("[::]:7100");
  save("AE.offer", format_offer(part, load_key(path("keys/AE/root.key")).value()));
  EXPECT_THAT(gather(), testing::AllOf(HasSubstr(path("AE.offer")), HasSubstr("unspecified")));
}

TEST(NodeAddresses, HaveOneSpellingAndMustBeReachable) {
  for (const auto& [typed, canonical] : std::map<std::string, std::string>{{"BW.Example.:1", "bw.example:1"},
                                                                           {"[2001:DB8:0::01]:1", "[2001:db8::1]:1"},
                                                                           {"[::ffff:192.0.2.1]:1", "192.0.2.1:1"},
                                                                           {"127.1:1", "127.0.0.1:1"},
                                                                           {"localhost:1", "127.0.0.1:1"}})
    EXPECT_EQ(canonical_node_address(typed, "").value_or("rejected"), canonical);
  for (const char* typed : {"0.0.0.0:1", "0:1", "[::]:1", "[0::0]:1", "[::ffff:0.0.0.0]:1", "224.0.0.1:1",
                            "[ff02::1]:1", "255.255.255.255:1", "*:1", "300.1.1.1:1", "a..b:1", "a", "a:0", " a:1"})
    EXPECT_FALSE(canonical_node_address(typed, "")) << typed;
}

TEST_F(ExchangedFiles, KeyFilesSurviveChangesAndWrapping) {
  const SecretKey& key = test::key_named("one");
  const std::string plain(format_key(key).view());
  const ProtectedKey encrypted = protect_key(key, "correct horse");
  const std::string locked = format_protected_key(encrypted) + "\n";
  auto copies = test::changed_copies(plain);
  copies["wrapped at a space"] = absl::StrReplaceAll(plain, {{"public key ", "public key\n"}});
  copies["cut at column 72"] = std::string(plain).insert(plain.find('#') + 72, "\r\n");
  for (const auto& [name, copy] : copies) {
    const auto stored = parse_key_file(copy, "k");
    ASSERT_TRUE(stored) << name;
    EXPECT_EQ(std::get<SecretKey>(stored->key).public_key(), key.public_key()) << name;
    EXPECT_EQ(stored->commented_public_key, key.public_key()) << name;
  }
  for (const std::string& copy : {std::string(locked).insert(72, "\n"), absl::StrReplaceAll(locked, {{" ", "\n"}})})
    EXPECT_EQ(std::get<ProtectedKey>(parse_key_file(copy, "k").value().key), encrypted);
  EXPECT_THAT(parse_key_file(plain + "# a long\ncomment\n", "k").error().message.text(), HasSubstr("wrapped"));
}

TEST_F(ExchangedFiles, PassphraseFilesSurviveChangesAndKeepTheirMeaning) {
  const auto opens = [&](std::string_view passphrase, const std::string& file) {
    set_passphrase_source(save("passphrase", file));
    return open_by_passphrase(protect_key(test::key_named("one"), passphrase), "k").has_value();
  };
  EXPECT_TRUE(opens("correct horse", test::in_utf16("\r\ncorrect horse \r\n")));
  EXPECT_TRUE(opens("correct horse", "correct horse\ranother one\r"));
  EXPECT_TRUE(opens(" correct horse ", " correct horse \n"));
  EXPECT_TRUE(opens("correcthorse", "correct\rhorse\n")) << "as earlier releases read it";
  set_passphrase_source(save("passphrase", test::in_utf16("old\r\na new passphrase \r\n\r\n")));
  EXPECT_EQ(new_passphrase("k").value().view(), "a new passphrase ");
}

TEST_F(ExchangedFiles, ClientSettingsSurviveChanges) {
  for (const auto& [name, copy] : test::changed_copies("default_node = \"BW\"\n[nodes.BW]\ngrpc = \"bw.example:1\"\n"))
    EXPECT_EQ(parse_client_config(copy, "client.toml").value_or(ClientConfig{}).default_node, "BW") << name;
}

TEST_F(ExchangedFiles, EachCommandNamesAWrongKindOfFile) {
  TestLog log(test_genesis());
  log.add_block({log.issue("BW-0000001")});
  log.write(folder_.path());
  ASSERT_EQ(offer("AE", {"--address", "ae.example:7100"}), "");
  v1::ValueExport values;
  values.set_format(1);
  values.add_seeds()->set_seed(std::string(32, '\xff'));
  const std::map<std::string, std::string> files{
      {"a proof", serialize_canonical(log.prove("certificate/BW-0000001"))},
      {"a value export", serialize_canonical(values)},
      {"a genesis document", log.genesis().bytes},
      {"an offer", read_file(path("AE.offer")).value()},
      {"a checkpoint", read_file(path("checkpoint")).value()},
      {"a network template", test::in_utf16(kScheme)},
      {"a signing key", std::string(format_key(test::key_named("office")).view())},
      {"a compressed archive", "PK\x03\x04 BW-0000001.kimberlite-evidence"},
      {"a spreadsheet or another office document", "PK\x03\x04 [Content_Types].xml"},
      {"a PDF document", "%PDF-1.7\n"},
      {"a web page", "<!DOCTYPE html>\n<title>Sign in</title>"},
      {"an empty file", ""}};
  const std::multimap<std::string, std::vector<std::string>> commands{
      {"a proof", {"verify"}},
      {"a proof", {"verify", "--fingerprint", log.genesis().chain_id.hex()}},
      {"a value export", {"values", "check"}},
      {"a transaction file", {"send"}},
      {"a recovery proposal", {"network", "recovery"}},
      {"a genesis document", {"network", "check"}},
      {"a network template", {"network", "create", "--out", path("new"), "--template"}},
      {"a network template", {"network", "gather", "--out", path("new"), path("AE.offer"), "--template"}},
      {"an offer", {"network", "gather", "--out", path("new"), "--template", save("scheme.toml", kScheme)}}};
  for (const auto& [kind, bytes] : files) {
    const std::string file = save("given", bytes);
    for (auto [expected, arguments] : commands) {
      if (kind == expected) continue;
      arguments.push_back(file);
      const std::string error = failure_of(arguments);
      EXPECT_THAT(error, HasSubstr(absl::StrCat("given: this is ", kind, ", not ", expected, ". ")));
      EXPECT_FALSE(error.contains("trust")) << error;
    }
  }
  EXPECT_THAT(failure_of({"query", "certificates", "--tables", path("genesis.json")}),
              HasSubstr("this is not a readable SQLite database"));
}

TEST_F(ExchangedFiles, ADamagedProofIsNeverExcusedAsAnotherKindOfFile) {
  TestLog log(test_genesis());
  log.add_block({log.issue("BW-0000001")});
  const std::string proof = serialize_canonical(log.prove("certificate/BW-0000001"));
  for (std::size_t at = 0; at < proof.size(); ++at) {
    std::string changed = proof;
    changed[at] = static_cast<char>(changed[at] ^ (1 << (at % 8)));
    ASSERT_EQ(describe_wrong_file(changed, FileKind::kProof).text(), "") << at;
    ASSERT_EQ(describe_wrong_file(proof.substr(0, at + 1), FileKind::kProof).text(), "") << at;
  }
}

TEST_F(ExchangedFiles, AFingerprintSurvivesAnEmail) {
  EXPECT_EQ(ungrouped_fingerprint(" 0A1b\u00a02c3d\r\n> 4e5f\u202f6a-7b:8c\u200b9d\t"), "0a1b2c3d4e5f6a7b8c9d");
  EXPECT_EQ(ungrouped_fingerprint("0a1g"), "0a1g") << "a wrong character is not dropped";
}

TEST_F(ExchangedFiles, AnErrorDoesNotRepeatAHugeArgument) {
  const std::string error = failure_of({"verify", std::string(100'000, 'x')});
  EXPECT_LT(error.size(), 1'000U);
  EXPECT_THAT(error, HasSubstr("Check the path."));
}

TEST_F(ExchangedFiles, ProofsAndMirrorsSurviveChangedLineEnds) {
  TestLog log(test_genesis());
  log.add_block({log.issue("BW-0000001")});
  log.write(folder_.path());
  const std::string proof = serialize_canonical(log.prove("certificate/BW-0000001"));
  EXPECT_EQ(failure_of({"verify", save("proof", test::with_line_ends(proof, "\r\n") + "\r\n")}), "");
  for (const char* file : {"genesis.json", "checkpoint"})
    save(file, test::with_line_ends(read_file(path(file)).value(), "\r\n"));
  EXPECT_THAT(failure_of({"verify", path("proof")}), HasSubstr("only in its line ends"));
  EXPECT_EQ(failure_of({"audit", "--tiles", folder_.path().string(), "--fingerprint", log.genesis().chain_id.hex()}),
            "");
}

}  // namespace
}  // namespace kimberlite::cli

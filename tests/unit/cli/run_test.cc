// Tests the whole program without a node: exit codes, error messages, help, completion, and `verify` and `audit` on
// files, including corrupted and truncated proofs.
#include "cli/run.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <boost/json.hpp>
#include <fstream>
#include <set>
#include <sstream>

#include "cli/event/event_verbs.h"
#include "cli/event/next_step.h"
#include "cli/home/files.h"
#include "kimberlite/v1/state.pb.h"
#include "proto/base/reason.h"
#include "proto/messages/strict.h"
#include "proto/state/state_proof.h"
#include "proto/text/event_json.h"
#include "tests/unit/cli/test_log.h"

namespace kimberlite::cli {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

struct Outcome {
  ExitCode code;
  std::string out;
  std::string err;
};

Outcome run_with(const std::vector<std::string>& arguments) {
  std::ostringstream out;
  std::ostringstream err;
  const ExitCode code = run(arguments, out, err);
  return {code, out.str(), err.str()};
}

TEST(Run, UsageErrorsPointToHelp) {
  for (const auto& arguments : std::vector<std::vector<std::string>>{{},
                                                                     {"bogus"},
                                                                     {"show"},
                                                                     {"--timeout", "0", "status"},
                                                                     {"issue", "BW-0000001"},
                                                                     {"completion", "tcsh"},
                                                                     {"status", "--bogus"}}) {
    const Outcome outcome = run_with(arguments);
    EXPECT_EQ(outcome.code, ExitCode::kUsage);
    EXPECT_THAT(outcome.err, StartsWith("error: BAD_REQUEST arguments: "));
    EXPECT_THAT(outcome.err, HasSubstr("--help"));
    EXPECT_TRUE(outcome.out.empty());
  }
  EXPECT_THAT(run_with({"bogus"}).err, HasSubstr("unknown command \"bogus\". See `kimberlite --help`."));
  EXPECT_THAT(run_with({"--bogus"}).err, HasSubstr("unknown option \"--bogus\". See `kimberlite --help`."));
  EXPECT_THAT(run_with({"keys", "new"}).err, HasSubstr("See `kimberlite keys new --help`."));
}

TEST(Run, SuggestsCorrectionsForMistypedNames) {
  EXPECT_THAT(run_with({"ship", "BW-0000001", "--seals=7"}).err,
              HasSubstr("unknown option \"--seals\". Did you mean --seal? See `kimberlite ship --help`."));
  EXPECT_THAT(run_with({"ship", "BW-0000001", "--hme", "ledger"}).err, HasSubstr("Did you mean --home?"));
  EXPECT_THAT(run_with({"review", "invit", "RV-BW-2007"}).err,
              HasSubstr("unknown command \"invit\". Did you mean invite? See `kimberlite review --help`."));
}

TEST(Run, ListsAllMissingOptions) {
  const Outcome outcome = run_with({"issue", "BW-0000001", "--carats", "1.00", "--origin", "BW"});
  EXPECT_EQ(outcome.code, ExitCode::kUsage);
  for (const std::string flag : {"--importer", "--basis", "--usd", "--parcels"})
    EXPECT_THAT(outcome.err, HasSubstr(flag));
  EXPECT_THAT(outcome.err, Not(HasSubstr("--carats")));
  EXPECT_THAT(outcome.err, HasSubstr("are required. See `kimberlite issue --help`."));
}

TEST(Run, HelpIsOnStandardOutput) {
  const Outcome overview = run_with({"--help"});
  EXPECT_EQ(overview.code, ExitCode::kOk);
  EXPECT_THAT(overview.out, HasSubstr("kimberlite help commands"));
  const Outcome all = run_with({"help", "commands"});
  EXPECT_EQ(all.code, ExitCode::kOk);
  for (const auto& verb : event_verbs()) {
    EXPECT_THAT(all.out, HasSubstr("  " + (verb.group.empty() ? verb.name : verb.group)));
    const Outcome help =
        verb.group.empty() ? run_with({verb.name, "--help"}) : run_with({verb.group, verb.name, "--help"});
    EXPECT_EQ(help.code, ExitCode::kOk);
    const std::string options = verb.command() == "correct" ? run_with({"help", "superseded"}).out : help.out;
    for (const auto& option : verb.options) EXPECT_THAT(options, HasSubstr(option.flag)) << verb.event->name;
    const bool adds_documents = verb.event->type->DebugString().contains("of_document") ||
                                verb.event->name == "document.add" || verb.event->name == "review.publish";
    EXPECT_EQ(help.out.contains("--audience {"), adds_documents) << verb.event->name;
  }
  const Outcome codes = run_with({"help", "exit-codes"});
  for (const auto& row : kExitCodes) EXPECT_THAT(codes.out, HasSubstr(std::string(row.meaning)));
  EXPECT_THAT(run_with({"help", "reasons"}).out, HasSubstr(std::string(reason_remedy(Reason::STATE_ROOT_DIFFERS))));
  EXPECT_THAT(run_with({"help", "measure.impose"}).out, HasSubstr("one of embargo_origin, suspension"));
  EXPECT_EQ(run_with({"help", "measure.imposed"}).code, ExitCode::kUsage);
  EXPECT_THAT(run_with({"help", "review", "invite"}).out, HasSubstr("kimberlite review invite [OPTIONS] ID"));
  EXPECT_EQ(run_with({"help", "review", "invit"}).code, ExitCode::kUsage);
  EXPECT_THAT(run_with({"help", "import"}).out, HasSubstr("cert.ship,BW,BW-0002601,S1;S2"));
  EXPECT_GT(boost::json::parse(run_with({"--json", "help", "import"}).out).get_array().size(), 5U);
  EXPECT_EQ(boost::json::parse(run_with({"--json", "help", "exit-codes"}).out).get_array().size(), kExitCodes.size());
  EXPECT_EQ(boost::json::parse(run_with({"--json", "help", "events"}).out).get_array().size(), event_kinds().size());
  const auto version = run_with({"--version"});
  EXPECT_EQ(version.code, ExitCode::kOk);
  EXPECT_THAT(version.out, ::testing::ContainsRegex("^kimberlite [0-9.]+\nwith Boost 1\\.[0-9]+\\.[0-9]+ compiled in"));
}

std::vector<std::string> words_of(std::string_view line) {
  std::vector<std::string> words(1);
  bool quoted = false;
  for (const char c : line)
    if (c == '\'')
      quoted = !quoted;
    else if (quoted || (c != ' ' && c != '\n'))
      words.back() += c;
    else if (!words.back().empty())
      words.emplace_back();
  return words;
}

TEST(Run, EventHelpFitsEightyColumnsAndHasValidExample) {
  const std::string empty_home = ::testing::TempDir() + "no-home";
  for (const EventVerb& verb : event_verbs()) {
    const std::string command = verb.group.empty() ? verb.name : verb.group + " " + verb.name;
    const std::string help = run_with(words_of(command + " --help")).out;
    std::istringstream lines(help);
    for (std::string line; std::getline(lines, line);) EXPECT_LE(line.size(), 80U) << line;
    constexpr std::string_view kExample = "Example:\n  kimberlite ";
    const std::size_t begin = help.find(kExample);
    ASSERT_NE(begin, std::string::npos) << command;
    const std::size_t from = begin + kExample.size();
    const std::string example = help.substr(from, help.find("\n\n", from) - from);
    const Outcome outcome = run_with(words_of("--home " + empty_home + " " + example));
    EXPECT_THAT(outcome.err, HasSubstr("no-home")) << example;
  }
}

TEST(Run, ExamplesUseMatchingRecordIds) {
  EXPECT_THAT(run_with({"area", "open", "--help"}).out, HasSubstr("kimberlite area open ZW-MARANGE --as BW"));
  EXPECT_THAT(run_with({"review", "publish", "--help"}).out, HasSubstr("kimberlite review publish RV-BW-2007 --as BW"));
  EXPECT_THAT(run_with({"stats", "answer", "--help"}).out, HasSubstr("kimberlite stats answer SQ-2007-03 --as BW"));
  EXPECT_THAT(run_with({"issue", "--help"}).out, HasSubstr("--origin BW"));
}

TEST(Run, ExitCodesAreDistinctAndInOrder) {
  int expected = 0;
  for (const auto& row : kExitCodes) EXPECT_EQ(static_cast<int>(row.code), expected++);
  EXPECT_EQ(exit_code_of(Reason::DUPLICATE_NUMBER), ExitCode::kRefused);
  EXPECT_EQ(exit_code_of(Reason::OVERLOADED), ExitCode::kUnreachable);
  EXPECT_EQ(exit_code_of(Reason::LEAF_ALTERED), ExitCode::kVerificationFailed);
  EXPECT_EQ(exit_code_of(Reason::NOT_FOUND), ExitCode::kNotFound);
  EXPECT_EQ(exit_code_of(Reason::BAD_CONFIGURATION), ExitCode::kUsage);
  EXPECT_EQ(exit_code_of(Reason::NO_SPACE), ExitCode::kUnreachable);
}

TEST(Run, TheFirstSideToCloseLearnsWhoMustAgree) {
  v1::CertificateRecord certificate;
  certificate.set_state(v1::CERTIFICATE_STATE_REFUSED);
  certificate.set_exporter("BW");
  certificate.set_importer("IN");
  certificate.add_closing("IN");
  certificate.add_history()->set_event("cert.close");
  EXPECT_TRUE(next_step(certificate).ends_with("Next for BW: kimberlite cert close.")) << next_step(certificate);
}

TEST(Run, StoppedGoodsAreNotToBeShippedNext) {
  v1::CertificateRecord certificate;
  certificate.set_state(v1::CERTIFICATE_STATE_ISSUED);
  certificate.set_exporter("BW");
  EXPECT_TRUE(next_step(certificate).contains("kimberlite ship"));
  EXPECT_FALSE(next_step(certificate, {}, true, true).contains("kimberlite ship"));
}

TEST(Run, NextStepsAreCommands) {
  std::vector<std::string> steps;
  for (int state = v1::CertificateState_MIN; state <= v1::CertificateState_MAX; ++state) {
    v1::CertificateRecord certificate;
    certificate.set_state(static_cast<v1::CertificateState>(state));
    steps.push_back(next_step(certificate));
  }
  for (const EventKind& event : event_kinds()) steps.push_back(next_step(event.name));
  for (const std::string& step : steps) {
    const std::size_t begin = step.find("(kimberlite ");
    if (begin == std::string::npos) continue;
    const std::size_t from = begin + std::string_view("(kimberlite ").size();
    std::vector<std::string> command = words_of(step.substr(from, step.find_first_of(",)", from) - from));
    if (const auto either = std::ranges::find(command, "or"); either != command.end())
      command.erase(either, command.end());
    command.emplace_back("--help");
    EXPECT_EQ(run_with(command).code, ExitCode::kOk) << step;
  }
}

TEST(Run, CompletionIncludesEveryEventCommand) {
  for (const std::string shell : {"bash", "zsh", "fish"}) {
    const Outcome outcome = run_with({"completion", shell});
    EXPECT_EQ(outcome.code, ExitCode::kOk);
    for (const auto& verb : event_verbs()) EXPECT_THAT(outcome.out, HasSubstr(verb.name)) << shell;
    EXPECT_THAT(outcome.out, HasSubstr("exporter-trader"));
    EXPECT_THAT(outcome.out, HasSubstr("'production reexport'"));
  }
}

TEST(Run, ReportsMissingClientConfiguration) {
  const TemporaryFolder folder;
  for (const std::string command : {"status", "list", "watch"}) {
    const Outcome outcome = run_with({"--home", folder.path().string(), command});
    EXPECT_EQ(outcome.code, ExitCode::kUsage) << command;
    EXPECT_THAT(outcome.err, HasSubstr("client.toml"));
  }
  EXPECT_EQ(run_with({"--home", folder.path().string(), "verify", "missing"}).code, ExitCode::kUsage);
  EXPECT_EQ(run_with({"--home", folder.path().string(), "import", "missing"}).code, ExitCode::kUsage);
  EXPECT_EQ(run_with({"tx", "12"}).code, ExitCode::kUsage);
}

// An unset shell variable must not count as an omitted option: `confirm --carats ''` would confirm the full weight.
TEST(Run, EmptyValuesAreRefused) {
  for (const std::vector<std::string>& arguments :
       std::vector<std::vector<std::string>>{{"confirm", "BW-0000001", "--carats", ""},

                                             {"show", ""},
                                             {"audit", "--tiles", ""},
                                             {"audit", "--genesis", ""},

                                             {"list", "--exporter", ""},
                                             {"issue", "BW-0000001", "--as", ""},
                                             {"ship", "BW-0000001", "--seal", ""},
                                             {"prove", "BW-0000001", "--out", ""}}) {
    const Outcome outcome = run_with(arguments);
    EXPECT_EQ(outcome.code, ExitCode::kUsage) << arguments.front();
    EXPECT_THAT(outcome.err, HasSubstr("the value is empty")) << arguments.front();
  }
}

TEST(Run, InvalidUtf8ValuesAreRefused) {
  const Outcome outcome = run_with({"show", "\xff"});
  EXPECT_EQ(outcome.code, ExitCode::kUsage);
  EXPECT_THAT(outcome.err, HasSubstr("not valid UTF-8"));
}

TEST(Run, NumbersAreDecimalAndInRange) {
  for (const std::vector<std::string>& option : std::vector<std::vector<std::string>>{
           {"list", "--limit"}, {"watch", "--count"}, {"import", "file", "--pace"}, {"watch", "--from"}}) {
    for (const std::string value : {"-1", "010", "0x10", "1e3", "99999999999999999999999", "1.5", "many"}) {
      auto arguments = option;
      arguments.push_back(value);
      const Outcome outcome = run_with(arguments);
      EXPECT_EQ(outcome.code, ExitCode::kUsage) << option.back() << value;
      EXPECT_THAT(outcome.err, HasSubstr(option.back() + ": \"" + value + "\" is not a whole number")) << value;
    }
  }
  EXPECT_THAT(run_with({"list", "--limit", "0"}).err, HasSubstr("of at least 1,"));
  EXPECT_THAT(run_with({"console", "--port", "99999"}).err,
              HasSubstr("--port: Value 99999 is not in the range 0 to 65535"));
}

TEST(Run, ParserErrorsArePlainSentences) {
  EXPECT_THAT(run_with({"audit", "--keep"}).err, HasSubstr("--keep needs a value."));
  EXPECT_THAT(run_with({"audit", "--keep", "a", "--keep", "b"}).err, HasSubstr("--keep can be given only once."));
  EXPECT_THAT(run_with({"audit", "--keep", "a", "--sqlite", "b"}).err, HasSubstr(" cannot be combined with "));
}

TEST(Run, EventHelpNamesValuesAndAllSigners) {
  EXPECT_THAT(run_with({"review", "report", "--help"}).out, HasSubstr("--digest DIGEST|FILE"));
  EXPECT_THAT(run_with({"key", "assign", "--help"}).out, HasSubstr("--public-key KEY|FILE"));
  EXPECT_THAT(run_with({"participant", "receipts", "--help"}).out, HasSubstr("importer_suffices"));
  EXPECT_THAT(run_with({"motion", "object", "--help"}).out, HasSubstr("root key or a delegate."));
}

TEST(Run, AddressesAreHostAndPort) {
  for (const std::string address : {"127.0.0.1", "127.0.0.1:0", "127.0.0.1:99999", ":7100", "nonsense",
                                    "127.0.0.1:", "http://127.0.0.1:7200", "127.0.0.1:7x"}) {
    for (const std::string option : {"--node", "--http"}) {
      const Outcome outcome = run_with({option, address, "status"});
      EXPECT_EQ(outcome.code, ExitCode::kUsage) << address;
      EXPECT_THAT(outcome.err, ::testing::ContainsRegex("(Write the address as|Use) HOST:PORT")) << address;
    }
  }
}

TEST(Run, FiltersThatCannotMatchAreRefused) {
  EXPECT_THAT(run_with({"list", "--state", "stolen"}).err, HasSubstr("shipped"));
  for (const std::string option : {"--state", "--exporter", "--importer"}) {
    const Outcome outcome =
        run_with({"--node", "127.0.0.1:1", "list", "participants", option, option == "--state" ? "Lost" : "BW"});
    EXPECT_EQ(outcome.code, ExitCode::kUsage) << outcome.err;
    EXPECT_THAT(outcome.err, HasSubstr("apply only to certificates"));
  }
}

TEST(Run, EvidenceFailsIfNoNodeResponds) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "genesis.json") << test_genesis().bytes;
  for (const bool json : {false, true}) {
    std::vector<std::string> arguments{"--home", folder.path().string(), "--node", "127.0.0.1:1", "evidence"};
    if (json) arguments.emplace_back("--json");
    const Outcome outcome = run_with(arguments);
    EXPECT_EQ(outcome.code, ExitCode::kUnreachable);
    if (json)
      EXPECT_THAT(outcome.out, StartsWith(R"({"outcome":"error","exit_code":3,)"));
    else
      EXPECT_EQ(outcome.out, "");
  }
}

TEST(Run, TileFolderWithoutCheckpointIsUsageError) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "genesis.json") << test_genesis().bytes;
  for (const std::string command : {"audit", "mirror"}) {
    const Outcome outcome = run_with({"--home", folder.path().string(), command, "--tiles", folder.path().string()});
    EXPECT_EQ(outcome.code, ExitCode::kUsage) << command << outcome.err;
  }
}

// Otherwise a mistyped number would be reported as a certificate that does not exist.
TEST(Run, RejectsMalformedNumbersBeforeConnecting) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "genesis.json") << test_genesis().bytes;
  for (const std::string number : {"BW-00000X1", "BW-000001", "BW", "certificate/bw-1"}) {
    for (const std::string command : {"show", "prove", "confirm"}) {
      const Outcome outcome = run_with({"--home", folder.path().string(), "--node", "127.0.0.1:1", command, number});
      EXPECT_EQ(outcome.code, ExitCode::kUsage) << command << " " << number;
      EXPECT_THAT(outcome.err, HasSubstr("MALFORMED_NUMBER")) << command << " " << number;
    }
  }
}

TEST(Run, ReportsInvalidGenesisBeforeConnecting) {
  const TemporaryFolder folder;
  std::ofstream(folder.path() / "genesis.json") << "{";
  for (const std::vector<std::string>& command : std::vector<std::vector<std::string>>{
           {"status"}, {"show", "BW-0000001"}, {"list"}, {"watch"}, {"tx", std::string(64, 'a')}}) {
    std::vector<std::string> arguments{"--node", "127.0.0.1:1", "--home", folder.path().string()};
    arguments.insert(arguments.end(), command.begin(), command.end());
    const Outcome outcome = run_with(arguments);
    EXPECT_EQ(outcome.code, ExitCode::kUsage) << command.front() << outcome.err;
    EXPECT_THAT(outcome.err, HasSubstr("genesis.json")) << command.front();
  }
}

TEST(Run, OfflineNodeExitsAsUnreachable) {
  // Port 1 of the loopback interface refuses connections on any machine that does not serve tcpmux.
  for (const std::vector<std::string>& command : std::vector<std::vector<std::string>>{
           {"status"}, {"show", "BW-0000001"}, {"list"}, {"watch"}, {"tx", std::string(64, 'a')}}) {
    std::vector<std::string> arguments{"--node", "127.0.0.1:1", "--timeout", "5", "--home", "/nonexistent"};
    arguments.insert(arguments.end(), command.begin(), command.end());
    const Outcome outcome = run_with(arguments);
    EXPECT_EQ(outcome.code, ExitCode::kUnreachable) << command.front() << outcome.err;
    EXPECT_THAT(outcome.err, StartsWith("error: UNAVAILABLE 127.0.0.1:1: "));
  }
}

TEST(Run, StatusPrintsTheFailureOfAnOnlyNodeOnce) {
  const Outcome outcome = run_with({"--node", "127.0.0.1:1", "--home", "/nonexistent", "status"});
  EXPECT_EQ(outcome.out, "");
  EXPECT_THAT(outcome.err, StartsWith("error: UNAVAILABLE 127.0.0.1:1: "));
}

TEST(Run, KeysNewAndShow) {
  const TemporaryFolder folder;
  const std::string file = (folder.path() / "a.key").string();
  EXPECT_EQ(run_with({"keys", "new", file}).code, ExitCode::kOk);
  EXPECT_EQ(run_with({"keys", "new", file}).code, ExitCode::kUsage);
  const Outcome shown = run_with({"--json", "keys", "show", file});
  EXPECT_EQ(shown.code, ExitCode::kOk);
  const auto list = boost::json::parse(shown.out);
  EXPECT_EQ(list.at(0).at("public_key").get_string().size(), 64U);
  EXPECT_EQ(run_with({"--home", folder.path().string(), "keys", "show"}).code, ExitCode::kUsage);
  EXPECT_EQ(run_with({"keys", "show", "missing.key"}).code, ExitCode::kUsage);
}

TEST(Run, ImportCheckListsFaultsByLine) {
  const TemporaryFolder folder;
  const std::string file = (folder.path() / "events.ndjson").string();
  std::ofstream(file) << R"({"action":"cert.arrive","number":"BW-0000001","actor":"EC"})"
                         "\n"
                      << R"({"action":"cert.arrive","number":"BW-1","actor":"EC"})"
                         "\n";
  const Outcome outcome = run_with({"import", "--check", file});
  EXPECT_EQ(outcome.code, ExitCode::kUsage);
  EXPECT_THAT(outcome.out, HasSubstr("MALFORMED_NUMBER"));
  EXPECT_EQ(run_with({"import", "--check", "--lines", "1..1", file}).code, ExitCode::kOk);
  EXPECT_EQ(run_with({"import", "--check", "--lines", "2..1", file}).code, ExitCode::kUsage);
  EXPECT_EQ(run_with({"import", "--check", "--lines", "x", file}).code, ExitCode::kUsage);
}

class LogFilesTest : public ::testing::Test {
 protected:
  LogFilesTest() : log_(test_genesis()) {
    log_.add_block({log_.advance_clock(1'167'700'000'000)});
    log_.add_block({log_.issue("BW-0000001")});
    log_.write(folder_.path() / "tiles");
    std::ofstream(folder_.path() / "genesis.json", std::ios::binary) << log_.genesis().bytes;
  }

  std::string save(const std::string& name, const std::string& bytes) {
    const auto path = folder_.path() / name;
    std::ofstream(path, std::ios::binary) << bytes;
    return path.string();
  }
  Outcome verify(const std::string& bytes) {
    return run_with({"--home", folder_.path().string(), "--json", "verify", save("proof", bytes)});
  }

  TemporaryFolder folder_;
  TestLog log_;
};

TEST_F(LogFilesTest, VerifiesProofsOfPresenceAndAbsence) {
  const Outcome present = verify(serialize_canonical(log_.prove("certificate/BW-0000001")));
  ASSERT_EQ(present.code, ExitCode::kOk) << present.err;
  const auto proven = boost::json::parse(present.out);
  EXPECT_EQ(proven.at("record").at("state").get_string(), "issued");
  EXPECT_EQ(proven.at("height").to_number<int>(), 2);
  EXPECT_EQ(proven.at("clock").get_string(), "replay");
  const Outcome absent = verify(serialize_canonical(log_.prove("certificate/BW-0000002")));
  ASSERT_EQ(absent.code, ExitCode::kOk) << absent.err;
  EXPECT_FALSE(boost::json::parse(absent.out).at("present").get_bool());
  const Outcome text = run_with({"--home", folder_.path().string(), "verify", (folder_.path() / "proof").string()});
  EXPECT_THAT(text.out, HasSubstr("had no record certificate/BW-0000002"));
}

TEST_F(LogFilesTest, DetectsEveryFlippedByteAndTruncationOfProof) {
  const std::string good = serialize_canonical(log_.prove("certificate/BW-0000001"));
  std::set<std::string> links;
  for (std::size_t offset = 0; offset < good.size(); ++offset) {
    std::string bytes = good;
    bytes[offset] = static_cast<char>(bytes[offset] ^ (1 << (offset % 8)));
    const auto proven = verify_state_proof(bytes, log_.genesis());
    ASSERT_FALSE(proven.has_value()) << "byte " << offset;
    ASSERT_FALSE(proven.error().message.empty()) << "byte " << offset;
    links.insert(proven.error().field.substr(0, proven.error().field.find_first_of(".[")));
  }
  for (const std::string link : {"map", "inclusion", "checkpoint"}) EXPECT_TRUE(links.contains(link)) << link;
  for (std::size_t size = 0; size < good.size(); ++size)
    ASSERT_FALSE(verify_state_proof(good.substr(0, size), log_.genesis()).has_value()) << size;
}

TEST_F(LogFilesTest, InvalidProofExitsAsVerificationFailed) {
  std::string bytes = serialize_canonical(log_.prove("certificate/BW-0000001"));
  const Outcome cut = verify(bytes.substr(0, bytes.size() / 2));
  EXPECT_EQ(cut.code, ExitCode::kVerificationFailed);
  EXPECT_THAT(cut.err, StartsWith("error: PROOF_TRUNCATED "));
  const std::size_t value = bytes.find("EC-TRADER-01");
  ASSERT_NE(value, std::string::npos);
  bytes[value] = 'D';
  const Outcome altered = verify(bytes);
  EXPECT_EQ(altered.code, ExitCode::kVerificationFailed);
  EXPECT_THAT(altered.err, StartsWith("error: PROOF_INVALID "));
  EXPECT_THAT(altered.err, HasSubstr("Likely cause"));
  const auto output = boost::json::parse(altered.out);
  EXPECT_FALSE(output.at("verified").get_bool());
  EXPECT_TRUE(std::string(output.at("link").get_string()).starts_with("map"));
}

TEST_F(LogFilesTest, AuditOfAFolder) {
  const std::string home = folder_.path().string();
  const std::string tiles = (folder_.path() / "tiles").string();
  const Outcome good = run_with({"--home", home, "audit", "--tiles", tiles});
  EXPECT_EQ(good.code, ExitCode::kOk) << good.err;
  EXPECT_THAT(good.out, HasSubstr("Audit passed"));
  EXPECT_THAT(good.out, HasSubstr("1 (1 issued)"));

  const auto bundle = folder_.path() / "tiles" / "tile" / "entries" / "000.p" / "4";
  std::string bytes = *read_file(bundle);
  bytes[100] ^= 1;
  ASSERT_TRUE(replace_file(bundle, bytes).has_value());
  const Outcome bad = run_with({"--home", home, "audit", "--tiles", tiles});
  EXPECT_EQ(bad.code, ExitCode::kVerificationFailed);
  EXPECT_THAT(bad.err, StartsWith("error: LEAF_ALTERED entry bundle, leaf 0 in tile/entries/000.p/4: "));
  EXPECT_THAT(bad.err, HasSubstr("expected: "));
  EXPECT_THAT(bad.err, HasSubstr("likely cause: the leaf was altered"));
  const Outcome json = run_with({"--home", home, "--json", "audit", "--tiles", tiles});
  EXPECT_EQ(json.code, ExitCode::kVerificationFailed);
  EXPECT_EQ(boost::json::parse(json.out).at("findings").at(0).at("reason").get_string(), "LEAF_ALTERED");
  EXPECT_EQ(run_with({"--home", home, "audit", "--tiles", "ftp://x"}).code, ExitCode::kUsage);
}

TEST_F(LogFilesTest, FingerprintIsAcceptedAsNetworkCheckPrintsIt) {
  const std::string printed = run_with({"network", "check", (folder_.path() / "genesis.json").string()}).out;
  const std::string label = "\nfingerprint  ";
  ASSERT_THAT(printed, HasSubstr(label));
  const std::size_t begin = printed.find(label) + label.size();
  std::string fingerprint = printed.substr(begin, printed.find('\n', begin) - begin);
  ASSERT_THAT(fingerprint, HasSubstr(" "));
  const std::string tiles = (folder_.path() / "tiles").string();
  for (const std::string command : {"audit", "log-keys", "log-policy"})
    EXPECT_EQ(run_with({command, "--tiles", tiles, "--fingerprint", fingerprint}).code, ExitCode::kOk) << command;
  const std::string copy = (folder_.path() / "copy").string();
  EXPECT_EQ(run_with({"mirror", "--tiles", tiles, "--fingerprint", fingerprint, "--out", copy}).code, ExitCode::kOk);

  fingerprint.front() = fingerprint.front() == '0' ? '1' : '0';
  EXPECT_THAT(run_with({"audit", "--tiles", tiles, "--fingerprint", fingerprint}).err, HasSubstr("WRONG_NETWORK"));
}

TEST_F(LogFilesTest, OnlyTextOutputUsesDisplayNames) {
  const std::string tables = (folder_.path() / "ledger.sqlite").string();
  const Outcome audit = run_with(
      {"--home", folder_.path().string(), "audit", "--tiles", (folder_.path() / "tiles").string(), "--sqlite", tables});
  ASSERT_EQ(audit.code, ExitCode::kOk) << audit.err;
  const std::string text = run_with({"trace", "BW-0000001", "--tables", tables}).out;
  EXPECT_THAT(text, StartsWith("relation "));
  EXPECT_THAT(text, HasSubstr("this certificate"));
  const std::string csv = run_with({"trace", "BW-0000001", "--tables", tables, "--csv"}).out;
  EXPECT_THAT(csv, HasSubstr("way,depth,"));
  EXPECT_THAT(csv, HasSubstr("this one,"));
  const Outcome check = run_with({"query", "check", "number=BW-0000001", "--tables", tables});
  EXPECT_THAT(check.out, StartsWith("number             BW-0000001\nnumber was issued  yes\n"));
  EXPECT_THAT(check.err, HasSubstr("Concerns were not checked"));
  for (const char* table : {"check", "parcels"})
    for (const char* format : {"--csv", "--json"})
      EXPECT_THAT(run_with({"query", table, "number=BW-0000001", format, "--tables", tables}).err,
                  StartsWith("Concerns were not checked"));
}

TEST_F(LogFilesTest, EmptyQueryResultPrintsMessage) {
  const std::string tables = (folder_.path() / "ledger.sqlite").string();
  const Outcome audit = run_with(
      {"--home", folder_.path().string(), "audit", "--tiles", (folder_.path() / "tiles").string(), "--sqlite", tables});
  ASSERT_EQ(audit.code, ExitCode::kOk) << audit.err;
  EXPECT_EQ(run_with({"history", "BW-0009999", "--tables", tables}).out,
            "The ledger has no certificate with this number.\n");
  EXPECT_EQ(run_with({"--json", "history", "BW-0009999", "--tables", tables}).out, "");
}

TEST_F(LogFilesTest, MirrorOfAFolderCanBeAudited) {
  const std::string home = folder_.path().string();
  const std::string tiles = (folder_.path() / "tiles").string();
  const std::string copy = (folder_.path() / "copy").string();
  const Outcome outcome = run_with({"--home", home, "mirror", "--tiles", tiles, "--out", copy});
  EXPECT_EQ(outcome.code, ExitCode::kOk) << outcome.err;
  EXPECT_EQ(run_with({"audit", "--tiles", copy, "--genesis", home + "/genesis.json"}).code, ExitCode::kOk);
}

}  // namespace
}  // namespace kimberlite::cli

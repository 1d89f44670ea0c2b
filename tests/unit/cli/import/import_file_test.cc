// Tests imports: genesis lines, event identities, and the journals that let an import resume, even from a corrected
// file. tests/unit/registers covers file parsing.
#include "cli/import/import_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <absl/strings/str_cat.h>
#include <fstream>
#include <sstream>

#include "cli/home/files.h"
#include "cli/home/signing.h"
#include "cli/import/earlier_versions.h"
#include "cli/import/event_identity.h"
#include "cli/import/genesis_line.h"
#include "cli/import/import_check.h"
#include "cli/import/import_report.h"
#include "cli/import/journal.h"
#include "cli/import/review/review_text.h"
#include "cli/network/network_template.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/registers/assigned_ids.h"
#include "tests/unit/cli/test_log.h"
#include "tests/world/must.h"

namespace kimberlite::cli {
namespace {

TEST(ImportFile, OfflineCheckComparesTheRowsOfARegister) {
  std::string text = "Certificate No,Destination,Origin,Carats,Value,Parcels,HS code\n";
  for (int row = 1; row <= 6; ++row)
    absl::StrAppend(&text, "BW-000000", row, ",IN,BW,10.00,", row == 4 ? "90000.00" : "900.00", ",1,710231\n");
  const ImportReport check = check_lines_offline(registers::read_import(text, {}).value(), {"BW"}, nullptr);
  ASSERT_EQ(check.advice.lines.size(), 1U);
  EXPECT_EQ(check.advice.lines.front().subject, "BW-0000004");
  EXPECT_EQ(check.advice.lines.front().warnings.at(0).name, "price");
}

TEST(ImportFile, NamesTheJsonKeyOfTheEvent) {
  const auto file = registers::read_import(R"({"event":"cert.ship"})", {.format = registers::ImportFormat::kNdjson});
  EXPECT_TRUE(file->lines.at(0).fault.value().message.text().contains(R"("action", not "event")"));
}

TEST(SigningReview, ExplainsTheOfficesDate) {
  SigningReview review(1);
  review.add(1, {"receipt.confirm", "IN", {{"receipt_date", "2027-01-02"}}, {{"receipt_date", kFilledMark}}});
  std::ostringstream text;
  print_signing_review(review, text);
  EXPECT_TRUE(text.str().contains("receipt_date: today at your office")) << text.str();
}

TEST(ImportFile, ShapesAreCheckedWithoutSending) {
  const auto file = registers::read_import(
      "{\"action\":\"cert.arrive\",\"number\":\"BW-0000001\",\"actor\":\"EC\"}\n"
      "{\"action\":\"cert.arrive\",\"number\":\"BW-1\",\"actor\":\"EC\"}\n",
      {.format = registers::ImportFormat::kNdjson});
  EXPECT_FALSE(shape_fault(file->lines[0], "").has_value());
  ASSERT_TRUE(shape_fault(file->lines[1], "").has_value());
  EXPECT_EQ(shape_fault(file->lines[1], "")->reason, Reason::MALFORMED_NUMBER);
}

TEST(GenesisLine, ScenarioOf2007MatchesItsTemplate) {
  const auto wanted =
      parse_network_template(*read_file(KIMBERLITE_SOURCE_DIR "/deploy/quickstart/network-2007.toml"), "t");
  ASSERT_TRUE(wanted.has_value()) << wanted.error().to_string();
  EXPECT_EQ(wanted->genesis->participants_size(), 45);
  EXPECT_EQ(wanted->validators, (std::set<std::string>{"AE", "BW", "EC", "IN"}));
  const auto file = test::must(
      registers::read_import(*read_file(KIMBERLITE_SOURCE_DIR "/deploy/quickstart/data/scenario-2007.ndjson"),
                             {.format = registers::ImportFormat::kNdjson}));
  std::size_t beginning = 0;
  for (const auto& line : file->lines) {
    ASSERT_FALSE(line.fault.has_value()) << line.number << " " << line.fault->to_string();
    if (!is_genesis_line(line)) continue;
    ++beginning;
    EXPECT_EQ(genesis_difference(line, *wanted->genesis), std::nullopt) << line.number;
  }
  EXPECT_EQ(beginning, 64U);

  v1::Genesis other = *wanted->genesis;
  other.mutable_lots(0)->set_weight_centicarats(1);
  other.mutable_chair()->set_vice_chair("BW");
  other.mutable_participants(0)->set_role("none");
  std::size_t different = 0;
  for (const auto& line : file->lines)
    different += is_genesis_line(line) && genesis_difference(line, other).has_value() ? 1 : 0;
  EXPECT_EQ(different, 3U);
}

TEST(ImportJournal, PersistsEntriesForOneFileAndNetwork) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "imports" / "a";
  const Digest file = sha256("file");
  const Digest chain = sha256("chain");
  TestLog log(test_genesis());
  const std::string envelope = log.advance_clock(1'167'700'000'000);
  {
    auto journal = test::must(ImportJournal::open(path, file, chain));
    ASSERT_TRUE(journal->record_envelope(3, ImportStep::kEvent, envelope).has_value());
    Verdict refused{.id = id_of_signed_bytes(envelope), .node = "BW", .height = 0, .log_index = 0, .refusal = {}};
    refused.refusal = RefusalText{"WRONG_STATE", "number", "no"};
    ASSERT_TRUE(journal->record_verdict(3, ImportStep::kEvent, refused).has_value());
    ASSERT_TRUE(journal->record_envelope(4, ImportStep::kAcknowledgement, envelope).has_value());
  }
  std::ofstream(path, std::ios::app) << "{\"line\":5,\"st";  // a record truncated by a crash
  {
    const auto journal = test::must(ImportJournal::open(path, file, chain));
    ASSERT_NE(journal->find(3, ImportStep::kEvent), nullptr);
    EXPECT_EQ(journal->find(3, ImportStep::kEvent)->verdict->refusal->reason, "WRONG_STATE");
    EXPECT_EQ(journal->find(3, ImportStep::kEvent)->verdict->id, id_of_signed_bytes(envelope));
    EXPECT_EQ(journal->find(4, ImportStep::kAcknowledgement)->envelope, envelope);
    EXPECT_FALSE(journal->find(4, ImportStep::kAcknowledgement)->verdict.has_value());
    EXPECT_EQ(journal->find(5, ImportStep::kEvent), nullptr);
  }
  EXPECT_EQ(ImportJournal::open(path, sha256("other"), chain).error().reason, Reason::BAD_REQUEST);
  EXPECT_EQ(ImportJournal::open(path, file, sha256("other")).error().reason, Reason::BAD_REQUEST);
}

// Simulates a journal that was created while the disk was full.
TEST(ImportJournal, RecreatesJournalWithIncompleteHeader) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "some.kimberlite-import";
  for (const std::string left : {"", "{\"format\":1,\"fi"}) {
    std::ofstream(path, std::ios::trunc) << left;
    {
      auto journal = test::must(ImportJournal::open(path, sha256("file"), sha256("chain")));
      ASSERT_TRUE(journal->record_envelope(1, ImportStep::kEvent, "envelope"));
    }
    const auto again = test::must(ImportJournal::open(path, sha256("file"), sha256("chain")));
    EXPECT_EQ(again->find(1, ImportStep::kEvent)->envelope, "envelope");
  }
}

TEST(ImportReport, ExitCodeReflectsOutcome) {
  ImportReport report;
  const auto exit_code_after = [&](const std::optional<Error>& error) {
    report.stopped_by = error;
    return report.exit_code();
  };
  const Error unreachable{Reason::UNAVAILABLE, "127.0.0.1:1", "cannot connect"};
  const Error no_key{Reason::BAD_REQUEST, "keys/clock.key", "there is no such file"};
  EXPECT_EQ(exit_code_after(unreachable), ExitCode::kUnreachable);
  EXPECT_EQ(exit_code_after(no_key), ExitCode::kUsage);
  report.add({.line = 1, .action = "cert.ship", .outcome = LineOutcome::kAccepted, .expected = "accepted"});
  EXPECT_EQ(exit_code_after(unreachable), ExitCode::kPartlyDone);
  EXPECT_EQ(exit_code_after(no_key), ExitCode::kPartlyDone);
  EXPECT_EQ(exit_code_after({}), ExitCode::kOk);
  report.add({.line = 2,
              .action = "cert.ship",
              .outcome = LineOutcome::kRefused,
              .reason = "WRONG_STATE",
              .expected = "accepted",
              .differs = true});
  EXPECT_EQ(exit_code_after({}), ExitCode::kVerdictsDiffer);
  EXPECT_EQ(report.to_json().at("differing").get_array().size(), 1U);
}

TEST(ImportJournal, ReadOnlyJournalWritesNothing) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "a.kimberlite-import";
  auto read_only = test::must(ImportJournal::open_read_only(path, sha256("file"), sha256("chain")));
  ASSERT_TRUE(read_only->record_envelope(1, ImportStep::kEvent, "envelope"));
  EXPECT_EQ(read_only->find(1, ImportStep::kEvent)->envelope, "envelope");
  EXPECT_FALSE(std::filesystem::exists(path));
}

TEST(ImportJournal, IsLockedWhileOpen) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "a.kimberlite-import";
  {
    const auto first = test::must(ImportJournal::open(path, sha256("file"), sha256("chain")));
    EXPECT_EQ(test::error_of(ImportJournal::open(path, sha256("file"), sha256("chain"))).reason, Reason::BAD_REQUEST);
  }
  EXPECT_TRUE(ImportJournal::open(path, sha256("file"), sha256("chain")));
}

// Otherwise, after a crash before the new verdict, the next run would treat the new envelope as refused and sign a
// third.
TEST(ImportJournal, NewEnvelopeClearsEarlierVerdict) {
  const TemporaryFolder folder;
  const auto path = folder.path() / "a.kimberlite-import";
  {
    auto journal = test::must(ImportJournal::open(path, sha256("file"), sha256("chain")));
    ASSERT_TRUE(journal->record_envelope(1, ImportStep::kEvent, "first"));
    const Verdict refused{.id = {}, .node = "BW", .refusal = RefusalText{"UNKNOWN_CERTIFICATE", "", ""}};
    ASSERT_TRUE(journal->record_verdict(1, ImportStep::kEvent, refused));
    ASSERT_TRUE(journal->find(1, ImportStep::kEvent)->verdict);
    ASSERT_TRUE(journal->record_envelope(1, ImportStep::kEvent, "second"));
    EXPECT_FALSE(journal->find(1, ImportStep::kEvent)->verdict);
  }
  const auto again = test::must(ImportJournal::open(path, sha256("file"), sha256("chain")));
  EXPECT_EQ(again->find(1, ImportStep::kEvent)->envelope, "second");
  EXPECT_FALSE(again->find(1, ImportStep::kEvent)->verdict);
}

constexpr std::string_view kSupplements =
    "event,actor,number,carats,usd,parcels\n"
    "receipt.supplement,EC,BW-0000801,20.00,200.00,1\n"
    "receipt.supplement,EC,BW-0000801,20.00,200.00,1\n"
    "receipt.supplement,EC,BW-0000802,5.00,50.00,1\n";

/// A journal of a file's first version, in which all lines but the last were accepted.
class EarlierVersions : public ::testing::Test {
 protected:
  EarlierVersions() {
    const ImportFile first = *registers::read_import(kSupplements, {});
    auto journal = open("aaaaaaaaaaaaaaaa");
    const SecretKey key = SecretKey::generate();
    const Signer signer{"EC", &key};
    for (const registers::ImportLine& line : first.lines) {
      const auto nonce = std::string(16, static_cast<char>('0' + line.number));
      const SignedBytes envelope = sign_event(kChain, signer, *line.event, TimeMs{1'000}, nonce);
      Verdict verdict{.id = envelope.id, .node = "EC", .refusal = {}};
      if (&line == &first.lines.back()) verdict.refusal = RefusalText{"UNKNOWN_CERTIFICATE", "", ""};
      EXPECT_TRUE(journal.record_envelope(line.number, ImportStep::kEvent, envelope.bytes));
      EXPECT_TRUE(journal.record_verdict(line.number, ImportStep::kEvent, verdict));
    }
  }
  ImportJournal open(const std::string& digest, const std::string& name = "r.csv") {
    return *ImportJournal::open(folder_.path() / (name + "-" + digest + ".kimberlite-import"), sha256(digest), kChain);
  }

  const Digest kChain = sha256("chain");
  const TemporaryFolder folder_;
};

TEST_F(EarlierVersions, AcceptedEventsAreCarriedOver) {
  const ImportFile corrected =
      *registers::read_import(std::string(kSupplements) + "receipt.supplement,EC,BW-0000801,20.00,200.00,1\n", {});
  auto journal = open("bbbbbbbbbbbbbbbb");
  EXPECT_EQ(carry_over_accepted(journal, corrected, "", kChain, kFirstRulesVersion), (CarriedOver{2, {"r.csv"}}));
  EXPECT_TRUE(journal.find(2, ImportStep::kEvent)->verdict);
  EXPECT_TRUE(journal.find(3, ImportStep::kEvent)->verdict);
  EXPECT_EQ(journal.find(4, ImportStep::kEvent), nullptr) << "the event was refused";
  EXPECT_EQ(journal.find(5, ImportStep::kEvent), nullptr) << "a third identical line is a new event";
  EXPECT_EQ(carry_over_accepted(journal, corrected, "", kChain, kFirstRulesVersion), CarriedOver{}) << "once";

  auto third = open("cccccccccccccccc");
  EXPECT_EQ(carry_over_accepted(third, corrected, "", kChain, kFirstRulesVersion)->events, 2U)
      << "two journals record the same two events";
}

TEST_F(EarlierVersions, AreRecognizedByContentUnderAnotherName) {
  auto saved_again = open("bbbbbbbbbbbbbbbb", "r (1).csv");
  const ImportFile same = *registers::read_import(kSupplements, {});
  EXPECT_EQ(carry_over_accepted(saved_again, same, "", kChain, kFirstRulesVersion), (CarriedOver{2, {"r.csv"}}));

  std::string next_week = "event,actor,number,carats,usd,parcels\n";
  next_week += "receipt.supplement,EC,BW-0000801,20.00,200.00,1\nreceipt.supplement,EC,BW-0000803,1.00,10.00,1\n";
  auto other = open("cccccccccccccccc", "s.csv");
  EXPECT_EQ(carry_over_accepted(other, *registers::read_import(next_week, {}), "", kChain, kFirstRulesVersion),
            CarriedOver{})
      << "only one of the two lines matches the earlier file";
}

TEST_F(EarlierVersions, IgnoresOtherPartiesAndNetworks) {
  const ImportFile same = *registers::read_import(kSupplements, {});
  std::string of_others(kSupplements);
  for (std::size_t at = 0; (at = of_others.find(",EC,", at)) != std::string::npos;) of_others.replace(at, 4, ",IN,");
  auto journal = open("cccccccccccccccc");
  EXPECT_EQ(carry_over_accepted(journal, *registers::read_import(of_others, {}), "", kChain, kFirstRulesVersion),
            CarriedOver{});
  EXPECT_EQ(carry_over_accepted(journal, same, "", sha256("another chain"), kFirstRulesVersion), CarriedOver{});
}

// The journal below has the exact format of the first release, which users must be able to resume.
TEST(ImportJournal, ReadsFormatOfFirstRelease) {
  const TemporaryFolder folder;
  const Digest file = sha256("file");
  const Digest chain = sha256("chain");
  const auto path = folder.path() / ("late.csv-" + file.hex().substr(0, 16) + ".kimberlite-import");
  std::ofstream(path)
      << R"({"format":1,"file":")" << file.hex() << R"(","chain_id":")" << chain.hex() << "\"}\n"
      << R"({"line":2,"step":"event","envelope":"ZW52ZWxvcGU="})"
         "\n"
      << R"({"line":2,"step":"event","id":"00","node":"BW","outcome":"accepted","height":7,"log_index":13})"
         "\n"
      << R"({"line":3,"step":"event","envelope":"ZW52ZWxvcGU="})"
         "\n"
      << R"({"line":3,"step":"event","id":"00","node":"BW","outcome":"refused","reason":"WRONG_STATE",)"
         R"("field":"number","message":"no"})"
         "\n";
  EXPECT_EQ(ImportJournal::path_of(folder.path(), "late (1).csv", file, chain), path);
  const auto journal = test::must(ImportJournal::open(path, file, chain));
  const auto* accepted = journal->find(2, ImportStep::kEvent);
  ASSERT_TRUE(accepted != nullptr && accepted->verdict);
  EXPECT_EQ(accepted->envelope, "envelope");
  EXPECT_EQ(accepted->verdict->log_index, 13U);
  EXPECT_EQ(journal->find(3, ImportStep::kEvent)->verdict->refusal->reason, "WRONG_STATE");
}

TEST(ImportJournal, IsFoundByTheContentsOfItsFile) {
  const TemporaryFolder folder;
  const Digest file = sha256("file");
  const Digest chain = sha256("chain");
  const auto late = ImportJournal::path_of(folder.path(), "late parcels.csv", file, chain);
  EXPECT_EQ(late.filename(), "late parcels.csv-" + file.hex().substr(0, 16) + ".kimberlite-import");
  ASSERT_TRUE(ImportJournal::open(late, file, chain));
  EXPECT_EQ(ImportJournal::path_of(folder.path(), "late parcels (1).csv", file, chain), late);
  EXPECT_NE(ImportJournal::path_of(folder.path(), "late parcels (1).csv", file, sha256("other")), late);
  EXPECT_NE(ImportJournal::path_of(folder.path(), "late parcels (1).csv", sha256("other"), chain), late);
  EXPECT_EQ(ImportJournal::file_name_of(late), "late parcels.csv");
}

TEST(EventIdentity, AssignsDistinctDeterministicIdsToSupplements) {
  ImportFile file = *registers::read_import(kSupplements, {});
  const ImportFile untouched = *registers::read_import(kSupplements, {});
  registers::assign_ids(file, "", 1);
  EXPECT_EQ(file.lines[0].event->receipt_supplement().id(), "") << "rules version 1 has no supplement ids";
  registers::assign_ids(file, "", 2);
  std::set<std::string> ids;
  for (std::size_t line = 0; line < file.lines.size(); ++line) {
    const v1::Event& event = *file.lines[line].event;
    EXPECT_EQ(shape_fault(file.lines[line], ""), std::nullopt);
    EXPECT_TRUE(matches_line(event, *untouched.lines[line].event));
    ids.insert(event.receipt_supplement().id());
  }
  EXPECT_EQ(ids.size(), 3U) << "identical lines are separate deliveries";
  ImportFile again = *registers::read_import("\xEF\xBB\xBF" + std::string(kSupplements), {});
  registers::assign_ids(again, "", 2);
  EXPECT_EQ(again.lines[1].event->receipt_supplement().id(), file.lines[1].event->receipt_supplement().id())
      << "the ids are deterministic, so the ledger recognizes a repeated import";
}

// The accepted receipt has defaults filled in, but must still match a line that omits those fields.
TEST(EventIdentity, CompletedReceiptMatchesItsLine) {
  const auto event = [](const std::string& fields) {
    const std::string text = R"({"action":"receipt.confirm","number":"BW-0000001")" + fields + "}";
    return *registers::read_import(text + "\n", {.format = registers::ImportFormat::kNdjson})->lines[0].event;
  };
  const v1::Event accepted =
      event(R"(,"body":"EC-AUTHORITY","carats":"9.00","usd":"90.00","parcels":2,"exporter":"BW")");
  for (const v1::Event& line : {event(""), event(R"(,"carats":"9.00")"), accepted})
    EXPECT_TRUE(matches_line(accepted, line));
  for (const v1::Event& line : {event(R"(,"carats":"8.00")"), event(R"(,"cause":"late")")})
    EXPECT_FALSE(matches_line(accepted, line));
  EXPECT_EQ(registers::event_identity("EC", without_defaults(accepted)), registers::event_identity("EC", event("")));
}

}  // namespace
}  // namespace kimberlite::cli

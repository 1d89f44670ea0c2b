// Tests the parts of e-mail notifications: messages, the outbox, running sendmail, and news from the query tables.
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>
#include <vector>

#include "node/runtime/daemon/configuration.h"
#include "node/runtime/mail/ledger_news.h"
#include "node/runtime/mail/mailer.h"
#include "node/runtime/mail/sendmail.h"
#include "node/tables/ledger_tables.h"
#include "proto/base/encoding.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/tables/ledger_with_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime::mail {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

const office::Company kCompany{
    .trader = "BW-TRADER-01", .name = "Sample {token}", .email = "a@example.org", .wants_mail = true};

TEST(MailMessage, HasTheStandardHeadersAndAQuotedPrintableBody) {
  EXPECT_EQ(format_message({"a@example.org", "", "Hello", "a=é \n.\n"}, "kp@example.org", TimeMs{1'000}, "ab12"),
            "From: kp@example.org\nTo: a@example.org\nSubject: Hello\nDate: Thu, 01 Jan 1970 00:00:01 +0000\n"
            "Message-ID: <ab12@example.org>\nAuto-Submitted: auto-generated\nMIME-Version: 1.0\n"
            "Content-Type: text/plain; charset=UTF-8\nContent-Transfer-Encoding: quoted-printable\n\n"
            "a=3D=C3=A9=20\n.\n");
}

TEST(MailMessage, KeepsAnyTextInsideItsHeader) {
  std::string long_name;
  for (int count = 0; count < 200; ++count) long_name += "钻";
  for (const std::string& text : {std::string("x\r\nBcc: b@example.org"), std::string("=?UTF-8?B?eA==?="),
                                  std::string("\xff\n\nbody"), long_name}) {
    const std::string message = format_message({"a@example.org", text, text, long_name}, "kp@example.org", {}, "1");
    const std::vector<std::string> headers = absl::StrSplit(message.substr(0, message.find("\n\n")), '\n');
    EXPECT_EQ(std::ranges::count_if(headers, [](const std::string& line) { return line.front() != ' '; }), 9)
        << message;
    EXPECT_FALSE(message.contains("Subject: " + text));
    for (const auto line : absl::StrSplit(message, '\n')) EXPECT_LE(line.size(), 76U) << line;
    EXPECT_TRUE(std::ranges::all_of(message, [](char c) { return c == '\n' || (c >= ' ' && c <= '~'); }));
  }
  EXPECT_THAT(format_message({"a@example.org", "Gems, <b@example.org>", "", ""}, "kp@example.org", {}, "1"),
              HasSubstr("To: =?UTF-8?B?" + to_base64("Gems, <b@example.org>") + "?=\n <a@example.org>\n"));
}

TEST(MailNotifications, NeedARecipientAndForAnInvitationASite) {
  office::Notice notice{.kind = office::Notice::Kind::kInvitation, .company = kCompany, .token = "secret"};
  const Sender sender{"Botswana", "", "https://kp.example.org/"};
  EXPECT_THAT(mail_about(notice, sender, {}).value().body, HasSubstr("\nhttps://kp.example.org/enrol#secret\n"));
  EXPECT_THAT(mail_about(notice, sender, {}).value().body, testing::StartsWith("Dear Sample {token},"));
  EXPECT_FALSE(mail_about(notice, {"Botswana", "", ""}, {}));
  notice.company.email = "-oQ@example.org";
  EXPECT_FALSE(mail_about(notice, sender, {}));
  notice.kind = office::Notice::Kind::kKeySubmitted;
  EXPECT_FALSE(mail_about(notice, sender, {}));
  EXPECT_EQ(mail_about(notice, {"Botswana", "o@example.org", ""}, {}).value().to, "o@example.org");
}

TEST(MailNotifications, ListConcernsByTitleAndNeverReassureAgainstAStop) {
  const auto arrival = [](guidance::ConcernLevel level) {
    const guidance::Concern dispute{
        .kind = guidance::concern_kind("disputed"), .level = level, .values = {{"cause", "worth US$ 987"}}};
    const auto lookup = [&](const std::string& number, const std::string& trader) {
      EXPECT_EQ(number + " " + trader, "EC-0000001 BW-TRADER-01");
      return guidance::Concerns{{dispute}, {}, {}};
    };
    const LedgerNews news{.kind = LedgerNews::Kind::kArrived, .company = kCompany, .number = "EC-0000001"};
    return mail_about(news, {"Botswana", "", ""}, lookup).value();
  };
  const Mail checked = arrival(guidance::ConcernLevel::kCheck);
  EXPECT_EQ(checked.subject, "Shipment EC-0000001 has arrived");
  EXPECT_THAT(checked.body,
              testing::AllOf(HasSubstr("Confirm the delivery"), HasSubstr("- CHECK: Receipt disputed\n")));
  const Mail stopped = arrival(guidance::ConcernLevel::kStop);
  EXPECT_EQ(stopped.subject, "STOP: Shipment EC-0000001 has arrived");
  EXPECT_THAT(stopped.body, HasSubstr("Do not release, confirm or re-export"));
  EXPECT_THAT(stopped.body, testing::Not(testing::ContainsRegex("Confirm the delivery|987")));
}

TEST(MailSettings, NeedASenderAndPlainAddresses) {
  const auto faults = [](const std::string& text) { return parse_configuration(text, "/srv").error().message; };
  EXPECT_THAT(faults("[mail]\nsendmail = \"x\""), HasSubstr("mail.sendmail: must be set together with mail.from"));
  EXPECT_THAT(faults("[mail]\nfrom = \"-f@example.org\""), HasSubstr("mail.from: expected one e-mail address"));
  EXPECT_THAT(faults("[mail]\noffice = \"A <a@example.org>\""), HasSubstr("mail.office: expected one e-mail address"));
}

class MailFilesTest : public testing::Test {
 protected:
  Delivery run_script(const std::string& script, std::chrono::milliseconds timeout = kSendmailTimeout) {
    std::ofstream(program_) << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(program_, std::filesystem::perms::owner_all);
    return run_sendmail({program_, "kp@example.org", ""}, "a@example.org", std::string(200'000, 'x'), timeout);
  }

  test::TemporaryFolder folder_;
  const std::filesystem::path program_ = folder_.path() / "sendmail";
  const std::filesystem::path file_ = folder_.path() / "mail.sqlite";
};

TEST_F(MailFilesTest, SendmailReportsHowItEnded) {
  using enum Delivery::Outcome;
  EXPECT_THAT(run_sendmail({program_, "", ""}, "", "").why, HasSubstr("cannot run"));
  EXPECT_NE(sendmail_problem(program_), "");
  EXPECT_EQ(run_script("[ \"$(wc -c)\" = 200000 ]").outcome, kSent);
  EXPECT_EQ(run_script("exit 67").outcome, kRejected);
  const Delivery failed = run_script("echo no relay >&2; exit 75");
  EXPECT_EQ(failed.outcome, kFailed);
  EXPECT_THAT(failed.why, testing::EndsWith("exited with status 75: no relay"));
  EXPECT_THAT(run_script("kill -KILL $$").why, HasSubstr("signal 9"));
  EXPECT_THAT(run_script("sleep 600", std::chrono::milliseconds(50)).why, HasSubstr("did not finish in time"));
  EXPECT_EQ(sendmail_problem(program_), "");
  EXPECT_FALSE(needs_privileges(program_));
  std::filesystem::permissions(program_, std::filesystem::perms::set_gid, std::filesystem::perm_options::add);
  EXPECT_TRUE(needs_privileges(program_));
}

TEST_F(MailFilesTest, OutboxRetriesWithGrowingDelaysAndThenGivesUp) {
  Outbox outbox = Outbox::open(file_, {7, TimeMs{1}}).value();
  ASSERT_TRUE(outbox.add("a@example.org", "text", {}));
  TimeMs now;
  for (const std::int64_t minutes : {1, 2, 4, 8, 16, 32, 60, 60}) {
    ASSERT_TRUE(outbox.postpone(outbox.next_due(now).value().value(), now));
    now.value += minutes * 60'000;
    EXPECT_FALSE(outbox.next_due(TimeMs{now.value - 1}).value()) << minutes;
  }
  outbox = Outbox::open(file_, {99, TimeMs{2}}).value();
  EXPECT_EQ(outbox.cursor().value().next_index, 7U);
  EXPECT_EQ(outbox.next_due({}).value().value().message, "text");
  EXPECT_EQ(outbox.expire(TimeMs{kMailLifetimeMs - 1}).value(), 0);
  EXPECT_EQ(outbox.expire(TimeMs{kMailLifetimeMs}).value(), 1);
  EXPECT_EQ(std::filesystem::status(file_).permissions(), std::filesystem::perms{0600});
}

TEST_F(MailFilesTest, OutboxIsBounded) {
  Outbox outbox = Outbox::open(file_, {}).value();
  ASSERT_TRUE(outbox.transact([&]() -> Result<void> {
    for (std::int64_t count = 0; count < kWaitingMailsMax; ++count) TRY(outbox.add("", "", {}));
    return {};
  }));
  EXPECT_EQ(outbox.add("", "", {}).error().reason, Reason::RECORD_FULL);
}

TEST_F(MailFilesTest, ADamagedOutboxIsReplaced) {
  std::ofstream(file_) << std::string(5'000, 'x');
  Mailer mailer({.settings = {program_, "kp@example.org", ""},
                 .participant = "BW",
                 .public_address = "",
                 .outbox_file = file_,
                 .tables_file = {},
                 .office_file = {},
                 .participant_name = [] { return "Botswana"; },
                 .log_size = [] { return LogSize{}; },
                 .block_time = {},
                 .concerns = {}});
  EXPECT_TRUE(mailer.send({.kind = office::Notice::Kind::kApplicationRejected, .company = kCompany}));
  EXPECT_EQ(mailer.counts().waiting, 1U);
}

TEST_F(MailFilesTest, TheOfficeHearsOfEveryDiscrepancyThatIsItsTask) {
  using enum LedgerNews::Kind;
  using namespace kimberlite::test;
  v1::Genesis genesis = small_genesis(kNewestRulesVersion);
  ledger::add_unconnected_participants(genesis);
  tables::LedgerWithTables played(genesis);
  auto database = tables::Database::open(played.file(), tables::Database::Mode::kRead).value();
  auto store = office::Store::open(folder_.path() / "office.sqlite").value();
  std::uint64_t next_index = 0;
  const auto kinds_for = [&](const std::string& participant) {
    const NewsBatch batch =
        read_news(database, store, participant, next_index, 999, [](Height) { return true; }).value();
    next_index = batch.next_index;
    std::vector<LedgerNews::Kind> kinds;
    std::ranges::transform(batch.news, std::back_inserter(kinds), &LedgerNews::kind);
    return kinds;
  };
  test::World& world = played.world;
  const auto about_it = [](const char* event) { return with(event, {{"number", kNumber}}); };
  accept(world, office_key("BW"), production(world, kNumber, "EC"), ship(kNumber));
  accept(world, trader("EC"), acknowledge(kNumber, kWeight));
  EXPECT_THAT(kinds_for("EC"), ElementsAre());
  accept(world, trader("EC"), with(acknowledge(kNumber, kWeight), {{"seals_intact", false}}));
  EXPECT_THAT(kinds_for("EC"), ElementsAre(kImporterReport));
  for (const char* participant : {"BW", "EC"}) {
    accept(world, root("IN"), about_it(R"({"action":"cert.second_paper","found":"at the airport"})"));
    EXPECT_THAT(kinds_for(participant), ElementsAre(kDuplicate));
  }
  accept(world, office_key("EC"), confirm(kNumber, "EC"));
  accept(world, trader("EC"), about_it(R"({"action":"receipt.dispute","cause":"stones are missing"})"));
  EXPECT_THAT(kinds_for("EC"), ElementsAre(kDispute));

  accept(world, office_key("EC"), ledger::record_printed(world, "AO-0000123", "EC"));
  accept(world, office_key("IN"),
         with(ledger::record_printed(world, "AO-0000123", "IN"), {{"duplicate_cause", "a copy"}}));
  EXPECT_THAT(kinds_for("EC"), ElementsAre(kPresentedTwice));
  ledger::connect(world, "AO");
  accept(world, office_key("AO"), ledger::contest("AO-0000123-EC"));
  EXPECT_THAT(kinds_for("EC"), ElementsAre(kContested));
}

TEST_F(MailFilesTest, NewsConcernsOnlyOwnTradersAndRecentBlocks) {
  ASSERT_TRUE(tables::LedgerTables::open(file_, Digest()).value().close());
  auto ledger = tables::Database::open(file_, tables::Database::Mode::kWrite).value();
  ASSERT_TRUE(ledger.run(
      "UPDATE tables SET log_size = 5;"
      "INSERT INTO certificates (key, state, exporter, importer, importer_trader, printed_number, issued) VALUES"
      "  ('EC-1', 'shipped', 'EC', 'BW', 'T', NULL, '2008-01-01'),"
      "  ('EC-2', 'shipped', 'EC', 'IN', 'T', NULL, '2008-01-01'),"
      "  ('AO-3-BW', 'held', 'AO', 'BW', 'T', 'AO-3', '2008-01-01');"
      "INSERT INTO keys (key, party, kind, holder, awaits_approval) VALUES ('ab', 'BW', 'trader', 'T', 0);"
      "INSERT INTO event_key_register (log_index, position, public_key) VALUES (4, 0, 'ab');"
      "INSERT INTO events (log_index, position, height, party, action, number) VALUES"
      "  (1, 0, 1, 'EC', 'cert.ship', 'EC-1'), (2, 0, 2, 'EC', 'cert.ship', 'EC-2'),"
      "  (3, 0, 2, 'BW', 'cert.record', 'AO-3'), (4, 0, 2, 'BW', 'key.register', NULL)"));
  auto store = office::Store::open(folder_.path() / "office.sqlite").value();
  ASSERT_TRUE(store.execute("INSERT INTO companies VALUES ('T', 'Sample', '', '', '', 1)"));
  const NewsBatch batch = read_news(ledger, store, "BW", 0, 9, [](Height height) { return height.value > 1; }).value();
  EXPECT_EQ(batch.next_index, 5U);
  ASSERT_EQ(batch.news.size(), 2U);
  EXPECT_EQ(batch.news[0].number, "AO-3-BW");
  EXPECT_EQ(batch.news[0].kind, LedgerNews::Kind::kHeld);
  EXPECT_EQ(batch.news[1].kind, LedgerNews::Kind::kKeyApproved);
  EXPECT_EQ(read_news(ledger, store, "BW", 8, 9, {}).value().next_index, 8U) << "the tables are being rebuilt";
}

}  // namespace
}  // namespace kimberlite::runtime::mail

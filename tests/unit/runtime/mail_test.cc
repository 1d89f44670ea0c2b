// Tests the parts of e-mail notifications: messages, the outbox, running sendmail, and the mailer's warnings.
#include <absl/strings/str_split.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "node/office/store.h"
#include "node/runtime/daemon/configuration.h"
#include "node/runtime/mail/mailer.h"
#include "node/runtime/mail/sendmail.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/encoding.h"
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
  const auto arrival = [](facts::ConcernLevel level) {
    const facts::Concern dispute{
        .kind = facts::concern_kind("disputed"), .level = level, .values = {{"cause", "worth US$ 987"}}};
    const auto lookup = [&](const std::string& number, const std::string& trader) {
      EXPECT_EQ(number + " " + trader, "EC-0000001 BW-TRADER-01");
      return facts::Concerns{{dispute}, {}, {}};
    };
    const LedgerNews news{.kind = LedgerNews::Kind::kStateChanged,
                          .company = kCompany,
                          .number = "EC-0000001",
                          .change = {v1::CERTIFICATE_STATE_ARRIVED},
                          .is_importer = true};
    return mail_about(news, {"Botswana", "", ""}, lookup).value();
  };
  const Mail checked = arrival(facts::ConcernLevel::kCheck);
  EXPECT_EQ(checked.subject, "Shipment EC-0000001 has arrived");
  EXPECT_THAT(checked.body,
              testing::AllOf(HasSubstr("Confirm the delivery"), HasSubstr("- CHECK: Receipt disputed\n")));
  const Mail stopped = arrival(facts::ConcernLevel::kStop);
  EXPECT_EQ(stopped.subject, "STOP: Shipment EC-0000001 has arrived");
  EXPECT_THAT(stopped.body, HasSubstr("Do not release, confirm or re-export"));
  EXPECT_THAT(stopped.body, testing::Not(testing::ContainsRegex("Confirm the delivery|987")));
}

TEST(MailNotifications, CoverEveryStateOfACertificate) {
  const auto no_concerns = [](const std::string&, const std::string&) { return facts::Concerns(); };
  std::vector<v1::CertificateState> hidden_from_importer;
  for (int value = 1; value <= v1::CertificateState_MAX; ++value) {
    const auto state = static_cast<v1::CertificateState>(value);
    SCOPED_TRACE(v1::CertificateState_Name(state));
    LedgerNews news{.kind = LedgerNews::Kind::kStateChanged, .company = kCompany, .number = "EC-1", .change = {state}};
    const auto mail = [&] { return mail_about(news, {"Botswana", "", ""}, no_concerns); };
    ASSERT_TRUE(mail()) << "add the state to kStateWordings";
    EXPECT_THAT(mail().value().subject, HasSubstr("EC-1"));
    EXPECT_FALSE(mail().value().body.contains("Confirm the delivery"));
    news.is_importer = true;
    if (!mail()) hidden_from_importer.push_back(state);
    news.change.signer = kCompany.trader;
    EXPECT_FALSE(mail());
  }
  EXPECT_THAT(hidden_from_importer, ElementsAre(v1::CERTIFICATE_STATE_PENDING_COAPPROVAL, v1::CERTIFICATE_STATE_ISSUED,
                                                v1::CERTIFICATE_STATE_VOIDED, v1::CERTIFICATE_STATE_EXPIRED));
}

TEST(MailSettings, NeedASenderAndPlainAddresses) {
  const auto faults = [](const std::string& text) { return parse_configuration(text, "/srv").error().message.text(); };
  EXPECT_THAT(faults("[mail]\nsendmail = \"x\""), HasSubstr("mail.sendmail: must be set together with mail.from"));
  EXPECT_THAT(faults("[mail]\nfrom = \"-f@example.org\""), HasSubstr("mail.from: expected one e-mail address"));
  EXPECT_THAT(faults("[mail]\noffice = \"A <a@example.org>\""), HasSubstr("mail.office: expected one e-mail address"));
}

class MailFilesTest : public testing::Test {
 protected:
  void write_script(const std::string& script) {
    std::ofstream(program_) << "#!/bin/sh\n" << script << "\n";
    std::filesystem::permissions(program_, std::filesystem::perms::owner_all);
  }
  Delivery run_script(const std::string& script, std::chrono::milliseconds timeout = kSendmailTimeout) {
    write_script(script);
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
  ASSERT_TRUE(outbox.add({"a@example.org", "text"}, {}));
  TimeMs now;
  for (const std::int64_t minutes : {1, 2, 4, 8, 16, 32, 60, 60}) {
    ASSERT_TRUE(outbox.postpone(outbox.next_due(now).value().value(), false, now));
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

TEST_F(MailFilesTest, OutboxRetriesWhatAClockThatWasAheadHasPostponed) {
  Outbox outbox = Outbox::open(file_, {}).value();
  ASSERT_TRUE(outbox.add({"a@example.org", "text"}, {}));
  ASSERT_TRUE(outbox.postpone(outbox.next_due({}).value().value(), false, TimeMs{kMailLifetimeMs}));
  EXPECT_TRUE(outbox.next_due({}).value());
}

TEST_F(MailFilesTest, OutboxIsBounded) {
  Outbox outbox = Outbox::open(file_, {}).value();
  ASSERT_TRUE(outbox.transact([&]() -> Result<void> {
    for (std::int64_t count = 0; count < kWaitingMailsMax; ++count) TRY(outbox.add({}, {}));
    return {};
  }));
  EXPECT_EQ(outbox.add({}, {}).error().reason, Reason::RECORD_FULL);
}

TEST_F(MailFilesTest, ASentMessageDiscardsTheEarlierOnesOnItsTopic) {
  Outbox outbox = Outbox::open(file_, {}).value();
  for (const WaitingMail& mail :
       {WaitingMail{"a@example.org", "arrived", "T", "EC-1"}, {"a@example.org", "other", "T"}}) {
    ASSERT_TRUE(outbox.add(mail, {}));
    ASSERT_TRUE(outbox.postpone(outbox.next_due({}).value().value(), false, {}));
  }
  ASSERT_TRUE(outbox.add({"a@example.org", "seized", "T", "EC-1"}, {}));
  ASSERT_TRUE(outbox.remove_sent(outbox.next_due({}).value().value()));
  EXPECT_EQ(outbox.update_state({}).value().waiting, 1);
  EXPECT_EQ(outbox.next_due(TimeMs{kRetryFirstMs}).value().value().message, "other");
}

TEST_F(MailFilesTest, ARestoredOutboxKeepsItsMessagesButSkipsEarlierEvents) {
  ASSERT_TRUE(Outbox::open(file_, {7, TimeMs{1}}).value().add({"a@example.org", "text"}, {}));
  ASSERT_TRUE(Outbox::adopt_restored(file_, TimeMs{9}));
  Outbox outbox = Outbox::open(file_, {}).value();
  EXPECT_EQ(outbox.cursor().value().enabled, TimeMs{9});
  EXPECT_TRUE(outbox.next_due({}).value());
}

TEST_F(MailFilesTest, AnOutboxOfRelease040KeepsItsMessages) {
  ASSERT_TRUE(
      tables::Database::open(file_, tables::Database::Mode::kWrite)
          .value()
          .run("CREATE TABLE messages (id INTEGER PRIMARY KEY AUTOINCREMENT, recipient TEXT NOT NULL, message TEXT NOT "
               "NULL,"
               "  created_ms INTEGER NOT NULL, due_ms INTEGER NOT NULL DEFAULT 0, failures INTEGER NOT NULL DEFAULT 0);"
               "CREATE TABLE log_cursor (next_index INTEGER NOT NULL, enabled_ms INTEGER NOT NULL);"
               "INSERT INTO messages VALUES (1, 'a@example.org', 'text', 0, 9, 2); INSERT INTO log_cursor VALUES (7, "
               "0)"));
  Outbox outbox = Outbox::open(file_, {}).value();
  EXPECT_EQ(outbox.cursor().value().next_index, 7U);
  EXPECT_EQ(outbox.next_due({}).value().value().message, "text");
  EXPECT_TRUE(outbox.update_state({}).value().is_channel_failing);
  ASSERT_TRUE(outbox.retire_address("T", "a@example.org", "b@example.org"));
  EXPECT_FALSE(outbox.next_due({}).value()) << "it may be an invitation, or another company's message";
}

TEST_F(MailFilesTest, ACorrectedAddressGetsTheWaitingMessages) {
  const auto text = [](const std::string& to, const std::string& name) {
    return format_message({to, name, "For a@example.org", "a@example.org\n"}, "kp-a@example.org", {}, "id");
  };
  const std::string old = "a@example.org";
  const std::string corrected = "owner@example.net";
  Outbox outbox = Outbox::open(file_, {}).value();
  for (const WaitingMail& mail : {WaitingMail{old, text(old, "Gems"), "T"},
                                  WaitingMail{old, text(old, ""), "T", "shipment"}, WaitingMail{old, "other", "U"}})
    ASSERT_TRUE(outbox.add(mail, {}));
  ASSERT_TRUE(outbox.postpone(outbox.next_due({}).value().value(), true, {}));
  ASSERT_TRUE(outbox.retire_address("T", old, corrected));
  EXPECT_EQ(outbox.update_state({}).value().failed, 0);
  std::vector<std::pair<std::string, std::string>> sent;
  while (const auto mail = outbox.next_due({}).value()) {
    sent.emplace_back(mail->to, mail->message);
    ASSERT_TRUE(outbox.remove_sent(*mail));
  }
  EXPECT_THAT(sent, ElementsAre(std::pair(corrected, text(corrected, "Gems")),
                                std::pair(corrected, text(corrected, "")), std::pair(old, std::string("other"))));
}

/// A mailer whose mail server refuses every address that starts with "bad", as msmtp reports it.
class MailerTest : public MailFilesTest {
 protected:
  MailerTest() { write_script("case $5 in bad*) echo '530 Authentication required'; exit 65;; esac"); }

  void restart() {
    restart_without_network();
    mailer_->set_status(true, false, {});
  }
  void restart_without_network() {
    mailer_.reset();
    mailer_ = std::make_unique<Mailer>(
        MailerParts{.settings = {program_, "kp@example.org", ""},
                    .participant = "BW",
                    .public_address = "https://kp.example.org",
                    .outbox_file = file_,
                    .tables_file = {},
                    .use_office = [this](const auto& read) -> Result<void> {
                      TRY_ASSIGN(auto store, office::Store::open(office_file_));
                      return read(store);
                    },
                    .participant_name = [] { return "Botswana"; },
                    .log_size = [] { return LogSize{}; },
                    .block_time = {},
                    .last_block_time = [this] { return TimeMs{wall_now_ms().value - clock_ahead_ms_}; },
                    .certificate = {},
                    .key_status = {},
                    .concerns = {},
                    .is_current_node =
                        [this] {
                          ++rounds_;
                          return is_current_.load();
                        }});
  }
  /// Notifies the company whose pseudonym and mailbox are both `name`.
  bool send(const std::string& name, office::Notice::Kind kind = office::Notice::Kind::kApplicationRejected) {
    return mailer_->send(
        {.kind = kind, .company = {.trader = name, .name = "", .email = name + "@example.org", .wants_mail = true}});
  }
  template <typename Condition>
  static bool eventually(const Condition& holds) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (!holds() && std::chrono::steady_clock::now() < deadline)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return holds();
  }
  void fail_once() {
    const std::uint64_t before = mailer_->counts().failures;
    send("bad");
    ASSERT_TRUE(eventually([&] { return mailer_->counts().failures > before; }));
  }

  /// Waits until the mailer has looked for work from start to end.
  void wait_for_round() {
    const int before = rounds_;
    ASSERT_TRUE(eventually([&] { return rounds_ > before + 1; }));
  }

  const std::filesystem::path office_file_ = file_.parent_path() / "office.sqlite";
  std::atomic<std::int64_t> clock_ahead_ms_{};  // of the last block
  std::atomic<int> rounds_;
  std::atomic<bool> is_current_{true};
  std::unique_ptr<Mailer> mailer_;
};

TEST_F(MailerTest, KeepsRefusedMailAndWarnsAlsoAfterARestart) {
  restart();
  fail_once();
  EXPECT_THAT(mailer_->warnings(), ElementsAre(HasSubstr("cannot send e-mail")));
  EXPECT_THAT(outbox_problem(file_), HasSubstr("has not accepted 1 of"));
  restart();
  EXPECT_THAT(mailer_->warnings(), ElementsAre(HasSubstr("cannot send e-mail")));
  EXPECT_EQ(mailer_->counts().failing, 1U);

  mailer_.reset();
  write_script("exit 0");
  restart();
  ASSERT_TRUE(eventually([&] { return mailer_->counts().sent == 1; }));
  EXPECT_THAT(mailer_->warnings(), ElementsAre());
  EXPECT_EQ(outbox_problem(file_), "");
}

TEST_F(MailerTest, OneWrongAddressBlocksNothingAndEndsWithItsCorrection) {
  restart();
  fail_once();
  EXPECT_FALSE(send("good")) << "as far as the node knows, nothing gets through";
  ASSERT_TRUE(eventually([&] { return mailer_->counts().sent == 1; }));
  restart();
  ASSERT_TRUE(eventually([&] { return mailer_->counts().failures == 1; }));
  EXPECT_THAT(mailer_->warnings(), ElementsAre(HasSubstr("although later messages were sent")));
  EXPECT_TRUE(mailer_->is_failing_for("bad"));
  EXPECT_FALSE(mailer_->is_failing_for("good"));
  EXPECT_TRUE(send("good"));
  send("bad", office::Notice::Kind::kAddressRetired);
  EXPECT_THAT(mailer_->warnings(), ElementsAre());
  EXPECT_EQ(mailer_->counts().failing, 0U);
}

TEST_F(MailerTest, SendsRefusedMailToTheCorrectedAddress) {
  restart();
  fail_once();
  mailer_->send({.kind = office::Notice::Kind::kAddressRetired,
                 .company = {.trader = "bad", .name = "", .email = "bad@example.org"},
                 .new_address = "good@example.org"});
  ASSERT_TRUE(eventually([&] { return mailer_->counts().sent == 1; }));
  EXPECT_THAT(mailer_->warnings(), ElementsAre());
}

TEST_F(MailerTest, ReportsMailThatItGaveUpForADay) {
  ASSERT_TRUE(Outbox::open(file_, {}).value().add({"a@example.org", "from 1970"}, {}));
  restart();
  ASSERT_TRUE(eventually([&] { return !mailer_->warnings().empty(); }));
  EXPECT_EQ(mailer_->counts().dropped, 1U);
  restart();
  EXPECT_THAT(mailer_->warnings(), ElementsAre(HasSubstr("has given up e-mail")));
  mailer_.reset();
  const TimeMs tomorrow{wall_now_ms().value + kLossMemoryMs};
  EXPECT_FALSE(Outbox::open(file_, {}).value().update_state(tomorrow).value().has_dropped);
}

TEST_F(MailerTest, GivesNothingUpWhileItsClockIsAhead) {
  clock_ahead_ms_ = 2 * kMailLifetimeMs;
  const TimeMs written{wall_now_ms().value - clock_ahead_ms_};
  ASSERT_TRUE(Outbox::open(file_, {}).value().add({"a@example.org", "text"}, written));
  restart();
  ASSERT_TRUE(eventually([&] { return mailer_->counts().sent + mailer_->counts().dropped > 0; }));
  EXPECT_EQ(mailer_->counts().dropped, 0U);
}

TEST_F(MailerTest, ReportsALostOrDamagedOutboxOnlyIfMailWasWaiting) {
  const auto damage = [&] { std::ofstream(file_) << std::string(5'000, 'x'); };
  const auto is_reported = [&] {
    return eventually(
        [&] { return testing::Value(mailer_->warnings(), ElementsAre(HasSubstr("was lost or damaged"))); });
  };
  damage();
  restart();
  fail_once();
  EXPECT_THAT(mailer_->warnings(), ElementsAre(HasSubstr("cannot send e-mail")));
  std::filesystem::remove(file_);
  EXPECT_TRUE(is_reported()) << "deleted while the node runs";
  for (const bool is_deleted : {true, false}) {
    mailer_.reset();
    Outbox::discard(file_);
    restart();
    EXPECT_THAT(mailer_->warnings(), ElementsAre());
    fail_once();
    mailer_.reset();
    is_deleted ? void(std::filesystem::remove(file_)) : damage();
    EXPECT_NE(outbox_problem(file_), "");
    restart();
    EXPECT_TRUE(is_reported()) << is_deleted;
  }
}

TEST_F(MailerTest, SendsNothingBeforeTheNodeKnowsWhetherItWasReplaced) {
  ASSERT_TRUE(Outbox::open(file_, {}).value().add({"a@example.org", "text"}, wall_now_ms()));
  restart_without_network();
  mailer_->set_status(false, true, {});
  wait_for_round();
  EXPECT_EQ(mailer_->counts().sent, 0U);
  EXPECT_THAT(mailer_->warnings(), ElementsAre());
  mailer_->set_status(true, true, {});
  mailer_->set_status(false, true, {});
  EXPECT_TRUE(eventually([&] { return mailer_->counts().sent == 1; })) << "a later stall holds nothing back";
}

TEST_F(MailerTest, SendsOnlyInvitationsWhoseLinksStillWork) {
  auto records = office::Store::create(office_file_).value();
  const auto invite = [&](std::int64_t id, const std::string& name) {
    ASSERT_TRUE(
        records.execute("INSERT INTO invitations (id, state, office, trader, name, salt, replaces, created_ms, "
                        "expires_ms, token_digest) "
                        "VALUES (?1, 'open', '', '', '', '', '', 0, 0, ?1)",
                        {id}));
    mailer_->send({.kind = office::Notice::Kind::kInvitation,
                   .company = {.trader = name, .name = "", .email = name + "@example.org", .wants_mail = true},
                   .id = id});
  };
  restart();
  invite(1, "bad");
  ASSERT_TRUE(eventually([&] { return mailer_->is_failing_for("bad"); }));
  ASSERT_TRUE(records.execute("UPDATE invitations SET state = 'cancelled'", {}));
  ASSERT_TRUE(eventually([&] { return mailer_->counts().waiting == 0; }));
  EXPECT_THAT(mailer_->warnings(), ElementsAre());

  restart_without_network();
  for (const std::int64_t id : {2, 3, 4}) invite(id, "good");
  ASSERT_TRUE(records.execute("UPDATE invitations SET state = iif(id = 2, 'cancelled', 'submitted') WHERE id < 4", {}));
  mailer_->set_status(true, true, {});
  ASSERT_TRUE(eventually([&] { return mailer_->counts().waiting == 0 && mailer_->counts().sent > 0; }));
  EXPECT_EQ(mailer_->counts().sent, 1U);
}

TEST_F(MailerTest, AReplacedNodeHoldsBackItsMail) {
  is_current_ = false;
  restart();
  send("good");
  ASSERT_TRUE(eventually([&] { return testing::Value(mailer_->warnings(), ElementsAre(HasSubstr("holds back"))); }));
  mailer_.reset();
  EXPECT_EQ(Outbox::open(file_, {}).value().update_state({}).value().waiting, 1);
}

}  // namespace
}  // namespace kimberlite::runtime::mail

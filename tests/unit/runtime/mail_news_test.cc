// Tests which events on the ledger cause e-mail, with the real rules, tables and mailer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "node/ledger/transaction.h"
#include "node/office/people/people.h"
#include "node/runtime/mail/mailer.h"
#include "node/runtime/platform/clock.h"
#include "proto/rules_features.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_5/correction_events.h"
#include "tests/unit/tables/ledger_with_tables.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::runtime::mail {
namespace {

using namespace kimberlite::test;
using testing::ElementsAre;

class MailNews : public testing::Test {
 protected:
  using Subjects = std::vector<std::string>;

  MailNews() {
    for (const char* trader : {"BW-TRADER-01", "EC-TRADER-01"})
      EXPECT_TRUE(store_.execute("INSERT INTO companies VALUES (?, 'Sample', '', 'a@example.org', '', 1)", {trader}));
    std::ofstream(program_) << "#!/bin/sh\nsed -n 's/^Subject: //p' >> \"$0.out\"\n";
    std::filesystem::permissions(program_, std::filesystem::perms::owner_all);
  }

  static v1::Genesis genesis() {
    v1::Genesis partial = small_genesis(kNewestRulesVersion);
    ledger::add_unconnected_participants(partial);
    return partial;
  }
  template <typename... Events>
  void sign_as(const Signer& signer, const Events&... events) {
    const std::lock_guard lock(world_mutex_);
    accept(world_, signer, events...);
  }
  void ship_to_ec(const std::string& number) {
    sign_as(office_key("BW"), production(world_, number, "EC"), ship(number));
  }
  CertificateLookup certificates() {
    return [this](const std::string& id) {
      const std::lock_guard lock(world_mutex_);
      return ledger::Transaction(world_.state()).find<v1::CertificateRecord>(id);
    };
  }
  office::KeyStatusLookup key_statuses(const std::string& participant) {
    return [this, participant](std::string_view key) {
      const std::lock_guard lock(world_mutex_);
      return office::key_status(world_.state(), participant, wall_now_ms(), key);
    };
  }
  /// Stores the person of the key `office_key("BW", mailbox)`, and returns the event that registers that key.
  v1::Event new_person(const std::string& kind, const std::string& holder, const std::string& mailbox) {
    const std::string key = office_key("BW", mailbox).public_key().hex();
    const office::Person person{0, kind, holder, "Sample", mailbox + "@example.org"};
    office::link_key(store_, key, office::find_or_add_person(store_, person).value()).value();
    return ledger::event_from({{"action", "key.register"},
                               {"public_key", key},
                               {"kind", kind == "officer" ? "body" : kind},
                               {"holder", holder},
                               {"exporting", kind == "officer"}});
  }
  std::uint64_t log_size() { return std::stoull(played_.rows("SELECT log_size FROM tables").at(0)); }

  /// Returns the kinds of the office's news since the last call.
  std::vector<LedgerNews::Kind> tasks_of(const std::string& participant) {
    auto database = tables::Database::open(played_.file(), tables::Database::Mode::kRead).value();
    const NewsSources sources{database, store_, participant, certificates(), key_statuses(participant)};
    const NewsBatch batch = read_news(sources, next_index_, log_size(), [](Height) { return true; }).value();
    next_index_ = batch.next_index;
    std::vector<LedgerNews::Kind> kinds;
    for (const LedgerNews& news : batch.news)
      if (!news.page.empty()) kinds.push_back(news.kind);
    return kinds;
  }

  /// Starts a node's mailer, which has not caught up yet. A new outbox begins at `final_size_`.
  void start(const std::string& participant) {
    mailer_.reset();
    mailer_ = std::make_unique<Mailer>(
        MailerParts{.settings = {program_, "kp@example.org", ""},
                    .participant = participant,
                    .public_address = "",
                    .outbox_file = outbox_,
                    .tables_file = played_.file(),
                    .use_office = [file = office_file_](const auto& read) -> Result<void> {
                      TRY_ASSIGN(auto store, office::Store::open(file));
                      return read(store);
                    },
                    .participant_name = [] { return "Sample"; },
                    .log_size = [this] { return LogSize{final_size_.load()}; },
                    .block_time = [this](Height) { return TimeMs{wall_now_ms().value - block_age_ms_}; },
                    .last_block_time = wall_now_ms,
                    .certificate = certificates(),
                    .key_status = key_statuses(participant),
                    .concerns = [](const std::string&, const std::string&) { return facts::Concerns(); },
                    .is_current_node = [this] { return is_current_.load(); }});
  }
  Height height() { return Height{std::stoull(played_.rows("SELECT height FROM tables").at(0))}; }
  template <typename Condition>
  static bool eventually(const Condition& holds) {
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
    while (!holds() && std::chrono::steady_clock::now() < deadline)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
    return holds();
  }
  /// Lets the mailer work through the log, and returns the subjects that it has sent since the last call.
  Subjects sent() {
    final_size_ = log_size();
    EXPECT_TRUE(eventually([&] {
      auto outbox = tables::Database::open(outbox_, tables::Database::Mode::kRead).value();
      auto row = outbox.prepare("SELECT next_index FROM log_cursor WHERE NOT EXISTS (SELECT 1 FROM messages)").value();
      return row.step().value() && std::cmp_equal(row.number(0), final_size_.load());
    }));
    Subjects subjects;
    std::ifstream file(program_ + ".out");
    for (std::string line; std::getline(file, line);) subjects.push_back(line);
    std::filesystem::remove(program_ + ".out");
    return subjects;
  }

  TemporaryFolder folder_;
  const std::string program_ = (folder_.path() / "sendmail").string();
  const std::filesystem::path outbox_ = folder_.path() / "mail.sqlite";
  std::filesystem::path office_file_ = folder_.path() / "office.sqlite";
  office::Store store_ = office::Store::create(office_file_).value();
  tables::LedgerWithTables played_{genesis()};
  test::World& world_ = played_.world;
  std::mutex world_mutex_;
  std::uint64_t next_index_{};
  std::atomic<std::uint64_t> final_size_;
  std::atomic<std::int64_t> block_age_ms_;
  std::atomic<bool> is_current_{true};
  std::unique_ptr<Mailer> mailer_;
};

TEST_F(MailNews, TheOfficeHearsOfEveryDiscrepancyThatIsItsTask) {
  using enum LedgerNews::Kind;
  const auto about_it = [](const char* event) { return with(event, {{"number", kNumber}}); };
  ship_to_ec(kNumber);
  sign_as(trader("EC"), acknowledge(kNumber, kWeight));
  EXPECT_THAT(tasks_of("EC"), ElementsAre());
  for (const v1::Event& report : {acknowledge(kNumber, kWeight / 2), with(acknowledge(kNumber), {{"parcels", 7}}),
                                  with(acknowledge(kNumber), {{"seals_intact", false}})}) {
    sign_as(trader("EC"), report);
    EXPECT_THAT(tasks_of("EC"), ElementsAre(kImporterReport));
  }
  const v1::Event duplicate = about_it(R"({"action":"cert.second_paper","found":"at the airport"})");
  for (const char* participant : {"BW", "EC"}) {
    sign_as(root("IN"), duplicate);
    EXPECT_THAT(tasks_of(participant), ElementsAre(kDuplicate));
  }
  sign_as(office_key("EC"), duplicate);
  EXPECT_THAT(tasks_of("EC"), ElementsAre()) << "the office's own report";
  sign_as(office_key("EC"), confirm(kNumber, "EC"));
  sign_as(trader("EC"), about_it(R"({"action":"receipt.dispute","cause":"stones are missing"})"));
  EXPECT_THAT(tasks_of("EC"), ElementsAre(kDispute));

  sign_as(office_key("EC"), ledger::record_printed(world_, "AO-0000123", "EC"));
  sign_as(office_key("IN"), with(ledger::record_printed(world_, "AO-0000123", "IN"), {{"duplicate_cause", "a copy"}}));
  EXPECT_THAT(tasks_of("EC"), ElementsAre(kPresentedTwice));
  ledger::connect(world_, "AO");
  sign_as(office_key("AO"), ledger::contest("AO-0000123-EC"));
  EXPECT_THAT(tasks_of("EC"), ElementsAre(kContested));
}

TEST_F(MailNews, TheImporterHearsOfEachChangeOnce) {
  start("EC");
  mailer_->set_status(true, true, height());
  ship_to_ec(kNumber);
  sign_as(office_key("EC"), arrive(kNumber), seize(kNumber));
  sign_as(office_key("EC"), release(kNumber), refuse(kNumber));
  sign_as(office_key("BW"), production(world_, "BW-0000002", "EC"), void_certificate("BW-0000002"));
  sign_as(office_key("BW"), production(world_, "BW-0000003", "IN"), ship("BW-0000003"));
  ship_to_ec("BW-0000004");
  sign_as(office_key("BW"), lost("BW-0000004"), replace(world_.today(), "BW-0000005", "BW-0000004", "EC"));
  sign_as(office_key("EC"),
          with(ledger::record_printed(world_, "AO-0000123", "EC"), {{"importer_trader", "EC-TRADER-01"}}));
  EXPECT_THAT(sent(), ElementsAre("Shipment BW-0000001 is on its way", "Shipment BW-0000001 has arrived",
                                  "Shipment BW-0000001 was seized", "Shipment BW-0000001 was released",
                                  "The import of BW-0000001 was refused", "Shipment BW-0000004 is on its way",
                                  "Shipment BW-0000004 was reported as lost", "Certificate BW-0000004 was replaced",
                                  "Shipment BW-0000005 is on its way", "Shipment AO-0000123-EC has arrived"));

  sign_as(office_key("EC"), close_certificate(kNumber));
  sign_as(trader("EC"), acknowledge("BW-0000005", kWeight / 2));
  sign_as(office_key("EC"), ledger::void_record("AO-0000123-EC"));
  EXPECT_THAT(sent(), ElementsAre("The record of AO-0000123-EC is void")) << "no change, and the trader's own action";
}

TEST_F(MailNews, OfficesHearOfACorrectionToSignAndOfItsOutcome) {
  using enum LedgerNews::Kind;
  ship_to_ec(kNumber);
  sign_as(office_key("BW"), amend_certificate(world_, kNumber, {{"carats", "9000"}}));
  EXPECT_THAT(tasks_of("BW"), ElementsAre()) << "the office's own action";
  sign_as(office_key("BW"), amend_certificate(world_, kNumber, {{"carats", "8000"}}));
  EXPECT_THAT(tasks_of("EC"), ElementsAre(kCorrected));
  sign_as(office_key("EC"), arrive(kNumber));
  for (const bool is_refused : {true, false}) {
    sign_as(office_key("BW"), amend_certificate(world_, kNumber, {{"carats", "7000"}}));
    EXPECT_THAT(tasks_of("EC"), ElementsAre(kCorrectionToSign));
    const v1::CorrectionRecord pending = latest_correction(world_, kNumber);
    sign_as(office_key("EC"), is_refused ? reject_correction(pending) : sign_correction(pending));
    EXPECT_THAT(tasks_of("BW"), ElementsAre(is_refused ? kCorrectionRefused : kCorrected));
  }
}

TEST_F(MailNews, ATraderHearsOfAppliedCorrectionsAndNotOfUndoneSteps) {
  start("EC");
  mailer_->set_status(true, true, height());
  ship_to_ec(kNumber);
  sign_as(office_key("EC"), refuse(kNumber));
  sign_as(office_key("EC"), undo_step(world_, kNumber, "refusal"));
  ship_to_ec("BW-0000002");
  sign_as(office_key("EC"), hold("BW-0000002"));
  sign_as(office_key("BW"), correct("BW-0000002", kWeight - 1));  // stays pending
  ship_to_ec("BW-0000003");
  sign_as(office_key("BW"), cancel_shipment(world_, "BW-0000003"));
  EXPECT_THAT(sent(), ElementsAre("Shipment BW-0000001 is on its way", "An entry for BW-0000001 was undone",
                                  "Shipment BW-0000002 is on its way", "Shipment BW-0000002 is on hold",
                                  "Shipment BW-0000003 was cancelled"));
  sign_as(office_key("BW"),
          amend_certificate(world_, kNumber, {{"importer", "IN"}, {"importer_trader", "IN-TRADER-01"}}));
  sign_as(office_key("EC"), sign_correction(latest_correction(world_, "BW-0000002")));
  EXPECT_THAT(sent(), ElementsAre("BW-0000001 no longer names your company", "BW-0000002 was corrected"));
}

TEST_F(MailNews, ANodeThatCatchesUpSendsOnlyWhatIsStillTrueAndNew) {
  ship_to_ec(kNumber);
  sign_as(office_key("EC"), refuse(kNumber));
  final_size_ = log_size();
  start("BW");
  sign_as(office_key("EC"), close_certificate(kNumber));
  ship_to_ec("BW-0000002");
  sign_as(office_key("EC"), arrive("BW-0000002"), seize("BW-0000002"));
  sign_as(office_key("BW"), production(world_, "BW-0000003", "EC"), void_certificate("BW-0000003"));
  mailer_->set_status(true, true, height());
  EXPECT_THAT(sent(), ElementsAre("Shipment BW-0000002 was seized", "Certificate BW-0000003 is void"));

  is_current_ = false;
  sign_as(office_key("EC"), forfeit("BW-0000002"));
  EXPECT_THAT(sent(), ElementsAre()) << "the node that has replaced this one sends the news";
}

TEST_F(MailNews, ARestoredNodeDoesNotRepeatTheNewsOfTheLastMinute) {
  start("EC");
  block_age_ms_ = 30'000;
  ship_to_ec(kNumber);
  mailer_->set_status(true, true, height());
  ship_to_ec("BW-0000002");  // by a proposer whose clock is behind
  EXPECT_THAT(sent(), ElementsAre("Shipment BW-0000002 is on its way"));
}

TEST_F(MailNews, NewsWaitsForTheOfficesRecordsAndIsReportedOnceItIsTooOld) {
  ASSERT_TRUE(Outbox::open(outbox_, {}));
  const auto records = std::exchange(office_file_, folder_.path() / "missing.sqlite");
  ship_to_ec(kNumber);
  final_size_ = log_size();
  start("EC");
  mailer_->set_status(true, true, height());
  ASSERT_TRUE(eventually([&] { return !mailer_->warnings().empty(); }));
  EXPECT_THAT(mailer_->warnings(), ElementsAre(testing::HasSubstr("e-mail about new events is waiting")));
  office_file_ = records;
  start("EC");
  mailer_->set_status(true, true, height());
  EXPECT_THAT(sent(), ElementsAre("Shipment BW-0000001 is on its way"));

  block_age_ms_ = kMailLifetimeMs + kDayMs;
  ship_to_ec("BW-0000002");
  EXPECT_THAT(sent(), ElementsAre());
  EXPECT_EQ(mailer_->counts().dropped, 1U);
}

TEST_F(MailNews, PeopleHearOfKeysUntilTheirOwnIsRevoked) {
  std::ofstream(program_) << "#!/bin/sh\nsed -n \"s/^Subject:/${5%@*}:/p\" >> \"$0.out\"\n";
  sign_as(root("BW"), new_person("administrator", "ADMIN-1", "ONE"), new_person("administrator", "ADMIN-2", "TWO"));
  final_size_ = log_size();
  start("BW");
  mailer_->set_status(true, true, height());
  sign_as(office_key("BW", "ONE"), new_person("officer", "BW-AUTHORITY", "D"));
  EXPECT_THAT(sent(), ElementsAre("TWO: An officer's key needs a second approval"));
  sign_as(office_key("BW", "TWO"),
          ledger::event_from({{"action", "key.approve"}, {"public_key", office_key("BW", "D").public_key().hex()}}));
  // The first employee's address is also the company's.
  sign_as(root("BW"), new_person("trader", "BW-TRADER-01", "A"));
  EXPECT_THAT(sent(), ElementsAre("D: Your key has been approved", "A: Your key has been approved"));
  sign_as(root("BW"), revoke(office_key("BW", "A")), new_person("trader", "BW-TRADER-01", "B"));
  EXPECT_THAT(sent(), ElementsAre("B: Your key has been approved"));
  sign_as(root("BW"), new_person("trader", "BW-TRADER-01", "C"));
  EXPECT_THAT(sent(), ElementsAre("C: Your key has been approved", "B: Your company has a new key"));

  start("BW");
  const office::Notice notice{
      .kind = office::Notice::Kind::kApplicationRejected,
      .company = {.trader = "BW-TRADER-01", .name = "", .email = "B@example.org", .wants_mail = true}};
  EXPECT_TRUE(mailer_->send(notice));
  sign_as(root("BW"), revoke(office_key("BW", "B")));
  EXPECT_FALSE(mailer_->send(notice));
  mailer_->set_status(true, true, height());
  EXPECT_THAT(sent(), ElementsAre()) << "the message that was waiting";
}

TEST_F(MailNews, CoversANewKeyAndStopsAtTheEndOfTheTables) {
  auto ledger = tables::Database::open(played_.file(), tables::Database::Mode::kWrite).value();
  ASSERT_TRUE(ledger.run(
      "UPDATE tables SET log_size = 5;"
      "INSERT INTO keys (key, party, kind, holder, awaits_approval) VALUES ('ab', 'BW', 'trader', 'T', 0);"
      "INSERT INTO event_key_register (log_index, position, public_key) VALUES (4, 0, 'ab');"
      "INSERT INTO events (log_index, position, height, party, action) VALUES (4, 0, 2, 'BW', 'key.register')"));
  ASSERT_TRUE(store_.execute("INSERT INTO companies VALUES ('T', 'Sample', '', '', '', 1)"));
  const NewsSources sources{ledger, store_, "BW", certificates(), key_statuses("BW")};
  const NewsBatch batch = read_news(sources, 0, 9, [](Height) { return true; }).value();
  EXPECT_EQ(batch.next_index, 5U);
  ASSERT_EQ(batch.news.size(), 1U);
  EXPECT_EQ(batch.news[0].kind, LedgerNews::Kind::kKeyApproved);
  EXPECT_EQ(read_news(sources, 8, 9, {}).value().next_index, 8U) << "the tables are being rebuilt";
}

}  // namespace
}  // namespace kimberlite::runtime::mail

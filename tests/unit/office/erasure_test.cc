// Tests erasure and the retention period, and searches the bytes of the files for what they have removed.
#include <absl/strings/str_split.h>

#include <algorithm>
#include <map>
#include <set>

#include "node/office/activity/activity.h"
#include "node/office/applications/attachment_files.h"
#include "node/office/erasure/mentions.h"
#include "node/office/erasure/personal_data.h"
#include "node/office/erasure/purge.h"
#include "node/office/erasure/retention.h"
#include "node/office/notes.h"
#include "proto/base/files.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

std::set<std::string> declared_columns(std::initializer_list<std::string_view> lists) {
  std::string all;
  for (const std::string_view list : lists) all += " " + std::string(list);
  return absl::StrSplit(all, ' ', absl::SkipEmpty());
}

class Erasures : public OfficeFixture {
 protected:
  static std::set<std::string> texts(Store& store, const std::string& sql, Parameters parameters = {}) {
    std::set<std::string> found;
    store.for_each_row(sql, parameters, [&](const tables::Statement& row) { found.insert(row.text(0)); }).value();
    return found;
  }
  bool is_in_files(const std::string& text) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(folder_.path()))
      if (entry.is_regular_file() && read_file(entry.path()).value().contains(text)) return true;
    return false;
  }
  std::string erase(const char* kind, const std::string& subject, const User& user = kAdministrator) {
    return outcome(post(user, "erasures", {{"kind", kind}, {"subject", subject}, {"request_id", random_hex(16)}}));
  }
  json::object review(const char* kind, const std::string& subject) {
    return accepted(post(kAdministrator, "erasure-review", {{"kind", kind}, {"subject", subject}}));
  }
  /// Tries to finish the erasures, and returns the state of the newest.
  std::string purge() {
    Session session = session_of(store_, {});
    const auto done = finish_erasures(session, [this](const auto&, TimeMs) { return has_mail_; });
    if (!done) EXPECT_EQ(done.error().reason, Reason::STORE_IO) << done.error().message.text();
    const auto erasures = list_erasures(store_).value();
    return erasures.empty() ? "none" : erasures.front().state;
  }
  std::string retain(std::int64_t years) {
    Session session = session_of(store_, {});
    session.retention_years = years;
    const auto done = apply_retention(session);
    return done ? purge() : done.error().to_string();
  }
  void note(const std::string& about, const std::string& text) {
    add_note(notes_, {0, about, format_time(now_), "", text, ""}).value();
  }
  std::string key_of(const std::string& holder) {
    for (const auto& [name, value] : world_.state().records())
      if (name.starts_with("key/") && world_.state().record<v1::KeyRecord>(name).holder() == holder)
        return name.substr(4);
    return "";
  }
  void revoke(const test::Signer& signer) { test::accept(world_, test::root("BW"), test::revoke(signer)); }
  json::object apply(const char* consignee) {
    const json::object body{{"action", "submit"},
                            {"event", {{"importer", "EC"}, {"carats", "10.00"}, {"usd", "2500.00"}}},
                            {"consignee", {{"name", consignee}, {"address", "5 Harbour Road"}}}};
    return accepted(post(kTrader, "applications", body)).at("application").as_object();
  }
  void reject(int id) {
    accepted(post(kOfficer, "applications",
                  {{"action", "reject"}, {"id", id}, {"revision", 1}, {"reason", "Sent too late"}}));
  }
  void invite_officer(const char* name) {
    const json::object person{{"name", name}};
    accepted(post(kAdministrator, "invitations",
                  {{"kind", "officer"}, {"office", "BW-AUTHORITY"}, {"exporting", true}, {"person", person}}));
  }
  /// Adds a row about the company "1" or the person 1, and returns the texts that only its personal columns have.
  std::set<std::string> plant_row(const TableDeclaration& declared) {
    Store& store = declared.store == StoreKind::kOffice ? store_ : notes_;
    const std::string table(declared.table);
    std::set<std::string> planted;
    std::string names, values;
    for (const std::string& column : texts(store, "SELECT name FROM pragma_table_info(?)", {table})) {
      std::string value = column == "about" ? "key/1" : "1";
      if (declared_columns({declared.personal, declared.free_texts}).contains(column))
        planted.insert(value = "\"" + table + " secret " + column + "\"");
      names += "," + column;
      values += ",'" + value + "'";
    }
    store.execute("INSERT INTO " + table + "(" + names.substr(1) + ") VALUES (" + values.substr(1) + ")").value();
    return planted;
  }

  static constexpr const char* kKeyless = "BW-TRADER-09";
  const User second_administrator_{User::Role::kAdministrator, "BW-ADMIN-2"};
  bool has_mail_ = false;
};

TEST_F(Erasures, EveryTableAndTextColumnIsDeclaredAsPersonalOrNot) {
  save_sample_company(kKeyless);
  for (Store* store : {&store_, &notes_})
    for (const std::string& table :
         texts(*store, "SELECT name FROM sqlite_schema WHERE type = 'table' AND name != 'sqlite_sequence'")) {
      const auto declared = std::ranges::find(declared_tables(), table, &TableDeclaration::table);
      ASSERT_TRUE(declared != declared_tables().end()) << "declare " << table << " in erasure/personal_data.cc";
      EXPECT_EQ(texts(*store, "SELECT name FROM pragma_table_info(?) WHERE type != 'INTEGER'", {table}),
                declared_columns({declared->impersonal, declared->personal, declared->free_texts}))
          << table;
      EXPECT_EQ(declared->kind.empty(), declared->personal.empty() && declared->free_texts.empty()) << table;
    }
}

TEST_F(Erasures, RemoveEveryPersonalColumnFromTheFiles) {
  std::set<std::string> planted;
  for (const TableDeclaration& declared : declared_tables())
    if (!declared.kind.empty() || declared.table == "person_keys" || declared.table == "invited_people")
      planted.merge(plant_row(declared));
  AttachmentFiles(folder_.path()).replace("1", *planted.insert("the bytes of an invoice").first).value();
  store_.execute("UPDATE reservations SET reserved_ms = ?", {now_.value}).value();
  store_.execute("UPDATE attachments SET created_ms = ?", {now_.value}).value();
  store_.execute("UPDATE invitations SET id = 2").value();
  review("company", "1");
  for (const std::string& text : planted) EXPECT_TRUE(is_in_files(text)) << text;
  EXPECT_EQ(erase("company", "1"), "ok");
  EXPECT_EQ(erase("person", "1"), "ok");
  EXPECT_EQ(erase("foreign", "foreign_parties secret name"), "ok");
  EXPECT_EQ(erase("foreign", "corrected_parties secret name"), "ok");
  EXPECT_EQ(purge(), "complete");
  for (const std::string& text : planted) EXPECT_FALSE(is_in_files(text)) << text;
}

TEST_F(Erasures, DeletingRowsAloneLeavesWhatAnEarlierReleaseHadFreed) {
  store_.execute("PRAGMA secure_delete = OFF").value();
  insert_rows(2000, "foreign_parties SELECT i, 'Sample Gems NV', ''");
  store_.execute("DELETE FROM foreign_parties").value();
  store_.execute("PRAGMA secure_delete = ON").value();
  save_sample_company(kKeyless);
  EXPECT_EQ(erase("company", kKeyless), "ok");
  EXPECT_TRUE(is_in_files("Sample Gems"));
  EXPECT_EQ(list(kAdministrator, "erasures").at(0).at("state"), "pending");
  EXPECT_EQ(purge(), "complete");
  EXPECT_FALSE(is_in_files("Sample Gems"));
}

TEST_F(Erasures, AreNotCompleteWhileAReaderACopyOrMailHasTheText) {
  save_sample_company(kKeyless);
  note("BW-0000001", "Called Sample Gems NV today");
  const auto copy = folder_.path() / "notes.sqlite.replaced-1";
  notes_.execute("VACUUM INTO ?", {copy.native()}).value();
  EXPECT_EQ(erase("company", kKeyless), "ok");
  EXPECT_EQ(notices_.back().company.email, "gems@example.org");
  {
    Store reader = Store::open(folder_.path() / kNotesFileName, StoreKind::kNotes).value();
    reader.execute("BEGIN").value();
    reader.execute("SELECT * FROM notes").value();
    EXPECT_EQ(purge(), "pending");
  }
  EXPECT_EQ(purge(), "copies");
  const test::TemporaryFolder elsewhere;
  std::filesystem::rename(copy, elsewhere.path() / "backup");
  has_mail_ = true;
  EXPECT_EQ(purge(), "mail");
  has_mail_ = false;
  EXPECT_EQ(purge(), "complete");
  EXPECT_FALSE(is_in_files("Sample Gems"));

  notes_ = Store::open(elsewhere.path() / "backup", StoreKind::kNotes).value();
  EXPECT_EQ(purge(), "complete");
  EXPECT_EQ(notes_about(notes_, "BW-0000001").value().at(0).text, "Called ************** today") << "after a restore";
}

TEST_F(Erasures, WaitForKeysAndOpenWorkAndThenCoverEarlierNames) {
  save_sample_company(kTrader.code, "Earlier Gems NV");
  const std::string number = test::certificate_in(world_, v1::CERTIFICATE_STATE_SHIPPED);
  save_sample_company(kTrader.code);
  accepted(post(kOfficer, "companies", {{"trader", kKeyless}, {"name", "Unrelated Stones"}}));
  accepted(post(kTrader, "remarks", {{"number", number}, {"kind", "discrepancy"}, {"text", "A stone is missing"}}));
  apply("Sample Cutters Ltd");
  note(number, "Earlier Gems N.V. wrote from gems@example.org");
  note("draft", R"({"exporter_trader": "BW-TRADER-01"})");
  note("key/" + key_of(kTrader.code), "Employee A");
  EXPECT_EQ(review("company", kTrader.code).at("has_valid_key"), true);
  EXPECT_EQ(review("company", kTrader.code).at("counts").at("notes"), 3);
  revoke(test::trader("BW"));
  EXPECT_EQ(erase("foreign", "Sample Cutters Ltd"), "WRONG_STATE subject");
  reject(1);
  EXPECT_EQ(erase("company", kTrader.code), "WRONG_STATE subject");
  accepted(post(kOfficer, "remarks", {{"close", 1}, {"response", "Found"}}));
  EXPECT_EQ(purge(), "none");

  const json::object body{{"kind", "company"}, {"subject", kTrader.code}, {"request_id", random_hex(16)}};
  const json::object response = accepted(post(kAdministrator, "erasures", body));
  EXPECT_EQ(accepted(post(kAdministrator, "erasures", body)), response);
  EXPECT_EQ(purge(), "complete");
  for (const char* text : {"Gems", "gems@", "Employee A", "is missing", "Cutters", "exporter_trader"})
    EXPECT_FALSE(is_in_files(text)) << text;
  EXPECT_EQ(texts(store_, "SELECT erased_by FROM activity WHERE trader = ?", {kKeyless}), std::set<std::string>{"0"});
  EXPECT_EQ(texts(store_, "SELECT actor_code FROM activity WHERE action = 'erasure.company'"),
            std::set{kAdministrator.code});
  save_sample_company(kTrader.code, "Later Gems NV");
  EXPECT_EQ(outcome(post(kAdministrator, "erasures", body)), "WRONG_STATE request_id");
}

TEST_F(Erasures, OfAPersonKeepWhatThatPersonDid) {
  const std::string key = key_of("BW-AUTHORITY");
  accepted(post(kAdministrator, "people", {{"public_key", key}, {"name", "Officer A"}, {"email", "a@example.org"}}));
  accepted(post({User::Role::kOfficer, "BW-AUTHORITY", key}, "companies", {{"trader", kKeyless}, {"name", "Gems"}}));
  insert_rows(1, "remarks SELECT 1, 'BW-0000001', 'T', 'discrepancy', 'Officer A broke the seal', 0, ''");
  EXPECT_EQ(erase("person", "1"), "WRONG_STATE subject");
  revoke(test::office_key("BW"));
  EXPECT_EQ(erase("person", "1", second_administrator_), "ok");
  EXPECT_EQ(purge(), "complete");
  EXPECT_FALSE(is_in_files("Officer A") || is_in_files("a@example.org"));
  EXPECT_EQ(list(kOfficer, "remarks").at(0).at("text"), "********* broke the seal");
  EXPECT_EQ(texts(store_, "SELECT new_values ->> 'name' FROM activity WHERE actor_key = ?", {key}),
            std::set<std::string>{"Gems"});
}

TEST_F(Erasures, OfAMentionedNameNeedSomebodyWhoDidNotEnterIt) {
  note("BW-0000001", "Officer B says: seal was broken");
  for (const char* name : {"Seal was broken", "Officer B", "Officer C"}) invite_officer(name);
  EXPECT_EQ(review("person", "1").at("needs_other_administrator"), true);
  EXPECT_EQ(erase("person", "1"), "WRONG_STATE subject");
  log_activity(store_, kAdministrator, now_, {.action = "key.register", .person = 2}).value();
  EXPECT_EQ(erase("person", "2"), "WRONG_STATE subject");
  log_activity(store_, second_administrator_, now_, {.action = "key.approve", .person = 2}).value();
  EXPECT_EQ(erase("person", "2"), "ok");
  EXPECT_EQ(erase("person", "3"), "ok");
  advance_ms(kDayMs * 4 * 365);
  EXPECT_EQ(retain(3), "complete");
  EXPECT_EQ(store_.number("SELECT count(*) FROM people WHERE name != ''"), 0);
  EXPECT_EQ(notes_about(notes_, "BW-0000001").value().at(0).text, "********* says: seal was broken");
}

TEST_F(Erasures, ShowEarlierNamesToTheSecondAdministratorAndLogWhatTheyMask) {
  apply("Sample Cutters Ltd");
  reject(1);
  note("BW-0000001", "Sent too late");
  accepted(post(second_administrator_, "people", {{"public_key", key_of("BW-AUTHORITY")}, {"name", "Officer A"}}));
  for (const char* name : {"Sent too late", "Officer A"})
    accepted(post(kAdministrator, "people", {{"id", 1}, {"name", name}}));
  revoke(test::office_key("BW"));
  EXPECT_EQ(erase("person", "1"), "WRONG_STATE subject");
  EXPECT_EQ(review("person", "1").at("searched"), json::parse(R"(["Officer A", "Sent too late"])"));
  EXPECT_EQ(erase("person", "1", second_administrator_), "ok");
  EXPECT_EQ(
      texts(store_, "SELECT new_values FROM activity WHERE action = 'erasure.person'"),
      std::set<std::string>{R"({"masked_texts":3,"masked_certificates":"BW-0000001","masked_applications":"1"})"});
}

TEST_F(Erasures, OfARecentSignerNeedASecondPerson) {
  const std::string key = key_of("BW-AUTHORITY");
  accepted(post(kAdministrator, "people", {{"public_key", key}, {"name", "Officer A"}}));
  revoke(test::office_key("BW"));
  EXPECT_EQ(review("person", "1").at("needs_other_administrator"), false);
  recent_signatures_ = 4;
  EXPECT_EQ(erase("person", "1", second_administrator_), "WRONG_STATE subject") << "nobody is known to have removed it";
  log_activity(store_, kAdministrator, now_, {.action = "key.revoke", .subject = key}).value();
  EXPECT_EQ(review("person", "1").at("recent_signatures"), 4);
  EXPECT_EQ(review("person", "1").at("needs_other_administrator"), true);
  EXPECT_EQ(erase("person", "1"), "WRONG_STATE subject");
  back_up();
  EXPECT_EQ(erase("person", "1", second_administrator_), "ok");
  restore();
  EXPECT_EQ(erase("person", "1", {User::Role::kOfficer, "BW", "", true}), "ok");
}

TEST_F(Erasures, ByRetentionIgnoreAClockThatIsAhead) {
  apply("Sample Cutters Ltd");
  reject(1);
  clock_ahead_ms_ = 3'650 * kDayMs;
  EXPECT_EQ(retain(3), "none");
  advance_ms(clock_ahead_ms_);
  EXPECT_EQ(retain(3), "complete");
}

TEST_F(Erasures, ByRetentionDoNotRewriteTheFilesEveryDay) {
  for (int day = 0; day < 90; ++day)
    log_activity(store_, kOfficer, TimeMs{now_.value + day * kDayMs}, {.action = "note.add"}).value();
  advance_ms(kDayMs * (3 * 366 + 40));
  for (int day = 0; day < 4; ++day, advance_ms(kDayMs)) EXPECT_EQ(retain(3), "complete");
  EXPECT_LE(store_.number("SELECT count(*) FROM erasures").value(), 2);
}

TEST_F(Erasures, OfAConsigneeAreNotUndoneByTheLedger) {
  const json::object application = apply("Zircon");
  test::accept(
      world_, test::office_key("BW"),
      test::with(test::production(world_, "BW-0000001", "EC"), {{"private_digest", application.at("private_digest")}}));
  EXPECT_EQ(review("foreign", "ZIRCON").at("counts").at("names"), 1);
  EXPECT_EQ(erase("foreign", "ZIRCON"), "ok");
  EXPECT_EQ(purge(), "complete");
  EXPECT_EQ(list(kOfficer, "applications").at(0).at("state"), "approved");
  EXPECT_FALSE(is_in_files("Zircon") || is_in_files("ZIRCON") || is_in_files("Harbour"));
}

TEST_F(Erasures, RefuseOtherUsersAndUnknownSubjects) {
  save_sample_company(kKeyless);
  for (const User& user : {kOfficer, kTrader}) {
    EXPECT_EQ(erase("company", kKeyless, user), "NOT_A_PARTICIPANT key");
    EXPECT_EQ(outcome(post(user, "erasure-review", {})), "NOT_A_PARTICIPANT key");
    for (const char* target : {"privacy", "erasures"}) EXPECT_EQ(outcome(get(user, target)), "NOT_A_PARTICIPANT key");
  }
  EXPECT_EQ(erase("foreign", "%"), "FIELD_OUT_OF_RANGE subject");
  EXPECT_EQ(erase("foreign", "Sample Gems NV"), "NOT_FOUND subject");
  EXPECT_EQ(erase("person", "0"), "NOT_FOUND subject");
  is_ledger_current_ = false;
  EXPECT_EQ(erase("company", kKeyless), "UNAVAILABLE node");
  EXPECT_EQ(purge(), "none");
}

TEST_F(Erasures, MaskOnlyWholeAndDistinctiveDetails) {
  const Mentions mentions({"Sample Gems", "seal", "Officer B", "1 Rue de l'Église\nAnvers", "样品钻石"},
                          {"Sample Gems Trading", "Officer B"});
  const auto masked = [&](std::string text) {
    for (const TextSpan span : mentions.find(text)) mask(text, span);
    return text;
  };
  EXPECT_EQ(masked("SAMPLE-gems, 1 rue de l'eglise, Anvers."), "***********, *************************.");
  EXPECT_EQ(masked("致样品钻石公司"), "致************公司");
  for (const char* text : {"Officer B cut the seal", "Sample Gems Trading", "a sample gemstone", "\xff"})
    EXPECT_EQ(masked(text), text);
  EXPECT_EQ(mentions.too_short(), std::set<std::string>{"seal"});
  EXPECT_EQ(mentions.shared(), (std::set<std::string>{"Officer B", "Sample Gems"}));
}

TEST_F(Erasures, ByRetentionSpareOpenWorkAndCurrentPeople) {
  now_ = world_.now();
  save_sample_company(kTrader.code);
  accepted(post(kAdministrator, "people", {{"public_key", key_of("BW-AUTHORITY")}, {"name", "Current Officer"}}));
  test::certificate_in(world_, v1::CERTIFICATE_STATE_CONFIRMED);
  test::accept(world_, test::office_key("BW"), test::production(world_, "BW-0000002", "EC"));
  for (const auto& [number, word] :
       std::map<std::string, std::string>{{"BW-0000001", "Closed"}, {"BW-0000002", "Open"}}) {
    accepted(post(kOfficer, "foreign-parties", {{"number", number}, {"name", word + " consignee"}}));
    accepted(post(kTrader, "remarks", {{"number", number}, {"kind", "comment"}, {"text", word + " remark"}}));
    note(number, word + " note");
    apply((word + " application").c_str());
  }
  reject(1);
  revoke(test::trader("BW"));
  advance_ms(kDayMs * 3 * 365);
  EXPECT_EQ(retain(3), "none");
  advance_ms(40 * kDayMs);
  EXPECT_EQ(retain(0), "none");
  EXPECT_TRUE(is_in_files("Closed "));
  EXPECT_EQ(retain(3), "complete");
  EXPECT_FALSE(is_in_files("Closed "));
  for (const char* text : {"Open remark", "Open note", "Sample Gems"}) EXPECT_TRUE(is_in_files(text)) << text;
  EXPECT_EQ(texts(store_, "SELECT name FROM foreign_parties UNION SELECT consignee_name FROM applications").size(), 2U);
  retain(3);
  EXPECT_EQ(store_.number("SELECT count(*) FROM activity WHERE action = 'erasure.retention'"), 1);

  reject(2);
  test::accept(world_, test::office_key("BW"), test::void_certificate("BW-0000002"));
  advance_ms(kDayMs * 4 * 365);
  EXPECT_EQ(retain(3), "complete");
  EXPECT_FALSE(is_in_files("Open ") || is_in_files("Sample Gems"));
  EXPECT_TRUE(is_in_files("Current Officer"));
}

}  // namespace
}  // namespace kimberlite::office

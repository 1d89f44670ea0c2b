// Tests the attachments, references and inspections of applications, and their entries in the activity log.
#include "node/office/applications/attachments.h"

#include <climits>
#include <filesystem>

#include "node/office/applications.h"
#include "node/office/applications/attachments_in_notes.h"
#include "node/office/counts.h"
#include "node/office/gaps.h"
#include "proto/base/encoding.h"
#include "proto/base/files.h"
#include "proto/crypto/digest.h"
#include "proto/text/message_json.h"
#include "tests/unit/office/office_fixture.h"

namespace kimberlite::office {
namespace {

class Attachments : public OfficeFixture {
 protected:
  static constexpr auto kPart = static_cast<std::size_t>(kAttachmentPartBytes);

  Result<json::object> begin(const std::string& bytes, const json::object& changes = {}, const User& user = kTrader) {
    const json::object body{
        {"action", "begin"}, {"name", "invoice.pdf"}, {"size", bytes.size()}, {"sha256", sha256(bytes).hex()}};
    return post(user, "attachments", changed(body, changes));
  }
  Result<json::object> send(const std::string& id, std::size_t part, const std::string& bytes,
                            const User& user = kTrader) {
    const std::string data = to_base64(bytes.substr((part - 1) * kPart, kPart));
    return post(user, "attachments", {{"action", "upload"}, {"id", id}, {"part", part}, {"data", data}});
  }
  std::string upload(const std::string& bytes) {
    std::string id = text_at(accepted(begin(bytes)), "id");
    for (std::size_t sent = 0; sent * kPart < bytes.size(); ++sent) accepted(send(id, sent + 1, bytes));
    return id;
  }
  Result<json::object> download(const std::string& id, int part = 1, const User& user = kOfficer) {
    return post(user, "attachments", {{"action", "download"}, {"id", id}, {"part", part}});
  }
  static json::object enclosing(const std::vector<std::string>& ids, const std::string& waybill = "176-12345675") {
    json::array files;
    for (const std::string& id : ids) files.push_back(json::object{{"id", id}, {"kind", "invoice"}});
    json::array references;
    references.push_back(json::object{{"kind", "air_waybill"}, {"text", waybill}});
    return {{"attachments", files}, {"references", references}};
  }
  Result<json::object> submit(const json::object& fields, const User& user = kTrader) {
    const json::value event = json::parse(
        R"({"importer": "IN", "carats": "10", "usd": "2577.31", "hs": [{"hs": "710231", "carats": "10", "usd": "2577.31"}]})");
    return post(user, "applications", changed({{"action", "submit"}, {"event", event}}, fields));
  }
  json::object current(const User& user = kOfficer) { return list(user, "applications?id=1").at(0).as_object(); }
  std::string act(const User& user, const char* action, const json::object& fields = {}) {
    const json::object seen{{"action", action},
                            {"id", 1},
                            {"revision", current().at("revision")},
                            {"reason", "Unreadable"},
                            {"number", "BW-0000001"}};
    return outcome(submit(changed(seen, fields), user));
  }
  std::string inspect(const char* inspection, const User& user = kOfficer) {
    return act(user, "reserve", {{"inspection", json::parse(inspection)}});
  }
  void issue(const json::object& application) {
    test::accept(world_, test::office_key("BW"),
                 test::with(test::production(world_, "BW-0000001", "IN"),
                            {{"private_digest", application.at("private_digest")}}));
  }
  std::string select(const std::string& query) {
    return store_.first_row(+[](const tables::Statement& row) { return row.text(0); }, "SELECT " + query, {})
        .value()
        .value_or("");
  }
  [[nodiscard]] std::filesystem::path path_of(const std::string& id) const {
    return folder_.path() / kAttachmentsFolder / id;
  }
  [[nodiscard]] std::ptrdiff_t count_files() const {
    return std::distance(std::filesystem::directory_iterator(path_of("")), {});
  }
  std::string downloaded(const std::string& id, std::size_t size) {
    std::string bytes;
    for (int part = 1; bytes.size() < size; ++part)
      bytes += from_base64(text_at(accepted(download(id, part)), "data")).value();
    return bytes;
  }
  /// Puts all stored bytes where release 0.5.0 kept them.
  void put_into_notes() {
    notes_
        .execute(
            "CREATE TABLE IF NOT EXISTS attachment_parts (attachment TEXT NOT NULL, part INTEGER NOT NULL, "
            "data TEXT NOT NULL, PRIMARY KEY (attachment, part))")
        .value();
    for (const auto& entry : std::filesystem::directory_iterator(path_of(""))) {
      const std::string bytes = read_file(entry.path()).value();
      for (std::size_t at = 0; at < bytes.size(); at += kPart)
        notes_
            .execute("INSERT INTO attachment_parts VALUES (?, ?, ?)",
                     {entry.path().stem().native(), static_cast<std::int64_t>(at / kPart) + 1,
                      to_base64(bytes.substr(at, kPart))})
            .value();
    }
    std::filesystem::remove_all(path_of(""));
    notes_.execute("PRAGMA user_version = 0").value();
  }
  /// Moves attachments until none is left, or until the notes have been used this often. Returns true in the first
  /// case.
  bool move_all(int uses_max = INT_MAX) {
    Session session = session_of(store_, {});
    session.use_notes = [&](bool /*is_write*/, const auto& work) -> Result<void> {
      if (uses_max-- <= 0) return fail(Reason::UNAVAILABLE, "notes", "the node has stopped");
      return work(notes_);
    };
    Result<bool> has_worked = true;
    while (has_worked.value_or(false)) has_worked = move_next_out_of_notes(session);
    return has_worked.has_value();
  }
  LostAttachments lost() {
    return find_lost_attachments(store_, notes_, AttachmentFiles(folder_.path()), std::nullopt).value();
  }
  std::string problem() { return text_at(current().at("attachments").at(0).as_object(), "problem"); }

  const std::string scan_ = std::string(kPart, '\0') + "\xff end";
};

TEST_F(Attachments, ContinueAfterAnInterruptionAndCannotBeOverwritten) {
  const std::string id = text_at(accepted(begin(scan_)), "id");
  EXPECT_EQ(accepted(send(id, 2, scan_)).at("parts_stored"), 0);
  accepted(send(id, 1, scan_));
  EXPECT_EQ(outcome(submit(enclosing({id}))), "WRONG_STATE attachments[0].id");
  EXPECT_EQ(accepted(begin(scan_)), (json::object{{"id", id}, {"parts_stored", 1}}));
  EXPECT_EQ(outcome(send(id, 2, scan_ + "x")), "BAD_REQUEST data");
  const std::string other(scan_.size(), 'x');
  EXPECT_EQ(outcome(send(id, 2, other)), "BAD_REQUEST sha256");
  EXPECT_EQ(upload(scan_), id);
  accepted(submit(enclosing({id})));
  accepted(send(id, 2, other));
  EXPECT_EQ(text_at(accepted(download(id, 2)), "data"), to_base64("\xff end"));
  EXPECT_EQ(outcome(download(id, 3)), "BAD_REQUEST part");
}

TEST_F(Attachments, AreReadOnlyByTheApplicantAndOfficersAndEachDownloadIsLogged) {
  const std::string id = upload(scan_);
  EXPECT_EQ(outcome(download(id)), "NOT_FOUND id") << "the trader has not submitted it";
  EXPECT_EQ(outcome(begin(scan_, {}, kOfficer)), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(send(id, 1, scan_, kOtherTrader)), "NOT_FOUND id");
  EXPECT_EQ(outcome(submit(enclosing({id}), kOtherTrader)), "NOT_FOUND attachments[0].id");
  EXPECT_EQ(accepted(begin(scan_, {}, kOtherTrader)).at("parts_stored"), 0);
  accepted(submit(enclosing({id})));
  EXPECT_EQ(outcome(download(id, 1, kOtherTrader)), "NOT_FOUND id");
  EXPECT_EQ(outcome(download(id, 1, kAdministrator)), "NOT_A_PARTICIPANT key");
  EXPECT_EQ(outcome(download(id, 1, kAnonymous)), "NOT_A_PARTICIPANT office");
  accepted(download(id, 2));
  for (const int part : {1, 2}) accepted(download(id, part, kTrader));
  EXPECT_EQ(select("group_concat(actor_role) FROM activity WHERE action = 'attachment.download'"), "officer,trader");
}

TEST_F(Attachments, HaveLimits) {
  for (const char* name : {"../invoice.pdf", "C:\\invoice.pdf", ".profile"})
    EXPECT_EQ(outcome(begin("x", {{"name", name}})), "BAD_REQUEST name");
  EXPECT_EQ(outcome(begin("x", {{"name", "a\r\nb.pdf"}})), "FIELD_OUT_OF_RANGE name");
  EXPECT_EQ(outcome(begin("")), "BAD_REQUEST size");
  EXPECT_EQ(outcome(begin("x", {{"size", kAttachmentBytesMax + 1}})), "RECORD_FULL size");
  EXPECT_EQ(outcome(submit(enclosing({upload("x"), upload("x")}))), "BAD_REQUEST attachments[1].id");
  EXPECT_EQ(outcome(submit(enclosing({}, std::string(101, '1')))), "TEXT_TOO_LONG references[0].text");

  const json::object largest{{"size", kAttachmentBytesMax}};
  std::vector<std::string> ids;
  for (std::int64_t i = 0; i < kUploadBytesPerDayMax / kAttachmentBytesMax; ++i)
    ids.push_back(text_at(accepted(begin(std::to_string(i), largest)), "id"));
  EXPECT_EQ(outcome(begin("y", largest)), "RECORD_FULL uploads");
  EXPECT_EQ(outcome(submit(enclosing(ids))), "BAD_REQUEST attachments");
  ids.resize(4);
  EXPECT_EQ(outcome(submit(enclosing(ids))), "RECORD_FULL attachments");
  advance_ms(kDayMs);
  EXPECT_EQ(outcome(begin("y", largest)), "ok");
  ASSERT_TRUE(store_.execute("UPDATE attachments SET size = ? WHERE size = 1", {kAttachmentBytesPerNodeMax}));
  EXPECT_EQ(outcome(begin("z", {}, kOtherTrader)), "RECORD_FULL attachments");
}

TEST_F(Attachments, LeaveNoNameAfterTheConsigneeIsErased) {
  const json::object named{{"consignee", {{"name", "Sample Cutters Ltd"}, {"address", "5 Harbour Road"}}}};
  const std::string replaced = upload("first");
  accepted(submit(changed(named, enclosing({replaced}))));
  accepted(download(replaced));
  act(kOfficer, "request_changes");
  EXPECT_EQ(act(kTrader, "submit", changed(named, enclosing({upload("second")}))), "ok");
  act(kOfficer, "reject");
  EXPECT_FALSE(current().contains("consignee_erased"));
  accepted(post(kAdministrator, "erasures",
                {{"kind", "foreign"}, {"subject", "Sample Cutters Ltd"}, {"request_id", random_hex(16)}}));
  EXPECT_FALSE(select("group_concat(old_values || new_values) FROM activity").contains("invoice.pdf"));
  EXPECT_EQ(store_.number("SELECT count(*) FROM attachments"), 0);
  EXPECT_EQ(current().at("consignee_erased"), true);
}

TEST_F(Attachments, AreRemovedIfNoApplicationHasThem) {
  const std::string abandoned = upload(scan_);
  accepted(submit(enclosing({upload("replaced")})));
  const std::string kept = upload("kept");
  EXPECT_EQ(act(kTrader, "submit", enclosing({kept})), "ok");
  advance_ms(kUnusedAttachmentMs);
  accepted(begin("next"));
  EXPECT_EQ(count_files(), 1);
  EXPECT_EQ(outcome(download(kept)), "ok");
  EXPECT_EQ(outcome(submit(enclosing({abandoned}))), "NOT_FOUND attachments[0].id");
  EXPECT_EQ(select("count(*) FROM activity WHERE action = 'attachment.discard' AND actor_role = 'node'"), "2");
}

TEST_F(Attachments, OutliveARestoreOfOlderRecordsUntilAnErasureOrTheEndOfTheNotice) {
  const auto parts_left = [&] {
    accepted(begin("next"));
    return count_files();
  };
  back_up();
  for (const bool is_erased : {false, true}) {
    upload("newer");
    restore();
    record_gap(store_, {now_, now_}).value();
    EXPECT_EQ(parts_left(), 1);
    if (is_erased)
      insert_rows(1, "erasures (entry, at_ms, kind, subject, trader, request_id) SELECT i, 0, 'company', '', '', ''");
    else
      advance_ms(kGapNoticeMs);
    EXPECT_EQ(parts_left(), 0);
  }
}

TEST_F(Attachments, TheirFileRemembersItsOwnRestore) {
  record_gap(notes_, {now_, now_}).value();
  EXPECT_EQ(recent_gaps(notes_, now_).value().size(), 1U);
}

TEST_F(Attachments, AreReportedIfLostAndRepairedByAnotherUpload) {
  const std::string id = upload(scan_);
  accepted(submit(enclosing({id})));
  ASSERT_TRUE(std::filesystem::remove(path_of(id)));
  EXPECT_EQ(problem(), "missing");
  EXPECT_EQ(outcome(download(id)), "NOT_FOUND part");
  upload(scan_);
  EXPECT_EQ(problem(), "");
  ASSERT_TRUE(replace_file(path_of(id), std::string(scan_.size(), 'x')));
  EXPECT_EQ(lost(), (LostAttachments{{id, 1}}));
  upload(scan_);
  EXPECT_EQ(text_at(accepted(download(id, 2)), "data"), to_base64("\xff end"));
  EXPECT_TRUE(lost().empty());
  ASSERT_TRUE(std::filesystem::remove(path_of(id)));
  ASSERT_TRUE(notes_.execute("CREATE TABLE attachment_parts (unreadable)"));
  EXPECT_EQ(problem(), "unavailable");
  EXPECT_EQ(outcome(download(id)), "UNAVAILABLE notes");
}

TEST_F(Attachments, ArePrivateFilesThatBarEarlierReleases) {
  using std::filesystem::perms;
  EXPECT_EQ(notes_.number("PRAGMA user_version"), 0);
  const std::string id = upload(scan_);
  EXPECT_EQ(read_file(path_of(id)), scan_);
  EXPECT_EQ(std::filesystem::status(path_of(id)).permissions(), perms::owner_read | perms::owner_write);
  EXPECT_EQ(std::filesystem::status(path_of("")).permissions(), perms::owner_all);
  EXPECT_EQ(notes_.number("PRAGMA user_version"), 2);
  ASSERT_TRUE(notes_.execute("PRAGMA user_version = 0"));
  EXPECT_TRUE(move_all());
  EXPECT_EQ(notes_.number("PRAGMA user_version"), 2) << "after a restore of older notes";
}

TEST_F(Attachments, ContinueAfterACrashHasTornAPart) {
  const std::string id = text_at(accepted(begin(scan_)), "id");
  accepted(send(id, 1, scan_));
  for (const std::string& torn : {scan_.substr(0, kPart) + "??", scan_}) {
    std::filesystem::remove(path_of(id));
    ASSERT_TRUE(replace_file(path_of(id + ".partial"), torn));
    EXPECT_EQ(accepted(begin(scan_)).at("parts_stored"), 1);
    EXPECT_EQ(accepted(send(id, 2, scan_)).at("parts_stored"), 2);
    EXPECT_EQ(read_file(path_of(id)), scan_);
  }
}

TEST_F(Attachments, OutliveAClockThatIsAhead) {
  const std::string waiting = upload(scan_);
  clock_ahead_ms_ = 3'650 * kDayMs;
  accepted(begin("next"));
  clock_ahead_ms_ = 0;
  EXPECT_EQ(outcome(submit(enclosing({waiting}))), "ok");
}

TEST_F(Attachments, OfRelease050StayWholeWhereverTheirMoveIsInterrupted) {
  const std::string whole_parts(2 * kPart, 'w');
  const std::vector<std::string> ids{upload(scan_), upload(whole_parts)};
  accepted(submit(enclosing(ids)));
  const std::string unfinished = text_at(accepted(begin(scan_ + "more")), "id");
  accepted(send(unfinished, 1, scan_));
  const auto expect_whole = [&](int uses) {
    EXPECT_EQ(downloaded(ids[0], scan_.size()), scan_) << uses;
    EXPECT_EQ(downloaded(ids[1], whole_parts.size()), whole_parts) << uses;
    EXPECT_EQ(problem(), "") << uses;
    EXPECT_TRUE(lost().empty()) << uses;
  };
  int uses = 0;
  for (bool is_done = false; !is_done; ++uses) {
    put_into_notes();
    is_done = move_all(uses);
    expect_whole(uses);
    const bool has_file = std::filesystem::exists(path_of(""));
    EXPECT_TRUE(!has_file || notes_.number("PRAGMA user_version") == 2) << uses;
    ASSERT_TRUE(move_all());
    expect_whole(uses);
    EXPECT_EQ(has_table(notes_, "attachment_parts"), false);
    EXPECT_LT(notes_.number("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").value(), kPart);
  }
  EXPECT_GT(uses, 10);
  EXPECT_EQ(accepted(send(unfinished, 2, scan_ + "more")).at("parts_stored"), 2);
}

TEST_F(Attachments, OfRelease050CanBeContinuedAndErasedBeforeTheyAreMoved) {
  const std::string abandoned = upload("abandoned");
  advance_ms(kUnusedAttachmentMs - 1);
  const std::string id = text_at(accepted(begin(scan_)), "id");
  accepted(send(id, 1, scan_));
  put_into_notes();
  EXPECT_EQ(accepted(send(id, 2, scan_)).at("parts_stored"), 2);
  EXPECT_EQ(attachments_in_notes(notes_), std::set{abandoned});
  advance_ms(1);
  accepted(begin("next"));
  EXPECT_TRUE(attachments_in_notes(notes_).value().empty());
  EXPECT_EQ(read_file(path_of(id)), scan_);
}

TEST_F(Attachments, AreNotReplacedByDamagedPartsInRestoredNotes) {
  const std::string id = upload(scan_);
  accepted(submit(enclosing({id})));
  put_into_notes();
  ASSERT_TRUE(AttachmentFiles(folder_.path()).replace(id, scan_));
  ASSERT_TRUE(notes_.execute("UPDATE attachment_parts SET data = 'AAAA' WHERE part = 2"));
  EXPECT_TRUE(move_all());
  EXPECT_EQ(read_file(path_of(id)), scan_);
}

TEST_F(Attachments, BelongToTheRevisionThatTheOfficerSigned) {
  const json::object request = changed(enclosing({upload("first")}), {{"request_id", std::string(32, 'a')}});
  EXPECT_EQ(accepted(submit(request)), accepted(submit(request)));
  EXPECT_EQ(outcome(submit(changed(request, enclosing({upload("second")})))), "WRONG_STATE request_id");
  const json::object first = current();
  EXPECT_EQ(act(kOfficer, "request_changes"), "ok");
  EXPECT_EQ(act(kTrader, "submit"), "ok") << "a client that omits the lists keeps them";
  EXPECT_EQ(inspect(R"({"carats": "10", "parcels": 1})"), "ok");
  const json::object reviewed = current();
  advance_ms(kSigningTimeMs);
  EXPECT_EQ(act(kTrader, "submit", enclosing({upload("second")}, "other")), "ok");
  EXPECT_FALSE(current().contains("inspections"));
  issue(reviewed);

  insert_rows(kClosedRowsMax, "applications SELECT NULL, 1, 'rejected', 'T', 0, '', '', '', '', '{}', '', '', '', ''");
  const std::string target = "approved-application?number=BW-0000001";
  const json::value approved = accepted(get(kOfficer, target)).at("application");
  EXPECT_EQ(approved.at("attachments"), first.at("attachments"));
  EXPECT_EQ(approved.at("inspections"), reviewed.at("inspections"));
  EXPECT_EQ(accepted(get(kTrader, "references")).at("references").at("BW-0000001"), first.at("references"));
  EXPECT_TRUE(accepted(get(kOtherTrader, target)).empty());
  EXPECT_TRUE(accepted(get(kOtherTrader, "references")).at("references").as_object().empty());
}

TEST_F(Attachments, DoNotChangeTheDigestOfAnApplicationWithoutAny) {
  accepted(submit({}));
  const std::string parts = select("json_array(salt, event, '', '', '') FROM applications");
  EXPECT_EQ(text_at(current(), "private_digest"), tagged_digest("kimberlite/v1/application", parts).hex());
}

using Inspections = Attachments;

TEST_F(Inspections, AreKeptForEachOfficerAndFixedAtIssue) {
  accepted(submit({}));
  EXPECT_EQ(inspect(R"({"carats": "10"})"), "MISSING_FIELD inspection.finding");
  EXPECT_EQ(inspect(R"({"carats": "0", "parcels": 1})"), "BAD_REQUEST inspection.carats");
  EXPECT_EQ(inspect("[]"), "BAD_REQUEST inspection");
  EXPECT_FALSE(current().contains("number"));
  EXPECT_EQ(inspect(R"({"carats": "9.5", "parcels": 2})"), "ok");
  EXPECT_EQ(inspect(R"({"finding": "Not opened"})", {User::Role::kOfficer, "BW-AIRPORT", "ab"}), "ok");
  issue(current());
  EXPECT_EQ(inspect(R"({"carats": "10", "parcels": 1})"), "WRONG_STATE id");
  const json::value inspections = current().at("inspections");
  EXPECT_EQ(inspections.at(0).at("carats"), "9.50");
  EXPECT_FALSE(inspections.at(1).as_object().contains("carats"));
  EXPECT_FALSE(current(kTrader).contains("inspections"));
}

TEST_F(Inspections, OutlastARequestForChangesAndARejection) {
  accepted(submit({}));
  const auto weighed = [](const char* carats) {
    return json::object{{"inspection", json::object{{"carats", carats}}}};
  };
  EXPECT_EQ(act(kOfficer, "request_changes", weighed("0")), "BAD_REQUEST inspection.carats");
  EXPECT_EQ(current().at("state"), "submitted");
  EXPECT_EQ(act(kOfficer, "request_changes", weighed("8")), "ok");
  EXPECT_FALSE(current().contains("earlier_requests"));
  EXPECT_EQ(act(kTrader, "submit"), "ok");
  EXPECT_EQ(current().at("earlier_requests").at(0).at("reason"), "Unreadable");
  EXPECT_EQ(act(kOfficer, "reject", weighed("8")), "ok");
  for (const char* name : {"inspections", "earlier_inspections"}) {
    EXPECT_EQ(current().at(name).at(0).at("carats"), "8.00");
    EXPECT_FALSE(current(kTrader).contains(name));
  }
}

TEST_F(Inspections, AreLoggedOnceLikeEveryOtherStepAndWithoutPrices) {
  accepted(submit({{"remark", "Price USD 2577.31"}}));
  act(kOfficer, "request_changes");
  act(kTrader, "submit", enclosing({upload("x")}));
  for (int attempt = 0; attempt < 2; ++attempt)
    inspect(R"({"carats": "10", "parcels": 1, "usd": "2577.31", "finding": "Worth 2577.31"})");
  issue(current());
  current();
  EXPECT_EQ(select("group_concat(substr(action, 13) || ' by ' || actor_role, ', ') FROM activity "
                   "WHERE action LIKE 'application.%' AND subject = '1' AND trader = 'BW-TRADER-01'"),
            "submit by trader, request_changes by officer, revise by trader, reserve by officer, "
            "inspect by officer, approve by node");
  const std::string values = select("group_concat(old_values || new_values) FROM activity");
  EXPECT_TRUE(values.contains("176-12345675") && values.contains("710231: 10.00")) << values;
  EXPECT_TRUE(values.contains("remark_changed") && values.contains("finding_changed")) << values;
  EXPECT_FALSE(values.contains("2577.31")) << values;
}

TEST_F(Inspections, TheLogShowsThatATraderDroppedAnUnknownOrigin) {
  json::object event = json::parse(R"({"importer": "IN", "carats": "10", "usd": "5", "basis": "reexport",
                                       "unknown_origin": true})")
                           .as_object();
  accepted(submit({{"event", event}}));
  EXPECT_EQ(act(kOfficer, "request_changes"), "ok");
  event.erase("unknown_origin");
  event["allocated"] = true;
  EXPECT_EQ(act(kTrader, "submit", {{"event", event}}), "ok");
  const auto logged = [&](const std::string& column) {
    return json::parse(select(column + " FROM activity WHERE action = 'application.revise'")).as_object();
  };
  EXPECT_EQ(logged("old_values")["unknown_origin"], json::value(true));
  EXPECT_EQ(logged("new_values")["allocated"], json::value(true));
  EXPECT_FALSE(logged("new_values").contains("price_changed"));
}

TEST_F(Inspections, TheLogSaysThatAPriceChangedButNotHow) {
  accepted(submit({}));
  const json::value event = json::parse(R"({"importer": "IN", "carats": "10", "usd": "3011.07",
                                            "hs": [{"hs": "710231", "carats": "10", "usd": "3011.07"}]})");
  EXPECT_EQ(act(kTrader, "submit", {{"event", event}}), "ok");
  EXPECT_EQ(select("old_values || new_values FROM activity WHERE action = 'application.revise'"),
            R"({"revision":1}{"revision":2,"price_changed":true})");
}

}  // namespace
}  // namespace kimberlite::office

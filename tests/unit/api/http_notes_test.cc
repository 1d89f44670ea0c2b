// Tests office notes: access control, validation, and that notes are returned unchanged.
#include "node/api/http/http_notes.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "node/office/notes.h"
#include "proto/base/encoding.h"
#include "tests/unit/api/log_fixture.h"

namespace kimberlite::api {
namespace {

using testing::HasSubstr;
using testing::Not;

class HttpNotesTest : public testing::Test {
 protected:
  void SetUp() override {
    backend_.authorize = [this](const auto&, const access::AccessCheck& may) -> Result<access::Reader> {
      const Result<void> allowed = may(reader_);
      return allowed ? Result<access::Reader>(reader_) : std::unexpected(allowed.error());
    };
  }
  ApiResponse get(const std::string& about) { return handle_request(backend_, {"/v1/office-notes?about=" + about}); }
  ApiResponse post(const std::string& body) {
    return handle_request(backend_, {.target = "/v1/office-notes", .is_post = true, .body = body});
  }

  LogFixture log_{1};
  HttpBackend backend_ = log_.backend();
  access::Reader reader_{.scope = access::AccessScope::kEverything,
                         .key = PublicKey::from_bytes(std::string(PublicKey::kSize, 'k')),
                         .is_local = true};
};

TEST_F(HttpNotesTest, StoresReturnsAndRemovesNotes) {
  EXPECT_EQ(post(R"({"about":"BW-0002601","text":"'); DROP TABLE notes; -- <b>"})").body, "{\"id\":1}\n");
  const std::string picture = to_base64("\xff\xd8\xff drawn");
  EXPECT_EQ(post(R"({"about":"BW-0002601","picture":")" + picture + "\"}").body, "{\"id\":2}\n");
  const std::string notes = get("BW-0002601").body;
  EXPECT_THAT(notes, HasSubstr("'); DROP TABLE notes; -- <b>"));
  EXPECT_THAT(notes, HasSubstr(picture));
  EXPECT_THAT(notes, HasSubstr(reader_.key->hex()));
  EXPECT_EQ(get("BW-0002602").body, "{\"notes\":[]}\n");
  EXPECT_EQ(post(R"({"remove":1})").status, 200U);
  EXPECT_EQ(post(R"({"remove":1})").status, 404U);
  EXPECT_THAT(get("BW-0002601").body, Not(HasSubstr("DROP")));
}

TEST_F(HttpNotesTest, RequiresAKeyOfTheNodesOwnParticipant) {
  reader_.is_local = false;
  EXPECT_EQ(get("BW-0002601").status, 403U);
  EXPECT_EQ(post(R"({"about":"BW-0002601","text":"x"})").status, 403U);
  reader_.is_local = true;
  reader_.key.reset();
  EXPECT_EQ(get("BW-0002601").status, 403U) << "a note needs an author";
}

TEST_F(HttpNotesTest, RejectsInvalidNoteAndNamesTheField) {
  const std::string long_text(61'000, 'x');
  for (const auto& [body, field] : std::vector<std::pair<std::string, std::string>>{
           {R"({"about":"BW-26","text":"x"})", "about"},
           {R"({"about":"key/12","text":"x"})", "about"},
           {R"({"about":"BW-0002601"})", "text"},
           {R"({"about":"BW-0002601","text":")" + long_text + "\"}", "text"},
           {R"({"about":"BW-0002601","picture":"R0lGODlh"})", "picture"},
           {R"({"about":"BW-0002601","picture":"?"})", "picture"},
           {R"({"remove":"1"})", "remove"},
           {"[]", "body"}}) {
    const ApiResponse response = post(body);
    EXPECT_EQ(response.status, 400U) << body.substr(0, 60);
    EXPECT_THAT(response.body, HasSubstr("\"field\":\"" + field + "\"")) << body.substr(0, 60);
  }
}

TEST_F(HttpNotesTest, LimitsNotesPerCertificate) {
  const std::string note = R"({"about":"BW-0002601","text":"x"})";
  for (std::size_t count = 0; count < office::kNotesPerSubjectMax; ++count) ASSERT_EQ(post(note).status, 200U);
  EXPECT_THAT(post(note).body, HasSubstr("Remove a note first"));
}

TEST_F(HttpNotesTest, ReportsAndKeepsACorruptFile) {
  const std::string damaged(4'096, 'x');
  std::ofstream(log_.notes_file()) << damaged;
  const ApiResponse response = get("BW-0002601");
  EXPECT_EQ(response.status, 503U);
  EXPECT_THAT(response.body, HasSubstr("notes file"));
  EXPECT_EQ(std::filesystem::file_size(log_.notes_file()), damaged.size());
}

}  // namespace
}  // namespace kimberlite::api

// The attachment requests under /v1/office/. A file's bytes travel only inside JSON, so no address makes a browser
// display or run them.
#include <string>
#include <utility>

#include "node/office/applications/attachments.h"
#include "node/office/applications/enclosures.h"
#include "node/office/routes/routes.h"
#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"

namespace kimberlite::office {
namespace {

Response get_attachment_limits(Session& /*session*/, const RequestFields& /*fields*/) {
  return json::object{{"file_bytes_max", kAttachmentBytesMax},
                      {"application_bytes_max", kAttachmentBytesPerApplicationMax},
                      {"files_max", kAttachmentsPerApplicationMax}};
}

Result<Upload> post_upload_start(Session& session, const RequestFields& fields) {
  Attachment file;
  TRY_ASSIGN(file.name, fields.required_text("name", kNameRule));
  if (file.name.find_first_of("/\\") != std::string::npos || file.name.starts_with('.'))
    return fail(Reason::BAD_REQUEST, "name", "a file's name must not contain a slash or begin with a dot",
                "Rename the file.");
  TRY_ASSIGN(file.size, fields.id("size"));
  TRY_ASSIGN(file.sha256, fields.hex("sha256", Digest::kSize));
  return begin_upload(session, std::move(file));
}

Result<Upload> post_upload_part(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto id, fields.hex("id", kAttachmentIdBytes));
  TRY_ASSIGN(const auto part, fields.id("part"));
  TRY_ASSIGN(const auto data, fields.string("data"));
  const auto bytes = from_base64(data);
  if (bytes) return continue_upload(session, id, part, *bytes);
  return fail(Reason::BAD_REQUEST, "data", "this field must be in padded base64, without line breaks", "Correct it.");
}

Response post_download_part(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto id, fields.hex("id", kAttachmentIdBytes));
  TRY_ASSIGN(const auto part, fields.id("part"));
  TRY_ASSIGN(const auto data, download_part(session, id, part));
  return json::object{{"data", to_base64(data)}};
}

bool is_attachment_action(std::string_view text) {
  return text == "begin" || text == "upload" || text == "download";
}

Response post_attachment(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto action, fields.code("action", is_attachment_action, "begin, upload or download"));
  if (action == "download") return post_download_part(session, fields);
  TRY_ASSIGN(const auto upload,
             action == "begin" ? post_upload_start(session, fields) : post_upload_part(session, fields));
  return json::object{{"id", upload.id}, {"parts_stored", upload.parts_stored}};
}

}  // namespace

Routes attachment_routes() {
  return {{"attachment-limits", false, get_attachment_limits}, {"attachments", true, post_attachment}};
}

}  // namespace kimberlite::office

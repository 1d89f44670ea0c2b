#include "node/api/http/http_notes.h"

#include <boost/json.hpp>
#include <cstddef>
#include <string>
#include <utility>

#include "node/office/notes.h"
#include "node/runtime/private_data/activity_recorder.h"
#include "node/tables/query.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/wall_clock.h"
#include "proto/crypto/digest.h"
#include "proto/crypto/ed25519.h"
#include "proto/text/message_json.h"

namespace kimberlite::api {
namespace {

namespace json = boost::json;
using office::Note;

constexpr std::size_t kNoteBytesMax = 60'000;  // large enough for a draft of a whole envelope
constexpr std::string_view kKeyPrefix = "key/";
/// A note whose `about` field has this value is a draft: events that one officer has prepared for another officer to
/// sign.
constexpr std::string_view kDraft = "draft";
/// The magic bytes of a JPEG file.
constexpr std::string_view kJpeg = "\xff\xd8\xff";

Result<void> check_about(const std::string& about) {
  const auto key = about.starts_with(kKeyPrefix) ? from_hex(about.substr(kKeyPrefix.size())) : std::nullopt;
  if (about == kDraft || is_certificate_id(about) || (key && key->size() == PublicKey::kSize)) return {};
  return fail(Reason::BAD_REQUEST, "about",
              "expected the subject of the note, in one of three forms: a certificate number such as BW-0002601, "
              "\"key/\" followed by a public key in hex, or the word \"draft\"");
}

Result<Note> read_note(const json::object& posted) {
  Note note{.id = 0,
            .about = text_at(posted, "about"),
            .at = format_time(wall_clock_now()),
            .public_key = {},
            .text = text_at(posted, "text"),
            .picture = text_at(posted, "picture")};
  TRY(check_about(note.about));
  if (note.text.size() > kNoteBytesMax)
    return fail(Reason::TEXT_TOO_LONG, "text",
                "the text of a note may have at most " + std::to_string(kNoteBytesMax) + " bytes");
  if (note.text.empty() && note.picture.empty())
    return fail(Reason::MISSING_FIELD, "text", "a note must have a text or a picture", "Provide at least one of them.");
  const auto picture = from_base64(note.picture);
  if (!picture || (!picture->empty() && !picture->starts_with(kJpeg)))
    return fail(Reason::BAD_REQUEST, "picture", "expected a JPEG file in base64");
  return note;
}

json::object to_json(const Note& note) {
  json::object object{{"id", note.id}, {"at", note.at}, {"public_key", note.public_key}, {"text", note.text}};
  if (!note.picture.empty()) object["picture"] = note.picture;
  return object;
}

// Administrators read the log, and a draft has a price. The text of another note is logged only when the note goes.
void log_note(const HttpBackend& backend, const PublicKey& key, const Note& note, bool is_removed) {
  if (backend.activity == nullptr) return;
  office::Activity activity{.action = is_removed ? "note.remove" : "note.add",
                            .subject = note.about.substr(note.about.starts_with(kKeyPrefix) ? kKeyPrefix.size() : 0)};
  if (note.about == kDraft) {
    activity = {.action = is_removed ? "draft.remove" : "draft.add", .subject = std::to_string(note.id)};
  } else {
    (is_removed ? activity.before : activity.after)["note"] = note.id;
    if (is_removed && !note.text.empty()) activity.before["text"] = note.text;
  }
  backend.activity->record({key.hex(), wall_clock_now(), std::move(activity)});
}

Result<json::object> apply_notes_request(const HttpBackend& backend, office::Store& notes, const ApiRequest& request,
                                         const PublicKey& key) {
  if (!request.is_post) {
    TRY_ASSIGN(const auto query,
               tables::parse_query(std::string_view(request.target).substr(std::string_view("/v1/").size())));
    const std::string about = query.conditions.empty() ? "" : query.conditions.front().value;
    TRY(check_about(about));
    TRY_ASSIGN(const auto found, office::notes_about(notes, about));
    json::array list;
    for (const Note& note : found) list.push_back(to_json(note));
    return json::object{{"notes", std::move(list)}};
  }
  TRY_ASSIGN(const auto posted, parse_object(request.body, "body"));
  if (const auto* removed = posted.if_contains("remove")) {
    if (!removed->is_int64())
      return fail(Reason::BAD_REQUEST, "remove", "expected the numeric id of a note, without quotes");
    TRY_ASSIGN(const auto gone, office::remove_note(notes, removed->get_int64()));
    log_note(backend, key, gone, true);
    return json::object{};
  }
  TRY_ASSIGN(auto note, read_note(posted));
  note.public_key = key.hex();
  TRY_ASSIGN(note.id, office::add_note(notes, note));
  log_note(backend, key, note, false);
  return json::object{{"id", note.id}};
}

}  // namespace

Result<ApiResponse> handle_notes(const HttpBackend& backend, const ApiRequest& request) {
  TRY_ASSIGN(const auto reader, backend.authorize(request.caller, [](const access::Reader& who) {
    return who.is_local && who.key
               ? Result<void>()
               : fail(Reason::NOT_A_PARTICIPANT, "notes", "notes are private to the participant that runs this node",
                      "Use the key of an office of that participant, or connect to your own node.");
  }));
  json::object response;
  const auto done = backend.use_notes(request.is_post, [&](office::Store& notes) -> Result<void> {
    TRY_ASSIGN(response, apply_notes_request(backend, notes, request, *reader.key));
    return {};
  });
  if (!done) return error_response(office::error_for_user(done.error(), office::StoreKind::kNotes));
  return ApiResponse{200, "application/json", kCacheNoStore, false, json::serialize(response) + "\n"};
}

}  // namespace kimberlite::api

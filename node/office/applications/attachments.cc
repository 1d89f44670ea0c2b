#include "node/office/applications/attachments.h"

#include <algorithm>
#include <boost/json.hpp>
#include <utility>

#include "node/office/activity/activity.h"
#include "node/office/gaps.h"

namespace kimberlite::office {
namespace {

/// A request for a later part belongs to a download that was logged at most this long ago.
constexpr std::int64_t kOneDownloadMs = 60 * 60 * 1000;

struct OwnedAttachment {
  Attachment file;
  std::string trader;
};

OwnedAttachment owned_attachment_of_row(const tables::Statement& row) {
  return {{row.text(0), row.text(1), row.number(2), row.text(3)}, row.text(4)};
}

Result<std::optional<OwnedAttachment>> find_attachment(Store& store, const std::string& condition, Parameters values) {
  return store.first_row(owned_attachment_of_row,
                         "SELECT id, name, size, sha256, trader FROM attachments WHERE " + condition, values);
}

boost::json::object logged_attachment(const Attachment& file) {
  return {{"attachment", file.name}, {"attachment_id", file.id}};
}

Result<void> check_room_for_upload(Session& session, const Attachment& file) {
  if (file.size > kAttachmentBytesMax)
    return fail(Reason::RECORD_FULL, "size",
                "a file may have at most " + std::to_string(kAttachmentBytesMax >> 20) + " MiB",
                "Scan it at a lower resolution, or split it.");
  const std::string sum_others = "SELECT sum(size) FROM attachments WHERE id != ?";
  TRY_ASSIGN(const auto today, session.store.number(sum_others + " AND trader = ? AND created_ms > ?",
                                                    {file.id, session.user.code, session.now.value - kDayMs}));
  if (today + file.size > kUploadBytesPerDayMax)
    return fail(Reason::RECORD_FULL, "uploads",
                "you can upload at most " + std::to_string(kUploadBytesPerDayMax >> 20) + " MiB in 24 hours",
                "Try again tomorrow.");
  TRY_ASSIGN(const auto all, session.store.number(sum_others, {file.id}));
  if (all + file.size <= kAttachmentBytesPerNodeMax) return {};
  return fail(Reason::RECORD_FULL, "attachments",
              "this node keeps at most " + std::to_string(kAttachmentBytesPerNodeMax >> 30) +
                  " GiB of attachments, and cannot store this file",
              "Ask your office to shorten its retention period, or send it the file in another way.");
}

Result<void> log_attachment_download(Session& session, const OwnedAttachment& owned, std::int64_t application,
                                     std::int64_t part) {
  TRY_ASSIGN(const auto recent,
             session.store.number("SELECT count(*) FROM activity WHERE actor_key = ? AND "
                                  "action = 'attachment.download' AND at_ms > ? AND instr(new_values, ?)",
                                  {session.user.public_key, session.now.value - kOneDownloadMs, owned.file.id}));
  if (part > 1 && recent > 0) return {};
  if (session.user.is_trader()) TRY(count_daily_use(session, "download requests", kDownloadsPerDayMax));
  TRY(log_activity(session, {.action = "attachment.download",
                             .subject = std::to_string(application),
                             .trader = owned.trader,
                             .after = logged_attachment(owned.file)}));
  return {};
}

std::unexpected<Error> no_such_part(const Attachment& file) {
  return fail(Reason::BAD_REQUEST, "part",
              "the parts of this file are numbered from 1 to " + std::to_string(file.parts()), "Correct the number.");
}

}  // namespace

Result<Upload> begin_upload(Session& session, Attachment file) {
  TRY(require_trader(session, "upload an attachment"));
  TRY(remove_unused_attachments(session));
  const std::string& trader = session.user.code;
  TRY_ASSIGN(const auto known, find_attachment(session.store, "trader = ? AND sha256 = ? AND name = ? AND size = ?",
                                               {trader, file.sha256, file.name, file.size}));
  file.id = known ? known->file.id : random_hex(kAttachmentIdBytes);
  TRY(check_room_for_upload(session, file));
  TRY(count_daily_use(session, "uploads", kUploadsPerDayMax));
  TRY(session.store.execute("REPLACE INTO attachments VALUES (?, ?, ?, ?, ?, ?)",
                            {file.id, trader, file.name, file.size, file.sha256, session.now.value}));
  // The name is logged only with an application, where the erasure of the consignee finds it.
  TRY(log_activity(session, {.action = "attachment.upload", .trader = trader, .after = {{"attachment_id", file.id}}}));
  TRY_ASSIGN(const auto stored, discard_damaged_parts(session, file));
  return Upload{file.id, stored};
}

Result<Upload> continue_upload(Session& session, const std::string& id, std::int64_t part, std::string_view bytes) {
  TRY_ASSIGN(const auto file, load_own_attachment(session, id));
  if (part > file.parts()) return no_such_part(file);
  const std::int64_t expected = std::min(kAttachmentPartBytes, file.size - (part - 1) * kAttachmentPartBytes);
  if (std::cmp_not_equal(bytes.size(), expected))
    return fail(Reason::BAD_REQUEST, "data", "this part must have " + std::to_string(expected) + " bytes",
                "Split the file every " + std::to_string(kAttachmentPartBytes) + " bytes.");
  TRY_ASSIGN(const auto stored, store_part(session, file, part, bytes));
  return Upload{id, stored};
}

Result<Attachment> load_own_attachment(Session& session, const std::string& id) {
  TRY_ASSIGN(auto found, find_attachment(session.store, "id = ? AND trader = ?", {id, session.user.code}));
  if (found && session.user.is_trader()) return std::move(found->file);
  return fail(Reason::NOT_FOUND, "id", "the office has no such file from you",
              "A file that is not submitted is removed after " + std::to_string(kUnusedAttachmentMs / kDayMs) +
                  " days. Attach it again.");
}

Result<std::string> download_part(Session& session, const std::string& id, std::int64_t part) {
  TRY_ASSIGN(const auto found, find_attachment(session.store, "id = ?", {id}));
  TRY_ASSIGN(const auto application,
             session.store.number("SELECT max(application) FROM application_attachments WHERE attachment = ?", {id}));
  const User& user = session.user;
  if (!found || application == 0 || !(user.is_officer() || (user.is_trader() && found->trader == user.code)))
    return fail(Reason::NOT_FOUND, "id", "no application that you can see has this file", "Reload the application.");
  if (part > found->file.parts()) return no_such_part(found->file);
  TRY_ASSIGN(auto data, find_part(session, found->file, part));
  if (!data)
    return fail(Reason::NOT_FOUND, "part", "this node has lost the file",
                "Ask the applicant to upload it again, or the node's operator to restore it from a backup.");
  TRY(log_attachment_download(session, *found, application, part));
  return *std::move(data);
}

Result<void> remove_unused_attachments(Session& session) {
  TRY_ASSIGN(const auto removed, session.store.rows(owned_attachment_of_row,
                                                    "DELETE FROM attachments WHERE created_ms <= ? AND id NOT IN "
                                                    "(SELECT attachment FROM application_attachments) "
                                                    "RETURNING id, name, size, sha256, trader",
                                                    {session.deletion_time.value - kUnusedAttachmentMs}));
  for (const OwnedAttachment& owned : removed)
    TRY(log_activity(
        session.store, User{}, session.now,
        {.action = "attachment.discard", .trader = owned.trader, .before = {{"attachment_id", owned.file.id}}}));
  // A restore may yet be undone, and the newer records list more files. But any of those may be an erased party's.
  TRY_ASSIGN(const auto gaps, recent_gaps(session.store, session.deletion_time));
  TRY_ASSIGN(
      const auto erasures,
      session.store.number("SELECT count(*) FROM erasures WHERE state = 'pending' AND kind IN ('company', 'foreign')"));
  if (!gaps.empty() && erasures == 0) return {};
  return remove_unlisted_parts(session);
}

}  // namespace kimberlite::office

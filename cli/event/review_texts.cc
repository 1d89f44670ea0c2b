#include "cli/event/review_texts.h"

#include <absl/strings/str_cat.h>

#include <boost/json.hpp>
#include <ostream>
#include <string_view>
#include <system_error>
#include <utility>

#include "cli/home/files.h"
#include "cli/home/review_file.h"
#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/reviews/review_record.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/confidential/value.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

constexpr std::string_view kFindingsFlag = "--findings";

/// A file with unpublished text.
struct SaltedText {
  std::string bytes;
  std::string salt;
};

/// Returns the file if it has exactly this content and a salt.
std::optional<SaltedText> read_same_text(const std::filesystem::path& file, const json::object& content) {
  auto bytes = read_file(file, kReviewFileBytesMax);
  if (!bytes) return std::nullopt;
  auto saved = parse_object(*bytes, file.string());
  if (!saved) return std::nullopt;
  const auto salt = Digest::from_hex(text_at(*saved, "salt"));
  saved->erase("salt");
  if (!salt || *saved != content) return std::nullopt;
  return SaltedText{*std::move(bytes), std::string(salt->view())};
}

/// Saves `content` with a new salt, or finds the file in which an earlier command saved it. `chosen` is the file that
/// the user named, or empty.
Result<SaltedText> save_salted_text(const json::object& content, std::string_view kind, const std::string& chosen,
                                    const ReviewTextOptions& options, std::ostream& notices) {
  const std::string stem = absl::StrCat(text_at(content, "review"), ".", std::string(kind));
  const auto report = [&](const std::filesystem::path& file) {
    notices << "The " << kind << (kind == kFindingsKind ? " are in " : " is in ")
            << printable(std::filesystem::absolute(file).string())
            << ". The ledger gets only a digest, so keep this file and send it privately to "
            << (kind == kFindingsKind ? "the team, the reviewed participant and the Chair" : "the team's leader")
            << ".\n";
  };
  for (int version = 1; version <= (chosen.empty() ? kReviewFilesMax : 1); ++version) {
    const std::filesystem::path file =
        chosen.empty() ? options.folder / absl::StrCat(stem, version == 1 ? "" : absl::StrCat("-", version), ".json")
                       : std::filesystem::path(chosen);
    if (auto same = read_same_text(file, content)) {
      report(file);
      return *std::move(same);
    }
    if (std::error_code status; std::filesystem::exists(file, status)) continue;
    SaltedText text{.bytes = {}, .salt = new_value_seed()};
    text.bytes = review_file_bytes(content, text.salt);
    if (options.is_dry_run) return text;
    TRY(write_new_file(file, text.bytes, kSecretMode));
    report(file);
    return text;
  }
  if (!chosen.empty())
    return fail(Reason::BAD_REQUEST, std::string(kFindingsFlag),
                chosen + " has other findings, which the team may already have signed", "Name a new file.");
  return fail(Reason::BAD_REQUEST, stem + ".json", "this folder has too many versions of this file",
              "Run the command in another folder.");
}

/// Returns the findings and the salt in a file, as the event that publishes them.
Result<v1::ReviewPublish> read_findings_file(const std::string& file, const std::string& id) {
  const auto invalid = [&](const std::string& problem) {
    return fail(Reason::BAD_REQUEST, std::string(kFindingsFlag), file + " " + problem,
                "Get the findings file from the team's leader.");
  };
  const auto text = read_text_file(file, kReviewFileBytesMax);
  if (!text) return invalid("cannot be read: " + text.error().message.text());
  const auto saved = parse_object(*text, file);
  auto findings = saved ? findings_in_file(*saved) : std::nullopt;
  if (!findings) return invalid("is not a findings file");
  if (findings->id() != id) return invalid("belongs to the review " + printable(findings->id()));
  return *std::move(findings);
}

Result<std::optional<v1::ReviewRecord>> proven_review(const std::string& id, const ReviewTextOptions& options) {
  if (!options.fetch_proven) return std::nullopt;
  TRY_ASSIGN(const auto stored, options.fetch_proven("review/" + id));
  v1::ReviewRecord review;
  return stored && review.ParseFromString(*stored) ? std::optional(review) : std::nullopt;
}

/// Returns the findings of --findings, after it has compared them with the ledger's digest. Returns nullopt if the
/// option is absent and the ledger lacks no findings.
Result<std::optional<v1::ReviewPublish>> findings_of_report(const std::string& id,
                                                            const std::optional<v1::ReviewRecord>& review,
                                                            const ReviewTextOptions& options) {
  const bool is_reported = review && !review->findings_digest().empty();
  if (options.findings_file.empty()) {
    if (!is_reported || is_published(review) || review->findings_digest() == ledger::digest_of_findings({}, ""))
      return std::nullopt;
    return fail(Reason::BAD_REQUEST, std::string(kFindingsFlag),
                "this network keeps findings off the ledger until they are published",
                "Give the findings file that the team's leader has sent you.");
  }
  TRY_ASSIGN(auto file, read_findings_file(options.findings_file, id));
  if (is_reported && ledger::digest_of_findings(file.findings(), file.findings_salt()) != review->findings_digest())
    return fail(Reason::BAD_REQUEST, std::string(kFindingsFlag),
                options.findings_file +
                    " does not match the digest of the current report, so it was changed or the report was revised",
                "Get the current findings file from the team's leader.");
  return file;
}

Result<v1::Event> protect_report(v1::ReviewReport report, const ReviewTextOptions& options, std::ostream& notices) {
  if (report.findings().empty() && options.findings_file.empty()) return make_event(report);
  if (!report.findings_digest().empty())
    return fail(Reason::BAD_REQUEST, "findings_digest", "the digest follows from the findings",
                "Give only one of them.");
  if (report.findings().empty()) {
    TRY_ASSIGN(const auto file, read_findings_file(options.findings_file, report.id()));
    TRY(check_unpublished_text(file));
    report.set_findings_digest(ledger::digest_of_findings(file.findings(), file.findings_salt()));
    return make_event(report);
  }
  v1::ReviewPublish publication;
  publication.set_id(report.id());
  *publication.mutable_findings() = report.findings();
  TRY(check_unpublished_text(publication));
  TRY_ASSIGN(const SaltedText saved,
             save_salted_text(review_file_content(report), kFindingsKind, options.findings_file, options, notices));
  report.set_findings_digest(ledger::digest_of_findings(report.findings(), saved.salt));
  report.clear_findings();
  return make_event(report);
}

Result<v1::Event> protect_signature(v1::ReviewSign signature, const ReviewTextOptions& options, std::ostream& notices) {
  TRY(check_unpublished_text(signature));
  TRY_ASSIGN(const auto review, proven_review(signature.id(), options));
  if (signature.findings_digest().empty() || !options.findings_file.empty()) {
    TRY_ASSIGN(const auto file, findings_of_report(signature.id(), review, options));
    if (file) {
      signature.set_findings_digest(ledger::digest_of_findings(file->findings(), file->findings_salt()));
      notices << "The findings that you sign" << (review ? ", which match the digest on the ledger" : "") << ":\n\n";
      json::object shown = message_to_json(*file);
      shown.stable_erase("findings_salt");
      labelled_fields(shown).print(notices);
      notices << '\n';
    }
  }
  if (signature.dissent().empty() || is_published(review)) return make_event(signature);
  if (!signature.dissent_digest().empty())
    return fail(Reason::BAD_REQUEST, "dissent_digest", "the digest follows from the dissent", "Give only one of them.");
  const json::object content = review_file_content(signature.id(), kDissentKind, signature.dissent());
  TRY_ASSIGN(const SaltedText saved, save_salted_text(content, kDissentKind, "", options, notices));
  signature.set_dissent_digest(std::string(sha256(saved.bytes).view()));
  signature.clear_dissent();
  return make_event(signature);
}

Result<v1::Event> protect_comment(v1::ReviewComment comment, const ReviewTextOptions& options, std::ostream& notices) {
  if (comment.text().empty()) return make_event(comment);
  TRY(check_unpublished_text(comment));
  TRY_ASSIGN(const auto review, proven_review(comment.id(), options));
  if (is_published(review)) return make_event(comment);
  json::object content = review_file_content(comment.id(), kCommentKind, comment.text());
  if (!comment.digest().empty()) content["document"] = to_hex(comment.digest());
  TRY_ASSIGN(const SaltedText saved, save_salted_text(content, kCommentKind, "", options, notices));
  comment.set_digest(std::string(sha256(saved.bytes).view()));
  comment.clear_text();
  return make_event(comment);
}

Result<v1::Event> reveal_findings(const v1::ReviewPublish& publication, const ReviewTextOptions& options) {
  if (!publication.findings().empty() && options.findings_file.empty()) return make_event(publication);
  if (!publication.findings().empty())
    return fail(Reason::BAD_REQUEST, std::string(kFindingsFlag), "the file has the findings", "Omit --finding.");
  TRY_ASSIGN(const auto review, proven_review(publication.id(), options));
  TRY_ASSIGN(const auto file, findings_of_report(publication.id(), review, options));
  return make_event(file.value_or(publication));
}

}  // namespace

Result<v1::Event> protect_review_text(const v1::Event& event, const ReviewTextOptions& options, std::ostream& notices) {
  if (v1::ReviewReport report; event.other().UnpackTo(&report)) return protect_report(report, options, notices);
  if (v1::ReviewSign signature; event.other().UnpackTo(&signature))
    return protect_signature(signature, options, notices);
  if (v1::ReviewComment comment; event.other().UnpackTo(&comment)) return protect_comment(comment, options, notices);
  if (v1::ReviewPublish publication; event.other().UnpackTo(&publication)) return reveal_findings(publication, options);
  return event;
}

}  // namespace kimberlite::cli

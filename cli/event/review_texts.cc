#include "cli/event/review_texts.h"

#include <absl/strings/str_cat.h>

#include <boost/json.hpp>
#include <ostream>
#include <string_view>
#include <system_error>
#include <utility>

#include "cli/home/files.h"
#include "cli/signing/review_file.h"
#include "cli/terminal/message_fields.h"
#include "kimberlite/v1/reviews.pb.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/transaction.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

namespace json = boost::json;

constexpr std::string_view kFindingsFlag = "--findings";

/// Returns true if the file's bytes have exactly this content and a salt.
bool has_same_text(const std::string& bytes, const json::object& content) {
  auto saved = parse_object(bytes, "file");
  if (!saved || !Digest::from_hex(text_at(*saved, "salt"))) return false;
  saved->erase("salt");
  return *saved == content;
}

/// Saves `content` with a new salt, or finds the file in which an earlier command saved it. Returns the file's digest.
Result<std::string> save_salted_text(const ReviewTextKind& kind, const json::object& content,
                                     const ReviewTextOptions& options, std::ostream& notices) {
  const bool has_findings = &kind == &kFindingsKind;
  const std::string chosen = has_findings ? options.findings_file : "";
  const std::string stem = absl::StrCat(text_at(content, "review"), ".", kind.name);
  for (int version = 1; version <= (chosen.empty() ? kReviewFilesMax : 1); ++version) {
    const std::filesystem::path file =
        chosen.empty() ? options.folder / absl::StrCat(stem, version == 1 ? "" : absl::StrCat("-", version), ".json")
                       : std::filesystem::path(chosen);
    std::string bytes = read_file(file, kReviewFileBytesMax).value_or("");
    if (!has_same_text(bytes, content)) {
      if (std::error_code status; std::filesystem::exists(file, status)) continue;
      bytes = review_file_bytes(content);
      if (options.is_dry_run) return review_file_digest(bytes);
      TRY(write_new_file(file, bytes, kSecretMode));
    }
    notices << "The " << kind.name << (has_findings ? " are in " : " is in ")
            << printable(std::filesystem::absolute(file).string())
            << ". The ledger gets only a digest, so keep this file and send it privately to "
            << (has_findings ? "the team, the reviewed participant and the Chair" : "the team's leader") << ".\n";
    return review_file_digest(bytes);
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
  auto findings = findings_in_file(*text);
  if (!findings) return invalid("is not a findings file");
  if (findings->id() != id) return invalid("belongs to the review " + printable(findings->id()));
  return *std::move(findings);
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

/// Checks the findings. If they are in the file of --findings, adds their digest.
Result<v1::Event> check_report_findings(v1::ReviewReport report, const ReviewTextOptions& options) {
  if (report.findings().empty() && options.findings_file.empty()) return make_event(report);
  if (!report.findings_digest().empty())
    return fail(Reason::BAD_REQUEST, "findings_digest", "the digest follows from the findings",
                "Give only one of them.");
  v1::ReviewPublish publication;
  publication.set_id(report.id());
  *publication.mutable_findings() = report.findings();
  if (report.findings().empty()) {
    TRY_ASSIGN(publication, read_findings_file(options.findings_file, report.id()));
    report.set_findings_digest(ledger::digest_of_findings(publication.findings(), publication.findings_salt()));
  }
  TRY(check_unpublished_text(publication));
  return make_event(report);
}

/// Shows the findings of --findings, and adds their digest.
Result<v1::Event> sign_findings(const StateReader& proven, v1::ReviewSign signature, const ReviewTextOptions& options,
                                std::ostream& notices) {
  TRY(check_unpublished_text(signature));
  if (!signature.findings_digest().empty() && options.findings_file.empty()) return make_event(signature);
  const auto review = ledger::Transaction(proven).find<v1::ReviewRecord>(signature.id());
  TRY_ASSIGN(const auto file, findings_of_report(signature.id(), review, options));
  if (!file) return make_event(signature);
  signature.set_findings_digest(ledger::digest_of_findings(file->findings(), file->findings_salt()));
  notices << "The findings that you sign" << (review ? ", which match the digest on the ledger" : "") << ":\n\n";
  json::object shown = message_to_json(*file);
  shown.stable_erase("findings_salt");
  labelled_fields(shown).print(notices);
  notices << '\n';
  return make_event(signature);
}

/// Checks the event's text, and adds what the file of --findings supplies.
Result<v1::Event> with_findings_file(const StateReader& proven, const v1::Event& event,
                                     const ReviewTextOptions& options, std::ostream& notices) {
  if (v1::ReviewReport report; event.other().UnpackTo(&report)) return check_report_findings(report, options);
  if (v1::ReviewSign signature; event.other().UnpackTo(&signature))
    return sign_findings(proven, signature, options, notices);
  if (v1::ReviewComment comment; event.other().UnpackTo(&comment) && !comment.text().empty())
    TRY(check_unpublished_text(comment));
  v1::ReviewPublish publication;
  if (!event.other().UnpackTo(&publication)) return event;
  if (!publication.findings().empty() && options.findings_file.empty()) return event;
  if (!publication.findings().empty())
    return fail(Reason::BAD_REQUEST, std::string(kFindingsFlag), "the file has the findings", "Omit --finding.");
  const auto review = ledger::Transaction(proven).find<v1::ReviewRecord>(publication.id());
  TRY_ASSIGN(const auto file, findings_of_report(publication.id(), review, options));
  return make_event(file.value_or(publication));
}

}  // namespace

Result<v1::Event> protect_review_text(const v1::Event& event, const ReviewTextOptions& options, std::ostream& notices) {
  const auto save = [&](const ReviewTextKind& kind, json::object content,
                        const std::string& given) -> Result<std::string> {
    if (!given.empty() && &kind == &kDissentKind)
      return fail(Reason::BAD_REQUEST, "dissent_digest", "the digest follows from the dissent",
                  "Give only one of them.");
    if (!given.empty()) content["document"] = given;
    return save_salted_text(kind, content, options, notices);
  };
  const auto protect = [&](const StateReader& proven) -> Result<v1::Event> {
    TRY_ASSIGN(const v1::Event checked, with_findings_file(proven, event, options, notices));
    return hide_review_text(proven, checked, save);
  };
  TRY_ASSIGN(auto result, RemoteState(options.fetch_proven).read(protect));
  return result;
}

}  // namespace kimberlite::cli

#include "cli/import/imported_review_texts.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/home/files.h"
#include "cli/home/review_file.h"
#include "node/facts/rules_view.h"
#include "node/ledger/reviews/review_record.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/transaction.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/confidential/value.h"
#include "proto/crypto/digest.h"
#include "proto/messages/event.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

std::string review_file_name(std::string_view kind, std::string_view digest) {
  return to_hex(digest).append(".").append(kind).append(".json");
}

}  // namespace

bool concerns_review_text(const v1::Event& event) {
  if (v1::ReviewReport report; event.other().UnpackTo(&report)) return !report.findings().empty();
  if (v1::ReviewSign sign; event.other().UnpackTo(&sign)) return !sign.dissent().empty();
  if (v1::ReviewComment comment; event.other().UnpackTo(&comment)) return !comment.text().empty();
  return event.other().Is<v1::ReviewPublish>();
}

Result<v1::Event> ReviewTexts::prepare(const StateReader& state, TimeMs ledger_time, const Signer& signer,
                                       const v1::Event& event) {
  TRY_ASSIGN(const EventContent content, open_event(event));
  TRY(check_unpublished_text(*content.message));
  const ledger::Transaction records(state);
  if (v1::ReviewReport report; event.other().UnpackTo(&report)) return hide_findings(std::move(report));
  if (v1::ReviewPublish publish; event.other().UnpackTo(&publish))
    return reveal_findings(state, ledger_time, signer, std::move(publish));
  if (v1::ReviewSign sign; event.other().UnpackTo(&sign) && !is_published(records.find<v1::ReviewRecord>(sign.id()))) {
    TRY_ASSIGN(const auto digest, save_text(kDissentKind, sign.id(), sign.dissent(), sign.dissent_digest()));
    sign.set_dissent_digest(digest);
    sign.clear_dissent();
    return make_event(sign);
  }
  if (v1::ReviewComment comment;
      event.other().UnpackTo(&comment) && !is_published(records.find<v1::ReviewRecord>(comment.id()))) {
    TRY_ASSIGN(const auto digest, save_text(kCommentKind, comment.id(), comment.text(), comment.digest()));
    comment.set_digest(digest);
    comment.clear_text();
    return make_event(comment);
  }
  return event;
}

Result<v1::Event> ReviewTexts::hide_findings(v1::ReviewReport report) {
  if (!report.findings_digest().empty())
    return fail(Reason::TEXT_IS_CONFIDENTIAL, "findings", "the row has both findings and their digest",
                "Give only one of them.");
  const std::string salt = new_value_seed();
  report.set_findings_digest(ledger::digest_of_findings(report.findings(), salt));
  TRY(save(kFindingsKind, report.findings_digest(), review_file_bytes(review_file_content(report), salt)));
  report.clear_findings();
  return make_event(report);
}

Result<v1::Event> ReviewTexts::reveal_findings(const StateReader& state, TimeMs ledger_time, const Signer& signer,
                                               v1::ReviewPublish publish) const {
  const ledger::Transaction records(state);
  const auto review = records.find<v1::ReviewRecord>(publish.id());
  if (const auto saved =
          review && publish.findings_salt().empty() ? load_findings(review->findings_digest()) : std::nullopt) {
    if (publish.findings().empty()) *publish.mutable_findings() = saved->findings();
    publish.set_findings_salt(saved->findings_salt());
  }
  if (publish.findings().empty()) return make_event(publish);
  // A node would read the findings even if it refused the event, so the rules run here first.
  const auto key = records.find<v1::KeyRecord>(signer.key->public_key().hex());
  if (!key || key->party() != signer.party)
    return fail(Reason::UNKNOWN_KEY, "", "the signing key is not registered for " + signer.party);
  facts::RulesView rules(state, ledger_time, *key);
  TRY(ledger::apply(rules.context(), publish));
  return make_event(publish);
}

v1::Event ReviewTexts::restore(const v1::Event& event) const {
  if (v1::ReviewPublish publish; event.other().UnpackTo(&publish)) {
    publish.clear_findings();
    publish.clear_findings_salt();
    return make_event(publish);
  }
  if (v1::ReviewReport report; event.other().UnpackTo(&report)) {
    const auto saved = load_findings(report.findings_digest());
    if (!saved) return event;
    *report.mutable_findings() = saved->findings();
    report.clear_findings_digest();
    return make_event(report);
  }
  const auto restore_text = [&](std::string_view kind, std::string& text, std::string& digest) {
    if (text.empty()) text = load_text(kind, digest);
    // A digest that the line itself gave is not that of the saved file.
    if (sha256(load(kind, digest)).view() == digest) digest.clear();
  };
  if (v1::ReviewSign sign; event.other().UnpackTo(&sign)) {
    restore_text(kDissentKind, *sign.mutable_dissent(), *sign.mutable_dissent_digest());
    return make_event(sign);
  }
  if (v1::ReviewComment comment; event.other().UnpackTo(&comment)) {
    restore_text(kCommentKind, *comment.mutable_text(), *comment.mutable_digest());
    return make_event(comment);
  }
  return event;
}

std::vector<PartyEvent> ReviewTexts::disclosures(const v1::ReviewRecord& review) const {
  std::vector<PartyEvent> events;
  if (review.state() != v1::REVIEW_STATE_PUBLISHED) return events;
  for (const v1::ReviewSignature& signature : review.signatures()) {
    v1::ReviewSign sign;
    sign.set_dissent(load_text(kDissentKind, signature.dissent_digest()));
    if (sign.dissent().empty() || !signature.dissent().empty()) continue;
    sign.set_id(review.id());
    sign.set_digest(review.digest());
    sign.set_findings_digest(review.findings_digest());
    events.push_back({signature.party(), make_event(sign)});
  }
  const auto& remarks = review.comments();
  for (auto remark = remarks.begin(); remark != remarks.end(); ++remark) {
    const auto has_digest = [&](const v1::ReviewRemark& other) { return other.digest() == remark->digest(); };
    // Of the comments with one digest, the last has the text if it was added.
    if (!remark->text().empty() || std::any_of(remark + 1, remarks.end(), has_digest)) continue;
    v1::ReviewComment comment;
    comment.set_id(review.id());
    comment.set_text(load_text(kCommentKind, remark->digest()));
    comment.set_digest(remark->digest());
    if (!comment.text().empty()) events.push_back({review.participant(), make_event(comment)});
  }
  return events;
}

Result<std::string> ReviewTexts::save_text(std::string_view kind, const std::string& review, const std::string& text,
                                           std::string digest) {
  const std::string bytes = review_file_bytes(review_file_content(review, kind, text), new_value_seed());
  if (digest.empty()) digest = sha256(bytes).view();
  const std::string earlier = load_text(kind, digest);
  if (earlier.empty()) TRY(save(kind, digest, bytes));
  if (earlier.empty() || earlier == text) return digest;
  return fail(Reason::TEXT_IS_CONFIDENTIAL, kind == kDissentKind ? "dissent" : "text",
              "another text with the same digest was imported before",
              "Remove the digest from the row, or give the digest of the new document.");
}

Result<void> ReviewTexts::save(std::string_view kind, std::string_view digest, const std::string& bytes) {
  if (!saves_) {
    unsaved_[review_file_name(kind, digest)] = bytes;
    return {};
  }
  TRY(make_folder(folder_));
  const auto written = write_new_file(folder_ / review_file_name(kind, digest), bytes, kSecretMode);
  return written ? written : fail(Reason::STORE_IO, written.error().field, written.error().message);
}

std::string ReviewTexts::load(std::string_view kind, std::string_view digest) const {
  if (digest.size() != Digest::kSize) return {};
  const std::string name = review_file_name(kind, digest);
  const auto unsaved = unsaved_.find(name);
  return unsaved != unsaved_.end() ? unsaved->second : read_file(folder_ / name, kReviewFileBytesMax).value_or("");
}

std::string ReviewTexts::load_text(std::string_view kind, std::string_view digest) const {
  const auto file = parse_object(load(kind, digest), "file");
  return file ? text_at(*file, kind) : std::string();
}

std::optional<v1::ReviewPublish> ReviewTexts::load_findings(std::string_view digest) const {
  const auto file = parse_object(load(kFindingsKind, digest), "file");
  auto saved = file ? findings_in_file(*file) : std::nullopt;
  if (!saved || ledger::digest_of_findings(saved->findings(), saved->findings_salt()) != digest) return std::nullopt;
  return saved;
}

}  // namespace kimberlite::cli

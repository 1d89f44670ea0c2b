#include "cli/import/imported_review_texts.h"

#include <algorithm>
#include <boost/json.hpp>
#include <functional>

#include "cli/home/files.h"
#include "node/facts/rules_view.h"
#include "node/ledger/reviews/reviews.h"
#include "node/ledger/transaction.h"
#include "proto/base/encoding.h"
#include "proto/base/json_object.h"
#include "proto/messages/event.h"
#include "proto/text/event_json.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

std::string review_file_name(const ReviewTextKind& kind, const std::string& digest) {
  return digest + "." + kind.name + ".json";
}

}  // namespace

bool concerns_review_text(const v1::Event& event) {
  const ReviewTextKind* kind = review_text_kind(event);
  return kind != nullptr ? event_to_json(event).contains(kind->text_field) : event.other().Is<v1::ReviewPublish>();
}

Result<v1::Event> ReviewTexts::prepare(const StateReader& state, TimeMs ledger_time, const Signer& signer,
                                       const v1::Event& event) {
  TRY_ASSIGN(const EventContent content, open_event(event));
  TRY(check_unpublished_text(*content.message));
  if (v1::ReviewPublish publish; event.other().UnpackTo(&publish))
    return reveal_findings(state, ledger_time, signer, std::move(publish));
  return hide_review_text(state, event, std::bind_front(&ReviewTexts::save, this));
}

Result<v1::Event> ReviewTexts::reveal_findings(const StateReader& state, TimeMs ledger_time, const Signer& signer,
                                               v1::ReviewPublish publish) const {
  const ledger::Transaction records(state);
  const auto review = records.find<v1::ReviewRecord>(publish.id());
  const std::string digest = review && publish.findings_salt().empty() ? to_hex(review->findings_digest()) : "";
  const std::string bytes = load(kFindingsKind, digest);
  if (const auto saved = findings_in_file(bytes); saved && review_file_digest(bytes) == digest) {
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
  const ReviewTextKind* kind = review_text_kind(event);
  if (kind == nullptr) return event;
  boost::json::object fields = event_to_json(event);
  const std::string digest = text_at(fields, kind->digest_field);
  const std::string bytes = load(*kind, digest);
  const auto file = parse_object(bytes, "file");
  if (!file || !file->contains(kind->name)) return event;
  fields.emplace(kind->text_field, file->at(kind->name));
  // A digest that the line itself gave is not that of the saved file.
  if (review_file_digest(bytes) == digest) fields.erase(kind->digest_field);
  return event_from_json(fields).value_or(event);
}

std::vector<PartyEvent> ReviewTexts::disclosures(const v1::ReviewRecord& review) const {
  std::vector<PartyEvent> events;
  if (review.state() != v1::REVIEW_STATE_PUBLISHED) return events;
  for (const v1::ReviewSignature& signature : review.signatures()) {
    v1::ReviewSign sign;
    sign.set_dissent(load_text(kDissentKind, to_hex(signature.dissent_digest())));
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
    comment.set_text(load_text(kCommentKind, to_hex(remark->digest())));
    comment.set_digest(remark->digest());
    if (!comment.text().empty()) events.push_back({review.participant(), make_event(comment)});
  }
  return events;
}

Result<std::string> ReviewTexts::save(const ReviewTextKind& kind, const boost::json::object& content,
                                      const std::string& given) {
  if (!given.empty() && &kind == &kFindingsKind)
    return fail(Reason::TEXT_IS_CONFIDENTIAL, "findings", "the row has both findings and their digest",
                "Give only one of them.");
  if (const std::string earlier = load_text(kind, given); !earlier.empty()) {
    if (earlier == text_at(content, kind.name)) return given;
    return fail(Reason::TEXT_IS_CONFIDENTIAL, kind.text_field, "another text with the same digest was imported before",
                "Remove the digest from the row, or give the digest of the new document.");
  }
  const std::string bytes = review_file_bytes(content);
  std::string digest = given.empty() ? review_file_digest(bytes) : given;
  if (!saves_) {
    unsaved_[review_file_name(kind, digest)] = bytes;
    return digest;
  }
  TRY(make_folder(folder_));
  const auto written = write_new_file(folder_ / review_file_name(kind, digest), bytes, kSecretMode);
  if (written) return digest;
  return fail(Reason::STORE_IO, written.error().field, written.error().message);
}

std::string ReviewTexts::load(const ReviewTextKind& kind, const std::string& digest) const {
  if (digest.empty()) return {};
  const std::string name = review_file_name(kind, digest);
  const auto unsaved = unsaved_.find(name);
  return unsaved != unsaved_.end() ? unsaved->second : read_file(folder_ / name, kReviewFileBytesMax).value_or("");
}

std::string ReviewTexts::load_text(const ReviewTextKind& kind, const std::string& digest) const {
  const auto file = parse_object(load(kind, digest), "file");
  return file ? text_at(*file, kind.name) : std::string();
}

}  // namespace kimberlite::cli

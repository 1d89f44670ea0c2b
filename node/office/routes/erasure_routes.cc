// The data protection requests under /v1/office/.
#include <algorithm>
#include <set>
#include <utility>

#include "node/office/applications/attachment_files.h"
#include "node/office/erasure/erasure.h"
#include "node/office/erasure/personal_data.h"
#include "node/office/erasure/purge.h"
#include "node/office/erasure/recent_signatures.h"
#include "node/office/gaps.h"
#include "node/office/routes/routes.h"
#include "proto/base/text_normalization.h"

namespace kimberlite::office {
namespace {

constexpr std::size_t kErasureRequestIdBytes = 16;

json::array personal_data_to_json() {
  json::array kinds;
  for (const TableDeclaration& declared : declared_tables()) {
    const json::value place = json::object{{"kind", declared.kind}, {"file", file_name(declared.store)}};
    if (!declared.kind.empty() && std::ranges::count(kinds, place) == 0) kinds.push_back(place);
    // The records have only the names of attachments.
    if (declared.table == "attachments")
      kinds.push_back(json::object{{"kind", declared.kind}, {"file", std::string(kAttachmentsFolder) + "/"}});
  }
  return kinds;
}

Response get_erasures(Session& session, const RequestFields& /*fields*/) {
  TRY(require_administrator(session, "list the erasures"));
  TRY_ASSIGN(const auto erasures, list_erasures(session.store));
  json::array list;
  for (const Erasure& erasure : erasures)
    list.push_back(json::object{{"entry", erasure.entry},
                                {"at", format_time(erasure.at)},
                                {"kind", erasure.kind},
                                {"subject", erasure.subject},
                                {"state", erasure.state},
                                {"files", erasure.files}});
  return json::object{{"erasures", std::move(list)}};
}

Response get_privacy(Session& session, const RequestFields& /*fields*/) {
  TRY(require_administrator(session, "list the personal data"));
  TRY_ASSIGN(const auto parties, known_parties(session));
  json::array list;
  for (const Party& party : parties)
    list.push_back(
        json::object{{"kind", party.kind}, {"subject", party.subject}, {"name", party.name}, {"holder", party.holder}});
  json::object response{{"retention_years", session.retention_years},
                        {"personal_data", personal_data_to_json()},
                        {"parties", std::move(list)}};
  TRY_ASSIGN(const auto gaps, recent_gaps(session.store, session.now));
  if (!gaps.empty()) response["restored"] = format_time(gaps.front().to);
  return response;
}

bool is_party_kind(std::string_view text) {
  using namespace party_kind;
  return text == kCompany || text == kPerson || text == kKey || text == kForeign;
}

Result<Party> party_to_erase(Session& session, const RequestFields& fields) {
  TRY_ASSIGN(const auto kind, fields.code("kind", is_party_kind, "company, person, key or foreign"));
  TRY_ASSIGN(const auto subject, fields.required_text("subject", kNameRule));
  // An empty search key would match every record that has no name.
  if (search_key(subject).empty())
    return fail(Reason::FIELD_OUT_OF_RANGE, "subject", "a name must have a letter or a digit", "Type the whole name.");
  if (kind == party_kind::kForeign) return Party{kind, subject};
  TRY_ASSIGN(const auto parties, known_parties(session));
  for (const Party& party : parties)
    if (party.kind == kind && party.subject == subject) return party;
  return fail(Reason::NOT_FOUND, "subject",
              "the office has no details of this company or person, or they have been erased", "Reload the list.");
}

// This is a POST, because proxies log the addresses of requests and the subject can be a name.
Response post_erasure_review(Session& session, const RequestFields& fields) {
  TRY(require_administrator(session, "review an erasure"));
  TRY_ASSIGN(const auto party, party_to_erase(session, fields));
  TRY_ASSIGN(const auto obstacles, obstacles_to_erasure(session, party));
  TRY_ASSIGN(const auto effect, review_erasure(session, party));
  TRY_ASSIGN(const auto signatures, recent_signatures_of(session, party));
  return json::object{
      {"has_valid_key", obstacles.has_valid_key},
      {"open_applications", json::value_from(obstacles.applications)},
      {"open_discrepancies", json::value_from(obstacles.discrepancies)},
      {"needs_other_administrator", effect.mentions.has_self_entered || signatures.need_other_administrator},
      {"has_self_entered_mentions", effect.mentions.has_self_entered},
      {"recent_signatures", signatures.count},
      {"counts", json::value_from(effect.counts)},
      {"searched", json::value_from(effect.searched)},
      {"too_short", json::value_from(effect.too_short)},
      {"shared", json::value_from(effect.shared)}};
}

Response post_erasure(Session& session, const RequestFields& fields) {
  TRY(require_administrator(session, "erase a company or a person"));
  TRY_ASSIGN(const auto request_id, fields.hex("request_id", kErasureRequestIdBytes));
  TRY_ASSIGN(const auto earlier,
             session.store.number("SELECT count(*) FROM erasures WHERE request_id = ?", {request_id}));
  const auto party = party_to_erase(session, fields);
  if (earlier == 0) {
    if (!party) return std::unexpected(party.error());
    TRY(erase_party(session, *party, request_id));
    return get_erasures(session, fields);
  }
  // A retry finds nothing left, unless another company has been given the pseudonym since.
  const auto left = party ? review_erasure(session, *party) : std::unexpected(party.error());
  if (left)
    return fail(Reason::WRONG_STATE, "request_id",
                "this request has already erased a company or person, so nothing more was erased",
                "Reload the page, and review the erasure again.");
  if (left.error().reason != Reason::NOT_FOUND) return std::unexpected(left.error());
  return get_erasures(session, fields);
}

}  // namespace

Routes erasure_routes() {
  return {{"privacy", false, get_privacy, true},
          {"erasure-review", true, post_erasure_review, true},
          {"erasures", false, get_erasures, true},
          {"erasures", true, post_erasure, true}};
}

}  // namespace kimberlite::office

#include "cli/proofs/node_check.h"

#include <absl/strings/ascii.h>

#include <boost/json.hpp>
#include <string>
#include <utility>

#include "cli/certificates/certificate_verdict.h"
#include "cli/proofs/verified_file.h"
#include "proto/base/error.h"
#include "proto/base/formats.h"
#include "proto/base/json_object.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

boost::json::object verdict_words_in(const boost::json::object& row) {
  boost::json::object words;
  for (const char* key : {"verdict", "headline", "title", "text", "order"}) words[key] = text_at(row, key);
  return words;
}

Result<NodeCheck> fetch_node_check(TileSource& node, const std::string& id, const std::string& state_in_file) {
  TRY_ASSIGN(const std::string body, node.get("v1/check?number=" + id));
  TRY_ASSIGN(boost::json::object response, parse_object(body, "check"));
  TRY_ASSIGN(ChainConcerns concerns, ChainConcerns::of_response(id, response));
  const boost::json::array* rows = response["rows"].if_array();
  const boost::json::object* row = rows != nullptr && !rows->empty() ? rows->front().if_object() : nullptr;
  if (row == nullptr || text_at(*row, "headline").empty())
    return fail(Reason::MALFORMED, "check", "the response has no verdict");
  // A number can have several records, and the node may have checked another one.
  NodeCheck check{.words = verdict_words_in(*row),
                  .concerns = std::move(concerns),
                  .has_other_state = text_at(*row, "id") == id && text_at(*row, "state") != state_in_file};
  // A newer release may have further verdicts, whose words are still shown.
  if (!v1::PaperVerdict_Parse("PAPER_VERDICT_" + absl::AsciiStrToUpper(text_at(*row, "headline")), &check.headline))
    check.headline = v1::PAPER_VERDICT_CANNOT_TELL;
  return check;
}

}  // namespace

bool NodeCheck::is_partial() const {
  return !concerns.is_fully_checked() || headline == v1::PAPER_VERDICT_GENUINE ||
         headline == v1::PAPER_VERDICT_CANNOT_TELL;
}

bool NodeCheck::overrules(const facts::CertificateAssessment& proven) const {
  // The schema declares the verdicts from best to worst.
  const auto* verdicts = v1::PaperVerdict_descriptor();
  return verdicts->FindValueByNumber(headline)->index() > verdicts->FindValueByNumber(proven.headline())->index();
}

void NodeCheck::print(std::ostream& out, const ChainConcerns& shown, bool with_verdict) const {
  const ChainConcerns further = concerns.beyond(shown);
  if (!with_verdict && !further.level()) return;
  out << "The node's own check, which carries no proof, found this:\n";
  if (with_verdict)
    out << printable(text_at(words, "title") + ": " + text_at(words, "text") + " " + text_at(words, "order")) << '\n';
  further.print(out);
  if (!further.level() && further.is_fully_checked()) out << '\n';
}

std::optional<NodeCheck> request_node_check(TileSource& node, const ProvenState& file) {
  if (!file.key.starts_with(kProvenCertificate)) return std::nullopt;
  const std::string id = file.key.substr(kProvenCertificate.size());
  if (!is_certificate_id(id)) return std::nullopt;
  Result<NodeCheck> check = fetch_node_check(node, id, state_of_proven_certificate(file));
  if (check) return *std::move(check);
  facts::CertificateAssessment failure = facts::assessment_with(v1::PAPER_VERDICT_CANNOT_TELL);
  failure.text = "The check failed (" + check.error().without_remedy() + ").";
  return NodeCheck{.headline = failure.verdict, .words = verdict_words_in(to_json(failure))};
}

}  // namespace kimberlite::cli

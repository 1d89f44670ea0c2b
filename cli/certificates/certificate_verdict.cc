#include "cli/certificates/certificate_verdict.h"

#include <ostream>

#include "node/facts/verdicts/published_contacts.h"
#include "proto/base/civil_time.h"
#include "proto/base/printable.h"
#include "proto/messages/schema.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {

void print_verdict(std::ostream& out, const facts::CertificateAssessment& assessment, std::string_view qualifier) {
  const v1::VerdictOption& words = facts::verdict_texts(assessment.headline());
  std::string title = words.title();
  if (!qualifier.empty() && assessment.verdict == v1::PAPER_VERDICT_VALID) {
    title = "VALID " + std::string(qualifier);
    if (assessment.headline() == v1::PAPER_VERDICT_CONCERNS) title += ", BUT WITH CONCERNS";
    if (assessment.headline() == v1::PAPER_VERDICT_PARTLY_CHECKED) title += ", BUT NOT FULLY CHECKED";
  }
  out << title << ": " << facts::explanation_of(assessment) << ' '
      << facts::fill_placeholders(words.order(), assessment) << '\n';
  if (assessment.revision > 1 || assessment.of_revision == v1::PAPER_VERDICT_ALTERED)
    out << "The current revision is " << assessment.revision << ". A printed copy that shows none is revision 1.\n";
  print_concerns(out, assessment.concerns);
  if (!assessment.concerns.unexamined.empty()) out << facts::describe_unexamined(assessment.concerns) << '\n';
  if (assessment.contact_to_call)
    out << "Office to contact: " << printable(facts::describe_contact(*assessment.contact_to_call)) << '\n';
  if (assessment.issuer_contact) out << describe_issuer_contact(assessment) << '\n';
  if (!assessment.receipt.empty())
    out << (assessment.concerns.level() >= facts::ConcernLevel::kCheck
                ? "If you hold an import receipt, ask the office about the concerns above before you rely on it:\n"
                : "That instruction is for border officers. If you hold an import receipt, this applies instead:\n")
        << assessment.receipt << '\n';
}

std::string describe_issuer_contact(const facts::CertificateAssessment& assessment) {
  if (!assessment.issuer_contact) return "";
  return "Issuing authority: " + printable(facts::describe_contact(*assessment.issuer_contact));
}

void print_concerns(std::ostream& out, const facts::Concerns& concerns) {
  for (const std::string& line : facts::concern_lines(concerns)) out << printable(line) << '\n';
}

boost::json::object to_json(const facts::CertificateAssessment& assessment) {
  const v1::VerdictOption& words = facts::verdict_texts(assessment.headline());
  boost::json::object verdict{
      {"verdict", value_name(*v1::PaperVerdict_descriptor()->FindValueByNumber(assessment.verdict))},
      {"headline", value_name(*v1::PaperVerdict_descriptor()->FindValueByNumber(assessment.headline()))},
      {"title", words.title()},
      {"text", facts::explanation_of(assessment)},
      {"order", facts::fill_placeholders(words.order(), assessment)}};
  facts::add_to_json(assessment.concerns, verdict);
  if (assessment.revision > 1) verdict["revision"] = assessment.revision;
  if (assessment.of_revision)
    verdict["copy"] = value_name(*v1::PaperVerdict_descriptor()->FindValueByNumber(*assessment.of_revision));
  if (assessment.last_known) {
    verdict["last_known"] = value_name(*v1::PaperVerdict_descriptor()->FindValueByNumber(*assessment.last_known));
    verdict["as_of"] = format_time(assessment.at);
  }
  if (assessment.issuer_contact) verdict["issuer"] = message_to_json(*assessment.issuer_contact);
  if (assessment.contact_to_call) verdict["call"] = message_to_json(*assessment.contact_to_call);
  return verdict;
}

}  // namespace kimberlite::cli

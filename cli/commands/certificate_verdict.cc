#include "cli/commands/certificate_verdict.h"

#include <ostream>

#include "proto/schema.h"

namespace kimberlite::cli {

void print_verdict(std::ostream& out, const guidance::CertificateAssessment& assessment) {
  const v1::VerdictOption& words = guidance::verdict_texts(assessment.verdict);
  out << words.title() << ": " << guidance::fill_placeholders(assessment.text, assessment) << ' '
      << guidance::fill_placeholders(words.order(), assessment) << '\n';
  if (!assessment.receipt.empty())
    out << "That instruction is for border officers. If you hold an import receipt, this applies instead:\n"
        << assessment.receipt << '\n';
}

boost::json::object to_json(const guidance::CertificateAssessment& assessment) {
  const v1::VerdictOption& words = guidance::verdict_texts(assessment.verdict);
  return {{"verdict", value_name(*v1::PaperVerdict_descriptor()->FindValueByNumber(assessment.verdict))},
          {"title", words.title()},
          {"text", guidance::fill_placeholders(assessment.text, assessment)},
          {"order", guidance::fill_placeholders(words.order(), assessment)}};
}

}  // namespace kimberlite::cli

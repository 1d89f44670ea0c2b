#include "node/facts/verdicts/weight_history.h"

#include <optional>
#include <ranges>
#include <set>
#include <string>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "proto/messages/event.h"

namespace kimberlite::facts {
namespace {

std::optional<std::int64_t> weight_set_by(const v1::Event& event) {
  if (event.has_certificate_issue()) return event.certificate_issue().weight_centicarats();
  if (event.has_certificate_replace()) return event.certificate_replace().weight_centicarats();
  if (event.has_certificate_correct()) return event.certificate_correct().weight_centicarats();
  if (v1::CertificateRecordPrinted record; event.other().UnpackTo(&record)) return record.weight_centicarats();
  if (v1::CertificateAmendRecord amendment; event.other().UnpackTo(&amendment)) return amendment.weight_centicarats();
  return std::nullopt;
}

/// Returns true if the event concerns the certificate. Only `cert.record` names a record by its printed number.
bool concerns_certificate(const v1::Event& event, const v1::CertificateRecord& certificate) {
  return event_certificate_number(event) ==
         (event_name(event) == "cert.record" ? certificate.printed_number() : certificate.number());
}

}  // namespace

bool is_amendment_line(const v1::HistoryLine& line) {
  return line.event() == "cert.correct" || line.event() == "cert.amend_record" || line.event() == "correct.certificate";
}

Result<std::vector<std::int64_t>> weight_history(const v1::CertificateRecord& certificate,
                                                 const EnvelopeLookup& lookup) {
  std::set<std::string> envelope_ids;
  for (const v1::HistoryLine& line : std::views::reverse(certificate.history()))
    if (is_amendment_line(line) && line.correction().empty() && envelope_ids.size() < kCorrectionsReadMax)
      envelope_ids.insert(line.envelope_id());
  std::vector<std::int64_t> weights;
  if (envelope_ids.empty()) return weights;
  envelope_ids.insert(certificate.history(0).envelope_id());
  for (const std::string& id : envelope_ids) {
    TRY_ASSIGN(const auto envelope, lookup(Digest::from_bytes(id).value_or(Digest{})));
    for (const v1::Event& event : envelope.events())
      if (const auto weight = weight_set_by(event); weight && concerns_certificate(event, certificate))
        weights.push_back(*weight);
  }
  return weights;
}

}  // namespace kimberlite::facts

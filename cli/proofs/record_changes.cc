#include "cli/proofs/record_changes.h"

#include <algorithm>
#include <boost/json.hpp>
#include <set>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

/// An assessment without its texts and figures, some of which change with the time alone.
struct AssessmentOutline {
  v1::PaperVerdict verdict{};
  std::multiset<std::string> concerns = {};
  bool is_fully_checked = true;
};

/// Returns the outline of the chain if there is one, and otherwise that of the certificate. It omits the
/// harmless notes whose records `in_file` lacks, because a file of an earlier release has none, and is still current.
AssessmentOutline outline_of_assessment(const std::optional<facts::CertificateAssessment>& certificate,
                                        const std::optional<ChainConcerns>& chain, const ProvenValues& in_file) {
  AssessmentOutline outline;
  boost::json::object listed;
  if (chain) {
    chain->add_to_json(listed);
  } else if (certificate) {
    outline.verdict = certificate->verdict;
    facts::add_to_json(certificate->concerns, listed);
  } else {
    return outline;
  }
  for (boost::json::value& concern : listed.at("concerns").as_array()) {
    if (concern.at("code") == "note_attached" && concern.at("level") == "note" &&
        !in_file.contains(ledger::key_of<v1::NotesRecord>(text_at(concern.at("values").as_object(), "record"))))
      continue;
    std::string identity;
    for (const char* key : {"code", "level", "record", "source"})
      identity += boost::json::serialize(concern.as_object()[key]);
    outline.concerns.insert(identity);
  }
  outline.is_fully_checked = listed.at("unchecked").as_array().empty();
  return outline;
}

void assess_current_records(const VerifiedFile& file, const CurrentRecords& current, RecordChanges& changes) {
  ProvenState now = file.proven;
  now.value = current.values.at(now.key);
  now.block_time_ms = current.block_time;
  now.related = current.values;
  changes.verdict = assess_proven_certificate(now, file.genesis);
  changes.state = state_of_proven_certificate(now);
  if (!file.evidence) return;
  custody::VerifiedEvidence evidence = *file.evidence;
  evidence.certificate = now;
  std::erase_if(evidence.records, [&](const auto& record) { return !current.values.contains(record.first); });
  for (auto& [key, value] : evidence.records) value = current.values.at(key);
  changes.chain = ChainConcerns::of_evidence(evidence);
}

}  // namespace

RecordChanges find_record_changes(const VerifiedFile& file, const Result<CurrentRecords>& current) {
  const ProvenValues values = file.values();
  if (!current) return {.unread = values.size(), .obstacle = current.error().message};
  RecordChanges changes{.height = current->height, .block_time = current->block_time};
  for (const auto& [key, value] : values) {
    const auto found = current->values.find(key);
    if (found == current->values.end())
      ++changes.unread;
    else if (found->second != value && key != ledger::key_of<v1::ClockRecord>())
      changes.changed.push_back({key, !value, file.proven.related.contains(key)});
  }
  assess_current_records(file, *current, changes);
  const AssessmentOutline now = outline_of_assessment(changes.verdict, changes.chain, values);
  const AssessmentOutline then =
      file.evidence ? outline_of_assessment(std::nullopt, ChainConcerns::of_evidence(*file.evidence), values)
                    : outline_of_assessment(assess_proven_certificate(file.proven, file.genesis), std::nullopt, values);
  const bool is_complete = changes.unread == 0 && now.is_fully_checked;
  if (!is_complete)
    changes.obstacle = current->failure ? current->failure->message
                                        : "the source did not supply all records that could show a concern";
  // With records missing, a concern that was not found again may still be open.
  const bool is_assessed_otherwise = is_complete ? now.verdict != then.verdict || now.concerns != then.concerns
                                                 : !std::ranges::includes(then.concerns, now.concerns);
  if (is_assessed_otherwise || !std::ranges::all_of(changes.changed, &ChangedFileRecord::is_related))
    changes.freshness = Freshness::kOutdated;
  else if (is_complete)
    changes.freshness = Freshness::kCurrent;
  return changes;
}

}  // namespace kimberlite::cli

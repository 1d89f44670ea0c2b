#include "node/facts/concerns/attached_concerns.h"

#include <absl/strings/ascii.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "kimberlite/v1/certificates.pb.h"
#include "kimberlite/v1/origin.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/concerns/lost_certificates.h"
#include "node/facts/concerns/restriction_concerns.h"
#include "node/facts/importer_report.h"
#include "node/ledger/lookups/active_measures.h"
#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/formats.h"

namespace kimberlite::facts {
namespace {

/// Visits the certificate's id, and then those of its predecessors.
template <typename Visit>
void for_each_number_of_goods(const ledger::Transaction& records, const v1::CertificateRecord& certificate,
                              const Visit& visit) {
  const std::string& id = certificate.number();
  visit(id);
  // An importer's further records of one paper end with a digit from 2, as in AO-0000123-IN2.
  if (is_recorded_id(id) && absl::ascii_isdigit(static_cast<unsigned char>(id.back()))) {
    const std::string first = id.substr(0, id.size() - 1);
    visit(first);
    for (char digit = '2'; digit < id.back(); ++digit) visit(first + digit);
  }
  visit_lost_certificates(records, certificate, [&](const v1::CertificateRecord& lost) {
    visit(lost.number());
    return true;
  });
}

struct Comparison {
  v1::ComparisonRecord record;
  std::string territory;  ///< That of the footprint.

  [[nodiscard]] bool is_confirmed() const { return !record.second_expert().empty(); }
  [[nodiscard]] bool matches() const { return record.verdict() == v1::VERDICT_CONSISTENT; }
};

std::vector<Comparison> conclusive_comparisons(const ledger::Transaction& records, const StateLister& lister,
                                               const v1::CertificateRecord& certificate) {
  std::vector<Comparison> comparisons;
  for_each_number_of_goods(records, certificate, [&](const std::string& number) {
    const auto listed = lister.with_prefix(ledger::key_of<v1::ComparisonRecord>(number + "-"));
    if (!listed) throw RecordUnavailable{};
    for (const auto& [key, value] : *listed) {
      v1::ComparisonRecord record;
      if (!record.ParseFromString(value)) throw RecordUnavailable{};
      // The id of a certificate that was recorded from paper starts with its printed number.
      if (record.number() != number || record.verdict() == v1::VERDICT_NOT_CONCLUSIVE) continue;
      const auto footprint = records.find<v1::FootprintRecord>(record.footprint());
      if (!footprint) throw RecordUnavailable{};
      comparisons.push_back({std::move(record), footprint->territory()});
    }
  });
  return comparisons;
}

bool is_adverse(const ledger::Context& context, const v1::CertificateRecord& certificate, const Comparison& comparison,
                const std::vector<Comparison>& all) {
  if (!comparison.is_confirmed()) return false;
  const std::string& territory = comparison.territory;
  if (comparison.matches())
    return ledger::trade_bar(context, territory) || find_hidden_origin(context, certificate, territory);
  // A mixture fits no footprint, and the stones of one area need not fit the country's other areas.
  return ledger::origins_of(certificate).single() == territory &&
         std::ranges::none_of(all, [&](const Comparison& other) {
           return other.territory == territory && other.matches() && other.is_confirmed();
         });
}

}  // namespace

void find_attached_notes(const StateReader& state, const v1::CertificateRecord& certificate, Findings& findings) {
  const ledger::Transaction records(state);
  // A note cannot be withdrawn, so it ends as a check once an office has decided on the goods.
  const bool is_undecided = is_subject_to_restrictions(certificate) && !has_checked_receipt(certificate);
  for_each_number_of_goods(records, certificate, [&](const std::string& number) {
    const auto attached = records.find<v1::NotesRecord>(number);
    if (!attached) return;
    for (const v1::EvidenceNote& note : attached->notes()) {
      // A third party must not be able to delay the trade of others.
      const bool is_from_side = note.by() == certificate.exporter() || note.by() == certificate.importer();
      findings.push_back({make_concern(
          "note_attached", is_undecided && is_from_side ? ConcernLevel::kCheck : ConcernLevel::kNote, note.by(),
          note.at_ms(), {{"participant", note.by()}, {"record", number}, {"message", note.text()}})});
    }
  });
}

void find_comparisons(const ledger::Context& context, const StateLister& lister,
                      const v1::CertificateRecord& certificate, Findings& findings) {
  const std::vector<Comparison> all = conclusive_comparisons(context.transaction, lister, certificate);
  for (const Comparison& comparison : all) {
    const auto& [record, territory] = comparison;
    const bool is_declared = ledger::origins_of(certificate).known.contains(territory);
    if (comparison.matches() == is_declared) continue;
    Concern concern =
        make_concern(is_declared ? "footprint_differs" : "footprint_matches",
                     is_adverse(context, certificate, comparison, all) ? ConcernLevel::kCheck : ConcernLevel::kNote,
                     record.expert(), record.compared_ms(),
                     {{"expert", record.expert()},
                      {"footprint", record.footprint()},
                      {"origin", territory},
                      {"cause", record.text()}});
    if (comparison.is_confirmed()) concern.values["second_expert"] = record.second_expert();
    findings.push_back({std::move(concern)});
  }
}

}  // namespace kimberlite::facts

#include "node/custody/evidence.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <utility>

#include "kimberlite/v1/controls.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/custody/corrections.h"
#include "node/custody/evidence_format.h"
#include "node/ledger/state_key.h"
#include "proto/base/decimal.h"
#include "proto/base/printable.h"
#include "proto/messages/binary_file.h"
#include "proto/messages/file_kind.h"
#include "proto/messages/strict.h"

namespace kimberlite::custody {
namespace {

/// The field `format` comes first, after its tag and its length.
constexpr std::size_t kFormatOffset = 2;
/// A file never has a source that is not traced. The limit on its records bounds the traversal instead.
constexpr ChainLimits kWholeChain{std::numeric_limits<std::size_t>::max(), std::numeric_limits<std::size_t>::max()};

bool is_known_evidence_format(std::string_view format) {
  return format == kEvidenceFormat1 || format == kEvidenceFormat2 || format == kEvidenceFormat3;
}

/// Returns the index of a step whose re-exports are not all listed, or nullopt if there is none.
std::optional<std::size_t> first_incomplete(const Reexports& reexports) {
  for (std::size_t index = 0; index < reexports.steps.size(); ++index)
    if (reexports.unlisted_centicarats[index] != 0) return index;
  return std::nullopt;
}

std::size_t count_links(const std::vector<Step>& steps) {
  std::size_t links = 0;
  for (const Step& step : steps) links += step.draws.size();
  return links;
}

std::unexpected<Error> too_many_sources(const std::string& id, std::size_t limit, std::string_view unit) {
  return fail(Reason::BAD_REQUEST, "number",
              absl::StrCat("the sources of ", id, " have more than ", limit, " ", std::string(unit),
                           ", which is the limit of an evidence file"),
              "Request the evidence for each of its sources instead.");
}

/// Returns `find` without the certificates that do not draw on anything in `state`.
FindReexports restricted_to(const StateReader& state, const FindReexports& find, std::size_t records_max) {
  return [&state, &find, records_max](const auto& names, std::size_t) -> Result<std::vector<std::string>> {
    TRY_ASSIGN(auto found, find(names, records_max + 1));
    std::erase_if(found, [&](const std::string& name) {
      const auto value = state.get(ledger::key_of<v1::CertificateRecord>(name));
      v1::CertificateRecord record;
      return !value || !record.ParseFromString(*value) || !keeps_its_draws(record);
    });
    return found;
  };
}

std::unexpected<Error> invalid_record(const std::string& key, std::string_view problem) {
  return fail(Reason::PROOF_INVALID, printable(key), std::string(problem));
}

Result<void> parse_evidence(std::string_view file, v1::CustodyEvidence& evidence) {
  const std::string_view format = file.substr(std::min(file.size(), kFormatOffset), kEvidenceFormat1.size());
  if (format.starts_with(kEvidenceFormatFamily) && format.size() == kEvidenceFormat1.size() &&
      !is_known_evidence_format(format))
    return fail(Reason::FIELD_OUT_OF_RANGE, "format", "this release supports only formats 1 to 3 of evidence files",
                "Use a release that supports this file's format, or fetch the evidence again.");
  const StrictLimits limits{.text_bytes_max = kNoteBytesMax,
                            .repeated_max = std::max<std::size_t>(kEvidenceRecordsMax, kEpochLinksMax)};
  if (auto parsed = parse_strict(file, evidence, limits); !parsed) {
    const Explanation damage = describe_text_damage(file);
    return fail(
        parsed.error().reason, parsed.error().field,
        damage.empty() ? parsed.error().message.prefixed("the evidence file is damaged or incomplete: ") : damage);
  }
  if (!is_known_evidence_format(evidence.format()))
    return fail(Reason::MALFORMED, "format", "this is not an evidence file for a chain of custody");
  if (std::cmp_greater(evidence.records_size(), kEvidenceRecordsMax))
    return fail(Reason::FIELD_OUT_OF_RANGE, "records",
                absl::StrCat("an evidence file may have at most ", kEvidenceRecordsMax, " records"));
  return {};
}

/// Verifies the proof of each record, and returns all values, including the certificate's.
Result<ProvenValues> proven_values(const v1::CustodyEvidence& evidence, const ProvenState& certificate) {
  ProvenValues values;
  for (const v1::ProvenRecord& record : evidence.records()) TRY(append_proven_record(certificate, record, values));
  values.emplace(certificate.key, certificate.value);
  return values;
}

/// What the certificates in a file say about each other.
struct CertificateIndex {
  std::multimap<std::string, std::string> reexports_by_source;

  explicit CertificateIndex(const ProvenValues& values) {
    const std::string prefix = ledger::key_of<v1::CertificateRecord>();
    v1::CertificateRecord record;
    for (const auto& [key, value] : values) {
      if (!key.starts_with(prefix) || !value || !record.ParseFromString(*value)) continue;
      if (!keeps_its_draws(record)) continue;
      for (const v1::Source& source : record.sources())
        reexports_by_source.emplace(source.number(), key.substr(prefix.size()));
    }
  }

  [[nodiscard]] std::vector<std::string> reexports_of(const std::vector<std::string>& names) const {
    std::set<std::string> found;
    for (const std::string& name : names)
      for (auto [at, end] = reexports_by_source.equal_range(name); at != end; ++at) found.insert(at->second);
    return {found.begin(), found.end()};
  }
};

Result<void> check_reexports(const VerifiedEvidence& verified) {
  const std::optional<std::size_t> incomplete = first_incomplete(verified.reexports);
  if (incomplete.has_value() == verified.omits_reexports) return {};
  if (!incomplete)
    return fail(Reason::PROOF_INVALID, "omits_reexports", "the file claims to omit re-exports, but there are none");
  const std::string& name = verified.reexports.steps[*incomplete].goods.name;
  return invalid_record(ledger::key_of<v1::CertificateRecord>(name),
                        absl::StrCat("the file omits re-exports that drew ",
                                     format_hundredths_grouped(verified.reexports.unlisted_centicarats[*incomplete]),
                                     " ct from this certificate"));
}

/// Recomputes the chain, and checks that it consists of exactly the file's records.
Result<void> recompute_chain(const std::string& id, VerifiedEvidence& verified) {
  const ProvenValues& values = verified.records;
  std::set<std::string_view> used;
  const auto read_value = [&](const std::string& key) -> Result<std::optional<std::string>> {
    const auto found = values.find(key);
    if (found == values.end())
      return invalid_record(key, "the chain of custody needs this record, but the file omits it");
    used.insert(found->first);
    return found->second;
  };
  const CertificateIndex index(values);
  StateRecords records(read_value, [&](const auto& names, std::size_t) -> Result<std::vector<std::string>> {
    return verified.omits_reexports ? std::vector<std::string>() : index.reexports_of(names);
  });
  TRY_ASSIGN(verified.ancestry, read_ancestry(records, id, kWholeChain));
  TRY_ASSIGN(verified.reexports, read_reexports(records, verified.ancestry, kWholeChain));
  if (count_links(verified.ancestry) + count_links(verified.reexports.steps) > kEvidenceLinksMax)
    return fail(Reason::FIELD_OUT_OF_RANGE, "records",
                absl::StrCat("an evidence file may have at most ", kEvidenceLinksMax, " links between its records"));
  TRY(check_reexports(verified));
  TRY_ASSIGN(verified.corrections,
             read_chain_corrections(records, verified.ancestry, verified.reexports.steps, kWholeChain));
  for (const auto& [key, value] : values)
    if (!used.contains(key)) return invalid_record(key, "this record is not part of the chain of custody");
  return {};
}

bool any_has_price(const ProvenValues& values) {
  return std::ranges::any_of(values, [](const auto& entry) {
    const auto& [key, value] = entry;
    if (!value) return false;
    v1::CertificateRecord certificate;
    if (key.starts_with(ledger::key_of<v1::CertificateRecord>()) && certificate.ParseFromString(*value))
      return certificate.value_cents() != 0 || certificate.received_value_cents() != 0;
    v1::IncidentRecord incident;
    return key.starts_with(ledger::key_of<v1::IncidentRecord>()) && incident.ParseFromString(*value) &&
           std::ranges::any_of(incident.reports(), [](const auto& report) { return report.value_cents() != 0; });
  });
}

}  // namespace

Result<v1::CustodyEvidence> select_evidence(const StateReader& state, const FindReexports& find, const std::string& id,
                                            std::size_t records_max) {
  ProvenValues values;
  const auto is_over_limit = [&] { return values.size() > records_max + 1; };
  const auto read_value = [&](const std::string& key) -> Result<std::optional<std::string>> {
    const auto [entry, is_new] = values.try_emplace(key);
    if (is_over_limit()) return too_many_sources(id, records_max, "records");
    if (is_new) entry->second = state.get(key);
    return entry->second;
  };
  StateRecords records(read_value, restricted_to(state, find, records_max));
  TRY_ASSIGN(const Ancestry ancestry, read_ancestry(records, id, kWholeChain));
  if (count_links(ancestry) > kEvidenceLinksMax) return too_many_sources(id, kEvidenceLinksMax, "links");
  TRY(read_chain_corrections(records, ancestry, {}, kWholeChain));
  ProvenValues sources = values;
  const Result<Reexports> reexports = read_reexports(records, ancestry, kWholeChain);
  const Result<std::vector<Correction>> corrections =
      reexports ? read_chain_corrections(records, ancestry, reexports->steps, kWholeChain)
                : std::unexpected(reexports.error());
  v1::CustodyEvidence evidence;
  evidence.set_omits_reexports(
      is_over_limit() || (reexports && count_links(ancestry) + count_links(reexports->steps) > kEvidenceLinksMax));
  if (evidence.omits_reexports()) {
    values = std::move(sources);
  } else {
    TRY(corrections);
    if (first_incomplete(*reexports))
      return fail(Reason::UNAVAILABLE, "number", "a re-export changed while the node collected the evidence",
                  "Try again.");
  }
  values.erase(ledger::key_of<v1::CertificateRecord>(id));
  for (auto& [key, value] : values) {
    v1::ProvenRecord& record = *evidence.add_records();
    record.set_key(key);
    record.set_value(std::move(value).value_or(""));
  }
  return evidence;
}

bool VerifiedEvidence::has_prices() const {
  return any_has_price(records) || any_has_price(certificate.related);
}

std::vector<std::string> VerifiedEvidence::assessed_keys() const {
  std::vector<std::string> keys;
  std::set<std::string> listed;
  for (const std::vector<Step>* steps : {&ancestry, &reexports.steps})
    for (const Step& step : *steps) {
      if (step.is_mined_part) continue;
      std::string key = step.note_depth > 0        ? ledger::key_of<v1::LicenceRecord>(step.note.licence)
                        : step.goods.state.empty() ? ledger::key_of<v1::LotRecord>(step.goods.name)
                                                   : ledger::key_of<v1::CertificateRecord>(step.goods.name);
      if (listed.insert(key).second) keys.push_back(std::move(key));
    }
  std::set<RecordName> corrected;
  for (const Correction& correction : corrections) corrected.insert(correction.record);
  // A note has a concern only if it or its licence was corrected.
  for (const Step& step : ancestry)
    if (step.note_depth > 0 &&
        (corrected.contains({"note", step.goods.name}) || corrected.contains({"licence", step.note.licence})))
      if (std::string key = ledger::key_of<v1::TradeNoteRecord>(step.goods.name); listed.insert(key).second)
        keys.push_back(std::move(key));
  return keys;
}

bool is_evidence_file(std::string_view file) {
  // Either sign is enough, so that a file with a damaged start is still reported as a damaged evidence file.
  constexpr char kTagAndLength[] = {'\n', static_cast<char>(kEvidenceFormat1.size()), '\0'};
  return file.starts_with(kTagAndLength) || file.substr(0, 2 * kEvidenceFormat1.size()).contains(kEvidenceFormatFamily);
}

Result<VerifiedEvidence> verify_evidence(std::string_view file) {
  v1::CustodyEvidence evidence;
  TRY(parse_evidence(file, evidence));
  auto genesis = parse_genesis(evidence.genesis());
  if (!genesis) return fail(genesis.error().reason, "genesis", "the genesis document in the file is damaged");
  if (genesis->bytes != evidence.genesis())
    return fail(Reason::MALFORMED, "genesis", "the genesis document in the file was saved as text");
  TRY_ASSIGN(ProvenState certificate, verify_state_proof(serialize_canonical(evidence.certificate()), *genesis));
  const std::string prefix = ledger::key_of<v1::CertificateRecord>();
  if (!certificate.key.starts_with(prefix) || !certificate.value)
    return invalid_record(certificate.key, "the file must begin with the proof of an existing certificate");
  TRY_ASSIGN(ProvenValues values, proven_values(evidence, certificate));
  const std::string id = certificate.key.substr(prefix.size());
  VerifiedEvidence verified{.genesis = *std::move(genesis),
                            .certificate = std::move(certificate),
                            .records = std::move(values),
                            .omits_reexports = evidence.omits_reexports()};
  TRY(recompute_chain(id, verified));
  if (const std::string_view format = required_format(evidence); evidence.format() != format)
    return fail(Reason::PROOF_INVALID, "format",
                "the file's format was altered, because its records need " + std::string(format));
  return verified;
}

}  // namespace kimberlite::custody

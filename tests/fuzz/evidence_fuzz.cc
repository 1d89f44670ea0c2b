// Fuzzes evidence files. The input is used as a whole file and as edits to a valid file, which must then be rejected.
// It also edits the records before they are signed, so that the verifier and the assessment meet records that the rules
// cannot write.
#include "node/custody/evidence.h"

#include <boost/json.hpp>

#include "edits.h"
#include "node/custody/chain_rows.h"
#include "node/facts/concerns/proven_records.h"
#include "proto/base/assert.h"
#include "proto/messages/strict.h"
#include "tests/unit/custody/sample_evidence.h"

namespace {

using namespace kimberlite;

constexpr const char* kSubject = "EC-0000001";

/// Returns a state in which kSubject has two sources and one re-export.
test::StateValues sample_chain() {
  test::StateValues state;
  const auto add = [&](const std::string& number, std::int64_t drawn, const std::vector<std::string>& sources) {
    v1::CertificateRecord record;
    record.set_number(number);
    record.set_state(v1::CERTIFICATE_STATE_CONFIRMED);
    record.set_origin("BW");
    record.set_weight_centicarats(100);
    record.set_drawn_centicarats(drawn);
    for (const std::string& name : sources) {
      v1::Source& source = *record.add_sources();
      source.set_number(name);
      source.set_weight_centicarats(50);
    }
    state["certificate/" + number] = serialize_canonical(record);
  };
  add("BW-0000001", 50, {});
  add("BW-0000002", 50, {});
  add(kSubject, 100, {"BW-0000001", "BW-0000002"});
  add("EC-0000002", 0, {kSubject, kSubject});
  return state;
}

/// Returns the records that the assessment of sample_chain() reads, with an embargo, a merger and an incident.
ProvenValues sample_related() {
  v1::NetworkRecord network;
  network.mutable_rules()->set_number(4);
  v1::ParameterChange& change = *network.add_parameter_changes();
  change.set_parameter("tolerance_basis_points");
  change.set_value(10);
  v1::MeasureIndex index;
  index.add_measures("M");
  v1::MeasureRecord measure;
  measure.set_kind(v1::MEASURE_KIND_EMBARGO_ORIGIN);
  v1::ParticipantRecord merged;
  merged.set_successor("BW");
  v1::IncidentRecord incident;
  incident.add_reports()->set_reporter("IN");
  ProvenValues related{{"network", serialize_canonical(network)},
                       {"measures-on/BW", serialize_canonical(index)},
                       {"measure/M", serialize_canonical(measure)},
                       {"participant/", serialize_canonical(merged)},
                       {std::string("incident/") + kSubject, serialize_canonical(incident)}};
  for (const char* absent : {"participant/BW", "ban/BW-BW", "ban/BW-", "measures-on/"}) related[absent] = std::nullopt;
  return related;
}

/// Assesses a verified chain with one edited related record. The assessment must end without an assertion.
void assess_with_edits(const custody::VerifiedEvidence& verified, const std::uint8_t* data, std::size_t size) {
  ProvenState proven = verified.certificate;
  proven.related = sample_related();
  auto& value = std::next(proven.related.begin(), data[size - 1] % std::ssize(proven.related))->second;
  value = fuzz::apply_edits(value.value_or(""), data, size - 1);
  if (value->empty()) value.reset();
  const std::vector<std::string> keys = verified.assessed_keys();
  for (const facts::Concerns& concerns : facts::assess_proven_chain(proven, false, verified.records, keys))
    facts::concern_lines(concerns);
  proven.related.insert(verified.records.begin(), verified.records.end());
  facts::assess_proof(proven, size % 2 == 0);
}

void check_signed_edits(test::StateValues state, const std::uint8_t* data, std::size_t size) {
  if (size == 0) return;
  std::string& value = std::next(state.begin(), data[0] % std::ssize(state))->second;
  value = fuzz::apply_edits(value, data + 1, size - 1);
  const auto evidence = test::make_evidence(state, kSubject);
  const auto verified =
      evidence ? custody::verify_evidence(serialize_canonical(*evidence)) : std::unexpected(evidence.error());
  if (!verified) return;
  assess_with_edits(*verified, data, size);
  std::int64_t total = 0;
  const custody::ChainRows shares = custody::share_rows(verified->ancestry);
  for (const boost::json::value& row : shares.rows)
    if (row.at(1) == "origin") total += row.at(4).as_int64();
  KIMBERLITE_ASSERT(total == verified->ancestry.front().goods.weight_centicarats, "the shares add up to the weight");
  KIMBERLITE_ASSERT(!custody::link_rows(verified->ancestry, verified->reexports).rows.empty(), "a chain has a subject");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const test::StateValues state = sample_chain();
  static const std::string valid = serialize_canonical(test::make_evidence(state, kSubject).value());
  for (const std::string& file : {fuzz::text_of(data, size), fuzz::apply_edits(valid, data, size)})
    KIMBERLITE_ASSERT(custody::verify_evidence(file).has_value() == (file == valid), "only the signed file verifies");
  check_signed_edits(state, data, size);
  return 0;
}

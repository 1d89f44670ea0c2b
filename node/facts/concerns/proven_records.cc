#include "node/facts/concerns/proven_records.h"

#include <algorithm>
#include <cstdint>
#include <limits>
#include <map>
#include <string_view>

#include "kimberlite/v1/corrections.pb.h"
#include "node/facts/concerns/related_records.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/genesis/parameters.h"
#include "proto/text/record_json.h"

namespace kimberlite::facts {
namespace {

/// The work that the assessment may do for each record of a file, in the unit of ledger::kRecordAccessBytes. The limit
/// also ends a forged cycle of mergers.
constexpr std::uint64_t kWorkBytesPerRecord = 128 * ledger::kRecordAccessBytes;
constexpr std::uint64_t kWorkBytesOfEmptyFile = 256 * kWorkBytesPerRecord;

/// Returns true for the keys that the rules read only if they exist, and whose absence they assert against.
bool is_never_absent(std::string_view key) {
  return key == ledger::key_of<v1::NetworkRecord>() || key == ledger::key_of<v1::ClockRecord>() ||
         key.starts_with(ledger::key_of<v1::MeasureRecord>()) ||
         key.starts_with(ledger::key_of<v1::CorrectionRecord>()) || key.starts_with(ledger::key_of<v1::KeyRecord>());
}

/// Returns true if the used carats of a lot or an import are not negative, and can be added up.
template <typename Record>
bool has_countable_use(const Record& source) {
  return source.drawn_centicarats() >= 0 && source.written_off_centicarats() >= 0 &&
         source.drawn_centicarats() <= std::numeric_limits<std::int64_t>::max() - source.written_off_centicarats();
}

/// Returns false for the contents that the rules and the assessment assert against.
bool can_be_assessed(const google::protobuf::Message& record) {
  if (const auto* certificate = dynamic_cast<const v1::CertificateRecord*>(&record))
    return v1::CertificateState_IsValid(certificate->state()) &&
           certificate->state() != v1::CERTIFICATE_STATE_UNSPECIFIED &&
           std::min({certificate->weight_centicarats(), certificate->received_centicarats(),
                     certificate->unattested_centicarats()}) >= 0 &&
           has_countable_use(*certificate);
  if (const auto* lot = dynamic_cast<const v1::LotRecord*>(&record))
    return lot->weight_centicarats() >= 0 && has_countable_use(*lot);
  if (const auto* correction = dynamic_cast<const v1::CorrectionRecord*>(&record))
    return v1::StepKind_IsValid(correction->step());
  // The assessment reads only the key that proposed a correction.
  if (const auto* key = dynamic_cast<const v1::KeyRecord*>(&record)) return key->kind() == v1::KEY_KIND_BODY;
  const auto* network = dynamic_cast<const v1::NetworkRecord*>(&record);
  v1::Parameters parameters;
  return network == nullptr || std::ranges::all_of(network->parameter_changes(), [&](const auto& change) {
           return set_parameter(parameters, change.parameter(), change.value()).has_value();
         });
}

/// Returns the work of one read, or nullopt if the record cannot be assessed.
std::optional<std::uint64_t> work_of_reading(std::string_view key, const std::optional<std::string>& value) {
  if (!value) return is_never_absent(key) ? std::nullopt : std::optional(ledger::kRecordAccessBytes);
  const auto record = parse_state_value(key, *value);
  if (!record || !can_be_assessed(**record)) return std::nullopt;
  const google::protobuf::Reflection& reflection = *(*record)->GetReflection();
  std::vector<const google::protobuf::FieldDescriptor*> fields;
  reflection.ListFields(**record, &fields);
  std::uint64_t entries = 0;
  for (const auto* field : fields)
    if (field->is_repeated()) entries += static_cast<std::uint64_t>(reflection.FieldSize(**record, field));
  // The assessment compares the entries of some lists with each other.
  return ledger::kRecordAccessBytes + value->size() + entries * entries;
}

/// Reads the records of a file. Throws RecordUnavailable.
class ProvenRecords final : public StateReader {
 public:
  /// REQUIRES: the arguments outlive this object.
  ProvenRecords(const ProvenValues& own, const ProvenValues& related)
      : own_(own),
        related_(related),
        work_left_(kWorkBytesOfEmptyFile + (own.size() + related.size()) * kWorkBytesPerRecord) {}

  [[nodiscard]] std::optional<std::string> get(std::string_view key) const override {
    const ProvenValues& values = own_.contains(key) ? own_ : related_;
    const auto found = values.find(key);
    if (found == values.end()) throw RecordUnavailable{};
    const auto [work, is_new] = work_.try_emplace(found->first);
    if (is_new) work->second = work_of_reading(key, found->second);
    const std::optional<std::uint64_t> needed = work->second;
    if (!needed || *needed > work_left_) throw RecordUnavailable{};
    work_left_ -= *needed;
    return found->second;
  }

  /// Returns nullopt if the record is absent or unavailable.
  template <typename Record>
  [[nodiscard]] std::optional<Record> find(const std::string& key) const {
    try {
      return ledger::Transaction(*this).load<Record>(key);
    } catch (const RecordUnavailable&) {
      return std::nullopt;
    }
  }

 private:
  const ProvenValues& own_;
  const ProvenValues& related_;
  mutable std::map<std::string_view, std::optional<std::uint64_t>> work_;
  mutable std::uint64_t work_left_;
};

/// Calls `assess` with the file's records and the ledger's time. Only a record has the simulated time of a replay
/// network. A file without it is assessed at the time of the certificate's last event, and without its related records,
/// so that it does not look fully checked.
template <typename Assess>
auto assess_file(const ProvenState& proven, bool is_replay, const ProvenValues& own, const Assess& assess) {
  const ProvenRecords all(own, proven.related);
  if (!is_replay) return assess(all, proven.block_time_ms);
  if (const auto clock = all.find<v1::ClockRecord>(ledger::key_of<v1::ClockRecord>()))
    return assess(all, TimeMs{clock->now_ms()});
  const ProvenValues none;
  const ProvenRecords without_related(own, none);
  const auto certificate = without_related.find<v1::CertificateRecord>(proven.key);
  const bool has_events = certificate && !certificate->history().empty();
  return assess(without_related, has_events ? TimeMs{certificate->history().rbegin()->at_ms()} : proven.block_time_ms);
}

}  // namespace

std::optional<CertificateAssessment> assess_proof(const ProvenState& proven, bool is_replay) {
  if (!proven.key.starts_with(ledger::key_of<v1::CertificateRecord>())) return std::nullopt;
  const auto assess = [&](const ProvenRecords& records, TimeMs now) -> std::optional<CertificateAssessment> {
    const auto certificate = records.find<v1::CertificateRecord>(proven.key);
    if (!certificate) return std::nullopt;
    return assess_certificate(records, now, *certificate);
  };
  return assess_file(proven, is_replay, {{proven.key, proven.value}}, assess);
}

std::vector<Concerns> assess_proven_chain(const ProvenState& proven, bool is_replay, const ProvenValues& chain,
                                          const std::vector<std::string>& keys) {
  return assess_file(proven, is_replay, chain, [&](const ProvenRecords& records, TimeMs now) {
    Assessor assessor(records, now);
    std::vector<Concerns> assessed;
    assessed.reserve(keys.size());
    for (const std::string& key : keys) assessed.push_back(assess_in_chain(assessor, records, key));
    return assessed;
  });
}

}  // namespace kimberlite::facts

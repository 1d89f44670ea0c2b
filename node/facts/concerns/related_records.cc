#include "node/facts/concerns/related_records.h"

#include <string_view>
#include <utility>

#include "kimberlite/v1/certificates.pb.h"
#include "node/facts/verdicts/printed_certificate.h"
#include "node/ledger/rules.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/state/state_proof.h"

namespace kimberlite::facts {
namespace {

/// Notes the keys that are read. It withholds what the proof cannot carry, so the assessment takes the same path as it
/// will in the verifier, and the choice of keys reveals nothing about a withheld record.
class NotedReads final : public StateReader {
 public:
  /// The file has the records `included` anyway.
  NotedReads(const StateReader& state, std::set<std::string> included, MayProve may_prove)
      : state_(state), included_(std::move(included)), may_prove_(std::move(may_prove)) {}

  [[nodiscard]] std::optional<std::string> get(std::string_view name) const override {
    std::string key(name);
    std::optional<std::string> value = state_.get(key);
    if (included_.contains(key) || noted_.contains(key)) return value;
    if (!may_prove_(key, value)) throw RecordUnavailable{};
    const std::size_t bytes = value ? value->size() : 0;
    if (key.starts_with(ledger::key_of<v1::NotesRecord>()))
      attached_.emplace_back(std::move(key), bytes);
    else if (!add_if_it_fits(key, bytes))
      throw RecordUnavailable{};
    return value;
  }

  /// Attached notes get only the space that remains, so that they never displace a record that could show a stop.
  [[nodiscard]] const std::set<std::string>& keys() const {
    for (const auto& [key, bytes] : attached_) add_if_it_fits(key, bytes);
    return noted_;
  }

 private:
  bool add_if_it_fits(const std::string& key, std::size_t bytes) const {
    if (noted_.size() == kRelatedRecordsMax || noted_bytes_ + bytes > kRelatedBytesMax) return false;
    if (noted_.insert(key).second) noted_bytes_ += bytes;
    return true;
  }

  const StateReader& state_;
  const std::set<std::string> included_;
  const MayProve may_prove_;
  mutable std::set<std::string> noted_;
  mutable std::size_t noted_bytes_ = 0;
  mutable std::vector<std::pair<std::string, std::size_t>> attached_;  ///< the keys and sizes of notes
};

template <typename Record>
bool is_key_of(const std::string& key) {
  return key.starts_with(ledger::key_of<Record>());
}

template <typename Record>
Record load_chain_record(const StateReader& state, const std::string& key) {
  std::optional<Record> record = ledger::Transaction(state).load<Record>(key);
  return record ? *std::move(record) : throw RecordUnavailable{};
}

}  // namespace

std::set<std::string> related_to_certificate(const StateReader& state, TimeMs block_time, const std::string& key,
                                             const MayProve& may_prove) {
  if (!is_key_of<v1::CertificateRecord>(key)) return {};
  const auto certificate = ledger::Transaction(state).load<v1::CertificateRecord>(key);
  if (!certificate) return {};
  const NotedReads reads(state, {key}, may_prove);
  try {
    assess_certificate(reads, ledger::ledger_time(reads, block_time), *certificate);
  } catch (const RecordUnavailable&) {
    return {};  // A verifier that does not know the time uses no related record.
  }
  return reads.keys();
}

std::set<std::string> related_to_chain(const StateReader& state, TimeMs block_time,
                                       const std::vector<std::string>& keys) {
  const NotedReads reads(state, {keys.begin(), keys.end()}, [](const auto&, const auto&) { return true; });
  Assessor assessor(reads, ledger::ledger_time(reads, block_time));
  for (const std::string& key : keys) assess_in_chain(assessor, reads, key);
  return reads.keys();
}

Concerns assess_in_chain(Assessor& assessor, const StateReader& state, const std::string& key) {
  try {
    if (is_key_of<v1::CertificateRecord>(key))
      return assessor.own(load_chain_record<v1::CertificateRecord>(state, key));
    if (is_key_of<v1::LotRecord>(key)) return assessor.of(load_chain_record<v1::LotRecord>(state, key));
    if (is_key_of<v1::LicenceRecord>(key)) return assessor.of(load_chain_record<v1::LicenceRecord>(state, key));
    if (is_key_of<v1::TradeNoteRecord>(key)) return assessor.of(load_chain_record<v1::TradeNoteRecord>(state, key));
    return {};
  } catch (const RecordUnavailable&) {
    Concerns unread;
    unread.missing = {Facts::kIncidents, Facts::kRestrictions, Facts::kTraderReports, Facts::kSources};
    return unread;
  }
}

}  // namespace kimberlite::facts

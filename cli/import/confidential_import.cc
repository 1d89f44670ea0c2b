#include "cli/import/confidential_import.h"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <thread>
#include <utility>

#include "cli/home/viewing_keys.h"
#include "cli/import/admission_keys.h"
#include "cli/import/expectation.h"
#include "cli/signing/cached_ledger.h"
#include "cli/signing/records_concerned.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "node/facts/verdicts/certificate_ids.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/formats.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

using prepare::Encrypted;
using prepare::has_plaintext_price;

/// How often a proof is requested again if it differs from the unproven record. The delay grows with each attempt.
constexpr int kProofRetriesMax = 10;
constexpr std::chrono::milliseconds kProofRetryDelay{40};

/// Returns the commitment of the event's encrypted value, or "".
std::string commitment_in(const v1::Event& event) {
  const auto content = open_event(event);
  const auto* value = content ? encrypted_value_of(*content->kind, *content->message) : nullptr;
  return value == nullptr ? std::string() : value->commitment();
}

std::string cache_key_of(const v1::ConfidentialValue& value) {
  return value.commitment() + value.amounts() + value.number();
}

}  // namespace

std::filesystem::path imported_reviews_folder(const std::filesystem::path& home) {
  return home / "imports" / "reviews";
}

std::map<std::string, std::uint64_t> count_dropped_prices(const ImportFile& file, std::uint64_t first_line,
                                                          std::uint64_t last_line) {
  std::map<std::string, std::uint64_t> counts;
  for (const registers::ImportLine& line : file.lines) {
    // A replacement keeps the value of the lost certificate.
    if (line.number < first_line || line.number > last_line || !line.event || line.fault || expects_refusal(line) ||
        line.event->has_certificate_replace())
      continue;
    const EventKind& kind = *event_kind_named(event_name(*line.event));
    if (kind.encrypted_value_field == nullptr && has_plaintext_price(*line.event)) ++counts[std::string(kind.name)];
  }
  return counts;
}

ConfidentialImport::ConfidentialImport(ConfidentialOptions options, const Digest& chain_id, CachedLedger& completion,
                                       const ImportJournal& journal)
    : options_(std::move(options)),
      chain_id_(chain_id),
      completion_(completion),
      reviews_(imported_reviews_folder(options_.home), options_.saves),
      seeds_(chain_id) {
  for (const auto& [step, entry] : journal.entries())
    if (const auto envelope = entry.seed.empty() ? std::nullopt : entry.payload())
      seeds_.add_seed(commitment_in(envelope->events(0)), entry.seed);
  completion_.reveal_with([this](const v1::ConfidentialValue& value) { return open(value); });
}

std::optional<OpenedValue> ConfidentialImport::open(const v1::ConfidentialValue& value) {
  if (const auto known = opened_.find(cache_key_of(value)); known != opened_.end()) return known->second;
  std::optional<OpenedValue> opened = seeds_.open(value);
  has_used_opener_ = has_used_opener_ || !opened;
  if (!opened) opened = options_.open(completion_.reading_party(), value);
  if (opened_.size() >= kImportCacheEntriesMax) opened_.clear();
  if (opened) opened_.emplace(cache_key_of(value), *opened);
  return opened;
}

Result<std::vector<v1::CertificateRecord>> ConfidentialImport::unopened_certificates(const std::string& party,
                                                                                     const v1::Event& event) {
  const auto is_known = [this](const v1::ConfidentialValue* value) {
    return seeds_.has_seed_for(*value) || opened_.contains(cache_key_of(*value));
  };
  return completion_.read_stored(party, [&](const StateReader& state) {
    std::vector<v1::CertificateRecord> unopened;
    for (const std::string& number : records_concerned(event)) {
      if (!is_certificate_number(number)) continue;
      for (const std::string& id : facts::resolve_number(state, number, party)) {
        auto certificate = ledger::Transaction(state).find<v1::CertificateRecord>(id);
        if (certificate && (certificate->exporter() == party || certificate->importer() == party) &&
            !std::ranges::all_of(values_of(*certificate), is_known))
          unopened.push_back(*std::move(certificate));
      }
    }
    return unopened;
  });
}

void ConfidentialImport::open_ahead(const UpcomingLine& upcoming, const std::string& default_actor) {
  if (!has_used_opener_ || covered_lines_.contains(upcoming(0)->number)) return;
  has_used_opener_ = false;
  std::map<std::string, std::vector<v1::CertificateRecord>> by_party;
  for (std::size_t offset = 0, found = 0; std::max(offset, found) < kLinesOpenedAhead; ++offset) {
    const registers::ImportLine* line = upcoming(offset);
    if (line == nullptr) break;
    if (!covered_lines_.insert(line->number).second || !line->event || line->fault ||
        (line->stated.empty() && event_kind_named(event_name(*line->event))->price_fields.empty()))
      continue;
    const std::string& party = line->actor.empty() ? default_actor : line->actor;
    auto unopened = unopened_certificates(party, *line->event);
    if (!unopened) break;
    found += unopened->size();
    for (v1::CertificateRecord& certificate : *unopened) by_party[party].push_back(std::move(certificate));
  }
  for (const auto& [party, certificates] : by_party) options_.fetch_seeds(party, certificates);
}

Result<std::optional<std::string>> ConfidentialImport::proven_record(const std::string& party, const std::string& key) {
  TRY_ASSIGN(auto stated, completion_.stored_record(party, key));
  if (!options_.prove) return stated;
  // The unproven record only shows whether the last proof is still current.
  if (const auto known = proven_.find(key); known != proven_.end() && known->second == stated) return stated;
  TRY_ASSIGN(auto proven, options_.prove(key));
  // Either the cache is out of date, or the proving node has not yet applied a block that another node has.
  for (int attempt = 0; attempt < kProofRetriesMax && proven != stated; ++attempt) {
    std::this_thread::sleep_for(attempt * kProofRetryDelay);
    completion_.invalidate(key);
    TRY_ASSIGN(stated, completion_.stored_record(party, key));
    TRY_ASSIGN(proven, options_.prove(key));
  }
  if (proven_.size() >= kImportCacheEntriesMax) proven_.clear();
  proven_[key] = proven;
  return proven;
}

Result<Result<Encrypted>> ConfidentialImport::prepare(const Signer& signer, TimeMs ledger_time, const v1::Event& event,
                                                      const boost::json::object& typed) {
  // A node would report a malformed field before anything else.
  if (auto fault = has_plaintext_price(event) ? shape_fault(event, signer.party) : std::nullopt)
    return Result<Result<Encrypted>>(std::in_place, std::unexpected(*std::move(fault)));
  const RemoteState proven([&](const std::string& key) { return proven_record(signer.party, key); });
  const auto hide = [&](const StateReader& stated) -> Result<Encrypted> {
    if (concerns_review_text(event)) {
      TRY_ASSIGN(auto hidden, reviews_.prepare(proven.reader(), ledger_time, signer, event));
      return Encrypted{std::move(hidden)};
    }
    return prepare::encrypt({.state = stated,
                             .ledger_time = ledger_time,
                             .chain_id = chain_id_.view(),
                             .party = signer.party,
                             .open = [this](const v1::ConfidentialValue& value) { return open(value); },
                             .proven = &proven.reader(),
                             .saves_proofs = true},
                            event, typed);
  };
  TRY_ASSIGN(auto hidden, completion_.read_stored(signer.party, hide));
  if (hidden) {
    for (const auto& [commitment, seed] : hidden->seeds()) seeds_.add_seed(commitment, seed);
  } else {
    Error& error = hidden.error();
    if (error.reason == Reason::STORE_IO || error.reason == Reason::UNAVAILABLE ||
        error.reason == Reason::PROOF_INVALID)
      return std::unexpected(error);
    // A node's refusal names the field by its whole path in the envelope.
    error.field = "events[0]." + event_kind_named(event_name(event))->path + "." + error.field;
  }
  return Result<Result<Encrypted>>(std::in_place, std::move(hidden));
}

void ConfidentialImport::note_finished(const v1::Event& event) {
  // Only lines that are not about a certificate run alone.
  if (!records_concerned(event).empty()) return;
  if (std::string code = admitted_by(event); !code.empty()) admitted_.insert(std::move(code));
  if (v1::ReviewPublish publish; event.other().UnpackTo(&publish)) published_.insert(publish.id());
  may_have_follow_ups_ = true;
}

Result<std::vector<PartyEvent>> ConfidentialImport::follow_ups(Wallet& wallet, TimeMs ledger_time) {
  std::vector<PartyEvent> events;
  if (!std::exchange(may_have_follow_ups_, false)) return events;
  TRY(add_viewing_keys(wallet, ledger_time, events));
  for (const std::string& id : std::exchange(published_, {})) {
    TRY_ASSIGN(const auto stored, proven_record(completion_.reading_party(), ledger::key_of<v1::ReviewRecord>(id)));
    if (v1::ReviewRecord review; stored && review.ParseFromString(*stored))
      std::ranges::move(reviews_.disclosures(review), std::back_inserter(events));
  }
  return events;
}

Result<void> ConfidentialImport::add_viewing_keys(Wallet& wallet, TimeMs ledger_time, std::vector<PartyEvent>& events) {
  for (const std::string& code : std::exchange(admitted_, {})) {
    if (!wallet.has_key(code)) continue;
    TRY_ASSIGN(const auto stored, completion_.stored_record(code, ledger::key_of<v1::ParticipantRecord>(code)));
    v1::ParticipantRecord participant;
    // A later line may carry out the motion that proposes the admission.
    if (!stored || !participant.ParseFromString(*stored) || participant.unconnected() ||
        participant.admitted_ms() > ledger_time.value) {
      admitted_.insert(code);
      continue;
    }
    TRY_ASSIGN(const auto registered, completion_.stored_record(code, ledger::key_of<v1::ViewingKeyRecord>(code)));
    if (registered || !wallet.root(code)) continue;
    const auto file = home_viewing_key_file(options_.home, code, kFirstViewingKeySerial);
    TRY_ASSIGN(const auto key, options_.saves ? find_or_create_viewing_key(file) : ViewingKey::generate());
    seeds_.add_key(key);
    v1::KeyViewing event;
    event.set_public_key(key.public_key());
    events.push_back({code, make_event(event)});
  }
  return {};
}

}  // namespace kimberlite::cli

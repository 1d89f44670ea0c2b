#include "cli/import/earlier_versions.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "cli/import/event_identity.h"
#include "cli/import/expectation.h"
#include "kimberlite/v1/corrections.pb.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"
#include "node/prepare/rows/row_planner.h"
#include "node/registers/assigned_ids.h"
#include "proto/base/formats.h"
#include "proto/confidential/prices.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

/// An earlier version of the import file may have had another name. This limits how many journals of other file names
/// are searched for it, newest first. Offices keep journals for years.
constexpr std::size_t kOtherNamesMax = 100;

/// Returns a digest that identifies the party's event. It ignores the fields that an import can fill in, so that a
/// file's line and the event submitted for it have the same digest.
Digest identity_of(const std::string& party, const v1::Event& event) {
  return registers::event_identity(party, without_defaults(event));
}

/// Brings lines and signed events into the form in which they are compared.
class PlaintextForm {
 public:
  PlaintextForm(const Digest& chain_id, const std::optional<ReviewTexts>& reviews)
      : chain_id_(chain_id), reviews_(reviews) {}

  /// `seed` opens the event's encrypted value, if it has one.
  [[nodiscard]] v1::Event of(const v1::Event& event, const std::string& seed = {}) const {
    if (!reviews_) return event;
    const auto content = open_event(event);
    if (!content || content->kind->price_fields.empty()) return reviews_->restore(event);
    const EventKind& kind = *content->kind;
    if (kind.encrypted_value_field == nullptr) return registers::without_prices(event);
    const auto message = content->copy();
    const auto open = [&](const v1::ConfidentialValue& value) { return open_value(value, chain_id_.view(), seed); };
    if (auto* receipt = dynamic_cast<v1::CorrectReceipt*>(message.get())) receipt->clear_first_value();
    if (seed.empty() || !reveal_prices(kind, *message, open)) return make_event(*message);
    message->GetReflection()->ClearField(message.get(), kind.encrypted_value_field);
    return make_event(*message);
  }

 private:
  const Digest& chain_id_;
  const std::optional<ReviewTexts>& reviews_;
};

/// An event that a journal records as accepted.
struct AcceptedEvent {
  ImportJournal::Entry entry;
  std::string file;  ///< name of the file from which it was sent
  v1::Event event;
  Digest identity;
};

std::vector<AcceptedEvent> events_of(const std::vector<ImportJournal::Entry>& entries, const std::string& file,
                                     const PlaintextForm& form, std::uint32_t rules_version) {
  std::vector<AcceptedEvent> events;
  for (const auto& entry : entries) {
    const auto envelope = entry.payload();
    if (!envelope || prepare::is_reconciled(envelope->events(0), rules_version)) continue;
    const v1::Event event = form.of(envelope->events(0), entry.seed);
    events.push_back({entry, file, event, identity_of(envelope->participant(), event)});
  }
  return events;
}

/// Returns whether more than half of `events`, which were accepted from another file, also occur in the file being
/// imported. A smaller overlap is common between unrelated files of one office.
bool mostly_in_file(const std::vector<AcceptedEvent>& events, std::map<Digest, std::uint64_t> line_counts) {
  std::size_t found = 0;
  for (const auto& event : events) {
    const auto line = line_counts.find(event.identity);
    if (line == line_counts.end() || line->second == 0) continue;
    --line->second;
    ++found;
  }
  return 2 * found > events.size();
}

Result<void> drop_discarded(const FindDiscarded& find, std::multimap<Digest, AcceptedEvent>& events) {
  std::vector<Verdict> accepted;
  for (const auto& [identity, event] : events) accepted.push_back(event.entry.verdict.value());
  TRY_ASSIGN(const std::set<Digest> discarded, find(accepted));
  std::erase_if(events, [&](const auto& one) { return discarded.contains(one.second.entry.verdict.value().id); });
  return {};
}

}  // namespace

Result<CarriedOver> carry_over_accepted(ImportJournal& journal, const ImportFile& file,
                                        const std::string& default_actor, const Digest& chain_id,
                                        std::uint32_t rules_version, const std::optional<ReviewTexts>& reviews,
                                        const FindDiscarded& find_discarded) {
  const auto can_carry_over = [&](const registers::ImportLine& line) {
    return line.event && !line.fault && !expects_refusal(line) && !prepare::is_reconciled(*line.event, rules_version);
  };
  const PlaintextForm form(chain_id, reviews);
  const auto party_of = [&](const registers::ImportLine& line) -> const std::string& {
    return line.actor.empty() ? default_actor : line.actor;
  };
  std::map<Digest, std::uint64_t> line_counts;
  for (const registers::ImportLine& line : file.lines)
    if (can_carry_over(line)) ++line_counts[identity_of(party_of(line), form.of(*line.event))];
  if (line_counts.empty()) return CarriedOver();
  // Each envelope answers for one line only, although several journals may have it.
  std::set<Digest> envelopes;
  for (const auto& [step, entry] : journal.entries())
    if (entry.verdict) envelopes.insert(entry.verdict->id);
  std::multimap<Digest, AcceptedEvent> unclaimed;  // by identity
  std::size_t other_names = 0;
  for (const auto& path : journal.other_journals()) {
    const std::string name = ImportJournal::file_name_of(path);
    const bool same_name = name == ImportJournal::file_name_of(journal.path());
    if (!same_name && ++other_names > kOtherNamesMax) continue;
    TRY_ASSIGN(const auto entries, ImportJournal::accepted_events(path, chain_id));
    const auto events = events_of(entries, name, form, rules_version);
    if (!same_name && !mostly_in_file(events, line_counts)) continue;
    for (const auto& event : events)
      if (envelopes.insert(event.entry.verdict->id).second) unclaimed.emplace(event.identity, event);
  }
  if (find_discarded) TRY(drop_discarded(find_discarded, unclaimed));
  CarriedOver carried_over;
  for (const registers::ImportLine& line : file.lines) {
    if (!can_carry_over(line) || journal.find(line.number, ImportStep::kEvent) != nullptr) continue;
    const v1::Event stated = form.of(*line.event);
    const auto [first, last] = unclaimed.equal_range(identity_of(party_of(line), stated));
    const auto found = std::find_if(
        first, last, [&](const auto& one) { return matches_line(one.second.event, stated, *line.filled_fields); });
    if (found == last) continue;
    const AcceptedEvent event = std::move(unclaimed.extract(found).mapped());
    // The journal does not show whether the row's printed details have changed, so the ledger must be asked.
    if (line.printed && is_recorded_id(event_certificate_number(event.event))) continue;
    TRY(journal.record_envelope(line.number, ImportStep::kEvent, event.entry.envelope, event.entry.seed));
    TRY(journal.record_verdict(line.number, ImportStep::kEvent, event.entry.verdict.value()));
    if (!line.stated.empty()) continue;
    ++carried_over.events;
    carried_over.files.insert(event.file);
  }
  return carried_over;
}

}  // namespace kimberlite::cli

#include "cli/import/earlier_versions.h"

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "cli/import/event_identity.h"
#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/event.pb.h"

namespace kimberlite::cli {
namespace {

/// The newest journals of files with other names that are compared with a file. Offices keep them for years.
constexpr std::size_t kOtherNamesMax = 100;

/// Whether a line could stand for an event that is on the ledger.
bool wants_acceptance(const registers::ImportLine& line) {
  return line.event && !line.fault && line.expect != "refused";
}

/// The same for a line and the event that an import made of it.
Digest identity_of(const std::string& party, const v1::Event& event) {
  return event_identity(party, without_defaults(event));
}

Digest identity_of(const registers::ImportLine& line, const std::string& default_actor) {
  return identity_of(line.actor.empty() ? default_actor : line.actor, *line.event);
}

/// An event that a journal says was accepted.
struct AcceptedEvent {
  ImportJournal::Entry entry;
  std::string file;  ///< name of the file from which it was sent
  v1::Event event;
  Digest identity;
};

std::vector<AcceptedEvent> events_of(const std::vector<ImportJournal::Entry>& entries, const std::string& file) {
  std::vector<AcceptedEvent> events;
  for (const auto& entry : entries) {
    v1::SignedEnvelope outside;
    v1::Envelope envelope;
    if (!outside.ParseFromString(entry.envelope) || !envelope.ParseFromString(outside.payload())) continue;
    if (envelope.events_size() != 1) continue;
    const v1::Event& event = envelope.events(0);
    events.push_back({entry, file, event, identity_of(envelope.participant(), event)});
  }
  return events;
}

/// Files of one office often say a few things alike; those of which most stands here are versions of this one.
bool mostly_among(const std::vector<AcceptedEvent>& events, std::map<Digest, std::uint64_t> said) {
  std::size_t found = 0;
  for (const auto& event : events) {
    const auto line = said.find(event.identity);
    if (line == said.end() || line->second == 0) continue;
    --line->second;
    ++found;
  }
  return 2 * found > events.size();
}

/// What other versions got accepted, by what a line may say.
class Accepted {
 public:
  void add(const AcceptedEvent& event) {
    if (known_.insert(event.entry.verdict->id).second) by_identity_.emplace(event.identity, event);
  }
  /// It stands for a line already.
  void forget(const Digest& envelope) { known_.erase(envelope); }
  /// One that says what the line does; nullopt if there is none left.
  std::optional<AcceptedEvent> take(const registers::ImportLine& line, const Digest& identity) {
    const auto [first, last] = by_identity_.equal_range(identity);
    for (auto found = first; found != last; ++found)
      if (is_said_by(found->second.event, *line.event) && known_.erase(found->second.entry.verdict->id) > 0)
        return found->second;
    return std::nullopt;
  }

 private:
  std::set<Digest> known_;  // envelopes that were not taken yet
  std::multimap<Digest, AcceptedEvent> by_identity_;
};

}  // namespace

Result<TakenOver> take_over_accepted(ImportJournal& journal, const ImportFile& file, const std::string& default_actor,
                                     const Digest& chain_id) {
  std::map<Digest, std::uint64_t> said;
  for (const registers::ImportLine& line : file.lines)
    if (wants_acceptance(line)) ++said[identity_of(line, default_actor)];
  Accepted accepted;
  std::size_t other_names = 0;
  for (const auto& path : journal.others()) {
    const std::string name = ImportJournal::file_name_of(path);
    const bool same_name = name == ImportJournal::file_name_of(journal.path());
    if (!same_name && ++other_names > kOtherNamesMax) continue;
    TRY_ASSIGN(const auto entries, ImportJournal::accepted_events(path, chain_id));
    const auto events = events_of(entries, name);
    if (!same_name && !mostly_among(events, said)) continue;
    for (const auto& event : events) accepted.add(event);
  }
  for (const registers::ImportLine& line : file.lines) {
    const auto* entry = journal.find(line.number, ImportStep::kEvent);
    if (entry != nullptr && entry->verdict) accepted.forget(entry->verdict->id);
  }
  TakenOver taken;
  for (const registers::ImportLine& line : file.lines) {
    if (!wants_acceptance(line) || journal.find(line.number, ImportStep::kEvent) != nullptr) continue;
    const auto event = accepted.take(line, identity_of(line, default_actor));
    if (!event) continue;
    auto written = journal.signed_envelope(line.number, ImportStep::kEvent, event->entry.envelope);
    if (written) written = journal.finished(line.number, ImportStep::kEvent, *event->entry.verdict);
    TRY(written);
    ++taken.events;
    taken.files.insert(event->file);
  }
  return taken;
}

}  // namespace kimberlite::cli

#include "node/facts/concerns/mine_search.h"

#include <algorithm>
#include <deque>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "node/facts/concerns/assessor.h"
#include "node/facts/concerns/mine_concerns.h"
#include "node/facts/concerns/restriction_concerns.h"
#include "node/facts/state_view.h"
#include "node/ledger/controls/mines.h"
#include "node/ledger/lookups/mined_part.h"
#include "node/ledger/state_key.h"
#include "node/ledger/transaction.h"
#include "proto/base/formats.h"

namespace kimberlite::facts {
namespace {

/// The work that one request spends on following notes. Beyond it, they are reported as not checked.
constexpr std::uint64_t kNoteWorkBytesMax = 16 * ledger::kEnvelopeWorkBytesMax;

/// Ends the search of earlier shipments.
struct SearchLimitReached {};

template <typename Record, typename Visit>
void for_each_read(const StateChanges& read, const Visit& visit) {
  const std::string prefix = ledger::key_of<Record>();
  for (auto next = read.lower_bound(prefix); next != read.end() && next->first.starts_with(prefix); ++next)
    if (Record record; record.ParseFromString(next->second)) visit(record);
}

/// Adds its work to `work_bytes`.
void find_in_mines(const ledger::Context& context, const StateReader& state, const v1::CertificateRecord& certificate,
                   std::uint64_t& work_bytes, Findings& findings) {
  const ledger::NoteDraws draws = noted_draws(ledger::Transaction(state), certificate);
  if (draws.empty()) return find_shipment_in_closure(context, certificate, {}, findings);
  if (work_bytes > kNoteWorkBytesMax) throw RecordUnavailable{};

  // The rules know the way to the mines. Every note and licence that they read on it is assessed.
  StateChanges read;
  const StateView remembering([&](std::string_view key) -> std::optional<std::string> {
    if (const auto known = read.find(key); known != read.end()) return known->second;
    std::optional<std::string> value = state.get(key);
    if (value) read.emplace(key, *value);
    return value;
  });
  const ledger::Transaction records(remembering);
  const auto mines = ledger::mines_behind(records, draws);
  work_bytes += records.work_bytes();
  if (!mines) throw RecordUnavailable{};
  // This also reads the buyers' licences.
  std::set<std::string> uncovering;
  if (state.lister() != nullptr)
    for_each_read<v1::TradeNoteRecord>(read, [&](const v1::TradeNoteRecord& note) {
      if (!uncovering.contains(note.licence()) && find_uncovered_note(records, note, findings))
        uncovering.insert(note.licence());
    });
  for_each_read<v1::LicenceRecord>(read, [&](const v1::LicenceRecord& licence) { find_in_licence(licence, findings); });

  find_contradictions(context, certificate, *mines, findings);
  find_shipment_in_closure(context, certificate, *mines, findings);
  if (is_subject_to_restrictions(certificate)) find_closed_mines(context, certificate, *mines, findings);
}

void find_in_first_shipment(const ledger::Context& context, const StateReader& state,
                            const v1::CertificateRecord& shipment, Findings& findings) {
  Findings found;
  std::uint64_t work_bytes = 0;
  find_closure(context, shipment.exporter(), {shipment.zone()}, found);
  find_in_mines(context, state, shipment, work_bytes, found);
  for (Finding& finding : found) {
    Concern& concern = finding.concern;
    // Otherwise one closure would put a check on everything that was ever mixed with the area's earlier stones.
    if (concern.at.value != 0 && concern.at.value >= shipment.shipped_ms()) concern.level = ConcernLevel::kNote;
    concern.source = shipment.number();
    findings.push_back(std::move(finding));
  }
}

}  // namespace

void MineSearch::find_in_own_mines(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                   Findings& findings) {
  find_in_mines(context, state_, certificate, note_work_bytes_, findings);
}

bool MineSearch::find_in_earlier_mines(const ledger::Context& context, const v1::CertificateRecord& certificate,
                                       Findings& findings) {
  if (certificate.allocated()) return false;
  std::deque<std::string> queue;
  std::set<std::string> seen;
  bool is_complete = true;
  const auto enqueue_sources = [&](const v1::CertificateRecord& shipment) {
    if (shipment.allocated()) {
      is_complete = false;
      return;
    }
    for (const v1::Source& source : shipment.sources())
      if (queue.size() <= kEarlierRecordsMax && is_certificate_id(source.number()) &&
          seen.insert(source.number()).second)
        queue.push_back(source.number());
  };
  // Parsing every shipment into one message reuses its memory.
  v1::CertificateRecord current;
  const auto load = [&](const StateReader& state, const std::string& id) {
    const auto value = state.get(ledger::key_of<v1::CertificateRecord>(id));
    return value && current.ParseFromString(*value);
  };
  // The certificate has inherited the concerns of its direct sources.
  for (const v1::Source& source : certificate.sources())
    if (is_certificate_id(source.number())) seen.insert(source.number());
  for (const std::string& id : std::set(seen))
    if (load(state_, id)) enqueue_sources(current);

  const std::size_t limit = std::min(earlier_records_ + kEarlierRecordsMax, kEarlierRecordsPerRequestMax);
  const auto read_within_limit = [&](std::string_view key) {
    if (earlier_records_ == limit) throw SearchLimitReached{};
    ++earlier_records_;
    return state_.get(key);
  };
  const StateView limited(read_within_limit, state_.lister());
  try {
    for (; !queue.empty(); queue.pop_front()) {
      if (!load(limited, queue.front())) continue;
      if (current.sources().empty() || ledger::is_mixed_production(current))
        find_in_first_shipment(context, limited, current, findings);
      enqueue_sources(current);
    }
  } catch (const SearchLimitReached&) {
    findings.push_back({make_concern("search_limit", ConcernLevel::kNote, "", 0)});
    findings.back().concern.source = queue.front();
    return false;
  }
  return is_complete;
}

}  // namespace kimberlite::facts

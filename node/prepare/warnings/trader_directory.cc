#include "node/prepare/warnings/trader_directory.h"

#include <boost/json.hpp>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "proto/text/pseudonym.h"

namespace kimberlite::prepare {
namespace {

/// Returns the number of records that were visited, or nullopt if these were not all.
template <typename Record>
std::optional<std::size_t> visit_listed(const RecordLister& list, const std::function<void(const Record&)>& visit) {
  std::size_t count = 0;
  const auto listed = list(ledger::key_of<Record>(), [&](const std::string& value) {
    if (Record record; record.ParseFromString(value)) visit(record);
    return ++count < kDirectoryRecordsMax;
  });
  return listed && count < kDirectoryRecordsMax ? std::optional(count) : std::nullopt;
}

}  // namespace

void TraderDirectory::remember(const v1::Event& event, const std::string& party) {
  if (event.key_register().kind() == v1::KEY_KIND_TRADER) traders_[party].insert(event.key_register().holder());
  for (const v1::NamedKey& key : event.participant_admit().traders())
    traders_[event.participant_admit().code()].insert(key.holder());
}

std::optional<bool> TraderDirectory::is_registered(const std::string& participant, const std::string& trader) {
  const auto own = all().find(participant);
  if (own != traders_.end() && own->second.contains(trader)) return true;
  return is_complete_ ? std::optional(false) : std::nullopt;
}

const TraderDirectory::Pseudonyms& TraderDirectory::all() {
  const RecordLister list = std::exchange(list_, nullptr);
  if (!list) return traders_;
  auto count = visit_listed<v1::TraderRecord>(list, [this](const v1::TraderRecord& record) {
    if (record.keys() > 0) traders_[record.participant()].insert(record.trader());
  });
  if (count == 0U)
    count = visit_listed<v1::KeyRecord>(list, [this](const v1::KeyRecord& key) {
      if (key.kind() == v1::KEY_KIND_TRADER && key.revoked_ms() == 0) traders_[key.party()].insert(key.holder());
    });
  is_complete_ = count.has_value();
  return traders_;
}

std::set<std::string> unconnected_participants(const RecordLister& list) {
  std::set<std::string> codes;
  visit_listed<v1::ParticipantRecord>(list, [&](const v1::ParticipantRecord& participant) {
    if (participant.unconnected()) codes.insert(participant.code());
  });
  return codes;
}

void add_traders_to_request(const RecordLister& list, boost::json::object& request) {
  TraderDirectory directory(list);
  boost::json::array unusual;
  for (const auto& [participant, traders] : directory.all())
    for (const std::string& trader : traders)
      if (!has_pseudonym_form(trader)) unusual.emplace_back(trader);
  request["traders"] = std::move(unusual);
  request["unconnected"] = boost::json::value_from(unconnected_participants(list));
}

}  // namespace kimberlite::prepare

#include "node/prepare/stock/write_offs.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <boost/json.hpp>
#include <cstddef>
#include <set>
#include <utility>

#include "node/ledger/lookups/origin_set.h"
#include "node/ledger/transaction.h"
#include "proto/base/civil_time.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/crypto/digest.h"
#include "proto/messages/row_id.h"
#include "proto/text/message_json.h"

namespace kimberlite::prepare {
namespace {

constexpr std::size_t kContentIdDigits = 8;
/// After this many undone entries of one write-off, the rules ask the user for another id.
constexpr int kWriteOffEntriesMax = 99;

}  // namespace

std::string sorted_sources(const ledger::Sources& sources) {
  std::multiset<std::string> entries;
  for (const v1::Source& source : sources)
    entries.insert(absl::StrCat(source.number(), ":", format_hundredths(source.weight_centicarats())));
  return absl::StrJoin(entries, ", ");
}

std::string content_id(std::string_view party, const v1::StockWriteOff& event) {
  const std::string content = absl::StrCat(
      static_cast<int>(event.kind()), "\n", event.weight_centicarats(), "\n", event.trader(), "\n",
      event.allocated() ? "" : sorted_sources(event.sources()), "\n",
      absl::StrJoin(ledger::listed_origins(event).known, ","), event.unknown_origin() ? "?\n" : "\n", event.cause());
  std::string date = format_date(event.write_off_day());
  std::erase(date, '-');
  return absl::StrCat(std::string(party), "-", date, "-",
                      absl::AsciiStrToUpper(sha256(content).hex().substr(0, kContentIdDigits)));
}

std::string default_write_off_id(const StateReader& state, std::string_view party, const v1::StockWriteOff& event) {
  const std::string first = content_id(party, event);
  std::string id = first;
  for (int entry = 2; entry <= kWriteOffEntriesMax; ++entry) {
    const auto earlier = ledger::Transaction(state).find<v1::WriteOffRecord>(id);
    if (!earlier || !earlier->cancelled()) break;
    id = absl::StrCat(first, "-", entry);
  }
  return id;
}

std::string id_after_move(const v1::WriteOffRecord& record) {
  return make_row_id(record.participant(), record.write_off_day(), reference_digest(record.id()), {})
      .append(reference_of_row_id(record.id()));
}

EarlierEvent find_write_off(const StateReader& state, std::string_view party, const v1::StockWriteOff& event) {
  const std::string id = event.id().empty() ? default_write_off_id(state, party, event) : event.id();
  const auto record = is_record_id(id) ? ledger::Transaction(state).find<v1::WriteOffRecord>(id) : std::nullopt;
  if (!record || record->cancelled() || (!party.empty() && record->participant() != party)) return {};
  const boost::json::object stated = message_to_json(event);
  const boost::json::object kept = message_to_json(*record);
  Comparison comparison;
  for (const char* name : {"kind", "carats", "write_off_date", "trader", "allocated", "cause"})
    if (stated.contains(name))
      comparison.compare(name, json_text(stated.at(name)), kept.contains(name) ? json_text(kept.at(name)) : "");
  if (!event.allocated())
    comparison.compare("sources", sorted_sources(event.sources()), sorted_sources(record->sources()));
  if (const ledger::OriginSet origins = ledger::listed_origins(event); !origins.empty())
    comparison.compare("origins", origins.to_string(), ledger::listed_origins(*record).to_string());
  return {.exists = true, .comparison = std::move(comparison), .id = id};
}

}  // namespace kimberlite::prepare

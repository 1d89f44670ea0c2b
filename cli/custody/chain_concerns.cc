#include "cli/custody/chain_concerns.h"

#include <absl/strings/ascii.h>
#include <absl/strings/str_cat.h>
#include <absl/strings/str_join.h>

#include <algorithm>
#include <boost/json.hpp>
#include <exception>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "cli/nodes/listed_concerns.h"
#include "cli/nodes/table_queries.h"
#include "kimberlite/v1/genesis.pb.h"
#include "node/facts/concerns/proven_records.h"
#include "node/tables/named_cells.h"
#include "proto/base/printable.h"
#include "proto/text/message_json.h"

namespace kimberlite::cli {
namespace {

using facts::ConcernLevel;

constexpr std::string_view kLicenceKeyPrefix = "licence/";
constexpr std::string_view kNoteKeyPrefix = "trade-note/";
/// A certificate has these concerns too, if its goods come from the licence.
constexpr std::string_view kConcernsOfLicences[] = {"licence_revoked", "licence_cancelled", "note_not_covered"};
/// One line names at most this many of the records that share a concern.
constexpr std::size_t kNamedRecordsMax = 12;

bool is_mine_record(std::string_view id) {
  return id.starts_with(kLicenceKeyPrefix) || id.starts_with(kNoteKeyPrefix);
}

/// Returns a text that is the same for one concern under every record that has or inherits it.
std::string identity_of_concern(boost::json::object concern) {
  return boost::json::serialize(
      boost::json::array{concern["code"], concern["party"], concern["at"], concern["values"]});
}

struct ChainIds {
  std::vector<std::string> ordered;
  std::set<std::string> all;
  std::set<std::string> reexports;
};

/// Returns the ids under which /v1/concerns assesses the records in the table `custody_links`.
ChainIds assessed_ids_in(const tables::QueryResult& links) {
  ChainIds ids;
  for (const auto& row : links.rows) {
    const auto cell = [&](std::string_view name) { return tables::cell_text(links, row, name); };
    const bool is_goods = cell("kind") == "certificate" || cell("kind") == "lot";
    if (!is_goods && cell("licence").empty()) continue;
    const std::string id = is_goods ? cell("record") : std::string(kLicenceKeyPrefix) + cell("licence");
    if (ids.all.insert(id).second) ids.ordered.push_back(id);
    if (const std::string note = std::string(kNoteKeyPrefix) + cell("record"); !is_goods && ids.all.insert(note).second)
      ids.ordered.push_back(note);
    if (cell("side") == "reexport") ids.reexports.insert(id);
  }
  return ids;
}

std::string name_records(std::span<const std::string> records) {
  const std::size_t named = std::min(records.size(), kNamedRecordsMax);
  return absl::StrCat(absl::StrJoin(records.first(named), ", "),
                      named == records.size() ? "" : absl::StrCat(" and ", records.size() - named, " more"));
}

}  // namespace

void ChainConcerns::add(const std::string& id, const boost::json::object& record) {
  const auto text_of = [](const boost::json::value& value) { return std::string(value.as_string()); };
  for (const boost::json::value& entry : record.at("concerns").as_array()) {
    boost::json::object concern = entry.as_object();
    const std::string source = concern.contains("source") ? text_of(concern.at("source")) : "";
    concern["record"] = id;
    concerns_.push_back(
        {concern_level_named(text_of(concern.at("level"))), id, source, text_of(concern.at("text")), concern});
  }
  for (const boost::json::value& name : record.at("unchecked").as_array())
    unchecked_.missing.insert(facts::facts_named(text_of(name)).value_or(facts::Facts::kSources));
  if (!record.contains("not_examined")) {
    // A node of release 0.5.0 examines none of these fully.
    using enum facts::Facts;
    unchecked_.unexamined.insert(
        {kCorrections, kNotes, kComparisons, kIndirectRestrictions, kMineRecords, kEarlierShipments});
    return;
  }
  for (const boost::json::value& name : record.at("not_examined").as_array())
    if (const auto facts = facts::facts_named(text_of(name))) unchecked_.unexamined.insert(*facts);
}

void ChainConcerns::add(const std::string& id, const facts::Concerns& concerns) {
  boost::json::object record;
  facts::add_to_json(concerns, record);
  add(id, record);
}

void ChainConcerns::arrange() {
  std::set<std::string> of_mine_records;
  for (const Listed& one : concerns_)
    if (is_mine_record(one.record) && std::ranges::count(kConcernsOfLicences, text_at(one.json, "code")) > 0)
      of_mine_records.insert(one.text);
  std::erase_if(concerns_,
                [&](const Listed& one) { return !is_mine_record(one.record) && of_mine_records.contains(one.text); });
  concerns_.sort([](const Listed& one, const Listed& other) { return one.level > other.level; });
}

ChainConcerns ChainConcerns::of_evidence(const custody::VerifiedEvidence& evidence) {
  const std::vector<std::string> keys = evidence.assessed_keys();
  const std::vector<facts::Concerns> assessed = facts::assess_proven_chain(
      evidence.certificate, evidence.genesis.genesis->clock() == v1::CLOCK_REPLAY, evidence.records, keys);
  ChainConcerns chain;
  for (std::size_t index = 0; index < keys.size(); ++index) {
    const std::string& key = keys[index];
    chain.add(is_mine_record(key) ? key : key.substr(key.find('/') + 1), assessed[index]);
  }
  chain.arrange();
  return chain;
}

Result<ChainConcerns> ChainConcerns::from_node(const Context& context, const std::string& number) {
  TRY_ASSIGN(const auto links, query_all_rows(context, {.table = std::string(tables::kCustodyLinks),
                                                        .conditions = {{"number", number}}}));
  const ChainIds ids = assessed_ids_in(links);
  ChainConcerns chain;
  if (links.more) chain.unchecked_.missing.insert(facts::Facts::kSources);
  for (std::span<const std::string> rest = ids.ordered; !rest.empty();) {
    const std::span<const std::string> batch = rest.first(std::min(rest.size(), kListedConcernsBatchMax));
    rest = rest.subspan(batch.size());
    TRY_ASSIGN(const boost::json::object response, fetch_concerns(context, batch));
    try {
      for (const boost::json::value& record : response.at("records").as_array())
        chain.add(std::string(record.at("number").as_string()), record.as_object());
    } catch (const std::exception&) {
      return fail(Reason::MALFORMED, "concerns", "the node's list of concerns is damaged",
                  "Choose another node with --node.");
    }
  }
  // An inherited concern stays only if it comes from a source of these goods that the reader may not see.
  std::erase_if(chain.concerns_, [&](const Listed& one) {
    return !one.source.empty() && (ids.all.contains(one.source) || ids.reexports.contains(one.record));
  });
  // The chain has those records, and each was assessed.
  for (const auto facts : {facts::Facts::kCorrections, facts::Facts::kMineRecords, facts::Facts::kEarlierShipments})
    chain.unchecked_.unexamined.erase(facts);
  chain.arrange();
  return chain;
}

Result<ChainConcerns> ChainConcerns::of_response(const std::string& id, const boost::json::object& response) {
  ChainConcerns listed;
  try {
    listed.add(id, response);
  } catch (const std::exception&) {
    return fail(Reason::MALFORMED, "concerns", "the node's list of concerns is damaged");
  }
  listed.arrange();
  return listed;
}

ChainConcerns ChainConcerns::of_one(const facts::Concerns& concerns) {
  ChainConcerns listed;
  listed.add("", concerns);
  return listed;
}

ChainConcerns ChainConcerns::beyond(const ChainConcerns& shown) const {
  std::set<std::string> known;
  for (const Listed& one : shown.concerns_) known.insert(identity_of_concern(one.json));
  ChainConcerns further = *this;
  std::erase_if(further.concerns_, [&](const Listed& one) { return known.contains(identity_of_concern(one.json)); });
  further.unchecked_.unexamined.clear();
  return further;
}

std::optional<ConcernLevel> ChainConcerns::level() const {
  return concerns_.empty() ? std::nullopt : std::optional(concerns_.front().level);
}

void ChainConcerns::print(std::ostream& out) const {
  if (concerns_.empty() && is_fully_checked() && unexamined().empty()) return;
  using Line = std::pair<ConcernLevel, std::string>;
  std::map<Line, std::vector<std::string>> records;
  for (const Listed& concern : concerns_) records[{concern.level, concern.text}].push_back(concern.record);
  for (const Listed& concern : concerns_)
    if (const auto sharing = records.extract({concern.level, concern.text}))
      out << absl::AsciiStrToUpper(std::string(facts::level_name(concern.level))) << ": "
          << printable(name_records(sharing.mapped())) << ": " << printable(concern.text) << '\n';
  if (!is_fully_checked()) out << facts::describe_unchecked(unchecked_) << '\n';
  if (!unexamined().empty()) out << facts::describe_unexamined(unchecked_) << '\n';
  out << '\n';
}

void ChainConcerns::add_to_json(boost::json::object& object) const {
  facts::add_to_json(unchecked_, object);
  boost::json::array& list = object["concerns"].as_array();
  for (const Listed& concern : concerns_) list.emplace_back(concern.json);
}

}  // namespace kimberlite::cli

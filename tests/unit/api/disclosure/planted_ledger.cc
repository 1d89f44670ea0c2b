#include "tests/unit/api/disclosure/planted_ledger.h"

#include <absl/strings/str_replace.h>
#include <absl/strings/str_split.h>
#include <gtest/gtest.h>

#include <boost/json.hpp>
#include <cstddef>
#include <utility>

#include "kimberlite/v1/genesis.pb.h"
#include "node/access/read_access.h"
#include "node/prepare/completion.h"
#include "proto/base/civil_time.h"
#include "proto/base/types.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"
#include "tests/unit/rules_4/partial_world.h"
#include "tests/unit/rules_4/rules_4_world.h"
#include "tests/world/confidential.h"
#include "tests/world/events.h"
#include "tests/world/ledger.h"
#include "tests/world/must.h"

namespace kimberlite::api {
namespace {

constexpr int kMotionDays = 10;

v1::Genesis members_only_genesis(bool is_confidential) {
  v1::Genesis genesis = test::small_genesis(kNewestRulesVersion);
  ledger::add_unconnected_participants(genesis);
  genesis.set_log_readers(v1::LOG_READERS_MEMBERS);
  // The time is then part of the state, so a store without blocks knows it.
  genesis.set_clock(v1::CLOCK_REPLAY);
  genesis.set_clock_key(test::clock_signer().public_bytes());
  if (is_confidential) test::make_confidential(genesis);
  return genesis;
}

std::pair<std::string, std::string> split_once(const std::string& text, char separator) {
  return absl::StrSplit(text, absl::MaxSplits(separator, 1));
}

test::Signer signer_named(const std::string& name) {
  const auto [party, key] = split_once(name, '/');
  if (key == "office") return test::office_key(party);
  return key == "trader" ? test::trader(party) : ledger::fresh_key(party, key);
}

}  // namespace

PlantedLedger::PlantedLedger(bool is_confidential)
    : LedgerWithTables(members_only_genesis(is_confidential)),
      values_(is_confidential ? "confidential" : "plaintext"),
      history_(KIMBERLITE_SOURCE_DIR "/tests/unit/api/disclosure/history.txt") {}

void PlantedLedger::play() {
  for (std::string line; std::getline(history_, line) && line != "pause";) {
    SCOPED_TRACE(line);
    if (!line.empty() && !line.starts_with('#')) EXPECT_NO_THROW(play_line(line));
  }
}

access::Reader PlantedLedger::reader_named(const std::string& name) const {
  if (name == "visitor") return {};
  const test::Signer key = signer_named(name);
  return *test::must(access::holder_of_key(key.public_key(), key.party, world.state(), world.now()));
}

void PlantedLedger::play_line(const std::string& line) {
  const auto [command, rest] = split_once(line, ' ');
  const std::set<std::string> words = absl::StrSplit(rest, ' ');
  if (command == "plaintext" || command == "confidential") {
    if (command == values_) play_line(rest);
  } else if (command == "days") {
    pass_days(std::stoi(rest));
  } else if (command == "textless") {
    textless_kinds.insert(words.begin(), words.end());
  } else if (command == "marker") {
    markers.push_back({rest, last_event_});
  } else if (command == "except") {
    markers.back().exceptions = words;
  } else {
    const auto [event, json] = split_once(rest, ' ');
    boost::json::object fields = boost::json::parse(fill_placeholders(json, event)).as_object();
    fields["action"] = event;
    enter(signer_named(command), fields);
    played_kinds.insert(event);
    last_event_ = event;
  }
}

std::string PlantedLedger::fill_placeholders(std::string json, const std::string& event) {
  for (std::size_t at = json.find('*'); at != std::string::npos; at = json.find('*')) {
    markers.push_back({"PLANTED" + std::to_string(markers.size()) + "X", event});
    json.replace(at, 1, markers.back().text);
  }
  for (std::size_t at = json.find('<'); at != std::string::npos; at = json.find('<')) {
    const std::string name = json.substr(at + 1, json.find('>', at) - at - 1);
    json.replace(at, name.size() + 2, signer_named(name).public_key().hex());
  }
  constexpr const char* kGoods = R"("carats":"100","usd":"9000","parcels":2,)"
                                 R"("hs":[{"hs":"710231","carats":"100","usd":"9000"}])";
  return absl::StrReplaceAll(json, {{"$TODAY", ledger::date_in(world, 0)}, {"$GOODS", kGoods}});
}

void PlantedLedger::enter(const test::Signer& signer, const boost::json::object& fields) {
  if (const std::string motion = text_at(fields, "motion"); !motion.empty()) {
    test::accept(world, signer, ledger::motion_for(world, fields, kMotionDays));
    for (const char* code : {"AE", "BW", "EC", "GH", "IN", "ZA"})
      test::accept(world, test::root(code), ledger::event_from({{"action", "motion.support"}, {"id", motion}}));
    pass_days(kMotionDays);
    return test::accept(world, signer, ledger::close_as(motion, "adopted"), ledger::event_from(fields));
  }
  const prepare::Office office{
      .holder = test::default_office(signer.party), .day = world.today(), .party = signer.party};
  const auto completed = prepare::complete(world.state(), world.now(), office, ledger::event_from(fields), fields);
  test::accept(world, signer, completed.event);
}

void PlantedLedger::pass_days(int days) {
  test::accept(world, test::clock_signer(), test::advance_clock(TimeMs{world.now().value + days * kDayMs}));
}

}  // namespace kimberlite::api

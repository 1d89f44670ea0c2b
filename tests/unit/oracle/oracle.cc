#include "tests/unit/oracle/oracle.h"

#include <absl/strings/escaping.h>
#include <absl/strings/str_cat.h>

#include <boost/json.hpp>
#include <cstdlib>
#include <fstream>
#include <memory>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "kimberlite/v1/envelope.pb.h"
#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/assessor.h"
#include "node/facts/concerns/concern.h"
#include "node/facts/concerns/related_records.h"
#include "node/facts/parameters.h"
#include "node/facts/state_view.h"
#include "proto/base/types.h"
#include "proto/messages/event.h"
#include "tests/unit/oracle/comparisons.h"
#include "tests/unit/oracle/custody_comparisons.h"
#include "tests/unit/tables/empty_tables.h"
#include "tests/world/confidential.h"
#include "tests/world/genesis.h"
#include "tests/world/must.h"

namespace kimberlite::oracle {
namespace {

using tables::Database;
using tables::LedgerTables;

/// Returns the records that a node puts into the proof of a certificate, in Base64.
boost::json::object records_in_proof(const test::World& world, const std::string& id) {
  const std::string own_key = "certificate/" + id;
  std::set<std::string> keys =
      facts::related_to_certificate(world.state(), world.now(), own_key, [](const auto&, const auto&) { return true; });
  keys.insert(own_key);
  boost::json::object records;
  for (const std::string& key : keys) records[key] = absl::Base64Escape(world.state().get(key).value_or(""));
  return records;
}

bool depends_on_changed_tolerance(const test::World& world, const v1::CertificateRecord& goods) {
  const v1::Acknowledgement& report = goods.acknowledgement();
  const auto differs_at = [&](TimeMs time) {
    return facts::tolerance_in_force(world.state(), time)
        .differs(report.weight_centicarats(), goods.weight_centicarats());
  };
  return goods.has_acknowledgement() && differs_at(TimeMs{report.at_ms()}) != differs_at(world.now());
}

}  // namespace

Oracle::Oracle(std::string name, const repairability::Offices& offices, Report& report)
    : name_(std::move(name)),
      offices_(offices),
      report_(report),
      world_(offices.genesis()),
      genesis_state_(world_.state().records()),
      model_(offices.genesis()),
      live_(new_tables("live")),
      database_(*test::must(Database::open(folder_.path() / "live", Database::Mode::kWrite))) {
  test::must(database_.run("PRAGMA temp_store = MEMORY"));
}

LedgerTables Oracle::new_tables(const std::string& file) const {
  LedgerTables created = tables::open_empty_tables(folder_.path() / file, test::world_chain_id());
  // Two participants' keys open some confidential values, and leave the others unknown.
  created.use_keyring(std::make_shared<const Keyring>(test::keyring_of({"EC", "IN"}, test::world_chain_id())));
  test::must(created.add_genesis(genesis_state_, test::kGenesisTime));
  return created;
}

void Oracle::add_block(const repairability::AcceptedEnvelope& accepted) {
  world_.set_time(accepted.at);
  world_.state().apply(*accepted.changes);
  blocks_.push_back(
      {Height{blocks_.size() + 1}, accepted.at, LogIndex{live_.position().log_size.value}, {}, accepted.changes});
  if (accepted.envelope) {
    blocks_.back().envelopes = {accepted.envelope};
    model_.apply(accepted, world_);
    report_.reached.emplace(event_name(accepted.envelope->envelope().events(0)));
  }
  test::must(live_.add({blocks_.back()}));
}

void Oracle::follow(std::size_t stride) {
  while (followed_ < offices_.accepted().size()) {
    add_block(offices_.accepted()[followed_++]);
    if (followed_ % stride == 0) compare(false);
  }
  // An idle network adds empty blocks, which advance the tables' clock.
  add_block({offices_.world().now(), nullptr, std::make_shared<const StateChanges>()});
  compare(true);
}

void Oracle::compare(bool repeats_all) {
  report_.moment = absl::StrCat(name_, ", after event ", followed_);
  facts::Assessor assessor(world_.state(), world_.now());
  // Like a proof, this view cannot list records.
  const facts::StateView provable([&](std::string_view key) { return world_.state().get(key); });
  facts::Assessor verifier(provable, world_.now());
  std::vector<AssessedCertificate> certificates;
  std::set<std::string> changed;
  for (const v1::CertificateRecord& record : world_.state().certificates()) {
    facts::Concerns concerns = assessor.of(record);
    for (const facts::Concern& concern : concerns.list) report_.reached.emplace(concern.code());
    boost::json::object line;
    add_to_json(concerns, line);
    const std::string content = record.SerializeAsString() + boost::json::serialize(line);
    const bool is_changed = std::exchange(compared_[record.number()], content) != content || repeats_all;
    certificates.push_back({record, std::move(concerns), is_changed});
    if (!is_changed) continue;
    changed.insert(record.number());
    if (depends_on_changed_tolerance(world_, record)) report_.reached.insert("report under another tolerance");
    const facts::Concerns proven = verifier.of(record);
    for (const facts::Concern& concern : proven.list)
      if (!content.contains(boost::json::serialize(to_json(concern))))
        report_.disagreements.try_emplace("proofs against the concerns", report_.moment + ": " + describe(concern));
    add_to_json(proven, line);
    line["moment"] = report_.moment;
    line["id"] = record.number();
    line["timeMs"] = world_.now().value;
    line["records"] = records_in_proof(world_, record.number());
    absl::StrAppend(&report_.browser_cases, boost::json::serialize(line), "\n");
  }
  compare_carats(database_, model_, report_);
  compare_mixed_chains(database_, model_, changed, report_);
  if (repeats_all) compare_origin_flows(database_, model_, report_);
  compare_certificates(database_, world_, certificates, report_);
}

// The store gives a node the events of the missed blocks, but only the last version of each record.
void Oracle::catch_up(LedgerTables& behind, std::size_t height, StateChanges records,
                      LedgerTables::Records records_are) const {
  std::vector<tables::TableBlock> missed;
  for (std::size_t index = behind.position().height.value; index < height; ++index) {
    for (const auto& [key, value] : *blocks_[index].changes) records.insert_or_assign(key, value);
    missed.emplace_back(blocks_[index]).changes = nullptr;
  }
  test::must(behind.catch_up([&] { return std::exchange(missed, {}); }, [&] { return std::exchange(records, {}); },
                             records_are));
}

void Oracle::compare_ways_of_writing(bool with_views) {
  report_.moment = name_;
  LedgerTables lagging = new_tables("catching up");
  catch_up(lagging, blocks_.size() / 2, {}, LedgerTables::Records::kChanged);
  catch_up(lagging, blocks_.size(), {}, LedgerTables::Records::kChanged);
  LedgerTables rebuilt = new_tables("rebuilding");
  catch_up(rebuilt, blocks_.size(), genesis_state_, LedgerTables::Records::kAll);

  std::map<std::string, Database> others;
  for (const char* way : {"catching up", "rebuilding"})
    others.emplace(way, *test::must(Database::open(folder_.path() / way, Database::Mode::kRead)));
  for (const std::string& name : rows_of(database_, absl::StrCat("SELECT name FROM sqlite_schema WHERE type = 'table'",
                                                                 with_views ? " OR type = 'view'" : ""))) {
    const std::string query = absl::StrCat("SELECT * FROM \"", name, "\"");
    const Rows live = rows_of(database_, query);
    for (auto& [way, other] : others) report_.compare(absl::StrCat(name, " after ", way), rows_of(other, query), live);
  }
}

void compare_with_browser(Report& report, const std::string& fault) {
  const test::TemporaryFolder folder;
  std::ofstream(folder.path() / "cases") << report.browser_cases;
  std::ofstream(folder.path() / "fault") << fault;
  const std::string command =
      absl::StrCat("cd '" KIMBERLITE_SOURCE_DIR "' && CONSOLE_GENERATED='" KIMBERLITE_CONSOLE_GENERATED
                   "' node tests/unit/oracle/browser_verifier.mjs '",
                   folder.path().string(), "'");
  if (std::system(command.c_str()) != 0) throw std::runtime_error("this command failed: " + command);
  std::ostringstream disagreement;
  disagreement << std::ifstream(folder.path() / "disagreement").rdbuf();
  if (!disagreement.view().empty()) report.disagreements["browser against the concerns"] = disagreement.str();
}

}  // namespace kimberlite::oracle

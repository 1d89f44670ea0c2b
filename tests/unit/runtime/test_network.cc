#include "tests/unit/runtime/test_network.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <fstream>
#include <future>
#include <thread>

#include "node/ledger/genesis_state.h"
#include "node/runtime/daemon/key_ties.h"
#include "node/runtime/platform/clock.h"
#include "proto/base/civil_time.h"
#include "proto/base/encoding.h"
#include "proto/base/release.h"
#include "tests/unit/tables/empty_tables.h"
#include "tests/world/genesis.h"

namespace kimberlite::runtime {
namespace {

void write(const std::filesystem::path& file, const std::string& text) {
  std::ofstream(file, std::ios::binary) << text;
}

constexpr std::int64_t kWeight = 100'00;

std::string key_file(const SecretKey& key) {
  return "kimberlite-key-v1 " + to_base64(key.seed()) + "\n";
}

/// Writes the query tables that a node builds at its first start, which would take half of a typical test's time.
void write_genesis_tables(const std::filesystem::path& file, const GenesisDocument& genesis) {
  tables::LedgerTables first = tables::open_empty_tables(file, genesis.chain_id);
  EXPECT_TRUE(first.add_genesis(ledger::genesis_state(genesis), TimeMs{genesis.genesis->genesis_time_ms()}));
  EXPECT_TRUE(first.finish_writing());
}

}  // namespace

TestNetwork::TestNetwork(std::vector<std::string> codes, std::int64_t heartbeat_ms) : codes_(std::move(codes)) {
  v1::Genesis genesis = test::network_of(codes_, TimeMs{wall_now_ms().value - 1'000});
  genesis.set_heartbeat_ms(heartbeat_ms);
  genesis.set_view_timeout_ms(300);
  genesis.set_development(true);
  genesis.mutable_parameters()->set_issue_date_slack_days(1);
  for (std::size_t i = 0; i < codes_.size(); ++i) {
    const auto& code = codes_[i];
    const auto home = folder_.path() / code;
    Configuration configuration;
    configuration.participant = code;
    configuration.key_file = home / "node.key";
    configuration.data_dir = home / "data";
    configuration.genesis_file = folder_.path() / "genesis.json";
    configuration.listen_peer = next_address();
    configuration.pool_envelopes_max = 10'000;
    configuration.submissions_max = 10'000;
    configuration.verify_threads = 2;
    genesis.mutable_participants(static_cast<int>(i))->set_node_address(configuration.listen_peer);
    std::filesystem::create_directories(home);
    write(configuration.key_file, key_file(*test::node(code).key));
    configurations_.emplace(code, std::move(configuration));
  }
  genesis_ = test::document_of(genesis);
  write(folder_.path() / "genesis.json", genesis_.bytes);
  const auto genesis_tables = folder_.path() / "genesis.sqlite";
  write_genesis_tables(genesis_tables, genesis_);
  for (const std::string& code : codes_) {
    const auto folder = configurations_.at(code).data_dir / "tables";
    std::filesystem::create_directories(folder);
    std::filesystem::copy_file(genesis_tables, folder / "ledger.sqlite");
  }
}

std::string TestNetwork::next_address() {
  return "127.0.0.1:" + std::to_string(ports_.first() + configurations_.size());
}

Node& TestNetwork::start(const std::string& code) {
  auto node = Node::start(configurations_.at(code), node_software());
  EXPECT_TRUE(node) << (node ? "" : node.error().to_string());
  return *(nodes_[code] = *std::move(node));
}

void TestNetwork::start_all() {
  for (const auto& code : codes_) start(code);
}

void TestNetwork::stop(const std::string& code) {
  nodes_.erase(code);
}

void TestNetwork::wipe(const std::string& code) {
  std::filesystem::remove_all(configurations_.at(code).data_dir);
  std::filesystem::remove(key_ties_path(configurations_.at(code)));
}

std::string TestNetwork::sign(const test::Signer& signer, const v1::Event& event) {
  return test::sign(genesis_.chain_id, signer, event, TimeMs{wall_now_ms().value + 3'600'000}, ++envelopes_);
}

std::string TestNetwork::issue(const std::string& code, const std::string& importer, std::uint64_t number) {
  const auto today = day_of(wall_now_ms());
  return sign(test::office_key(code),
              test::event_of(test::production(today, test::certificate_number(code, number), importer, kWeight)));
}

std::string TestNetwork::reexport(const std::string& code, const std::string& importer, std::uint64_t number,
                                  const std::vector<std::string>& sources) {
  std::vector<test::Draw> draws;
  for (const auto& source : sources) draws.push_back({source, kWeight / static_cast<std::int64_t>(sources.size())});
  const auto today = day_of(wall_now_ms());
  return sign(test::office_key(code),
              test::event_of(test::reexport(today, test::certificate_number(code, number), importer, draws, "EC")));
}

std::string TestNetwork::register_node(const std::string& code, const PublicKey& key) {
  return sign(test::root(code), test::register_node(key));
}

void TestNetwork::set_node_key(const std::string& code, const SecretKey& key) const {
  write(configurations_.at(code).key_file, key_file(key));
}

void TestNetwork::add_node(const std::string& code, const SecretKey& key) {
  Configuration configuration = configurations_.begin()->second;
  configuration.participant = code;
  configuration.key_file = folder_.path() / code / "node.key";
  configuration.data_dir = folder_.path() / code / "data";
  configuration.listen_peer = next_address();
  std::filesystem::create_directories(folder_.path() / code);
  configurations_.emplace(code, std::move(configuration));
  set_node_key(code, key);
}

bool TestNetwork::wait_votes(const std::string& code, std::int64_t timeout_ms) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  while (!nodes_.at(code)->status().core.votes) {
    if (std::chrono::steady_clock::now() > deadline) return false;
    std::this_thread::sleep_for(std::chrono::milliseconds(20));
  }
  return true;
}

bool TestNetwork::wait_epoch(std::uint64_t epoch, std::int64_t timeout_ms) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  while (std::chrono::steady_clock::now() < deadline) {
    const bool there = std::ranges::all_of(
        nodes_, [&](const auto& entry) { return entry.second->status().core.epoch.value == epoch; });
    if (there) return true;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return false;
}

SubmitResult TestNetwork::submit(const std::string& code, std::string_view signed_envelope, std::int64_t timeout_ms) {
  auto envelope = open_envelope(signed_envelope, genesis_.chain_id);
  EXPECT_TRUE(envelope) << (envelope ? "" : envelope.error().to_string());
  auto promise = std::make_shared<std::promise<SubmitResult>>();
  auto future = promise->get_future();
  node(code).submit(*std::move(envelope), std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms),
                    [promise](const SubmitResult& result) { promise->set_value(result); });
  return future.get();
}

bool TestNetwork::wait_equal(std::uint64_t height, std::int64_t timeout_ms) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
  while (std::chrono::steady_clock::now() < deadline) {
    const auto first = nodes_.begin()->second->snapshot()->tip();
    bool equal = first.height.value >= height;
    for (const auto& [code, node] : nodes_) {
      const auto tip = node->snapshot()->tip();
      equal = equal && tip.block == first.block && tip.state_root == first.state_root && tip.log_root == first.log_root;
    }
    if (equal) return true;
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return false;
}

}  // namespace kimberlite::runtime

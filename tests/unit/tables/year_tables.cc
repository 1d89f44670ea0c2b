#include "tests/unit/tables/year_tables.h"

#include <memory>
#include <stdexcept>
#include <vector>

#include "node/ledger/genesis_state.h"
#include "node/ledger/rules_version/rules_version.h"
#include "node/tables/ledger_tables.h"
#include "proto/base/civil_time.h"
#include "proto/rules_features.h"
#include "tests/world/genesis.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::test {
namespace {

/// The number of blocks written in one transaction.
constexpr std::size_t kBlocksTogether = 2'000;

void expect(const Result<void>& done) {
  if (!done) throw std::runtime_error(done.error().to_string());
}

}  // namespace

void write_year_tables(const std::filesystem::path& file, ScenarioRunner& stage, const std::function<void()>& play) {
  const GenesisDocument document = document_of(stage.genesis());
  auto tables = tables::LedgerTables::open(file, document.chain_id);
  if (!tables) throw std::runtime_error(tables.error().to_string());
  const TimeMs begin{stage.genesis().genesis_time_ms()};
  expect(tables->add_genesis(ledger::genesis_state(document), begin));
  std::vector<tables::TableBlock> blocks;
  Height height;
  std::uint64_t index = 0;
  const auto write = [&] {
    expect(tables->add(blocks));
    blocks.clear();
  };
  stage.world().applied = [&](const EnvelopePtr& envelope, const StateChanges& changes) {
    blocks.push_back({Height{++height.value},
                      stage.world().now(),
                      LogIndex{index},
                      {envelope},
                      std::make_shared<const StateChanges>(changes)});
    index += 2;
    if (blocks.size() == kBlocksTogether) write();
  };
  play();
  // The expected results are as of the end of March 2008.
  accept(stage.world(), clock_signer(), advance_clock(*parse_time("2008-03-31T23:59:59Z")));
  stage.world().applied = nullptr;
  write();
  expect(tables->close());
}

const std::filesystem::path& year_tables() {
  static const TemporaryFolder kFolder;
  static const std::filesystem::path kFile = [] {
    std::filesystem::path file = kFolder.path() / "tables.sqlite";
    ScenarioRunner stage(kDefaultRulesVersion);
    write_year_tables(file, stage, [&] {
      for (const ScenarioLine& line : scenario().lines) {
        if (!line.event) continue;
        stage.prepare(line);
        stage.play(line);
      }
    });
    return file;
  }();
  return kFile;
}

}  // namespace kimberlite::test

// Measures the allocation of a re-export from a large stock, with a node's store, tables and assessor.
#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "node/ledger/state_key.h"
#include "node/prepare/stock/allocator.h"
#include "node/tables/connection_pool.h"
#include "node/tables/ledger_tables.h"
#include "node/tables/row_filter.h"
#include "storage/store.h"
#include "tests/bench/require.h"
#include "tests/bench/studies.h"
#include "tests/world/ledger.h"
#include "tests/world/temporary_folder.h"

namespace kimberlite::bench {
namespace {

constexpr std::size_t kAllocationRepeats = 7;
constexpr double kAllocationTargetMs = 200;
constexpr std::size_t kNewestLots = 200;
constexpr std::size_t kDuplicatedLots = 2'000;

/// Returns IN's imports of ten years, which are copies of one that the rules confirmed. In the oldest nine tenths, the
/// first lots of ZA were presented twice, and of the others, a third each is embargoed, contested (AO) and mixed.
StateChanges open_imports(test::World world, std::size_t count) {
  constexpr std::size_t kDays = 3'650;
  test::accept(world, test::office_key("BW"), test::production(world, test::kNumber, "IN"), test::ship(test::kNumber));
  test::accept(world, test::office_key("IN"), test::with(test::confirm(test::kNumber, "IN"), {{"cause", "inspected"}}));
  const v1::CertificateRecord original = world.state().certificate(test::kNumber);
  const ledger::OriginSet old_origins[] = {{{"CI"}}, {{"AO"}}, {{"BW", "CA"}}};
  StateChanges imports;
  for (std::size_t at = 0; at < count; ++at) {
    v1::CertificateRecord import = original;
    import.set_number(test::certificate_number("BW", at + 1));
    import.set_receipt_day(world.today() - static_cast<std::int32_t>((count - at) * kDays / count));
    import.set_importer_trader(at % 100 == 0 ? "IN-TRADER-02" : "IN-TRADER-01");
    import.set_presented_twice(at < kDuplicatedLots);
    const bool is_old = at >= kDuplicatedLots && at < count / 10 * 9;
    ledger::set_origins(import,
                        is_old ? old_origins[at % 3] : ledger::OriginSet{{at + kNewestLots < count ? "ZA" : "NA"}});
    if (import.origin() == "AO") import.mutable_contest()->set_at_ms(world.now().value);
    imports[ledger::key_of<v1::CertificateRecord>(import.number())] = import.SerializeAsString();
  }
  return imports;
}

struct AllocationCase {
  const char* label = "";
  const char* origins = "";
  std::int64_t lots = 0;  ///< The weight, in whole lots.
  bool is_covered = true;
};

constexpr AllocationCase kAllocationCases[] = {
    {"a usual re-export", "BW,CA", 3},
    {"the most sources", "BW,CA", 256},
    {"only the newest lots match", "NA", 3},
    {"nothing matches", "BW,LS,SL,TZ", 3, false},
    {"a shortfall in the newest lots", "NA", kNewestLots + 1, false},
    {"more than the whole stock", "BW,CA,NA,ZA", 10'000'000, false},
    {"after the embargoed and contested lots (three in five)", "AO,CI,NA", 3},
    {"after 2,000 lots that were presented twice", "ZA", 3},
};

}  // namespace

bool study_allocation(const AllocationStudy& study, ReportText& text) {
  const test::TemporaryFolder folder;
  const std::filesystem::path file = folder.path() / "tables";
  const test::World world = test::new_world();
  const auto state = std::make_shared<StateChanges>(open_imports(world, study.lots));
  auto writer = value_or_throw(tables::LedgerTables::open(file, Digest()));
  const std::vector<tables::TableBlock> blocks = {{Height{1}, world.now(), LogIndex{0}, {}, state}};
  require(writer.add_genesis(world.state().records(), world.now()) && writer.add(blocks) && writer.finish_writing(),
          "the tables could not be written");
  state->insert(world.state().records().begin(), world.state().records().end());
  const auto store = value_or_throw(storage::Store::open({folder.path() / "store", Digest(), *state}));
  tables::ConnectionPool pool;
  const auto lookup = [&](const std::string& target) -> std::optional<prepare::TableResponse> {
    const access::Reader reader{access::AccessScope::kEverything};
    const auto database = value_or_throw(pool.borrow(file, {}, reader));
    auto rows = value_or_throw(tables::open_rows_as(*database, reader, value_or_throw(tables::parse_query(target))));
    return prepare::TableResponse{tables::to_json(value_or_throw(rows.page()))};
  };
  text.line("\nOne participant has %zu open lots, and the exporting trader imported 99%% of them.", study.lots);
  text.line("Each case runs %zu times, without a socket, on cached files. The target for the median is %.0f ms.",
            kAllocationRepeats, kAllocationTargetMs);
  text.line("\n| case | sources | median ms | slowest ms |\n|---|---:|---:|---:|");
  bool is_fast = true;
  for (const AllocationCase& each : kAllocationCases) {
    std::vector<double> times;
    v1::Event event;
    for (std::size_t run = 0; run < kAllocationRepeats; ++run) {
      event = test::with(test::production(world, "IN-0000001", "EC", each.lots * test::kWeight),
                         {{"basis", "reexport"},
                          {"allocated", true},
                          {"origin", nullptr},
                          {"origins", each.origins},
                          {"exporter_trader", "IN-TRADER-01"}});
      const auto begin = std::chrono::steady_clock::now();
      const auto result = prepare::Allocator(lookup).allocate(*store->snapshot(), {"IN", world.now()}, event);
      times.push_back(std::chrono::duration<double, std::milli>(std::chrono::steady_clock::now() - begin).count());
      require(
          result && (each.is_covered ? event.certificate_issue().sources_size() == each.lots : result->shortfall > 0),
          std::string("the allocation is wrong in this case: ") + each.label);
    }
    std::ranges::sort(times);
    const double median = times[kAllocationRepeats / 2];
    is_fast = is_fast && median < kAllocationTargetMs;
    text.line("| %s | %d | %.1f | %.1f |", each.label, event.certificate_issue().sources_size(), median, times.back());
  }
  return is_fast;
}

}  // namespace kimberlite::bench

#include "tests/bench/mixed_trade.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <bit>
#include <initializer_list>
#include <map>
#include <random>
#include <utility>

#include "node/tables/schema_objects.h"
#include "node/tables/sqlite.h"
#include "tests/bench/require.h"
#include "tests/unit/tables/handmade_facts.h"
#include "tests/unit/tables/recompute_counters.h"

namespace kimberlite::bench {
namespace {

/// Participants are numbered: first the producers, then the hubs, and then the cutting centres.
constexpr std::int64_t kMixingProducers = 20;
constexpr std::int64_t kMixingHubs = 6;
constexpr std::int64_t kCuttingCentres = kMixedTradeParticipants - kMixingProducers - kMixingHubs;
/// A hub draws on this many of its newest imports, which is about two months of a ledger with a million certificates.
constexpr std::int64_t kOpenImportsMax = 2'000;
constexpr int kAllocatedOriginsMax = 3;

struct MixedParcel {
  std::int64_t exporter = 0;
  std::int64_t importer = 0;
  std::int64_t weight = 0;
  std::int64_t drawn = 0;
  std::uint32_t origins = 0;  ///< One bit for each producer.
  std::size_t depth = 0;
  bool is_allocated = false;
  std::map<std::int64_t, std::int64_t> sources = {};
};

/// Half of the certificates are re-exports, as in the sample year. They have up to 8 sources, or up to 100 in one case
/// of 100. One in 50 is allocated.
std::vector<MixedParcel> mixed_parcels(std::size_t count) {
  std::mt19937 random(count);
  const auto below = [&](std::int64_t limit) { return static_cast<std::int64_t>(random()) % limit; };
  const auto favouring_first = [&](std::int64_t limit) { return below(1 + below(limit)); };
  std::vector<MixedParcel> parcels;
  std::array<std::vector<std::int64_t>, kMixedTradeParticipants> imports;
  while (parcels.size() < count) {
    const bool is_mined = below(2) == 0;
    MixedParcel parcel{.exporter = is_mined ? favouring_first(kMixingProducers) : kMixingProducers + below(kMixingHubs),
                       .importer = kMixingProducers + (below(10) < 7 ? below(kMixingHubs)
                                                                     : kMixingHubs + favouring_first(kCuttingCentres)),
                       .is_allocated = !is_mined && below(50) == 0};
    if (parcel.importer == parcel.exporter) ++parcel.importer;
    if (is_mined) {
      parcel.weight = 10'000 + below(2'000'000);
      parcel.origins = 1U << parcel.exporter;
    }
    const std::vector<std::int64_t>& stock = imports[parcel.exporter];
    for (std::int64_t left = stock.empty() ? 0 : 1 + below(below(100) == 0 ? 100 : 8); left > 0; --left) {
      const std::int64_t index = stock.rbegin()[below(std::min<std::int64_t>(std::ssize(stock), kOpenImportsMax))];
      MixedParcel& source = parcels[index];
      const std::int64_t amount = (source.weight - source.drawn) / (1 + below(6));
      if (amount == 0 || (parcel.is_allocated && std::popcount(parcel.origins | source.origins) > kAllocatedOriginsMax))
        continue;
      source.drawn += amount;
      parcel.sources[index] += amount;
      parcel.weight += amount;
      parcel.origins |= source.origins;
      parcel.depth = std::max(parcel.depth, source.depth + 1);
    }
    if (parcel.weight == 0) continue;
    imports[parcel.importer].push_back(std::ssize(parcels));
    parcels.push_back(std::move(parcel));
  }
  return parcels;
}

constexpr const char* kMixingPlanSql = R"(
PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -262144; BEGIN;
CREATE TEMP TABLE codes (i INTEGER PRIMARY KEY, code TEXT);
CREATE TEMP TABLE planned (i INTEGER PRIMARY KEY, sender, receiver, weight, drawn, origins, depth, allocated, serial);
CREATE TEMP TABLE planned_draws (i INTEGER, entry, source INTEGER, amount);
)";

/// Nine in ten imports have their remainder written off. A ninth of the production has an export note, and the rest
/// names a zone.
constexpr const char* kMixingRecordsSql = R"(
CREATE TEMP VIEW plan AS
SELECT p.*, printf('%s-%07d', e.code, serial) AS number, e.code AS exporter, r.code AS importer,
       e.code || '-' || (p.i % 7) AS area, depth = 0 AND p.i % 9 = 0 AS has_note, 1000 + p.i * 7919 % 1999 AS dimes,
       strftime('%Y-%m-%dT%H:%M:%SZ', 1167609600 + p.i * 3652 * 86400 / (SELECT max(i) FROM planned), 'unixepoch') AS at
FROM planned p CROSS JOIN codes e ON e.i = sender CROSS JOIN codes r ON r.i = receiver;
INSERT INTO certificates (key, number, state, exporter, importer, issuing_body, receiving_body, exporter_trader,
  importer_trader, basis, origin, zone, unknown_origin, allocated, vouched_by, private_digest, issue_date, expiry_date,
  issued, shipped, arrived, received, parcels, weight_centicarats, value_cents, received_centicarats,
  received_value_cents, drawn_centicarats, written_off_centicarats)
SELECT number, number, 'confirmed', exporter, importer, exporter || '-AUTHORITY', importer || '-AUTHORITY',
  'T' || (i % 97), 'T' || (i % 89), iif(depth = 0, 'production', 'reexport'),
  (SELECT code FROM codes WHERE 1 << codes.i = origins), iif(depth = 0 AND NOT has_note, area, NULL), 0, allocated,
  'exporter', printf('%064d', i), date(at), date(at, '+60 days'), at, at, at, at, 1, weight, weight * dimes / 10,
  weight, weight * dimes / 10, drawn, iif(i % 10 = 0, 0, weight - drawn)
FROM plan;
INSERT INTO certificates_origins
SELECT number, unicode(code) * 100 + unicode(substr(code, 2)), code FROM plan CROSS JOIN codes WHERE origins >> codes.i & 1;
INSERT INTO certificates_sources
SELECT c.number, entry, s.number, amount FROM planned_draws d CROSS JOIN plan c ON c.i = d.i CROSS JOIN plan s ON s.i = source;
INSERT INTO licences (key, id, participant, kind, holder, area, cancelled)
SELECT DISTINCT area, area, exporter, 'mine', 'M', area, 0 FROM plan WHERE depth = 0;
INSERT INTO trade_notes (key, participant, kind, licence, holder, weight_centicarats, drawn_centicarats, cancelled)
SELECT 'P' || number, exporter, 'production', area, 'M', weight, weight, 0 FROM plan WHERE has_note;
INSERT INTO export_notes (key) SELECT number FROM plan WHERE has_note;
INSERT INTO export_notes_sources SELECT number, 0, 'P' || number, weight FROM plan WHERE has_note;
)";

void require_sql(const Result<void>& done) {
  if (!done) require(false, done.error().to_string());
}

void insert_numbers(tables::Statement& insert, std::initializer_list<std::int64_t> numbers) {
  int parameter = 0;
  for (const std::int64_t number : numbers) insert.bind(parameter++, number);
  require_sql(insert.run());
}

MixedTrade write_mixing_plan(tables::Database& database, std::size_t certificates) {
  auto add_parcel = value_or_throw(database.prepare("INSERT INTO planned VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)"));
  auto add_draw = value_or_throw(database.prepare("INSERT INTO planned_draws VALUES (?, ?, ?, ?)"));
  MixedTrade trade;
  std::int64_t index = 0;
  std::array<std::int64_t, kMixedTradeParticipants> serials{};
  for (const MixedParcel& parcel : mixed_parcels(certificates)) {
    std::int64_t entry = 0;
    for (const auto& [source, amount] : parcel.sources) insert_numbers(add_draw, {index, entry++, source, amount});
    insert_numbers(add_parcel,
                   {index++, parcel.exporter, parcel.importer, parcel.weight, parcel.drawn, parcel.origins,
                    static_cast<std::int64_t>(parcel.depth), parcel.is_allocated ? 1 : 0, ++serials[parcel.exporter]});
    trade.draws += parcel.sources.size();
    trade.depth = std::max(trade.depth, parcel.depth);
  }
  return trade;
}

}  // namespace

MixedTrade write_mixed_trade(const std::filesystem::path& file, const std::vector<std::string>& codes,
                             std::size_t certificates) {
  auto database = value_or_throw(tables::Database::open(file, tables::Database::Mode::kWrite));
  require_sql(database.run(kMixingPlanSql));
  for (const tables::SchemaObject& object : tables::expected_schema())
    if (object.kind == "trigger" || object.kind == "index")
      require_sql(database.run(absl::StrCat("DROP ", object.kind, " ", object.name)));
  for (std::size_t index = 0; index < codes.size(); ++index)
    require_sql(database.run(absl::StrCat("INSERT INTO codes VALUES (", index, ", '", codes[index], "')")));
  MixedTrade trade = write_mixing_plan(database, certificates);
  {
    const tables::HandmadeFacts facts(database);
    require_sql(database.run(kMixingRecordsSql));
  }
  tables::SchemaObjects without_triggers = tables::expected_schema();
  std::erase_if(without_triggers, [](const tables::SchemaObject& object) { return object.kind == "trigger"; });
  require_sql(tables::apply_schema(database, without_triggers));
  require_sql(tables::recompute_counters(database));
  require_sql(tables::apply_schema(database, tables::expected_schema()));
  require_sql(database.run("COMMIT; PRAGMA main.journal_mode = WAL"));
  auto total = value_or_throw(database.prepare("SELECT sum(weight) FROM plan WHERE at >= '2016'"));
  if (value_or_throw(total.step())) trade.last_year_centicarats = total.number(0);
  return trade;
}

}  // namespace kimberlite::bench

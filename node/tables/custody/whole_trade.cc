#include "node/tables/custody/whole_trade.h"

#include <absl/strings/str_cat.h>
#include <absl/strings/str_replace.h>

#include <algorithm>
#include <charconv>
#include <future>
#include <limits>
#include <list>
#include <unordered_set>
#include <utility>
#include <vector>

#include "node/custody/ancestry.h"
#include "node/custody/holdings.h"
#include "node/custody/shares.h"
#include "node/ledger/lookups/amounts.h"
#include "node/tables/custody/table_records.h"

namespace kimberlite::tables {
namespace {

// The next three statements select a record's key, its packed facts, its label, and its goods in the form of the table
// `packed_certificates`.
constexpr const char* kAllCertificatesSql = "SELECT number, facts, {label}, goods FROM packed_certificates";

// A draw names a lot only if no certificate has the same name.
constexpr const char* kAllLotsSql = R"(
SELECT source || iif(source IN (SELECT key FROM certificates), ' lot', ''), 'lot,,,,,,' || participant, {label},
  printf('%d %d %d 0',
         reexported_centicarats + written_off_centicarats + left_centicarats + coalesce(closed_centicarats, 0),
         reexported_centicarats, written_off_centicarats)
FROM opening_stock)";

constexpr const char* kAllNotesSql = R"(
SELECT n.key || ' note', n.kind || ',,,,,,' || n.participant, {label},
  printf('%d %d 0 0 %s', iif(n.cancelled, 0, n.weight_centicarats), n.drawn_centicarats,
         (SELECT group_concat(s.note || ' ' || s.weight_centicarats, ' ') FROM trade_notes_sources s WHERE s.key = n.key))
FROM trade_notes n LEFT JOIN licences l ON l.key = n.licence)";

constexpr std::string_view kAllExportNotesSql =
    "SELECT number, group_concat(note || ' ' || centicarats, ' ') FROM export_draws GROUP BY number";
constexpr std::string_view kAllReplacementsSql = "SELECT replaced_by, key FROM certificates WHERE state = 'replaced'";
constexpr std::string_view kAllStockSql =
    "SELECT source || iif(vouched_by = 'opening_stock' AND source IN (SELECT key FROM certificates), ' lot', ''), "
    "left_centicarats FROM stock";

/// The SQL for the labels. The parameters are kFollowedLabel, Followed::name and Followed::mined_in.
struct LabelSql {
  const char* certificate;
  const char* lot;
  const char* note;
};

LabelSql label_sql(Followed::Kind kind) {
  if (kind == Followed::Kind::kOrigins) return {"origins", "origins", "n.participant"};
  if (kind == Followed::Kind::kLicence) return {"NULL", "NULL", "iif(n.licence = ?2, ?1, NULL)"};
  // The area of a buyer's licence does not tell where the goods were mined.
  return {"iif(same_area(exporter, zone, ?2) AND ?3 IN ('', exporter), ?1, NULL)", "NULL",
          R"(CASE WHEN n.kind <> 'production' OR ?3 NOT IN ('', n.participant) THEN NULL
              WHEN coalesce(l.area, '') = '' THEN ?1 || '; unknown'
              WHEN same_area(n.participant, l.area, ?2) THEN ?1 END)"};
}

/// Removes the first field and its separator from `text`, and returns the field.
std::string_view take_packed_field(std::string_view& text, char separator) {
  const std::string_view field(text.begin(), std::ranges::find(text, separator));
  text.remove_prefix(std::min(text.size(), field.size() + 1));
  return field;
}

/// Old rules versions accepted notes of any weight, which must not overflow the arithmetic.
std::int64_t within_weight_limit(std::int64_t centicarats) {
  return std::clamp<std::int64_t>(centicarats, 0, ledger::kWeightMaxCenticarats);
}

std::int64_t take_packed_amount(std::string_view& text) {
  std::int64_t amount = 0;
  const char* end = std::from_chars(text.data(), text.data() + text.size(), amount).ptr;
  text.remove_prefix(std::min(text.size(), static_cast<std::size_t>(end - text.data()) + 1));
  return within_weight_limit(amount);
}

/// Doubling would copy these lists too often, and pages that are never written take no memory.
template <typename Element>
void reserve_generously(std::vector<Element>& list, std::size_t size) {
  constexpr std::size_t kGrowth = 8;
  if (size > list.capacity()) list.reserve(kGrowth * size);
}

enum class PackedSources { kGoods, kNotes };
constexpr std::string_view kNoteSuffix = " note";
/// Marks the mined part of mixed production, in `packed_certificates` and at the end of its key.
constexpr std::string_view kMinedMark = "+";
constexpr std::size_t kBatchedRecordsMax = 8192;

/// Records whose names have not been looked up yet.
struct TradeBatch {
  void add(std::string_view key, std::string_view facts, const custody::TradeGraph::Record& record,
           std::string_view draws) {
    texts.append(key).append(facts).append(draws);
    rows.push_back({record, key.size(), facts.size(), draws.size()});
  }

  struct Row {
    custody::TradeGraph::Record record;
    std::size_t key_bytes{};
    std::size_t facts_bytes{};
    std::size_t draws_bytes{};
  };
  std::string texts;
  std::vector<Row> rows;
};

class WholeTradeReader {
 public:
  WholeTradeReader(Database& database, Followed followed, const custody::TradeLimits& limits)
      : database_(database), followed_(std::move(followed)), limits_(limits) {
    trade_.graph.labels.number_of(custody::kUnknownShare);  // Records without a label have the number 0.
  }

  Result<void> read_goods() {
    TRY_ASSIGN(const auto columns, database_.describe("packed_certificates"));
    if (columns.empty())
      return fail(Reason::NOT_FOUND, "table", "an older release wrote these tables, so they cannot follow origins",
                  "Wait until the node has rebuilt them, or write the file again with `kimberlite audit --sqlite`.");
    TRY(read_records(kAllCertificatesSql, label_sql(followed_.kind).certificate, PackedSources::kGoods));
    return read_records(kAllLotsSql, label_sql(followed_.kind).lot, PackedSources::kGoods);
  }

  Result<void> read_notes() {
    TRY(read_records(kAllNotesSql, label_sql(followed_.kind).note, PackedSources::kNotes));
    if (followed_.kind == Followed::Kind::kOrigins) return {};
    TRY(for_each_row(kAllExportNotesSql, [&](const Statement& row) -> Result<void> {
      return set_note_draws(row.text_view(0), row.text_view(1));
    }));
    TableRecords records(database_);
    return for_each_row(kAllReplacementsSql, [&](const Statement& row) -> Result<void> {
      std::unordered_set<std::string> replaced;
      const custody::Goods replacement{.name = row.text(0), .replaces = row.text(1)};
      TRY_ASSIGN(const custody::NamedDraws draws, custody::read_export_draws(records, replacement, replaced));
      std::string packed;
      for (const auto& [note, centicarats] : draws) absl::StrAppend(&packed, note, " ", centicarats, " ");
      return set_note_draws(replacement.name, packed);
    });
  }

  /// Reads the stock of certificates and lots. That of a note is what nothing has drawn from it.
  Result<WholeStock> read_stock() {
    WholeStock stock;
    stock.left_centicarats.resize(trade_.facts.size());
    for (std::size_t index = 0; index < trade_.facts.size(); ++index) {
      const custody::TradeGraph::Record& record = trade_.graph.records[index];
      if (trade_.keys.name(index).ends_with(kNoteSuffix))
        stock.left_centicarats[index] = within_weight_limit(record.weight_centicarats - record.drawn_centicarats);
    }
    TRY(for_each_row(kAllStockSql, [&](const Statement& row) -> Result<void> {
      const std::uint32_t index = index_of(row.text_view(0));
      if (index >= stock.left_centicarats.size()) return custody::impossible_chain(row.text(0));
      stock.left_centicarats[index] = within_weight_limit(row.number(1));
      return {};
    }));
    TRY(for_each_row("SELECT code, acting FROM stock_holders", [&](const Statement& row) -> Result<void> {
      stock.holders.emplace(row.text(0), row.text(1));
      return {};
    }));
    return stock;
  }

  Result<WholeTrade> finish() {
    const auto missing = std::ranges::find(trade_.facts, kNotRead);
    if (missing == trade_.facts.end()) return std::move(trade_);
    return custody::impossible_chain(std::string(trade_.name_of(missing - trade_.facts.begin())));
  }

 private:
  /// The facts of a record that so far only a draw has named.
  static constexpr std::uint32_t kNotRead = std::numeric_limits<std::uint32_t>::max();

  template <typename Visit>
  Result<void> for_each_row(std::string_view sql, const Visit& visit) {
    TRY_ASSIGN(Statement rows, database_.prepare(sql));
    rows.bind(0, kFollowedLabel).bind(1, followed_.name).bind(2, followed_.mined_in);
    for (;;) {
      TRY_ASSIGN(const bool has_row, rows.step());
      if (!has_row) return {};
      TRY(visit(rows));
    }
  }

  /// Makes room for the records whose keys were added.
  void add_named_records() {
    reserve_generously(trade_.graph.records, trade_.keys.size());
    trade_.facts.resize(trade_.keys.size(), kNotRead);
    trade_.graph.records.resize(trade_.keys.size());
  }

  std::uint32_t index_of(std::string_view key) {
    const std::uint32_t index = trade_.keys.number_of(key);
    add_named_records();
    return index;
  }

  /// Does not touch the graph's labels, which another thread may be adding to.
  void store(TradeBatch batch, PackedSources sources) {
    std::vector<custody::TradeGraph::Draw>& draws = trade_.graph.draws;
    std::vector<std::string_view> keys;  // Of each record, and then of its sources.
    std::vector<std::string_view> facts;
    std::list<std::string> note_keys;
    auto take = [rest = std::string_view(batch.texts)](std::size_t bytes) mutable {
      return std::exchange(rest, rest.substr(bytes)).substr(0, bytes);
    };
    for (TradeBatch::Row& row : batch.rows) {
      keys.push_back(take(row.key_bytes));
      facts.push_back(take(row.facts_bytes));
      row.record.first_draw = static_cast<std::uint32_t>(draws.size());
      for (std::string_view packed = take(row.draws_bytes); !packed.empty(); ++row.record.draw_count) {
        keys.push_back(take_packed_field(packed, ' '));
        if (sources == PackedSources::kNotes) keys.back() = note_keys.emplace_back(keys.back()).append(kNoteSuffix);
        reserve_generously(draws, draws.size() + 1);
        draws.emplace_back().centicarats = take_packed_amount(packed);
      }
    }
    const std::vector<std::uint32_t> indexes = trade_.keys.numbers_of(keys);
    const std::vector<std::uint32_t> fact_numbers = trade_.packed_facts.numbers_of(facts);
    add_named_records();
    auto index = indexes.begin();
    for (std::size_t at = 0; at < batch.rows.size(); ++at) {
      const custody::TradeGraph::Record& record = batch.rows[at].record;
      trade_.facts[*index] = fact_numbers[at];
      trade_.graph.records[*index++] = record;
      for (std::uint32_t draw = 0; draw < record.draw_count; ++draw) draws[record.first_draw + draw].source = *index++;
    }
  }

  [[nodiscard]] Result<void> check_memory() const {
    if (trade_.graph.bytes() + trade_.keys.bytes() + trade_.packed_facts.bytes() <= limits_.graph_bytes) return {};
    return fail(Reason::OVERLOADED, "table",
                absl::StrCat("the ledger's records need more than the ", limits_.graph_bytes,
                             " bytes of memory that one query may use"),
                "Follow single certificates with `trace`.");
  }

  /// Gives the draws to the certificate's mined part, if it has one. Does nothing if that already has draws.
  Result<void> set_note_draws(std::string_view number, std::string_view packed) {
    std::uint32_t index = index_of(number);
    if (const auto draws = trade_.graph.draws_of(index);
        !draws.empty() && trade_.graph.records[draws.front().source].is_mined_part)
      index = draws.front().source;
    if (trade_.facts[index] == kNotRead || trade_.graph.records[index].draw_count != 0) return {};
    TradeBatch batch;
    batch.add(trade_.keys.name(index), trade_.packed_facts.name(trade_.facts[index]), trade_.graph.records[index],
              packed);
    store(std::move(batch), PackedSources::kNotes);
    return check_memory();
  }

  /// Takes the mined part from the packed `sources` of mixed production, and adds it as a record of its own, to which
  /// the certificate's zone passes. Returns the packed draw on it.
  std::string add_mined_part(std::string_view number, custody::TradeGraph::Record& certificate,
                             std::string_view& sources, TradeBatch& batch) {
    const std::string_view origin = take_packed_field(sources, ' ').substr(kMinedMark.size());
    const std::int64_t weight = take_packed_amount(sources);
    const std::uint32_t label = followed_.kind == Followed::Kind::kOrigins ? trade_.graph.labels.number_of(origin)
                                                                           : std::exchange(certificate.label, 0);
    const std::string key = std::string(number).append(kMinedMark);
    batch.add(key, "", {.weight_centicarats = weight, .label = label, .is_mined_part = true}, "");
    return absl::StrCat(key, " ", weight, " ");
  }

  // Looking up the names takes as long as reading the rows, so a second thread does it meanwhile.
  Result<void> read_records(const char* sql, const char* label_of_row, PackedSources sources) {
    TradeBatch batch;
    std::future<void> storing;  // Its destructor waits.
    const auto read = [&](const Statement& row) -> Result<void> {
      const std::string_view label = row.text_view(2);
      std::string_view goods = row.text_view(3);
      // The members of a braced list are evaluated in order.
      custody::TradeGraph::Record record{.weight_centicarats = take_packed_amount(goods),
                                         .drawn_centicarats = take_packed_amount(goods),
                                         .written_off_centicarats = take_packed_amount(goods),
                                         .label = label.empty() ? 0 : trade_.graph.labels.number_of(label),
                                         .is_allocation = take_packed_amount(goods) != 0};
      // An allocation has the origins that it declares, and all carats of a purchase have passed its buyer's licence.
      const bool ignores_sources = followed_.kind == Followed::Kind::kOrigins
                                       ? record.is_allocation
                                       : sources == PackedSources::kNotes && label == kFollowedLabel;
      std::string with_mined_part;
      if (goods.starts_with(kMinedMark)) with_mined_part = add_mined_part(row.text_view(0), record, goods, batch);
      if (ignores_sources) goods = "";
      batch.add(row.text_view(0), row.text_view(1), record,
                with_mined_part.empty() ? goods : with_mined_part.append(goods));
      if (batch.rows.size() < kBatchedRecordsMax) return {};
      if (storing.valid()) storing.get();
      TRY(check_memory());
      storing = std::async(std::launch::async, &WholeTradeReader::store, this, std::exchange(batch, {}), sources);
      return {};
    };
    TRY(for_each_row(absl::StrReplaceAll(sql, {{"{label}", label_of_row}}), read));
    if (storing.valid()) storing.get();
    store(std::move(batch), sources);
    return check_memory();
  }

  Database& database_;
  Followed followed_;
  custody::TradeLimits limits_;
  WholeTrade trade_;
};

/// Counts the carats from licences without an area in the zone that their certificate names. label_sql() has marked
/// their notes as possibly from the followed area, and this removes that mark.
Result<void> place_by_certificates_zone(WholeTrade& trade, const WholeStock& stock) {
  custody::TradeGraph& graph = trade.graph;
  const std::uint32_t followed = graph.labels.number_of(kFollowedLabel);
  std::vector<std::uint32_t> unplaced;
  std::vector<bool> names_zone(graph.records.size());
  for (std::uint32_t index = 0; index < graph.records.size(); ++index) {
    const custody::TradeGraph::Record& record = graph.records[index];
    if (record.label != 0 && record.label != followed) unplaced.push_back(index);
    names_zone[index] = record.label == followed && record.draw_count != 0 &&
                        trade.keys.name(graph.draws[record.first_draw].source).ends_with(kNoteSuffix);
  }
  if (unplaced.empty()) return {};
  TRY_ASSIGN(const auto holdings, custody::find_holdings(graph, kFollowedLabel, names_zone, stock.left_centicarats));
  for (const std::uint32_t note : unplaced) graph.records[note].label = 0;
  for (const custody::Holding& holding : holdings) {
    if (holding.possible.centicarats == 0) continue;
    // One draw on a note without a label stands for the other areas. The rest then has the certificate's own label.
    custody::TradeGraph::Record& record = graph.records[holding.record];
    const std::int64_t elsewhere =
        record.weight_centicarats - holding.certain.centicarats - holding.possible.centicarats;
    record.draw_count = elsewhere > 0 ? 1 : 0;
    if (elsewhere > 0) graph.draws[record.first_draw] = {unplaced.front(), elsewhere};
  }
  return {};
}

}  // namespace

RecordFacts::RecordFacts(std::string_view packed)
    : kind(take_packed_field(packed, ',')),
      quarter(take_packed_field(packed, ',')),
      exporter(take_packed_field(packed, ',')),
      importer(take_packed_field(packed, ',')),
      state(take_packed_field(packed, ',')),
      is_received(take_packed_field(packed, ',') == "1"),
      participant(packed) {}

std::string_view WholeTrade::name_of(std::size_t record) const {
  std::string_view key = keys.name(record);
  return take_packed_field(key, ' ');
}

Result<WholeTrade> read_international_trade(Database& database, const custody::TradeLimits& limits) {
  WholeTradeReader reader(database, {}, limits);
  TRY(reader.read_goods());
  return reader.finish();
}

Result<std::pair<WholeTrade, WholeStock>> read_trade_and_stock(Database& database, const Followed& followed) {
  WholeTradeReader reader(database, followed, {});
  TRY(reader.read_goods());
  TRY(reader.read_notes());
  TRY_ASSIGN(WholeStock stock, reader.read_stock());
  TRY_ASSIGN(WholeTrade trade, reader.finish());
  if (followed.kind == Followed::Kind::kArea) TRY(place_by_certificates_zone(trade, stock));
  return std::pair(std::move(trade), std::move(stock));
}

}  // namespace kimberlite::tables

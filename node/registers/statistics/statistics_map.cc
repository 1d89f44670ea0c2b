#include "node/registers/statistics/statistics_map.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "node/registers/mapping/column_cells.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/sheet/row_content.h"
#include "node/registers/sheet/text_risk.h"
#include "node/registers/statistics/report_period.h"
#include "node/registers/statistics/statistics_keys.h"
#include "proto/rules_features.h"

namespace kimberlite::registers {
namespace {

/// The number of rows that are examined to classify a table or a column.
constexpr std::size_t kRowsExamined = 200;
/// A table with this many years among its headings has a column for each year.
constexpr std::ptrdiff_t kYearColumnsMin = 3;

/// The words for each flow, in the order of kFlows.
constexpr std::array kFlowWords{Word::kProduction, Word::kExports, Word::kImports};

constexpr std::string_view kPeriodsOfReports =
    "The ledger records trade by quarter, and production by half-year or by whole years before a participant joined.";

/// Returns the figure that a heading without a flow names: "certs", "carats", "usd" or "". A weight must state its
/// unit, because customs statistics give weights in kilograms.
std::string figure_of_heading(const std::string& name) {
  if (std::string key = statistics_key_of(name); key == "certs" || key == "usd") return key;
  if (is_ledger_unit(name)) return contains_word(Word::kWeight, name) ? "carats" : "usd";
  const HeadingMeaning meaning = meaning_of_heading(name);
  if (!meaning.other_unit.empty() || meaning.keys.size() != 1) return {};
  const bool states_unit = without_ledger_units(name) != normalized_words(name);
  return meaning.keys[0] == "usd" || (meaning.keys[0] == "carats" && states_unit) ? meaning.keys[0] : std::string();
}

/// Returns the key that a heading stands for, "country" if it may be the reporter or the partner, "month", or "".
std::string key_of_heading(const std::string& name) {
  if (std::string key = statistics_key_of(name); !key.empty()) return key;
  if (const std::string key = column_key(name); key == "actor" || key == "cause") return key;
  const bool has_other_unit = !other_unit_in(name).empty();
  for (std::size_t at = 0; at < kFlowWords.size() && !has_other_unit; ++at) {
    const std::string figure =
        contains_word(kFlowWords.at(at), name) ? figure_of_heading(without_words(kFlowWords.at(at), name)) : "";
    if (!figure.empty() && (kFlows.at(at) != kProductionFlow || figure != "certs"))
      return figure_key(kFlows.at(at), figure);
  }
  return meaning_of_heading(name).is("hs") ? "hs" : figure_of_heading(name);
}

/// Returns the flow of a key such as "exports_usd", or "".
std::string_view flow_of_key(std::string_view key) {
  const auto flow = std::ranges::find_if(kFlows, [&](std::string_view one) { return key.starts_with(one); });
  return flow == kFlows.end() ? std::string_view() : *flow;
}

/// Returns true if a column with this key says which flow the figures belong to.
bool states_flow(std::string_view key) {
  return key == "flow" || !flow_of_key(key).empty();
}

bool is_period_key(std::string_view key) {
  return key == "year" || key == "half_year" || key == "quarter" || key == "month" || key == "period";
}

bool has_year_columns(const Table& table) {
  const auto has_year = [](const std::string& name) {
    return std::ranges::any_of(split_words(normalized_words(name)), is_year);
  };
  return std::ranges::count_if(table.names, has_year) >= kYearColumnsMin;
}

/// Returns true if most cells of the column name a flow.
bool names_flows(const Table& table, std::size_t column) {
  const std::size_t rows = std::min(table.rows.size(), kRowsExamined);
  std::size_t named = 0;
  for (std::size_t at = 0; at < rows; ++at) {
    const std::string cell = cell_text(table.rows[at], column);
    named += cell.size() > 1 && filled_cells(table.rows[at]) > 1 && !flow_named(cell).empty() ? 1 : 0;
  }
  return 2 * named > rows;
}

/// A table names the flow either in the rows or in the headings of its figures. If only some headings name one, the
/// other figures belong to the same flow. If that is unclear, they lose their key.
void settle_flows(std::vector<std::string>& keys) {
  std::set<std::string_view> flows;
  for (const std::string& key : keys)
    if (!flow_of_key(key).empty()) flows.insert(flow_of_key(key));
  const bool has_flow_column = std::ranges::count(keys, "flow") > 0;
  for (std::string& key : keys) {
    if (has_flow_column && !flow_of_key(key).empty()) key.clear();
    if (has_flow_column || flows.empty() || std::ranges::count(kFigures, key) == 0) continue;
    std::string own = figure_key(*flows.begin(), key);
    const bool is_free = std::ranges::count(keys, own) == 0 && std::ranges::count(statistics_keys(), own) > 0;
    key = flows.size() == 1 && is_free ? std::move(own) : std::string();
  }
}

/// Returns the key of each column. If several columns have the same meaning, the first one gets it.
std::vector<std::string> keys_of_columns(const Table& table, const RegisterMap& known) {
  std::vector<std::string> keys(table.labels.size());
  std::vector<bool> settled(table.labels.size());
  const auto assign = [&](const auto& key_of) {
    for (std::size_t at = 0; at < table.labels.size(); ++at) {
      std::string key = settled[at] ? std::string() : key_of(at);
      if (key.empty() || (is_value_key(key) && std::ranges::count(keys, key) > 0)) continue;
      keys[at] = std::move(key);
      settled[at] = true;
    }
  };
  const std::vector<std::string> valid = column_keys(kProductionEvent, kNewestRulesVersion);
  assign([&](std::size_t at) {
    return std::ranges::count(valid, known.key_of(table.labels[at])) > 0 ? known.key_of(table.labels[at]) : "";
  });
  for (std::size_t at = 0; at < table.labels.size(); ++at)
    settled[at] = settled[at] || known.is_dismissed(table.labels[at]);
  assign([&](std::size_t at) { return key_of_heading(table.names[at]); });
  assign([&](std::size_t at) { return std::string(names_flows(table, at) ? "flow" : ""); });
  settle_flows(keys);
  return keys;
}

/// Returns the events that the rows report, from the flow column, the headings of the figures and the default flow.
std::set<std::string_view> events_of(const Table& table, const std::vector<std::string>& keys,
                                     const RegisterMap& known) {
  std::set<std::string_view> events;
  const auto add = [&](std::string_view flow) {
    if (!flow.empty()) events.insert(event_of_flow(flow));
  };
  for (std::size_t at = 0; at < keys.size(); ++at) {
    add(flow_of_key(keys[at]));
    if (keys[at] == "partner" || keys[at] == "certs") add(kExportFlow);
    if (keys[at] != "flow") continue;
    std::set<std::string> texts;
    for (const Row& row : table.rows)
      if (texts.size() < kRowsExamined) texts.insert(cell_text(row, at));
    for (const std::string& text : texts) add(flow_named(text));
  }
  if (std::ranges::count(keys, "flow") == 0) add(flow_named(answer_in(known.defaults, "flow")));
  return events;
}

/// Returns true if a row names a part of a year.
bool has_parts_of_years(const Table& table, const std::vector<std::string>& keys) {
  for (std::size_t at = 0; at < keys.size(); ++at) {
    const auto is_part = [&](const Row& row) {
      const auto period = parse_written_period(cell_text(row, at));
      return !period || period->kind != WrittenPeriod::Kind::kYear;
    };
    if (is_period_key(keys[at]) && std::ranges::any_of(table.rows, is_part)) return true;
  }
  return false;
}

/// Asks for the value of a key that no column supplies, unless the user has given it.
void ask_for_default(const std::string& key, std::string_view why, std::string text, std::vector<std::string> choices,
                     SheetReading& reading) {
  if (!reading.map.defaults.contains(key))
    reading.ask_blocking("default", key, why, {{"field", key}}, std::move(text), std::move(choices));
}

/// Asks about each title, note or sheet name that mentions a flow or a country that no column accounts for. Such a text
/// may head a section of the table.
void ask_about_sections(const Table& table, const std::set<std::string>& signers, SheetReading& reading) {
  const RegisterMap& map = reading.map;
  std::set<std::string_view> flows{flow_named(answer_in(map.defaults, "flow"))};
  for (const auto& [label, key] : map.columns) flows.insert(flow_of_key(key));
  flows.erase("");
  std::vector<ListedText> texts = reading.texts;
  texts.push_back({0, excerpt_of(table.sheet)});
  std::set<std::string> countries;
  for (const auto& [line, text] : texts) {
    if (map.notes.contains(text)) continue;
    for (const std::string_view flow : flows_in(text)) {
      if (flows.empty() || map.has_key("flow") || flows.contains(flow)) continue;
      reading.ask_blocking("notes", text, "note_flow", {{"line", line}, {"field", *flows.begin()}},
                           "This text mentions " + std::string(flow) + ", but the rows are read as " +
                               std::string(*flows.begin()) +
                               ". Add a column \"Flow\" with Production, Export or Import, or answer \"ignore\".",
                           {std::string(kIgnore)});
    }
    for (const std::string& country : map.has_key("actor") ? std::set<std::string>() : countries_in(text)) {
      countries.insert(country);
      if (countries.size() == 1 && (signers.empty() || signers.contains(country))) continue;
      reading.ask_blocking(
          "notes", text, "note_country", {{"line", line}},
          "This text names a country, but all rows are read as your own report. Add a column \"Participant\" "
          "or \"Partner\", or answer \"ignore\".",
          {std::string(kIgnore)});
    }
  }
}

void ask_about_missing_columns(const std::set<std::string_view>& events, SheetReading& reading) {
  const RegisterMap& map = reading.map;
  const bool has_plain_figures = map.has_key("carats") || map.has_key("usd");
  if (has_plain_figures && !map.has_key("flow") && flow_named(answer_in(map.defaults, "flow")).empty()) {
    reading.map.defaults.erase("flow");
    ask_for_default("flow", "no_flow", "Are the figures in this table production, exports or imports?",
                    {kFlows.begin() + (events.contains(kTradeEvent) ? 1 : 0), kFlows.end()}, reading);
  }
  for (const std::string_view figure : kFigures) {
    if (figure == "certs" && map.event != kTradeEvent) continue;
    const auto lacks_figure = [&](std::string_view flow) {
      const bool has_flow = map.has_key(figure_key(flow, "carats")) || map.has_key(figure_key(flow, "usd"));
      return has_flow && event_of_flow(flow) == map.event && !map.has_key(figure_key(flow, figure));
    };
    const bool has_flows =
        std::ranges::any_of(map.columns, [](const auto& one) { return !flow_of_key(one.second).empty(); });
    if (!std::ranges::any_of(kFlows, lacks_figure) && (map.has_key(figure) || (has_flows && !has_plain_figures)))
      continue;
    const std::string what = figure == "certs" ? "the number of certificates"
                             : figure == "usd" ? "US dollars"
                                               : "carats";
    ask_for_default(std::string(figure), "no_figure",
                    "No column has " + what + ". Assign or add such a column, or answer \"0\" to report zero.", {"0"},
                    reading);
  }
  if (map.event == kTradeEvent && map.has_key("partner") && !map.has_key("hs")) {
    ask_for_default("hs", "missing_field",
                    "The ledger records trade with each partner by HS code, but no column has one. Which code do all "
                    "rows have? To report only the totals, ignore the column of partners.",
                    {"710231", "710221", "710210"}, reading);
  }
}

}  // namespace

bool is_statistics(const Table& table) {
  const auto examined = std::span(table.rows).first(std::min(table.rows.size(), kRowsExamined));
  if (std::ranges::any_of(table.names, is_number_heading) || std::ranges::any_of(examined, has_certificate))
    return false;
  const auto is_telling = [](const std::string& key) { return is_period_key(key) || states_flow(key); };
  return has_year_columns(table) || std::ranges::any_of(table.names, is_telling, key_of_heading);
}

void add_flow_column(Table& table, const RegisterMap& known) {
  if (std::ranges::any_of(keys_of_columns(table, known), states_flow)) return;
  // The flow from each line on. It is empty below a line that is unclear, so that its rows fail.
  std::map<std::uint64_t, std::string_view> sections{{0, ""}};
  std::set<std::string_view> flows;
  for (const std::vector<Row>* rows : {&table.titles, &table.rows}) {
    for (const Row& row : *rows) {
      const std::string text = has_several_texts(row) ? std::string() : text_of_row(row);
      const std::vector<std::string_view> named = flows_in(text);
      if (named.empty()) continue;
      const bool is_clear = named.size() == 1 && risk_of(without_words(Word::kReexport, text)) == Risk::kNone;
      sections[row.line] = is_clear ? named.front() : std::string_view();
      if (is_clear) flows.insert(named.front());
    }
  }
  if (flows.size() < 2) return;
  const std::size_t column = table.names.size();
  for (Row& row : table.rows)
    if (row.cells.size() >= column && has_several_texts(row) && figures_in(row) > 0 && !is_column_numbers(row))
      row.cells.emplace(row.cells.begin() + static_cast<std::ptrdiff_t>(column),
                        std::prev(sections.upper_bound(row.line))->second);
  table.names.emplace_back("Flow");
  table.label_columns();
}

bool has_fixed_headings(const Table& table) {
  const auto has = [&](std::string_view key) { return std::ranges::count(table.names, key, column_key) > 0; };
  return has("year") && has("iso2") && has("carats");
}

void add_fixed_answers(const Table& table, RegisterMap& answers) {
  const std::vector<std::string> keys = keys_of_columns(table, answers);
  const bool has_value = std::ranges::count(keys, "usd") > 0;
  bool may_have_value = has_value;
  for (std::size_t at = 0; at < table.labels.size(); ++at) {
    if (keys[at] == "usd") answers.empty.emplace(table.labels[at], "none");
    if ((!keys[at].empty() && keys[at] != "country") || answers.has_column(table.labels[at])) continue;
    const ParticipantNames none;
    const ColumnCells cells(table.rows, at, none);
    if (!has_value && !cells.example().empty() && cells.may_be(*statistics_field("usd"))) {
      may_have_value = true;
      continue;
    }
    answers.columns.emplace_back(table.labels[at], "");
    answers.ignored.emplace(table.labels[at], kAnyText);
  }
  if (!may_have_value) answers.defaults.emplace("usd", "0");
  if (std::ranges::count(keys, "flow") == 0) answers.defaults.emplace("flow", kProductionFlow);
}

Result<void> check_statistics_shape(const Table& table, const RegisterMap& known, const std::string& event) {
  const auto refuse = [](const std::string& cause, const std::string& fix) {
    return fail(Reason::BAD_REQUEST, "header", cause, std::string(kPeriodsOfReports) + " " + fix);
  };
  const std::vector<std::string> keys = keys_of_columns(table, known);
  if (has_year_columns(table))
    return refuse("these statistics have a column for each year, and yearly trade cannot be imported",
                  "Use a table with one row for each period, and a column \"Period\".");
  if (std::ranges::count(keys, "month") > 0)
    return refuse("these statistics are by month, which cannot be imported", "Add up the months of each period.");
  if (std::ranges::none_of(keys, is_period_key))
    return refuse("these statistics have no column for the period",
                  "Add a column \"Period\" with values such as 2026Q1 or 2026H1.");
  const auto events = events_of(table, keys, known);
  const bool only_trade = event.empty() ? events == std::set{kTradeEvent} : event == kTradeEvent;
  if (!only_trade || table.rows.empty() || has_parts_of_years(table, keys)) return {};
  const std::size_t flow = index_of(keys, "flow");
  const std::string column = flow == keys.size() ? "" : " (see the column \"" + table.names[flow] + "\")";
  return refuse("these statistics are yearly trade" + column + ", which cannot be imported",
                "Use a table with one row for each quarter, and a column \"Quarter\".");
}

void map_statistics(const Table& table, const RegisterMap& known, const ReadingOptions& options,
                    SheetReading& reading) {
  const std::string& event = options.event;
  std::vector<std::string> keys = keys_of_columns(table, known);
  const auto events = events_of(table, keys, known);
  std::string_view chosen = !event.empty() ? event : events.contains(kTradeEvent) ? kTradeEvent : kProductionEvent;
  const bool has_flow_columns = std::ranges::any_of(keys, [](const auto& key) { return !flow_of_key(key).empty(); });
  if (event.empty() && events.size() > 1 && has_flow_columns) {
    const bool is_yearly = !has_parts_of_years(table, keys);
    std::vector<std::string> choices{std::string(kProductionEvent)};
    if (!is_yearly) choices.emplace_back(kTradeEvent);
    reading.ask_blocking(
        kEventOption, "", is_yearly ? "yearly_trade" : "several_events", {},
        is_yearly ? "The table has production and yearly trade. Yearly trade cannot be imported, because the "
                    "ledger records trade by quarter. Do you want to import only the production?"
                  : "The table has both production and trade. Which do you want to import now?",
        std::move(choices));
    chosen = kProductionEvent;
  }
  for (std::size_t at = 0; at < table.labels.size(); ++at) {
    if (keys[at] != "country") continue;
    const bool has_actor = std::ranges::count(keys, "actor") > 0;
    const bool is_open = events == std::set{kTradeEvent} && !has_actor && std::ranges::count(keys, "partner") == 0;
    keys[at] = is_open ? kUndecidedKey : has_actor ? "" : "actor";
    if (is_open)
      reading.ask_blocking(
          "columns", table.labels[at], "reporter_or_partner", {},
          "Does this column name the trading partner (\"partner\") or the participant that reports (\"actor\")?",
          {"partner", "actor"});
  }
  RegisterMap& map = reading.map = map_with_columns(known, chosen, table, keys);
  const std::vector<std::string> valid = statistics_keys();
  std::erase_if(map.defaults, [&](const auto& one) { return std::ranges::count(valid, one.first) == 0; });
  ask_about_missing_columns(events, reading);
  ask_about_sections(table, options.signers, reading);
}

}  // namespace kimberlite::registers

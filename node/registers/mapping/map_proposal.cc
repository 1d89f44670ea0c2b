#include "node/registers/mapping/map_proposal.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_cells.h"
#include "node/registers/mapping/columns.h"
#include "node/registers/mapping/compound_headings.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/origin_cells.h"
#include "node/registers/statistics/statistics_keys.h"
#include "node/registers/stock/allocated_rows.h"
#include "proto/base/digits.h"
#include "proto/base/formats.h"
#include "proto/messages/schema.h"
#include "proto/rules_features.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

using google::protobuf::FieldDescriptor;

/// The events other than kIssueEvent that a register can hold, the most likely first.
constexpr std::array<std::string_view, 3> kOtherEvents{kPaperReceiptEvent, kReceiptEvent, kShipEvent};

/// Returns the fields of the event that a column can map to.
std::vector<const FieldDescriptor*> fields_of_event(const EventKind& event, std::uint32_t rules_version) {
  std::vector<const FieldDescriptor*> fields;
  for (const std::string& key : column_keys(event.name, rules_version))
    if (is_value_key(key) && !is_part_key(key) && !is_company_key(key)) fields.push_back(column_field(event, key));
  return fields;
}

/// Returns true if the answer to one of the questions may assign a column to this key.
bool is_offered(const std::vector<Question>& questions, std::string_view key) {
  return std::ranges::any_of(questions,
                             [&](const Question& question) { return std::ranges::count(question.choices, key) > 0; });
}

struct MapProposal {
  RegisterMap map;
  std::vector<Question> questions;
  std::set<std::string> notices;
};

/// How strongly a heading indicates a field, from weakest to strongest:
/// - kNone: the heading does not match.
/// - kNameOnly: the heading matches, but the cells do not.
/// - kSynonym: the heading is a known synonym, and the cells match.
/// - kStated: the heading is the field's own name or includes its unit, and the cells match.
enum class NameMatch { kNone, kNameOnly, kSynonym, kStated };

struct ProposedColumn {
  std::string label;
  HeadingMeaning meaning;
  std::string own_key;  ///< the heading, normalized by column_key
  ColumnCells cells;
  std::string key;       ///< JSON key of the assigned field
  bool settled = false;  ///< the column is assigned, ignored, or has an open question
};

class Proposer {
 public:
  Proposer(const Table& table, const RegisterMap& known, const ReadingOptions& options, const EventKind& event)
      : table_(table),
        event_(event),
        rules_version_(options.rules_version),
        known_(known),
        extra_keys_(extra_keys(event)),
        unassigned_(fields_of_event(event, options.rules_version)) {
    // Without a date of issue beside it, "Date of export" may be that date.
    const bool dates_own_event =
        event.name != kIssueEvent || known_.has_key(kIssueDateKey) ||
        std::ranges::any_of(table.names, [](const std::string& name) {
          return column_key(name) == kIssueDateKey || meaning_of_heading(name).may_be(kIssueDateKey);
        });
    for (std::size_t at = 0; at < table.labels.size(); ++at) {
      columns_.push_back({table.labels[at], meaning_of_heading(table.names[at]), column_key(table.names[at]),
                          ColumnCells(table.rows, at, options.participants), "", false});
      if (std::string key = local_date_key_of(table.names[at]); dates_own_event && field_named(key) != nullptr)
        columns_.back().meaning = {{std::move(key)}, false, {}};
      // A bare "Allocated" more likely refers to an officer or a blank form.
      if (columns_.back().own_key == kAllocatedKey) columns_.back().own_key.clear();
      // A declared weight is no measurement.
      if (event.name.starts_with("receipt.") && field_named("declared_carats") != nullptr &&
          normalized_words(table.labels[at]).contains("declar"))
        std::ranges::replace(columns_.back().meaning.keys, std::string("carats"), std::string("declared_carats"));
      // A heading such as "Country" means the other side.
      if (auto& keys = columns_.back().meaning.keys; keys.size() > 1 && is_printed_key(event.name, "importer"))
        std::erase(keys, event.option->signed_by() == v1::EventOption::IMPORTING_BODY ? "importer" : "exporter");
      // In a register of imports, "Date" is as likely the date of receipt as the date of issue.
      if (is_printed_key(event.name, kIssueDateKey) && is_bare_date_heading(table.names[at]))
        columns_.back().meaning = {};
    }
  }

  MapProposal run() {
    if (event_.name.starts_with("receipt.")) ask_about_weights();
    assign_known();
    assign_company_names();
    // Assign columns with one possible field before those with several. Columns whose cells contradict their heading
    // come last.
    for (const NameMatch least : {NameMatch::kSynonym, NameMatch::kNameOnly})
      for (const bool certain : {true, false}) assign_by_names(least, certain);
    assign_compound_headings();
    assign_by_cells();
    ask_about_units();
    ask_about_rest();
    drop_seals_without_shipment();
    return result();
  }

 private:
  [[nodiscard]] std::string key_of(const FieldDescriptor& field) const { return key_of_field(event_, field); }

  /// Returns true for a printed figure in a register of imports. Only its own name or an answer assigns it.
  [[nodiscard]] bool is_declared(const FieldDescriptor& field) const {
    return key_of(field).starts_with(kDeclaredPrefix) && is_printed_key(event_.name, key_of(field));
  }

  /// Returns the answers for one of several columns that could hold the field `key`.
  [[nodiscard]] std::vector<std::string> choices_for(const std::string& key) const {
    const std::string declared = std::string(kDeclaredPrefix) + key;
    if (is_printed_key(event_.name, declared)) return {key, declared, ""};
    if (is_trader_key(key)) return {key, key.substr(0, key.find('_')) + "_name", ""};
    return {key, ""};
  }

  void settle(ProposedColumn& column, std::string key) {
    column.settled = true;
    column.key = std::move(key);
    std::erase_if(unassigned_, [&](const FieldDescriptor* field) { return key_of(*field) == column.key; });
  }

  /// Asks which column has the weight that arrived, if a list of receipts has several weights. The declared weight
  /// would hide a shortage, so neither the headings nor equal cells decide this.
  void ask_about_weights() {
    const FieldDescriptor* field = field_named("carats");
    if (field == nullptr) return;
    std::vector<ProposedColumn*> weights;
    for (ProposedColumn& column : columns_) {
      const std::string key = known_.key_of(column.label);
      const bool is_open = key.empty() ? !known_.is_dismissed(column.label) : key == kUndecidedKey;
      const bool is_weight = contains_word(Word::kWeight, column.label) && other_unit_in(column.label).empty() &&
                             column.cells.may_be(*field) && !is_ledger_heading(column.label) &&
                             compound_key_of(column.label).empty() &&
                             (column.own_key != "measured_carats" || field_named(column.own_key) == nullptr);
      if (key == "carats" || (is_open && is_weight)) weights.push_back(&column);
    }
    if (weights.size() < 2) return;
    // If the user has just chosen one of the columns, ask only about those that are still open.
    const bool is_chosen =
        std::ranges::all_of(weights, [&](const ProposedColumn* one) { return !known_.key_of(one->label).empty(); });
    const std::string text =
        "Several columns hold weights. Is this the weight that was found on arrival? Answer \"carats\" for that "
        "column only, \"declared_carats\" for the weight on the printed certificate, and \"\" for the others.";
    for (ProposedColumn* column : weights) {
      if (is_chosen && known_.key_of(column->label) == "carats") continue;
      ask(*column, {"columns", column->label, "received_weight", {}, text, choices_for("carats"), true});
    }
    if (!is_chosen || !known_.has_key("carats")) std::erase(unassigned_, field);
  }

  /// Assigns columns as the user chose earlier. Columns that were left undecided are examined again, because other
  /// answers may have resolved them.
  void assign_known() {
    for (ProposedColumn& column : columns_) {
      if (column.own_key == kProblemKey || (is_ledger_heading(column.label) && known_.key_of(column.label).empty()))
        column.settled = true;
      const std::string key = known_.key_of(column.label);
      if (column.settled || !known_.has_column(column.label) || key == kUndecidedKey) continue;
      if (!is_value_key(key) || field_named(key) != nullptr || key == "actor" || key == "t" || needs_newer_rules(key) ||
          takes_further_column(key))
        settle(column, key);
    }
  }

  /// Returns true if the event has the field only under a newer rules version. The user's choice of such a field
  /// stands, because the network's version is unknown while its nodes are offline.
  [[nodiscard]] bool needs_newer_rules(std::string_view key) const {
    const FieldDescriptor* field = column_field(event_, is_shipment_key(event_.name, key) ? kShipDateKey : key);
    return field != nullptr && !can_be_column(*field, rules_version_);
  }

  /// Returns a notice for each date of shipment or receipt that the user dismissed, perhaps before the network's rules
  /// could record it.
  [[nodiscard]] std::set<std::string> notices_of_dismissed_dates() const {
    std::set<std::string> notices;
    for (const ProposedColumn& column : columns_) {
      const std::string key = local_date_key_of(column.label);
      const bool is_ignored = known_.is_dismissed(column.label) || answer_in(known_.ignored, column.label) == kAnyText;
      if (!is_ignored || field_named(key) == nullptr) continue;
      notices.insert(absl::StrCat(
          "The column \"", excerpt_of(column.label), "\" is ignored, so ",
          event_.name == kIssueEvent ? "this import records no shipments" : "statistics use the day of the import",
          ". To use its dates, assign it to the field \"", key, "\"."));
    }
    return notices;
  }

  [[nodiscard]] const FieldDescriptor* field_named(std::string_view key) const {
    const auto found =
        std::ranges::find_if(unassigned_, [&](const FieldDescriptor* field) { return key_of(*field) == key; });
    return found == unassigned_.end() ? nullptr : *found;
  }

  [[nodiscard]] NameMatch fit(const ProposedColumn& column, const FieldDescriptor& field) const {
    const std::string key = key_of(field);
    const bool is_named = column.meaning.may_be(key);
    if ((!is_named && column.own_key != key) || !column.meaning.other_unit.empty()) return NameMatch::kNone;
    // "Importer" usually heads companies, so it is the certificate's country only if its cells show that.
    const bool may_head_companies =
        !is_named && (key == "importer" || key == "exporter") && is_printed_key(event_.name, key);
    if (may_head_companies && (column.cells.example().empty() || !column.cells.may_be(field))) return NameMatch::kNone;
    if (!column.cells.may_be(field)) return NameMatch::kNameOnly;
    return column.own_key == key || column.meaning.states_unit ? NameMatch::kStated : NameMatch::kSynonym;
  }

  /// Returns the unassigned fields that match the column's heading at least as well as `least`.
  [[nodiscard]] std::vector<const FieldDescriptor*> possible(const ProposedColumn& column, NameMatch least) const {
    std::vector<const FieldDescriptor*> fields;
    // Keep the order of headings.json, which lists the most likely field first.
    for (const std::string& key : column.meaning.keys)
      if (const auto* field = field_named(key); field != nullptr && fit(column, *field) >= least)
        fields.push_back(field);
    if (const auto* own = field_named(column.own_key);
        own != nullptr && fit(column, *own) >= least && !std::ranges::contains(fields, own))
      fields.insert(is_declared(*own) ? fields.end() : fields.begin(), own);
    return fields;
  }

  void assign_by_names(NameMatch least, bool certain) {
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      if (columns_[at].settled) continue;
      const auto fields = possible(columns_[at], least);
      if (fields.empty() || (fields.size() == 1) != certain) continue;
      const FieldDescriptor& field = *fields.front();
      std::vector<ProposedColumn*> candidates;
      NameMatch best = NameMatch::kNone;
      for (ProposedColumn& column : columns_) {
        const auto theirs = column.settled ? std::vector<const FieldDescriptor*>() : possible(column, least);
        if (theirs.empty() || (theirs.size() == 1) != certain || theirs.front() != &field) continue;
        const NameMatch how = fit(column, field);
        if (how > best) candidates.clear();
        if (how >= best) candidates.push_back(&column);
        best = std::max(best, how);
      }
      choose(candidates, field);
      // If another column got the field, retry this column with its remaining fields.
      if (!columns_[at].settled) --at;
    }
  }

  /// Assigns the field to the first candidate column if all candidate columns have identical cells. Otherwise adds a
  /// question, so that the user chooses.
  void choose(const std::vector<ProposedColumn*>& candidates, const FieldDescriptor& field) {
    const std::string key = key_of(field);
    const auto is_copy = [&](const ProposedColumn* one) { return one->cells.equal(candidates[0]->cells); };
    const bool same = std::all_of(candidates.begin() + 1, candidates.end(), is_copy);
    for (ProposedColumn* column : candidates)
      if (same)
        settle(*column, column == candidates[0] ? key : "");
      else
        ask(*column, two_columns_question(column->label, key, choices_for(key)));
    std::erase(unassigned_, &field);
  }

  /// Returns true if a column can still get this key, although no unassigned field has it.
  [[nodiscard]] bool takes_further_column(const std::string& key) const {
    if (key == kOriginKey) return has_field(key);
    return std::ranges::count(extra_keys_, key) > 0 &&
           (is_repeatable_key(key) || std::ranges::count(columns_, key, &ProposedColumn::key) == 0);
  }

  /// Assigns a column of companies as names, if another column has their pseudonyms or the event has no such trader.
  void assign_company_names() {
    for (const auto& keys : {std::pair{"exporter_trader", "exporter_name"}, {"importer_trader", "importer_name"}}) {
      const auto names_trader = [&](const ProposedColumn& column) {
        const FieldDescriptor* country = field_named(column.own_key);
        if (country != nullptr && column.own_key != keys.first && !column.cells.example().empty() &&
            column.cells.may_be(*country))
          return false;
        return !column.settled && (column.own_key == keys.first || column.meaning.may_be(keys.first));
      };
      const auto pseudonyms = std::ranges::find_if(columns_, [&](const ProposedColumn& column) {
        return names_trader(column) && column.own_key != keys.second &&
               (!column.cells.prefixes().empty() || column.cells.example().empty() ||
                is_holder_code(column.cells.example()));
      });
      if (pseudonyms == columns_.end() && field_named(keys.first) != nullptr) continue;
      for (auto column = columns_.begin(); column != columns_.end(); ++column)
        if (column != pseudonyms && names_trader(*column) && column->cells.prefixes().empty() &&
            column->own_key != keys.first && takes_further_column(keys.second))
          settle(*column, keys.second);
    }
  }

  void assign_compound_headings() {
    for (std::size_t at = 0; at < columns_.size(); ++at) {
      ProposedColumn& column = columns_[at];
      if (column.settled) continue;
      std::string key = compound_key_of(table_.names[at]);
      if (!takes_further_column(key)) continue;
      // The totals follow from these parts, so no other amount needs to be taken for them.
      if (is_part_key(key)) std::erase(unassigned_, field_named("carats"));
      if (is_goods_key(key)) std::erase(unassigned_, field_named("usd"));
      settle(column, std::move(key));
    }
  }

  /// Assigns fields that the format of a column's cells identifies clearly, regardless of its heading.
  void assign_by_cells() {
    for (const FieldDescriptor* field : std::vector(unassigned_)) {
      if (is_declared(*field) ||
          (key_of(*field) == "hs" && std::ranges::any_of(columns_, is_goods_key, &ProposedColumn::key)))
        continue;
      std::vector<ProposedColumn*> matching;
      for (ProposedColumn& column : columns_)
        if (!column.settled && column.meaning.other_unit.empty() && column.cells.clearly_match(*field))
          matching.push_back(&column);
      if (!matching.empty()) choose(matching, *field);
    }
    assign_traders();
  }

  /// Assigns columns of trader codes, such as "BW-TRADER-01". Exporters' codes have the same country prefix as the
  /// certificate numbers, and importers' codes have other prefixes.
  void assign_traders() {
    const auto number = std::ranges::find(columns_, kNumberKey, &ProposedColumn::key);
    if (number == columns_.end()) return;
    const std::string own = number->cells.certificate().substr(0, 2);
    for (ProposedColumn& column : columns_) {
      const auto prefixes = column.settled ? std::set<std::string>() : column.cells.prefixes();
      if (prefixes.empty()) continue;
      const bool is_own = prefixes == std::set{own};
      const std::string key = is_own ? "exporter_trader" : "importer_trader";
      // A register of imports has the certificates of many exporters, so the first number says nothing about traders.
      if ((is_own || !prefixes.contains(own)) && field_named(key) != nullptr && !is_printed_key(event_.name, key))
        settle(column, key);
    }
  }

  void ask(ProposedColumn& column, Question question) {
    column.settled = true;
    column.key = kUndecidedKey;
    questions_.push_back(std::move(question));
  }

  void ask_about_units() {
    for (ProposedColumn& column : columns_)
      for (const std::string& key : column.meaning.keys)
        if (!column.settled && !column.meaning.other_unit.empty() && field_named(key) != nullptr)
          ask(column, other_unit_question(column.label, column.meaning.other_unit, key));
  }

  /// Adds a question for each unassigned column with dates, amounts or countries that fit an unassigned field.
  void ask_about_rest() {
    const auto wanted = [&](const ProposedColumn& column, auto is_kind) {
      std::vector<std::string> keys;
      for (const FieldDescriptor* field : unassigned_)
        if (is_kind(*field) && !is_printed_key(event_.name, key_of(*field)) && column.cells.may_be(*field))
          keys.push_back(key_of(*field));
      return keys;
    };
    // A list of shipments or receipts has other dates too. review_unread_columns() asks about those.
    const auto is_day = [](const FieldDescriptor& field) {
      return shape_of(field) == Shape::kDate && can_be_column(field, kFirstRulesVersion);
    };
    const auto is_amount = [](const FieldDescriptor& field) { return shape_of(field) == Shape::kHundredths; };
    const auto is_country = [](const FieldDescriptor& field) {
      return field_option(field).form() == v1::FieldOption::CODE;
    };
    for (ProposedColumn& column : columns_) {
      if (column.settled || column.cells.example().empty()) continue;
      // "Date cancelled" is no date of issue, and "No" and "US$" are no countries.
      const std::string example = column.cells.example();
      if (mentions_cancellation(column.label) || is_word(Word::kUnit, column.label) || is_ledger_unit(example) ||
          (!only_digits(example) && (is_word(Word::kNo, example) || is_word(Word::kYes, example))))
        continue;
      // Reference numbers also pass as amounts, and as a spreadsheet's count of days.
      if (only_digits(example) && contains_word(Word::kRowNumber, column.label)) continue;
      const auto ask_which = [&](std::string_view why, const std::string& what, std::vector<std::string> choices) {
        if (choices.empty() || column.settled) return;
        choices.emplace_back("");
        const std::string text =
            "This column contains " + what + ", but its heading names no field. Which field is it, if any?";
        ask(column, {"columns", column.label, why, {}, text, std::move(choices), true});
      };
      std::vector<std::string> dates = wanted(column, is_day);
      if (std::string own = local_date_key_of(column.label); field_named(own) != nullptr)
        dates.push_back(std::move(own));
      ask_which("unread_days", "dates", std::move(dates));
      ask_which("unread_amounts", "amounts", wanted(column, is_amount));
      ask_which("unread_countries", "countries", wanted(column, is_country));
    }
  }

  /// A certificate has no seals until it is shipped, so without a date of shipment nothing would be read from them.
  void drop_seals_without_shipment() {
    if (event_.name != kIssueEvent || known_.defaults.contains(kShipDateKey) || is_offered(questions_, kShipDateKey) ||
        std::ranges::count(columns_, kShipDateKey, &ProposedColumn::key) > 0)
      return;
    for (ProposedColumn& column : columns_)
      if (column.key == kSealsKey) column.key.clear();
  }

  MapProposal result() {
    std::vector<std::string> keys;
    for (const ProposedColumn& column : columns_) keys.push_back(column.key);
    RegisterMap map = map_with_columns(known_, event_.name, table_, keys);
    std::erase_if(map.defaults, [&](const auto& one) { return !has_field(one.first); });
    return {std::move(map), std::move(questions_), notices_of_dismissed_dates()};
  }

  [[nodiscard]] bool has_field(std::string_view key) const {
    return key == "actor" || key == "t" || is_company_key(key) || column_field(event_, key) != nullptr;
  }

  const Table& table_;
  const EventKind& event_;
  std::uint32_t rules_version_;
  const RegisterMap& known_;
  std::vector<std::string> extra_keys_;
  std::vector<const FieldDescriptor*> unassigned_;
  std::vector<ProposedColumn> columns_;
  std::vector<Question> questions_;
};

/// Returns the number of columns that supply the map's own event. Printed keys fit any list of certificates.
std::size_t columns_read(const RegisterMap& map) {
  return static_cast<std::size_t>(std::ranges::count_if(map.columns, [&](const auto& column) {
    return is_value_key(column.second) && !is_company_key(column.second) && !is_printed_key(map.event, column.second) &&
           !is_shipment_key(map.event, column.second);
  }));
}

/// Returns false if there is no column of certificate numbers, or if it is empty although the table has rows.
bool has_numbers(const Table& table, const RegisterMap& map) {
  const std::size_t column = map.find(table.labels, kNumberKey);
  return column < table.names.size() && (table.rows.empty() || !ColumnCells(table.rows, column, {}).example().empty());
}

/// Returns the code of the country that issued the table's first certificate, or "".
std::string first_exporter(const Table& table, const RegisterMap& map, const ParticipantNames& participants) {
  const std::string example = ColumnCells(table.rows, map.find(table.labels, kNumberKey), participants).certificate();
  return country_of(example.substr(0, 2), participants).value_or(Country()).code;
}

/// Returns false if a row without sources names only other origins than `exporter`, or if all origins are mixed or
/// unknown.
bool lists_own_production(const Table& table, const RegisterMap& map, const std::string& exporter,
                          const ParticipantNames& participants) {
  const std::size_t number = map.find(table.labels, kNumberKey);
  const std::size_t origin = map.find(table.labels, kOriginKey);
  const std::size_t sources = map.find(table.labels, kSourcesKey);
  std::set<std::string> texts;
  for (const Row& row : table.rows)
    if (is_filled(row, number) && cell_text(row, sources).size() <= 1) texts.insert(cell_text(row, origin));
  bool has_own = false;
  bool has_mixed = false;
  for (const std::string& text : texts) {
    const OriginCell cell = parse_origin_cell(text, participants, map.values);
    if (!cell.codes.empty() && !cell.codes.contains(exporter)) return false;
    has_own = has_own || !cell.codes.empty();
    has_mixed = has_mixed || cell.is_mixed || cell.has_unknown;
  }
  return has_own || !has_mixed;
}

/// Makes production the default basis, or asks for the basis if nothing states it and the origins contradict that.
void settle_basis(const Table& table, const std::string& exporter, const ParticipantNames& participants,
                  SheetReading& reading) {
  RegisterMap& map = reading.map;
  if (column_field(*event_kind_named(map.event), "basis") == nullptr) return;
  if (map.supplies("basis") || exporter.empty() || lists_own_production(table, map, exporter, participants)) {
    map.defaults.emplace("basis", "production");
    return;
  }
  reading.ask_blocking(
      "default", "basis", "missing_field", {{"field", "basis"}},
      "Some origins are not the exporter's own. Are the rows that name no sources re-exports, or its own "
      "production? If they differ, add a column \"Basis\".",
      {"reexport", "production"});
}

/// Asks for the value of each required field that has no default, and that no column supplies or may yet supply.
void ask_about_missing_fields(SheetReading& reading) {
  const EventKind& event = *event_kind_named(reading.map.event);
  for (const std::string& key : reading.map.missing()) {
    const FieldDescriptor& field = *field_named(*event.type, key);
    if (key == "seals_intact" && can_be_column(*field_named(*event.type, "seals_unreported"), reading.rules_version))
      continue;
    if (is_offered(reading.questions, key) || field_option(field).optional() || !describe_default(field).empty())
      continue;
    reading.ask_nonblocking(
        "default", key, "missing_field", {{"field", key}},
        "No column has " + field_option(field).help() + ". Add such a column, or give the value for all rows.", {});
  }
}

}  // namespace

Result<void> propose_register_map(const Table& table, const RegisterMap& known, const ReadingOptions& options,
                                  SheetReading& reading) {
  const std::string& chosen = options.event.empty() && !is_statistics_event(known.event) ? known.event : options.event;
  const auto proposal_for = [&](std::string_view event) {
    return Proposer(table, known, options, *event_kind_named(event)).run();
  };
  MapProposal best = proposal_for(chosen.empty() ? kIssueEvent : std::string_view(chosen));
  const std::string exporter = first_exporter(table, best.map, options.participants);
  if (chosen.empty() && !options.party.empty() && !exporter.empty() && exporter != options.party) {
    best = proposal_for(kReceiptEvent);
  } else if (chosen.empty()) {
    // Only the exporter records a receipt from paper.
    const bool may_record_receipts = !exporter.empty() && exporter == options.party &&
                                     has_feature(reading.rules_version, RulesFeature::kUnconnectedParticipants);
    for (const std::string_view event : kOtherEvents) {
      if (event == kPaperReceiptEvent && !may_record_receipts) continue;
      MapProposal next = proposal_for(event);
      if (event == kPaperReceiptEvent && !next.map.has_key(kReceiptDateKey)) continue;
      // A list with the date of a later step describes existing certificates, if it lacks what issuing them needs.
      const bool is_later_step = best.map.event == kIssueEvent && !best.map.supplies("hs") &&
                                 !best.map.supplies("parcels") &&
                                 (event == kPaperReceiptEvent || next.map.has_key(kShipDateKey));
      if (is_later_step || columns_read(next.map) > columns_read(best.map)) best = std::move(next);
    }
  }
  if (!has_numbers(table, best.map) && !is_offered(best.questions, kNumberKey)) {
    return fail(Reason::BAD_REQUEST, "header",
                "the sheet has neither an \"event\" column nor a column of certificate numbers, such as BW-0002601, "
                "and it has no column of periods, as statistics do",
                "Run `kimberlite help import` to see the columns, or `kimberlite import --template FILE` to create an "
                "empty register.");
  }
  reading.map = std::move(best.map);
  reading.notices.merge(best.notices);
  for (Question& question : best.questions) reading.ask(std::move(question));
  settle_basis(table, exporter, options.participants, reading);
  ask_about_missing_fields(reading);
  return {};
}

std::string opposite_event(const Table& table, const RegisterMap& known, const ReadingOptions& options) {
  if (options.party.empty() || (known.event != kIssueEvent && known.event != kReceiptEvent)) return {};
  const std::string exporter = first_exporter(table, known, options.participants);
  const std::string_view event = exporter == options.party ? kIssueEvent : kReceiptEvent;
  return event == known.event || !options.participants.contains(exporter) ? std::string() : std::string(event);
}

Question other_unit_question(const std::string& label, const std::string& unit, const std::string& key) {
  const std::string text =
      "The heading suggests that this column is in " + unit + ", but the field \"" + key +
      "\" uses a different unit. Ignore the column and add one in the right unit, or assign the field if the "
      "unit is already right.";
  return {"columns", label, "other_unit", {{"unit", unit}, {"field", key}}, text, {"", key}, true};
}

Question two_columns_question(const std::string& label, const std::string& key, std::vector<std::string> choices) {
  const std::string text = "Several columns could be the field \"" + key + "\". Is this column the right one?";
  return {"columns", label, "two_columns", {{"field", key}}, text, std::move(choices), true};
}

std::string template_text() {
  // The "sep=" line makes Excel split at commas in every locale. Excel removes the line when it saves the sheet. An
  // import recognizes all of these headings.
  return "sep=,\r\nCertificate number,Date of issue,Date of expiry,Destination,Basis,Country of origin,Carats,"
         "Value in US dollars,Parcels,HS code,Drawn from,Exporter,Importer,Why entered late\r\n";
}

}  // namespace kimberlite::registers

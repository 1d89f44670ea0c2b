#include "node/registers/rows/certificate_rows.h"

#include <algorithm>
#include <array>
#include <memory>
#include <tuple>
#include <utility>

#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "node/registers/mapping/column_fields.h"
#include "node/registers/mapping/headings.h"
#include "node/registers/rows/cell_values.h"
#include "node/registers/rows/origin_cells.h"
#include "node/registers/rows/row_marks.h"
#include "node/registers/rows/same_certificate.h"
#include "node/registers/stock/allocated_rows.h"
#include "proto/base/decimal.h"
#include "proto/base/formats.h"
#include "proto/base/text_normalization.h"
#include "proto/base/utf8.h"
#include "proto/text/event_countries.h"
#include "proto/text/message_json.h"

namespace kimberlite::registers {
namespace {

constexpr std::string_view kImportedKey = "imported_carats";

/// Gives a row that states no basis the one that its imported weight implies.
void follow_imported_weight(ImportLine& line, ValueMarks& marks) {
  if (!line.event || line.event->certificate_issue().imported_centicarats() == 0) return;
  const auto mark = marks.find("basis");
  if (mark == marks.end() || (mark->second != ValueMark::kDerived && mark->second != ValueMark::kDefault)) return;
  v1::CertificateIssue& issue = *line.event->mutable_certificate_issue();
  issue.set_basis(issue.imported_centicarats() == issue.weight_centicarats() ? v1::BASIS_REEXPORT
                                                                             : v1::BASIS_PRODUCTION);
  mark->second = ValueMark::kDerived;
}

}  // namespace

CertificateRows::CertificateRows(RegisterColumns& columns, CompanyCells& companies,
                                 const ParticipantNames& participants, SheetReading& reading)
    : columns_(columns), companies_(companies), participants_(participants), reading_(reading) {
  if (records_printed_certificates(event_.name, reading.rules_version)) printed_rows_.emplace(reading.map);
  for (std::size_t at = 0; at < columns.size(); ++at) {
    if (!is_value_key(columns[at].key)) continue;
    Input& input = input_of(columns[at].key);
    input.column.label = columns[at].label;
    input.places.push_back(at);
  }
  for (const auto& [key, text] : reading.map.defaults)
    if (Input& input = input_of(key); input.places.empty() || !is_measurement(input.column.field))
      input.default_text = text;
  // What these keys mean for a row depends on its sources and amounts.
  std::ranges::sort(inputs_, {}, [](const Input& input) {
    return std::tuple(input.name == kOriginKey || input.name == "basis" || input.name == "hs", input.name != "basis",
                      input.places.empty(), input.places, input.name);
  });
}

CertificateRows::Input& CertificateRows::input_of(const std::string& key) {
  const auto known = std::ranges::find_if(inputs_, [&](const Input& input) { return input.column.key == key; });
  if (known != inputs_.end()) return *known;
  Input input{.column = {key, key, column_field(event_, key)}, .is_printed = is_printed_key(event_.name, key)};
  input.lists_origins = input.is_printed ? key == kOriginKey : takes_origin_list(event_, key, reading_.rules_version);
  if (is_part_key(key))
    input.name = key == kDrawnKey ? kSourcesKey : "hs";
  else if (input.lists_origins)
    input.name = kOriginKey;
  else
    input.name = input.column.field == nullptr ? key : json_name(*input.column.field);
  return inputs_.emplace_back(std::move(input));
}

CertificateRows::Draft CertificateRows::begin(Row row) {
  Draft draft = read(row, nullptr);
  draft.first_row = std::move(row);
  return draft;
}

void CertificateRows::settle_repeats(Draft& draft, Row& row) const {
  const auto settled = parts_.settle_further_source(draft.first_row, row);
  if (!settled && !draft.line.fault) reject_line(draft.line, settled.error());
}

void CertificateRows::join(Draft& draft, Row row) {
  Draft next = read(row, &draft);
  if (const auto joined = join_stated(draft.stated, next.stated); !joined && !next.line.fault)
    reject_line(next.line, joined.error());
  for (const auto text : {&CompanyDetails::name, &CompanyDetails::address}) {
    std::string& first = draft.foreign_party.*text;
    const std::string& more = next.foreign_party.*text;
    if (first.empty()) first = more;
    if (!more.empty() && more != first && !next.line.fault)
      reject_line(next.line,
                  {Reason::BAD_REQUEST, "row", "the foreign company's name or address differs from the first row",
                   "Enter all of it in the first row."});
  }
  for (const auto& [key, value] : next.shipment.fields) {
    boost::json::value& known = draft.shipment.fields.emplace(key, value).first->value();
    if (known.is_array()) {
      for (const boost::json::value& seal : value.get_array())
        if (std::ranges::count(known.get_array(), seal) == 0) known.get_array().push_back(seal);
    } else if (known != value && !next.line.fault) {
      reject_line(next.line, {Reason::BAD_DATES, key, "the date of shipment differs from the first row",
                              "Use the same date in both rows."});
    }
  }
  // A further row that repeats the row above only repeats its own certificate.
  for (const auto marks : {&Draft::marks, &Draft::printed_marks})
    for (const auto& mark : next.*marks)
      if (mark.second != ValueMark::kAbove) (draft.*marks).insert(mark);
  // The received figures of two rows add up only if the printed certificate's goods do.
  const bool has_own_weight = next.printed.event && next.printed.filled_fields->contains("carats");
  if (draft.printed.event) join_rows(draft.printed, std::move(next.printed), false, field_sets_);
  join_rows(draft.line, std::move(next.line), has_own_weight && draft.printed.event, field_sets_);
}

ImportLine CertificateRows::finish(Draft& draft, std::map<std::uint64_t, ImportLine>& shipments) {
  ImportLine& line = draft.line;
  for (const Input& input : inputs_) {
    if (!line.event || input.is_printed || is_part_key(input.column.key) || !is_measurement(input.column.field))
      continue;
    const v1::FieldOption& option = field_option(*input.column.field);
    if (input.places.empty() || line.filled_fields->contains(input.name) ||
        (!option.asked() && describe_default(*input.column.field).empty()))
      continue;
    if (auto fault = empty_measurement_fault(input.column, line.number, reading_)) reject_line(line, *std::move(fault));
  }
  follow_imported_weight(line, draft.marks);
  settle_missing_sources(line, draft.marks, draft.first_row, columns_, reading_);
  if (line.event && draft.shipment.fields.contains(kShipDateKey)) read_shipment(draft);
  if (draft.shipment.event) shipments.emplace(line.number, std::move(draft.shipment));
  if (can_record()) {
    printed_rows_->check_filled(draft.printed);
    printed_rows_->share_marks(draft.marks, draft.printed_marks);
    field_sets_.record_marks(draft.printed, std::move(draft.printed_marks));
    const ImportLine& printed = draft.printed;
    line.printed =
        std::make_shared<PrintedLine>(PrintedLine{printed.event, printed.filled_fields, printed.marks, printed.fault});
  } else if (printed_rows_) {
    line.printed = printed_rows_->missing_columns();
  }
  field_sets_.record_marks(line, std::move(draft.marks));
  field_sets_.record_foreign_party(line, draft.foreign_party);
  line.stated = draft.stated.SerializeAsString();
  return std::move(line);
}

/// Reads one row. `first` has the certificate's earlier rows, or is null.
CertificateRows::Draft CertificateRows::read(Row& row, const Draft* first) {
  Draft draft;
  ImportLine& line = draft.line;
  line.number = line.last = row.line;
  line.fields.reserve(inputs_.size() + 1);
  line.fields["action"] = reading_.map.event;
  line.fault = row_fault(row, columns_);
  const bool has_above = first != nullptr && first->line.event;
  const auto& above = has_above ? first->line.event->certificate_issue() : v1::CertificateIssue::default_instance();
  // What "mixed" means depends on the basis, which a further row may omit.
  if (above.basis() == v1::BASIS_REEXPORT) line.fields["basis"] = "reexport";
  std::array<CompanyCell, 2> companies{{{.key = "exporter_trader"}, {.key = "importer_trader"}}};
  for (const Input& input : inputs_) {
    const std::string& key = input.column.key;
    std::string cell = text_of(input, row, draft, first != nullptr);
    CompanyCell& company = companies.at(key.starts_with("exporter") ? 0 : 1);
    if (is_trader_key(key))
      company.text = std::move(cell);
    else if (is_company_key(key))
      (key.ends_with("name") ? company.details.name : company.details.address) = std::move(cell);
    else if (!cell.empty())
      line.keep_first(read_value(input, std::move(cell), draft));
  }
  const std::string destination = has_above ? above.importer() : text_at(line.fields, "importer");
  for (CompanyCell& company : companies) read_company(company, destination, draft);
  if (const auto parts = read_parts(row, draft, above); !parts) line.keep_first(parts.error());
  if (!line.fields.contains(kNumberKey) && first == nullptr)
    line.keep_first(Error{Reason::MALFORMED_NUMBER, std::string(kNumberKey), "the row has no certificate number",
                          "Enter the number, such as BW-0002601."});
  line.keep_first(companies_.name_in_causes(line.fields));
  // The row says that there is no such trader or part, which may differ from a certificate that is already issued.
  for (const Input& input : inputs_) {
    if (is_trader_key(input.name) && event_.name == kIssueEvent) line.fields.emplace(input.name, "");
    if (input.name == kImportedKey && first == nullptr) line.fields.emplace(input.name, "0");
  }
  read_line_metadata(line);
  read_printed(draft);
  if (!line.fault) read_event(line);
  return draft;
}

/// Returns the text of the input's cells, or else its default, and records its mark. Returns "" if the row has nothing
/// to read for it. `continues` is true for a further row of a certificate.
std::string CertificateRows::text_of(const Input& input, const Row& row, Draft& draft, bool continues) {
  const std::string& key = input.column.key;
  const boost::json::object& own = draft.line.fields;
  ValueMarks& marks = input.is_printed ? draft.printed_marks : draft.marks;
  std::string cell;
  for (const std::size_t at : input.places) {
    const std::string more = columns_.value_or_above(row, at);
    // A dash says that there is no further origin, no source, or no imported part.
    if (more.empty() || (more == "-" && (!cell.empty() || key == kSourcesKey || key == kImportedKey))) continue;
    if (key == kOriginKey && !cell.empty() && normalized_words(more) == "n a") continue;
    if (key == kOriginKey && cell.size() > 2 && cell != to_upper_ascii(cell) && to_upper_ascii(more) == "NA")
      draft.line.keep_first(Error{Reason::FIELD_OUT_OF_RANGE, key,
                                  "beside a full name, \"NA\" may mean Namibia or \"not applicable\"",
                                  "Write Namibia, or leave the cell empty."});
    cell.append(cell.empty() ? "" : "\n").append(more);
    if (const auto mark = columns_.mark_of(row, at)) marks.emplace(input.name, *mark);
  }
  if (is_part_key(key)) return {};
  if (!cell.empty()) return cell;
  const bool has_sources = own.contains(kSourcesKey);
  // A further row takes its other values from the first row, and a re-export takes its origins from its sources.
  if (continues ? key != "hs" || (!own.contains("carats") && !own.contains("usd"))
                : has_sources && input.name == kOriginKey)
    return {};
  const bool is_reexport = has_sources && key == "basis";
  cell = is_reexport ? "reexport" : input.default_text;
  if (!cell.empty()) marks.emplace(input.name, is_reexport ? ValueMark::kDerived : ValueMark::kDefault);
  return cell;
}

std::optional<Error> CertificateRows::read_value(const Input& input, std::string cell, Draft& draft) {
  const ReadColumn& column = input.column;
  ImportLine& own = is_shipment_key(event_.name, column.key) ? draft.shipment : draft.line;
  boost::json::object& fields = (input.is_printed ? draft.printed : own).fields;
  if (!is_utf8(cell)) return not_utf8_error(column.key);
  if (input.lists_origins)
    return read_origin_cell(cell, input.is_printed ? *event_kind_named(kRecordEvent) : event_, participants_, reading_,
                            fields, input.is_printed ? draft.printed_marks : draft.marks);
  if (column.field != nullptr && column.field->enum_type() != nullptr) cell = english_choice(*column.field, cell);
  if (auto fault = store_cell(column.field, cell, input.name, fields)) return fault;
  return code_fault(column, cell);
}

/// Returns an error if the cell is not a valid certificate number, country, code or choice. Except for a number,
/// it also adds a question about what the text means.
std::optional<Error> CertificateRows::code_fault(const ReadColumn& column, const std::string& cell) {
  if (column.field == nullptr || column.field->is_repeated()) return std::nullopt;
  const v1::FieldOption& option = field_option(*column.field);
  if (option.form() == v1::FieldOption::CERTIFICATE_NUMBER &&
      !(option.as_printed() ? is_certificate_number(cell) : is_certificate_id(cell))) {
    const std::string_view words = words_before_number(cell);
    return Error{Reason::MALFORMED_NUMBER, column.key,
                 words.empty()
                     ? invalid_number_message(cell)
                     : Explanation(quoted_excerpt(words) + " precedes the certificate number", "Remove that text.")};
  }
  if (column.key == kOriginKey && parse_origin_cell(cell, participants_, reading_.map.values).codes.size() != 1)
    return unknown_value(column.key, cell, "unknown_country", reading_);
  if (option.form() == v1::FieldOption::CODE && !known_country_of(cell, participants_))
    return unknown_value(column.key, cell, "unknown_country", reading_);
  if (option.form() == v1::FieldOption::HOLDER && !is_holder_code(normalize_code(option, cell)))
    return unknown_value(column.key, cell, "unknown_code", reading_);
  if (const auto* type = column.field->enum_type(); type != nullptr && enum_value_named(*type, cell) == nullptr)
    return unknown_choice(column.key, cell, choices_of(*type), reading_);
  return std::nullopt;
}

void CertificateRows::read_company(CompanyCell& cell, const std::string& destination, Draft& draft) {
  if (cell.text.empty() && cell.details == CompanyDetails()) return;
  const bool is_printed = is_printed_key(event_.name, cell.key);
  const bool is_recorded = is_printed && can_record() && cell.key == "importer_trader";
  cell.is_optional = is_printed && !is_recorded;
  auto fault = is_printed ? companies_.resolve(event_, cell, destination, draft.printed.fields, draft.printed_marks)
                          : companies_.resolve(event_, cell, destination, draft.line.fields, draft.marks);
  if (cell.details != CompanyDetails()) draft.foreign_party = std::move(cell.details);
  // Without a list of companies, a name matters only if the certificate must be recorded.
  ImportLine& failed = fault && is_recorded && companies_.companies().empty() ? draft.printed : draft.line;
  failed.keep_first(std::move(fault));
}

/// `above` has the certificate's earlier rows, and is empty for its first row.
Result<void> CertificateRows::read_parts(const Row& row, Draft& draft, const v1::CertificateIssue& above) {
  boost::json::object& own = draft.line.fields;
  const auto derive = [&](std::string_view key, std::int64_t hundredths) {
    if (!reading_.map.has_key(key) && !is_printed_key(event_.name, key) &&
        own.emplace(key, format_hundredths(hundredths)).second)
      draft.marks.emplace(key, ValueMark::kDerived);
  };
  TRY_ASSIGN(PartColumns::Goods goods, parts_.goods_of(row));
  if (!goods.entries.empty()) {
    boost::json::object& target = is_printed_key(event_.name, "hs") ? draft.printed.fields : own;
    if (!target.emplace("hs", std::move(goods.entries)).second)
      return fail(Reason::BAD_REQUEST, "hs", "the row has both an HS code and figures in the columns of each code",
                  "Keep only one of the two.");
    derive("carats", goods.weight_centicarats);
    derive("usd", goods.value_cents);
  }
  TRY_ASSIGN(const std::int64_t drawn, parts_.add_drawn_weight(row, own));
  const bool has_other_weight = std::ranges::any_of(inputs_, [&](const Input& input) {
    return drawn > 0 && (input.name == "carats" || is_goods_key(input.column.key));
  });
  if (drawn == 0 || has_other_weight) return {};
  derive("carats", drawn);
  if (above.hs_lines_size() == 1)
    own.emplace("hs", boost::json::array{boost::json::object{{"hs", above.hs_lines(0).code()}}});
  return {};
}

/// Sets what the row states about its certificate, and the event that records a printed one.
void CertificateRows::read_printed(Draft& draft) {
  ImportLine& line = draft.line;
  ImportLine& printed = draft.printed;
  if (!printed.fields.empty() && !line.fault) {
    // A default completes the certificates that must be recorded, and says nothing about the others.
    boost::json::object cells = printed.fields;
    for (const auto& [name, mark] : draft.printed_marks) {
      if (mark != ValueMark::kDefault) continue;
      cells.erase(name == kOriginKey ? "origins" : name);
      if (name == kOriginKey) cells.erase("unknown_origin");
    }
    if (auto stated = parse_stated(std::move(cells), columns_.notations(), participants_)) {
      draft.stated = *std::move(stated);
    } else {
      line.fault = stated.error();
      if (std::string key = std::string(kDeclaredPrefix) + line.fault->field; reading_.map.has_key(key))
        line.fault->field = std::move(key);
    }
  }
  if (!can_record()) return;
  printed.fields.erase("exporter_trader");
  printed.fields.erase("importer");
  printed_rows_->share_fields(line, printed);
  if (line.fault) printed.fault = line.fault;
  if (!printed.fault) read_event(printed);
  line.has_declared_weight = reading_.map.has_key("declared_carats");
}

/// Parses the cert.ship of an issued certificate. An error rejects the whole row, because that is what a user corrects.
void CertificateRows::read_shipment(Draft& draft) {
  ImportLine& issue = draft.line;
  ImportLine& shipment = draft.shipment;
  shipment = {.number = issue.number,
              .last = issue.last,
              .actor = issue.actor,
              .action = std::string(kShipEvent),
              .time = issue.time,
              .fields = std::move(shipment.fields),
              .follows = true};
  shipment.fields["action"] = kShipEvent;
  shipment.fields[kNumberKey] = issue.event->certificate_issue().number();
  if (const std::string& cause = issue.event->certificate_issue().late_cause(); !cause.empty())
    shipment.fields["late_cause"] = cause;
  read_event(shipment);
  if (shipment.fault) return reject_line(issue, *shipment.fault);
  field_sets_.record_marks(shipment, draft.marks);
}

void CertificateRows::read_event(ImportLine& line) {
  parse_line_event(line, columns_.notations(), field_sets_);
  if (!line.event) return;
  if (std::string notice = normalize_countries(participants_, *line.event); !notice.empty())
    reading_.notices.insert(std::move(notice));
}

}  // namespace kimberlite::registers

// Converts spreadsheet cells to the values of event fields. This includes lists, and goods that are given only by their
// HS code. Thread-safe: pure.
#pragma once

#include <google/protobuf/descriptor.h>

#include <boost/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/import_line.h"
#include "proto/base/error.h"
#include "proto/text/countries.h"
#include "proto/text/notations.h"

namespace kimberlite::registers {

/// Returns the text of a cell, trimmed and without the signs that mark it as text in a spreadsheet: a leading
/// apostrophe, or ="...". If the workbook stores the cell as a number with three decimals, a zero is appended
/// ("134.5250"), so that the point cannot be read as a thousands separator.
std::string cell_text(const Row& row, std::size_t column);

/// Returns true if cell_text() is not empty.
bool is_filled(const Row& row, std::size_t column);

/// Returns the certificate number in a cell, such as "BW-0000101" for "KPC No. bw 0000101", or an empty string.
std::string number_in_cell(std::string_view cell);
/// Returns the words that precede the certificate number in a cell, such as "KPC No.", or an empty string.
std::string_view words_before_number(std::string_view cell);
/// Returns true if nothing but a label such as "KPC No." precedes the certificate number in a cell.
bool has_only_label_before_number(std::string_view cell);

/// Converts a cell to the JSON value that event_from_json expects for `field`. `field` is null if the column is not an
/// event field, such as "actor".
///
/// List entries are separated by semicolons, commas or line breaks, and their parts by colons. For example,
/// "710231:12,50:500,25; 710221:3:90" lists two kinds of goods as HS code, carats and dollars. A single HS code without
/// amounts applies to all the goods. A source may also have its weight in brackets. Fails with BAD_REQUEST if an entry
/// has the wrong number of parts.
Result<boost::json::value> value_of_cell(const google::protobuf::FieldDescriptor* field, std::string_view cell);

/// Stores the value_of_cell() in `fields` under `name`. Returns its error, or one for a malformed HS code or source.
std::optional<Error> store_cell(const google::protobuf::FieldDescriptor* field, std::string_view cell,
                                std::string_view name, boost::json::object& fields);

/// Returns the error for a cell that is not UTF-8.
Error not_utf8_error(std::string_view field);

/// Returns the names of the values that a user can choose.
std::vector<std::string> choices_of(const google::protobuf::EnumDescriptor& type);

/// Like country_of(), but returns nullopt for two letters that are no country's code, and for a text such as "India?".
std::optional<Country> known_country_of(std::string_view text, const ParticipantNames& participants);

/// Returns the name of the value of an enum field for which the cell has a known translation, or else the cell.
std::string english_choice(const google::protobuf::FieldDescriptor& field, const std::string& cell);

/// Parses `line.fields` into `line.event`, or sets `line.fault`. In a sheet, goods that are a single HS code without
/// amounts get the event's total carats and dollars.
void parse_line_event(ImportLine& line, const Notations& notations, FilledFieldSets& field_sets, bool of_sheet = true);

}  // namespace kimberlite::registers

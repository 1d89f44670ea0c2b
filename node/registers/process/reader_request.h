// The protocol between the web console and the register reader. A request is one line of JSON followed by the file. It
// is handled in a child process, so that no file can exhaust a node's memory or CPU time. Thread-safe: pure.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite::registers {

/// Parses the file in a request, and returns the response.
///
/// A request is a line of JSON, a line feed, and the bytes of the file. Only "file" is required:
///
///   {"file": "register.xlsx", "party": "IN", "sheet": "", "event": "", "encoding": "", "rules": 4,
///    "roll": {"BW": "Botswana", ...}, "companies": {"IN-TRADER-01": "Sample Gems", ...}, "map": {...}}
///
/// "party" is the participant whose office imports the file. A register of another participant's certificates is read
/// as arrivals. "rules" is the network's rules version; without it, no column is read as a date of shipment or receipt.
/// "companies" lets the file name the office's traders by their company names; a node adds it for its officers.
/// "traders" lists registered pseudonyms, and "unconnected" the participants that do not use the ledger.
/// With "confidential_values", true or false as in the node's status, rows get their ids from assign_ids().
/// "map" is the map from an earlier response with the user's corrections, or a partial map:
///
///   {"event": "cert.issue",
///    "columns": {"KPC No.": "number", "Value (€)": "?", "Remarks": ""},   "" is ignored, "?" is undecided
///    "default": {"basis": "production"},                                  values for fields that a row omits
///    "values": {"ANTW": "EC"},                                            the office's own codes
///    "notation": {"Carats": "1234.56", "Expiry": "31/12/2026"},           formats of ambiguous columns
///    "empty": {"Exporter": "above"},                                      meaning of empty cells, or "none"
///    "totals": {"3,500.00": "differs"}}                                   totals that may differ from the rows
///
/// RegisterMap describes the other sections. Instead of "map", a request may have "layouts": a list of the maps from
/// earlier responses, newest first, each with the response's "layout" as a further key. The reader then selects the
/// map with the file's headings. An answer from another map is only a question's "suggested".
///
/// The response is a line of JSON:
///
///   {"sheet": "2026", "sheets": ["2026", "Prices"],
///    "event": "cert.issue",                       empty if each row has its own event name
///    "layout": "3f0c...",                         identifies the file's column headings
///    "map": {...},                                the complete map, for the next request
///    "columns": [{"name": "KPC No.", "field": "number", "example": "BW-0002601"}, ...],
///    "fields": ["number", "issue_date", ...],     the fields that a column can map to
///    "missing": ["origin"],                       required fields without a column or default
///    "questions": [{"part": "columns", "name": "Value (€)", "why": "other_unit", "values": {"unit": "€"},
///                   "text": "...", "choices": ["", "usd"], "must": true}, ...],
///    "lines": [{"line": 5, "event": {"action": "cert.issue", ...}},
///              {"line": 6, "last": 7, "event": {...}, "fault": {"reason": "BAD_DATES", "field": "issue_date",
///               "text": "31/02/2027", "message": "..."}}, ...],
///    "left_out": [{"line": 8, "why": "cancelled", "entry": "BW-0002604"}, ...],      see SkippedRow
///    "joined": [{"line": 6, "further": [7]}, ...],     rows that make up one certificate or report
///    "texts": [{"line": 1, "text": "Exports"}, ...],   titles, notes and comments that are not imported
///    "totals": {"certificates": 29, "carats": "25080.46", "usd": "...", "parcels": "40",
///               "first_day": "2026-12-01", "last_day": "2026-12-23", "agrees": 1}}
///
/// Each line of a register of certificates has "register": true. In a register of exports, a row with a date of
/// shipment gives a second line with the same "line" and with "follows": true, which is its cert.ship. A cancelled
/// export has its "entry" also as "number".
///
/// If the rules can record printed certificates, each valid line of a register of imports also has "record", a
/// cert.record event, or "record_fault", the reason why the row supplies none. It has "has_declared_weight": true
/// if the register lists the printed weight apart from the received one. A line with a time has its date in "day".
/// "stated" has what a row says about an existing certificate. /v1/complete takes these keys, and decides what the row
/// needs.
///
/// A line's "marks" and "record_marks" name the fields that did not come from its own cells (value_marks.h). Its
/// "foreign_party", and the response's "companies" by pseudonym, have a "name" and an "address" for the office's
/// records.
///
/// Nothing may be signed while a question with "must" is open. Other open questions only make some rows fail. The
/// user's answer goes into map[part][name] of the next request, or into its "sheet" or "event" if that is the part.
/// "text" is the question in English; "why" and "values" let the console translate it.
///
/// Two other requests return a CSV file, as {"file": NAME, "csv": TEXT}:
/// - {"template": true} returns an empty register.
/// - {"file": ..., "problems": [{"line": 6, "text": "..."}]} returns those rows with their errors, for correction.
///
/// If the whole file is unreadable, the response is {"reason": "BAD_REQUEST", "field": "file", "message": "..."}.
/// That response and each fault also have "explanation", from add_explanation().
std::string handle_reader_request(std::string_view request);

}  // namespace kimberlite::registers

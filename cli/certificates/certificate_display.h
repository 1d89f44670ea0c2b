// Prints who vouches for a record, a certificate's history, and the records of one printed number. Thread-safe: pure.
#pragma once

#include <boost/json/object.hpp>
#include <iosfwd>
#include <string>
#include <vector>

#include "kimberlite/v1/state.pb.h"
#include "node/facts/concerns/concern.h"

namespace kimberlite::cli {

/// Prints a sentence each on who vouches for a certificate and for its receipt, or for a lot. Returns false, and prints
/// nothing, for other records.
bool print_vouching(std::ostream& out, const google::protobuf::Message& record);

/// For a certificate or lot, adds "vouching" and "origins" to the JSON output of a command. Unlike the record's own
/// fields, these are present under every rules version.
void add_vouching_and_origins(const google::protobuf::Message& record, boost::json::object& output);

/// Returns the displayed fields of a record with its frozen carats, and without the index of its corrections.
boost::json::object with_correction_fields(const google::protobuf::Message& record, boost::json::object fields);

/// Prints the record's history as a table after an empty line, if it has one. `record` is in its JSON form. The
/// attached notes among its `concerns` get rows too.
void print_history(std::ostream& out, const boost::json::object& record, const facts::Concerns& concerns);

/// Prints one row for each of the records that share a printed number.
void print_records_of_number(std::ostream& out, const std::vector<v1::CertificateRecord>& records);

/// Returns who vouches for a certificate in a row of `list`, such as "only the importer vouches". It is empty for a
/// certificate that its exporter issued and its importer received, and for other records.
std::string list_remarks(const google::protobuf::Message& record);

}  // namespace kimberlite::cli

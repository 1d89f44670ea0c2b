// Formats the tables `trace`, `shares` and `mining_trace` for the text output of the command `trace`. Thread-safe: pure
// functions.
#pragma once

#include <ostream>
#include <string>

#include "node/tables/query_result.h"

namespace kimberlite::cli {

/// Returns the remark for an import that an office confirmed despite a ban.
std::string describe_ban_exception(const std::string& reason);

/// Returns a voucher in words, such as "opening stock". `is_added` is true for a lot that a motion added.
std::string readable_voucher(const std::string& voucher, bool is_added);

/// Returns false if `steps` come from an SQLite file of a release before 0.4.0, which has no vouchers and no shares.
bool has_vouchers(const tables::QueryResult& steps);

/// Returns the table `trace` with all origins in the column `origin`, and with its flags as text in a column `remarks`.
tables::QueryResult readable_trace(tables::QueryResult steps);

/// Returns the table `mining_trace` with the kind and the revocation of each licence in the column `licence`.
tables::QueryResult readable_mining_trace(tables::QueryResult rows);

/// Prints the table `shares`, with one section for each kind. Omits the mining zones if none is known.
void print_shares(std::ostream& out, const tables::QueryResult& shares);

/// Prints the table `custody_corrections` under a heading, or nothing if it has no rows.
void print_chain_corrections(std::ostream& out, const tables::QueryResult& corrections);

}  // namespace kimberlite::cli

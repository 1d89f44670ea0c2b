// Generates SQL views from the protobuf schema and the ledger rules. The handwritten views in views/ read them, and so
// do not repeat parameters, duties or deadlines. Thread-safe: pure functions.
#pragma once

#include <string>
#include <string_view>

namespace kimberlite::tables {

/// Returns the CREATE VIEW statements for:
/// - `parameters_now`: one row with a column for each network parameter in force. NULL means that the network does not
///   set the parameter, so the rules' default applies.
/// - `duties`: every duty that `today` can list, with the `event` that ends it and that event's description in `next`.
///   Notices and the duty to carry out a decision have no fixed event. Certificate duties also have the `state` that
///   causes them, and the `side` that must act: exporter, importer or expert. Code identifies a duty by `duty_id`. The
///   column `duty` is for people, and is the id with spaces for underscores.
/// - `review_terms`: for each `kind` of review, the days allowed for the report, and for signatures and comments.
/// - `rules_features`: one row with a column for each feature, which is true if the network's rules version has it.
/// - `rule_constants`: one row with the defaults of the parameters that the views need.
std::string schema_views();

/// Returns true if `about` is a certificate's id in a row of `today` with these two columns. Empty text stands for
/// NULL.
bool is_duty_about_certificate(std::string_view record, std::string_view about);

}  // namespace kimberlite::tables

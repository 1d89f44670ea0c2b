// Proposes a mapping from a register's columns to event fields, based on headings and cell contents. An ambiguous
// column is never guessed: it becomes a question for the user. Thread-safe: pure.
#pragma once

#include <string>
#include <vector>

#include "node/registers/grid.h"
#include "node/registers/question.h"
#include "node/registers/register_map.h"
#include "proto/base/error.h"
#include "proto/schema.h"
#include "proto/text/countries.h"

namespace kimberlite::registers {

/// Optional context for mapping a register's columns.
struct MappingHints {
  std::string event;              ///< the event that each row becomes; empty: inferred from the columns
  RegisterMap known;              ///< the user's earlier answers, possibly for other registers; may be empty
  ParticipantNames participants;  ///< empty if unknown
  /// The participant whose office keeps the register, or empty if unknown. If the register lists certificates of other
  /// participants, its rows are read as receipts (receipt.confirm) instead of newly issued certificates.
  std::string party;
};

struct MapProposal {
  RegisterMap map;
  std::vector<Question> questions;
};

/// Proposes a mapping from columns to event fields. `names` holds the column headings. Fails with BAD_REQUEST if no
/// column holds certificate numbers.
Result<MapProposal> propose_register_map(const std::vector<std::string>& names, const std::vector<Row>& rows,
                                         const MappingHints& hints);

/// Returns a unique label for each column, for use in a map. A second "Carats" becomes "Carats (2)", and a column
/// without a heading is labelled like "column D".
std::vector<std::string> column_labels(const std::vector<std::string>& names);

/// Returns the keys that a column can map to for this event: its fields, and kCancelledKey.
std::vector<std::string> column_fields(const EventKind& event);

/// Returns an empty register as CSV, which an office fills in with one row per certificate.
std::string template_text();

}  // namespace kimberlite::registers

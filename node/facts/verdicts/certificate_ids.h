// Translates the number on a printed certificate into the ids under which the ledger keeps it. A certificate that its
// exporter issued has its number as its id. One that an importer recorded has an id such as AO-0000123-IN. All
// functions require that the genesis state is applied. Thread-safe if the state reader is.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "kimberlite/v1/event.pb.h"
#include "proto/base/explanation.h"
#include "proto/state/state_reader.h"

namespace kimberlite::facts {

/// Returns a number or an id, and then its form with other leading zeros, if the ledger can have that form too.
std::vector<std::string> spellings_of_id(const StateReader& state, std::string_view id);
/// Returns the first of spellings_of_id() that is the id of a certificate, or else `id`.
std::string stored_spelling(const StateReader& state, std::string_view id);
/// Returns a printed number with the leading zeros that a new record of it needs. Other text stays unchanged.
std::string spelling_to_record(const StateReader& state, const std::string& number);

/// Returns the ids of the certificates that a reader of `party` can mean by `number`. `party` is empty for an anonymous
/// reader. The first of these groups that has a member is the result:
///
/// 1. the issued certificate, if it is in use and `party` exports or imports its goods;
/// 2. the records of `party` that are not voided;
/// 3. all certificates in use, the issued one first;
/// 4. the newest voided record, unless the number was issued;
/// 5. `number` itself, whether or not it is on the ledger. For an id, the result is its stored_spelling().
std::vector<std::string> resolve_number(const StateReader& state, std::string_view number, std::string_view party);

/// Returns the message for a number that fits several certificates. It lists the ids, and ends with the fix.
Explanation ambiguous_number_message(std::string_view number, const std::vector<std::string>& ids);

/// A printed number in an event that can mean several certificates.
struct AmbiguousNumber {
  std::string number;
  std::vector<std::string> ids;
};

struct ResolvedEvent {
  v1::Event event;
  std::vector<std::string> changed_fields;  ///< "number", "sources", both or neither
  std::vector<AmbiguousNumber> ambiguous;   ///< These numbers are left in the event.
};

/// Replaces the printed numbers in the event's `number` and `sources` with the ids that a signer of `party` means. An
/// importer's events and sources can mean only its own certificates. A new record or incident report gets its
/// spelling_to_record(). Reads nothing if `party` is empty.
ResolvedEvent resolve_numbers_in(const StateReader& state, const v1::Event& event, std::string_view party);

}  // namespace kimberlite::facts

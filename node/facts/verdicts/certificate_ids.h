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

/// Returns the number or id that a person typed, in the ledger's form, or "" if the text is none. `event` is the name
/// of the event whose `number` it is, if any.
///
/// Some governments print fewer digits than the ledger uses. The zeros are added for a new certificate, and if the
/// prefix belongs to a participant that is or was not connected. Any other short number has probably lost a digit, and
/// would then name another certificate. The result never depends on which certificates exist.
std::string whole_number(const StateReader& state, std::string_view typed, std::string_view event = {});
/// Returns the sentence that tells the user how whole_number() changed the digits.
std::string respelling_notice(std::string_view typed, std::string_view number);
/// Returns true if `typed` is `id` or its printed number, whatever the leading zeros.
bool may_name(std::string_view typed, std::string_view id);

/// Returns a number or an id, and then its form with other leading zeros, if the ledger can have that form too.
std::vector<std::string> spellings_of_id(const StateReader& state, std::string_view id);
/// Returns the first of spellings_of_id() that is the id of a certificate, or else `id`.
std::string stored_spelling(const StateReader& state, std::string_view id);
/// Returns a printed number with the leading zeros that a new record of it needs. Other text stays unchanged.
std::string spelling_to_record(const StateReader& state, const std::string& number);

/// Returns the ids of the certificates that a reader of `party` can mean by `typed`. `party` is empty for an anonymous
/// reader. The first of these groups that has a member is the result:
///
/// 1. the issued certificate, if it is in use and `party` exports or imports its goods;
/// 2. the records of `party` that are not voided;
/// 3. all certificates in use, the issued one first;
/// 4. the newest voided record, unless the number was issued;
/// 5. the whole_number(), whether or not it is on the ledger. For an id, the result is its stored_spelling().
std::vector<std::string> resolve_number(const StateReader& state, std::string_view typed, std::string_view party);

/// Returns the message for a number that fits several certificates. It lists the ids, and ends with the fix.
Explanation ambiguous_number_message(std::string_view number, const std::vector<std::string>& ids);

/// A printed number in an event that can mean several certificates.
struct AmbiguousNumber {
  std::string number;
  std::vector<std::string> ids;
};

struct ResolvedEvent {
  v1::Event event;
  std::vector<std::string> changed_fields;  ///< any of "number", "replaces" and "sources"
  std::vector<AmbiguousNumber> ambiguous;   ///< These numbers are left in the event.
};

/// Replaces the printed numbers in the event's `number` and `sources` with the ids that a signer of `party` means. An
/// importer's events and sources can mean only its own certificates. If `party` is empty, it only adds the digits
/// of whole_number() to a short `number`.
ResolvedEvent resolve_numbers_in(const StateReader& state, const v1::Event& event, std::string_view party);

}  // namespace kimberlite::facts

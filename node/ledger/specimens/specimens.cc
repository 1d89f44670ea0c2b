#include "node/ledger/specimens/specimens.h"

#include <algorithm>
#include <string>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/chair_and_council.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/lookups/registries.h"
#include "node/ledger/membership/registry_updates.h"
#include "node/ledger/state_key.h"
#include "node/ledger/subjects.h"
#include "proto/base/civil_time.h"
#include "proto/base/formats.h"

namespace kimberlite::ledger {
namespace {

/// The most specimens that one participant can ever publish.
constexpr int kSpecimensMax = 100;

/// Checks that a new specimen differs from the previous one, starts after it, and is not backdated.
Result<void> check_follows(const Context& context, const v1::Specimen& last, const v1::SpecimenPublish& event) {
  const std::int32_t today = day_of(context.now);
  if (event.digest() == last.digest())
    return fail(Reason::EXISTS_ALREADY, "digest",
                concat({"this specimen (sample certificate) is already published, for use from ",
                        format_date(last.from_day())}),
                "No action is needed. To publish a new certificate design, give the digest of the new specimen (the "
                "fingerprint of its file).");
  if (event.from_day() < today)
    return fail(Reason::BAD_DATES, "from_day",
                concat({"the first day of use of a new specimen (sample certificate) must not be before today, ",
                        format_date(today)}));
  if (event.from_day() <= last.from_day())
    return fail(Reason::BAD_DATES, "from_day",
                concat({"the first day of use of a new specimen (sample certificate) must be after the first day of "
                        "the previous specimen, ",
                        format_date(last.from_day())}));
  return {};
}

/// Returns the message's `digits`, or the default if the field is not set.
std::size_t digits_of(const auto& message) {
  return message.digits() == 0 ? kNumberDigits : message.digits();
}

Result<void> check_prefix_free(const Context& context, const v1::PrefixRegister& event) {
  if (event.digits() != 0 && (event.digits() < kNumberDigits || event.digits() > kNumberDigitsMax))
    return fail(Reason::FIELD_OUT_OF_RANGE, "digits", "certificate numbers must have 7 or 8 digits",
                "Set digits to 7 or 8.");
  const v1::DatedHolder last = last_prefix_holder(context, event.prefix());
  const std::string& holder = last.participant();
  if (holder.empty() || (holder == event.participant() && digits_of(last) != digits_of(event))) return {};
  const Reason reason = holder == event.participant() ? Reason::EXISTS_ALREADY : Reason::PREFIX_TAKEN;
  return fail(reason, "prefix", concat({"the prefix ", event.prefix(), " is already assigned to ", holder}));
}

}  // namespace

Result<void> apply(Context& context, const v1::SpecimenPublish& event) {
  TRY(require_participant(context));
  const std::string& party = context.signer.party();
  v1::SpecimensRecord record = context.transaction.find<v1::SpecimensRecord>(party).value_or(v1::SpecimensRecord());
  if (record.papers_size() >= kSpecimensMax)
    return fail(Reason::RECORD_FULL, "digest",
                concat({"the participant has already published the maximum of ", std::to_string(kSpecimensMax),
                        " specimens (sample certificates)"}));
  if (record.papers_size() > 0) {
    v1::Specimen& last = *record.mutable_papers()->rbegin();
    TRY(check_follows(context, last, event));
    last.set_to_day(event.from_day() - 1);
  }
  record.set_participant(party);
  v1::Specimen& specimen = *record.add_papers();
  specimen.set_digest(event.digest());
  specimen.set_features(event.features());
  specimen.set_from_day(event.from_day());
  context.transaction.store(key_of<v1::SpecimensRecord>(party), record);
  return {};
}

Result<void> apply(Context& context, const v1::PrefixRegister& event) {
  if (!is_member(context, event.participant()))
    return fail(Reason::NOT_A_PARTICIPANT, "participant",
                concat({event.participant(), " is not currently a participant"}), "Name a current participant.");
  if (is_unconnected(context, event.participant()))
    return fail(Reason::NOT_CONNECTED, "participant",
                concat({event.participant(), " is not connected to this ledger, so it cannot agree to a prefix"}),
                "Propose a motion that lists it again with this prefix, and with its present details and date of "
                "admission (event participant.add_unconnected). It keeps its other prefixes.");
  const bool own = signed_by_root_of(context, event.participant());
  if (!own && !require_impartial_chair(context, event.participant()))
    return refuse_signer(context.signer, concat({"the root key of ", event.participant(), " or of the Chair"}));
  TRY(check_prefix_free(context, event));
  auto record = context.transaction.find<v1::PrefixRequestRecord>(event.prefix());
  // Start a new request unless a matching one is still pending.
  if (!record || record->participant() != event.participant() || record->digits() != event.digits() ||
      record->done_ms() != 0)
    record = v1::PrefixRequestRecord();
  const std::string& signer = context.signer.party();
  if (std::ranges::contains(record->agreed(), signer))
    return fail(Reason::EXISTS_ALREADY, "",
                concat({signer, " has already agreed to this prefix for certificate numbers"}),
                "No action is needed. The prefix is assigned when both the participant and the Chair have agreed.");
  const bool other_agreed = std::ranges::any_of(
      record->agreed(), [&](const std::string& party) { return (party == event.participant()) != own; });
  record->set_prefix(event.prefix());
  record->set_participant(event.participant());
  record->set_digits(event.digits());
  record->add_agreed(signer);
  if (other_agreed) {
    assign_prefix(context, event.prefix(), event.participant(), event.digits());
    record->set_done_ms(context.now.value);
  }
  context.transaction.store(key_of<v1::PrefixRequestRecord>(event.prefix()), *record);
  return {};
}

const Subject kSpecimens = handlers_of<v1::SpecimenPublish, v1::PrefixRegister>;

}  // namespace kimberlite::ledger

#include "cli/home/signer_choice.h"

#include <algorithm>

#include "cli/home/token_key.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "proto/base/assert.h"
#include "proto/event.h"

namespace kimberlite::cli {

namespace {

/// Returns the party's first office with the role in the genesis document, preferring one whose key is in the wallet.
Result<std::string> first_body(const GenesisDocument& genesis, const Wallet& wallet, const std::string& party,
                               BodyRole role) {
  std::string first;
  for (const auto& participant : genesis.genesis->participants()) {
    if (participant.code() != party) continue;
    for (const auto& body : participant.bodies()) {
      if (role != BodyRole::kAny && !(role == BodyRole::kExporting ? body.exporting() : body.importing())) continue;
      if (wallet.holds(party, body.holder())) return body.holder();
      if (first.empty()) first = body.holder();
    }
  }
  if (!first.empty()) return first;
  if (party.empty()) return fail(Reason::BAD_REQUEST, "actor", "not set: name the party that signs, here or with --as");
  const bool known = std::ranges::any_of(genesis.genesis->participants(),
                                         [&party](const auto& participant) { return participant.code() == party; });
  if (!known) {
    return fail(Reason::BAD_REQUEST, "actor",
                "the genesis document knows no participant \"" + party +
                    "\": codes are capital letters, such as BW. One that was admitted later names its body");
  }
  return fail(Reason::BAD_REQUEST, "--body",
              "the genesis document gives " + party + " no body that may sign this event; name the one that signs");
}

/// Returns whether a participant's delegate may sign the event. Delegates act on motions and carry out adopted ones.
bool takes_delegate(const EventKind& kind, const v1::Event& event) {
  const auto& also = kind.option->also_signed_by();
  const auto content = open_event(event);
  return std::ranges::find(also, v1::EventOption::DELEGATE) != also.end() ||
         (content && !motion_behind(*content).empty());
}

}  // namespace

std::string exporter_of(const GenesisDocument& genesis, std::string_view number) {
  const auto& prefixes = genesis.genesis->prefixes();
  const auto found =
      std::ranges::find_if(prefixes, [number](const auto& entry) { return number.starts_with(entry.prefix() + "-"); });
  return found == prefixes.end() ? std::string() : found->participant();
}

bool is_routine_event(const v1::Event& event) {
  using Option = v1::EventOption;
  const EventKind* kind = event_kind_named(event_name(event));
  KIMBERLITE_ASSERT(kind != nullptr, "the event was parsed by this program");
  const Option::Signer signer = kind->option->signed_by();
  return signer == Option::EXPORTING_BODY || signer == Option::IMPORTING_BODY || signer == Option::ANY_BODY ||
         signer == Option::TRADER || signer == Option::CLOCK;
}

Result<Signer> SignerChoice::body_with_role(const std::string& party, BodyRole role, const std::string& number) {
  if (const auto issued = issuing_body_.find(number); role != BodyRole::kImporting && issued != issuing_body_.end()) {
    if (auto signer = wallet_.body(party, issued->second)) return signer;
  }
  const auto& participants = genesis_.genesis->participants();
  const bool in_genesis = std::ranges::find(participants, party, &v1::GenesisParticipant::code) != participants.end();
  if (!in_genesis && wallet_.holds(party)) return wallet_.only(party, "body");  // The party joined after genesis.
  const auto body = first_body(genesis_, wallet_, party, role);
  return body ? wallet_.body(party, *body) : std::unexpected(body.error());
}

Result<Signer> SignerChoice::choose(const std::string& party, const v1::Event& event, const std::string& body) {
  TRY(check_no_pin_rejected());
  auto signer = find_key(party, event, body);
  TRY(check_no_pin_rejected());  // find_key may have fallen back to another key after a rejected PIN.
  return signer;
}

Result<Signer> SignerChoice::find_key(const std::string& party, const v1::Event& event, const std::string& body) {
  const std::string number = event_certificate_number(event);
  const EventKind* kind = event_kind_named(event_name(event));
  KIMBERLITE_ASSERT(kind != nullptr, "an event that was read here");
  const std::string* stated = event.has_certificate_issue() ? &event.certificate_issue().body()
                              : event.has_receipt_confirm() ? &event.receipt_confirm().body()
                                                            : nullptr;
  switch (kind->option->signed_by()) {
    case v1::EventOption::CLOCK:
      return wallet_.clock();
    case v1::EventOption::OWN_KEY:
    case v1::EventOption::CHAIR: {
      // The root key is usually stored offline, so fall back to a delegate's key where the event allows it.
      auto own = wallet_.own(party);
      if (own || !takes_delegate(*kind, event)) return own;
      auto delegate = wallet_.only(party, "delegate");
      return delegate ? delegate : own;
    }
    case v1::EventOption::NODE:
      return wallet_.in_file(party, body);
    case v1::EventOption::SEALED_KEY:
      return wallet_.recovery_key(party);
    case v1::EventOption::TRADER:
      return body.empty() ? wallet_.only(party, "trader") : wallet_.trader(party, body);
    default:
      break;
  }
  if (!body.empty()) return wallet_.body(party, body);
  const auto signed_by = kind->option->signed_by();
  const BodyRole role = signed_by == v1::EventOption::EXPORTING_BODY ? BodyRole::kExporting
                        : signed_by == v1::EventOption::ANY_BODY     ? BodyRole::kAny
                                                                     : BodyRole::kImporting;
  auto signer =
      stated != nullptr && !stated->empty() ? wallet_.body(party, *stated) : body_with_role(party, role, number);
  if (signer && event.has_certificate_issue()) issuing_body_[number] = signer->holder;
  return signer;
}

}  // namespace kimberlite::cli

#include "cli/home/signer_choice.h"

#include <absl/strings/str_cat.h>

#include <algorithm>
#include <set>

#include "cli/home/token_key.h"
#include "kimberlite/v1/event.pb.h"
#include "kimberlite/v1/genesis.pb.h"
#include "kimberlite/v1/keys.pb.h"
#include "kimberlite/v1/options.pb.h"
#include "kimberlite/v1/recording.pb.h"
#include "proto/base/assert.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {

namespace {

/// Returns the party's first office in the genesis document that has the given role. Prefers offices whose key is in
/// the wallet.
Result<std::string> first_office(const GenesisDocument& genesis, const Wallet& wallet, const std::string& party,
                                 OfficeRole role) {
  std::string first;
  for (const auto& participant : genesis.genesis->participants()) {
    if (participant.code() != party) continue;
    if (participant.unconnected())
      return fail(
          Reason::BAD_REQUEST, "--as",
          absl::StrCat(party, " was not connected when the network began, and the home folder has no key of ", party),
          absl::StrCat("Check the number's prefix, or name a connected participant with --as. To enter a printed "
                       "certificate of ",
                       party, ", run `kimberlite record`."));
    for (const auto& office : participant.bodies()) {
      if (role != OfficeRole::kAny && !(role == OfficeRole::kExporting ? office.exporting() : office.importing()))
        continue;
      if (wallet.has_key(party, office.holder())) return office.holder();
      if (first.empty()) first = office.holder();
    }
  }
  if (!first.empty()) return first;
  if (party.empty())
    return fail(Reason::BAD_REQUEST, "actor", "no signing party was given", "Set the actor field, or use --as.");
  const bool known = std::ranges::any_of(genesis.genesis->participants(),
                                         [&party](const auto& participant) { return participant.code() == party; });
  if (!known) {
    return fail(Reason::BAD_REQUEST, "actor", "the genesis document has no participant \"" + party + "\"",
                "Check the code, which must be in capital letters, such as BW. For a participant that was admitted "
                "later, name the signing office with --office.");
  }
  return fail(Reason::BAD_REQUEST, "--office",
              "the genesis document lists no office of " + party + " that may sign this event",
              "Name the signing office with --office.");
}

/// Returns the party's offices whose keys are in the wallet, and that the genesis document does not list.
std::set<std::string> later_offices(const GenesisDocument& genesis, const Wallet& wallet, const std::string& party) {
  const std::string prefix = "body-";
  std::set<std::string> offices;
  for (const std::string& file : wallet.key_files(party, prefix))
    offices.insert(file.substr(prefix.size(), file.rfind('.') - prefix.size()));
  for (const auto& participant : genesis.genesis->participants())
    if (participant.code() == party)
      for (const auto& office : participant.bodies()) offices.erase(office.holder());
  return offices;
}

bool schema_lists_signer(const EventKind& kind, v1::EventOption::Signer signer, std::uint32_t rules_version) {
  const std::vector<int> signers = signers_of(kind, rules_version);
  return std::ranges::find(signers, signer) != signers.end();
}

/// Returns whether a participant's delegate key may sign the event in place of its root key. A delegate may sign the
/// events whose schema lists delegates, and those that adopted motions authorize.
bool delegate_may_sign(const EventKind& kind, const v1::Event& event, std::uint32_t rules_version) {
  const auto content = open_event(event);
  return schema_lists_signer(kind, v1::EventOption::DELEGATE, rules_version) ||
         (content && !authorizing_motion(*content).empty());
}

/// Returns the signing office that the event itself names, or "".
std::string office_named_in(const v1::Event& event) {
  if (event.has_certificate_issue()) return event.certificate_issue().body();
  if (event.has_receipt_confirm()) return event.receipt_confirm().body();
  v1::CertificateRecordPrinted recording;
  return event.other().UnpackTo(&recording) ? recording.body() : "";
}

bool is_key_approval(const v1::Event& event) {
  return event.other().Is<v1::KeyApprove>();
}

/// Returns true if `holder` names an administrator and no office, or if it is empty and the wallet has an
/// administrator's key but no root key.
bool is_administrator_meant(const Wallet& wallet, const std::string& party, const std::string& holder) {
  const auto has = [&](const std::string& prefix) { return !wallet.key_files(party, prefix).empty(); };
  if (holder.empty()) return has("administrator-") && !has("root.key");
  return has("administrator-" + holder + ".key") && !wallet.has_key(party, holder);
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
  KIMBERLITE_ASSERT(kind != nullptr, "a parsed event has a known kind");
  if (is_key_approval(event)) return false;
  const Option::Signer signer = kind->option->signed_by();
  return signer == Option::EXPORTING_BODY || signer == Option::IMPORTING_BODY || signer == Option::ANY_BODY ||
         signer == Option::TRADER || signer == Option::CLOCK;
}

Result<Signer> SignerChoice::office_with_role(const std::string& party, OfficeRole role, const std::string& number) {
  if (const auto issued = issuing_office_.find(number);
      role != OfficeRole::kImporting && issued != issuing_office_.end()) {
    if (auto signer = wallet_.office(party, issued->second)) return signer;
  }
  const auto& participants = genesis_.genesis->participants();
  const bool is_founder =
      std::ranges::any_of(participants, [&](const auto& one) { return one.code() == party && !one.unconnected(); });
  if (!is_founder && !party.empty() && wallet_.has_key(party))
    return wallet_.only_key_of_kind(party, "body");  // The party joined after genesis.
  const auto office = first_office(genesis_, wallet_, party, role);
  if (is_founder && !(office && wallet_.has_key(party, *office))) {
    const std::set<std::string> later = later_offices(genesis_, wallet_, party);
    if (later.size() == 1) return wallet_.office(party, *later.begin());
    if (!later.empty()) return wallet_.only_key_of_kind(party, "body");  // This fails, and asks for --office.
  }
  return office ? wallet_.office(party, *office) : std::unexpected(office.error());
}

Result<Signer> SignerChoice::choose(const std::string& party, const v1::Event& event, const std::string& holder,
                                    std::uint32_t rules_version, bool for_other_side) {
  TRY(check_no_pin_rejected());
  auto signer = find_key(party, event, holder, rules_version, for_other_side);
  TRY(check_no_pin_rejected());  // find_key may have fallen back to another key after a rejected PIN.
  return signer;
}

Result<Signer> SignerChoice::root_or_substitute(const std::string& party, const v1::Event& event,
                                                const std::string& office, std::uint32_t rules_version) {
  const EventKind& kind = *event_kind_named(event_name(event));
  if (!office.empty() && schema_lists_signer(kind, v1::EventOption::ANY_BODY, kNewestRulesVersion)) {
    if (schema_lists_signer(kind, v1::EventOption::ANY_BODY, rules_version)) return wallet_.office(party, office);
    return fail(
        Reason::NOT_YET_IN_FORCE, "--office",
        "an office cannot sign " + std::string(kind.name) + " under rules version " + std::to_string(rules_version),
        "Omit --office, and sign with the participant's root key.");
  }
  // The root key is usually stored offline, so fall back to a delegate's key where the event allows it.
  auto own = wallet_.top_level_key(party);
  if (own) return own;
  if (delegate_may_sign(kind, event, rules_version))
    if (auto delegate = wallet_.only_key_of_kind(party, "delegate")) return delegate;
  // Most home folders have only an office's key. Where later rules added offices, they may sign only some cases.
  const bool office_may_sign = std::ranges::count(kind.option->also_signed_by(), v1::EventOption::ANY_BODY) > 0;
  auto any_office = office_may_sign ? office_with_role(party, OfficeRole::kAny, "") : own;
  return any_office ? any_office : own;
}

Result<Signer> SignerChoice::find_key(const std::string& party, const v1::Event& event, const std::string& holder,
                                      std::uint32_t rules_version, bool for_other_side) {
  const std::string number = event_certificate_number(event);
  const EventKind* kind = event_kind_named(event_name(event));
  KIMBERLITE_ASSERT(kind != nullptr, "a parsed event has a known kind");
  if (schema_lists_signer(*kind, v1::EventOption::ADMINISTRATOR, rules_version) &&
      is_administrator_meant(wallet_, party, holder))
    return holder.empty() ? wallet_.only_key_of_kind(party, "administrator") : wallet_.administrator(party, holder);
  switch (kind->option->signed_by()) {
    case v1::EventOption::CLOCK:
      return wallet_.clock();
    case v1::EventOption::OWN_KEY:
    case v1::EventOption::CHAIR:
      return root_or_substitute(party, event, holder, rules_version);
    case v1::EventOption::NODE:
      return wallet_.key_from_file(party, holder);
    case v1::EventOption::SEALED_KEY:
      return wallet_.recovery_key(party);
    case v1::EventOption::TRADER:
      return holder.empty() ? wallet_.only_key_of_kind(party, "trader") : wallet_.trader(party, holder);
    default:
      break;
  }
  if (!holder.empty()) return wallet_.office(party, holder);
  // Prefer the root key, because the default office may be the one that registered the key.
  if (is_key_approval(event))
    if (auto root = wallet_.root(party)) return root;
  if (!kind->option->decides().empty() && !authorizing_motion(open_event(event).value()).empty())
    return root_or_substitute(party, event, holder, rules_version);
  const auto signed_by = kind->option->signed_by();
  const bool is_exporting = (signed_by == v1::EventOption::EXPORTING_BODY) != for_other_side;
  const OfficeRole role = signed_by == v1::EventOption::ANY_BODY ? OfficeRole::kAny
                          : is_exporting                         ? OfficeRole::kExporting
                                                                 : OfficeRole::kImporting;
  const std::string stated = office_named_in(event);
  auto signer = stated.empty() ? office_with_role(party, role, number) : wallet_.office(party, stated);
  if (signer && event.has_certificate_issue()) issuing_office_[number] = signer->holder;
  // An observer has no office, and a root key can stand in for one. It never settles a choice between offices, except
  // that a correction may need both.
  if (!signer && schema_lists_signer(*kind, v1::EventOption::OWN_KEY, rules_version) &&
      (wallet_.key_files(party, "body-").empty() || kind->option->on().starts_with("correction/")))
    if (auto own = wallet_.top_level_key(party)) return own;
  return signer;
}

}  // namespace kimberlite::cli

#include "cli/signing/correction_keys.h"

#include <absl/strings/str_join.h>

#include <algorithm>
#include <iterator>
#include <optional>
#include <ranges>
#include <utility>

#include "node/facts/rules_view.h"
#include "node/guidance/correction_offers.h"
#include "node/ledger/corrections/signatures.h"
#include "node/ledger/membership/signing_key.h"
#include "node/prepare/corrections/review.h"
#include "proto/base/formats.h"
#include "proto/messages/event.h"

namespace kimberlite::cli {
namespace {

/// Returns the parties whose signature is missing, and then those that have signed, latest first.
std::vector<std::string> parties_to(const v1::CorrectionRecord& correction) {
  std::vector<std::string> parties;
  const auto add = [&](const std::string& party) {
    if (!party.empty() && std::ranges::count(parties, party) == 0) parties.push_back(party);
  };
  add(correction.rejected_by());
  for (const v1::MissingSignature& missing : correction.missing()) add(missing.party());
  for (const v1::CorrectionSignature& signature : std::views::reverse(correction.signatures())) add(signature.party());
  return parties;
}

/// Returns the keys of the first of the parties that has any, or else those of the only party that can be meant.
Result<std::vector<v1::KeyRecord>> nearest_keys(const CorrectionKeys& keys, std::vector<std::string> parties) {
  const std::string wanted = keys.party.empty() ? absl::StrJoin(parties, " or ") : keys.party;
  if (!keys.party.empty()) parties.push_back(keys.party);
  if (const auto held = keys.wallet.parties(); held.size() == 1) parties.push_back(held.front());
  for (const std::string& party : parties)
    if (auto found = keys.of(party); !found.empty()) return found;
  return fail(Reason::BAD_REQUEST, keys.office.empty() ? "--as" : "--office",
              "the home folder has no valid key of " + (keys.office.empty() ? "" : keys.office + " in ") + wanted,
              "Check your keys with `kimberlite whoami`, or choose another home folder with --home.");
}

Result<v1::KeyRecord> answering_key(const CorrectionKeys& keys, std::string_view event,
                                    const v1::CorrectionRecord& correction) {
  const std::vector<v1::KeyRecord> able = keys.that_can(event, correction);
  if (!able.empty() && able.front().party() != able.back().party())
    return fail(Reason::BAD_REQUEST, "--as",
                "both " + able.front().party() + " and " + able.back().party() +
                    " can do this, and the home folder has their keys",
                "Name one of them with --as.");
  if (!able.empty()) return able.front();
  TRY_ASSIGN(const auto nearest, nearest_keys(keys, parties_to(correction)));
  for (const v1::CorrectionSignature& signature : std::views::reverse(correction.signatures()))
    for (const v1::KeyRecord& key : nearest)
      if (key.public_key() == signature.public_key()) return key;
  return nearest.front();
}

/// If the latest correction has already undone the step that the event names, returns its participant.
std::optional<std::string> earlier_undoer(const ledger::Transaction& records, const v1::Event& event) {
  v1::CorrectUndo undo;
  if (!event.other().UnpackTo(&undo)) return std::nullopt;
  const auto certificate = records.find<v1::CertificateRecord>(undo.number()).value_or(v1::CertificateRecord());
  const std::vector<ledger::CertificateStep> steps = ledger::steps_of(certificate);
  if (certificate.last_correction().empty() || (!steps.empty() && steps.back().kind == undo.step()))
    return std::nullopt;
  const auto latest = records.find<v1::CorrectionRecord>(certificate.last_correction());
  return latest && latest->step() == undo.step() ? std::optional(latest->participant()) : std::nullopt;
}

}  // namespace

std::vector<v1::KeyRecord> CorrectionKeys::of(const std::string& code) const {
  std::vector<v1::KeyRecord> keys;
  if (!party.empty() && party != code) return keys;
  facts::RulesView view(state, ledger_time);
  const ledger::Context& rules = view.context();
  for (const auto& [holder, public_key] : wallet.official_keys(code)) {
    if (!office.empty() && office != holder) continue;
    if (auto key = ledger::key_in_force(rules.transaction, public_key, code, rules.now, rules.rules_version))
      keys.emplace_back(*std::move(key)).set_holder(holder);
  }
  return keys;
}

std::vector<v1::KeyRecord> CorrectionKeys::that_can(std::string_view event,
                                                    const v1::CorrectionRecord& correction) const {
  std::vector<v1::KeyRecord> able;
  for (const std::string& code : parties_to(correction))
    std::ranges::copy_if(of(code), std::back_inserter(able), [&](const v1::KeyRecord& key) {
      const auto gives = [&](const v1::MissingSignature& one) { return ledger::can_give(key, one, correction); };
      const bool has_signed = std::ranges::count(correction.signatures(), code, &v1::CorrectionSignature::party) > 0;
      return std::ranges::any_of(correction.missing(), gives) || (event == "correct.reject" && has_signed);
    });
  return able;
}

Result<v1::KeyRecord> CorrectionKeys::choose(const v1::Event& event) const {
  TRY_ASSIGN(const EventContent content, open_event(event));
  const std::string record = required_record_key(content);
  facts::RulesView view(state, ledger_time);
  const ledger::Context& rules = view.context();
  if (prepare::answers_correction(content.kind->name)) {
    if (const auto correction = rules.transaction.load<v1::CorrectionRecord>(record))
      return answering_key(*this, content.kind->name, *correction);
    return fail(Reason::NOT_FOUND, record, "the ledger has no such correction",
                "Give an id such as BW-0002601-C1, which `kimberlite correct NUMBER` and `kimberlite today` list.");
  }
  const auto proposer = guidance::proposer_of(rules, content.kind->name, record);
  if (const std::string number = event_certificate_number(event); !proposer && !number.empty())
    return fail(Reason::UNKNOWN_CERTIFICATE, number, unknown_number_message(number));
  if (!proposer) return fail(Reason::NOT_FOUND, record, "the ledger has no such record", "Check the id.");
  TRY_ASSIGN(const auto keys,
             nearest_keys(*this, {earlier_undoer(rules.transaction, event).value_or(proposer->party)}));
  const auto fitting = std::ranges::find_if(keys, [&](const v1::KeyRecord& key) { return proposer->has_role(key); });
  return fitting == keys.end() ? keys.front() : *fitting;
}

}  // namespace kimberlite::cli

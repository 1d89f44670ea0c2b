#include "node/ledger/corrections/signatures.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "node/ledger/concat.h"
#include "node/ledger/lookups/key_roles.h"
#include "node/ledger/lookups/leavers.h"
#include "node/ledger/lookups/participants.h"
#include "node/ledger/membership/signing_key.h"

namespace kimberlite::ledger {
namespace {

bool can_sign_corrections(const Context& context, const std::string& party) {
  if (const auto observer = context.transaction.find<v1::ObserverRecord>(party)) return observer->left_ms() == 0;
  return is_member(context, party) && !is_unconnected(context, party);
}

/// Returns the ways in which a signature can be given now.
std::vector<v1::MissingSignature> ways_to_give(const Context& context, const NeededSignature& needed) {
  std::vector<v1::MissingSignature> ways;
  for (const std::string& party : needed.parties)
    if (can_sign_corrections(context, party)) ways.emplace_back().set_party(party);
  if (ways.empty() || needed.is_open_to_motion) ways.emplace_back();
  for (v1::MissingSignature& way : ways) way.set_role(needed.role);
  return ways;
}

std::string describe_way(const v1::MissingSignature& way) {
  if (way.party().empty()) return "a motion";
  switch (way.role()) {
    case v1::SIGNER_ROLE_SECOND_KEY:
      return concat({"a second office key or the root key of ", way.party()});
    case v1::SIGNER_ROLE_IMPORTER:
      return concat({"an importing office of ", way.party()});
    case v1::SIGNER_ROLE_EXPORTER:
      return concat({"an exporting office of ", way.party()});
    default:
      return concat({"the expert ", way.party()});
  }
}

}  // namespace

std::optional<v1::KeyRecord> valid_key_of(const Context& context, const v1::CorrectionSignature& signature) {
  const auto key = PublicKey::from_bytes(signature.public_key());
  if (!key) return std::nullopt;
  auto record = key_in_force(context.transaction, *key, signature.party(), context.now, context.rules_version);
  if (!record || precedes_return_to_paper(context, signature.party(), TimeMs{signature.at_ms()})) return std::nullopt;
  return *std::move(record);
}

v1::CorrectionState correction_state(const Context& context, const v1::CorrectionRecord& correction) {
  if (correction.state() != v1::CORRECTION_STATE_PENDING) return correction.state();
  const bool stands = context.now.value < correction.until_ms() && !correction.signatures().empty() &&
                      valid_key_of(context, correction.signatures(0));
  return stands ? v1::CORRECTION_STATE_PENDING : v1::CORRECTION_STATE_LAPSED;
}

bool can_give(const v1::KeyRecord& key, const v1::MissingSignature& missing, const v1::CorrectionRecord& correction) {
  if (key.party() != missing.party()) return false;
  if (is_root_key(key)) return true;
  if (missing.role() == v1::SIGNER_ROLE_IMPORTER) return is_importing_office(key);
  if (missing.role() == v1::SIGNER_ROLE_EXPORTER) return is_exporting_office(key);
  const bool has_proposed =
      !correction.signatures().empty() && key.public_key() == correction.signatures(0).public_key();
  return !has_proposed && (key.kind() == v1::KEY_KIND_BODY || key.kind() == v1::KEY_KIND_OBSERVER);
}

void list_missing_signatures(const Context& context, const std::vector<NeededSignature>& needed,
                             v1::CorrectionRecord& correction) {
  std::vector<v1::KeyRecord> keys;
  bool has_motion = false;
  for (const v1::CorrectionSignature& signature : std::exchange(*correction.mutable_signatures(), {})) {
    auto key = valid_key_of(context, signature);
    if (!key && signature.motion().empty()) continue;
    *correction.add_signatures() = signature;
    has_motion = has_motion || !key;
    if (key) keys.push_back(*std::move(key));
  }
  const auto is_given = [&](const v1::MissingSignature& way) {
    if (way.party().empty()) return has_motion;
    return std::ranges::any_of(keys, [&](const v1::KeyRecord& key) { return can_give(key, way, correction); });
  };
  correction.clear_missing();
  for (const NeededSignature& signature : needed)
    if (const auto ways = ways_to_give(context, signature); std::ranges::none_of(ways, is_given))
      correction.mutable_missing()->Add(ways.begin(), ways.end());
}

void update_missing_parties(const Context& context, v1::CorrectionRecord& correction) {
  std::vector<NeededSignature> needed;
  for (const v1::MissingSignature& way : correction.missing()) {
    if (needed.empty() || needed.back().role != way.role()) needed.emplace_back().role = way.role();
    if (way.party().empty())
      needed.back().is_open_to_motion = true;
    else
      needed.back().parties.push_back(acting_participant(context, way.party()));
  }
  std::vector<v1::MissingSignature> ways;
  for (const NeededSignature& signature : needed)
    std::ranges::move(ways_to_give(context, signature), std::back_inserter(ways));
  correction.mutable_missing()->Assign(ways.begin(), ways.end());
}

std::string describe_missing_signatures(const v1::CorrectionRecord& correction) {
  std::string text;
  v1::SignerRole previous{};
  for (const v1::MissingSignature& way : correction.missing()) {
    if (!text.empty()) text += way.role() == previous ? " or " : ", and ";
    text += describe_way(way);
    previous = way.role();
  }
  return text;
}

}  // namespace kimberlite::ledger

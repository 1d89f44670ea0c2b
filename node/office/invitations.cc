#include "node/office/invitations.h"

#include <map>
#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/state_key.h"
#include "node/office/companies.h"
#include "proto/base/encoding.h"
#include "proto/crypto/digest.h"
#include "proto/keys/key_claim.h"

namespace kimberlite::office {
namespace {

constexpr std::string_view kTraderNameTag = "kimberlite/trader-name/v1";
constexpr std::string_view kTokenTag = "kimberlite/v1/invitation";

std::string select_invitations(std::string_view conditions) {
  return "SELECT id, state, office, trader, name, salt, replaces, created_ms, expires_ms, public_key, proof "
         "FROM invitations WHERE " +
         std::string(conditions);
}

Invitation invitation_of_row(const tables::Statement& row) {
  return {row.number(0), row.text(1),           row.text(2),           row.text(3), row.text(4), row.text(5),
          row.text(6),   TimeMs{row.number(7)}, TimeMs{row.number(8)}, row.text(9), row.text(10)};
}

RegisteredName registered_name_of_row(const tables::Statement& row) {
  return {row.text(0), row.text(1), row.text(2), row.text(3)};
}

std::string token_digest(const std::string& token) {
  return tagged_digest(kTokenTag, token).hex();
}

/// Returns the key's record if the node's participant has registered the key for this trader.
std::optional<v1::KeyRecord> find_trader_key(const Session& session, const std::string& trader,
                                             const std::string& public_key) {
  auto key = find_key(session, public_key);
  if (!key || key->kind() != v1::KEY_KIND_TRADER || key->party() != session.participant || key->holder() != trader)
    return std::nullopt;
  return key;
}

std::string_view state_of_registered(const v1::KeyRecord& key) {
  if (!key.awaits_approval()) return state::kApproved;
  return key.revoked_ms() == 0 ? state::kNeedsSecondApproval : state::kCancelled;
}

Result<void> require_unused(const Invitation& invitation) {
  if (invitation.state == state::kOpen) return {};
  if (invitation.state == state::kExpired)
    return fail(Reason::TOO_LATE, "token", "this link has expired. Ask your office for a new link.");
  if (invitation.state == state::kCancelled)
    return fail(Reason::WRONG_STATE, "token", "the office has cancelled this link. Ask your office for a new link.");
  return fail(Reason::EXISTS_ALREADY, "token",
              "this link has already been used to create a key, and it works only once. If you did not use it, or have "
              "lost that key, tell your office at once.");
}

Result<void> check_new_key(Session& session, const Invitation& invitation) {
  const NewKey key{.public_key = from_hex(invitation.public_key).value_or(""),
                   .description = {},
                   .claim = key_claim(session.chain_id, session.participant, invitation.trader),
                   .proof = from_hex(invitation.proof).value_or(""),
                   .field = {}};
  if (!is_proven(key))
    return fail(Reason::PROOF_INVALID, "proof",
                "the proof must be the new key's signature of its registration for this trader and network. Open the "
                "link again, and create a new key.");
  TRY_ASSIGN(const auto submissions,
             session.store.number("SELECT count(*) FROM invitations WHERE public_key = ?", {invitation.public_key}));
  if (submissions == 0 && !find_key(session, invitation.public_key)) return {};
  return fail(Reason::KEY_EXISTS, "public_key",
              "this key has already been registered or submitted, and a key can be used only once. Create a new key.");
}

/// Finds the registered keys whose submissions were lost in a restore. The link may have accepted another key since.
Result<void> match_keys(Session& session) {
  TRY_ASSIGN(const auto unused,
             session.store.rows(invitation_of_row, select_invitations("state IN ('open', 'expired', 'submitted')")));
  if (unused.empty()) return {};
  std::multimap<std::string_view, const Invitation*> by_trader;
  for (const Invitation& invitation : unused) by_trader.emplace(invitation.trader, &invitation);
  v1::KeyRecord key;
  return session.visit_new_records(ledger::key_of<v1::KeyRecord>(), [&](const std::string& value) -> Result<void> {
    if (!key.ParseFromString(value) || key.kind() != v1::KEY_KIND_TRADER || key.party() != session.participant)
      return {};
    for (auto [at, end] = by_trader.equal_range(key.holder()); at != end; ++at)
      if (name_digest(*at->second) == to_hex(key.private_digest()))
        return session.store.execute(
            "UPDATE invitations SET state = ?1, proof = iif(public_key = ?2, proof, ''), public_key = ?2, "
            "is_name_registered = 1 WHERE id = ?3",
            {state_of_registered(key), to_hex(key.public_key()), at->second->id});
    return {};
  });
}

Result<void> expire_invitations(Session& session) {
  const std::string is_due = " WHERE state = 'open' AND expires_ms <= ?";
  // An UPDATE takes the write lock even if it matches no row.
  TRY_ASSIGN(const auto due, session.store.number("SELECT count(*) FROM invitations" + is_due, {session.now.value}));
  if (due == 0) return {};
  return session.store.execute("UPDATE invitations SET state = 'expired'" + is_due, {session.now.value});
}

Result<void> settle_submitted_keys(Session& session) {
  Store& store = session.store;
  // One officer may register a key while another cancels its invitation. The ledger then decides.
  TRY_ASSIGN(const auto waiting,
             store.rows(invitation_of_row,
                        select_invitations("state IN ('submitted', 'needs_second_approval') OR "
                                           "(state = 'cancelled' AND public_key != '' AND expires_ms > ?)"),
                        {session.now.value - kLateSignatureMs}));
  for (const Invitation& invitation : waiting) {
    const auto key = find_trader_key(session, invitation.trader, invitation.public_key);
    if (!key || state_of_registered(*key) == invitation.state) continue;
    const bool is_name_registered = to_hex(key->private_digest()) == name_digest(invitation);
    TRY(store.execute("UPDATE invitations SET state = ?, is_name_registered = ? WHERE id = ?",
                      {state_of_registered(*key), std::int64_t{is_name_registered}, invitation.id}));
  }
  return {};
}

}  // namespace

std::string name_digest(const Invitation& invitation) {
  return sha256(std::string(kTraderNameTag) + '\0', from_hex(invitation.salt).value_or(""), invitation.name).hex();
}

Result<NewInvitation> invite(Session& session, const std::string& trader, const std::string& replaces) {
  TRY(require_officer(session, "invite a trader"));
  Store& store = session.store;
  TRY_ASSIGN(const auto company, find_company(store, trader));
  if (!company)
    return fail(Reason::NOT_FOUND, "trader", "no company is saved for " + trader + ". Save the company first.");
  if (!replaces.empty() && !find_trader_key(session, trader, replaces))
    return fail(Reason::UNKNOWN_KEY, "replaces",
                "the lost key must be a registered key of " + trader + ". Choose one of that trader's keys.");
  TRY(count_daily_use(session, "invitations", kInvitationsPerDayMax));
  TRY(cancel_pending_invitations(store, trader));
  const std::string token = random_hex(kTokenBytes);
  TRY(store.execute(
      "INSERT INTO invitations (state, office, trader, name, salt, replaces, created_ms, expires_ms, token_digest) "
      "VALUES ('open', ?, ?, ?, ?, ?, ?, ?, ?)",
      {session.user.code, trader, company->name, random_hex(kSaltBytes), replaces, session.now.value,
       session.now.value + kInvitationLifetimeMs, token_digest(token)}));
  TRY_ASSIGN(auto invitation, open_invitation(session, token));
  session.notices.push_back(
      {.kind = Notice::Kind::kInvitation, .company = *company, .id = invitation.id, .token = token});
  return NewInvitation{std::move(invitation), token};
}

Result<std::int64_t> cancel_pending_invitations(Store& store, const std::string& trader) {
  TRY(store.execute("UPDATE invitations SET state = 'cancelled' WHERE trader = ? AND state IN ('open', 'submitted')",
                    {trader}));
  return store.number("SELECT changes()");
}

Result<void> cancel_invitation(Session& session, std::int64_t id) {
  TRY(require_officer(session, "cancel an invitation"));
  TRY_ASSIGN(const auto invitation, session.store.first_row(invitation_of_row, select_invitations("id = ?"), {id}));
  if (!invitation) return fail(Reason::NOT_FOUND, "cancel", "no invitation has this id. Reload the list of traders.");
  if (invitation->state == state::kApproved || invitation->state == state::kNeedsSecondApproval)
    return fail(
        Reason::WRONG_STATE, "cancel",
        "this invitation cannot be cancelled, because its key is already on the ledger. Revoke the key instead.");
  return session.store.execute("UPDATE invitations SET state = 'cancelled' WHERE id = ?", {id});
}

Result<std::set<std::int64_t>> open_invitation_ids(Store& store) {
  std::set<std::int64_t> ids;
  TRY(store.for_each_row("SELECT id FROM invitations WHERE state = 'open'", {},
                         [&ids](const tables::Statement& row) { ids.insert(row.number(0)); }));
  return ids;
}

Result<std::vector<Invitation>> list_invitations(Session& session) {
  TRY(require_officer(session, "list the invitations"));
  return session.store.rows(
      invitation_of_row,
      select_invitations("state IN ('open', 'submitted', 'needs_second_approval') OR id IN (SELECT id FROM invitations "
                         "WHERE state IN ('expired', 'cancelled', 'approved') ORDER BY id DESC LIMIT ?) "
                         "ORDER BY id DESC"),
      {kClosedRowsMax});
}

Result<Invitation> open_invitation(Session& session, const std::string& token) {
  TRY_ASSIGN(auto invitation,
             session.store.first_row(invitation_of_row, select_invitations("token_digest = ?"), {token_digest(token)}));
  if (!invitation)
    return fail(Reason::NOT_FOUND, "token",
                "this node does not know this link. Check that you copied the whole link, or ask your office for a new "
                "one.");
  const bool is_waiting = invitation->state == state::kSubmitted || invitation->state == state::kNeedsSecondApproval;
  if (!is_waiting && (invitation->state == state::kCancelled || invitation->expires <= session.now))
    invitation->name.clear();
  return *std::move(invitation);
}

Result<Invitation> submit_key(Session& session, const std::string& token, const std::string& public_key,
                              const std::string& proof) {
  TRY_ASSIGN(auto invitation, open_invitation(session, token));
  if (invitation.public_key == public_key && invitation.state != state::kCancelled) return invitation;
  TRY(require_unused(invitation));
  invitation.state = state::kSubmitted;
  invitation.public_key = public_key;
  invitation.proof = proof;
  TRY(check_new_key(session, invitation));
  TRY(session.store.execute("UPDATE invitations SET state = ?, public_key = ?, proof = ? WHERE id = ?",
                            {invitation.state, public_key, proof, invitation.id}));
  TRY(add_notice(session, Notice::Kind::kKeySubmitted, invitation.trader, invitation.id));
  return invitation;
}

Result<std::vector<RegisteredName>> visible_registered_names(Session& session) {
  return session.store.rows(
      registered_name_of_row,
      "SELECT trader, public_key, name, salt FROM (SELECT *, row_number() OVER (PARTITION BY trader ORDER BY id DESC) "
      "AS position FROM invitations WHERE (is_name_registered OR state = 'submitted') AND (? OR trader = ?)) WHERE "
      "position <= ? "
      "ORDER BY id DESC",
      {std::int64_t{session.user.is_officer()}, session.user.code, kRegisteredNamesMax});
}

Result<void> update_invitations(Session& session) {
  TRY(match_keys(session));
  TRY(expire_invitations(session));
  return settle_submitted_keys(session);
}

}  // namespace kimberlite::office

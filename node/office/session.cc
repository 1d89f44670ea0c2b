#include "node/office/session.h"

#include <absl/cleanup/cleanup.h>
#include <sys/random.h>

#include <utility>

#include "kimberlite/v1/state.pb.h"
#include "node/ledger/concat.h"
#include "node/ledger/transaction.h"
#include "node/office/applications.h"
#include "node/office/companies.h"
#include "node/office/invitations.h"
#include "node/office/parties/corrected_parties.h"
#include "proto/base/assert.h"
#include "proto/base/encoding.h"

namespace kimberlite::office {

Result<void> follow_ledger(Session& session) {
  // The activity log must not name the user whose request happens to come first.
  const absl::Cleanup restore_user = [&session, user = std::exchange(session.user, {})] { session.user = user; };
  TRY(update_invitations(session));
  TRY(update_applications(session));
  return update_corrected_parties(session);
}

Result<void> require_officer(const Session& session, std::string_view action) {
  if (session.user.is_officer()) return {};
  return fail(Reason::NOT_A_PARTICIPANT, "key", ledger::concat({"only an officer can ", action}),
              "Ask your office to do it.");
}

Result<void> require_administrator(const Session& session, std::string_view action) {
  if (session.user.administers()) return {};
  return fail(Reason::NOT_A_PARTICIPANT, "key", ledger::concat({"only an administrator or the root key can ", action}),
              "Ask an administrator to do it.");
}

Result<void> require_trader(const Session& session, std::string_view action) {
  if (session.user.is_trader()) return {};
  return fail(Reason::NOT_A_PARTICIPANT, "key", ledger::concat({"only a trader can ", action}),
              "Ask the trader to do it.");
}

Result<void> count_daily_use(Session& session, std::string_view things, std::int64_t limit) {
  Store& store = session.store;
  const std::string& user = session.user.code;
  TRY(store.execute("DELETE FROM daily_uses WHERE at_ms <= ?", {session.deletion_time.value - kDayMs}));
  TRY_ASSIGN(const auto used,
             store.number("SELECT count(*) FROM daily_uses WHERE things = ? AND user = ? AND at_ms > ?",
                          {things, user, session.now.value - kDayMs}));
  if (used >= limit)
    return fail(Reason::RECORD_FULL, std::string(things),
                ledger::concat({"you can send at most ", std::to_string(limit), " ", things, " in 24 hours"}),
                "Try again tomorrow.");
  return store.execute("INSERT INTO daily_uses VALUES (?, ?, ?)", {things, user, session.now.value});
}

Result<void> add_notice(Session& session, Notice::Kind kind, const std::string& trader, std::int64_t id,
                        const std::string& number) {
  TRY_ASSIGN(const auto company, find_company(session.store, trader));
  session.notices.push_back({kind, company.value_or(Company{trader, {}}), id, number});
  return {};
}

std::optional<v1::CertificateRecord> find_certificate(const Session& session, std::string_view number) {
  return ledger::Transaction(session.ledger).find<v1::CertificateRecord>(number);
}

std::optional<v1::KeyRecord> find_key(const Session& session, std::string_view public_key_hex) {
  return ledger::Transaction(session.ledger).find<v1::KeyRecord>(public_key_hex);
}

bool is_own_certificate(const Session& session, std::string_view number) {
  const auto certificate = find_certificate(session, number);
  const auto is_own_side = [&](const std::string& participant, const std::string& trader) {
    return participant == session.participant &&
           (session.user.is_officer() || (session.user.is_trader() && trader == session.user.code));
  };
  return certificate && (is_own_side(certificate->exporter(), certificate->exporter_trader()) ||
                         is_own_side(certificate->importer(), certificate->importer_trader()));
}

std::string random_hex(std::size_t bytes) {
  std::string random(bytes, '\0');
  const ssize_t filled = getrandom(random.data(), bytes, 0);
  KIMBERLITE_ASSERT(filled == static_cast<ssize_t>(bytes), "the operating system provides random bytes");
  return to_hex(random);
}

}  // namespace kimberlite::office
